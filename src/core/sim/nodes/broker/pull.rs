//! Pull request processing, and long polling for pulls that find nothing
//! (`PullRequestHoldService`).

use std::rc::Rc;

use super::read::{GetStatus, Read};
use super::{Broker, Members};
use crate::base::ids::{ClientId, GroupId, MessageQueue, Ms, Party};
use crate::model::Version;
use crate::protocol::event::{BrokerTimer, Event, Packet, PullStatus, Rpc};
use crate::protocol::fact::{Fact, FilterSide, PullRefusal, RequestKind};
use crate::runtime::shared::Shared;

/// A held pull and the filter that an arriving message must match to wake it. The filter is the
/// group's tags when the pull arrived (empty = all), regardless of later changes. Source:
/// `DefaultPullMessageResultHandler.handle` (`new PullRequest(…, messageFilter)`),
/// `PullRequestHoldService.notifyMessageArriving`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct HeldPull {
    /// The pull.
    pub pull: Pull,
    /// Its tags.
    pub tags: Rc<[u16]>,
}

/// A pull of a classic consumer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Pull {
    /// The requesting consumer.
    pub client: ClientId,
    /// Its consumer group.
    pub group: GroupId,
    /// The queue.
    pub queue: MessageQueue,
    /// Start offset.
    pub offset: i64,
    /// The consumer's subscription version (`subVersion`).
    pub version_ms: Ms,
    /// Arrival time, from which the hold is measured.
    pub since_ms: Ms,
    /// Request header.
    pub rpc: Rpc,
    /// Whether its connection has closed, so that the response is discarded.
    pub gone: bool,
}

impl Broker {
    /// Handles a pull. A refused pull neither commits nor applies a reset. Otherwise a pending
    /// reset is applied first, so the attached offset is committed, and the client's corrected
    /// offset follows later. Source: `PullMessageProcessor.processRequest`: validation, then
    /// `queryThenEraseResetOffset`, then `tryCommitOffset`.
    pub(super) fn on_pull(&mut self, shared: &mut Shared, pull: Pull, commit: i64) {
        if self.rejects_pull(shared, &pull) {
            return;
        }
        let Some(tags) = self.validate_pull(shared, &pull) else { return };
        let reset = self.take_reset(shared, pull.group, pull.queue);
        if commit > 0 {
            self.commit_offset(shared, pull.group, pull.queue, commit);
        }
        if let Some(target) = reset {
            return self.answer_pull(shared, &pull, reset_read(target));
        }
        if !self.read_for(shared, &pull, &tags, true) {
            shared.fact(Fact::PullHeld {
                client: pull.client,
                queue: pull.queue,
                offset: pull.offset as u32,
            });
            let check_ms =
                self.hold_tick(shared, pull.since_ms + shared.model.broker_suspend_max_time_ms);
            self.holds.push(HeldPull { pull, tags });
            self.schedule_hold_check(shared, check_ms);
        }
    }

    /// Re-executes a held pull; returns false if it stays held. It is validated again, because its
    /// queue or subscription may have been removed. Source:
    /// `PullMessageProcessor.executeRequestWhenWakeup`.
    fn evaluate(&mut self, shared: &mut Shared, pull: &Pull, may_hold: bool) -> bool {
        let Some(tags) = self.validate_pull(shared, pull) else { return true };
        if let Some(target) = self.take_reset(shared, pull.group, pull.queue) {
            self.answer_pull(shared, pull, reset_read(target));
            return true;
        }
        self.read_for(shared, pull, &tags, may_hold)
    }

    /// Validates a pull and returns the group's tags for it (empty = all); None when the pull is
    /// refused.
    fn validate_pull(&self, shared: &mut Shared, pull: &Pull) -> Option<Rc<[u16]>> {
        if is_unreadable(shared, pull.queue) {
            self.refuse_pull(shared, pull, PullRefusal::QueueId);
            return None;
        }
        let reason = match self.subscribed(pull.group, pull.queue) {
            None => PullRefusal::SubscriptionMissing,
            Some(known) if known.version_ms < pull.version_ms => PullRefusal::SubscriptionNotLatest,
            Some(known) => return Some(Rc::clone(&known.tags)),
        };
        self.refuse_pull(shared, pull, reason);
        None
    }

    /// Reads for a pull and answers it; false when nothing was found and it may be held.
    fn read_for(&self, shared: &mut Shared, pull: &Pull, tags: &[u16], may_hold: bool) -> bool {
        let max = shared.model.pull_batch_size as usize;
        let read = self.read(shared, pull.queue, pull.offset, max, tags);
        if self.bounces_pull(shared, pull, &read) {
            return true;
        }
        if read.status == PullStatus::NotFound && may_hold {
            return false;
        }
        if read.skipped > 0 && !pull.gone {
            shared.fact(Fact::MessagesFiltered {
                client: pull.client,
                queue: pull.queue,
                offset: pull.offset as u32,
                count: read.skipped,
                by: FilterSide::Broker,
            });
        }
        self.answer_pull(shared, pull, read);
        true
    }

    fn refuse_pull(&self, shared: &mut Shared, pull: &Pull, reason: PullRefusal) {
        let status = match reason {
            PullRefusal::SubscriptionMissing => PullStatus::SubscriptionNotExist,
            PullRefusal::SubscriptionNotLatest => PullStatus::SubscriptionNotLatest,
            PullRefusal::QueueId => PullStatus::IllegalQueue,
        };
        let (client, queue) = (pull.client, pull.queue);
        if pull.gone {
            return;
        }
        shared.fact(Fact::PullRefused { client, queue, reason });
        let nothing = Read::nothing(pull.offset, GetStatus::OffsetOverflowOne, pull.offset);
        self.answer_pull(shared, pull, Read { status, ..nothing });
    }

    pub(super) fn answer_pull(&self, shared: &mut Shared, pull: &Pull, read: Read) {
        if pull.gone {
            return;
        }
        let packet = Packet::Pulled {
            token: pull.rpc.token,
            queue: pull.queue,
            status: read.status,
            next_offset: read.next_offset,
            messages: read.messages,
        };
        shared.answer(
            Party::Broker(self.id),
            Party::Client(pull.client),
            (pull.rpc, RequestKind::Pull),
            packet,
        );
    }

    /// On a message's arrival, re-executes the queue's held pulls that match it or have expired.
    /// The others wait for the next check.
    pub(super) fn wake_holds(&mut self, shared: &mut Shared, queue: MessageQueue, tag: u16) {
        if self.holds.is_empty() {
            return;
        }
        let mut i = 0;
        while i < self.holds.len() {
            let HeldPull { pull, tags } = &self.holds[i];
            if pull.queue != queue {
                i += 1;
                continue;
            }
            let hash = |tag| shared.names.tag_hash(tag);
            let pull = *pull;
            let over = shared.now_ms >= pull.since_ms + shared.model.broker_suspend_max_time_ms;
            let wanted = tags.is_empty() || tags.iter().any(|one| hash(*one) == hash(tag));
            if !wanted && !over {
                let tick = self.hold_tick(shared, shared.now_ms);
                self.schedule_hold_check(shared, tick);
                i += 1;
            } else if self.evaluate(shared, &pull, true) {
                self.holds.remove(i);
            } else {
                i += 1;
            }
        }
    }

    /// Re-executes a slave's held pulls. In 4.x, they wait for the next check. Source:
    /// `DefaultMessageStore.ReputMessageService`.
    pub(crate) fn review_holds(&mut self, shared: &mut Shared) {
        if self.holds.is_empty() {
            return;
        }
        if shared.model.version < Version(5, 0, 0) {
            return self.schedule_hold_check(shared, self.hold_tick(shared, shared.now_ms));
        }
        let mut holds = std::mem::take(&mut self.holds);
        holds.retain(|HeldPull { pull, .. }| !self.evaluate(shared, pull, true));
        self.holds = holds;
    }

    /// First tick of the hold service at or after an instant.
    fn hold_tick(&self, shared: &Shared, not_before_ms: Ms) -> Ms {
        let period = shared.model.pull_hold_check_ms.max(1);
        let first = self.started_ms + period;
        first
            + (not_before_ms - first).max(0).div_euclid(period) * period
            + if (not_before_ms - first).max(0) % period == 0 { 0 } else { period }
    }

    fn schedule_hold_check(&mut self, shared: &mut Shared, at_ms: Ms) {
        if self.hold_checks.insert(at_ms) {
            shared.at(at_ms, Event::Broker(self.id, BrokerTimer::HoldCheck));
        }
    }

    /// Reschedules the checks for all held pulls, and the time-outs of those that would now miss
    /// their deadline.
    pub(super) fn rearm_holds(&mut self, shared: &mut Shared) {
        let limit_ms = shared.model.broker_suspend_max_time_ms;
        for HeldPull { pull, .. } in self.holds.clone() {
            let tick = self.hold_tick(shared, (pull.since_ms + limit_ms).max(shared.now_ms));
            self.schedule_hold_check(shared, tick);
            if tick > pull.rpc.deadline_ms {
                shared.give_up(Party::Client(pull.client), pull.rpc, RequestKind::Pull);
            }
        }
    }

    /// A tick of the hold service: pulls held for long enough, and pulls whose queue has grown, are
    /// answered.
    pub(super) fn on_hold_check(&mut self, shared: &mut Shared) {
        let now_ms = shared.now_ms;
        self.hold_checks.remove(&now_ms);
        let mut holds = std::mem::take(&mut self.holds);
        holds.retain(|HeldPull { pull, .. }| {
            let over = now_ms >= pull.since_ms + shared.model.broker_suspend_max_time_ms;
            let grown = self.store.range(pull.queue).1 > pull.offset;
            !((over || grown) && self.evaluate(shared, pull, !over))
        });
        self.holds = holds;
    }

    /// Members of a group.
    pub fn members(&self, group: GroupId) -> Option<&Members> {
        self.groups.get(&group)
    }
}

/// Whether the queue id is outside the topic's read queues.
fn is_unreadable(shared: &Shared, queue: MessageQueue) -> bool {
    queue.id >= shared.names.topics[queue.topic.index()].read_queues
}

fn reset_read(target: i64) -> Read {
    Read::nothing(target, GetStatus::OffsetReset, target)
}
