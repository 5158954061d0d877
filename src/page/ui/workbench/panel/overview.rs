//! The overview in Message order: one card per topic and consumer group, so that their handling
//! orders can be compared. A card switches the queues to its topic and group.

use std::cell::RefCell;
use std::rc::Rc;

use lockstep_view::diagram::{DiagramView, Named};
use lockstep_view::overview::{self, Card, Verdict};
use yew::prelude::*;

use crate::diagram::label_text::LabelText;
use crate::i18n::{Locale, number};
use crate::state::msg::Msg;
use crate::ui::element_width::use_width;
use crate::ui::text_width;
use crate::ui::token::Hue;
use crate::ui::workbench::panel::overview_text::OverviewText;

/// Minimum width of a card and its gap, in px.
const MIN_CARD_W: f64 = 215.0;

/// Width of a card's padding and its gap, in px.
const PADDING_W: f64 = 24.0;

/// The overview, which is empty in a run with one topic and one consumer group.
#[component]
pub(super) fn Overview(super::Props { frame, on }: &super::Props) -> Html {
    let node = use_node_ref();
    let width = f64::from(use_width(&node)).max(MIN_CARD_W);
    let model = use_memo(frame.core.clone(), |_| RefCell::new(overview::Overview::default()));
    let run = frame.core.read();
    let cards = model.borrow_mut().cards(&run.session, run.generation, run.shown_world());

    // Balance the rows: four cards that do not fit in one row become two and two.
    let count = cards.len().max(1);
    let columns = count.div_ceil(count.div_ceil((width / MIN_CARD_W) as usize));
    let room = width / columns as f64 - PADDING_W;

    let card = |mut card: Card| {
        let world = run.shown_world();
        let lag = |queue| i64::from(run.processed.queue(world, card.group, queue).lag());
        card.lag = world.shared.names.read_queues(card.topic).into_iter().map(lag).sum();

        let (kind, name, shown) = group_of(&frame.diagram, &card, LabelText(frame.locale));
        let key = format!("{}-{}", card.topic.0, card.group.0);
        html! { <CardButton {key} {card} {name} {kind} {shown} {room} locale={frame.locale} on={on.clone()} /> }
    };
    html! {
        <div class="overview" ref={node} role="group" aria-label={OverviewText(frame.locale).title()}
            style={format!("--columns:{columns}")}>
            { for cards.into_iter().map(card) }
        </div>
    }
}

/// Returns the consumption mode and name of a card's group, and whether the queues show the card.
fn group_of(view: &DiagramView, card: &Card, text: LabelText) -> (&'static str, Rc<str>, bool) {
    let mut groups = view.group.iter().chain(view.other_groups.iter().map(|other| &other.group));
    let Some(group) = groups.find(|group| group.index == card.group.index()) else {
        return ("", "".into(), false);
    };
    let is_topic = view.topic.as_ref().is_some_and(|topic| topic.name == card.topic_name);
    (text.group_kind(group), group.name.clone(), is_topic && view.group.as_ref() == Some(group))
}

#[derive(PartialEq, Properties)]
struct Props {
    card: Card,
    /// Name of the consumer group.
    name: Rc<str>,
    /// Its consumption mode.
    kind: &'static str,
    /// Whether the queues show this topic and group.
    shown: bool,
    /// Width available for the messages and the verdict, in px.
    room: f64,
    locale: Locale,
    on: Callback<Msg>,
}

#[component]
fn CardButton(props: &Props) -> Html {
    let Props { card, name, kind, shown, room, locale, on } = props;
    let (text, diagram) = (OverviewText(*locale), LabelText(*locale));
    let (on, group, topic) = (on.clone(), card.group.index(), card.topic);
    let onclick = move |_: MouseEvent| {
        on.emit(Msg::ChooseGroup(group));
        on.emit(Msg::ChooseTopic(topic));
    };
    let mut source = diagram.joined(&card.topic_name, &diagram.queues(card.queues));
    if let Some(routing) = card.routing {
        source = diagram.joined(&source, text.routing(routing));
    }
    let verdict = text.verdict(card.verdict).map(|(label, _)| label);
    let listed = fitting(card, room - verdict.map_or(0.0, |l| text_width::width_at(l, 5.8)));
    let earlier = card.handled - listed.len();
    let note = match (card.handled, earlier) {
        (0, _) => text.nothing_handled().to_owned(),
        (_, 0) => String::new(),
        _ => format!("+{}", number(earlier as i64)),
    };
    let token = |(name, verdict): &(Named, Verdict)| {
        let class = classes!("overview-token", Hue(name.hue).class(), class_of(*verdict));
        let title = text.verdict(*verdict).map(|(_, hint)| hint);
        html! { <span key={name.msg.0} {class} {title}>{ &*name.label }</span> }
    };
    html! {
        <button class={classes!("overview-card", class_of(card.verdict))} aria-pressed={shown.to_string()} {onclick}>
            <span class="overview-group"><b>{ &**name }</b>{ " " }{ *kind }</span>
            <span class="overview-topic" title={source.clone()}>{ source }</span>
            <span class="overview-counts">{ text.counts(&number(card.handled as i64), &number(card.lag)) }</span>
            <span class="overview-order">
                <span class="overview-note">{ note }</span>
                <span class="overview-tokens">{ for listed.iter().map(token) }</span>
                <span class="overview-verdict">{ verdict.unwrap_or_default() }</span>
            </span>
        </button>
    }
}

fn class_of(verdict: Verdict) -> Option<&'static str> {
    match verdict {
        Verdict::Violated => Some("is-violated"),
        Verdict::Reordered => Some("is-reordered"),
        _ => None,
    }
}

/// Returns the last messages that fit in `room` px, leaving space to count the earlier ones.
fn fitting(card: &Card, room: f64) -> &[(Named, Verdict)] {
    let widths = card.messages.iter().map(|(name, _)| text_width::width_at(&name.label, 7.5));
    let pitch = widths.fold(0.0, f64::max) + 6.0;
    let count = match pitch * card.handled as f64 <= room {
        true => card.handled,
        false => ((room - text_width::width(&format!("+{}", card.handled))) / pitch) as usize,
    };
    &card.messages[card.messages.len().saturating_sub(count)..]
}
