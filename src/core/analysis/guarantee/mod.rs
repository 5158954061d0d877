//! Named guarantees and what became of them: watched with every fact, judged at any instant.
//!
//! [`lockstep_sim::monitor::invariants`] stops a run at the first message that is handled out of its stored order and at
//! the second owner of a queue. This module watches the rest: where order was lost on the way
//! (stored, delivered, acknowledged), what was lost, what was handled twice and why, what stood
//! longest. A guarantee that the configuration does not give is told as such, with the setting that
//! would give it.

mod config_history;
mod preconditions;

use lockstep_sim::base::ids::{GroupId, Ms};
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::monitor::invariants::{second_call, Violation, ViolationKind};
use lockstep_sim::monitor::tracker::{Block, Breach, Duplicates};
use lockstep_sim::session::Session;
use preconditions::Promises;
pub use preconditions::{Missing, Promise};

/// What became of a guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// The guarantee.
    pub guarantee: Guarantee,
    /// For which consumer group; None = the way to the broker.
    pub group: Option<GroupId>,
    /// Whether the configuration gives it.
    pub promise: Promise,
    /// How often it was broken.
    pub breaches: u32,
    /// The first breach.
    pub first: Option<Breach>,
    /// Deliveries that were not the first (at least once).
    pub duplicates: Duplicates,
    /// The first of them.
    pub first_again: Option<Breach>,
    /// The longest time that a queue stood still (progress).
    pub longest: Option<Block>,
}

impl Verdict {
    /// True when it was promised and broken: this is red.
    pub fn is_violated(&self) -> bool {
        self.promise == Promise::Given && self.breaches > 0
    }
}

/// What became of all guarantees up to the present of a session, which is its last event. It looks at
/// every command and queue: not for each frame of a picture.
pub fn verdicts(session: &Session) -> Vec<Verdict> {
    verdicts_at(session, session.world().now_ms())
}

/// The same for somebody who stands at `now_ms`, in ms, behind the last event: what stands still stands
/// until then.
pub fn verdicts_at(session: &Session, now_ms: Ms) -> Vec<Verdict> {
    let now_ms = now_ms.max(session.world().now_ms());
    let promises = Promises::of(session);
    let groups = (0..session.world().shared.names.groups.len() as u16).map(GroupId);
    let mut verdicts = vec![verdict((session, now_ms), &promises, Guarantee::OrderStored, None)];
    for group in groups {
        let own = Guarantee::ALL.into_iter().filter(|g| !g.is_of_topic());
        verdicts.extend(own.map(|of| verdict((session, now_ms), &promises, of, Some(group))));
    }
    verdicts
}

/// What became of one guarantee.
fn verdict(
    (session, now_ms): (&Session, Ms),
    promises: &Promises<'_>,
    guarantee: Guarantee,
    group: Option<GroupId>,
) -> Verdict {
    let watched = session.watch();
    let breaches: Vec<Breach> = match guarantee {
        Guarantee::OrderHandled | Guarantee::OneOwner => of_checks(session, guarantee, group),
        _ => watched.breaches(guarantee, group).copied().collect(),
    };
    let (mut duplicates, mut first_again, mut longest) = (Duplicates::default(), None, None);
    match (guarantee, group) {
        (Guarantee::AtLeastOnce, Some(group)) => {
            duplicates = watched.duplicates(group);
            first_again = watched.first_duplicate(group);
        }
        (Guarantee::Progress, Some(group)) => {
            let world = session.world();
            let first = |queue| crate::explain::first_unfinished(world, group, queue);
            longest = watched.longest(group, now_ms, first);
        }
        _ => {}
    }
    Verdict {
        guarantee,
        group,
        promise: promises.promise(guarantee, group),
        breaches: breaches.len() as u32,
        first: breaches.first().copied(),
        duplicates,
        first_again,
        longest,
    }
}

/// Breaches that the checks found.
fn of_checks(session: &Session, guarantee: Guarantee, group: Option<GroupId>) -> Vec<Breach> {
    let found = session.violations().iter().filter_map(|v| of_check(session, v));
    found.filter(|b| b.guarantee == guarantee && (group.is_none() || b.group == group)).collect()
}

/// A violation that the checks found, as a breach of its guarantee.
pub fn of_check(session: &Session, violation: &Violation) -> Option<Breach> {
    let (guarantee, earlier, msg) = match violation.broken {
        ViolationKind::Order { earlier, later, .. } => {
            (Guarantee::OrderHandled, Some(earlier), later)
        }
        ViolationKind::TwoOwners { .. } => {
            let (_, msg) = second_call(session.recorded_facts(), violation)?;
            (Guarantee::OneOwner, None, msg)
        }
    };
    let Violation { at_ms, event, group, .. } = *violation;
    Some(Breach { guarantee, at_ms, event, group: Some(group), earlier, msg })
}
