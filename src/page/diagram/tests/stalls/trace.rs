//! The longest stall of a run with one ordered consumer group, counted from its facts alone.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{MessageQueue, Ms, MsgId};
use lockstep_sim::protocol::fact::{Fact, FactRecord};

#[derive(Default)]
struct Queue {
    unfinished: BTreeSet<MsgId>,
    since_ms: Ms,
}

/// Returns the longest time for which a queue had unfinished messages and finished none. Unlike a
/// stall, that includes the calls at its two ends.
pub(super) fn longest_stall_ms(facts: &[FactRecord], until_ms: Ms) -> Ms {
    let mut queues: BTreeMap<MessageQueue, Queue> = BTreeMap::new();
    let mut homes = BTreeMap::new();
    let mut longest_ms = 0;

    for record in facts {
        match record.fact {
            Fact::MessageStored { msg, queue, .. } if !homes.contains_key(&msg) => {
                homes.insert(msg, queue);
                let queue = queues.entry(queue).or_default();
                if queue.unfinished.is_empty() {
                    queue.since_ms = record.at_ms;
                }
                queue.unfinished.insert(msg);
            }
            Fact::MessageAcknowledged { msg, .. } | Fact::DeadLettered { msg, .. } => {
                let queue = queues.get_mut(&homes[&msg]).unwrap();
                if !queue.unfinished.is_empty() {
                    longest_ms = longest_ms.max(record.at_ms - queue.since_ms);
                }
                queue.unfinished.remove(&msg);
                queue.since_ms = record.at_ms;
            }
            _ => {}
        }
    }

    let waiting = queues.values().filter(|queue| !queue.unfinished.is_empty());
    waiting.map(|queue| until_ms - queue.since_ms).fold(longest_ms, Ms::max)
}
