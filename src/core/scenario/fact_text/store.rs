//! English text for facts about brokers, routes, clocks, subscriptions, offset resets, retention
//! and transactions.

use lockstep_sim::base::ids::BrokerId;
use lockstep_sim::protocol::fact::{
    BrokerStop, Decision, DeleteReason, Fact, FilterSide, PullRefusal, ResetHow, RouteLoss,
    SendFailure, TypeCheck,
};

use super::{time, FactFormatter};

/// Formats the reason for a failed send.
pub(super) fn failure(reason: SendFailure) -> String {
    let words = match reason {
        SendFailure::SelectorThrew => "the selector threw an exception",
        SendFailure::TimedOut => "request timed out",
        SendFailure::IllegalQueueId => "illegal queue id",
        SendFailure::NoWritableQueue => "no writable queue",
        SendFailure::TimerIllegal => "delivery time too far in the future",
        SendFailure::BrokerUnknown => "no route has the broker's address",
        SendFailure::ConnectionFailed => "the broker or proxy cannot be reached",
        SendFailure::DiskFull => "the broker's disk is full, code 14",
        SendFailure::GroupWithDelay => {
            "a message group is not allowed on a scheduled or transactional message"
        }
        SendFailure::TypeConflict { expected, actual, by } => {
            let expected = expected.map_or("UNSPECIFIED", crate::print::topic_type);
            let actual = crate::print::topic_type(actual);
            let by = match by {
                TypeCheck::Sdk => "the client SDK",
                TypeCheck::Proxy => "the proxy, code 40014",
                TypeCheck::RemotingProxy => "the proxy, code 13",
            };
            return format!("topic type {expected}, message type {actual}, rejected by {by}");
        }
        SendFailure::Grpc(code) => {
            let (number, name) = code.named();
            return format!("{number} {name}");
        }
    };
    words.to_owned()
}

impl FactFormatter<'_> {
    pub(super) fn broker(&self, broker: BrokerId) -> &str {
        &self.world.shared.names.brokers[broker.index()]
    }

    /// Formats broker, route, clock and subscription facts.
    pub(super) fn cluster(&self, fact: &Fact) -> Option<String> {
        let party = |party| self.world.shared.names.party_name(party);
        Some(match *fact {
            Fact::BrokerStopped { broker, how } => {
                let how = match how {
                    BrokerStop::Clean => "stopped",
                    BrokerStop::Crash => "crashed",
                    BrokerStop::PowerLoss => "lost power",
                };
                format!("{} {how}", self.broker(broker))
            }
            Fact::BrokerStarted { broker } => format!("{} started", self.broker(broker)),
            Fact::BrokerRegistered { broker } => {
                format!("{} added to the topic routes", self.broker(broker))
            }
            Fact::BrokerUnregistered { broker, reason } => {
                let why = match reason {
                    RouteLoss::Unregistered => "unregistered",
                    RouteLoss::ConnectionClosed => "its connection closed",
                    RouteLoss::Silent => "heartbeat timeout",
                };
                format!("{} removed from the topic routes ({why})", self.broker(broker))
            }
            Fact::RouteChanged { party: who, topic, queues } => {
                let topic = &self.world.shared.names.topics[topic.index()].name;
                format!("{} fetched a new route for {topic}: {queues} queues", party(who))
            }
            Fact::ClockJumped { party: who, ahead_ms } => match ahead_ms {
                0 => format!("clock of {} corrected", party(who)),
                ms if ms > 0 => format!("clock of {} set {} ahead", party(who), time(ms)),
                ms => format!("clock of {} set {} behind", party(who), time(-ms)),
            },
            Fact::SubscriptionReplaced { broker, group, client, added, removed } => format!(
                "{} replaced the subscription of {} at {} ({added} added or changed, {removed} removed)",
                self.client(client),
                self.group(group),
                self.broker(broker)
            ),
            Fact::PullRefused { client, queue, reason } => {
                let why = match reason {
                    PullRefusal::SubscriptionMissing => "code 24, the consumer group has no subscription",
                    PullRefusal::SubscriptionNotLatest => "code 25, the subscription on the broker is outdated",
                    PullRefusal::QueueId => "the queue cannot be read",
                };
                format!("pull request from {} for {} rejected ({why})", self.client(client), self.queue(queue))
            }
            Fact::MessagesFiltered { client, queue, offset, count, by } => {
                let by = match by {
                    FilterSide::Broker => "the broker",
                    FilterSide::Client => "the client",
                };
                format!(
                    "{by} filtered out {count} in {} from offset {offset} for {}",
                    self.queue(queue),
                    self.client(client)
                )
            }
            _ => return None,
        })
    }

    /// Formats offset reset, retention and transaction facts.
    pub(super) fn store(&self, fact: &Fact) -> Option<String> {
        Some(match *fact {
            Fact::OffsetReset { group, queue, offset, how } => {
                let how = match how {
                    ResetHow::Pending => "pending until the next pull or POP",
                    ResetHow::Clients => "sent to the consumers",
                    ResetHow::Direct => "applied immediately",
                };
                let (group, queue) = (self.group(group), self.queue(queue));
                format!("offset of {group} in {queue} reset to {offset} ({how})")
            }
            Fact::ResetConsumed { group, queue, offset } => {
                format!(
                    "{} resumed consuming {} at offset {offset}",
                    self.group(group),
                    self.queue(queue)
                )
            }
            Fact::OffsetUpdateIgnored { group, queue, offset } => format!(
                "offset {offset} of {} in {} ignored: a reset is pending",
                self.group(group),
                self.queue(queue)
            ),
            Fact::ResetReceived { client, topic, until_ms } => {
                let topic = &self.world.shared.names.topics[topic.index()].name;
                format!(
                    "{} cleared {topic} for an offset reset, suspended until {}",
                    self.client(client),
                    time(until_ms)
                )
            }
            Fact::MessageDeleted { msg, queue, offset } => {
                format!("{} deleted from {} at offset {offset}", self.label(msg), self.queue(queue))
            }
            Fact::MessageLost { msg, queue, offset } => format!(
                "{} lost from {} at offset {offset}: not flushed to disk",
                self.label(msg),
                self.queue(queue)
            ),
            Fact::SegmentDeleted { broker, messages, reason } => {
                let why = match reason {
                    DeleteReason::Expired => "expired",
                    DeleteReason::DiskFilling => "expired, and disk usage is high",
                    DeleteReason::DiskFull => "the disk is nearly full",
                };
                format!(
                    "{} deleted a CommitLog file with {messages} messages ({why})",
                    self.broker(broker)
                )
            }
            Fact::MinOffsetRaised { queue, min } => {
                format!("min offset of {} is {min}", self.queue(queue))
            }
            Fact::TransactionPrepared { msg, queue } => {
                format!("{} prepared for {}", self.label(msg), self.queue(queue))
            }
            Fact::TransactionEnded { msg, decision } => {
                let how = match decision {
                    Decision::Commit => "committed",
                    Decision::Rollback => "rolled back",
                    Decision::Unknown => "has an unknown transaction status",
                };
                format!("{} {how}", self.label(msg))
            }
            Fact::TransactionChecked { msg, count } => {
                format!("transaction of {} checked (check {count})", self.label(msg))
            }
            Fact::WheelGaveUp { msg, queue } => format!(
                "{} lost: the timer wheel could not write it to {}",
                self.label(msg),
                self.queue(queue)
            ),
            Fact::TransactionGivenUp { msg } => {
                format!("half message {} discarded: check limit reached", self.label(msg))
            }
            Fact::ConsumeTimedOut { client, queue, msg, .. } => format!(
                "{} held {} from {} longer than consumeTimeout",
                self.client(client),
                self.label(msg),
                self.queue(queue)
            ),
            _ => return None,
        })
    }
}
