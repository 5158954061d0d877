//! The time chart below the diagram.

use lockstep_analysis::explain::Run;
use yew::prelude::*;

use super::shapes;
use crate::diagram::layout::Picture;
use crate::diagram::outline::Outline;
use crate::diagram::scene::{Cue, Scene};
use crate::diagram::svg::num;
use crate::diagram::time_chart::{ChartSource, TimeChart};
use crate::state::frame::Frame;

/// A wider chart is drawn scaled up, like the diagram.
const MAX_WIDTH: f64 = 1_440.0;

/// Renders the chart of a step.
pub(super) fn view(frame: &Frame, outline: &Outline, scene: &Scene, cue: &Cue) -> Option<Html> {
    cue.chart.as_ref()?;

    let core = frame.core.read();
    let world = core.world_at(frame.now_ms);
    let index = core.ledger();
    let source = ChartSource {
        scenario: &frame.scenario,
        run: &Run { world: &world, ..Run::of(&core.session, &index) },
        outline,
        replay: None,
        event: core.shown_world().event(),
        now_ms: scene.now_ms,
        group: scene.group,
        locale: frame.locale,
        width: f64::from(frame.size.0).min(MAX_WIDTH),
    };
    let chart = TimeChart::of(&source, cue, &core.session)?;
    let rows: Vec<String> = chart.rows.iter().map(|row| row.in_words()).collect();

    let picture = Picture::of_time_chart(&chart, source.width);
    let metrics = picture.metrics;
    // The chart has its final height all the way, or the diagram above it would shake.
    let last =
        if cue.is_settled { None } else { TimeChart::on_arrival(&source, cue, &core.session) };
    let height = last
        .map_or(metrics.height, |last| Picture::of_time_chart(&last, source.width).metrics.height);
    let view_box = format!("0 0 {} {}", num(metrics.width), num(height));

    Some(html! {
        <svg class="time-chart" viewBox={view_box} role="img" aria-label={rows.join(". ")}>
            <g class="scene" style={format!("font-size:{}px", num(metrics.px))}>
                { shapes::draw(&picture, None, 0.0..metrics.height).finish() }
            </g>
        </svg>
    })
}
