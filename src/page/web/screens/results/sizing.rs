//! The sizing card: the figures for several values of one setting, as a table and a chart.

use std::rc::Rc;

use lockstep_analysis::sweep::{DEFAULT_SEEDS, Sweep, consumer_groups};
use lockstep_scenario::{Parameter, parse_time, write_time};
use yew::prelude::*;

use crate::i18n::sweep::{SweepReport, SweepRow, SweepText};
use crate::i18n::{Locale, number};
use crate::playground::job::text::ToolsText;
use crate::playground::job::{Job, Task};
use crate::web::screens::workbench::panel::{Field, prose};
use crate::web::widgets::job::JobHandle;

/// The user's choice. It outlives the card, like the job.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct SizingInput {
    group: Option<String>,
    parameter: Option<Parameter>,
    values: Option<String>,
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub source: Rc<str>,
    pub locale: Locale,
    pub input: UseStateHandle<SizingInput>,
    pub job: JobHandle,
}

/// Suggests values around the scenario's own.
fn suggested(source: &str, group: &str, parameter: Parameter) -> String {
    let current = parameter.value(source, group).unwrap_or_default();
    let (current, write): (_, fn(i64) -> String) = match parameter {
        Parameter::RetryLimit => return "0, 3, 16".into(),
        Parameter::ProcessingTime => (current.rsplit("..").next().and_then(parse_time), write_time),
        _ => (current.parse().ok(), |count| count.to_string()),
    };
    let current = current.unwrap_or(0).max(2);
    let mut values = vec![(current / 4).max(1), current / 2, current, 2 * current];
    values.dedup();
    let is_valid = |value: &String| parameter.vary(source, group, value).is_ok();
    values.into_iter().map(write).filter(is_valid).collect::<Vec<_>>().join(", ")
}

#[component]
pub(super) fn Sizing(Props { source, locale, input, job }: &Props) -> Html {
    let (locale, text) = (*locale, SweepText(*locale));
    let groups = use_memo(source.clone(), |source| consumer_groups(source));
    let group =
        input.group.as_ref().filter(|name| groups.contains(name)).or(groups.first()).cloned();
    let (group, parameter) =
        (group.unwrap_or_default(), input.parameter.unwrap_or(Parameter::Consumers));
    let usual =
        use_memo((source.clone(), group.clone(), parameter), |(source, group, parameter)| {
            suggested(source, group, *parameter)
        });
    let error = use_state_eq(|| None::<String>);
    if groups.is_empty() {
        return Html::default();
    }
    let values = input.values.clone().unwrap_or_else(|| (*usual).clone());
    let set = |change: fn(&mut SizingInput, String)| {
        let (input, error) = (input.clone(), error.clone());
        Callback::from(move |value| {
            let mut changed = (*input).clone();
            change(&mut changed, value);
            input.set(changed);
            error.set(None);
        })
    };
    let onsubmit = {
        let (job, error, source, group, values) =
            (job.clone(), error.clone(), source.clone(), group.clone(), values.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            // Without values, a stand-in shows whether the setting exists at all.
            let problem =
                |values| Sweep::new(&source, Some(&group), parameter, values, DEFAULT_SEEDS).err();
            let found = problem(&values)
                .map(|found| if values.is_empty() { problem("1").unwrap_or(found) } else { found });
            error.set(found.as_ref().map(|found| text.error(parameter, found)));
            if found.is_none() {
                let task = Task::Sweep { group: group.clone(), parameter, values: values.clone() };
                job.start(Job { source: source.to_string(), locale, task });
            }
        }
    };
    let parameters: Vec<_> = Parameter::ALL
        .iter()
        .map(|one| (one.name().to_owned(), text.parameter(*one).to_owned()))
        .collect();
    let is_current =
        job.state.job.as_ref().is_some_and(|job| job.source == **source && job.locale == locale);
    html! {
        <section class="results-card sizing" aria-labelledby="sizing" data-testid="sizing" data-complete={(is_current && job.is_done()).to_string()}>
            <form {onsubmit} novalidate=true>
                <header><h2 id="sizing">{ text.sizing() }</h2><span class="muted">{ text.question() }</span></header>
                if groups.len() > 1 {
                    <Field id="sizing-group" label={text.group()} value={group} choices={Vec::from_iter(groups.iter().map(|name| (name.clone(), name.clone())))}
                        onchange={set(|input, name| input.group = Some(name))} />
                }
                <Field id="sizing-parameter" label={text.vary()} value={parameter.name()} choices={parameters}
                    onchange={set(|input, name| (input.parameter, input.values) = (Parameter::of_name(&name), None))} />
                <Field id="sizing-values" label={text.values()} value={values} error={(*error).clone()} onchange={set(|input, values| input.values = Some(values))} />
                <button class="button">{ text.run() }</button>
            </form>
            <div hidden={!is_current && !job.is_running()}>{ job.status(ToolsText(locale), text.running()) }</div>
            { job.state.sweep.as_ref().filter(|_| is_current).map(|report| result(report, job.is_done(), text)) }
        </section>
    }
}

fn result(report: &SweepReport, is_done: bool, text: SweepText) -> Html {
    let row = |row: &SweepRow| {
        html! {
            <tr class={(!row.keeps_up).then_some("is-notable")}>
                <th scope="row">{ row.cells[0].clone() }</th>
                { for row.cells[1..].iter().map(|cell| html! { <td>{ cell.clone() }</td> }) }
            </tr>
        }
    };
    let highest = report.rows.iter().map(|row| row.peak_lag).max().unwrap_or(0).max(1);
    let bar = |row: &SweepRow| {
        html! {
            <li class={(!row.keeps_up).then_some("is-notable")}>
                <span>{ row.cells[0].clone() }</span>
                <span><i style={format!("width:{}%", 80 * row.peak_lag / highest)} />{ number(row.peak_lag) }</span>
            </li>
        }
    };
    html! {<>
        <div class="sizing-verdict" hidden={!is_done}>{ for report.verdict.iter().map(|sentence| html! { <p>{ sentence.clone() }</p> }) }</div>
        <div class="sizing-figures">
            <div class="sizing-table" role="group" tabindex="0" aria-label={text.sizing()}>
                <table class="figures">
                    <thead><tr>{ for report.columns.iter().map(|name| html! { <th scope="col">{ name.clone() }</th> }) }</tr></thead>
                    <tbody>{ for report.rows.iter().map(row) }</tbody>
                </table>
            </div>
            // The table has the same numbers.
            <figure aria-hidden="true"><figcaption>{ report.chart.clone() }</figcaption><ul>{ for report.rows.iter().map(bar) }</ul></figure>
        </div>
        { for report.notes.iter().map(|note| html! { <p class="small muted">{ prose(note) }</p> }) }
    </>}
}
