//! The shapes of `ui::draw` that the page no longer draws.

use lockstep_sim::world::subject::Subject;
use yew::virtual_dom::Key;

use super::stage::alternatives::Alternatives;
use crate::diagram::svg::{subject_id, Path};
use crate::ui::draw::{tspan, Class, Draw};

impl Draw {
    /// Adds text followed by a note with its own class.
    pub fn text_with_note(
        &mut self,
        key: &'static str,
        class: &'static str,
        at: (f64, f64),
        text: &str,
        note: (&'static str, String),
    ) {
        let first = tspan("first", "", text.to_owned(), None);
        let second = tspan("note", note.0, note.1, Some("8"));
        self.add_text(key, class.into(), at, vec![first, second]);
    }

    /// Adds a group that represents a selectable subject.
    pub fn thing(
        &mut self,
        key: impl Into<Key>,
        class: impl Into<Class>,
        at: (f64, f64),
        subject: Option<Subject>,
        inner: Draw,
    ) {
        let subject = subject.map(|subject| subject_id(subject).into());
        self.add_group(key.into(), class.into(), at, [subject, None, None], inner);
    }

    /// Adds a group that switches the stage to alternative content when clicked.
    pub fn choice(
        &mut self,
        key: impl Into<Key>,
        class: &'static str,
        at: (f64, f64),
        shows: Alternatives,
        inner: Draw,
    ) {
        let shows = Some(shows.id().into());
        self.add_group(key.into(), class.into(), at, [None, shows, None], inner);
    }
}

/// Draws an open or closed padlock centred on a point. A closed lock has a filled body.
pub fn lock(draw: &mut Draw, at: (f64, f64), open: bool, class: &'static str) {
    const BODY: &str = "M-3.4 -.9h6.8a.9 .9 0 0 1 .9 .9v4.1a.9 .9 0 0 1-.9 .9h-6.8a.9 .9 0 0 1-.9-.9v-4.1a.9 .9 0 0 1 .9-.9z";
    let mut glyph = Draw::new();
    if open {
        glyph.path("shackle", "lock-line", "M-2.5 -1v-2.4a2.5 2.5 0 0 1 4.9 -.8");
        glyph.path("body", "lock-line", BODY);
    } else {
        glyph.path("shackle", "lock-line", "M-2.5 -1v-1.8a2.5 2.5 0 0 1 5 0v1.8");
        glyph.path("body", "lock-body", BODY);
    }
    draw.group("lock", class, at, glyph);
}

/// Returns the path of an upward triangle with its tip at a point.
pub fn triangle((x, y): (f64, f64), half: f64, height: f64) -> String {
    Path::at(x, y).l(half, height).dh(-2.0 * half).z()
}
