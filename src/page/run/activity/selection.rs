//! The notable facts about the selected entity. Listing them for every entity would slow down a seek.

use lockstep_sim::protocol::fact::FactRecord;
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::session::Session;
use lockstep_sim::world::subject::Subject;
use lockstep_view::log::is_routine;

use super::Activity;

#[derive(Default)]
pub(super) struct Selection {
    subject: Option<Subject>,
    /// The number of facts read.
    seen: usize,
    facts: Vec<usize>,
}

impl Activity {
    /// Returns the latest `count` notable facts about an entity, newest first.
    pub(crate) fn latest_about(
        &self,
        subject: Subject,
        session: &Session,
        count: usize,
    ) -> Vec<FactRecord> {
        let mut selection = self.selection.borrow_mut();
        if selection.subject != Some(subject) {
            *selection = Selection { subject: Some(subject), ..Selection::default() };
        }

        let facts = session.facts();
        while let Some(record) = facts.get(selection.seen) {
            let index = selection.seen;
            if !is_routine(&record.fact)
                && participants(&record.fact).holds(subject, &session.world().shared)
            {
                selection.facts.push(index);
            }
            selection.seen += 1;
        }

        let past = selection.facts.partition_point(|index| *index < facts.len());
        selection.facts[past.saturating_sub(count)..past]
            .iter()
            .rev()
            .map(|index| facts[*index])
            .collect()
    }
}
