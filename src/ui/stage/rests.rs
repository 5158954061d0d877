//! Rest positions of tokens. A token in a lane is drawn inside the lane's carrier (an SVG group),
//! at a position that depends only on its offset, so scrolling the lane's window moves only the
//! carrier. All other tokens are drawn in stage coordinates.
//!
//! A token at rest has no `transform`, because hundreds of transforms make the browser's paint
//! preparation several times slower.

use std::collections::HashMap;

use lockstep_sim::base::ids::{MessageQueue, MsgId};
use lockstep_view::stage::{LaneView, TokenLocation, TokenView};
use yew::NodeRef;

use super::layout::SLOT_PITCH;
use super::route::{Point, Routes};

/// A token's key: the message id and the copy number.
pub type Key = (MsgId, u32);

/// Distance in records after which a carrier is rebased, because browsers lose coordinate precision
/// at hundreds of thousands of pixels.
const REBASE_DISTANCE: i64 = 1_000;

/// The rest position of a token.
#[derive(Clone, Debug, PartialEq)]
pub struct Rest {
    /// The token's key.
    pub key: Key,
    /// The queue whose carrier contains the token, if any.
    pub carrier: Option<MessageQueue>,
    /// Centre in the parent's coordinates: the carrier's or the stage's.
    pub own: Point,
    /// Width and height.
    pub size: (f64, f64),
}

impl Rest {
    /// Returns the top-left corner in the parent's coordinates.
    pub fn corner(&self) -> Point {
        (self.own.0 - self.size.0 / 2.0, self.own.1 - self.size.1 / 2.0)
    }
}

/// The SVG group that contains a lane's tokens.
#[derive(Clone, Debug, PartialEq)]
pub struct Carrier {
    /// The lane's queue.
    pub queue: MessageQueue,
    /// The first visible offset at which the carrier's shift is zero.
    pub base: i64,
    /// Horizontal translation, in px.
    pub shift: f64,
    /// The carrier's element.
    pub node: NodeRef,
}

/// Rest positions of all carriers and tokens for one render.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Rests {
    /// One carrier per lane that has slots.
    pub carriers: Vec<Carrier>,
    /// Visible tokens in drawing order, each with its index in the view.
    pub tokens: Vec<(usize, Rest)>,
}

/// Node references of tokens and carriers, preserved across renders.
#[derive(Default)]
pub struct Nodes {
    carriers: HashMap<MessageQueue, (i64, NodeRef)>,
}

impl Nodes {
    /// Computes the rest positions for a view.
    pub fn rests(&mut self, routes: &Routes<'_>) -> Rests {
        let lanes = routes.view.lanes.iter().filter(|lane| !lane.slots.is_empty());
        let carriers: Vec<Carrier> = lanes.map(|lane| self.carrier(lane)).collect();
        let mut tokens = Vec::with_capacity(routes.view.tokens.len());
        for (index, token) in routes.view.tokens.iter().enumerate() {
            let Some(at) = routes.rest(&token.place) else { continue };
            let key = (token.name.msg, token.copy);
            let carrier = carried(token, routes)
                .and_then(|queue| carriers.iter().find(|carrier| carrier.queue == queue));
            let own = (at.0 - carrier.map_or(0.0, |carrier| carrier.shift), at.1);
            let size = routes.size(&token.place);
            let carrier = carrier.map(|carrier| carrier.queue);
            tokens.push((index, Rest { key, carrier, own, size }));
        }
        Rests { carriers, tokens }
    }

    fn carrier(&mut self, lane: &LaneView) -> Carrier {
        let (base, node) =
            self.carriers.entry(lane.queue).or_insert_with(|| (lane.first, NodeRef::default()));
        if (lane.first - *base).abs() > REBASE_DISTANCE {
            *base = lane.first;
        }
        let shift = -SLOT_PITCH * (lane.first - *base) as f64;
        Carrier { queue: lane.queue, base: *base, shift, node: node.clone() }
    }
}

/// Returns the queue whose carrier contains a token. The last record after a gap does not scroll
/// with the window, so it has none.
fn carried(token: &TokenView, routes: &Routes<'_>) -> Option<MessageQueue> {
    let TokenLocation::Slot { lane, offset } = token.place else { return None };
    let lane = routes.view.lanes.get(lane)?;
    let behind_gap = lane.hidden > 0 && offset - lane.first >= lane.shown();
    (!behind_gap).then_some(lane.queue)
}
