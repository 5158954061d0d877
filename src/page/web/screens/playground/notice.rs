//! The notice at the foot of the diagram, with the button that resolves it.

use yew::prelude::*;

use super::Props;
use crate::app::msg::Msg;
use crate::app::msg::RunMsg;
use crate::app::playground::context::Request;
use crate::i18n::actions::ManualActionText;
use crate::playground::Notice;
use crate::playground::{ControlText, Difference};
use crate::web::context::use_playground;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::prose::with_code;
use crate::web::widgets::shell_text::Shell;

/// Further differences are only counted.
const MAX_DIFFERENCES: usize = 3;

/// Its live region stays mounted, so that screen readers announce it.
#[component]
pub(super) fn PlaygroundNotice(Props { frame, on }: &Props) -> Html {
    let playground = use_playground().unwrap_or_default();
    let text = ControlText(frame.locale);

    let undo = (
        ManualActionText(frame.locale).take_back().to_owned(),
        on.reform(|_| Msg::Run(RunMsg::Undo)),
    );
    let content = match &playground.notice {
        Some(Notice::NotCarriedOver(all)) => Some((differences(all, text), Some(undo))),
        Some(Notice::FutureReplaced) => Some((text.future_replaced().to_owned(), Some(undo))),
        Some(Notice::UnknownQuestion(id)) => Some((text.unknown_question(id), None)),
        Some(Notice::LastRun) => {
            let action =
                (text.continue_last_run().to_owned(), playground.on(Request::ContinueLastRun));
            Some((text.has_last_run().to_owned(), Some(action)))
        }
        None => None,
    };

    let close = Shell(frame.locale).dismiss();
    let dismiss = playground.on(Request::DismissNotice);
    // Either button disappears with the notice.
    let leave = |_: MouseEvent| focus::first_seen(&[".diagram-scroll"]);

    html! {
        <div class="notice-region playground-notice" aria-live="polite">
            if let Some((message, action)) = content {
                <div class="notice" data-testid="playground-notice">
                    <p>{ with_code(frame, &message, false) }</p>
                    if let Some((label, act)) = action {
                        <button class="button primary" onclick={act.reform(leave)}>{ label }</button>
                    }
                    <button class="icon-button" aria-label={close} title={close} onclick={dismiss.reform(leave)}>{ icon(Icon::Cross) }</button>
                </div>
            }
        </div>
    }
}

fn differences(all: &[Difference], text: ControlText) -> String {
    let mut sentences = vec![text.not_carried_over().to_owned()];
    sentences.extend(all.iter().take(MAX_DIFFERENCES).map(|one| text.difference(one)));
    if all.len() > MAX_DIFFERENCES {
        sentences.push(text.and_more(all.len() - MAX_DIFFERENCES));
    }
    sentences.join(text.0.pick(" ", ""))
}
