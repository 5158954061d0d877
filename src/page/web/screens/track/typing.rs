//! Text fields of the track editor, which change the track on every keystroke.
//!
//! A track normalizes its texts and drops empty notes. A field therefore shows its own text until
//! it loses the focus, and each keystroke applies to the track as it was before the first one.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::teaching::track::{NoteTarget, Track};

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Field {
    Name,
    /// The minutes of the item with this index.
    Minutes(usize),
    /// The index of an item, a part of it, and the index among that part's notes.
    Note(usize, NoteTarget, usize),
    /// The heading of the text slide with this index.
    Heading(usize),
    /// The index of a text slide and of one of its lines.
    Line(usize, usize),
    Address(usize),
}

struct Input {
    field: Field,
    text: String,
    base: Rc<Track>,
    /// `base` with the text applied, or unchanged if the text is invalid.
    result: Track,
    error: Option<String>,
}

pub(crate) struct Typing {
    /// The track without the input of the focused field.
    pub base: Rc<Track>,
    track: Rc<Track>,
    input: Option<Rc<Input>>,
    set_input: UseStateSetter<Option<Rc<Input>>>,
    onchange: Callback<Track>,
    onerror: Callback<String>,
}

/// The value and event handlers of an `input` or `textarea`.
pub(crate) struct Binding {
    pub value: String,
    pub oninput: Callback<InputEvent>,
    /// Reports invalid text.
    pub onchange: Callback<Event>,
    pub onblur: Callback<FocusEvent>,
}

#[hook]
pub(crate) fn use_typing(
    track: &Rc<Track>,
    onchange: &Callback<Track>,
    onerror: &Callback<String>,
) -> Typing {
    let state = use_state(|| None::<Rc<Input>>);
    // Any other change to the track, such as one in another tab, ends the input.
    let input = (*state).clone().filter(|input| input.result == **track);
    Typing {
        base: Rc::clone(input.as_ref().map_or(track, |input| &input.base)),
        track: Rc::clone(track),
        input,
        set_input: state.setter(),
        onchange: onchange.clone(),
        onerror: onerror.clone(),
    }
}

impl Typing {
    /// Binds a field whose text in the track is `value`. `apply` changes the track or rejects the
    /// text.
    pub(crate) fn bind(
        &self,
        field: Field,
        value: &str,
        apply: impl Fn(&mut Track, &str) -> Result<(), String> + 'static,
    ) -> Binding {
        let input = self.input.as_ref().filter(|input| input.field == field);
        let base = Rc::clone(input.map_or(&self.track, |input| &input.base));
        let (set_input, onchange) = (self.set_input.clone(), self.onchange.clone());
        let oninput = Callback::from(move |event: InputEvent| {
            // A `textarea` has the same `value` property.
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            let mut result = (*base).clone();
            let error = apply(&mut result, &text).err();
            onchange.emit(result.clone());
            set_input.set(Some(Rc::new(Input { field, text, base: base.clone(), result, error })));
        });
        let error = input.and_then(|input| input.error.clone());
        let (set_input, onerror) = (self.set_input.clone(), self.onerror.clone());
        Binding {
            value: input.map_or(value, |input| &input.text).to_owned(),
            oninput,
            onchange: Callback::from(move |_| {
                error.iter().for_each(|error| onerror.emit(error.clone()))
            }),
            onblur: Callback::from(move |_| set_input.set(None)),
        }
    }
}
