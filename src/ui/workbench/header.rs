//! Page header: scenario picker, guarantee status, and the language, theme and other controls.

use std::rc::Rc;

use yew::prelude::*;

use super::verdicts::Verdicts;
use crate::i18n::actions::DeedText;
use crate::i18n::compare::CompareText;
use crate::i18n::panel::PanelText;
use crate::i18n::setup::SetupText;
use crate::i18n::shell::Shell;
use crate::i18n::Locale;
use crate::state::actions::{ActionMenu, MenuKind};
use crate::state::frame::Frame;
use crate::state::lesson::catalogue::LessonPosition;
use crate::state::msg::{Msg, Theme};
use crate::state::setup::use_setup;
use crate::ui::focus;
use crate::ui::icon::{icon, logo, Icon};
use crate::ui::lazy::{lazy, Part};
use crate::ui::lesson::ScreenButton;
use crate::ui::presenter::PresenterBar;
use crate::ui::results::ViewSwitch;
use crate::ui::setup::{BackToPlayground, SetupButton};

/// Properties of [`Header`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct Props {
    /// Frame to render.
    pub frame: Rc<Frame>,
    /// Callback for application messages.
    pub on: Callback<Msg>,
}

/// The header.
#[component]
pub fn Header(props: &Props) -> Html {
    let Props { frame, on } = props;
    let text = Shell(frame.locale);
    let share = use_callback(on.clone(), |_: MouseEvent, on| on.emit(Msg::Share));
    let help = use_callback(on.clone(), |_: MouseEvent, on| on.emit(Msg::ToggleHelp));
    let panel = use_callback((on.clone(), frame.panel_open), |_: MouseEvent, (on, open)| {
        on.emit(Msg::SetPanel(!open))
    });
    let action_text = DeedText(frame.locale);
    let act = use_callback(on.clone(), |_: MouseEvent, on| {
        on.emit(Msg::Hands(Some(ActionMenu::of(MenuKind::All))));
    });
    let pair = frame.pair.is_some();
    let compare = use_callback((on.clone(), pair), |_: MouseEvent, (on, pair)| {
        on.emit(if *pair { Msg::EndCompare } else { Msg::ToggleCompare });
    });
    let compare_text = CompareText(frame.locale);
    let setup = use_setup();
    let content = if setup.shows_results { "#results" } else { "#stage" };
    if frame.presenting {
        return html! { <PresenterBar frame={frame.clone()} on={on.clone()} title={title(frame)} /> };
    }
    html! {
        <header class="header">
            <a class="button skip-link" key="skip" href={content}>{ text.skip() }</a>
            <span class="brand" key="brand">{ logo() }<span class="brand-name">{ "Lockstep" }</span></span>
            <span class="header-rule" key="rule"></span>
            { if setup.returns_to_playground && !frame.picker_open { html! { <BackToPlayground key="picker" /> } } else { scenario_picker(frame, on, None) } }
            if pair {
                <div class="verdicts" key="pair"><span class="chip waiting">{ compare_text.title() }</span></div>
            } else {
                <Verdicts key="verdicts" frame={frame.clone()} on={on.clone()} />
            }
            <ViewSwitch key="view" />
            <SetupButton key="setup" class="setup-button" label={SetupText(frame.locale).setup()} />
            <div class="header-actions" key="actions">
                <button class={classes!("button", "compare-button", (!pair).then_some("quiet"))} onclick={compare} aria-haspopup={(!pair).then_some("dialog")}
                    aria-label={if pair { compare_text.close() } else { compare_text.open() }}>
                    { icon(if pair { Icon::Cross } else { Icon::Pair }) }
                    <span class="share-words">{ if pair { compare_text.close() } else { compare_text.open() } }</span>
                </button>
                <button class="icon-button act-button" onclick={act} aria-label={action_text.act()} title={action_text.act()} aria-haspopup="dialog">{ icon(Icon::Bolt) }</button>
                <button class="button quiet share-button" onclick={share} aria-label={text.share()}>
                    { icon(if frame.shared { Icon::Check } else { Icon::Share }) }
                    <span class="share-words" aria-live="polite">{ if frame.shared { text.link_copied() } else { text.share() } }</span>
                </button>
                <ScreenButton is_compact=true />
                { preferences(frame, on) }
                { present_button(frame, on) }
                <button class="icon-button help-button" onclick={help} aria-label={text.help()} title={text.help()}>{ icon(Icon::Help) }</button>
                <button class="icon-button panel-button" onclick={panel} aria-expanded={frame.panel_open.to_string()} aria-label={text.open_panel()}>
                    { icon(Icon::Menu) }
                </button>
            </div>
        </header>
    }
}

/// Returns the title of the open scenario, with its lesson number.
pub(crate) fn title(frame: &Frame) -> String {
    let number =
        LessonPosition::of_scenario(&frame.scenario).map(|place| place.number_text() + " ");
    number.unwrap_or_default() + &unnumbered_title(frame)
}

pub(crate) fn unnumbered_title(frame: &Frame) -> String {
    let title = frame.scenario.title(frame.locale);
    match frame.changed() {
        Some(_) => PanelText(frame.locale).changed(title),
        None if title.is_empty() => PanelText(frame.locale).own_text().to_owned(),
        None => title.to_owned(),
    }
}

/// Renders the title as a button that opens the lesson list. `other` replaces the scenario's title.
pub(crate) fn scenario_picker(frame: &Rc<Frame>, on: &Callback<Msg>, other: Option<&str>) -> Html {
    html! {
        <div class="scenario-picker" key="picker">
            <button class="scenario-button" onclick={on.reform(|_| Msg::TogglePicker)} aria-expanded={frame.picker_open.to_string()} aria-haspopup="dialog">
                <span class="scenario-title">{ other.map_or_else(|| title(frame), str::to_owned) }</span>{ icon(Icon::Chevron) }
            </button>
            { lazy(Part::Picker, frame, on) }
        </div>
    }
}

/// Renders the buttons for the language and the theme.
pub(crate) fn preferences(frame: &Frame, on: &Callback<Msg>) -> Html {
    let (text, locale) = (Shell(frame.locale), frame.locale);
    let (theme, sign, name) = match frame.dark {
        true => (Theme::Light, Icon::Sun, text.to_light()),
        false => (Theme::Dark, Icon::Moon, text.to_dark()),
    };
    let speak = on.reform(move |_| Msg::SetLocale(locale.pick(Locale::Zh, Locale::En)));
    html! {<>
        <button class="icon-button locale-button" onclick={speak} lang={locale.pick("zh-CN", "en")}
            aria-label={locale.pick("切换到中文", "Switch to English")} title={text.language()}>{ locale.pick("中文", "EN") }</button>
        <button class="icon-button" onclick={on.reform(move |_| Msg::SetTheme(theme))} aria-label={name} title={name}>{ icon(sign) }</button>
    </>}
}

pub(crate) fn present_button(frame: &Frame, on: &Callback<Msg>) -> Html {
    let text = Shell(frame.locale);
    let onclick = on.reform(|_: MouseEvent| {
        focus::first_seen(&["#stage"]);
        Msg::Present(true)
    });
    html! { <button class="icon-button present-button" {onclick} aria-label={text.present()} title={text.present_hint()}>{ icon(Icon::Present) }</button> }
}

/// Renders the exit button of presentation mode, which has no header.
pub fn leave_present(frame: &Frame, on: &Callback<Msg>) -> Html {
    if !frame.presenting {
        return Html::default();
    }
    let text = Shell(frame.locale);
    let leave = on.reform(|_: MouseEvent| {
        focus::first_seen(&["#stage"]);
        Msg::Present(false)
    });
    html! {
        <button key="leave" class="button quiet present-leave" onclick={leave} aria-label={text.leave_present()} title={text.leave_present()} data-testid="leave-present">
            <kbd class="keycap">{ "Esc" }</kbd>{ icon(Icon::Cross) }
        </button>
    }
}
