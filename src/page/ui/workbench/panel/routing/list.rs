//! Routing tables: the hash and queue of each listed group, and all functions for one group.

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_view::routing::{Bits, Function, Landing, Number, Row};
use yew::prelude::*;

use super::super::views::card;
use super::{View, function_name, landing};
use crate::i18n::number;
use crate::state::message::MessageState;
use crate::ui::token::{Hue, Look, Token};

/// Formats a hash in its customary notation.
fn value(value: Option<Number>) -> String {
    match value {
        Some(Number::Int(value)) => number(value),
        Some(Number::Bits(bits)) => format!("{bits:016x}"),
        Some(Number::Digest(digest)) => {
            let first: String = digest.iter().take(6).map(|byte| format!("{byte:02x}")).collect();
            format!("{first}…")
        }
        None => "–".to_owned(),
    }
}

/// Renders a group's token, which has no label once the letters run out.
pub(crate) fn token((letter, hue): &(String, u8)) -> Html {
    let look = Look {
        label: AttrValue::from(letter.clone()),
        hue: Hue(*hue),
        state: MessageState::Ready,
        size: (28.0, 23.0),
    };
    html! { <Token {look} /> }
}

/// Renders the hash bits that select the queue, framing those used only by the larger queue count.
fn bits(bits: &Bits) -> Html {
    html! {
        <span class="bits">
            { "…" }
            { for bits.bits.iter().enumerate().map(|(place, bit)| {
                let fresh = (place as u32) < bits.fresh;
                let class = classes!(fresh.then_some("bit"), (fresh && *bit).then_some("is-one"));
                html! { <span key={place} {class}>{ if *bit { "1" } else { "0" } }</span> }
            }) }
        </span>
    }
}

/// Renders the table of listed groups.
pub(crate) fn card_body(view: &View<'_>) -> Html {
    let (results, texts) = (view.results, view.texts);
    let with_bits = results.rows.iter().any(|row| row.bits.is_some());
    let row = |(row, look): (&Row, &(String, u8))| {
        let place = row.place;
        let choose = view.change(move |bench, _: MouseEvent| bench.chosen = place);
        let class = classes!(
            row.moves().then_some("moves"),
            (place == results.chosen).then_some("is-chosen")
        );
        html! {
            <tr key={place} {class}>
                <td class="token-cell">{ token(look) }</td>
                <th scope="row"><button class="link" aria-pressed={(place == results.chosen).to_string()} onclick={choose}>{ row.group.clone() }</button></th>
                <td class="mono">{ value(row.number) }</td>
                <td hidden={!with_bits}>{ row.bits.as_ref().map(bits).unwrap_or_default() }</td>
                <td>{ landing(row.from, texts) }</td>
                <td class="to">{ landing(row.to, texts) }</td>
            </tr>
        }
    };
    html! {
        <div class="table-box" role="group" tabindex="0" aria-label={texts.groups()}>
            <table class="routing-table is-list">
                <thead><tr>
                    <td></td><th scope="col">{ texts.group() }</th><th scope="col">{ texts.value() }</th>
                    <th scope="col" hidden={!with_bits}>{ texts.bits() }</th>
                    <th scope="col">{ texts.of(results.from) }</th><th scope="col">{ texts.of(results.to) }</th>
                </tr></thead>
                <tbody>{ for results.rows.iter().zip(&results.looks).map(row) }</tbody>
            </table>
        </div>
    }
}

/// Renders the card of listed groups.
pub(crate) fn list_card(view: &View<'_>) -> Html {
    let (results, texts) = (view.results, view.texts);
    let more = results.list.len() - results.rows.len();
    let note = match results.rows.first().and_then(|row| row.bits.as_ref()) {
        Some(Bits { bits, fresh }) => {
            let (large, small) = (bits.len() as u32, bits.len() as u32 - fresh);
            let (fewer, many) = (results.from.min(results.to), results.from.max(results.to));
            texts.who_moves(small, large, fewer, many)
        }
        None if results.function == Function::RoundRobin => texts.turn_note().to_owned(),
        None if matches!(results.function, Function::Sdk(_)) => texts.endpoint().to_owned(),
        None => String::new(),
    };
    let body = html! {<>
        <div key="table">{ card_body(view) }</div>
        <p key="more" class="small muted" hidden={more == 0}>{ texts.listed(&number(more as i64)) }</p>
        <p key="note" class="small routing-note">{ note }</p>
    </>};
    card("list", function_name(results.function, texts), "", Html::default(), body)
}

/// Renders the result of every routing function for the selected group.
pub(crate) fn every(view: &View<'_>) -> Html {
    let (results, texts) = (view.results, view.texts);
    let Some(group) = results.list.get(results.chosen as usize) else {
        return card("every", texts.every(), texts.none(), Html::default(), Html::default());
    };
    let of = |function: Function, n: u32| function.landing(group, results.chosen, n);
    let row = |function: Function| {
        let (from, to) = (of(function, results.from), of(function, results.to));
        let platform = from == Landing::Platform;
        let shown =
            if platform { texts.platform().to_owned() } else { value(function.number(group)) };
        let class = classes!(
            (function == Function::Proxy).then_some("is-chosen"),
            (from != to).then_some("moves")
        );
        html! {
            <tr key={function_name(function, texts)} {class}>
                <th scope="row">{ function_name(function, texts) }</th>
                <td class={if platform { "platform" } else { "mono" }}>{ shown }</td>
                <td>{ landing(from, texts) }</td>
                <td class="to">{ landing(to, texts) }</td>
            </tr>
        }
    };
    let disagreement = |count: u32| {
        let sdks =
            Function::ALL.into_iter().filter(|function| matches!(function, Function::Sdk(_)));
        let mut queues: Vec<u32> = sdks.filter_map(|sdk| of(sdk, count).queue()).collect();
        queues.order();
        queues.dedup();
        let list: Vec<String> = queues.iter().map(|queue| format!("q{queue}")).collect();
        (list.len() > 1).then(|| texts.disagree(count, &list.join(", ")))
    };
    let note = [results.from, results.to]
        .into_iter()
        .find_map(disagreement)
        .unwrap_or_else(|| texts.agree().to_owned());
    let body = html! {<>
        <div key="table" class="table-box" role="group" tabindex="0" aria-label={texts.every_of(group)}>
            <table class="routing-table">
                <thead><tr>
                    <th scope="col">{ texts.function() }</th><th scope="col">{ texts.value() }</th>
                    <th scope="col">{ texts.of(results.from) }</th><th scope="col">{ texts.of(results.to) }</th>
                </tr></thead>
                <tbody>{ for Function::ALL.into_iter().map(row) }</tbody>
            </table>
        </div>
        <p key="note" class="small routing-note">{ note }{ " " }{ texts.endpoint() }</p>
    </>};
    card("every", &texts.every_of(group), "", Html::default(), body)
}
