//! [`ResultsView`]: the page that takes the place of the diagram and the timeline.

use std::rc::Rc;

use lockstep_view::compare::Side;
use yew::prelude::*;

use super::figures::Figures;
use super::finding::{finding, plan};
use super::order::OrderCard;
use super::search::use_search;
use super::sizing::{Sizing, SizingInput};
use super::{Results, use_results};
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::PlaybackMsg;
use crate::app::setup::context::Request;
use crate::i18n::compare::CompareText;
use crate::i18n::summary::{RunReport, SummaryText};
use crate::i18n::{Locale, clock};
use crate::playground::ControlText;
use crate::playground::job::text::ToolsText;
use crate::web::context::use_setup;
use crate::web::screens::export::file_stem;
use crate::web::screens::workbench::WorkbenchText;
use crate::web::screens::workbench::comparison::sign;
use crate::web::screens::workbench::panel::prose;
use crate::web::screens::workbench::verdicts::Guarantees;
use crate::web::widgets::download::save;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::job::use_job;
use crate::web::widgets::notice::notice;

#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
    pub on: Callback<Msg>,
}

/// The view. It stays mounted while the diagram is shown, so that its results are kept.
#[component]
pub(crate) fn ResultsView(props: &Props) -> Html {
    let Props { frame, on } = props;
    let setup = use_setup();
    let is_shown = setup.shows_results;
    let results = use_results(frame, is_shown);
    let (job, input) = (use_job(), use_state_eq(SizingInput::default));
    let search = use_search(frame, on);
    if !is_shown {
        return html! { <div hidden=true /> };
    }
    let (text, report) = (SummaryText(frame.locale), results.report.as_ref());
    let period = setup
        .place
        .is_some()
        .then(|| ControlText(frame.locale).period(&clock(frame.now_ms), &clock(frame.until_ms)));
    let is_complete = report.is_some() && results.job.is_done();

    let end_ms = frame.until_ms;
    let seek = on.reform(|value| Msg::Playback(PlaybackMsg::SeekTime(value)));
    let to_end = setup.send.reform(move |_| {
        // A seek returns to the diagram.
        seek.emit(end_ms);
        Request::ShowResults(true)
    });

    html! {
        <main id="results" class="results" tabindex="0" aria-label={text.results()} data-testid="results" data-complete={is_complete.to_string()}>
            { notice(frame, on) }
            <div key="page" class="results-page">
                <header key="head" class="results-head">
                    <div>
                        <p class="muted" hidden={period.is_none()} data-testid="period">{ period }</p>
                        { match report {
                            Some(report) if frame.pair.is_some() => comparison_head(report, frame, on),
                            Some(report) => head(report),
                            None => html! { <h1 class="visually-hidden">{ text.results() }</h1> },
                        } }
                    </div>
                    { report.filter(|_| is_complete).map(|report| export_button(report, frame.locale)) }
                </header>
                <div key="status" class="results-status">{ status(&results, frame.locale) }</div>
                <key="order">{ report.map(|report| order(report, frame, on)) }</>
                <key="plan">{ report.map(|report| plan(report, frame)) }</>
                <key="figures">{ report.map(|report| html! { <Figures report={report.clone()} locale={frame.locale} /> }) }</>
                <key="findings">{ report.map(|report| findings(report, frame, on)) }</>
                <key="sizing">if report.is_some() && frame.pair.is_none() { <Sizing source={frame.text().clone()} locale={frame.locale} {input} {job} /> }</>
                <details key="guarantees" class="results-card results-fold" hidden={frame.pair.is_some()} data-testid="guarantees">
                    <summary>{ WorkbenchText(frame.locale).guarantees_until(&clock(frame.now_ms)) }</summary>
                    <button class="button" hidden={frame.now_ms >= end_ms} onclick={to_end}>{ WorkbenchText(frame.locale).check_to_end() }</button>
                    <Guarantees frame={frame.clone()} on={on.clone()} />
                </details>
                <details key="search" class="results-card results-fold">
                    <summary>{ ToolsText(frame.locale).search() }</summary>
                    { search.render(frame, on) }
                </details>
                <key="notes">{ for report.iter().flat_map(|report| report.further_notes()).map(|note| html! { <p class="muted">{ note.clone() }</p> }) }</>
            </div>
        </main>
    }
}

fn order(report: &RunReport, frame: &Rc<Frame>, on: &Callback<Msg>) -> Html {
    let cards = report.order.iter().cloned();
    cards.map(|report| html! { <OrderCard {report} frame={frame.clone()} {on} /> }).collect()
}

fn head(report: &RunReport) -> Html {
    html! {<>
        <h1>{ report.verdicts.concat() }</h1>
        <div data-testid="answer">{ for report.answer.iter().map(|line| html! { <p>{ prose(line) }</p> }) }</div>
        <p class="results-outlook" hidden={report.outlook.is_none()}>{ report.outlook.clone() }</p>
        <p class="muted">{ report.scope.clone() }</p>
        <p class="muted" hidden={report.about.is_empty()}>{ report.about.clone() }</p>
    </>}
}

fn comparison_head(report: &RunReport, frame: &Frame, on: &Callback<Msg>) -> Html {
    let text = CompareText(frame.locale);
    let verdicts = Side::BOTH.into_iter().zip(&report.columns).zip(&report.verdicts);
    let divergence = frame.pair.as_ref().and_then(|pair| pair.first).map(|first| {
        let onclick = on.reform(move |_: MouseEvent| Msg::Playback(PlaybackMsg::SeekTime(first.at_ms)));
        html! {
            <li>{ text.at(&clock(first.at_ms)) }{ " " }<button class="link" {onclick}>{ SummaryText(frame.locale).show_moment() }</button></li>
        }
    });
    html! {<>
        <h1 class="visually-hidden">{ text.title() }</h1>
        <dl class="results-verdicts">
            { for verdicts.map(|((side, name), verdict)| html! {<>
                <dt>{ sign(side) }{ name.clone() }</dt><dd>{ verdict.clone() }</dd>
            </>}) }
        </dl>
        <ul class="results-changes">
            { for report.changes.iter().map(|change| html! { <li>{ prose(change) }</li> }) }
            { divergence }
        </ul>
    </>}
}

fn export_button(report: &Rc<RunReport>, locale: Locale) -> Html {
    let (text, report) = (SummaryText(locale), Rc::clone(report));
    let onclick = move |_: MouseEvent| {
        let name = format!("{}-report.md", file_stem(&report.title, "lockstep"));
        save(&name, &report.markdown(locale));
    };
    html! { <button class="button" title={text.export_hint()} {onclick}>{ icon(Icon::Share) }{ text.export() }</button> }
}

/// Renders the progress, or the reason why results are missing.
fn status(results: &Results, locale: Locale) -> Html {
    let (text, job) = (SummaryText(locale), results.job.clone());
    let Some(wanted) = &*results.wanted else {
        return html! { <p>{ prose(text.no_source()) }</p> };
    };
    let running = if results.report.is_some() { text.diagnosing() } else { text.simulating() };
    let retry = (job.state.job.is_some() && !job.is_running() && !job.is_done()).then(|| {
        let (job, wanted) = (job.clone(), wanted.clone());
        let onclick = move |_: MouseEvent| job.start(wanted.clone());
        html! { <button class="button small" {onclick}>{ text.retry() }</button> }
    });
    html! {<>{ job.status(ToolsText(locale), running) }{ retry }</>}
}

fn findings(report: &RunReport, frame: &Frame, on: &Callback<Msg>) -> Html {
    let Some(findings) = &report.findings else { return Html::default() };
    if findings.is_empty() {
        // The heading has said it, and an order verdict has the reason.
        if report.verdicts.contains(&report.without_findings) {
            return Html::default();
        }

        let sign = if report.is_conclusive { Icon::Check } else { Icon::Help };
        return html! { <p class="results-card results-healthy">{ icon(sign) }{ report.without_findings.clone() }</p> };
    }
    html! {
        <section class="results-findings" aria-label={SummaryText(frame.locale).findings()}>
            { for (1..).zip(findings).map(|(number, one)| finding(number, one, frame, on)) }
        </section>
    }
}
