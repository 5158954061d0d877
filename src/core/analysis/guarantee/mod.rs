//! Status of the named guarantees, monitored fact by fact and available at any time.
//!
//! [`lockstep_sim::monitor::invariants`] stops a run at the first message processed out of storage
//! order and at the second owner of a queue. This module also reports the stage at which order was
//! lost (storage, delivery, acknowledgement), lost messages and redeliveries. A guarantee that the
//! configuration does not provide is reported as such, with the missing precondition.

mod preconditions;

use lockstep_sim::base::ids::{GroupId, Ms};
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::monitor::invariants::{Violation, ViolationKind, second_call};
use lockstep_sim::monitor::tracker::{Block, Breach, Duplicates};
use lockstep_sim::session::Session;
pub use preconditions::{Promise, can_await_termination};

pub use crate::conditions::Missing;
use crate::conditions::{Scope, Table};

/// The status of one guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// The guarantee.
    pub guarantee: Guarantee,
    /// Consumer group; `None` for the send path.
    pub group: Option<GroupId>,
    /// Whether the configuration provides the guarantee.
    pub promise: Promise,
    /// Number of violations.
    pub breaches: u32,
    /// The first violation.
    pub first: Option<Breach>,
    /// Redeliveries, for the at-least-once guarantee.
    pub duplicates: Duplicates,
    /// The first redelivery.
    pub first_again: Option<Breach>,
    /// The longest stall of a queue, for the progress guarantee.
    pub longest: Option<Block>,
}

impl Verdict {
    /// Whether the configuration provides the guarantee and it was violated anyway.
    pub fn is_violated(&self) -> bool {
        self.promise == Promise::Given && self.breaches > 0
    }
}

/// Returns the status of all guarantees at a session's current event. This scans every fact and
/// message, so do not call it on every frame.
pub fn verdicts(session: &Session) -> Vec<Verdict> {
    verdicts_at(session, session.world().now_ms())
}

/// Like [`verdicts`], at a time `now_ms` (in ms) after the last event. Ongoing stalls are measured
/// up to that time.
pub fn verdicts_at(session: &Session, now_ms: Ms) -> Vec<Verdict> {
    let now_ms = now_ms.max(session.world().now_ms());
    let table = Table::of(session);
    let run = (session, now_ms);

    let mut verdicts =
        vec![verdict(run, Guarantee::OrderStored, None, table.missing_for_storage())];
    for group in (0..session.world().shared.names.groups.len() as u16).map(GroupId) {
        let order = table.conditions(group, &Scope::Run);
        for guarantee in Guarantee::ALL.into_iter().filter(|one| !one.is_of_topic()) {
            let missing = preconditions::missing(session, guarantee, group, &order);
            verdicts.push(verdict(run, guarantee, Some(group), missing));
        }
    }
    verdicts
}

/// Returns the status of one guarantee.
fn verdict(
    (session, now_ms): (&Session, Ms),
    guarantee: Guarantee,
    group: Option<GroupId>,
    missing: Option<Missing>,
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
            let first = |queue| crate::status::first_unfinished(world, group, queue);
            longest = watched.longest(group, now_ms, first);
        }
        _ => {}
    }
    Verdict {
        guarantee,
        group,
        promise: Promise::unless(missing),
        breaches: breaches.len() as u32,
        first: breaches.first().copied(),
        duplicates,
        first_again,
        longest,
    }
}

/// Returns the violations of a guarantee that the invariant checks found.
fn of_checks(session: &Session, guarantee: Guarantee, group: Option<GroupId>) -> Vec<Breach> {
    let found = session.violations().iter().filter_map(|v| of_check(session, v));
    found.filter(|b| b.guarantee == guarantee && (group.is_none() || b.group == group)).collect()
}

/// Converts an invariant violation into a [`Breach`] of the corresponding guarantee.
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
