//! The header of every screen: the back button, the title, the screen's tools, the view, Share, the
//! language and the overflow menu.

mod menus;
mod text;
mod title;
mod views;

use std::rc::Rc;

pub(crate) use menus::Menu;
pub(crate) use text::HeaderText;
pub(crate) use title::title;
pub(crate) use views::ScreenButton;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::PanelMsg;
use crate::web::context::use_focus_view;
use crate::web::context::use_setup;
use crate::web::context::use_teaching;
use crate::web::platform::embed::is_embedded;
use crate::web::screens::code::CodeButton;
use crate::web::widgets::icon::{Icon, icon, logo};
use crate::web::widgets::lazy::{Part, lazy};
use crate::web::widgets::shell_text::Shell;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub class: &'static str,
    pub frame: Rc<Frame>,
    pub on: Callback<Msg>,
    /// The course page and the first screen have no tools for a run, and no back button.
    #[prop_or(true)]
    pub has_run: bool,
    /// A slide's heading, in place of the scenario's title.
    #[prop_or_default]
    pub heading: Option<String>,
    /// The name of a page without a run.
    #[prop_or_default]
    pub tab_title: Option<String>,
    #[prop_or_default]
    pub beside_title: Html,
    /// The tools that a narrow window has in the last menu.
    #[prop_or_default]
    pub in_menu: Html,
    /// The screen's tools.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub(crate) fn PageHeader(props: &Props) -> Html {
    let Props { class, frame, on, has_run, .. } = props;
    let view = use_focus_view();
    let setup = use_setup();
    let teaching = use_teaching();

    let place = setup.place.as_ref().map(|place| place.title.clone());
    let own = has_run.then(|| title::unnumbered_title(frame, view.exercise.is_switched));
    use_effect_with(props.tab_title.clone().or(place).or(own), |name| name_tab(name.as_deref()));

    let is_slide = frame.presenting && setup.place.is_none();
    let has_views = *has_run && !frame.presenting;
    let content = if setup.shows_results { "#results" } else { "#stage" };
    let title = has_run.then(|| {
        title::heading(
            frame,
            setup.place.as_ref(),
            props.heading.as_deref(),
            view.exercise.is_switched,
        )
    });

    html! {
        <header class={classes!("page-header", *class)} hidden={is_embedded()}>
            <>if *has_run && view.is_workbench { <a class="button skip-link" href={content}>{ Shell(frame.locale).skip() }</a> }</>
            <span class="brand">{ logo() }<span class="brand-name">{ "Lockstep" }</span></span>
            <>if *has_run && !is_slide { { title::back_button(frame.locale, setup.place.as_ref(), teaching.course.is_some(), &view.send) } }</>
            <div class="scenario-picker">
                if *has_run && (is_slide || view.is_workbench) {
                    <button class="scenario-button" onclick={on.reform(|_| Msg::Panel(PanelMsg::TogglePicker))} aria-expanded={frame.picker_open.to_string()} aria-haspopup="dialog">{ title }if is_slide { { icon(Icon::Chevron) } }</button>
                } else {
                    <span class="header-title" hidden={!has_run}>{ title }</span>
                }
                <>{ lazy(Part::Picker, frame, on) }</>
            </div>
            <>{ props.beside_title.clone() }</>
            <div class="header-tools">
                <>if *has_run && !setup.shows_results { <CodeButton class="button wide-only" frame={frame.clone()} /> }</>
                <>if !setup.shows_results { { props.children.clone() } }</>
                <>if *has_run && (setup.shows_results || frame.pair.is_some()) { { views::compare_button(frame, on) } }</>
            </div>
            <>if has_views {
                { views::switch(frame.locale, &view, &setup) }
                { menus::share(frame, &teaching, on) }
            }</>
            <>if !is_slide {
                { menus::language(frame.locale, "wide-only", on) }
                { menus::more(props, has_views, &setup) }
            }</>
        </header>
    }
}

/// Sets the title of the browser's tab.
fn name_tab(name: Option<&str>) {
    let title = name.map_or("Lockstep".to_owned(), |name| format!("{name} · Lockstep"));
    if let Some(document) = web_sys::window().and_then(|window| window.document()) {
        document.set_title(&title);
    }
}
