//! The cards of the plan and of one finding, with the changes to make in production.

use std::rc::Rc;

use yew::prelude::*;

use crate::i18n::explain::PageText;
use crate::i18n::summary::{FindingReport, Moment, PlanReport, RemedyReport, SummaryText};
use crate::i18n::tools::ToolsText;
use crate::i18n::{clock, Locale};
use crate::state::frame::Frame;
use crate::state::msg::{Against, Msg};
use crate::ui::copy::CopyButton;
use crate::ui::focus;
use crate::ui::workbench::panel::prose;

/// Returns a click handler that sends `messages`, which lead back to the diagram.
fn leaving(on: &Callback<Msg>, messages: Vec<Msg>) -> Callback<MouseEvent> {
    let on = on.clone();
    Callback::from(move |_| {
        messages.iter().for_each(|msg| on.emit(msg.clone()));
        focus::when_drawn("#stage");
    })
}

/// Returns a click handler that seeks, with the finding's consumer group in the diagram.
fn showing(found: &FindingReport, seek: Msg, on: &Callback<Msg>) -> Callback<MouseEvent> {
    leaving(on, [seek].into_iter().chain(found.group.map(Msg::ChooseGroup)).collect())
}

/// Returns a click handler that runs a changed source beside the present one.
fn applying(source: &str, on: &Callback<Msg>) -> Callback<MouseEvent> {
    leaving(
        on,
        vec![Msg::RunText(Rc::from(source)), Msg::SeekTime(0), Msg::Compare(Against::Before)],
    )
}

pub(super) fn plan(plan: &PlanReport, locale: Locale, on: &Callback<Msg>) -> Html {
    let (text, tools) = (SummaryText(locale), ToolsText(locale));
    html! {
        <section class="results-card finding-card results-plan" data-testid="plan">
            <header><h2>{ if plan.steps.len() > 1 { text.plans() } else { text.plan() } }</h2></header>
            { for plan.steps.iter().map(|step| html! { <div class="finding-change">{ remedy(step, locale, on) }</div> }) }
            <p class="finding-apply">
                if let Some(source) = &plan.source {
                    <button class="button small primary" title={tools.apply_hint()} onclick={applying(source, on)} data-testid="apply-fix">{ tools.apply() }</button>
                }
                <span>{ PageText(locale).labelled(text.measured(), &plan.measured) }</span>
            </p>
        </section>
    }
}

pub(super) fn finding(
    number: u32,
    found: &FindingReport,
    frame: &Frame,
    on: &Callback<Msg>,
) -> Html {
    let (text, locale) = (SummaryText(frame.locale), frame.locale);
    let show = found.at_ms.map(|at_ms| {
        html! { <button class="link" onclick={showing(found, Msg::SeekTime(at_ms), on)}>{ text.show_moment() }</button> }
    });
    let (best, others) = found.remedies.split_at(found.remedies.len().min(1));
    html! {
        <article class="results-card finding-card" data-testid="finding">
            <header>
                <span class="finding-number" aria-hidden="true">{ number }</span>
                <h2>{ prose(&found.title) }</h2>
                { found.total.as_ref().map(|total| html! { <span class="finding-total">{ total.clone() }</span> }) }
            </header>
            <dl class="finding-rows">
                <dt>{ text.example() }</dt>
                <dd>{ prose(&found.example) }{ " " }{ show }</dd>
            </dl>
            if found.no_remedy.is_some() || !best.is_empty() {
                <div class="finding-change">
                    <h3>{ text.production() }</h3>
                    { found.no_remedy.as_ref().map(|reason| html! { <p>{ prose(reason) }</p> }) }
                    { for best.iter().map(|one| remedy(one, locale, on)) }
                </div>
            }
            if !others.is_empty() {
                <details>
                    <summary>{ text.other_changes(others.len()) }</summary>
                    { for others.iter().map(|one| html! { <div class="finding-change">{ remedy(one, locale, on) }</div> }) }
                </details>
            }
            { evidence(found, frame, on) }
        </article>
    }
}

fn remedy(remedy: &RemedyReport, locale: Locale, on: &Callback<Msg>) -> Html {
    let (text, tools) = (SummaryText(locale), ToolsText(locale));
    let row =
        |label: &'static str, value: &str| html! {<><dt>{ label }</dt><dd>{ prose(value) }</dd></>};
    let code = remedy.code.as_ref().map(|(label, code)| html! {<>
        <dt>{ label.clone() }</dt>
        <dd class="finding-code">
            <pre><code>{ code.clone() }</code></pre>
            <CopyButton text={code.clone()} name={text.code()} label={text.copy()} done={text.copied()} hint={text.copy_hint()} />
        </dd>
    </>});
    // The plan has the button for its own steps.
    let source = remedy.source.as_deref().filter(|_| !remedy.is_included);
    let apply = source.map(|source| applying(source, on));
    let above =
        remedy.is_repeated.then(|| PageText(locale).sourced(&remedy.setting, text.as_above()));
    html! {<>
        <dl class="finding-rows">
            { row(text.setting(), above.as_ref().unwrap_or(&remedy.setting)) }
            { remedy.measured.as_deref().map(|measured| row(text.measured(), measured)) }
            { remedy.trade_off.as_deref().map(|trade_off| row(text.trade_off(), trade_off)) }
            { code }
        </dl>
        if let Some(onclick) = apply {
            <p class="finding-apply">
                <button class="button small" title={tools.apply_hint()} {onclick} data-testid="apply-fix">{ tools.apply() }</button>
            </p>
        }
    </>}
}

fn evidence(found: &FindingReport, frame: &Frame, on: &Callback<Msg>) -> Html {
    if found.evidence.is_empty() && found.checks.is_empty() {
        return Html::default();
    }
    // A replay of manual actions from the source may number its events differently.
    let has_same_events = frame.written.is_none();
    let fact = |fact: &Moment| {
        let seek =
            if has_same_events { Msg::SeekEvent(fact.event) } else { Msg::SeekTime(fact.at_ms) };
        let time = clock(fact.at_ms);
        html! {
            <li>
                <button class="link" title={ToolsText(frame.locale).go_to(&time)} onclick={showing(found, seek, on)}>{ time.clone() }</button>
                <span>{ fact.text.clone() }</span>
            </li>
        }
    };
    html! {
        <details>
            <summary>{ PageText(frame.locale).evidence() }</summary>
            <ol class="finding-evidence">
                { for found.evidence.iter().map(fact) }
                { for found.checks.iter().map(|check| html! { <li><span>{ prose(check) }</span></li> }) }
            </ol>
        </details>
    }
}
