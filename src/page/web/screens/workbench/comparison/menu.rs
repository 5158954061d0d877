//! Dialog for choosing a run to compare with.

use std::rc::Rc;

use lockstep_scenario::Variant;
use yew::prelude::*;

use crate::app::address::Against;
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::{CompareMsg, PanelMsg};
use crate::i18n::compare::CompareText;
use crate::lesson::catalogue::LessonPosition;
use crate::web::widgets::dialog::{on_cancel, use_dialog};
use crate::web::widgets::icon::{Icon, icon};

/// Properties of [`CompareMenu`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct Props {
    /// Frame to render.
    pub frame: Rc<Frame>,
    /// Callback for application messages.
    pub on: Callback<Msg>,
}

/// The comparison dialog.
#[component]
pub(crate) fn CompareMenu(props: &Props) -> Html {
    let Props { frame, on } = props;
    let texts = CompareText(frame.locale);
    let dialog = use_dialog(frame.compare_open);
    // Compute the applicable variants only while the dialog is open.
    let scenario = (Rc::as_ptr(&frame.scenario) as usize, frame.compare_open);
    let choices = {
        let frame = frame.clone();
        use_memo(scenario, move |(_, open)| if *open { choices(&frame) } else { Vec::new() })
    };
    let close = on.reform(|()| Msg::Panel(PanelMsg::ToggleCompare));
    html! {
        <dialog class="legend-dialog compare-dialog" ref={dialog} aria-label={texts.choose()} oncancel={on_cancel(close.clone())}>
            <header key="head"><h2>{ texts.open() }</h2><button class="icon-button" aria-label={texts.close_menu()} onclick={close.reform(drop)}>{ icon(Icon::Cross) }</button></header>
            <ul key="choices">
                { for choices.iter().enumerate().map(|(index, (against, name, text))| {
                    let (on, against) = (on.clone(), against.clone());
                    let onclick = Callback::from(move |_: MouseEvent| {
                        on.emit(Msg::Panel(PanelMsg::ToggleCompare));
                        on.emit(Msg::Compare(CompareMsg::Start(against.clone())));
                    });
                    html! { <li key={index}><button class="menu-item" data-against={*name} {onclick}>{ text.clone() }</button></li> }
                }) }
            </ul>
        </dialog>
    }
}

/// Returns each choice with its identifier and label.
fn choices(frame: &Frame) -> Vec<(Against, &'static str, String)> {
    let texts = CompareText(frame.locale);
    let mut choices = Vec::new();
    if let Some(lesson) = counterpart(frame) {
        let title =
            LessonPosition::of(lesson).map_or(lesson, |place| place.lesson.title(frame.locale));
        let text = texts.repaired(title);
        choices.push((Against::Lesson(lesson.into()), "lesson", text));
    }
    if has_before(frame) {
        choices.push((Against::Before, "before", texts.before().to_owned()));
    }
    for variant in Variant::ALL {
        if let Ok(Some(_)) = variant.apply(frame.text()) {
            choices.push((Against::Variant(variant), variant.name(), texts.variant(variant)));
        }
    }
    choices
}

/// Whether there is a previous source that differs from the current one.
pub(crate) fn has_before(frame: &Frame) -> bool {
    frame.previous_text.as_ref().is_some_and(|text| *text != frame.scenario.text)
}

/// Returns the ID of a lesson's repaired version, or of the original for a repaired version.
pub(crate) fn counterpart(frame: &Frame) -> Option<&str> {
    let id = &*frame.scenario.id;
    let repaired = frame.scenario.program.framing.repaired.as_deref();
    let broken = id.strip_suffix("-repaired");
    broken.or(repaired).filter(|id| LessonPosition::of(id).is_some())
}
