//! Input of the Setup form that has not been applied, and its effect on the source.

use std::rc::Rc;

use lockstep_scenario::{Setup, SetupEdit, SetupError, SetupItem, SetupKey};
use yew::prelude::*;

use super::import::ImportInput;
use super::traffic::TrafficInput;
use crate::state::frame::Frame;
use crate::state::playground::use_playground;

/// What the user has entered.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::ui::panel) struct Input {
    pub(super) edits: Vec<SetupEdit>,
    pub(super) traffic: TrafficInput,
    pub(super) import: ImportInput,
}

/// Keeps the input while other tabs are open, until another scenario opens.
#[hook]
pub(in crate::ui::panel) fn use_input(frame: &Frame) -> UseStateHandle<Input> {
    let input = use_state_eq(Input::default);
    let (setter, keeps_input) = (input.setter(), use_playground().keeps_input);
    use_effect_with(Rc::as_ptr(&frame.scenario) as usize, move |_| {
        if !keeps_input {
            setter.set(Input::default());
        }
    });
    input
}

impl Input {
    /// Returns the input with one more edit, which replaces an earlier one of the same setting.
    pub(super) fn with(&self, edit: SetupEdit) -> Self {
        let mut edits = self.edits.clone();
        if let SetupEdit::Remove(removed) = &edit {
            edits.retain(|edit| !matches!(edit, SetupEdit::Set(item, ..) if item == removed));
        }
        let earlier = match &edit {
            SetupEdit::Set(item, key, _) => self.typed(item, *key).map(|(index, _)| index),
            _ => None,
        };
        match earlier {
            Some(index) => edits[index] = edit,
            None => edits.push(edit),
        }
        Self { edits, ..self.clone() }
    }

    /// Returns the index of a setting's edit, and the value entered.
    pub(super) fn typed(&self, of: &SetupItem, wanted: SetupKey) -> Option<(usize, &str)> {
        self.edits.iter().enumerate().find_map(|(index, edit)| match edit {
            SetupEdit::Set(item, key, value) if item == of && *key == wanted => {
                Some((index, &**value))
            }
            _ => None,
        })
    }

    pub(super) fn without_edits(&self) -> Self {
        Self { edits: Vec::new(), ..self.clone() }
    }
}

/// The source with all valid edits made.
pub(super) struct Preview {
    pub text: Rc<str>,
    pub setup: Option<Setup>,
    /// The error of each edit, if it has one.
    pub errors: Vec<Option<SetupError>>,
}

impl Preview {
    pub fn of(running: &Rc<str>, edits: &[SetupEdit]) -> Self {
        let mut text = Rc::clone(running);
        let mut apply = |edit: &SetupEdit| match edit.apply(&text) {
            Ok(edited) => {
                text = edited.into();
                None
            }
            // Another edit has removed the item.
            Err(SetupError::NotFound) => None,
            Err(error) => Some(error),
        };
        let errors = edits.iter().map(&mut apply).collect();
        Self { setup: Setup::read(&text), text, errors }
    }

    pub fn has_errors(&self) -> bool {
        self.errors.iter().any(Option::is_some)
    }
}
