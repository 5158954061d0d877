//! The legacy offset reset at the client (`MQClientInstance.resetOffset`). On receiving an offset
//! table from the broker, the client suspends, drops and clears the queues, waits ten seconds,
//! writes the offsets, releases the queues in turn, resumes and rebalances. Resets run one at a
//! time (the method is `synchronized`).

use std::collections::VecDeque;
use std::rc::Rc;

use super::Client;
use crate::base::ids::{MessageQueue, Ms, TopicId};
use crate::protocol::event::ClientTimer;
use crate::protocol::fact::{DropReason, Fact, RoundCause};
use crate::runtime::shared::Shared;

/// A running or queued reset.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct LegacyReset {
    number: u32,
    topic: TopicId,
    pub(super) offsets: Rc<[(MessageQueue, i64)]>,
    /// End of its pause; None while an earlier reset is running.
    pub(super) until_ms: Option<Ms>,
    /// Offsets still to apply after the pause.
    left: VecDeque<(MessageQueue, i64)>,
}

impl Client {
    pub(super) fn on_reset_offsets(
        &mut self,
        shared: &mut Shared,
        topic: TopicId,
        offsets: Rc<[(MessageQueue, i64)]>,
    ) {
        self.serials += 1;
        let (number, until_ms, left) = (self.serials, None, VecDeque::new());
        self.resets.push_back(LegacyReset { number, topic, offsets, until_ms, left });
        if self.resets.len() == 1 {
            self.begin_next_reset(shared);
        }
    }

    /// Begins the next reset, if one waits for its turn.
    pub(super) fn begin_next_reset(&mut self, shared: &mut Shared) {
        let until_ms = shared.now_ms + shared.model.reset_offset_pause_ms;
        let Some(reset) = self.resets.front_mut().filter(|r| r.until_ms.is_none()) else { return };
        reset.until_ms = Some(until_ms);
        let (number, topic, offsets) = (reset.number, reset.topic, Rc::clone(&reset.offsets));
        self.suspended = true;
        shared.fact(Fact::ResetReceived { client: self.id, topic, until_ms });
        for (queue, _) in offsets.iter() {
            let Some(entry) = self.queues.get_mut(queue) else { continue };
            let entry = Rc::make_mut(entry);
            entry.clear();
            if !std::mem::replace(&mut entry.dropped, true) {
                let (queue, reason) = (*queue, DropReason::Reset);
                shared.fact(Fact::QueueDropped { client: self.id, queue, reason });
            }
        }
        shared.at(until_ms, self.timer(ClientTimer::ResetDone { reset: number }));
    }

    /// The pause of a reset is over.
    pub(super) fn on_reset_done(&mut self, shared: &mut Shared, number: u32) {
        let Some(reset) = self.resets.front_mut().filter(|r| r.number == number) else { return };
        let of_topic = reset.offsets.iter().filter(|(queue, _)| queue.topic == reset.topic);
        reset.left = of_topic.copied().collect();
        self.continue_reset(shared);
    }

    /// Writes the offsets and releases the queues, waiting for each running listener.
    pub(super) fn continue_reset(&mut self, shared: &mut Shared) {
        while let Some((queue, offset)) = self.resets.front_mut().and_then(|r| r.left.pop_front()) {
            let Some(serial) = self.queues.get(&queue).map(|entry| entry.serial) else { continue };
            if self.release_for_correction(shared, (queue, serial), offset, true) {
                return;
            }
        }
        self.resets.pop_front();
        // `resume()` also ends a pause that the application requested.
        self.suspended = false;
        self.begin_round(shared, RoundCause::Reset);
    }
}
