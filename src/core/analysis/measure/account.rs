//! Accounts for every message: its one state for a consumer group at the end of the measured time.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Add;

use lockstep_sim::base::ids::{MsgId, TopicId};
use lockstep_sim::processed::{Mark, Tally};
use lockstep_sim::protocol::fact::{Decision, Fact};

use super::outcomes::is_destroyed;
use super::unfinished::is_in_flight;
use super::{Detail, Measurement, Occurrence};
use crate::status::{Reason, ownership};

/// The number of messages in each state. Every message that an application passed to a producer is
/// in exactly one, the first of this list that applies.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Account {
    /// A listener call succeeded.
    pub processed: u32,
    /// It was moved to the dead-letter queue.
    pub dead_lettered: u32,
    /// A broker accepted it, and then destroyed or discarded it.
    pub lost: u32,
    /// The consumer offset moved past it, or a broadcasting consumer missed it.
    pub skipped: u32,
    /// It is stored, and waits or is being processed.
    pub unfinished: u32,
    /// The send failed, and no broker accepted it.
    pub failed_to_send: u32,
    /// Its transaction was rolled back.
    pub rolled_back: u32,
    /// It has not reached its queue: it is being sent, is delayed, or awaits a transaction's result.
    pub pending: u32,
    /// The consumer group does not subscribe to it, or it expired before the group started.
    pub filtered: u32,
    /// None of these applies. This is a fault in Lockstep, and makes the run inconclusive.
    pub unaccounted: u32,
}

/// The states of the messages that never reached their queue, which all consumer groups share.
pub(crate) struct Unstored(BTreeMap<TopicId, Vec<(MsgId, Sending)>>);

#[derive(Clone, Copy)]
enum Sending {
    Failed,
    RolledBack,
    Pending,
}

impl Unstored {
    pub(crate) fn of(Measurement { observer, scan, .. }: &Measurement<'_>) -> Self {
        let shared = &observer.run.world.shared;
        let mut topics: BTreeMap<_, Vec<_>> = BTreeMap::new();
        let all = (0..shared.messages.len() as u32).map(MsgId);
        for msg in all.filter(|msg| scan.stored(*msg).is_none()) {
            let history = observer.history(msg, None);
            let has_failed = history.find(|fact| matches!(fact, Fact::SendFailed { .. })).is_some();
            let rollback = history.find(|fact| {
                matches!(fact, Fact::TransactionEnded { decision: Decision::Rollback, .. })
            });
            let state = if has_failed && history.accepted().is_none() {
                Sending::Failed
            } else if rollback.is_some() {
                Sending::RolledBack
            } else {
                Sending::Pending
            };
            topics.entry(shared.message(msg).topic).or_default().push((msg, state));
        }
        Self(topics)
    }

    /// Whether a reader has an unfinished or pending message that is not merely in flight.
    pub(crate) fn holds_up(&self, measurement: &Measurement<'_>, tally: &Tally) -> bool {
        let world = measurement.session.world();
        let read = self.0.iter().filter(|(topic, _)| ownership::reads(world, tally.group, **topic));
        let pending =
            read.flat_map(|(_, all)| all).filter(|(_, state)| matches!(state, Sending::Pending));

        let waiting = tally.waiting.iter().map(|(msg, _)| *msg);
        waiting
            .chain(pending.map(|(msg, _)| *msg))
            .any(|msg| !is_in_flight(measurement, msg, tally.group))
    }
}

impl Account {
    /// Accounts for the messages of a reader, whose occurrences are `own`.
    pub(crate) fn of(
        measurement: &Measurement<'_>,
        tally: &Tally,
        own: &[&Occurrence],
        unstored: &Unstored,
    ) -> Self {
        let world = measurement.session.world();
        let mut account = Self::default();
        let mut dead: BTreeSet<MsgId> =
            tally.marked(Mark::DeadLettered).map(|entry| entry.msg).collect();
        // Each missing message, and whether it was skipped. The tally may lack a lost half message.
        let mut missing: BTreeMap<MsgId, bool> =
            tally.marked(Mark::Missing).map(|entry| (entry.msg, false)).collect();
        missing.extend(own.iter().filter_map(|one| match one.detail {
            Detail::Unprocessed(Reason::Dead { .. }) => None,
            Detail::Unprocessed(_) | Detail::Missed if !one.is_ongoing => {
                let history = measurement.observer.history(one.msg, one.group);
                let is_passed = matches!(
                    one.detail,
                    Detail::Unprocessed(Reason::Passed { .. }) | Detail::Missed
                );
                Some((one.msg, is_passed && history.find(is_destroyed).is_none()))
            }
            _ => None,
        }));
        for entry in tally.processed() {
            account.processed += 1;
            dead.remove(&entry.msg);
            missing.remove(&entry.msg);
        }
        missing.retain(|msg, _| !dead.contains(msg));
        account.dead_lettered = dead.len() as u32;
        account.skipped = missing.values().filter(|is_skipped| **is_skipped).count() as u32;
        account.lost = missing.len() as u32 - account.skipped;
        let is_open = |msg: &MsgId| !missing.contains_key(msg) && !dead.contains(msg);
        account.unfinished = tally.waiting.iter().filter(|(msg, _)| is_open(msg)).count() as u32;
        let read = unstored.0.iter().filter(|(of, _)| ownership::reads(world, tally.group, **of));
        for (_, state) in read.flat_map(|(_, all)| all).filter(|(msg, _)| is_open(msg)) {
            match state {
                Sending::Failed => account.failed_to_send += 1,
                Sending::RolledBack => account.rolled_back += 1,
                Sending::Pending => account.pending += 1,
            }
        }

        let sent = world.shared.messages.len() as u32;
        if account.total() < sent {
            account.filtered = filtered(measurement, tally, is_open);
        }
        account.unaccounted = sent.saturating_sub(account.total());
        account
    }

    /// Iterates over the states, each with its stable name in JSON.
    pub fn states(&self) -> impl Iterator<Item = (&'static str, u32)> {
        [
            ("processed", self.processed),
            ("dead_lettered", self.dead_lettered),
            ("lost", self.lost),
            ("skipped", self.skipped),
            ("unfinished", self.unfinished),
            ("failed_to_send", self.failed_to_send),
            ("rolled_back", self.rolled_back),
            ("pending", self.pending),
            ("filtered", self.filtered),
            ("unaccounted", self.unaccounted),
        ]
        .into_iter()
    }

    /// Returns the number of messages in all states.
    pub fn total(&self) -> u32 {
        self.states().map(|(_, count)| count).sum()
    }
}

/// Counts the open messages that a reader does not subscribe to, or that expired before it started.
fn filtered(measurement: &Measurement<'_>, tally: &Tally, is_open: impl Fn(&MsgId) -> bool) -> u32 {
    let world = measurement.session.world();
    let mut is_tallied = vec![false; world.shared.messages.len()];
    let waiting = tally.waiting.iter().map(|(msg, _)| *msg);
    for msg in tally.processed().map(|entry| entry.msg).chain(waiting) {
        is_tallied[msg.index()] = true;
    }

    let is_filtered = |msg: &MsgId| {
        let message = world.shared.message(*msg);
        if measurement.scan.stored(*msg).is_none() {
            return !ownership::reads(world, tally.group, message.topic);
        }
        !tally.subscribes_to(message.topic, message.tag)
            || measurement.observer.history(*msg, None).find(is_destroyed).is_some()
    };
    let all = (0..is_tallied.len() as u32).map(MsgId);
    all.filter(|msg| !is_tallied[msg.index()] && is_open(msg) && is_filtered(msg)).count() as u32
}

impl Add for Account {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self {
            processed: self.processed + other.processed,
            dead_lettered: self.dead_lettered + other.dead_lettered,
            lost: self.lost + other.lost,
            skipped: self.skipped + other.skipped,
            unfinished: self.unfinished + other.unfinished,
            failed_to_send: self.failed_to_send + other.failed_to_send,
            rolled_back: self.rolled_back + other.rolled_back,
            pending: self.pending + other.pending,
            filtered: self.filtered + other.filtered,
            unaccounted: self.unaccounted + other.unaccounted,
        }
    }
}
