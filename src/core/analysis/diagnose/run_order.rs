//! The order verdicts of a diagnosed run and of its plan.

use lockstep_scenario::{load, play};
use lockstep_sim::session::Session;

use super::{Diagnosis, SymptomKind};
use crate::order::GroupOrder;

/// The order verdicts that accompany a [`Diagnosis`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RunOrder {
    /// The verdict of each consumer group.
    pub groups: Vec<GroupOrder>,
    /// The verdicts of the run with the plan's changes; empty unless the plan reduces disorder.
    pub planned: Vec<GroupOrder>,
}

impl RunOrder {
    /// Checks the diagnosed `session`, whose scenario is `source`.
    pub fn of(diagnosis: &Diagnosis, session: &Session, source: &str) -> Self {
        Self {
            groups: GroupOrder::all(session, source),
            planned: planned(diagnosis, source).unwrap_or_default(),
        }
    }
}

fn planned(diagnosis: &Diagnosis, source: &str) -> Option<Vec<GroupOrder>> {
    diagnosis.plan.effects.iter().find(|effect| effect.kind == SymptomKind::Reordered)?;

    let planned = diagnosis.planned_source(source)?;
    let session = play(&load(&planned).ok()?);
    Some(GroupOrder::all(&session, &planned))
}
