//! The past of a consumer and of its queues.

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::{Fact, FilterSide};
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::protocol::pop_packet::GrpcCode;
use lockstep_sim::world::World;
use lockstep_view::pool::{Pool, pools};

use super::{Key, Past};

/// A broker's refusal of a queue lock.
#[derive(Clone, Copy)]
pub(crate) struct LockRefusal {
    pub owner: ClientId,
    /// Whether the consumer has started no rebalance since.
    pub is_of_latest_rebalance: bool,
    /// Whether a whole rebalance has passed since, without another answer for this queue.
    pub is_outdated: bool,
}

/// Finished work that the broker does not count.
#[derive(Clone, Copy)]
pub(crate) enum Incident {
    ResultDiscarded { msg: MsgId, queue: MessageQueue },
    AckRejected { msg: MsgId, code: GrpcCode },
}

/// Something that happened to one queue in one consumer.
#[derive(Clone, Copy)]
pub(crate) enum QueueEvent {
    /// The consumer took the queue at an offset. Its first pull may use another.
    Added {
        offset: u32,
        first_pull: Option<u32>,
    },
    OffsetCorrected {
        offset: u32,
        corrected: u32,
    },
    Filtered {
        count: u16,
        by: FilterSide,
    },
    CallStarted,
    CallEnded {
        msg: MsgId,
        outcome: Outcome,
        is_batch: bool,
    },
    Acknowledged {
        msg: MsgId,
    },
    Renewed {
        msg: MsgId,
        times: u16,
    },
    AckRejected {
        msg: MsgId,
        code: GrpcCode,
    },
}

impl<'a> Past<'a> {
    /// Returns the latest answer to a consumer's requests for a lock, if that is a refusal.
    pub(crate) fn lock_refusal(self, client: ClientId, queue: MessageQueue) -> Option<LockRefusal> {
        let index = *self.list(Key::LockAnswers(client, queue)).last()?;
        let Fact::LockRefused { owner, .. } = self.record(index).fact else { return None };

        let mut later = self.after(Key::Rebalances(client), index);
        let has_started = later.any(|fact| matches!(fact, Fact::RebalanceStarted { .. }));
        let has_finished = later.next().is_some();
        Some(LockRefusal { owner, is_of_latest_rebalance: !has_started, is_outdated: has_finished })
    }

    /// Returns a consumer's latest incident, until it gets its next message.
    pub(crate) fn incident(self, client: ClientId) -> Option<Incident> {
        let index = *self.list(Key::Incidents(client)).last()?;

        let calls = self.after(Key::Calls(client), index);
        let mut later = calls.chain(self.after(Key::Receives(client), index));
        if later.any(|fact| {
            matches!(fact, Fact::HandlingStarted { .. } | Fact::Pop(PopFact::Received { .. }))
        }) {
            return None;
        }

        match self.record(index).fact {
            Fact::ResultDiscarded { msg, queue, .. } => {
                Some(Incident::ResultDiscarded { msg, queue })
            }
            Fact::Pop(PopFact::ActFailed { msg, code, .. }) => {
                Some(Incident::AckRejected { msg, code: code? })
            }
            _ => None,
        }
    }

    /// Whether a consumer's latest receive call returned no messages; `None` before the first returns.
    pub(crate) fn was_receive_empty(self, client: ClientId) -> Option<bool> {
        let latest = self.newest(Key::Receives(client)).next()?;
        Some(matches!(latest.fact, Fact::Pop(PopFact::ReceivedNothing { .. })))
    }

    /// Returns the message of a consumer's running call, and the time since the previous call ended.
    pub(crate) fn pause_before_call(self, client: ClientId) -> Option<(MsgId, Ms)> {
        let mut calls = self.newest(Key::Calls(client));
        let latest = calls.next()?;
        let previous = calls.next()?;

        match (previous.fact, latest.fact) {
            (Fact::HandlingEnded { .. }, Fact::HandlingStarted { msg, .. }) => {
                Some((msg, latest.at_ms - previous.at_ms))
            }
            _ => None,
        }
    }

    /// Returns a consumer group's work that outlives its acknowledgement.
    pub(crate) fn pools(self, world: &World, group: GroupId, now_ms: Ms) -> Vec<Pool> {
        pools(&self.facts[..self.count], world, group, now_ms)
    }

    /// Iterates over the events of a queue in a consumer, newest first.
    pub(crate) fn queue_events(
        self,
        client: ClientId,
        queue: MessageQueue,
    ) -> impl Iterator<Item = QueueEvent> + 'a {
        let list = self.list(Key::QueueEvents(client, queue));
        list.iter().rev().filter_map(move |index| self.queue_event(*index))
    }

    /// Returns the offset that the broker rejected and its correction, until the consumer takes the
    /// queue again.
    pub(crate) fn offset_correction(
        self,
        client: ClientId,
        queue: MessageQueue,
    ) -> Option<(u32, u32)> {
        match self.newest(Key::Positions(client, queue)).next()?.fact {
            Fact::OffsetCorrected { offset, corrected, .. } => Some((offset, corrected)),
            _ => None,
        }
    }

    /// Returns the target of a consumer group's latest offset reset.
    pub(crate) fn reset_offset(self, group: GroupId, queue: MessageQueue) -> Option<u32> {
        match self.newest(Key::Resets(group, queue)).next()?.fact {
            Fact::OffsetReset { offset, .. } => Some(offset),
            _ => None,
        }
    }

    /// Whether a consumer's own tag filter has discarded messages of a pull at or before an offset.
    pub(crate) fn has_client_filtered(self, queue: MessageQueue, until_offset: i64) -> bool {
        let pulls = self.list(Key::FilteredByClient(queue)).iter();
        let mut offsets = pulls.filter_map(|index| pull_offset(self.record(*index).fact));
        offsets.any(|offset| i64::from(offset) <= until_offset)
    }

    fn queue_event(self, index: u32) -> Option<QueueEvent> {
        let record = self.record(index);

        Some(match record.fact {
            Fact::QueueAdded { client, queue, offset } => {
                let first_pull = self.after(Key::Pulls(client, queue), index).find_map(pull_offset);
                QueueEvent::Added { offset, first_pull }
            }
            Fact::OffsetCorrected { offset, corrected, .. } => {
                QueueEvent::OffsetCorrected { offset, corrected }
            }
            Fact::MessagesFiltered { count, by, .. } => QueueEvent::Filtered { count, by },
            Fact::HandlingStarted { .. } => QueueEvent::CallStarted,
            Fact::HandlingEnded { msg, outcome, .. } => {
                // A batch has one result, and one fact for each of its messages.
                let earlier = self.facts[..index as usize].iter().rev();
                let mut of_event = earlier.take_while(|other| other.event == record.event);
                let is_batch =
                    of_event.any(|other| matches!(other.fact, Fact::HandlingEnded { .. }));
                QueueEvent::CallEnded { msg, outcome, is_batch }
            }
            Fact::MessageAcknowledged { msg, .. } => QueueEvent::Acknowledged { msg },
            Fact::Pop(PopFact::Renewed { msg, times, .. }) => QueueEvent::Renewed { msg, times },
            Fact::Pop(PopFact::ActFailed { msg, code, .. }) => {
                QueueEvent::AckRejected { msg, code: code? }
            }
            _ => return None,
        })
    }
}

fn pull_offset(fact: Fact) -> Option<u32> {
    match fact {
        Fact::PullHeld { offset, .. }
        | Fact::MessagesPulled { offset, .. }
        | Fact::MessagesFiltered { offset, .. } => Some(offset),
        _ => None,
    }
}
