//! The card below a comparison that names what was changed and the figures that differ.

use std::rc::Rc;

use yew::prelude::*;

use super::use_results;
use crate::app::frame::Frame;
use crate::app::setup::context::Request;
use crate::i18n::compare::CompareText;
use crate::i18n::summary::{RunReport, SummaryText};
use crate::playground::job::text::ToolsText;
use crate::web::context::use_setup;
use crate::web::screens::workbench::panel::prose;
use crate::web::widgets::focus;

/// Maximum number of figures. The Results view has all of them.
const MAX_FIGURES: usize = 8;

#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
}

/// The card.
#[component]
pub(crate) fn WholeRun(props: &Props) -> Html {
    let (frame, send) = (&props.frame, use_setup().send);
    let (text, results) = (SummaryText(frame.locale), use_results(frame, true));
    let onclick = move |_: MouseEvent| {
        send.emit(Request::ShowResults(true));
        focus::when_drawn("#results");
    };
    html! {
        <section class="pair-card pair-results" aria-labelledby="pair-results" data-testid="whole-run">
            <header>
                <h2 id="pair-results">{ text.whole_run() }</h2>
                <button class="link" {onclick}>{ text.all_figures() }</button>
            </header>
            { results.report.as_ref().map(|report| differences(report, text)) }
            if results.wanted.is_some() {
                { results.job.status(ToolsText(frame.locale), text.simulating()) }
            } else {
                <p class="muted">{ text.no_source() }</p>
            }
        </section>
    }
}

fn differences(report: &RunReport, text: SummaryText) -> Html {
    let rows =
        report.groups.iter().flat_map(|group| group.rows.iter().map(move |row| (group, row)));
    let rows: Vec<_> = rows.filter(|(_, row)| row.is_notable).collect();
    let figures = rows.iter().take(MAX_FIGURES).filter_map(|(group, row)| {
        let [first, second] = &row.values[..] else { return None };
        let label = match report.groups.len() {
            1 => row.label.clone(),
            _ => CompareText(text.0).in_group(&row.label, &group.name),
        };
        Some(html! { <div><dt>{ label }</dt><dd>{ first.clone() }{ " → " }<b>{ second.clone() }</b></dd></div> })
    });
    html! {<>
        <dl>{ for figures }</dl>
        <p hidden={!rows.is_empty()}>{ text.same_figures() }</p>
        <ul class="results-changes">{ for report.changes.iter().map(|change| html! { <li>{ prose(change) }</li> }) }</ul>
        { for report.notes.iter().map(|note| html! { <p class="muted">{ note.clone() }</p> }) }
    </>}
}
