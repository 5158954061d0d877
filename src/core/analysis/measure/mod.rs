//! The measurement of a run: its symptoms, without regard to their causes. The summary counts them
//! and the diagnosis explains them.
//!
//! Each symptom has one definition. Duplicates, losses and dead letters are the entries of
//! [`lockstep_sim::processed`]; reordering and two owners are the violations that the simulation's
//! monitors record; stalls are those of the processed queues, as `stalls.rs` selects them.

mod account;
mod backlog;
mod broadcasting;
mod broker_lag;
mod crash_loops;
mod delays;
mod history;
mod idle_queues;
mod lag;
mod occurrence;
mod order;
mod outcomes;
mod periods;
mod scan;
mod stalls;
mod throughput;
mod transactions;
mod unfinished;
mod waits;

use std::collections::{BTreeMap, BTreeSet};

pub use account::Account;
pub(crate) use account::Unstored;
pub use backlog::Backlog;
pub(crate) use broker_lag::{BrokerLag, broker_lags};
pub(crate) use history::{Call, History, Observer};
pub(crate) use idle_queues::Stall;
pub(crate) use lag::Lag;
pub(crate) use lag::Proof;
use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{GroupId, Ms, MsgId};
use lockstep_sim::processed::{Processed, Tally};
use lockstep_sim::session::Session;
pub(crate) use occurrence::{Detail, Occurrence};
pub use occurrence::{Observation, SymptomKind};
pub(crate) use outcomes::{is_destroyed, is_obstacle};
pub(crate) use periods::Period;
pub(crate) use scan::{Scan, Work, thread_count};
pub use stalls::is_blocking;
pub(crate) use stalls::{POISON, later_messages};
pub(crate) use throughput::MAX_LOAD;
pub use throughput::{Bottleneck, Throughput};
pub(crate) use transactions::mismatched_transactions;
pub(crate) use unfinished::{blocks_queue, is_retrying};
pub use waits::{WaitKind, Waits};

use crate::index::FactIndex;
use crate::status::Run;
pub(crate) use lockstep_sim::processed::{LONG_STALL_MS, MIN_STALL_MS};

/// Everything that is measured in a run.
pub(crate) struct Measurement<'a> {
    pub session: &'a Session,
    pub observer: Observer<'a>,
    pub scan: Scan,
    pub tallies: Vec<Tally>,
    /// The symptoms, by kind and then by time.
    pub occurrences: Vec<Occurrence>,
    longest_stalls_ms: BTreeMap<idle_queues::Reader, Ms>,
}

impl<'a> Measurement<'a> {
    /// Measures a session up to `until_ms` (at least the time of its last event).
    pub(crate) fn of(session: &'a Session, index: &'a FactIndex, until_ms: Ms) -> Self {
        let run = Run::of(session, index);
        let observer = Observer::new(run, until_ms.max(run.now_ms()));
        let scan = Scan::of(&observer, session.violations());
        let processed = Processed::of(session);
        let tallies = Tally::all(&processed, run.world);

        let mut found = order::violations(&observer, session, &scan);
        order::drop_late_repeats(&processed, &tallies, &mut found);
        found.extend(outcomes::of_sends(&observer, &scan));
        for tally in &tallies {
            found.extend(outcomes::of_reader(&observer, tally));
            found.extend(order::undelivered(&observer, &scan, tally));
        }
        for (msg, group) in &scan.irregular {
            let history = observer.history(*msg, Some(*group));
            found.extend(stalls::blocking(&observer, &history));
            found.extend(outcomes::attempts(&observer, &history));
        }
        let (idle, mut longest_stalls_ms) = idle_queues::stalls(&observer, &processed);
        stalls::add_idle(&observer, &idle, &mut found);
        found.extend(unfinished::failing(&observer, &scan, &tallies, &found));
        for one in found.iter().filter(|one| one.is_stall()) {
            if let Some(group) = one.group {
                let longest_ms = longest_stalls_ms.entry((group, one.consumer)).or_default();
                *longest_ms = (*longest_ms).max(one.until_ms - one.from_ms);
            }
        }
        let mut measurement =
            Self { session, observer, scan, tallies, occurrences: found, longest_stalls_ms };
        let tallies = measurement.tallies.iter();
        let backlogs: Vec<_> =
            tallies.flat_map(|tally| lag::backlog(&measurement, tally, Proof::Growth)).collect();
        let found = &mut measurement.occurrences;
        found.extend(backlogs);
        found.order_by_key(|one| (one.kind, one.from_ms, one.msg));
        order::count(&measurement.observer, &measurement.tallies, found);

        // The messages of a batch block their queue together.
        let mut blocked = BTreeSet::new();
        found.retain(|one| match one.detail {
            Detail::Blocking { longest, .. } => {
                blocked.insert((one.group, longest.queue, one.from_ms, one.until_ms))
            }
            _ => true,
        });
        measurement
    }

    /// Adds a growing lag for each of these consumer groups that has none yet, by a weaker proof.
    pub(crate) fn with_overloads(mut self, groups: &BTreeSet<GroupId>, proof: Proof) -> Self {
        let lags = self.occurrences.iter().filter(|one| one.kind == SymptomKind::GrowingLag);
        let lagging: BTreeSet<GroupId> = lags.filter_map(|one| one.group).collect();

        let tallies = self
            .tallies
            .iter()
            .filter(|tally| groups.contains(&tally.group) && !lagging.contains(&tally.group));
        let added: Vec<_> = tallies.flat_map(|tally| lag::backlog(&self, tally, proof)).collect();
        self.occurrences.extend(added);
        self
    }

    /// Returns the longest stall of a tally's reader, however short.
    pub(crate) fn longest_stall_ms(&self, tally: &Tally) -> Ms {
        let of = |consumer| self.longest_stalls_ms.get(&(tally.group, consumer)).copied();
        of(None).max(of(tally.consumer)).unwrap_or(0)
    }

    /// Returns a consumer group's tally. Each broadcasting consumer does all the work, so the first
    /// stands for its group.
    pub(crate) fn first_tally(&self, group: GroupId) -> Option<&Tally> {
        self.tallies.iter().find(|tally| tally.group == group)
    }
}

/// Returns the symptoms that one message shows in its own facts, without measuring the whole run.
pub(crate) fn of_message(
    observer: &Observer<'_>,
    msg: MsgId,
    group: Option<GroupId>,
) -> Vec<Occurrence> {
    let history = observer.history(msg, group);
    let sending = [outcomes::refused(observer, &history), delays::mistimed(observer, &history)];
    let mut found: Vec<Occurrence> = sending.into_iter().flatten().collect();
    if let Some(group) = group {
        found.extend(outcomes::of_history(observer, &history, group));
        let stuck = broadcasting::stuck(observer, &history);
        found.extend(stuck.or_else(|| stalls::blocking(observer, &history)));
    }
    found.retain(|one| !one.is_minor);
    found
}
