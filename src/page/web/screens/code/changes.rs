//! Remembers the code before the last change.

use std::collections::BTreeSet;
use std::rc::Rc;

use yew::prelude::*;

use crate::app::frame::Frame;
use crate::playground::code::{Clients, Code, Part};

struct Shown {
    /// The scenario's title and the clients. Other ones have other code, which is no change.
    subject: (String, Clients),
    generation: u32,
    code: Rc<Code>,
    before: Option<Rc<Code>>,
}

/// Returns the code that the last change replaced. A change by the user also `reveal`s the parts that it
/// affects; one that playback reaches does not.
#[hook]
pub(super) fn use_code_before(
    frame: &Frame,
    code: &Rc<Code>,
    clients: Clients,
    reveal: &dyn Fn(BTreeSet<Part>),
) -> Option<Rc<Code>> {
    // One for each choice of clients, because a replay can pass another producer on its way.
    let shown = use_mut_ref(Vec::<Shown>::new);
    let mut shown = shown.borrow_mut();
    // A replay passes through the instant at which no client exists yet.
    clients.group?;

    let subject = (frame.scenario.program.title.en.clone(), clients);
    let index = shown.iter().position(|last| last.subject == subject);
    let last = index.map(|index| shown.swap_remove(index));
    let before = last.and_then(|last| {
        if code.has_same_lines(&last.code) {
            return last.before;
        }
        if last.generation != frame.generation {
            let changed = Part::ALL.into_iter().filter(|part| code.differs_in(&last.code, *part));
            reveal(changed.collect());
        }
        Some(last.code)
    });

    shown.push(Shown {
        subject,
        generation: frame.generation,
        code: Rc::clone(code),
        before: before.clone(),
    });
    before
}
