//! The playground's header.

use yew::prelude::*;

use super::questions::QuestionsButton;
use super::system::{additions, client_switch, Menu};
use super::Props;
use crate::i18n::focus_view::FocusText;
use crate::i18n::live::{ChallengeText, LiveText};
use crate::i18n::setup::SetupText;
use crate::i18n::shell::Shell;
use crate::i18n::summary::SummaryText;
use crate::i18n::welcome::WelcomeText;
use crate::i18n::Locale;
use crate::platform::embed::is_embedded;
use crate::state::frame::Frame;
use crate::state::msg::Msg;
use crate::state::playground::context::{use_playground, Playground, Request};
use crate::state::playground::ControlText;
use crate::state::setup::{self, use_setup, Setup};
use crate::ui::course::{Challenges, CourseLink};
use crate::ui::dialog::use_dialog;
use crate::ui::focus;
use crate::ui::icon::{icon, logo, Icon};
use crate::ui::lesson::ScreenButton;
use crate::ui::lesson_form::LessonButton;
use crate::ui::setup::SetupButton;
use crate::ui::workbench::header::preferences;

/// In a narrower window, a menu takes the header's less common buttons. In CSS px.
const FULL_WIDTH: u32 = 1_260;
/// In a narrower window, it also takes the client switch.
const SWITCH_WIDTH: u32 = 860;

#[component]
pub(super) fn Header(Props { frame, on }: &Props) -> Html {
    let playground = use_playground().unwrap_or_default();
    let setup = use_setup();
    let locale = frame.locale;
    let text = ControlText(locale);

    let is_free = frame.scenario.presentation().allowed_controls().is_none();
    let can_add = playground.report.board.allowed.is_all();
    let has_menu = can_add && frame.size.0 < FULL_WIDTH;
    let has_room_for_switch = frame.size.0 >= SWITCH_WIDTH;
    let links = links(frame, &setup, is_free, has_menu, on);
    let class = classes!(
        "focus-header",
        has_menu.then_some("has-menu"),
        playground.can_leave.then_some("can-leave")
    );

    html! {
        <header {class} hidden={is_embedded()}>
            <span class="brand">{ logo() }<span class="brand-name">{ "Lockstep" }</span></span>
            <span class="header-rule"></span>
            { way_back(&playground, locale) }
            if is_free && has_room_for_switch { { client_switch(&playground, locale) } }
            <div class="header-actions">
                <ChallengesButton {locale} />
                if !has_menu { { links.clone() } }
                if is_free { <QuestionsButton /> }
                if has_menu {
                    <Menu name={text.menu()} face={icon(Icon::More)}>
                        if is_free && !has_room_for_switch { { client_switch(&playground, locale) } }
                        { additions(&playground, locale) }
                        { links }
                        <ScreenButton />
                        <div class="live-preferences">{ preferences(frame, on) }</div>
                    </Menu>
                } else {
                    if can_add {
                        <Menu name={text.add()} face={html! { <>{ icon(Icon::Plus) }{ text.add() }</> }}>{ additions(&playground, locale) }</Menu>
                    }
                    <ScreenButton is_compact={frame.presenting || can_add} />
                    { preferences(frame, on) }
                }
            </div>
        </header>
    }
}

/// Renders the playground's name with the way to the lesson, the slide or the course page.
fn way_back(playground: &Playground, locale: Locale) -> Html {
    let name = WelcomeText(locale).playground();
    if !playground.can_leave {
        return html! { <CourseLink class="scenario-button">{ icon(Icon::Left) }<span class="scenario-title">{ name }</span></CourseLink> };
    }

    let back = match playground.slide_number {
        Some(number) => LiveText(locale).back_to_slide(number),
        None => LiveText(locale).back_to_lesson().to_owned(),
    };
    let leave = playground.send.reform(|_: MouseEvent| {
        focus::when_drawn("[data-testid=what-if]:not([hidden]), [data-testid=open-challenge]");
        Request::Leave
    });

    html! {<>
        <button class="button live-leave" onclick={leave} data-testid="leave-playground">{ icon(Icon::Left) }{ back }</button>
        <b class="live-name">{ name }</b>
    </>}
}

/// Renders Setup, Import, Results, Make a lesson and Share.
fn links(
    frame: &Frame,
    setup: &Setup,
    has_setup: bool,
    is_in_menu: bool,
    on: &Callback<Msg>,
) -> Html {
    if frame.presenting {
        return Html::default();
    }

    let locale = frame.locale;
    let class = if is_in_menu { "quiet" } else { "quiet live-link" };
    let show_results = setup.send.reform(|_: MouseEvent| setup::Request::ShowResults(true));
    let import = setup.send.reform(|_: MouseEvent| {
        focus::press_when_drawn("[data-testid=import]");
        setup::Request::ShowSetup
    });

    html! {<>
        if has_setup {
            <SetupButton {class} label={SetupText(locale).setup()} />
            <button class={classes!("button", class)} aria-haspopup="dialog" onclick={import}>if is_in_menu { { icon(Icon::External) } }{ LiveText(locale).import() }</button>
        }
        <button class={classes!("button", class)} onclick={show_results}>{ bars() }{ SummaryText(locale).results() }</button>
        if has_setup { <LessonButton {locale} {class} /> }
        <button class={classes!("button", class, (!is_in_menu).then_some("share-button"))} onclick={on.reform(|_| Msg::Share)}>{ icon(Icon::Share) }{ Shell(locale).share() }</button>
    </>}
}

fn bars() -> Html {
    html! {
        <svg class="icon" width="16" height="16" viewBox="0 0 16 16" aria-hidden="true" focusable="false">
            <path class="icon-line" d="M3.4 13.4V8.4M8 13.4V2.6M12.6 13.4V6" />
        </svg>
    }
}

#[derive(PartialEq, Properties)]
struct ChallengesProps {
    locale: Locale,
}

/// The button that lists the challenges, and its dialog.
#[component]
fn ChallengesButton(ChallengesProps { locale }: &ChallengesProps) -> Html {
    let (name, close) = (ChallengeText(*locale).challenges(), FocusText(*locale).close());
    let is_open = use_state_eq(|| false);
    let dialog = use_dialog(*is_open);
    let set_open = {
        let is_open = is_open.setter();
        Callback::from(move |to| is_open.set(to))
    };
    // The page's shortcuts do not apply in the dialog.
    let onkeydown = |event: KeyboardEvent| event.stop_propagation();
    html! {<>
        <button class="button quiet live-link" aria-haspopup="dialog" onclick={set_open.reform(|_| true)}>{ icon(Icon::Flag) }{ name }</button>
        <dialog class="legend-dialog live-challenges" ref={dialog} aria-label={name} onclose={set_open.reform(|_| false)} {onkeydown}>
            if *is_open {
                <Challenges locale={*locale} onopen={set_open.reform(|()| false)}>
                    <button class="icon-button" aria-label={close} title={close} onclick={set_open.reform(|_| false)}>{ icon(Icon::Cross) }</button>
                </Challenges>
            }
        </dialog>
    </>}
}
