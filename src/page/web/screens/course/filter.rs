//! The search, symptom or chapter that the course page lists.

use crate::base::preferences::{read_for_tab, write_for_tab};

/// Session storage key of the filter, which Back from a lesson restores.
const FILTER: &str = "lockstep.library";

/// The choice of the lessons to list.
#[derive(Clone, Default, PartialEq)]
pub(super) enum Filter {
    #[default]
    None,
    /// A chapter, by its number.
    Chapter(usize),
    /// An index into `Symptom::ALL`.
    Symptom(usize),
    Words(String),
}

impl Filter {
    pub(super) fn load() -> Option<Self> {
        match read_for_tab(FILTER)?.split_once(' ')? {
            ("chapter", number) => number.parse().ok().map(Self::Chapter),
            ("symptom", index) => index.parse().ok().map(Self::Symptom),
            ("words", words) => Some(Self::Words(words.to_owned())),
            _ => None,
        }
    }

    pub(super) fn save(&self) {
        let text = match self {
            Self::None => String::new(),
            Self::Chapter(number) => format!("chapter {number}"),
            Self::Symptom(index) => format!("symptom {index}"),
            Self::Words(words) => format!("words {words}"),
        };
        write_for_tab(FILTER, &text);
    }
}
