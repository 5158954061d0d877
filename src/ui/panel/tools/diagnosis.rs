//! Diagnosis view: the problems of the run, each with evidence and fixes.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use yew::prelude::*;

use super::job::{Finding, JobHandle};
use crate::i18n::clock;
use crate::i18n::explain::PageText;
use crate::i18n::tools::ToolsText;
use crate::state::frame::Frame;
use crate::state::job::{Job, Task};
use crate::state::msg::{Against, Msg};
use crate::ui::focus;
use crate::ui::panel::prose;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub frame: Rc<Frame>,
    pub on: Callback<Msg>,
    pub job: JobHandle,
}

#[component]
pub(super) fn Diagnosis(props: &Props) -> Html {
    let Props { frame, on, job } = props;
    let texts = ToolsText(frame.locale);
    let start = {
        let (job, source, locale) = (job.clone(), Rc::clone(frame.text()), frame.locale);
        Callback::from(move |until_ms: Ms| {
            job.start(Job { source: source.to_string(), locale, task: Task::Diagnose(until_ms) });
        })
    };
    let (now_ms, end_ms) = (frame.now_ms, frame.until_ms);
    let last = job.state.job.as_ref();
    let is_current =
        last.is_some_and(|job| *job.source == **frame.text() && job.locale == frame.locale);
    {
        // Opening the view, or changing the scenario while it is open, starts a diagnosis.
        let start = start.clone();
        use_effect_with((Rc::clone(frame.text()), frame.locale), move |_| {
            if !is_current {
                start.emit(end_ms);
            }
        });
    }
    let until_ms = last.and_then(|job| match job.task {
        Task::Diagnose(until_ms) => Some(until_ms),
        Task::Search(_) => None,
    });
    let until_ms = until_ms.filter(|_| is_current && job.is_done());
    html! {
        <div class="tool" data-testid="diagnosis">
            <p class="small muted">{ texts.diagnosis_intro() }</p>
            <p class="tool-actions">
                <button class="button small" onclick={start.reform(move |_: MouseEvent| end_ms)}>{ texts.diagnose_all() }</button>
                <button class="button small" onclick={start.reform(move |_: MouseEvent| now_ms)}>{ texts.diagnose_now() }</button>
            </p>
            { job.status(texts, texts.diagnosing()) }
            if let Some(until_ms) = until_ms {
                <p class="small muted">{ texts.until(&clock(until_ms)) }</p>
                { for job.state.findings.iter().map(|found| finding(found, frame, until_ms, on)) }
            }
        </div>
    }
}

fn finding(finding: &Finding, frame: &Frame, until_ms: Ms, on: &Callback<Msg>) -> Html {
    let (texts, page) = (ToolsText(frame.locale), PageText(frame.locale));
    // A replay of manual actions from the source may number its events differently.
    let has_same_events = *frame.text() == frame.scenario.text;
    let evidence = finding.evidence.iter().map(|(at_ms, event, text)| {
        let seek = if has_same_events { Msg::SeekEvent(*event) } else { Msg::SeekTime(*at_ms) };
        let onclick = on.reform(move |_: MouseEvent| seek.clone());
        html! {
            <li>
                <span>{ text.clone() }</span>
                <button class="link tick-link" title={texts.go_to(&clock(*at_ms))} {onclick}>{ clock(*at_ms) }</button>
            </li>
        }
    });
    let fixes = finding.sources.iter().map(|(text, source)| {
        let (on, fixed) = (on.clone(), Rc::clone(source));
        let onclick = Callback::from(move |_: MouseEvent| {
            focus::panel();
            let end_ms = lockstep_scenario::load(&fixed).map_or(0, |program| program.until_ms);
            on.emit(Msg::EndCompare);
            on.emit(Msg::RunText(Rc::clone(&fixed)));
            on.emit(Msg::Compare(Against::Before));
            on.emit(Msg::SeekTime(end_ms.max(until_ms)));
        });
        html! {
            <li>
                <p class="move-change">{ prose(text) }</p>
                if !source.is_empty() {
                    <button class="button small" title={texts.apply_hint()} {onclick} data-testid="apply-fix">{ texts.apply() }</button>
                }
            </li>
        }
    });
    html! {
        <section class="finding" data-testid="finding">
            <h2>{ finding.heading.clone() }</h2>
            { for finding.text.lines().map(|line| html! { <p class="read">{ line.to_owned() }</p> }) }
            <div class="lately" hidden={finding.evidence.is_empty()}>
                <h3 class="section-label">{ page.evidence() }</h3>
                <ol>{ for evidence }</ol>
            </div>
            <div hidden={finding.notes.is_empty() && finding.sources.is_empty()}>
                <h3 class="section-label">{ page.repair() }</h3>
                { for finding.notes.iter().map(|note| html! { <p class="small">{ prose(note) }</p> }) }
                <ol class="moves">{ for fixes }</ol>
            </div>
        </section>
    }
}
