//! Steps of a cause chain. Each step describes a fact, links to its time, and highlights its
//! subjects on the diagram and timeline when hovered or focused.

use std::rc::Rc;

use lockstep_sim::world::subject::Subject;
use yew::prelude::*;

use crate::app::msg::Msg;
use crate::app::msg::RunMsg;
use crate::i18n::clock;
use crate::i18n::sentence::Speaker;
use crate::run::data::RunData;
use crate::web::widgets::highlight::subjects;

/// One step of a cause chain.
pub(crate) struct Step {
    /// Description of the fact.
    pub sentence: String,
    /// Button that seeks to the fact's event.
    pub link: Html,
    /// Handler for `pointerenter`.
    pub enter: Callback<PointerEvent>,
    /// Handler for `pointerleave`.
    pub leave: Callback<PointerEvent>,
    /// Handler for gaining focus.
    pub focus: Callback<FocusEvent>,
    /// Handler for losing focus.
    pub blur: Callback<FocusEvent>,
}

/// Builds the step for a recorded fact, which may be later than the current event.
pub(crate) fn step(
    core: &RunData,
    speaker: &Speaker<'_>,
    fact: u32,
    on: &Callback<Msg>,
) -> Option<Step> {
    let record = core.session.recorded_facts().get(fact as usize)?;
    let about: Rc<[Subject]> = subjects(&record.fact).into();
    let light = {
        let on = on.clone();
        move |over: bool| {
            on.emit(Msg::Run(RunMsg::Light(if over { Rc::clone(&about) } else { Rc::default() })))
        }
    };
    let (enter, leave, focus, blur) = (light.clone(), light.clone(), light.clone(), light);
    let (seek, event) = (on.clone(), record.event);
    let onclick =
        Callback::from(move |_: MouseEvent| seek.emit(Msg::Run(RunMsg::SeekEvent(event))));
    Some(Step {
        sentence: speaker.recorded(&core.session, record),
        link: html! { <button class="link tick-link" {onclick}>{ clock(record.at_ms) }</button> },
        enter: Callback::from(move |_| enter(true)),
        leave: Callback::from(move |_| leave(false)),
        focus: Callback::from(move |_| focus(true)),
        blur: Callback::from(move |_| blur(false)),
    })
}
