//! Sub-views of the Why tab: the selection and the fault search. Their state lives in the panel,
//! so that a search continues while another tab is open.

mod search;

use std::rc::Rc;

use yew::prelude::*;

use crate::i18n::tools::ToolsText;
use crate::state::frame::Frame;
use crate::state::msg::Msg;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum View {
    Selection,
    Search,
}

/// State of the sub-views.
pub(super) struct Tools {
    view: UseStateHandle<View>,
    search: search::SearchState,
}

#[hook]
pub(super) fn use_tools(frame: &Rc<Frame>, on: &Callback<Msg>) -> Tools {
    let view = use_state_eq(|| View::Selection);
    {
        // Whatever the user or a lesson step selects is what the tab should explain.
        let view = view.clone();
        let violation = frame.told.as_ref().map(|violation| Rc::as_ptr(violation) as usize);
        use_effect_with((frame.selection, violation), move |(selection, violation)| {
            if selection.is_some() || violation.is_some() {
                view.set(View::Selection);
            }
        });
    }
    Tools { view, search: search::use_search(frame, on) }
}

impl Tools {
    /// Renders the view switcher and the current view.
    pub fn render(&self, frame: &Rc<Frame>, on: &Callback<Msg>) -> Html {
        let texts = ToolsText(frame.locale);
        let views = [(View::Selection, texts.selection()), (View::Search, texts.search())];
        let button = |(view, name): (View, &'static str)| {
            let current = self.view.clone();
            let onclick = Callback::from(move |_: MouseEvent| current.set(view));
            html! { <button key={name} aria-pressed={(view == *self.view).to_string()} {onclick}>{ name }</button> }
        };
        html! {<>
            <div key="tools" class="segment tools-bar" role="group" aria-label={texts.views()}>
                { for views.into_iter().map(button) }
            </div>
            <div key={*self.view as usize}>
                { match *self.view {
                    View::Selection => super::why::why_tab(frame, on),
                    View::Search => self.search.render(frame, on),
                } }
            </div>
        </>}
    }
}
