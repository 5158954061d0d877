//! Panel state for a view that a lesson step has opened.

use std::rc::Rc;

use lockstep_scenario::StepView;
use lockstep_view::log::LogKind;
use yew::prelude::*;

use super::Filter;
use crate::app::frame::Frame;
use crate::app::msg::Tab;

/// Returns the step's declared view if it was shown on arriving at the step and still is.
#[hook]
pub fn use_step_view(frame: &Frame) -> Option<StepView> {
    let last = use_mut_ref(|| (None, false));
    let declared = frame.scenario.focus(frame.step, frame.asked);
    let view = declared.and_then(|declared| declared.view.as_ref()).map(|view| &view.value);
    let is_shown = view
        .and_then(Tab::of_view)
        .is_some_and(|tab| super::button(tab) == super::button(frame.tab));
    let step = Some((Rc::as_ptr(&frame.scenario) as usize, frame.step));
    let mut last = last.borrow_mut();
    let is_active = is_shown && (last.0 != step || last.1);
    *last = (step, is_active);
    view.filter(|_| is_active).cloned()
}

/// Returns the log filter to use: the step's own while it shows a log, otherwise the user's.
#[hook]
pub fn use_log_filter(view: Option<StepView>) -> UseStateHandle<Filter> {
    let (own, of_step) = (use_state(Filter::default), use_state(Filter::default));
    let declared = match view {
        Some(StepView::Log(words)) => Some(Filter { words, ..Filter::default() }),
        Some(StepView::ClientLog(words)) => {
            Some(Filter { words, kinds: LogKind::Client.bit(), ..Filter::default() })
        }
        _ => None,
    };
    let filter = if declared.is_some() { of_step.clone() } else { own };
    use_effect_with(declared, move |declared| {
        if let Some(declared) = declared {
            of_step.set(declared.clone());
        }
    });
    filter
}
