//! Routing inputs: the routing function, the queue counts and the list of message groups.

use lockstep_view::routing::{Function, MAX_QUEUES, NamesProblem, grow_scenario};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::super::views::card;
use super::{Bench, View, function_name, text_of, value_of};
use crate::i18n::number;
use crate::state::msg::Msg;
use crate::ui::copy::CopyButton;
use crate::ui::icon::{Icon, sized};

/// Maximum number of `series` lines generated, one per letter.
const MAX_SERIES: usize = 26;

/// Renders the row of controls.
pub(crate) fn head(view: &View<'_>, on: &Callback<Msg>) -> Html {
    let (results, texts) = (view.results, view.texts);
    let choose = view.change(|bench, event: Event| {
        let place: usize = value_of(&event).parse().unwrap_or(0);
        bench.function = Function::ALL.get(place).copied();
    });
    let grow = {
        let (on, results) = (on.clone(), results.clone());
        Callback::from(move |_: MouseEvent| {
            let text = grow_scenario(&results.list, results.function, results.from, results.to);
            on.emit(Msg::RunText(text.into()));
        })
    };
    let empty = results.list.is_empty();
    html! {<>
        <h2 key="title">{ texts.title() }</h2>
        <label key="function" class="routing-field">
            <span class="small muted">{ texts.function() }</span>
            <select class="select" onchange={choose} data-testid="function">
                { for Function::ALL.into_iter().enumerate().map(|(place, function)| html! {
                    <option key={place} value={place.to_string()} selected={function == results.function}>{ function_name(function, texts) }</option>
                }) }
            </select>
        </label>
        <div key="counts" class="routing-counts">
            <span class="small muted">{ texts.queues() }</span>
            { stepper(view, texts.queues_before(), results.from, |bench, n| bench.from = Some(n)) }
            <span class="small muted">{ texts.then() }</span>
            { stepper(view, texts.queues_after(), results.to, |bench, n| bench.to = Some(n)) }
        </div>
        <button key="grow" class="button primary" title={texts.grow_hint()} disabled={empty} onclick={grow}>
            { sized(Icon::Play, 14) }{ texts.grow() }
        </button>
    </>}
}

/// Renders a queue count with decrement and increment buttons.
fn stepper(view: &View<'_>, name: &'static str, n: u32, set: fn(&mut Bench, u32)) -> Html {
    let texts = view.texts;
    let set = move |bench: &mut Bench, n: u32| set(bench, n.clamp(1, MAX_QUEUES));
    let less = view.change(move |bench, _: MouseEvent| set(bench, n.saturating_sub(1)));
    let more = view.change(move |bench, _: MouseEvent| set(bench, n + 1));
    let ontyped = view.change(set);
    html! {
        <span class="stepper" role="group" aria-label={name}>
            <button aria-label={texts.fewer()} disabled={n <= 1} onclick={less}>{ sized(Icon::Minus, 14) }</button>
            <Count {name} {n} {ontyped} />
            <button aria-label={texts.more()} disabled={n >= MAX_QUEUES} onclick={more}>{ sized(Icon::Plus, 14) }</button>
        </span>
    }
}

/// Properties of [`Count`].
#[derive(PartialEq, Properties)]
struct CountProps {
    name: &'static str,
    n: u32,
    ontyped: Callback<u32>,
}

/// Input for a queue count. A `value` attribute would overwrite the user's typing on every render,
/// so an effect sets the value only when the count changes.
#[component]
fn Count(props: &CountProps) -> Html {
    let CountProps { name, n, ref ontyped } = *props;
    let node = use_node_ref();
    use_effect_with((node.clone(), n), |(node, n)| {
        if let Some(field) = node.cast::<HtmlInputElement>() {
            field.set_value(&n.to_string());
        }
    });
    let onchange = ontyped.reform(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let typed = field.value_as_number();
        let taken = if typed.is_nan() { n } else { (typed as u32).clamp(1, MAX_QUEUES) };
        field.set_value(&taken.to_string());
        taken
    });
    html! { <input ref={node} type="number" min="1" max={MAX_QUEUES.to_string()} aria-label={name} {onchange} /> }
}

/// Renders the editable list of message groups.
pub(crate) fn groups(view: &View<'_>) -> Html {
    let (results, texts) = (view.results, view.texts);
    let change = view.change(|bench, text: String| {
        bench.text = Some(text);
        bench.chosen = 0;
    });
    let oninput = change.reform(|event: InputEvent| text_of(&event));
    let of_run = view.change(|bench, _: MouseEvent| (bench.text, bench.chosen) = (None, 0));
    let problem = results.problem.as_ref().map(|problem| match problem {
        NamesProblem::TooMany { line } => texts.too_many(*line),
        NamesProblem::Range { line, word } => texts.bad_range(*line, word),
    });
    let side = html! { <span class="small muted">{ texts.count(&number(results.list.len() as i64)) }</span> };
    let body = html! {<>
        <textarea key="text" class="routing-list" rows="5" spellcheck="false" autocomplete="off" aria-label={texts.groups()}
            aria-describedby="routing-hint" data-testid="groups" value={results.text.clone()} {oninput} />
        <p key="hint" class="small muted" id="routing-hint">{ texts.groups_hint() }</p>
        <p key="problem" class="small routing-problem" role="status">{ problem.unwrap_or_default() }</p>
        <div key="actions" class="editor-actions">
            <button class="button small" onclick={of_run}>{ texts.of_run() }</button>
            <CopyButton text={series_lines(&results.list)} name={texts.copy()} label={texts.copy()} done={texts.copied()} hint={texts.copy_hint()} />
        </div>
    </>};
    card("groups", texts.groups(), "", side, body)
}

/// Returns `series` statements that declare the groups.
fn series_lines(list: &[String]) -> String {
    let letters = (b'A'..=b'Z').map(char::from).take(MAX_SERIES);
    let line = |(letter, group): (char, &String)| {
        format!("series   {letter} message-group {}\n", lockstep_scenario::quote(group))
    };
    letters.zip(list).map(line).collect()
}
