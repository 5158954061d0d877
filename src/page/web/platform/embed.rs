//! The page's URL, and embed mode.

use std::rc::Rc;

use crate::app::host::parameter;

thread_local! {
    static URL: Rc<str> = {
        let href = web_sys::window().and_then(|window| window.location().href().ok());
        href.unwrap_or_default().split('#').next().unwrap_or_default().into()
    };
}

/// Returns the page's URL without its fragment.
pub(crate) fn url() -> Rc<str> {
    URL.with(Rc::clone)
}

/// Whether the page is in embed mode.
pub(crate) fn is_embedded() -> bool {
    parameter(&url(), "embed").is_some()
}

/// Returns a query parameter of embed mode; empty if it has no value, `None` outside embed mode.
pub(crate) fn option(name: &str) -> Option<String> {
    parameter(&url(), name).filter(|_| is_embedded()).map(str::to_owned)
}
