//! Order strips: one card per message group that compares its order from sending to
//! acknowledgement. Groups with violations come first.

use std::rc::Rc;

use lockstep_sim::base::ids::{GroupId, SeriesId, TopicId};
use lockstep_sim::world::subject::Subject;
use lockstep_view::order::{Cell, GroupStrips, Options, Order, OrderView, Overtaken, Strip};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::throttle::use_throttled_frame;
use super::views::{TableCell, fits_two_columns, table};
use crate::diagram::svg::subject_of;
use crate::i18n::{clock, number};
use crate::state::frame::Frame;
use crate::state::message::MessageState;
use crate::state::msg::{Msg, Tab};
use crate::ui::element_width::use_width;
use crate::ui::icon::{Icon, broken_mark, sized};
use crate::ui::token::{Hue, Look, Token};
use crate::ui::workbench::panel::views_text::{OrderText, ViewsText};

mod draw;

/// Maximum number of message groups shown.
const MAX_GROUPS: usize = 12;

/// Properties of [`OrderTab`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    /// Frame to render.
    pub frame: Rc<Frame>,
    /// Callback for application messages.
    pub on: Callback<Msg>,
}

/// Cached view and the inputs it was computed for.
struct Cached {
    of: (u64, usize),
    view: Rc<OrderView>,
}

/// Context shared by the cards.
struct CardContext<'a> {
    frame: &'a Frame,
    on: &'a Callback<Msg>,
    texts: OrderText,
    width: u32,
    tables: &'a UseStateHandle<Vec<(TopicId, SeriesId)>>,
}

/// The order strips view.
#[component]
pub(crate) fn OrderTab(props: &Props) -> Html {
    let frame = use_throttled_frame(&props.frame);
    let node = use_node_ref();
    let width = use_width(&node);
    let data = use_mut_ref(Order::default);
    let shown = use_mut_ref(|| None::<Cached>);
    let tables = use_state(Vec::new);
    let texts = OrderText(frame.locale);
    let of = (frame.revision, draw::messages(card_width(width, false)));
    let mut shown = shown.borrow_mut();
    let shown = match shown.take() {
        Some(last) if last.of == of => shown.insert(last),
        _ => shown
            .insert(Cached { of, view: Rc::new(project(&frame, of.1, &mut data.borrow_mut())) }),
    };
    let view = shown.view.clone();
    let context = CardContext { frame: &frame, on: &props.on, texts, width, tables: &tables };
    html! {<>
        <p key="hint" class="small muted view-hint">{ texts.hint() }</p>
        <p key="nothing" class="muted" hidden={!view.groups.is_empty() || width == 0}>{ texts.nothing() }</p>
        <div key="grid" class={classes!("view-grid", "is-order", fits_two_columns(width).then_some("is-two"))} ref={node}>
            { for view.groups.iter().map(|group| card(&context, group)) }
        </div>
        <p key="hidden" class="small muted" hidden={view.hidden == 0}>{ texts.hidden(&number(view.hidden as i64)) }</p>
    </>}
}

/// Whether a card takes the full width, which it does if its group has any reordering.
fn is_wide(group: &GroupStrips) -> bool {
    group.broken || !group.overtaken.is_empty()
}

/// Width of a card, in pixels.
fn card_width(width: u32, wide: bool) -> u32 {
    if fits_two_columns(width) && !wide { (width - 14) / 2 } else { width }
}

fn project(frame: &Frame, messages: usize, data: &mut Order) -> OrderView {
    if messages == 0 {
        return OrderView::default();
    }
    let core = frame.core.read();
    let world = core.session.world();
    let Some(group) = frame.diagram.group.as_ref().map(|group| GroupId(group.index as u16)) else {
        return OrderView::default();
    };
    data.update(core.session.facts(), frame.generation, world, group);
    let (selected, first) = match frame.selection {
        Some(Subject::Message(msg)) => (Some(msg), None),
        Some(Subject::MessageGroup(series)) => (None, Some(series)),
        _ => (None, None),
    };
    let violations = &frame.violations;
    data.view(world, group, &Options { groups: MAX_GROUPS, messages, selected, first, violations })
}

fn card(context: &CardContext<'_>, group: &GroupStrips) -> Html {
    let CardContext { frame, texts, tables, .. } = context;
    let words = ViewsText(frame.locale);
    let of = (group.topic, group.series);
    let as_table = tables.contains(&of);
    let toggle = {
        let tables = (*tables).clone();
        Callback::from(move |_: MouseEvent| {
            let mut next = (*tables).clone();
            match next.iter().position(|other| *other == of) {
                Some(place) => drop(next.remove(place)),
                None => next.push(of),
            }
            tables.set(next);
        })
    };
    let heading = match &group.topic_name {
        Some(topic) => format!("{} · {topic}", group.key),
        None => group.key.to_string(),
    };
    let title = format!("{} {heading}", group.letter);
    let name = if as_table { words.chart_of(&title) } else { words.table_of(&title) };
    let look = Look {
        label: AttrValue::from(&*group.letter),
        hue: Hue(group.hue),
        state: MessageState::Ready,
        size: (30.0, 25.0),
    };
    html! {
        <section key={format!("{}-{}", of.0.0, of.1.0)} class={classes!("view-card", "order-card", group.broken.then_some("is-broken"), is_wide(group).then_some("is-wide"))} aria-label={title.clone()}>
            <header>
                <Token {look} />
                <h3>{ heading }</h3>
                { verdict(group, *texts) }
                <button class="link small" aria-label={name} aria-pressed={as_table.to_string()} onclick={toggle}>
                    { if as_table { words.as_chart() } else { words.as_table() } }
                </button>
            </header>
            <p class="small muted">{ facts(group, *texts) }</p>
            { if as_table { as_rows(context, group) } else { strips(context, group) } }
            <ul class="order-rows" hidden={group.overtaken.is_empty()}>
                { for group.overtaken.iter().enumerate().map(|(place, row)| overtaken(context, place, row)) }
            </ul>
        </section>
    }
}

fn verdict(group: &GroupStrips, texts: OrderText) -> Html {
    match group.broken {
        true => {
            html! { <span class="chip broken">{ sized(Icon::Broken, 14) }{ texts.broken() }</span> }
        }
        false if !group.overtaken.is_empty() => {
            html! { <span class="chip">{ sized(Icon::Minus, 14) }{ texts.not_promised() }</span> }
        }
        // Reordering is known only for the visible messages; violations are known for all.
        false if group.before + group.after > 0 => {
            html! { <span class="chip">{ sized(Icon::Check, 14) }{ texts.none_broken() }</span> }
        }
        false => html! { <span class="chip">{ sized(Icon::Check, 14) }{ texts.kept() }</span> },
    }
}

/// Summarises a group: message count, most-failed message, redeliveries and messages not shown.
fn facts(group: &GroupStrips, texts: OrderText) -> String {
    let count = |n: usize| number(n as i64);
    let mut parts = vec![texts.messages(&count(group.messages))];
    if let Some((name, failures)) = &group.failed {
        parts.push(texts.attempts(&name.label, *failures));
    }
    if group.twice > 0 {
        parts.push(texts.repeated(group.twice));
    }
    if group.before > 0 {
        parts.push(texts.earlier(&count(group.before)));
    }
    if group.after > 0 {
        parts.push(texts.later(&count(group.after)));
    }
    parts.join(" · ")
}

/// Renders the strips. Clicking a message selects it and seeks to its event.
fn strips(context: &CardContext<'_>, group: &GroupStrips) -> Html {
    let drawn = draw::strips(context.frame, group, card_width(context.width, is_wide(group)));
    let hit = |event: &Event| -> Option<Element> {
        let target = event.target()?.dyn_into::<Element>().ok()?;
        target.closest(".order-cell").ok().flatten()
    };
    let onclick = {
        let on = context.on.clone();
        Callback::from(move |event: MouseEvent| {
            let Some(cell) = hit(&event) else { return };
            let subject = cell.get_attribute("data-subject").and_then(|id| subject_of(&id));
            if let Some(event) = cell.get_attribute("data-event").and_then(|e| e.parse().ok()) {
                on.emit(Msg::SeekEvent(event));
            }
            on.emit(Msg::Select(subject));
        })
    };
    let hover = {
        let on = context.on.clone();
        Callback::from(move |event: PointerEvent| {
            let id = hit(&event).and_then(|cell| cell.get_attribute("data-subject"));
            on.emit(Msg::Hover(id.and_then(|id| subject_of(&id))));
        })
    };
    let leave = {
        let on = context.on.clone();
        Callback::from(move |_: PointerEvent| on.emit(Msg::Hover(None)))
    };
    let alt = context.texts.alt(&group.letter, &number(group.messages as i64));
    let (width, height) = drawn.size;
    html! {
        <div class="order-box" role="group" tabindex="0" aria-label={alt.clone()}>
            <svg class="order-svg" role="img" aria-label={alt} width={width.to_string()} height={height.to_string()}
                viewBox={format!("0 0 {width} {height}")} {onclick} onpointerover={hover} onpointerleave={leave}>
                { drawn.shapes }
            </svg>
        </div>
    }
}

/// Renders the table view, with a row per message and a column per strip.
fn as_rows(context: &CardContext<'_>, group: &GroupStrips) -> Html {
    let texts = context.texts;
    let names = Strip::ALL.map(|strip| strip_name(strip, texts).to_owned());
    let head = std::iter::once(texts.message().to_owned()).chain(names).collect();
    let mut messages: Vec<&Cell> = Vec::new();
    for cell in group.strips.iter().flatten() {
        if !messages.iter().any(|known| known.name.msg == cell.name.msg) {
            messages.push(cell);
        }
    }
    let rows = messages.into_iter().map(|message| {
        let cells = group.strips.iter().map(|strip| {
            let found: Vec<&Cell> =
                strip.iter().filter(|cell| cell.name.msg == message.name.msg).collect();
            // List every occurrence, but seek to the last one.
            let Some(last) = found.last() else { return texts.not_yet().to_owned().into() };
            let label =
                found.iter().map(|cell| cell_text(cell, texts)).collect::<Vec<_>>().join(", ");
            let (on, event, msg) = (context.on.clone(), last.event, last.name.msg);
            let go = Callback::from(move |_| {
                on.emit(Msg::SeekEvent(event));
                on.emit(Msg::Select(Some(Subject::Message(msg))));
            });
            TableCell::Press(label, go)
        });
        std::iter::once(message.name.label.to_string().into()).chain(cells).collect()
    });
    table(&ViewsText(context.frame.locale).table_of(&group.key), head, rows.collect())
}

fn cell_text(cell: &Cell, texts: OrderText) -> String {
    let again = if cell.nth > 0 { format!(" ({})", texts.again()) } else { String::new() };
    let dead = if cell.dead { format!(" ({})", texts.dead()) } else { String::new() };
    format!("{} {}{again}{dead}", cell.place, clock(cell.at_ms))
}

fn strip_name(strip: Strip, texts: OrderText) -> &'static str {
    match strip {
        Strip::Sent => texts.sent(),
        Strip::Stored => texts.stored(),
        Strip::Delivered => texts.delivered(),
        Strip::Handled => texts.handled(),
        Strip::Acknowledged => texts.acknowledged(),
    }
}

fn strip_note(strip: Strip, texts: OrderText) -> &'static str {
    match strip {
        Strip::Sent => texts.sent_note(),
        Strip::Stored => texts.stored_note(),
        Strip::Delivered => texts.delivered_note(),
        Strip::Handled => texts.handled_note(),
        Strip::Acknowledged => texts.acknowledged_note(),
    }
}

/// Renders one reordering: the two messages, their times and a link to the Why tab.
fn overtaken(context: &CardContext<'_>, place: usize, row: &Overtaken) -> Html {
    let CardContext { texts, on, frame, .. } = context;
    let (later, earlier) = (&*row.later.name.label, &*row.earlier.name.label);
    let sentence = match (row.broken, row.crosses, row.strip) {
        (true, true, _) => texts.overtook(later, earlier),
        (true, false, _) => texts.too_early(later, earlier),
        (false, _, Strip::Sent | Strip::Stored) => texts.stored_first(later, earlier),
        (false, _, Strip::Acknowledged) => texts.counted_first(later, earlier),
        (false, ..) => texts.handled_first(later, earlier),
    };
    let go = |cell: &Cell| {
        let (on, event) = (Callback::clone(on), cell.event);
        let onclick = Callback::from(move |_: MouseEvent| on.emit(Msg::SeekEvent(event)));
        let text = texts.on(&cell.name.label, &cell.place, &clock(cell.at_ms));
        html! { <button class="link small" {onclick}>{ text }</button> }
    };
    let why = {
        let (on, msg) = ((*on).clone(), row.earlier.name.msg);
        Callback::from(move |_: MouseEvent| {
            on.emit(Msg::Select(Some(Subject::Message(msg))));
            on.emit(Msg::OpenTab(Tab::Why));
        })
    };
    let mark = if row.broken { broken_mark(18) } else { sized(Icon::Branch, 16) };
    html! {
        <li key={place}>
            <span class="order-mark">{ mark }</span>
            <span class="order-sentence">{ sentence }</span>
            <span class="order-places">{ go(&row.later) }{ go(&row.earlier) }</span>
            <button class="button small" onclick={why}>{ ViewsText(frame.locale).why() }</button>
        </li>
    }
}
