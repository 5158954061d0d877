//! Multiple consumer groups on one topic: the group selector and the members of the other groups.

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::world::subject::Subject;
use lockstep_view::stage::{ConsumerState, GroupView, MemberView, StageView};
use yew::prelude::*;

use super::alternatives::Alternatives;
use super::layout::{Density, Layout, Rect};
use super::svg::num;
use super::tokens::state;
use crate::i18n::stage::StageText;
use crate::state::msg::Msg;
use crate::ui::draw::{classes, Draw};
use crate::ui::select::{Choice, Select};
use crate::ui::token::{shape, size, Hue, Look};

/// Renders the selector for the group whose message states the lanes show. Empty if there is only
/// one group.
pub fn choice(view: &StageView, layout: &Layout, text: StageText, on: &Callback<Msg>) -> Html {
    let Some(chosen) = view.group.as_ref().filter(|_| !view.other_groups.is_empty()) else {
        return Html::default();
    };
    let mut groups: Vec<&GroupView> = view.other_groups.iter().map(|other| &other.group).collect();
    groups.push(chosen);
    groups.order_by_key(|group| group.index);
    // The list contains every group in index order, so an option's index is the group's index.
    let onchoose = on.reform(Msg::ChooseGroup);
    let choice = |group: &GroupView| Choice {
        text: AttrValue::from(group.name.clone()),
        chosen: group.index == chosen.index,
    };
    let choices: Vec<Choice> = groups.into_iter().map(choice).collect();
    let style = match layout.density {
        Density::Strips => Some(format!("max-width:{}px", num(super::strips::CHOICE_W))),
        _ if layout.narrow => None,
        _ => {
            let x = layout.cards.x + text.consumers_w();
            let room = layout.cards.right() - x;
            Some(format!("left:{}px;right:auto;max-width:{}px", num(x), num(room)))
        }
    };
    html! {
        <div class="group-choice" key="groups" {style}>
            <Select class="group-select" label={text.choose_group()} {choices} {onchoose} />
            // Keyed by group, so that switching recreates it and replays its highlight.
            <span key={chosen.index} class="group-new" aria-hidden="true"></span>
            <span key="told" class="visually-hidden" role="status">{ text.of_group(&chosen.name) }</span>
        </div>
    }
}

/// Draws the other groups below the shown group's consumers.
pub fn others(draw: &mut Draw, view: &StageView, layout: &Layout, text: StageText) {
    for (other, place) in view.other_groups.iter().zip(&layout.side.others) {
        let mut inner = Draw::new();
        let at = (layout.cards.x, place.name_y);
        let kind = text.group_kind(&other.group);
        let alone = other.members.is_empty();
        let note = if alone { text.joined(kind, text.nobody()) } else { kind.to_owned() };
        let note = ("heading-note", note);
        inner.text_with_note("name", "heading", at, &other.group.name, note);
        for (member, rect) in other.members.iter().zip(&place.members) {
            let mut card = Draw::new();
            member_card(&mut card, member, rect, text);
            let class = classes("card", &[(member.state == ConsumerState::Hanging, "is-hanging")]);
            let subject = Some(Subject::Client(member.id));
            inner.thing(format!("c{}", member.id.0), class, (rect.x, rect.y), subject, card);
        }
        let shows = Alternatives::Group(other.group.index);
        draw.choice(shows.id(), "other-group", (0.0, 0.0), shows, inner);
    }
}

/// Draws a member on one line: its name, its in-flight messages and a count of further cached ones.
fn member_card(draw: &mut Draw, member: &MemberView, rect: &Rect, text: StageText) {
    draw.rect("frame", "card-frame", Rect { x: 0.0, y: 0.0, ..*rect }, 8.0);
    draw.text("name", "member-name", (12.0, 18.5), member.name.to_string());
    for (i, (name, token)) in member.names.iter().enumerate() {
        let look = Look {
            label: name.label.clone().into(),
            hue: Hue(name.hue),
            state: without_badge(state(*token)),
            size: size::LEGEND,
            again: false,
        };
        let mut inner = Draw::new();
        shape(&mut inner, &look);
        let x = 58.0 + 26.0 * i as f64;
        draw.thing(i, "", (x, 5.0), Some(Subject::Message(name.msg)), inner);
    }
    let at = (rect.w - 10.0, 18.0);
    if member.state == ConsumerState::Hanging {
        draw.text("note", "card-note", at, text.hanging());
    } else if member.cached > member.names.len() as u32 {
        let more = member.cached - member.names.len() as u32;
        draw.text("note", "card-note", at, format!("+{}", crate::i18n::number(i64::from(more))));
    } else if member.names.is_empty() {
        draw.text("note", "card-note", at, text.idle_short());
    }
}

/// Removes the retry badge, which does not fit on one line.
fn without_badge(state: crate::ui::token::TokenState) -> crate::ui::token::TokenState {
    use crate::ui::token::TokenState::Retry;
    match state {
        Retry(_) => Retry(0),
        other => other,
    }
}
