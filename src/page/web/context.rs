//! The Yew contexts, through which components read a feature's state and send its requests.

use std::ops::Deref;

use yew::prelude::*;

use crate::app::focus_view::context as focus_view;
use crate::app::playground::context as playground;
use crate::app::setup::context as setup;
use crate::app::teaching::context as teaching;

pub(crate) type FocusView = Feature<focus_view::FocusView, focus_view::Request>;
pub(crate) type Playground = Feature<playground::Playground, playground::Request>;
pub(crate) type Setup = Feature<setup::Setup, setup::Request>;
pub(crate) type Teaching = Feature<teaching::Teaching, teaching::Request>;

/// The default ignores requests, for components outside the app.
#[derive(Clone, Debug)]
pub(crate) struct Feature<T, R> {
    pub state: T,
    pub send: Callback<R>,
}

impl<T, R: Clone + 'static> Feature<T, R> {
    /// Returns an event handler that sends `request`.
    pub(crate) fn on<E: 'static>(&self, request: R) -> Callback<E> {
        self.send.reform(move |_| request.clone())
    }
}

impl<T, R> Deref for Feature<T, R> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.state
    }
}

impl<T: Default, R> Default for Feature<T, R> {
    fn default() -> Self {
        Self { state: T::default(), send: Callback::noop() }
    }
}

impl<T: PartialEq, R> PartialEq for Feature<T, R> {
    fn eq(&self, other: &Self) -> bool {
        self.state == other.state && self.send == other.send
    }
}

#[hook]
pub(crate) fn use_focus_view() -> FocusView {
    use_context::<FocusView>().unwrap_or_default()
}

/// Returns `None` outside the playground.
#[hook]
pub(crate) fn use_playground() -> Option<Playground> {
    use_context::<Option<Playground>>().flatten()
}

#[hook]
pub(crate) fn use_setup() -> Setup {
    use_context::<Setup>().unwrap_or_default()
}

#[hook]
pub(crate) fn use_teaching() -> Teaching {
    use_context::<Teaching>().unwrap_or_default()
}
