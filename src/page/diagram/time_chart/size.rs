//! The room that the time charts of a lesson take.

use lockstep_sim::base::ids::TopicId;
use lockstep_sim::session::Session;

use super::{ChartSource, TimeChart};
use crate::diagram::layout::{Picture, Viewport};
use crate::diagram::scene::Cue;
use crate::lesson::stops::stops;

/// A wider chart is drawn scaled up, like the diagram.
const MAX_WIDTH: f64 = 1_440.0;
/// Gives a chart the text size of a slide.
const SLIDE_SCALE: f64 = 18.0 / 16.0;

impl TimeChart {
    /// Returns the width of a chart below a diagram, in its own units.
    pub(crate) fn width(viewport: Viewport) -> f64 {
        let width = viewport.size.0.min(MAX_WIDTH);
        if viewport.is_slide { (width / SLIDE_SCALE).floor() } else { width }
    }

    /// Returns the height of the lesson's tallest chart. Every chart takes it, so that the diagram
    /// above keeps its size.
    pub(crate) fn height(
        source: &ChartSource<'_>,
        topic: Option<TopicId>,
        session: &Session,
    ) -> f64 {
        let mut height: f64 = 0.0;
        for (stop, _) in stops(&source.scenario.program, true) {
            let cue = Cue::new(source.scenario, source.outline, (stop, true), topic, source.locale);
            if let Some(chart) = Self::on_arrival(source, &cue, session) {
                height = height.max(Picture::of_time_chart(&chart, source.width).metrics.height);
            }
        }
        height
    }
}
