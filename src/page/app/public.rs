//! [`App`], the public component. It wraps the private root component, whose messages are not
//! limited to [`Msg`].

use std::cell::OnceCell;
use std::rc::Rc;

use yew::prelude::*;

use super::component::{Props, Root};
use crate::state::msg::Msg;

/// The application as a Yew component.
pub struct App {
    /// Sends a message to the root component. Set when that is created.
    root: Rc<OnceCell<Callback<Msg>>>,
}

impl Component for App {
    type Message = Msg;
    type Properties = ();

    fn create(_ctx: &Context<Self>) -> Self {
        Self { root: Rc::default() }
    }

    fn update(&mut self, _ctx: &Context<Self>, msg: Msg) -> bool {
        if let Some(root) = self.root.get() {
            root.emit(msg);
        }
        false
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        let props = Props { sender: Rc::clone(&self.root) };
        html! { <Root ..props /> }
    }
}

/// Mounts the application in the `#app` element.
pub fn mount() {
    crate::platform::panic::watch();
    let root = web_sys::window().and_then(|window| window.document()?.get_element_by_id("app"));
    if let Some(root) = root {
        yew::Renderer::<App>::with_root(root).render();
    }
}
