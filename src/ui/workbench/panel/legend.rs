//! The stage legend: the message states that occur in the run, and the lane markers.

use lockstep_sim::base::ids::Ms;
use lockstep_view::legend_states::States;
use lockstep_view::stage::SlotState;
use yew::prelude::*;

use crate::diagram::text::DiagramText;
use crate::i18n::stage::StageText;
use crate::state::frame::Frame;
use crate::state::run::RunHandle;
use crate::ui::token::{size, Hue, Look, Token, TokenState};

/// Properties of [`Legend`].
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// Localized texts.
    pub text: StageText,
    /// The run, its generation and its end time, which determine the listed states.
    pub run: (RunHandle, u32, Ms),
    /// The states on the stage, which are listed even if the look-ahead did not predict them.
    pub shown: States,
    /// Whether to include skipped records.
    pub passed: bool,
}

impl Props {
    /// Determines the legend entries that a frame needs.
    pub fn of(frame: &Frame) -> Self {
        let view = &*frame.stage;
        let mut slots = view.lanes.iter().flat_map(|lane| &lane.slots);
        Self {
            text: StageText(frame.locale),
            run: (frame.core.clone(), frame.generation, frame.until_ms),
            shown: States::of_stage(view),
            passed: slots.any(|slot| slot.state == SlotState::Passed),
        }
    }
}

/// The legend below the explanation.
#[component]
pub fn Legend(props: &Props) -> Html {
    let Props { text, run, shown, passed } = props;
    let of_run =
        use_memo(run.clone(), |(run, _, until_ms)| States::of_run(&run.read().session, *until_ms));
    let states = of_run.with(*shown);
    let items = [
        (TokenState::Initialised, text.initialised(), States::INITIALIZED),
        (TokenState::Ready, text.ready(), States::READY),
        (TokenState::InFlight(None), text.in_flight(), States::IN_FLIGHT),
        (TokenState::Away, text.its_slot(), States::IN_FLIGHT),
        (TokenState::Invisible(None), text.invisible(), States::INVISIBLE),
        (TokenState::Retry(0), text.waiting_for_retry(), States::RETRY),
        (TokenState::Blocked, text.blocked(), States::BLOCKED),
        (TokenState::Scheduled, text.scheduled(), States::SCHEDULED),
        (TokenState::Acknowledged, text.acknowledged(), States::ACKNOWLEDGED),
        (TokenState::Dead, text.dead_letter(), States::DEAD),
    ];
    let sign = |state: TokenState, name: &'static str| {
        let look = Look { label: "A".into(), hue: Hue(0), state, size: size::LEGEND, again: false };
        html! { <li key={name}><Token {look} />{ name }</li> }
    };
    html! {
        <ul class="legend" key="legend" aria-label={text.legend()}>
            { for items.into_iter().filter(|(_, _, of)| states.contains(*of)).map(|(state, name, _)| sign(state, name)) }
            { passed.then(|| sign(TokenState::Passed, text.left_behind())) }
            { marker("marker", "M4 0h3v18h-3z", text.next_to_read().to_owned()) }
            { marker("marker", "M4.5 0h2v13l4 5h-10l4 -5z", DiagramText(text.0).committed_offset().to_owned()) }
        </ul>
    }
}

fn marker(class: &'static str, d: &'static str, name: String) -> Html {
    html! {
        <li key={name.clone()}>
            <svg width="11" height="18" viewBox="0 0 11 18" aria-hidden="true"><path {class} {d} /></svg>
            { name }
        </li>
    }
}
