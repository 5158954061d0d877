//! The lag of many queues at a glance: one heat map of the last minute for each queue.

use std::rc::Rc;

use lockstep_sim::base::ids::{MessageQueue, Ms};
use lockstep_sim::world::subject::Subject;
use lockstep_view::diagram::{QueueView, STRIP_MS};
use lockstep_view::history::STEPS;
use yew::prelude::*;

use super::Props;
use crate::app::frame::Frame;
use crate::app::frame::MAX_QUEUES;
use crate::app::msg::Msg;
use crate::app::msg::RunMsg;
use crate::diagram::geometry::Rect;
use crate::diagram::label_text::LabelText;
use crate::diagram::svg::{Path, subject_id};
use crate::diagram::text::DiagramText;
use crate::i18n::number;
use crate::web::diagram::subject_at;
use crate::web::screens::actions;
use crate::web::widgets::draw::Draw;

/// The CSS class of each of [`STEPS`], followed by that of a stall.
const SHADES: [&str; 7] =
    ["shade-0", "shade-1", "shade-2", "shade-3", "shade-4", "shade-5", "shade-stall"];
const STALL: usize = STEPS.len();

/// A heat map is one unit wide for each second.
const VIEW_BOX: &str = "0 0 60 4";
const HEIGHT: f64 = 4.0;
const STALL_HEIGHT: f64 = 1.0;
/// The drawn length of a stall that is new, or whose start is not recorded.
const MIN_STALL_MS: Ms = 4_000;

/// It is hidden unless there are many queues.
#[component]
pub(super) fn LagMap(Props { frame, on }: &Props) -> Html {
    let onclick = use_callback(on.clone(), |event: MouseEvent, on| {
        if let Some(subject) = subject_at(&event) {
            on.emit(Msg::Run(RunMsg::Select(Some(subject))));
        }
    });
    let oncontextmenu =
        use_callback(on.clone(), |event: MouseEvent, on| actions::asked(&event, on));

    let queues = &frame.diagram.queues;
    if queues.len() <= MAX_QUEUES {
        return html! { <div hidden=true /> };
    }

    let text = LabelText(frame.locale);
    let title = DiagramText(frame.locale).recent_lag();
    let stored: i64 = queues.iter().map(|queue| queue.max - queue.min).sum();
    let figures = format!("{} / {}", text.lag_word(), text.stored_word());

    let names = STEPS.iter().map(|step| number(*step)).chain([text.stands_still().to_owned()]);
    let scale = names.enumerate().map(|(shade, name)| {
        html! { <span class="lag-scale">{ heat_map(&[Span::new(shade, STRIP_MS, 0)]) }{ name }</span> }
    });

    let run = frame.core.read();
    let brokers = &run.session.world().shared.names.brokers;
    let sections = queues.chunk_by(|a, b| a.queue.broker == b.queue.broker).map(|own| html! {
        <div class="lag-cells">
            <b hidden={own.len() == queues.len()}>{ brokers.get(own[0].queue.broker.index()).cloned() }</b>
            { for own.iter().map(|queue| html! { <Cell ..CellProps::of(frame, queue) /> }) }
        </div>
    });

    html! {
        <div class="lag-map" role="img" aria-label={title} {onclick} {oncontextmenu}>
            <p><b>{ title }</b>{ for scale }<span>{ text.joined(&text.messages(&number(stored)), &figures) }</span></p>
            { for sections }
        </div>
    }
}

/// A period of one shade, in whole seconds from the left edge.
#[derive(Clone, Copy, PartialEq)]
struct Span {
    shade: usize,
    start: Ms,
    end: Ms,
}

impl Span {
    /// Takes the ages of its two ends.
    fn new(shade: usize, start_age_ms: Ms, end_age_ms: Ms) -> Self {
        let start = (STRIP_MS - start_age_ms).max(0) / 1_000;
        let end = (STRIP_MS - end_age_ms) / 1_000;
        Self { shade, start, end }
    }
}

#[derive(PartialEq, Properties)]
struct CellProps {
    queue: MessageQueue,
    name: Rc<str>,
    spans: Vec<Span>,
    lag: i64,
    stored: i64,
    class: Classes,
}

impl CellProps {
    fn of(frame: &Frame, queue: &QueueView) -> Self {
        let now_ms = frame.now_ms;
        let levels = queue
            .history
            .iter()
            .map(|run| Span::new(run.step, now_ms - run.from_ms, now_ms - run.until_ms));
        let (lag, stall) = frame.core.read().progress(&frame.diagram, queue, now_ms);
        let underline =
            stall.map(|stall| Span::new(STALL, (now_ms - stall.from_ms).max(MIN_STALL_MS), 0));

        Self {
            queue: queue.queue,
            name: LabelText(frame.locale).queue(queue).into(),
            spans: levels.chain(underline).collect(),
            lag,
            stored: queue.max - queue.min,
            class: classes!(
                "lag-cell",
                stall.is_some().then_some("is-stalled"),
                frame.parting.contains(&queue.queue).then_some("is-different"),
                (frame.selection == Some(Subject::Queue(queue.queue))).then_some("is-selected"),
            ),
        }
    }
}

#[component]
fn Cell(CellProps { queue, name, spans, lag, stored, class }: &CellProps) -> Html {
    html! {
        <div class={class.clone()} data-subject={subject_id(Subject::Queue(*queue))}>
            <span>{ &**name }</span>
            { heat_map(spans) }
            <span>{ format!("{} / {}", number(*lag), number(*stored)) }</span>
        </div>
    }
}

fn heat_map(spans: &[Span]) -> Html {
    let mut draw = Draw::new();
    for (shade, class) in SHADES.into_iter().enumerate() {
        let h = if shade == STALL { STALL_HEIGHT } else { HEIGHT };
        let mut path = Path::default();
        for span in spans.iter().filter(|span| span.shade == shade) {
            let w = (span.end - span.start) as f64;
            path = path.rect(Rect { x: span.start as f64, y: HEIGHT - h, w, h });
        }

        let data = path.done();
        if !data.is_empty() {
            draw.path(class, class, data);
        }
    }
    html! { <span class="heat-map"><svg viewBox={VIEW_BOX} preserveAspectRatio="none">{ draw.finish() }</svg></span> }
}
