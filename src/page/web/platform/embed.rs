//! Embed mode, which the query `?embed` selects: a compact player for an iframe. It neither reads
//! nor writes browser storage, and does not change its URL or the history.

thread_local! {
    static QUERY: String =
        web_sys::window().and_then(|window| window.location().search().ok()).unwrap_or_default();
}

/// Whether the page is in embed mode.
pub(crate) fn is_embedded() -> bool {
    parameter("embed").is_some()
}

/// Returns a query parameter of embed mode; empty if it has no value, `None` outside embed mode.
pub(crate) fn option(name: &str) -> Option<String> {
    parameter(name).filter(|_| is_embedded())
}

fn parameter(name: &str) -> Option<String> {
    QUERY.with(|query| {
        let parts = query.trim_start_matches('?').split('&');
        let mut pairs = parts.map(|part| part.split_once('=').unwrap_or((part, "")));
        pairs.find(|(key, _)| *key == name).map(|(_, value)| value.to_owned())
    })
}

/// Returns the page's absolute URL without its query and fragment.
pub(crate) fn page_url() -> String {
    let href = web_sys::window().and_then(|window| window.location().href().ok());
    href.unwrap_or_default().split(['?', '#']).next().unwrap_or_default().to_owned()
}
