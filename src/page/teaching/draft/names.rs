//! The names that a lesson's diagram shows: those of its `label` and `event` statements.

use serde::{Deserialize, Serialize};

use super::{Draft, Prose};
use crate::i18n::{Locale, close_gaps};
use crate::teaching::paragraphs::Paragraph;

const LABEL: &str = "label";
const EVENT: &str = "event";
/// The limits of the scenario language.
const MAX_LABEL_CHARS: usize = 24;
const MAX_EVENT_CHARS: usize = 12;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Name {
    /// The statement before its colon, such as `label p1`.
    pub(super) head: String,
    pub text: Prose,
    /// The name in the run from which the draft was made.
    pub original: Prose,
}

impl Name {
    fn read(paragraph: &Paragraph) -> Option<Self> {
        if ![LABEL, EVENT].contains(&&*paragraph.keyword) || paragraph.text.contains('#') {
            return None;
        }

        let mut lines = paragraph.text.lines();
        let (head, name) = lines.next()?.split_once(':')?;
        let chinese = match lines.next() {
            Some(line) => Some(line.trim_start().strip_prefix("zh")?.trim().to_owned()),
            None => None,
        };

        let head = Vec::from_iter(head.split_whitespace()).join(" ");
        let text = Prose { text: name.trim().to_owned(), chinese };
        lines.next().is_none().then(|| Self { head, original: text.clone(), text })
    }

    pub(crate) fn is_event(&self) -> bool {
        self.head.starts_with(EVENT)
    }

    pub(crate) fn max_chars(&self) -> usize {
        if self.is_event() { MAX_EVENT_CHARS } else { MAX_LABEL_CHARS }
    }
}

/// Removes the statements that the form edits as names.
pub(super) fn take_names(paragraphs: &mut Vec<Paragraph>) -> Vec<Name> {
    let names = paragraphs.iter().filter_map(Name::read).collect();
    paragraphs.retain(|paragraph| Name::read(paragraph).is_none());
    names
}

impl Draft {
    /// Changes a name, also in the captions that the user has not edited. A lesson whose title has no
    /// translation gets one name for both languages.
    pub(crate) fn rename(&mut self, index: usize, locale: Locale, text: String) {
        let name = &mut self.names[index].text;
        if self.title.chinese.is_none() {
            name.chinese = None;
        }
        name.set(locale, text);
        self.update_captions();
    }

    /// Takes over the names that the user changed in an earlier draft.
    pub(super) fn keep_names(&mut self, earlier: Vec<Name>) {
        for changed in earlier.into_iter().filter(|name| name.text != name.original) {
            if let Some(name) = self.names.iter_mut().find(|name| name.head == changed.head) {
                name.text = changed.text;
            }
        }
        self.update_captions();
    }

    /// Words the proposed captions with the current names. An event's name is left alone, because it
    /// is also an ordinary word.
    pub(super) fn update_captions(&mut self) {
        for step in self.steps.iter_mut().filter(|step| !step.is_edited) {
            let Some(mut caption) = step.proposed.clone() else { continue };

            for name in self.names.iter().filter(|name| !name.is_event() && !name.text.is_blank()) {
                let locale =
                    Locale::ALL.into_iter().find(|own| caption.contains(name.original.get(*own)));
                if let Some(locale) = locale {
                    caption =
                        caption.replace(name.original.get(locale), name.text.get(locale).trim());
                }
            }
            step.caption.text = close_gaps(caption);
        }
    }
}
