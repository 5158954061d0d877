//! Notes in the send form that say what prevents a delayed message, and offer the remedy.

use lockstep_view::actions::{Draft, Field};
use yew::prelude::*;

use super::with_run;
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::RunMsg;
use crate::i18n::actions::ManualActionText;
use crate::i18n::setup::SetupText;
use crate::web::screens::setup::SetupButton;

/// Renders the note that applies to the form's input, if any.
pub(super) fn delay_note(frame: &Frame, draft: &Draft, on: &Callback<Msg>) -> Html {
    let text = SetupText(frame.locale);
    let (may_wait, ungrouped) =
        with_run(frame, |run, _, _| (draft.may_wait(run), draft.ungrouped_commands(run)));
    let on = on.clone();
    let (label, note, button) = match ungrouped {
        _ if !may_wait => {
            let onopen = on.reform(|()| Msg::Run(RunMsg::ShowActions(None)));
            let button = html! { <SetupButton class="small" label={text.open_setup()} {onopen} /> };
            (
                ManualActionText(frame.locale).field(Field::Delay),
                text.no_delay(&draft.topic),
                button,
            )
        }
        Some(commands) => {
            let onclick = move |_: MouseEvent| {
                on.emit(Msg::Run(RunMsg::ShowActions(None)));
                on.emit(Msg::Run(RunMsg::Do(commands.as_slice().into())));
            };
            let button = html! { <button type="button" class="button small" {onclick}>{ text.without_group() }</button> };
            ("", text.group_with_delay().to_owned(), button)
        }
        None => return Html::default(),
    };
    html! {
        <div key="delay-note" class="hands-field delay-note" data-testid="delay-note">
            <span>{ label }</span>
            <div><p class="small" role="status">{ note }</p>{ button }</div>
        </div>
    }
}
