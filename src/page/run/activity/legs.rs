//! Classification of the legs and transfers of one instant, from their facts.

use lockstep_sim::base::ids::{ClientId, MessageQueue, Ms, ProducerId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::fact::{Fact, FactRecord, SendFailure};
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::world::World;
use lockstep_view::itinerary::Leg;

use super::Past;
use crate::base::message::is_failure;

/// How a message gets from the start of a leg to its end.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum LegKind {
    /// Only its state changes.
    Stationary,
    WithinConsumer,
    Travelling,
}

impl LegKind {
    /// `world` must contain the message of the leg.
    pub(crate) fn of(leg: &Leg, world: &World, facts: &[FactRecord]) -> Self {
        let Some(&FactRecord { fact, .. }) = facts.get(leg.fact as usize) else {
            return Self::Travelling;
        };

        if is_unanswered(fact) || is_in_sent_batch(world, fact) {
            Self::Stationary
        } else if stays_in_cache(world, fact) {
            Self::WithinConsumer
        } else {
            Self::Travelling
        }
    }
}

/// The move of a message between a queue and a consumer.
pub(crate) struct Transfer {
    pub client: ClientId,
    pub queue: MessageQueue,
}

impl<'a> Past<'a> {
    /// Iterates over the facts that are still to come in the millisecond `now_ms`.
    fn upcoming(self, now_ms: Ms) -> impl Iterator<Item = Fact> + 'a {
        let later = self.facts[self.count..].iter();
        later.take_while(move |record| record.at_ms == now_ms).map(|record| record.fact)
    }

    /// Returns the number of a producer's sends that have yet to fail in the millisecond `now_ms`.
    pub(crate) fn upcoming_failures(self, of: ProducerId, now_ms: Ms) -> usize {
        self.upcoming(now_ms)
            .filter(|fact| matches!(fact, Fact::SendFailed { producer, .. } if *producer == of))
            .count()
    }

    /// Iterates over the transfers that are still to come in the millisecond `now_ms`.
    pub(crate) fn upcoming_transfers(self, now_ms: Ms) -> impl Iterator<Item = Transfer> + 'a {
        self.upcoming(now_ms).filter_map(|fact| match fact {
            Fact::HandlingStarted { client, queue, .. }
            | Fact::Pop(PopFact::Received { client, queue, .. })
            | Fact::HandlingEnded { client, queue, .. } => Some(Transfer { client, queue }),
            _ => None,
        })
    }

    /// Returns the past up to the end of a millisecond.
    pub(crate) fn through(self, now_ms: Ms) -> Self {
        Self { count: self.facts.partition_point(|record| record.at_ms <= now_ms), ..self }
    }

    /// Whether a leg ends with a new record in a commit log.
    pub(crate) fn appends_record(self, leg: &Leg) -> bool {
        appends_record(self.record(leg.fact).fact)
    }
}

pub(super) fn appends_record(fact: Fact) -> bool {
    matches!(
        fact,
        Fact::MessageStored { .. }
            | Fact::MessageScheduled { .. }
            | Fact::TransactionPrepared { .. }
            | Fact::DeadLettered { .. }
    )
}

/// Whether a send failed without a response, so that nothing returns to its producer.
fn is_unanswered(fact: Fact) -> bool {
    matches!(fact, Fact::SendFailed { reason: SendFailure::TimedOut { .. }, .. })
}

/// Whether a message is first seen at its proxy. It left a gRPC producer with the first of its batch.
fn is_in_sent_batch(world: &World, fact: Fact) -> bool {
    let Fact::SendStarted { producer, .. } = fact else { return false };
    world.producers.get(producer.index()).is_some_and(|own| own.is_grpc(&world.shared))
}

/// Whether the leg that a fact ends stays within its consumer. An orderly listener retries the copy
/// in its cache, and a discarded result reaches no broker.
fn stays_in_cache(world: &World, fact: Fact) -> bool {
    match fact {
        Fact::HandlingEnded { outcome, .. } => is_failure(outcome),
        Fact::QueueSuspended { .. } | Fact::ResultDiscarded { .. } => true,
        Fact::HandlingStarted { client, queue, attempt: 2.., .. } => {
            let consumer = world.clients.get(client.index()).and_then(Process::classic);
            consumer.is_some_and(|own| own.listener == ListenerKind::Orderly)
                && world.shared.names.topics[queue.topic.index()].usage == TopicUse::User
        }
        _ => false,
    }
}
