//! Comparison summary: where two runs diverge, and which messages currently differ in state.

use std::rc::Rc;

use lockstep_sim::world::subject::Subject;
use lockstep_view::compare::{Difference, OrderRow, Side};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::sign;
use super::view::Props;
use crate::app::msg::{Msg, Tab};
use crate::app::msg::{PanelMsg, PlaybackMsg, RunMsg};
use crate::i18n::clock;
use crate::i18n::compare::{CompareText, Contrast};
use crate::playground::fix::FixText;
use crate::web::platform::embed::is_embedded;
use crate::web::platform::media::is_phone;
use crate::web::platform::viewport;
use crate::web::screens::results::WholeRun;
use crate::web::widgets::icon::{Icon, sized};

/// The comparison summary.
#[component]
pub(crate) fn Summary(props: &Props) -> Html {
    let Props { frame, pair, .. } = props;
    let texts = CompareText(frame.locale);
    let is_open = use_state_eq(|| frame.presenting);
    let table = use_whole_rows(props, *is_open);
    let summary = use_scroll_into_view(*is_open && is_phone());
    if !pair.done {
        return html! { <div class="pair-told"><p class="small muted" role="status">{ texts.looking() }</p></div> };
    }

    let toggle = {
        let is_open = is_open.clone();
        Callback::from(move |_: MouseEvent| is_open.set(!*is_open))
    };
    let title = match pair.first {
        Some(first) => texts.at(&clock(first.at_ms)),
        None => texts.never_part().to_owned(),
    };
    let go = pair
        .first
        .map(|first| props.on.reform(move |_| Msg::Playback(PlaybackMsg::SeekTime(first.at_ms))));

    html! {
        <div ref={summary} class="pair-told">
            <header>
                <h2 id="pair-parting">{ sized(Icon::Branch, 16) }<span>{ title }</span></h2>
                if let Some(onclick) = go {
                    <button class="button small" {onclick} data-testid="to-divergence">{ texts.go_there() }</button>
                }
                <button class="button small" aria-expanded={is_open.to_string()} onclick={toggle} data-testid="pair-details">{ FixText(frame.locale).details() }</button>
            </header>
            <div class="pair-cards" hidden={!*is_open}>
                <key="divergence">{ divergence(props, texts) }</>
                <key="results">if !frame.presenting && !is_embedded() { <WholeRun frame={frame.clone()} /> }</>
                { differences(props, texts, &table) }
            </div>
        </div>
    }
}

/// Returns a ref for an element that is scrolled into view when that becomes wanted.
#[hook]
fn use_scroll_into_view(is_wanted: bool) -> NodeRef {
    let node = use_node_ref();
    use_effect_with((node.clone(), is_wanted), |(node, is_wanted)| {
        if let Some(element) = node.cast::<Element>().filter(|_| *is_wanted) {
            element.scroll_into_view();
        }
    });
    node
}

/// Returns a ref for the differences table and keeps its height at a whole number of rows.
#[hook]
fn use_whole_rows(props: &Props, is_open: bool) -> NodeRef {
    let list = use_node_ref();
    let Props { frame, pair, .. } = props;
    let drawn = (Rc::as_ptr(&pair.found) as usize, pair.done, frame.size, frame.locale, is_open);
    {
        let list = list.clone();
        use_effect_with(drawn, move |_| {
            if let Some(list) = list.cast::<Element>() {
                // Setting this style cannot fail.
                let _ = show_whole_rows(&list);
            }
        });
    }
    list
}

/// Limits a scrolling table's height to the rows that fit completely.
fn show_whole_rows(list: &Element) -> Result<(), wasm_bindgen::JsValue> {
    list.remove_attribute("style")?;
    let room_px = list.client_height();
    if list.scroll_height() <= room_px {
        return Ok(());
    }
    let rows = list.query_selector_all("tbody tr")?;
    let top = viewport::css_rect(list, list).top - f64::from(list.scroll_top());
    let bottoms = (0..rows.length()).filter_map(|index| {
        let row: Element = rows.item(index)?.dyn_into().ok()?;
        Some(viewport::css_rect(&row, list).bottom() - top)
    });
    let whole_px = bottoms.filter(|bottom| *bottom <= f64::from(room_px)).fold(0.0, f64::max);
    match whole_px > 0.0 {
        true => list.set_attribute("style", &format!("max-height: {whole_px}px")),
        false => Ok(()),
    }
}

/// Renders the first divergence.
fn divergence(props: &Props, texts: CompareText) -> Html {
    let Props { frame, pair, on, on_second, .. } = props;
    let Some(first) = pair.first else { return Html::default() };
    let compared = pair.compared.read();
    let contrast = Contrast { compared: &compared, locale: frame.locale };
    let about = |side: Side| {
        let on = if side == Side::First { on } else { on_second };
        let on = on.clone();
        let subject = first.subject(side);
        Callback::from(move |over: bool| on.emit(Msg::Run(RunMsg::Hover(subject.filter(|_| over)))))
    };
    html! {
        <section key="part" class="pair-card pair-parting" aria-labelledby="pair-parting">
            <dl key="sides">
                { for Side::BOTH.into_iter().map(|side| {
                    let (over, out) = (about(side), about(side));
                    html! {
                        <div key={side.index()} onpointerenter={Callback::from(move |_: PointerEvent| over.emit(true))}
                            onpointerleave={Callback::from(move |_: PointerEvent| out.emit(false))}>
                            <dt>{ sign(side) }<span class="visually-hidden">{ texts.name(side) }</span></dt>
                            <dd><p key="did">{ contrast.did(&first, side) }</p><p key="why" class="small muted">{ contrast.why(&first, side) }</p></dd>
                        </div>
                    }
                }) }
            </dl>
        </section>
    }
}

/// Renders the current differences.
fn differences(props: &Props, texts: CompareText, list: &NodeRef) -> Html {
    let Props { frame, pair, .. } = props;
    let compared = pair.compared.read();
    let contrast = Contrast { compared: &compared, locale: frame.locale };
    let found = &pair.found;
    let nothing = found.rows.is_empty() && found.orders.is_empty();
    let order = |(index, row): (usize, &OrderRow)| {
        let cell = |side: Side| html! { <td key={side.index()}>{ contrast.order(side, row) }</td> };
        html! { <tr key={format!("o{index}")}><th scope="row">{ texts.order() }</th>{ for Side::BOTH.into_iter().map(cell) }</tr> }
    };
    let row = |row: &Difference| {
        let cell = |side: Side| {
            let standing = contrast.standing(side, row);
            html! { <td key={side.index()}>{ standing }</td> }
        };
        let name = contrast.message(row);
        html! { <tr key={name.clone()}><th scope="row">{ message(props, row, name) }</th>{ for Side::BOTH.into_iter().map(cell) }</tr> }
    };
    html! {
        <section key="now" class="pair-card pair-now" aria-labelledby="pair-now">
            <h2 key="head" id="pair-now">{ texts.what_differs() }</h2>
            <p key="none" class="small muted" hidden={!nothing}>{ texts.nothing_differs() }</p>
            <div key="table" ref={list} class="pair-table" hidden={nothing} tabindex="0" role="group" aria-labelledby="pair-now">
                <table>
                    <thead><tr><th scope="col">{ texts.message() }</th>{ for Side::BOTH.into_iter().map(|side| html! {
                        <th key={side.index()} scope="col">{ sign(side) }<span class="visually-hidden">{ texts.name(side) }</span></th>
                    }) }</tr></thead>
                    <tbody>
                        { for found.orders.iter().enumerate().map(order) }
                        { for found.rows.iter().map(row) }
                    </tbody>
                </table>
            </div>
            <p key="same" class="small muted">
                { (found.more > 0).then(|| html! { <span>{ texts.more(found.more) }{ " · " }</span> }) }
                { texts.same(found.same) }
            </p>
        </section>
    }
}

/// Renders a row's message as a button that selects it in both runs and opens the Why tab.
fn message(props: &Props, row: &Difference, name: String) -> Html {
    let Props { on, on_second, .. } = props;
    let msgs: Vec<(Side, Subject)> = Side::BOTH
        .into_iter()
        .filter_map(|side| Some((side, Subject::Message(row.sides[side.index()].msg?))))
        .collect();
    let Some((side, subject)) = msgs.first().copied() else { return html! { { name } } };
    let on = Rc::new(if side == Side::First { on.clone() } else { on_second.clone() });
    let onclick = Callback::from(move |_: MouseEvent| {
        on.emit(Msg::Run(RunMsg::Select(Some(subject))));
        on.emit(Msg::Panel(PanelMsg::OpenTab(Tab::Why)));
    });
    html! { <button class="link" {onclick}>{ name }</button> }
}
