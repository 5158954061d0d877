//! Shortening a report to its headline, and testing whether an earlier headline is still true.

use super::Writer;
use crate::playground::consequence::{Claim, Consequence};
use crate::playground::headline::sentences;
use crate::playground::{Headline, Observed, Present, Report};

impl Writer<'_> {
    /// `main` is the claim of the report's sentence.
    pub(super) fn headline(&self, report: &Report, main: Option<&Claim>) -> Headline {
        let locale = self.text.0;
        let Some(sentence) = &report.sentence else {
            return Headline::fit([&report.last_change, "", ""], "pending", locale);
        };
        if main.is_none() && report.goal.is_some() {
            return Headline::whole([&report.lead, sentence, &report.note], report.kind);
        }

        let note = self.join([report.note.clone()]);
        let headline = Headline::fit([&report.lead, sentence, &note], report.kind, locale);
        Headline { claim: main.cloned(), ..headline }
    }
}

impl Headline {
    /// Whether each of its sentences is known to be true of the present, which `report` describes.
    pub(crate) fn still_holds(&self, present: &Present<'_>, report: &Report) -> bool {
        let writer = Writer::new(present);
        let mut known = vec![report.note.clone(), report.headline.outcome.clone()];
        known.extend(report.sentence.clone());
        if let Some(claim) = self.claim.as_ref().filter(|claim| is_true(claim, &present.run)) {
            known.push(writer.sentence(claim).1);
        }

        let known = writer.join(known);
        let mut stated = [&self.outcome, &self.note].into_iter().flat_map(|text| sentences(text));
        stated.all(|sentence| known.contains(sentence))
    }
}

/// Whether a claim is about the past, or about a state that has not changed.
fn is_true(claim: &Claim, run: &Observed<'_>) -> bool {
    let has_state = |msg, reason| claim.group.is_some_and(|group| run.state(msg, group) == reason);

    match claim.consequence {
        Consequence::InProgress { msg, reason } => has_state(msg, reason),
        Consequence::Stalled { ref messages, reason } => {
            messages.iter().all(|msg| has_state(*msg, reason))
        }
        Consequence::Failing { .. }
        | Consequence::Idle { .. }
        | Consequence::LockHeld { .. }
        | Consequence::Avoided { .. }
        | Consequence::RoutePending
        | Consequence::Totals { .. }
        | Consequence::Unchanged => false,
        _ => true,
    }
}
