//! Progress indicator for work that runs in time slices, cancelled by its button or by Escape.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

use crate::base::progress::{Progress, Task};
use crate::i18n::Locale;
use crate::web::widgets::progress_text::ProgressText;

/// Properties of [`TaskProgress`].
#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// The work; `None` when there is none.
    pub progress: Option<Progress>,
    /// UI language.
    pub locale: Locale,
    /// Called when the user cancels the work.
    pub oncancel: Callback<()>,
    /// Whether the indicator floats over the page. It then takes Escape before the other shortcuts.
    #[prop_or_default]
    pub floats: bool,
}

/// The indicator. Its live region stays mounted so that screen readers announce the work.
#[component]
pub(crate) fn TaskProgress(props: &Props) -> Html {
    let Props { progress, locale, oncancel, floats } = props;
    let texts = ProgressText(*locale);
    let latest = use_mut_ref(|| oncancel.clone());
    *latest.borrow_mut() = oncancel.clone();
    use_effect_with((progress.is_some(), *floats), move |&(is_active, floats)| {
        let cancel = move || {
            let oncancel = latest.borrow().clone();
            oncancel.emit(());
        };
        let listener = is_active.then(|| on_escape(floats, cancel));
        move || drop(listener)
    });
    let names = progress.map(|progress| match progress.task {
        Task::Seek => ("seek", texts.seeking()),
        Task::Compare => ("compare", texts.comparing()),
        Task::Check => ("check", texts.checking()),
    });
    html! {
        <div class={classes!("task-region", floats.then_some("is-floating"))} aria-live="polite">
            { for progress.zip(names).map(|(Progress { percent, .. }, (name, label))| html! {
                <div class="task" data-testid={format!("progress-{name}")}>
                    <span>{ label }</span>
                    <progress max="100" value={percent.to_string()} aria-label={label} aria-live="off" />
                    <span class="task-percent" aria-hidden="true">{ format!("{percent}%") }</span>
                    <button class="button small" onclick={oncancel.reform(|_: MouseEvent| ())} aria-keyshortcuts="Escape" data-testid="cancel-task">{ texts.cancel() }</button>
                </div>
            }) }
        </div>
    }
}

/// Calls `cancel` on Escape, unless that closes a dialog or popover, or has been handled already.
fn on_escape(is_first: bool, cancel: impl Fn() + 'static) -> Option<EventListener> {
    let window = web_sys::window()?;
    let document = window.document()?;
    let options = match is_first {
        true => EventListenerOptions::run_in_capture_phase(),
        false => EventListenerOptions::default(),
    };
    let options = EventListenerOptions { passive: false, ..options };
    Some(EventListener::new_with_options(&window, "keydown", options, move |event| {
        let is_escape = event
            .dyn_ref::<KeyboardEvent>()
            .is_some_and(|event| event.key() == "Escape" && !event.is_composing());
        let is_covered = || matches!(document.query_selector(":modal, :popover-open"), Ok(Some(_)));
        if is_escape && !event.default_prevented() && !is_covered() {
            event.prevent_default();
            cancel();
        }
    }))
}
