//! The hook that assigns each token its animation path after a render.

use std::cell::RefCell;
use std::rc::Rc;

use lockstep_view::stage::{StageView, TokenLocation, TokenView};
use yew::prelude::*;

use super::consumer::row_rect;
use super::delay_shelf;
use super::layout::Layout;
use super::motion::Motion;
use super::rests::Rests;
use super::route::{Point, Routes};
use crate::platform::media::prefers;
use crate::platform::paint::use_painter;
use crate::state::frame::Frame;

/// Largest time jump that is animated, in ms; after a larger one, tokens snap into place.
const JUMP_MS: i64 = 5_000;

/// Returns the left edge and width of each delay level.
pub fn levels(frame: &Frame, layout: &Layout) -> Vec<(f64, f64)> {
    layout.shelf.map(|rect| delay_shelf::columns(&frame.stage.shelf, &rect)).unwrap_or_default()
}

/// Retargets tokens after each render and moves them in each animation frame.
#[hook]
pub fn use_motion(frame: &Rc<Frame>, layout: &Rc<Layout>, rests: &Rc<Rests>, ghosts: &NodeRef) {
    let painter = use_painter();
    let waker = painter.clone();
    let motion = use_memo((), |()| RefCell::new(Motion::default()));
    let last = use_mut_ref(|| None::<Rc<Frame>>);
    {
        let motion = motion.clone();
        use_effect_with((), move |()| {
            let handle = painter.add(move |at| motion.borrow_mut().paint(at));
            move || drop(handle)
        });
    }
    let (frame, layout) = (frame.clone(), layout.clone());
    let (rests, ghosts) = (rests.clone(), ghosts.clone());
    use_effect_with(frame.revision, move |_| {
        let before = last.replace(Some(Rc::clone(&frame))).filter(|before| {
            (before.generation, before.size) == (frame.generation, frame.size)
                && (frame.now_ms - before.now_ms).abs() <= JUMP_MS
        });
        let still = before.is_none() || prefers("(prefers-reduced-motion: reduce)");
        let is_old =
            |token| before.as_ref().is_some_and(|b| was_stored(token, &frame.stage, &b.stage));
        let view = &*frame.stage;
        let row = |lane, client| row_rect(&layout, view, lane, client);
        let levels = levels(&frame, &layout);
        let routes = Routes { view, layout: &layout, row: &row, levels: &levels };
        let way = |index: usize, from: Option<TokenLocation>| match (view.tokens.get(index), from) {
            (Some(token), Some(from)) => routes.between(&from, &token.place),
            (Some(token), None) if !is_old(token) => entry(&routes, token),
            _ => Vec::new(),
        };
        motion.borrow_mut().retarget(&rests, still, frame.speed, &way, &ghosts);
        waker.renew();
        waker.wake();
    });
}

/// Returns the path of a new token, from its producer to its current location.
fn entry(routes: &Routes<'_>, token: &TokenView) -> Vec<Point> {
    match token.place {
        TokenLocation::Wire { port, .. } => routes.entry(token.producer, port),
        TokenLocation::Slot { lane, .. } => {
            let own = |port: usize| {
                let port = routes.view.ports.get(port);
                port.is_some_and(|port| {
                    port.hue == token.name.hue && token.name.label.starts_with(&*port.letter)
                })
            };
            let producer = routes.view.producers.get(token.producer);
            let mut wires = producer.into_iter().flat_map(|producer| &producer.wires);
            let series = wires.find(|(port, _)| own(*port)).map(|(port, _)| *port);
            let mut way = routes.entry(token.producer, series);
            way.extend(routes.between(
                &TokenLocation::Wire { port: series, lane: Some(lane), nth: 0 },
                &token.place,
            ));
            way
        }
        TokenLocation::Shelf { .. } => {
            let mut way = routes.entry(token.producer, None);
            way.truncate(1);
            way
        }
        _ => Vec::new(),
    }
}

/// Whether a token is only becoming visible rather than newly sent: its record was already stored,
/// but outside the lane's window, acknowledged, or in a topic that was not shown.
fn was_stored(token: &TokenView, view: &StageView, before: &StageView) -> bool {
    let TokenLocation::Slot { lane, offset } = token.place else { return false };
    let Some(lane) = view.lanes.get(lane) else { return false };
    let earlier = before.lanes.iter().find(|earlier| earlier.queue == lane.queue);
    earlier.is_none_or(|earlier| offset < earlier.max)
}
