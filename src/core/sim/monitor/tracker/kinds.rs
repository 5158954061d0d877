//! One representative message per kind. The guarantees of a run depend on which producer sends
//! which message group to which topic, not on the number of messages.

use super::state::entry;
use crate::base::ids::{MsgId, ProducerId, TopicId};
use crate::runtime::shared::Shared;

/// Topic, producer, and whether it is delayed.
type Kind = (TopicId, ProducerId, bool);

/// The kinds of the messages scanned so far.
#[derive(Clone, Debug, Default)]
pub(super) struct Kinds {
    scanned: u32,
    by_series: Vec<Vec<Kind>>,
    firsts: Vec<MsgId>,
}

impl Kinds {
    /// Returns the first message of each kind in `shared`, in creation order.
    pub(crate) fn firsts(&mut self, shared: &Shared) -> Vec<MsgId> {
        let count = shared.messages.len() as u32;
        for msg in (self.scanned..count).map(MsgId) {
            let message = shared.message(msg);
            let is_delayed = message.delay_level > 0 || message.timer_delay_ms > 0;
            let kind = (message.topic, message.producer, is_delayed);
            let known = entry(&mut self.by_series, message.series.index());
            if !known.contains(&kind) {
                known.push(kind);
                self.firsts.push(msg);
            }
        }
        self.scanned = self.scanned.max(count);
        self.firsts[..self.firsts.partition_point(|msg| msg.0 < count)].to_vec()
    }
}
