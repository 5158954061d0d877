//! The table and the lag chart of one consumer group, and the choice among the groups.

use std::rc::Rc;

use yew::prelude::*;

use super::chart::lag_chart;
use crate::i18n::Locale;
use crate::i18n::summary::{GroupReport, RunReport, SummaryText};
use crate::web::widgets::icon::{Icon, sized};

#[derive(Clone, Debug, PartialEq, Properties)]
pub(super) struct Props {
    pub report: Rc<RunReport>,
    pub locale: Locale,
}

/// The figures. They open on the first consumer group that has a problem.
#[component]
pub(super) fn Figures(props: &Props) -> Html {
    let (report, text) = (&props.report, SummaryText(props.locale));
    let chosen = use_state_eq(|| None::<String>);
    let groups = &report.groups;
    let shown = groups.iter().find(|group| Some(&group.name) == chosen.as_ref());
    let shown = shown.or(groups.iter().find(|group| group.has_problems)).or(groups.first());
    let Some(shown) = shown else { return Html::default() };
    let button = |group: &GroupReport| {
        let (chosen, name) = (chosen.clone(), group.name.clone());
        let onclick = move |_: MouseEvent| chosen.set(Some(name.clone()));
        html! {
            <button class="button small" aria-pressed={(group.name == shown.name).to_string()} {onclick}>
                <span>{ group.name.clone() }</span>
                if group.has_problems {
                    { sized(Icon::Warn, 14) }<span class="visually-hidden">{ text.has_problems() }</span>
                }
            </button>
        }
    };
    html! {<>
        if groups.len() > 1 {
            <div class="results-groups" role="group" aria-label={text.consumer_groups()}>{ for groups.iter().map(button) }</div>
        }
        <div class="results-figures">
            { table(shown, &report.columns, text) }
            { lag_chart(report, shown, text) }
        </div>
    </>}
}

fn table(group: &GroupReport, columns: &[String], text: SummaryText) -> Html {
    let class = (columns.len() == 1).then_some("visually-hidden");
    html! {
        <section class="results-card">
            <table class="figures" data-testid="figures">
                <thead><tr>
                    <th scope="col"><h2>{ text.figures() }</h2></th>
                    { for columns.iter().map(|name| html! { <th scope="col"><span {class}>{ name.clone() }</span></th> }) }
                </tr></thead>
                <tbody>
                    { for group.rows.iter().map(|row| html! {
                        <tr class={row.is_notable.then_some("is-notable")}>
                            <th scope="row">{ row.label.clone() }</th>
                            { for row.values.iter().map(|value| html! { <td>{ value.clone() }</td> }) }
                        </tr>
                    }) }
                </tbody>
            </table>
        </section>
    }
}
