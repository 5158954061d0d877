//! What the app knows of its browser.

use std::rc::Rc;

use super::address::LinkedView;
use crate::player::RealTime;

/// A property of the window or the system, which can change at any time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Media {
    /// The panel is a drawer or a bottom sheet.
    Narrow,
    Phone,
    ReducedMotion,
    Dark,
}

#[derive(Clone, Debug)]
pub(crate) struct Host {
    pub real_time: RealTime,
    /// Returns the time since 1970, in ms.
    pub date: fn() -> f64,
    pub matches: fn(Media) -> bool,
    /// The page's URL without its fragment.
    pub url: Rc<str>,
    /// The browser's language tag.
    pub language: Rc<str>,
    /// Whether the page was reloaded, as opposed to opened by a link.
    pub is_reload: bool,
}

impl Host {
    /// Returns the page's URL without its query.
    pub(crate) fn page_url(&self) -> &str {
        self.url.split('?').next().unwrap_or_default()
    }

    /// Whether the query has `embed`, which selects a compact player for an iframe. That neither
    /// reads nor writes storage, and does not change its URL or the history.
    pub(crate) fn is_embedded(&self) -> bool {
        parameter(&self.url, "embed").is_some()
    }

    /// Returns a query parameter of an embedded player.
    pub(crate) fn option(&self, name: &str) -> Option<&str> {
        parameter(&self.url, name).filter(|_| self.is_embedded())
    }

    /// Returns the view that an embedded player's query asks for.
    pub(crate) fn embedded_view(&self) -> LinkedView {
        let mut view = LinkedView::default();
        view.read("view", self.option("view").unwrap_or_default());
        view
    }
}

/// Returns a parameter of a URL's query; empty if it has no value.
pub(crate) fn parameter<'a>(url: &'a str, name: &str) -> Option<&'a str> {
    let (_, query) = url.split_once('?')?;
    let mut pairs = query.split('&').map(|part| part.split_once('=').unwrap_or((part, "")));
    pairs.find(|(key, _)| *key == name).map(|(_, value)| value)
}
