//! The header's menus.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::{HeaderText, Props};
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::{OpenMsg, PanelMsg, SettingMsg};
use crate::app::settings::Theme;
use crate::app::setup::context as setup;
use crate::app::teaching::context as teaching;
use crate::app::teaching::context::Dialog;
use crate::i18n::Locale;
use crate::i18n::setup::SetupText;
use crate::lesson::course_text::CourseText;
use crate::web::context::Setup;
use crate::web::context::Teaching;
use crate::web::screens::code::CodeButton;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::shell_text::Shell;

#[derive(PartialEq, Properties)]
pub(crate) struct MenuProps {
    pub id: &'static str,
    pub name: &'static str,
    /// The class and the contents of its button.
    pub class: &'static str,
    pub face: Html,
    /// The text of a face that shows the current choice in place of the name.
    #[prop_or_default]
    pub choice: Option<&'static str>,
    pub children: Html,
}

/// A popover with its button. It closes when one of its own buttons is pressed.
#[component]
pub(crate) fn Menu(MenuProps { id, name, class, face, choice, children }: &MenuProps) -> Html {
    let onclick = |event: MouseEvent| {
        let button = event.target_unchecked_into::<Element>().closest("button").ok().flatten();
        if let Some(popover) = button.and_then(|button| button.closest("[popover]").ok()?) {
            // Fails only for an element that is not a popover.
            let _ = popover.unchecked_into::<HtmlElement>().hide_popover();
        }
    };

    let label = choice.map_or_else(|| (*name).to_owned(), |choice| format!("{name}: {choice}"));
    html! {<>
        <button class={classes!("button", *class)} popovertarget={*id} aria-label={label}>{ face.clone() }</button>
        <div id={*id} class="header-menu" popover="auto" role="group" aria-label={*name} {onclick}>{ children.clone() }</div>
    </>}
}

fn item(name: &'static str, hint: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button class="menu-item" {onclick}>{ name }<small aria-hidden="true">{ hint }</small></button> }
}

fn copy_link(locale: Locale, on: &Callback<Msg>) -> Html {
    let text = HeaderText(locale);
    item(text.copy_link(), text.copy_link_hint(), on.reform(|_| Msg::Panel(PanelMsg::Share)))
}

pub(super) fn share(frame: &Frame, teaching: &Teaching, on: &Callback<Msg>) -> Html {
    let text = HeaderText(frame.locale);
    let name = Shell(frame.locale).share();
    let show = |dialog| teaching::Request::Show(Some(dialog));

    html! {
        <Menu id="share-menu" {name} class="quiet wide-only share-button" face={Html::from(name)}>
            { copy_link(frame.locale, on) }
            { item(text.save_picture(), text.save_picture_hint(), teaching.on(show(Dialog::Export))) }
            { item(text.save_clip(), text.save_clip_hint(), teaching.on(show(Dialog::Clip))) }
            { item(text.embed(), text.embed_hint(), focus::after_sending("#share-card > .button", on, Msg::Panel(PanelMsg::Share))) }
            if frame.scenario.presentation().allowed_controls().is_none() && frame.pair.is_none() {
                <hr />
                { item(text.make_lesson(), text.make_lesson_hint(), focus::after_sending(".lesson-form input", &teaching.send, show(Dialog::MakeLesson))) }
            }
        </Menu>
    }
}

pub(super) fn language(locale: Locale, class: &'static str, on: &Callback<Msg>) -> Html {
    let onclick = on
        .reform(move |_| Msg::Setting(SettingMsg::SetLocale(locale.pick(Locale::Zh, Locale::En))));
    html! {
        <button class={classes!("button", "quiet", "locale-button", class)} {onclick} lang={locale.pick("zh-CN", "en")}
            aria-label={locale.pick("切换到中文", "Switch to English (EN)")} title={Shell(locale).language()}>{ locale.pick("中文", "EN") }</button>
    }
}

pub(super) fn more(
    Props { frame, on, in_menu, has_run, .. }: &Props,
    has_views: bool,
    setup: &Setup,
) -> Html {
    let text = HeaderText(frame.locale);
    let (theme, theme_name) =
        if frame.dark { (Theme::Light, text.light()) } else { (Theme::Dark, text.dark()) };
    let show_setup = if has_views {
        focus::after_sending("#panel-body", &setup.send, setup::Request::ShowSetup)
    } else {
        on.reform(|_| Msg::Open(OpenMsg::New))
    };
    let import = show_setup.reform(|event| {
        focus::press_when_drawn("[data-testid=import]");
        event
    });

    html! {
        <Menu id="more-menu" name={text.menu()} class="quiet more-button" face={icon(Icon::More)}>
            <div class="narrow-only">
                <button class="menu-item" hidden={!has_views} popovertarget="share-menu">{ Shell(frame.locale).share() }</button>
                <>if has_views { { copy_link(frame.locale, on) } }</>
                { language(frame.locale, "menu-item", on) }
                <>if has_views { <CodeButton class="menu-item" frame={frame.clone()} /> }</>
                { in_menu.clone() }
                <hr />
            </div>
            <div hidden={frame.presenting}>
                <>if has_views { { item(SetupText(frame.locale).setup(), text.setup_hint(), show_setup) } } else { <div class="narrow-only">{ item(CourseText(frame.locale).your_system(), "", show_setup) }</div> }</>
                { item(text.import(), text.import_hint(), import) }
                <>if *has_run { { item(text.open(), text.open_hint(), on.reform(|_| Msg::Panel(PanelMsg::TogglePicker))) } }</>
                <hr />
                <>if has_views { { item(text.present(), text.present_hint(), focus::after_sending("#stage", on, Msg::Panel(PanelMsg::Present(true)))) } }</>
            </div>
            { item(theme_name, "", on.reform(move |_| Msg::Setting(SettingMsg::SetTheme(theme)))) }
            { item(text.help(), text.help_hint(), on.reform(|_| Msg::Panel(PanelMsg::ToggleHelp))) }
        </Menu>
    }
}
