//! The records that wait under a delay level or on the timer wheel.

use lockstep_sim::base::ids::{GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::nodes::broker::{Broker, ConsumeQueue};
use lockstep_sim::protocol::message::Record;
use lockstep_sim::runtime::names::{SCHEDULE_TOPIC, TopicUse};
use lockstep_sim::world::World;

/// Returns the record and the due time of a message that is waiting under a delay level or on the
/// timer wheel. Retries of groups other than `group` are ignored.
pub fn scheduled_record(
    world: &World,
    msg: MsgId,
    group: Option<GroupId>,
) -> Option<(&Record, Ms)> {
    let is_wanted = |(record, _): &(&Record, Ms)| {
        record.msg == msg
            && match world.shared.names.topics[record.real.0.index()].usage {
                TopicUse::Retry(owner) | TopicUse::DeadLetter(owner) => Some(owner) == group,
                _ => true,
            }
    };
    world.masters().find_map(|broker| {
        let in_levels = level_queues(broker).flat_map(|(level, _)| broker.waiting_under(level));
        let on_wheel = broker.delay.wheel.iter().flat_map(|(due_ms, ids)| {
            ids.iter().filter_map(|id| Some((broker.store.record(*id)?, *due_ms)))
        });
        in_levels.chain(on_wheel).find(is_wanted)
    })
}

/// Returns the level queues that exist. They outlive their level if the table is shortened.
fn level_queues(broker: &Broker) -> impl Iterator<Item = (u8, &ConsumeQueue)> {
    (1..=u8::MAX).filter_map(|level| {
        let id = u16::from(level) - 1;
        let queue = MessageQueue { topic: SCHEDULE_TOPIC, broker: broker.id, id };
        Some((level, broker.store.queue(queue)?))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_runs::{message, session};

    const TOPIC: &str = "\
topic orders NORMAL 1 queue
series A without message-group
group billing reads orders concurrent, handles in 10ms
producer p1 selects by round-robin
consumer c1 in billing
";

    #[test]
    fn a_concurrent_retry_passes_a_delay_level_of_its_own_group() {
        let commands = "at 1s A1 fails always\nat 3s p1 sends A1\n";
        let text = format!("{TOPIC}{commands}");
        let after = session(&text, 4_000);
        let of = |group| scheduled_record(after.world(), message(&after, "A1"), group);
        assert_eq!(of(Some(GroupId(0))).map(|(record, _)| record.delay_level), Some(3));
        assert_eq!(of(None), None);
    }
}
