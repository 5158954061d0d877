//! Routing charts: load per queue before and after a resize, the share of groups that move under
//! each function, and the `Math.abs` overflow pitfall.

use lockstep_view::diagram::NO_HUE;
use lockstep_view::routing::{Load, MIN_VALUE_TEXT, TrapCell, trap};
use yew::prelude::*;

use super::super::views::card;
use super::{View, function_name, value_of};
use crate::i18n::number;
use crate::ui::plot::{Column, Columns, Margins, columns};

/// Height of a row of columns in pixels.
const HEIGHT_PX: u32 = 96;
/// Maximum number of columns; beyond it, neighbouring queues are summed.
const MAX_COLUMNS: usize = 64;
/// Selectable traffic shares of the hot group, in percent.
const SHARES: [u32; 4] = [10, 20, 50, 80];
/// Largest queue count in the `Math.abs` table.
const TRAP_QUEUES: u32 = 16;

/// Renders load as a column chart, with the hot group's share in its colour.
fn plot(view: &View<'_>, load: &Load, alt: String) -> Html {
    let (results, width) = (view.results, view.inner());
    let together = load.queues.len().div_ceil(MAX_COLUMNS);
    let look = results.looks.get(results.chosen as usize);
    let column = |(place, queues): (usize, &[u32])| {
        let first = (place * together) as u32;
        let hot = load.hot.filter(|(queue, _)| (first..first + together as u32).contains(queue));
        let part = hot.map(|(_, count)| {
            let (letter, hue) = look.cloned().unwrap_or((String::new(), NO_HUE));
            (i64::from(count), hue, letter)
        });
        let value = queues.iter().map(|count| i64::from(*count)).sum();
        Column { name: format!("q{first}"), value, part }
    };
    let svg = columns(&Columns {
        size: (width, HEIGHT_PX),
        margins: Margins { left: 0, top: 18, right: 0, bottom: 22 },
        columns: load.queues.chunks(together.max(1)).enumerate().map(column).collect(),
        mean: None,
        axis: false,
    });
    let svg = format!(
        "<svg class=\"plot\" width=\"{width}\" height=\"{HEIGHT_PX}\" viewBox=\"0 0 {width} {HEIGHT_PX}\" aria-hidden=\"true\" focusable=\"false\">{svg}</svg>"
    );
    html! { <div class="plot-box" role="img" aria-label={alt}>{ Html::from_html_unchecked(AttrValue::from(svg)) }</div> }
}

/// Returns the text alternative of a load chart.
fn words(load: &Load) -> String {
    let queue = |(place, count): (usize, &u32)| format!("q{place} {}", number((*count).into()));
    load.queues.iter().enumerate().take(MAX_COLUMNS).map(queue).collect::<Vec<_>>().join(", ")
}

/// Renders the load-per-queue card.
pub(crate) fn load_card(view: &View<'_>) -> Html {
    let (results, texts) = (view.results, view.texts);
    let share = view.change(|bench, event: Event| bench.share = value_of(&event).parse().ok());
    let pair = |title: String, loads: &[Option<Load>; 2], key: &'static str| {
        let drawn = [results.from, results.to].into_iter().zip(loads).enumerate();
        html! {
            <div {key}>
                <h4>{ title }</h4>
                { for drawn.filter_map(|(place, (n, load))| load.as_ref().map(|load| html! {
                    <div key={place}>
                        <p class="small muted">{ texts.n_only(n) }{ thrown(view, load) }</p>
                        { plot(view, load, format!("{}: {}", texts.n_only(n), words(load))) }
                    </div>
                })) }
            </div>
        }
    };
    let group = results.list.get(results.chosen as usize);
    let hot = group.filter(|_| results.hot.iter().all(Option::is_some));
    let none = results.loads.iter().all(Option::is_none);
    let body = html! {<>
        { pair(texts.even().to_owned(), &results.loads, "even") }
        { match hot {
            Some(group) => html! {
                <div key="hot">
                    <label class="routing-field">
                        <span class="small muted">{ texts.share() }</span>
                        <select class="select" onchange={share}>
                            { for SHARES.into_iter().map(|part| html! {
                                <option key={part} value={part.to_string()} selected={part == results.share}>{ texts.per_cent(&part.to_string()) }</option>
                            }) }
                        </select>
                    </label>
                    { pair(texts.hot_of(group, results.share), &results.hot, "pair") }
                </div>
            },
            None => html! { <span key="hot"></span> },
        } }
        { moving(view) }
    </>};
    card("load", texts.load(), if none { texts.platform() } else { "" }, Html::default(), body)
}

fn thrown(view: &View<'_>, load: &Load) -> String {
    match load.thrown {
        0 => String::new(),
        count => format!(" · {}", view.texts.thrown(&number(count.into()))),
    }
}

/// Renders the share of groups that change queue, per routing function and new queue count.
fn moving(view: &View<'_>) -> Html {
    let (results, texts) = (view.results, view.texts);
    let part = |part: &Option<u32>| match part {
        Some(part) => {
            let tenths = (part + 5) / 10;
            texts.per_cent(&format!("{}.{}", tenths / 10, tenths % 10))
        }
        None => "–".to_owned(),
    };
    html! {
        <div key="moving" class="table-box" role="group" tabindex="0" aria-label={texts.moving()}>
            <table class="routing-table">
                <thead><tr>
                    <th scope="col">{ texts.moving() }</th>
                    { for results.changes.iter().map(|to| html! { <th key={*to} scope="col">{ texts.change(results.from, *to) }</th> }) }
                </tr></thead>
                <tbody>
                    { for results.moving.iter().map(|(function, parts)| html! {
                        <tr key={function_name(*function, texts)} class={classes!((*function == results.function).then_some("is-chosen"))}>
                            <th scope="row">{ function_name(*function, texts) }</th>
                            { for parts.iter().enumerate().map(|(place, p)| html! { <td key={place}>{ part(p) }</td> }) }
                        </tr>
                    }) }
                </tbody>
            </table>
        </div>
    }
}

/// Renders the card showing that `Math.abs(Integer.MIN_VALUE)` is negative.
pub(crate) fn trap_card(view: &View<'_>) -> Html {
    let texts = view.texts;
    let is_min = |group: &&String| lockstep_sim::rules::routing::java_hash(group) == i32::MIN;
    let text = view.results.list.iter().find(is_min).map_or(MIN_VALUE_TEXT, String::as_str);
    let cells = trap(text, TRAP_QUEUES);
    let row = |name: &'static str, pick: fn(&TrapCell) -> i32| {
        html! {
            <tr key={name}>
                <th scope="row"><code>{ name }</code></th>
                { for cells.iter().map(|cell| {
                    let index = pick(cell);
                    let class = if index < 0 { "trap-cell is-negative" } else { "trap-cell" };
                    html! { <td key={cell.n}><span {class}>{ number(index.into()) }</span></td> }
                }) }
            </tr>
        }
    };
    let body = html! {<>
        <p key="text" class="small">{ texts.trap_text(text) }</p>
        <div key="table" class="table-box" role="group" tabindex="0" aria-label={texts.trap()}>
            <table class="trap-table">
                <thead><tr><th scope="col">{ texts.n_queues() }</th>
                    { for cells.iter().map(|cell| html! { <th key={cell.n} scope="col">{ cell.n }</th> }) }
                </tr></thead>
                <tbody>
                    { row("Math.abs(hash) % n", |cell| cell.abs_first) }
                    { row("Math.abs(hash % n)", |cell| cell.abs_last) }
                </tbody>
            </table>
        </div>
        <p key="legend" class="small muted trap-legend"><span class="trap-cell is-negative" aria-hidden="true"></span>{ texts.trap_legend() }</p>
        <p key="note" class="small muted">{ texts.trap_note() }</p>
    </>};
    card("trap", texts.trap(), "", Html::default(), body)
}
