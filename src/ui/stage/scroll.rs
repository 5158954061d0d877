//! Automatic scrolling of the stage to the relevant queue or topic, or to a comparison's first
//! diverging queue.

use std::rc::Rc;

use lockstep_scenario::Lang;
use lockstep_sim::base::ids::MessageQueue;
use lockstep_sim::world::subject::Subject;
use lockstep_view::stage::{LaneView, TokenLocation};
use web_sys::Element;
use yew::prelude::*;

use super::layout::{Density, Layout, Rect};
use crate::state::frame::Frame;
use crate::ui::focused_queue::{bring, use_concern};
use crate::ui::labels::{pieces, subject};

/// Scrolls the first diverging queue into view once it is known.
#[hook]
pub fn use_parting_in_view(frame: &Frame, layout: &Layout, host: &NodeRef) {
    let parts = |lane: &LaneView| frame.parting.contains(&lane.queue);
    let index = frame.stage.lanes.iter().position(parts);
    let rect = index.and_then(|index| rect_of(layout, index));
    let (host, lines) = (host.clone(), layout.density == Density::Strips);
    let of = (index, frame.parting.len(), frame.size);
    use_effect_with(of, move |_| {
        let Some((rect, host)) = rect.zip(host.cast::<Element>()) else { return };
        let height = f64::from(host.client_height());
        // The axis labels scroll with the strips, so leave more room above a strip than above a
        // lane.
        let above = if lines { height / 3.0 } else { 12.0 };
        if rect.bottom() > height {
            host.set_scroll_top((rect.y - above).max(0.0) as i32);
        }
    });
}

/// Returns the zoomed rectangle of a lane or strip.
fn rect_of(layout: &Layout, index: usize) -> Option<Rect> {
    let Rect { x, y, w, h } = drawn(layout, index)?;
    let z = layout.zoom;
    Some(Rect { x: x * z, y: y * z, w: w * z, h: h * z })
}

fn drawn(layout: &Layout, index: usize) -> Option<Rect> {
    if layout.density != Density::Strips {
        return layout.lanes.get(index).copied();
    }
    let mut strips = layout.strips.iter().flat_map(|column| {
        column.strips.iter().enumerate().map(move |(nth, rect)| (column.first + nth, rect))
    });
    strips.find(|(at, _)| *at == index).map(|(_, rect)| *rect)
}

/// Scrolls the currently relevant queue into view, except in a comparison.
#[hook]
pub fn use_concern_in_view(frame: &Rc<Frame>, layout: &Rc<Layout>, host: &NodeRef) {
    let (host, layout, stage) = (host.clone(), Rc::clone(layout), Rc::clone(&frame.stage));
    let alone = frame.side.is_none();
    use_concern(frame, move |queue: MessageQueue| {
        let index = stage.lanes.iter().position(|lane| lane.queue == queue);
        let rect = index.and_then(|index| rect_of(&layout, index)).filter(|_| alone);
        if let Some((rect, host)) = rect.zip(host.cast::<Element>()) {
            bring(&host, (rect.y, rect.bottom()), 12.0);
        }
    });
}

/// Scrolls to what the step is about outside the lanes: the delay levels or dead letters that hold
/// its declared message or, without a declaration, a collapsed topic that its text names.
#[hook]
pub fn use_topic_in_view(frame: &Rc<Frame>, layout: &Rc<Layout>, host: &NodeRef) {
    let (frame, layout, host) = (Rc::clone(frame), Rc::clone(layout), host.clone());
    let held = declared_message(&frame, &layout);
    let cause = (Rc::as_ptr(&frame.scenario), frame.beat, frame.size, held.is_some());
    use_effect_with(cause, move |_| {
        let span = held.or_else(|| named_topic(&frame, &layout));
        if let Some((span, host)) = span.zip(host.cast::<Element>()) {
            bring(&host, span, f64::from(host.client_height()) / 2.0);
        }
    });
}

/// Returns the zoomed top and bottom edges of the area outside the lanes that holds the step's
/// declared message.
fn declared_message(frame: &Frame, layout: &Layout) -> Option<(f64, f64)> {
    let label = frame.scenario.focus(frame.beat, frame.asked)?.message.as_ref()?.value.to_string();
    let mut tokens = frame.stage.tokens.iter().filter(|token| *token.name.label == *label);
    let rect = tokens.find_map(|token| match token.place {
        TokenLocation::Shelf { .. } => layout.shelf,
        TokenLocation::Tray { .. } => layout.tray,
        TokenLocation::Half { .. } => layout.halves,
        _ => None,
    })?;
    Some((rect.y * layout.zoom, rect.bottom() * layout.zoom))
}

/// Returns the zoomed top and bottom edges of the collapsed topic that the beat names.
fn named_topic(frame: &Frame, layout: &Layout) -> Option<(f64, f64)> {
    let beat = frame.beat.and_then(|beat| frame.scenario.program.beats.get(beat));
    let beat = beat.filter(|_| frame.asked.is_none() && frame.selection.is_none());
    if frame.scenario.focus(frame.beat, None).is_some_and(crate::state::lesson::focus::has_subject)
    {
        return None;
    }
    let text = beat.map_or("", |beat| beat.text.get(Lang::En));
    let names = |name: &str| pieces(text).any(|(word, _)| word == name);
    let of_lanes = || {
        frame.stage.topic.as_ref().is_some_and(|topic| names(&topic.name))
            || matches!(subject(frame, text), Some(Subject::Message(_) | Subject::Queue(_)))
    };
    let mut topics = frame.stage.folded.iter().zip(&layout.folded);
    let named = topics.find(|(topic, _)| names(&topic.name)).filter(|_| !of_lanes());
    named.map(|(_, rect)| (rect.y * layout.zoom, rect.bottom() * layout.zoom))
}
