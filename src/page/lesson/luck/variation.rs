//! A variation that the page can play, with its words.

use lockstep_analysis::order::{self, Slowdown};
use lockstep_scenario::ExerciseVariation;
use lockstep_sim::base::ids::Ms;

use super::LuckText;
use crate::i18n::Locale;
use crate::i18n::order::OrderWords;
use crate::lesson::scenario::lang;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Variation {
    /// The search has found it.
    Found(order::Variation),
    /// The lesson names it.
    Declared(ExerciseVariation),
}

impl Variation {
    /// Returns a source with this variation; `None` if it does not apply.
    pub(crate) fn apply(&self, source: &str) -> Option<String> {
        match self {
            Self::Found(found) => found.apply(source),
            Self::Declared(declared) => declared.apply(source),
        }
    }

    /// Returns the time from which the varied run is worth watching.
    pub(crate) fn start_ms(&self) -> Ms {
        match self {
            Self::Found(found) => found.from_ms,
            Self::Declared(_) => 0,
        }
    }

    /// Names it in a few words, such as "Slower send".
    pub(crate) fn name(&self, locale: Locale) -> String {
        let text = LuckText(locale);
        let found = match self {
            Self::Found(found) => found,
            Self::Declared(declared) => return declared.name.get(lang(locale)).to_owned(),
        };

        let name = match (found.gap_ms, found.slowdown) {
            (None, Some(Slowdown::Send(_))) => text.slower_send(),
            (None, Some(Slowdown::Call(_))) => text.slower_call(),
            (None, _) => text.one_failure(),
            (Some(_), _) => text.closer_sends(),
        };
        name.to_owned()
    }

    /// Returns the label of the button that plays it.
    pub(crate) fn button(&self, locale: Locale) -> String {
        let text = LuckText(locale);
        let found = match self {
            Self::Found(found) => found,
            Self::Declared(declared) => return declared.button.get(lang(locale)).to_owned(),
        };

        match (found.gap_ms, found.slowdown) {
            (None, Some(Slowdown::Send(_))) => text.try_slower_send().to_owned(),
            (None, Some(Slowdown::Call(_))) => text.try_slower_call().to_owned(),
            (None, _) => text.let_fail(&found.earlier.to_string()),
            (Some(_), _) => text.try_closer_sends().to_owned(),
        }
    }

    /// Says what differs, as a clause.
    pub(crate) fn clause(&self, locale: Locale) -> String {
        match self {
            Self::Found(found) => OrderWords(locale).variation(found),
            Self::Declared(_) => self.name(locale),
        }
    }

    /// Says how it breaks a run, as a sentence.
    pub(crate) fn effect(&self, locale: Locale) -> String {
        match self {
            Self::Found(found) => OrderWords(locale).counterexample(found),
            Self::Declared(declared) => declared.caption.get(lang(locale)).to_owned(),
        }
    }
}
