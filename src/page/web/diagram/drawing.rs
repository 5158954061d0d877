//! The drawing of a frame. It is kept while only the text around it changes.

use lockstep_sim::base::ids::{Ms, TopicId};

use crate::app::frame::Frame;
use crate::diagram::layout::Viewport;
use crate::diagram::motion::{Drawing, RunView};
use crate::diagram::outline::Outline;
use crate::diagram::scene::Cue;
use crate::lesson::stops::Stop;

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
    let view = RunView {
        scenario: &frame.scenario,
        outline,
        cue,
        resting_cue,
        now_ms: frame.now_ms,
        group: frame.diagram.group.as_ref().map_or(0, |group| group.index),
        topic: topic(frame),
        viewport,
        locale: frame.locale,
    };
    Drawing::of_run(&frame.core.read(), &view, last)
}

pub(crate) fn topic(frame: &Frame) -> Option<TopicId> {
    frame.diagram.queues.first().map(|queue| queue.queue.topic)
}

pub(super) fn viewport(frame: &Frame) -> Viewport {
    let size = (f64::from(frame.size.0.max(1)), f64::from(frame.size.1.max(1)));
    Viewport { size, is_slide: frame.presenting }
}
