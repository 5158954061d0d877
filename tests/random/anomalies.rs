//! The part of the shadow model that records duplicates, losses and reorderings, and the check that
//! the diagnosis reports each of them.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_analysis::diagnose::{Diagnosis, SymptomKind};
use lockstep_sim::base::ids::{ClientId, GroupId, MsgId, SeriesId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopFact;

/// Something that an application would notice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Anomaly {
    /// Two listener calls for the message succeeded.
    Duplicate,
    /// The message was stored, but neither processed nor dead-lettered when the run came to rest.
    Loss,
    /// A message of the same message group that was stored later was started first.
    Reordering,
}

#[derive(Default)]
pub(super) struct Anomalies {
    found: BTreeSet<(Anomaly, GroupId, MsgId)>,
    /// The position of each message in storage order.
    ranks: BTreeMap<MsgId, usize>,
    started: BTreeSet<(GroupId, MsgId)>,
    highest_started: BTreeMap<(GroupId, SeriesId), usize>,
    processed: BTreeSet<(GroupId, MsgId)>,
    /// POP deliveries to a consumer, less its successful calls.
    unprocessed: BTreeMap<(ClientId, MsgId), i32>,
    dead: BTreeSet<(GroupId, MsgId)>,
    /// Groups whose offsets were reset, which changes their order on request.
    reset: BTreeSet<GroupId>,
}

impl Anomalies {
    pub(super) fn observe(
        &mut self,
        fact: &Fact,
        group: impl Fn(ClientId) -> GroupId,
        series: impl Fn(MsgId) -> SeriesId,
    ) {
        match *fact {
            Fact::MessageStored { msg, .. } => {
                let rank = self.ranks.len();
                self.ranks.entry(msg).or_insert(rank);
            }
            Fact::HandlingStarted { client, msg, .. } => {
                let (group, rank) = (group(client), self.ranks[&msg]);
                let is_first = self.started.insert((group, msg));
                let highest = self.highest_started.entry((group, series(msg))).or_insert(rank);
                let is_exempt = self.reset.contains(&group) || self.dead.contains(&(group, msg));
                if is_first && rank < *highest && !is_exempt {
                    self.found.insert((Anomaly::Reordering, group, msg));
                }
                *highest = rank.max(*highest);
            }
            Fact::HandlingEnded { client, msg, outcome: Outcome::Success, .. } => {
                // An application that acknowledges one delivery twice has processed it once.
                if self.unprocessed.get_mut(&(client, msg)).is_some_and(|receipts| {
                    *receipts -= 1;
                    *receipts < 0 && self.processed.contains(&(group(client), msg))
                }) {
                    return;
                }
                let group = group(client);
                let is_first = self.processed.insert((group, msg));
                self.found.extend((!is_first).then_some((Anomaly::Duplicate, group, msg)));
            }
            Fact::DeadLettered { group, msg, .. }
            | Fact::MessageScheduled { msg, dead_for: Some(group), .. } => {
                self.dead.insert((group, msg));
            }
            Fact::Pop(PopFact::Received { client, msg, .. }) => {
                let receipts = self.unprocessed.entry((client, msg)).or_default();
                *receipts = 0.max(*receipts) + 1;
            }
            Fact::OffsetReset { group, .. } => drop(self.reset.insert(group)),
            _ => {}
        }
    }

    /// Returns the anomalies of a run with `groups` consumer groups that has come to rest.
    pub(super) fn at_rest(mut self, groups: usize) -> BTreeSet<(Anomaly, GroupId, MsgId)> {
        for group in (0..groups as u16).map(GroupId) {
            let is_settled = |key| self.processed.contains(&key) || self.dead.contains(&key);
            let lost = self.ranks.keys().filter(|msg| !is_settled((group, **msg)));
            self.found.extend(lost.map(|msg| (Anomaly::Loss, group, *msg)));
        }
        self.found
    }
}

/// Whether a diagnosis reports an anomaly of this consumer group and message.
pub(super) fn is_reported(
    diagnosis: &Diagnosis,
    (anomaly, group, msg): (Anomaly, GroupId, MsgId),
) -> bool {
    let kinds: &[SymptomKind] = match anomaly {
        Anomaly::Duplicate => &[SymptomKind::Duplicated],
        Anomaly::Loss => &[SymptomKind::Lost, SymptomKind::NeverDelivered],
        Anomaly::Reordering => &[SymptomKind::Reordered],
    };
    diagnosis.symptoms().any(|one| {
        // A reordering is reported for the oldest unfinished message, which may be another one.
        let names_it = anomaly == Anomaly::Reordering || one.messages.contains(&msg);
        kinds.contains(&one.kind) && one.group == Some(group) && names_it
    })
}
