//! One-line English descriptions of facts, for the command line.

mod clients;
mod pop;
mod store;

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId, ProducerId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::{Fact, FactRecord, StoredKind};
use lockstep_sim::world::World;

use crate::fact_text::store::failure;
use crate::syntax::value::write_time;

/// Formats a time with its unit.
pub(crate) fn time(at_ms: Ms) -> String {
    write_time(at_ms)
}

/// Returns the message that a fact is about.
pub(crate) fn message_of(fact: &Fact) -> Option<MsgId> {
    match *fact {
        Fact::MessageBuilt { msg, .. }
        | Fact::SendStarted { msg, .. }
        | Fact::SendCompleted { msg, .. }
        | Fact::SendFailed { msg, .. }
        | Fact::MessageStored { msg, .. }
        | Fact::MessageScheduled { msg, .. }
        | Fact::MessagePutBack { msg, .. }
        | Fact::HandlingStarted { msg, .. }
        | Fact::HandlingEnded { msg, .. }
        | Fact::MessageAcknowledged { msg, .. }
        | Fact::ResultDiscarded { msg, .. }
        | Fact::QueueSuspended { msg, .. }
        | Fact::SentBack { msg, .. }
        | Fact::SendBackFailed { msg, .. }
        | Fact::SentNowhere { msg, .. }
        | Fact::DeadLettered { msg, .. }
        | Fact::MessageDeleted { msg, .. }
        | Fact::MessageLost { msg, .. }
        | Fact::TransactionPrepared { msg, .. }
        | Fact::TransactionEnded { msg, .. }
        | Fact::TransactionChecked { msg, .. }
        | Fact::TransactionGivenUp { msg }
        | Fact::WheelGaveUp { msg, .. }
        | Fact::ConsumeTimedOut { msg, .. } => Some(msg),
        Fact::Pop(_) => lockstep_sim::protocol::participants::participants(fact).msg,
        _ => None,
    }
}

/// Describes a fact: `A2 handled by c1`.
pub fn describe_fact(fact: &Fact, world: &World) -> String {
    let formatter = FactFormatter { world };
    if let Fact::Pop(fact) = fact {
        let text =
            formatter.pop(fact).or_else(|| formatter.grpc(fact)).or_else(|| formatter.held(fact));
        return text.unwrap_or_else(|| format!("{fact:?}"));
    }
    formatter
        .message(fact)
        .or_else(|| formatter.handling(fact))
        .or_else(|| formatter.lock(fact))
        .or_else(|| formatter.pull(fact))
        .or_else(|| formatter.cluster(fact))
        .or_else(|| formatter.store(fact))
        .unwrap_or_else(|| formatter.other(fact))
}

/// Describes a fact with its time: `A2 handled by c1 at 4.8s`.
pub(crate) fn describe_with_time(record: &FactRecord, world: &World) -> String {
    format!("{} at {}", describe_fact(&record.fact, world), time(record.at_ms))
}

pub(crate) struct FactFormatter<'w> {
    pub(crate) world: &'w World,
}

impl FactFormatter<'_> {
    pub(crate) fn label(&self, msg: MsgId) -> String {
        self.world.shared.label(msg).to_string()
    }

    pub(crate) fn client(&self, client: ClientId) -> &str {
        &self.world.shared.names.clients[client.index()]
    }

    pub(crate) fn producer(&self, producer: ProducerId) -> &str {
        &self.world.shared.names.producers[producer.index()]
    }

    pub(crate) fn group(&self, group: GroupId) -> &str {
        &self.world.shared.names.groups[group.index()].name
    }

    pub(crate) fn queue(&self, queue: MessageQueue) -> String {
        let names = &self.world.shared.names;
        let topic = &names.topics[queue.topic.index()].name;
        match queue.broker {
            lockstep_sim::base::ids::BrokerId(0) => format!("{topic} q{}", queue.id),
            broker => format!("{topic} q{} on {}", queue.id, names.brokers[broker.index()]),
        }
    }

    /// Formats facts on the send path.
    fn message(&self, fact: &Fact) -> Option<String> {
        Some(match *fact {
            Fact::MessageBuilt { producer, msg } => {
                format!("{} submitted to {}", self.label(msg), self.producer(producer))
            }
            Fact::SendStarted { producer, msg, queue, attempt } => {
                let again =
                    if attempt > 1 { format!(", attempt {attempt}") } else { String::new() };
                format!(
                    "{} sent by {} to {}{again}",
                    self.label(msg),
                    self.producer(producer),
                    self.queue(queue)
                )
            }
            Fact::SendCompleted { producer, msg, .. } => {
                format!("{} sent successfully by {}", self.label(msg), self.producer(producer))
            }
            Fact::SendFailed { msg, reason, .. } => {
                format!("{} could not be sent ({})", self.label(msg), failure(reason))
            }
            Fact::MessageStored { msg, queue, offset, kind } => {
                let how = match kind {
                    StoredKind::Sent => "stored",
                    StoredKind::PutBack => "stored after its delay",
                    StoredKind::Retry => "stored for retry",
                    StoredKind::DeadLetter => "stored as a dead letter",
                    StoredKind::Committed => "stored after commit",
                };
                format!("{} {how} in {} at offset {offset}", self.label(msg), self.queue(queue))
            }
            Fact::MessageScheduled { msg, level, due_ms, dead_for: Some(_) } => {
                let due = time(due_ms);
                format!(
                    "{} scheduled at delay level {level} as a dead letter, due {due}",
                    self.label(msg)
                )
            }
            Fact::MessageScheduled { msg, level, due_ms, .. } => {
                format!(
                    "{} scheduled at delay level {level}, due {}",
                    self.label(msg),
                    time(due_ms)
                )
            }
            Fact::MessagePutBack { msg, level } => {
                format!("{} left delay level {level}", self.label(msg))
            }
            _ => return None,
        })
    }

    /// Formats listener calls and their results.
    fn handling(&self, fact: &Fact) -> Option<String> {
        Some(match *fact {
            Fact::HandlingStarted { client, msg, attempt, queue, .. } => {
                format!(
                    "{} delivered to {} from {} (attempt {attempt})",
                    self.label(msg),
                    self.client(client),
                    self.queue(queue)
                )
            }
            Fact::HandlingEnded { client, msg, outcome, .. } => {
                let how = match outcome {
                    Outcome::Success | Outcome::Commit => "processed",
                    Outcome::Later => "failed",
                    Outcome::Rollback => "failed (rollback)",
                    Outcome::Null => "failed (null)",
                    Outcome::Exception => "failed (exception)",
                };
                format!("{} {how} on {}", self.label(msg), self.client(client))
            }
            Fact::MessageAcknowledged { client, msg, .. } => {
                format!("{} acknowledged by {}", self.label(msg), self.client(client))
            }
            Fact::ResultDiscarded { client, msg, .. } => {
                format!("result of {} for {} discarded", self.client(client), self.label(msg))
            }
            Fact::QueueSuspended { client, queue, msg, failures, until_ms } => format!(
                "{} suspended by {} until {}: {} {}",
                self.queue(queue),
                self.client(client),
                time(until_ms),
                self.label(msg),
                match failures {
                    0 => "was rolled back".to_owned(),
                    1 => "failed once".to_owned(),
                    2 => "failed twice".to_owned(),
                    more => format!("failed {more} times"),
                }
            ),
            Fact::TaskYielded { client, queue } => {
                format!(
                    "{} yielded the consume thread for {}",
                    self.client(client),
                    self.queue(queue)
                )
            }
            Fact::SentBack { client, msg, level, reconsume_times } => format!(
                "{} sent back by {} at delay level {level} (reconsume times {reconsume_times})",
                self.label(msg),
                self.client(client)
            ),
            Fact::SendBackFailed { client, msg } => {
                format!("send-back of {} by {} failed", self.label(msg), self.client(client))
            }
            Fact::SentNowhere { group, msg } => {
                format!("{} discarded: {} has no retry queues", self.label(msg), self.group(group))
            }
            Fact::DeadLettered { group, msg, .. } => {
                format!("{} dead-lettered for {}", self.label(msg), self.group(group))
            }
            _ => return None,
        })
    }
}
