//! The diagram legend: the message states that occur in the run, and the queue markers.

use lockstep_sim::base::ids::Ms;
use lockstep_view::diagram::SlotState;
use lockstep_view::legend_states::States;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::base::message::MessageState;
use crate::diagram::label_text::LabelText;
use crate::diagram::text::DiagramText;
use crate::run::data::RunHandle;
use crate::web::widgets::token::sample;

/// Properties of [`Legend`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    /// Localized texts.
    pub text: LabelText,
    /// The run, its generation and its end time, which determine the listed states.
    pub run: (RunHandle, u32, Ms),
    /// The states on the diagram, which are listed even if the look-ahead did not predict them.
    pub shown: States,
    /// Whether to include skipped records.
    pub passed: bool,
}

impl Props {
    /// Determines the legend entries that a frame needs.
    pub(crate) fn of(frame: &Frame) -> Self {
        let view = &*frame.diagram;
        let mut slots = view.queues.iter().flat_map(|queue| &queue.slots);
        Self {
            text: LabelText(frame.locale),
            run: (frame.core.clone(), frame.generation, frame.until_ms),
            shown: States::of_diagram(view),
            passed: slots.any(|slot| slot.state == SlotState::Passed),
        }
    }
}

/// The legend below the explanation.
#[component]
pub(crate) fn Legend(props: &Props) -> Html {
    let Props { text, run, shown, passed } = props;
    let of_run =
        use_memo(run.clone(), |(run, _, until_ms)| States::of_run(&run.read().session, *until_ms));
    let states = of_run.with(*shown);
    let items = [
        (MessageState::Initialized, States::INITIALIZED),
        (MessageState::Ready, States::READY),
        (MessageState::Processing { from_ms: 0, until_ms: 0, again: false }, States::IN_FLIGHT),
        (MessageState::HandedOn, States::IN_FLIGHT),
        (MessageState::Invisible { from_ms: 0, until_ms: 0 }, States::INVISIBLE),
        (MessageState::WaitingForRetry(0), States::RETRY),
        (MessageState::Blocked, States::BLOCKED),
        (MessageState::Scheduled, States::SCHEDULED),
        (MessageState::Acknowledged, States::ACKNOWLEDGED),
        (MessageState::DeadLetter, States::DEAD),
    ];
    let sign = |state: MessageState| {
        let [name, _] = state.words(text.0);
        html! { <li key={name}>{ sample(state) }{ name }</li> }
    };
    html! {
        <ul class="legend" key="legend" aria-label={text.legend()}>
            { for items.into_iter().filter(|(_, of)| states.contains(*of)).map(|(state, _)| sign(state)) }
            { for [MessageState::Skipped, MessageState::Discarded, MessageState::Failed].into_iter().filter(|_| *passed).map(sign) }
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
