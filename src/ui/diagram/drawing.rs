//! The drawing of a frame. It is kept while only the text around it changes.

use lockstep_sim::base::ids::{Ms, TopicId};

use crate::diagram::layout::Viewport;
use crate::diagram::motion::Drawing;
use crate::diagram::outline::Outline;
use crate::diagram::scene::{Cue, Source};
use crate::state::frame::Frame;
use crate::state::lesson::stops::Stop;

/// `resting_cue` returns the cue at an end of a passage. With `last`, a passage continues from that
/// drawing instead of its own previous motion.
pub(super) fn draw(
    frame: &Frame,
    outline: &Outline,
    viewport: Viewport,
    cue: &Cue,
    resting_cue: &dyn Fn((Stop, Ms)) -> Cue,
    last: Option<&Drawing>,
) -> Drawing {
    let run = frame.core.read();
    let travel = run.trail().travel();
    let world = run.shown_world();
    let index = run.fed_index();
    let source = &Source {
        scenario: &frame.scenario,
        session: &run.session,
        world,
        now_ms: travel.map_or(frame.now_ms, |travel| travel.wave.at_ms),
        past: run.activity.until(world.event(), run.session.facts(), &index),
        history: &run.history,
        processed: &run.processed,
        outline,
        cue,
        group: frame.stage.group.as_ref().map_or(0, |group| group.index),
        topic: topic(frame),
        legs: travel.map_or(&[], |travel| &travel.wave.legs),
        nodes: &[],
        locale: frame.locale,
    };

    let drawing = if let Some(playhead) = run.playhead().filter(|at| at.motion().is_some()) {
        match last {
            Some(last) => Drawing::continuing(source, viewport, playhead, last),
            None => Drawing::in_passage(source, viewport, playhead, resting_cue),
        }
    } else if let Some(travel) = travel {
        Drawing::travelling(source, viewport, &travel.after, &run.trail().moving_legs())
    } else {
        Drawing::still(source, viewport)
    };
    drawing.with_decisions(source, run.recent().decisions().collect())
}

pub(crate) fn topic(frame: &Frame) -> Option<TopicId> {
    frame.stage.lanes.first().map(|lane| lane.queue.topic)
}

pub(super) fn viewport(frame: &Frame) -> Viewport {
    let size = (f64::from(frame.size.0.max(1)), f64::from(frame.size.1.max(1)));
    Viewport { size, is_slide: frame.presenting }
}
