//! Media queries.

use web_sys::window;

/// Whether the panel is a drawer or a bottom sheet. Matches the style sheet's breakpoint.
pub(crate) fn is_narrow() -> bool {
    prefers("(max-width: 1199px)")
}

/// Whether the window is as narrow as a phone. Matches the style sheet's breakpoint.
pub(crate) fn is_phone() -> bool {
    prefers("(max-width: 599px)")
}

/// Whether a media query matches.
pub(crate) fn prefers(query: &str) -> bool {
    window().and_then(|window| window.match_media(query).ok()?).is_some_and(|list| list.matches())
}

/// Whether the user has asked the system for less motion.
pub(crate) fn prefers_reduced_motion() -> bool {
    prefers("(prefers-reduced-motion: reduce)")
}
