//! Shareable links: a scenario and a time encoded in the URL fragment.
//!
//! - `#s=05-1-poison-message&t=11900` names a lesson; `#x=…&t=11900` contains a whole scenario.
//! - `&b=3` instead of a time names the third step.
//! - `&c=05-5-neighbour-pays-repaired` compares with a lesson, `&c=concurrent` with a variant, and
//!   `&y=…` with another scenario source.
//! - `#n=412&x=…` gives the total size of `x` and `y`, decoded, in bytes. It comes first, so that a
//!   truncated link still has it. A link without `n` is not checked.
//! - `#k=…` replaces a link that is too long for a URL and is stored in the history entry's state.
//! - `&view=results`, `&tab=why`, `&select=q.4.0.1` and `&group=2` give what was on the screen.
//! - `&inside=c1` names the node that is open.
//! - `&view=playground` opens the run in the playground.
//! - `#course` names the course page, and `#playground` the playground's own scenario.
//! - `#welcome` names the first screen.
//! - `#summary` names the summary page, which covers the course page.
//! - `#challenge=3` names a built-in challenge, and `#what-if=round-robin` a ready question.
//! - `#track=half-day&slide=21` names a slide; see `state::teaching::track::link`.

use std::rc::Rc;

use lockstep_scenario::Variant;
use lockstep_sim::base::hash::StableHasher;
use lockstep_sim::base::ids::Ms;
use wasm_bindgen::JsValue;

use crate::app::msg::{Against, Start, With};
use crate::lesson::scenario::Scenario;
use crate::web::platform::embed::is_embedded;

/// A parsed URL fragment.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Link {
    /// The scenario.
    pub what: What,
    /// Start position; `None` plays from the beginning.
    pub at: Option<Start>,
    /// The comparison to open, if any.
    pub with: Option<With>,
}

/// The scenario that a link refers to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum What {
    /// A lesson, by its id.
    Lesson(Rc<str>),
    /// An inline scenario source.
    Text(Rc<str>),
    /// A truncated or corrupted link.
    Damaged,
    /// A source stored in the history of another browser tab.
    Elsewhere,
    /// No scenario; the page shows the first screen or the course page.
    Nothing,
}

/// The browser history entry that a URL is written to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Entry {
    /// A new entry (`pushState`); Back returns to the previous scenario.
    New,
    /// The current entry (`replaceState`).
    Same,
}

/// Maximum length of the URL fragment, in bytes. Browsers accept more, but their limits differ, and
/// tools that display or store URLs have lower ones.
pub(super) const MAX_FRAGMENT_LEN: usize = 32 * 1024;

/// History state that marks a URL whose time this page wrote. External links have no state.
const OWN_ENTRY: &str = "stood";

const COURSE: &str = "course";
const SUMMARY: &str = "summary";
const WELCOME: &str = "welcome";
pub(super) const PLAYGROUND: &str = "playground";
pub(super) const PLAYGROUND_PARAMETER: &str = "&view=playground";
pub(super) const WORKBENCH_PARAMETER: &str = "&view=workbench";

impl Link {
    const DAMAGED: Self = Self { what: What::Damaged, at: None, with: None };

    /// Parses the link in the page's URL.
    pub(crate) fn of_page() -> Option<Self> {
        let window = web_sys::window()?;
        let hash = window.location().hash().ok()?;
        if is_embedded() {
            return Some(Self::of_player(&hash));
        }
        let state = window.history().ok()?.state().ok()?.as_string();
        if !hash.starts_with("#k=") {
            let link = Self::parse(&hash)?;
            return Some(if state.is_some() { link.revisited() } else { link });
        }
        let elsewhere = Self { what: What::Elsewhere, at: None, with: None };
        Some(state.and_then(|state| Self::parse(&state)).map_or(elsewhere, Self::revisited))
    }

    /// Parses the link of an embedded player, which starts paused and has no other scenario to
    /// fall back to.
    fn of_player(hash: &str) -> Self {
        let link = Self::parse(hash).unwrap_or(Self::DAMAGED);
        Self { at: link.at.or(Some(Start::Instant(0))), ..link }
    }

    /// Marks the start time as one that this page saved, so that the lesson state is restored too.
    fn revisited(self) -> Self {
        let at = self.at.map(|at| match at {
            Start::Instant(at_ms) => Start::Stood(at_ms),
            at => at,
        });
        Self { at, ..self }
    }

    /// Returns the page's raw URL fragment, including the `#`.
    pub(crate) fn written() -> String {
        let hash = web_sys::window().and_then(|window| window.location().hash().ok());
        hash.unwrap_or_default()
    }

    /// Whether the link names no scenario.
    pub(crate) fn is_nothing(&self) -> bool {
        self.what == What::Nothing
    }

    /// Whether the page's URL names the course page or its summary, or has no fragment.
    pub(super) fn names_course() -> bool {
        !is_embedded() && matches!(Self::written().trim_start_matches('#'), "" | COURSE | SUMMARY)
    }

    /// Whether the page's URL names the first screen.
    pub(super) fn names_welcome() -> bool {
        !is_embedded() && Self::written().trim_start_matches('#') == WELCOME
    }

    /// Whether the page's URL names the summary page.
    pub(super) fn names_summary() -> bool {
        !is_embedded() && Self::written().trim_start_matches('#') == SUMMARY
    }

    /// Whether this tab has written the address.
    pub(super) fn is_own_entry() -> bool {
        Self::of_page().is_some_and(|link| matches!(link.at, Some(Start::Stood(_))))
    }

    /// Whether the page's URL names the playground's own scenario, a challenge or a ready question.
    pub(super) fn names_playground() -> bool {
        Self::written().trim_start_matches('#') == PLAYGROUND
            || Self::challenge().is_some()
            || Self::question().is_some()
    }

    /// Returns the ready question that the page's URL names, as written.
    pub(super) fn question() -> Option<String> {
        Self::written().strip_prefix("#what-if=").map(str::to_owned)
    }

    /// Returns the challenge that the page's URL names, as written.
    pub(super) fn challenge() -> Option<String> {
        Self::written().strip_prefix("#challenge=").map(str::to_owned)
    }

    /// Writes the course page's link to the URL.
    pub(super) fn show_course(entry: Entry) {
        write(entry, COURSE);
    }

    /// Writes the summary page's link to the URL.
    pub(super) fn show_summary(entry: Entry) {
        write(entry, SUMMARY);
    }

    /// Whether both links name the same scenario and comparison, ignoring the time.
    pub(crate) fn is_beside(&self, other: &Self) -> bool {
        (&self.what, &self.with) == (&other.what, &other.with)
    }

    fn parse(hash: &str) -> Option<Self> {
        if hash.is_empty() {
            return Some(Self { what: What::Nothing, at: None, with: None });
        }
        let (mut what, mut at, mut with, mut size) = (None, None, None, None);
        for part in hash.trim_start_matches('#').split('&') {
            match part.split_once('=') {
                Some(("s", id)) if !id.is_empty() && id.bytes().all(is_id) => {
                    what = Some(What::Lesson(id.into()));
                }
                Some(("x", text)) if !text.is_empty() => {
                    what = Some(decode(text).map_or(What::Damaged, |text| What::Text(text.into())));
                }
                Some(("s" | "x", _)) => what = Some(What::Damaged),
                Some(("c", name)) => with = Some(parse_comparison(name)),
                Some(("y", text)) => {
                    let text = decode(text).filter(|text| !text.is_empty());
                    with = Some(
                        text.map_or(With::Damaged, |text| With::Run(Against::Text(text.into()))),
                    );
                }
                Some(("t", ms)) => at = ms.parse().ok().map(Start::Instant),
                // Step numbers in links are 1-based, as in the UI.
                Some(("b", step)) => {
                    at = step
                        .parse()
                        .ok()
                        .and_then(|n: usize| n.checked_sub(1))
                        .map(Start::LessonStep);
                }
                Some(("n", bytes)) => size = Some(bytes.parse().ok()),
                _ => {}
            }
        }
        let link = what.map(|what| Self { what, at, with });
        match size {
            Some(size) => {
                Some(link.filter(|link| size == Some(link.source_len())).unwrap_or(Self::DAMAGED))
            }
            None => link,
        }
    }

    /// Returns the total size of the sources in the link, in bytes.
    fn source_len(&self) -> usize {
        let first = if let What::Text(text) = &self.what { text.len() } else { 0 };
        match &self.with {
            Some(With::Run(Against::Text(second))) => first + second.len(),
            _ => first,
        }
    }

    /// Pushes a history entry for the chosen lesson, so that a reload reopens it and Back returns
    /// to the previous scenario.
    pub(crate) fn show(id: &str) {
        write(Entry::New, &format!("s={id}"));
    }

    /// Writes this link to the page's URL unless it is already there.
    pub(crate) fn keep(&self, entry: Entry) {
        self.keep_for(entry, false, "");
    }

    /// Like [`Self::keep`], for a run that may be shown in the playground. `view` has the
    /// parameters of an open node.
    pub(super) fn keep_for(&self, entry: Entry, is_playground: bool, view: &str) {
        let written = Self::written();
        let was_playground = written.contains(PLAYGROUND_PARAMETER);
        let was_workbench = written.contains(WORKBENCH_PARAMETER);
        let is_same_view = if view.is_empty() {
            !(written.contains("&inside=") || is_playground && was_workbench)
        } else {
            written.ends_with(view) && was_workbench == view.contains(WORKBENCH_PARAMETER)
        };

        if Self::of_page() != Some(self.clone().revisited())
            || was_playground != is_playground
            || !is_same_view
        {
            write(
                entry,
                &(self.print() + if is_playground { PLAYGROUND_PARAMETER } else { "" } + view),
            );
        }
    }

    /// Pushes a copy of the current history entry.
    pub(crate) fn again() {
        let Some(history) = writable_history() else { return };
        let state = history.state().unwrap_or(JsValue::NULL);
        let _ = history.push_state_with_url(&state, "", None);
    }

    /// Creates the link to a scenario, or to `written`, its source with manual actions included.
    pub(crate) fn of(
        scenario: &Scenario,
        written: Option<&str>,
        at: Option<Ms>,
        with: Option<Against>,
    ) -> Self {
        let own = scenario.id.is_empty().then_some(&*scenario.text);
        let what = match written.or(own) {
            Some(text) => What::Text(text.into()),
            None => What::Lesson(Rc::clone(&scenario.id)),
        };
        Self { what, at: at.map(Start::Instant), with: with.map(With::Run) }
    }

    /// Returns the page's absolute URL with this link as its fragment.
    pub(crate) fn address(&self) -> Option<String> {
        let page = web_sys::window()?.location().href().ok()?;
        Some(format!("{}#{}", page.split('#').next().unwrap_or_default(), self.print()))
    }

    /// Formats the URL fragment, without the `#`.
    fn print(&self) -> String {
        let what = match &self.what {
            What::Text(text) => format!("x={}", js_sys::encode_uri_component(text)),
            What::Lesson(id) => format!("s={id}"),
            What::Damaged | What::Elsewhere | What::Nothing => String::new(),
        };
        let at = match self.at {
            Some(Start::Instant(at_ms) | Start::Stood(at_ms)) => format!("&t={at_ms}"),
            Some(Start::LessonStep(step)) => format!("&b={}", step + 1),
            None => String::new(),
        };
        let with = match &self.with {
            Some(With::Run(Against::Lesson(id))) => format!("&c={id}"),
            Some(With::Run(Against::Variant(variant))) => format!("&c={}", variant.name()),
            Some(With::Run(Against::Text(text))) => {
                format!("&y={}", js_sys::encode_uri_component(text))
            }
            // A previewed change has no source form.
            Some(With::Run(Against::Before) | With::Damaged) | None => String::new(),
        };
        match self.source_len() {
            0 => format!("{what}{at}{with}"),
            size => format!("n={size}&{what}{at}{with}"),
        }
    }
}

/// Returns the history, except in embed mode: an iframe shares it with the host page.
fn writable_history() -> Option<web_sys::History> {
    web_sys::window().filter(|_| !is_embedded())?.history().ok()
}

/// Writes the URL fragment. An overlong link goes into the history entry's state, which survives
/// reload and Back; the fragment then holds its hash, so that different links have different URLs.
pub(super) fn write(entry: Entry, link: &str) {
    let Some(history) = writable_history() else { return };
    let (state, address) = if link.len() > MAX_FRAGMENT_LEN {
        let view = if link.ends_with(PLAYGROUND_PARAMETER) { PLAYGROUND_PARAMETER } else { "" };
        (JsValue::from_str(link), format!("#k={:016x}{view}", StableHasher::of(&link)))
    } else if link.contains("&t=") {
        (JsValue::from_str(OWN_ENTRY), format!("#{link}"))
    } else {
        (JsValue::NULL, format!("#{link}"))
    };
    // This fails only in documents without a URL of their own, where nothing is lost.
    let _ = match entry {
        Entry::New => history.push_state_with_url(&state, "", Some(&address)),
        Entry::Same => history.replace_state_with_url(&state, "", Some(&address)),
    };
}

/// Parses the `c` parameter: a variant name or a lesson id.
fn parse_comparison(name: &str) -> With {
    let is_lesson = name.starts_with(|c: char| c.is_ascii_digit()) || name.starts_with("core-");
    match Variant::of_name(name) {
        Some(variant) => With::Run(Against::Variant(variant)),
        None if is_lesson && name.bytes().all(is_id) => With::Run(Against::Lesson(name.into())),
        None => With::Damaged,
    }
}

/// Whether a byte is allowed in a lesson id. The set is strict because ids become part of a path.
fn is_id(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'-' || byte == b'.'
}

pub(super) fn decode(text: &str) -> Option<String> {
    js_sys::decode_uri_component(text).ok()?.as_string()
}
