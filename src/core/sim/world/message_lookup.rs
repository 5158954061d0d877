//! Message lookup by key.

use super::World;
use crate::base::ids::{MessageQueue, TopicId};
use crate::protocol::message::Record;

/// Maximum number of messages returned by a lookup (`maxMsgsNumBatch`).
pub(crate) const MAX_FOUND: usize = 64;

impl World {
    /// Messages of a topic that carry a key, over all brokers, oldest first, at most
    /// `MAX_FOUND` (64). Source: `DefaultMessageStore.queryMessage`.
    pub fn find_by_key(&self, topic: TopicId, key: &str) -> Vec<(MessageQueue, Record)> {
        let Some(key) = self.shared.names.keys.iter().position(|k| k == key && !k.is_empty())
        else {
            return Vec::new();
        };
        let mut found = Vec::new();
        for broker in self.masters().filter(|broker| broker.up) {
            for (_, record) in broker.store.records().filter(|(_, r)| r.topic == topic) {
                if usize::from(self.shared.message(record.msg).key) == key {
                    let queue = MessageQueue { topic, broker: broker.id, id: record.queue };
                    found.push((queue, *record));
                    if found.len() == MAX_FOUND {
                        return found;
                    }
                }
            }
        }
        found
    }
}
