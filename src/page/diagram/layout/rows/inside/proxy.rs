//! The wires of the sends beside an open producer, where the proxy is a node of its own.

use lockstep_view::actions::ActionTarget;

use crate::diagram::geometry::Rect;
use crate::diagram::layout::rows::wires::elbow;
use crate::diagram::layout::wire::HEAD;
use crate::diagram::layout::{Anchor, Area as _, Context, Picture};
use crate::diagram::scene::Link;
use crate::diagram::svg::Path;

/// Connects each producer with its proxy or, on another track in `gap`, with the brokers.
pub(super) fn sends(context: &Context<'_>, picture: &mut Picture, gap: Rect) {
    let scene = context.scene;
    let to_proxy = gap.x + gap.w / 3.0;
    let to_brokers = gap.right() - gap.w / 3.0;

    for producer in &scene.producers {
        let Some(card) = picture.at(&Anchor::Producer(producer.id)) else { continue };
        let is_cut = producer.unreachable.len() == scene.brokers.len();
        let link = if is_cut { Link::Stopped } else { Link::Idle };

        let (track, hosts) = match producer.proxy {
            Some(id) => (to_proxy, vec![ActionTarget::Proxy(id)]),
            None => (to_brokers, scene.brokers.iter().map(|host| host.id).collect()),
        };
        for host in hosts {
            if let Some(line) = picture.at(&Anchor::Host(host)) {
                elbow(picture, link, (card.right(), card.middle()), track, (line.x, line.middle()));
            }
        }
    }
    forwards(context, picture);
}

/// Draws the wire from the last proxy down to the first broker.
pub(super) fn forwards(context: &Context<'_>, picture: &mut Picture) {
    let scene = context.scene;
    let (Some(proxy), Some(broker)) = (scene.proxies.last(), scene.brokers.first()) else { return };
    let Some(from) = picture.at(&Anchor::Zone(proxy.id)) else { return };
    let Some(to) = picture.at(&Anchor::Zone(broker.id)) else { return };

    picture.start_decoration();
    let x = from.centre().0;
    if proxy.is_up && broker.is_up {
        picture.path("wire", Path::at(x, from.bottom()).v(to.y - HEAD + 1.0));
        picture.arrow(Link::Idle, (x, to.y), true);
    } else {
        picture.cut((x, (from.bottom() + to.y) / 2.0));
    }
}
