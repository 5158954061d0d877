//! The playground's header.

use yew::prelude::*;

use super::super::header::ScreenButton;
use super::Props;
use crate::i18n::live::LiveText;
use crate::i18n::setup::SetupText;
use crate::i18n::shell::Shell;
use crate::i18n::summary::SummaryText;
use crate::i18n::welcome::WelcomeText;
use crate::platform::embed::is_embedded;
use crate::state::live::context::{use_live, Request};
use crate::state::msg::Msg;
use crate::state::playground::{self, use_playground};
use crate::ui::course::CourseLink;
use crate::ui::focus;
use crate::ui::header::preferences;
use crate::ui::icon::{icon, logo, Icon};
use crate::ui::playground::SetupButton;

#[component]
pub(super) fn Header(Props { frame, on }: &Props) -> Html {
    let (live, playground) = (use_live().unwrap_or_default(), use_playground());
    let (locale, text, shell) = (frame.locale, LiveText(frame.locale), Shell(frame.locale));
    let name = WelcomeText(locale).playground();
    let back = if frame.presenting { text.back_to_slide() } else { text.back_to_lesson() };
    let leave = live.send.reform(|_: MouseEvent| {
        focus::when_drawn("[data-testid=what-if]");
        Request::Leave
    });
    let results = SummaryText(locale).results();
    let show_results =
        playground.send.reform(|_: MouseEvent| playground::Request::ShowResults(true));
    html! {
        <header class="focus-header" hidden={is_embedded()}>
            <span class="brand">{ logo() }<span class="brand-name">{ "Lockstep" }</span></span>
            <span class="header-rule"></span>
            if live.can_leave {
                <button class="button live-leave" onclick={leave} data-testid="leave-playground">{ icon(Icon::Left) }{ back }</button>
                <b class="live-name">{ name }</b>
            } else {
                <CourseLink class="scenario-button">{ icon(Icon::Left) }<span class="scenario-title">{ name }</span></CourseLink>
            }
            <div class="header-actions">
                if !frame.presenting {
                    <SetupButton class="quiet live-link" label={SetupText(locale).setup()} />
                    <button class="button quiet live-link" onclick={show_results}>{ icon(Icon::Flag) }{ results }</button>
                    <button class="button quiet live-link share-button" onclick={on.reform(|_| Msg::Share)}>{ icon(Icon::Share) }{ shell.share() }</button>
                }
                <ScreenButton is_compact={frame.presenting} />
                { preferences(frame, on) }
            </div>
        </header>
    }
}
