//! Diagrams without interaction, for handouts, previews and clips.

use std::cell::OnceCell;

use yew::prelude::*;

use super::drawing::{draw, topic, viewport};
use super::{shapes, sprites, time_chart};
use crate::app::frame::Frame;
use crate::diagram::outline::Outline;
use crate::diagram::scene::Cue;
use crate::diagram::svg::num;
use crate::diagram::time_chart::TimeChart;
use crate::lesson::stops::Stop;
use crate::run::opened::Opened;

/// The most of the height that a time chart takes from the diagram.
const MAX_CHART_SHARE: f64 = 0.4;

/// Draws frames of one run.
pub(crate) struct Stills {
    outline: Outline,
    opened: Opened,
    chart_height: OnceCell<f64>,
}

impl Stills {
    pub(crate) fn new(outline: Outline, opened: Opened) -> Self {
        Self { outline, opened, chart_height: OnceCell::new() }
    }

    /// Draws a frame at a stop, or in the passage to it.
    pub(crate) fn draw(&self, frame: &Frame, stop: Stop) -> Html {
        let run = frame.core.read();
        let cue_at = |stop, is_settled| {
            let mut cue = Cue::new(
                &frame.scenario,
                &self.outline,
                (stop, is_settled),
                topic(frame),
                frame.locale,
            );
            cue.apply(&self.opened);
            cue
        };
        let cue = cue_at(stop, run.playhead().is_none());

        let mut area = viewport(frame);
        let mut chart = None;
        if cue.chart.as_ref().is_some_and(|chart| !chart.is_folded) {
            let height =
                *self.chart_height.get_or_init(|| time_chart::height(frame, &self.outline));
            chart = time_chart::view(frame, &self.outline, &cue, height);
            area.size.1 -=
                (height * area.size.0 / TimeChart::width(area)).min(MAX_CHART_SHARE * area.size.1);
        }

        let drawing = draw(frame, &self.outline, area, &cue, &|(stop, _)| cue_at(stop, true), None);
        let changing =
            run.playhead().and_then(|playhead| drawing.changing_picture(playhead.position_ms));
        let picture = changing.as_ref().unwrap_or(&drawing.picture);
        let metrics = picture.metrics;
        let view_box = format!("0 0 {} {}", num(metrics.width), num(metrics.height));

        html! {<>
            <svg viewBox={view_box} role="img" aria-label={frame.scenario.title(frame.locale).to_owned()}>
                <g class="scene" style={format!("font-size:{}px", num(metrics.px))}>
                    <g>{ shapes::draw(picture, None, 0.0..metrics.height).finish() }</g>
                    { sprites::at(&drawing, &sprites::progress(&drawing, &run), false, false) }
                </g>
            </svg>
            { chart }
        </>}
    }
}
