//! Traces a transaction's commit or rollback decision on its way to the broker.

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{BrokerId, Ms, MsgId, Party};
use lockstep_sim::nodes::broker::Broker;
use lockstep_sim::protocol::fact::{Decision, Fact};
use lockstep_sim::protocol::pop::PopFact;

use super::{Run, faults};

/// The reason why a transaction decision had no effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Undone {
    /// Its packet was lost.
    Lost {
        /// Sender of the packet.
        from: Party,
        /// Recipient of the packet.
        to: Party,
    },
    /// It arrived after the producer's proxy had forgotten the location of the half message.
    Forgotten {
        /// The proxy.
        proxy: lockstep_sim::base::ids::ProxyId,
    },
    /// The broker could not write it because its disk was full.
    NotWritten {
        /// The broker.
        broker: BrokerId,
    },
    /// The broker's disk is currently full, so neither commits nor checks can succeed.
    Full {
        /// The broker.
        broker: BrokerId,
    },
}

/// A transaction decision that had no effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct IneffectiveDecision {
    /// The reason.
    pub(crate) why: Undone,
    /// Index of the fact that shows it.
    pub(crate) fact: u32,
}

/// Returns the last decision on a half message that had no effect.
pub(crate) fn ineffective_decision(run: &Run<'_>, msg: MsgId) -> Option<IneffectiveDecision> {
    let of_message = run.fact_index.newest_of(msg, run.facts.len()).find_map(|fact| {
        let why = match run.facts.get(fact as usize)?.fact {
            Fact::Pop(PopFact::TransactionUnknown { proxy, .. }) => Undone::Forgotten { proxy },
            Fact::TransactionEnded { decision: Decision::Commit | Decision::Rollback, .. } => {
                let why = unwritten(run, msg, fact).map(|broker| Undone::NotWritten { broker });
                return Some(why.map(|why| IneffectiveDecision { why, fact }));
            }
            _ => return None,
        };
        Some(Some(IneffectiveDecision { why, fact }))
    });
    of_message.flatten().into_iter().chain(lost_decision(run, msg)).max_by_key(|one| one.fact)
}

/// Returns the broker whose full disk kept it from writing the decision at `fact`.
pub(super) fn unwritten(run: &Run<'_>, msg: MsgId, fact: u32) -> Option<BrokerId> {
    let (ended, broker) = (run.facts.get(fact as usize)?, half_at(run, msg)?);
    let is_unwritten = match ended.fact {
        // A commit stores the message in the same event, unless the broker rejects writes.
        Fact::TransactionEnded { decision: Decision::Commit, .. } => {
            let mut stores = run.fact_index.places_of(msg, run.facts.len());
            !stores.any(|index| run.facts[index as usize].event == ended.event)
        }
        _ => {
            faults::disks(run, broker).iter().any(|disk| disk.overlaps((ended.at_ms, ended.at_ms)))
        }
    };
    is_unwritten.then_some(broker)
}

/// Returns the obstacle to deciding an open half message: a full disk, or a decision that had no
/// effect.
pub(crate) fn in_the_way(run: &Run<'_>, msg: MsgId, broker: &Broker) -> Option<Undone> {
    match broker.refuses_writes() {
        true => Some(Undone::Full { broker: broker.id }),
        false => {
            ineffective_decision(run, msg).map(|ineffective_decision| ineffective_decision.why)
        }
    }
}

/// Returns the broker that stores a half message.
pub(super) fn half_at(run: &Run<'_>, msg: MsgId) -> Option<BrokerId> {
    run.fact_index.newest_of(msg, run.facts.len()).find_map(|fact| {
        match run.facts.get(fact as usize)?.fact {
            Fact::TransactionPrepared { queue, .. } => Some(queue.broker),
            _ => None,
        }
    })
}

/// Returns the latest packet loss that prevented a decision from reaching the broker, at the end of
/// the local transaction or during a check.
pub(crate) fn lost_decision(run: &Run<'_>, msg: MsgId) -> Option<IneffectiveDecision> {
    let way = faults::send_path_of(run, msg);
    let latency_ms = run.world.shared.net.latency_ms;
    let lost = decided(run, msg).into_iter().rev().find_map(|(at_ms, hops)| {
        let from = run.facts.partition_point(|r| r.at_ms < at_ms);
        let mut later = (from..run.facts.len()).take_while(|i| {
            // The packet may have travelled some hops before it was lost.
            run.facts[*i].at_ms <= at_ms + hops * latency_ms
        });
        later.find_map(|index| match run.facts[index].fact {
            Fact::PacketLost { from, to } if way.contains(&from) && way.contains(&to) => {
                Some(IneffectiveDecision { why: Undone::Lost { from, to }, fact: index as u32 })
            }
            _ => None,
        })
    })?;
    // If a decision reached the broker afterwards, the loss is irrelevant.
    let reached = run.fact_index.newest_of(msg, run.facts.len()).any(|fact| {
        fact > lost.fact
            && run.facts.get(fact as usize).is_some_and(|r| {
                matches!(r.fact, Fact::TransactionEnded { decision, .. } if decision != Decision::Unknown)
            })
    });
    (!reached).then_some(lost)
}

/// Returns the start time and hop count of each exchange that carries a decision, oldest first: the
/// end of the local transaction, and each check that is answered with commit or rollback.
fn decided(run: &Run<'_>, msg: MsgId) -> Vec<(Ms, Ms)> {
    let producer = run.world.producers.get(run.world.shared.message(msg).producer.index());
    let own = producer.and_then(|p| p.transactions.iter().find(|own| own.msg == msg));
    let Some(script) = own.map(|own| &own.script) else { return Vec::new() };
    let answer = |count: u8| {
        let answers = &script.checks;
        let answer = answers.get(usize::from(count.max(1)) - 1).or(answers.last());
        answer.copied().unwrap_or(Decision::Unknown)
    };
    let list = run.fact_index.message(msg, run.facts.len());
    let records = list.iter().filter_map(|index| run.facts.get(*index as usize));
    let all = records.filter_map(|record| match record.fact {
        Fact::SendCompleted { .. } => Some((script.decision, record.at_ms + script.after_ms, 1)),
        // The check has to reach the producer before its answer travels back.
        Fact::TransactionChecked { count, .. } => Some((answer(count), record.at_ms, 4)),
        _ => None,
    });
    let mut all: Vec<(Ms, Ms)> = all
        .filter(|(decision, ..)| *decision != Decision::Unknown)
        .map(|(_, at_ms, hops)| (at_ms, hops))
        .collect();
    all.order();
    all
}
