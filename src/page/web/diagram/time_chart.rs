//! The time chart below the diagram.

use std::rc::Rc;

use lockstep_analysis::explain::Run;
use lockstep_sim::base::ids::GroupId;
use yew::prelude::*;

use super::drawing::{topic, viewport};
use super::shapes;
use crate::app::frame::Frame;
use crate::diagram::layout::Picture;
use crate::diagram::outline::Outline;
use crate::diagram::scene::Cue;
use crate::diagram::svg::num;
use crate::diagram::time_chart::{ChartSource, TimeChart};
use crate::web::context::use_focus_view;

#[derive(Properties)]
pub(super) struct Props {
    pub frame: Rc<Frame>,
    pub outline: Rc<Outline>,
    pub cue: Cue,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.frame == other.frame
            && Rc::ptr_eq(&self.outline, &other.outline)
            && self.cue == other.cue
    }
}

/// The chart of a step, unless it is folded.
#[component]
pub(super) fn StepChart(Props { frame, outline, cue }: &Props) -> Html {
    let choice = use_focus_view().shows_charts;
    let is_open = cue.chart.as_ref().is_some_and(|chart| choice.unwrap_or(!chart.is_folded));

    let inputs = (is_open, frame.generation, frame.size.0, frame.presenting, frame.locale);
    let height = use_memo(inputs, |_| is_open.then(|| height(frame, outline)));
    height.and_then(|height| view(frame, outline, cue, height)).unwrap_or_default()
}

/// Returns the height of the lesson's charts, in their own units.
pub(super) fn height(frame: &Frame, outline: &Outline) -> f64 {
    with_source(frame, outline, |source| {
        TimeChart::height(source, topic(frame), &frame.core.read().session)
    })
}

pub(super) fn view(frame: &Frame, outline: &Outline, cue: &Cue, height: f64) -> Option<Html> {
    let chart = with_source(frame, outline, |source| {
        TimeChart::of(source, cue, &frame.core.read().session)
    })?;
    let rows: Vec<String> = chart.rows.iter().map(|row| row.in_words()).collect();
    let picture = Picture::of_time_chart(&chart, TimeChart::width(viewport(frame)));
    let metrics = picture.metrics;

    // On the way to a step, labels may need a line more than they do there.
    let height = if cue.is_settled || height == 0.0 { height.max(metrics.height) } else { height };
    let view_box = format!("0 0 {} {}", num(metrics.width), num(height));
    Some(html! {
        <svg class="time-chart" viewBox={view_box} role="img" aria-label={rows.join(". ")}>
            <g class="scene" style={format!("font-size:{}px", num(metrics.px))}>
                { shapes::draw(&picture, None, 0.0..metrics.height).finish() }
            </g>
        </svg>
    })
}

fn with_source<T>(frame: &Frame, outline: &Outline, read: impl FnOnce(&ChartSource<'_>) -> T) -> T {
    let core = frame.core.read();
    let world = core.world_at(frame.now_ms);
    let index = core.fact_index();

    read(&ChartSource {
        scenario: &frame.scenario,
        run: &Run { world: &world, ..Run::of(&core.session, &index) },
        outline,
        replay: None,
        event: core.shown_world().event(),
        now_ms: core.diagram_ms().unwrap_or(frame.now_ms),
        group: frame.diagram.group.as_ref().map(|group| GroupId(group.index as u16)),
        locale: frame.locale,
        width: TimeChart::width(viewport(frame)),
    })
}
