//! The marks that an exercise adds to its cue.

use lockstep_analysis::order::Slowdown;
use lockstep_scenario::Subject as Declared;
use lockstep_sim::world::World;

use super::cue::{Callout, Cue, resolve};
use crate::i18n::Locale;
use crate::i18n::order::OrderWords;
use crate::lesson::luck::{LuckText, Variation};
use crate::lesson::verdict::ExerciseState;

impl Cue {
    /// Marks the links without a guarantee, and the variation where it acts.
    pub(crate) fn mark_exercise(&mut self, state: &ExerciseState, world: &World, locale: Locale) {
        self.order_marks = state.marks.clone();

        let Some((variation, _)) = state.varied.as_ref().filter(|_| self.is_settled) else {
            return;
        };
        let Variation::Found(found) = &**variation else { return };
        let subject = match found.slowdown {
            Some(Slowdown::Send(_)) | None => Declared::Producer(found.producers[0].clone()),
            Some(_) => Declared::Processed(found.earlier.to_string()),
        };
        let Some(target) = resolve(&subject, world, None) else { return };

        let mut text = OrderWords(locale).briefly(found);
        if found.gap_ms.is_some() || found.slowdown != Some(Slowdown::Failures(1)) {
            text = LuckText(locale).mark(&variation.name(locale), &text);
        }

        self.is_aside = self.targets.is_empty();
        self.targets.insert(0, target);
        self.callout = Some(Callout { with_name: text.clone(), text });
    }
}
