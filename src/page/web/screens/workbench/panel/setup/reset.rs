//! The control that resets a consumer group's offsets to a time, in the running system.

use std::rc::Rc;

use lockstep_scenario::parse_time;
use lockstep_scenario::spelling::normalize_value;
use lockstep_sim::base::hash::StableHasher;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::{Command, ResetTarget};
use lockstep_sim::runtime::names::TopicUse;
use yew::prelude::*;

use super::field::Field;
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::RunMsg;
use crate::i18n::setup::SetupText;

#[derive(Clone, Debug, PartialEq, Properties)]
pub(super) struct Props {
    pub frame: Rc<Frame>,
    pub on: Callback<Msg>,
    pub group: String,
}

/// Renders nothing for a consumer group that does not exist yet or reads no topic.
#[component]
pub(super) fn ResetOffsets(Props { frame, on, group }: &Props) -> Html {
    let text = SetupText(frame.locale);
    let typed = use_state_eq(|| "0s".to_owned());
    let time_ms = parse_time(&normalize_value(typed.trim()));
    let commands: Rc<[Command]> = commands(frame, group, time_ms.unwrap_or(0)).into();
    if commands.is_empty() {
        return Html::default();
    }
    let reset = match time_ms {
        Some(_) => on.reform(move |()| Msg::Run(RunMsg::Do(Rc::clone(&commands)))),
        None => Callback::noop(),
    };
    // Enter would otherwise submit the form around the control.
    let onkeydown = {
        let reset = reset.clone();
        move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                event.prevent_default();
                reset.emit(());
            }
        }
    };
    html! {
        <div class="setup-action" {onkeydown}>
            <Field id={format!("reset-{:x}", StableHasher::of(group))} label={text.reset_to()} name="resetOffsetByTime" value={(*typed).clone()}
                error={time_ms.is_none().then(|| text.wrong_reset().to_owned())} onchange={Callback::from(move |value| typed.set(value))} />
            <button type="button" class="button small" aria-disabled={time_ms.is_none().to_string()} onclick={reset.reform(|_| ())}>{ text.reset_now() }</button>
        </div>
    }
}

/// Returns a reset for each topic that the group reads.
fn commands(frame: &Frame, group: &str, time_ms: Ms) -> Vec<Command> {
    let core = frame.core.read();
    let shared = &core.session.world().shared;
    let subscriptions =
        shared.names.group(group).into_iter().flat_map(|id| &shared.group(id).subscriptions);
    let topics = subscriptions.map(|one| &shared.names.topics[one.topic.index()]);
    let reset =
        topics.filter(|topic| topic.usage == TopicUse::User).map(|topic| Command::ResetOffset {
            group: group.to_owned(),
            topic: topic.name.clone(),
            broker: None,
            queue: None,
            target: ResetTarget::Time(time_ms),
            force: true,
        });
    reset.collect()
}
