//! The lifecycle strip: the states of one message, each of which leads to its instant.

use std::cell::RefCell;
use std::rc::Rc;

use lockstep_analysis::explain::Run;
use lockstep_sim::base::ids::{GroupId, MsgId};
use lockstep_sim::world::subject::Subject;
use lockstep_view::diagram::NO_HUE;
use lockstep_view::lifecycle::{Lifecycle, State, Visit};
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::{PlaybackMsg, RunMsg};
use crate::base::message::MessageState;
use crate::diagram::scene::inside::InsideText;
use crate::diagram::scene::named;
use crate::diagram::text::state_name;
use crate::i18n::clock;
use crate::web::widgets::focus;
use crate::web::widgets::token::{Face, Hue};

const TOKEN: (f64, f64) = (36.0, 28.0);

/// The states in the order of the strip, each with its look.
const STATES: [(State, MessageState); 11] = [
    (State::Initialized, MessageState::Initialized),
    (State::Scheduled, MessageState::Scheduled),
    (State::Ready, MessageState::Ready),
    (State::Blocked, MessageState::Blocked),
    (State::InFlight, MessageState::HandedOn),
    (State::WaitingForRetry, MessageState::WaitingForRetry(0)),
    (State::Acknowledged, MessageState::Acknowledged),
    (State::DeadLetter, MessageState::DeadLetter),
    (State::Skipped, MessageState::Skipped),
    (State::Discarded, MessageState::Skipped),
    (State::Deleted, MessageState::HandedOn),
];

/// The states that are listed even if the message has not reached them.
const ALWAYS: [State; 5] =
    [State::Initialized, State::Ready, State::InFlight, State::Acknowledged, State::Deleted];
/// The states that take the place of an acknowledgement.
const GIVEN_UP: [State; 3] = [State::DeadLetter, State::Skipped, State::Discarded];

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
    pub msg: MsgId,
    pub group: Option<GroupId>,
    pub on: Callback<Msg>,
}

#[component]
pub(crate) fn LifecycleStrip(Props { frame, msg, group, on }: &Props) -> Html {
    // The visits that have been seen stay reachable after going back to an earlier one.
    let seen = use_memo((frame.core.clone(), frame.generation, *msg, *group), |_| {
        RefCell::new(Vec::<Visit>::new())
    });

    let core = frame.core.read();
    if !Subject::Message(*msg).is_in(core.session.world()) {
        return Html::default();
    }
    let world = core.world_at(frame.now_ms);
    let index = core.fact_index();
    let run = Run { world: &world, ..Run::of(&core.session, &index) };
    let visits = Lifecycle::of(&run, *msg, *group).visits;

    let shown = core.shown_world().event();
    let current =
        visits.iter().rfind(|visit| visit.event.is_none_or(|event| event <= shown)).copied();
    let mut seen = seen.borrow_mut();
    if visits.len() > seen.len() {
        *seen = visits;
    }

    let message = named(&world, *msg);
    let is_given_up = seen.iter().any(|visit| GIVEN_UP.contains(&visit.state));
    let entry = |(state, look): &(State, MessageState)| {
        let present = current.filter(|visit| visit.state == *state);
        let visit = present.or_else(|| seen.iter().find(|visit| visit.state == *state).copied());
        let is_ruled_out = is_given_up && *state == State::Acknowledged;
        if visit.is_none() && (is_ruled_out || !ALWAYS.contains(state)) {
            return None;
        }

        let hue = if *state == State::Deleted { NO_HUE } else { message.hue };
        let token = Face::new(&message.label, Hue(hue), *look).standalone(TOKEN);
        let name = state_name(*state, world.shared.message(*msg).transaction, frame.locale);
        let onclick = visit.map(|visit| {
            // A state that outlasts its millisecond is shown with everything that happened in it.
            let is_passing =
                seen.iter().rfind(|other| other.from_ms == visit.from_ms) != Some(&visit);
            let event = visit.event.filter(|_| is_passing);
            on.reform(move |_: MouseEvent| {
                event.map_or(Msg::Playback(PlaybackMsg::SeekTime(visit.from_ms)), |value| {
                    Msg::Run(RunMsg::SeekEvent(value))
                })
            })
        });
        Some(html! {
            <li key={name}>
                <button {onclick} disabled={visit.is_none()} aria-current={present.map(|_| "step")}>
                    { token }
                    <b>{ name }</b>
                    <span>{ visit.map(|visit| clock(visit.from_ms)) }</span>
                </button>
            </li>
        })
    };
    let onkeydown = |event: KeyboardEvent| {
        focus::along(&event, "button:enabled");
    };
    html! { <ol class="life-strip" {onkeydown} aria-label={InsideText(frame.locale).lifecycle()}>{ for STATES.iter().filter_map(entry) }</ol> }
}
