//! View model of a broker's commit log and of the index of its delay levels.
//!
//! A delayed message has two records. The first is addressed to `SCHEDULE_TOPIC_XXXX`, and its
//! index entry holds the due time. When it is due, the level's task appends the second, addressed
//! to the real queue and without a level.

use lockstep_sim::base::ids::{BrokerId, GroupId, MessageQueue, Ms, MsgId, RecordId};
use lockstep_sim::nodes::broker::{Broker, ConsumeQueue};
use lockstep_sim::protocol::command::{Command, MessageSpec};
use lockstep_sim::protocol::message::Record;
use lockstep_sim::protocol::pop::PopCommand;
use lockstep_sim::runtime::names::{TopicUse, SCHEDULE_TOPIC};
use lockstep_sim::world::World;

use crate::stage::{hue, Named};

/// Number of index entries listed per level, from its head.
const ENTRIES_PER_LEVEL: i64 = 2;

/// The end of a commit log and the queues of the delay levels.
#[derive(Clone, Debug, PartialEq)]
pub struct CommitLogView {
    /// Name of the broker.
    pub broker: String,
    /// The latest records, oldest first.
    pub records: Vec<RecordView>,
    /// The queues of `SCHEDULE_TOPIC_XXXX` that exist, by level.
    pub levels: Vec<LevelQueueView>,
}

/// A record of the commit log.
#[derive(Clone, Debug, PartialEq)]
pub struct RecordView {
    /// Position in the log, counted in records from 0.
    pub number: u32,
    /// The message.
    pub name: Named,
    /// The topic that the record is addressed to.
    pub topic: String,
    /// Queue id in that topic.
    pub queue: u16,
    /// Its `DELAY` property; 0 if it has none.
    pub delay_level: u8,
    /// Number of the scheduled record that this one was copied from when it became due.
    pub copy_of: Option<u32>,
}

/// The queue of one delay level.
#[derive(Clone, Debug, PartialEq)]
pub struct LevelQueueView {
    /// The level, from 1. Its queue id is one less.
    pub level: u8,
    /// The first pending entries. The level's task checks only the first.
    pub entries: Vec<EntryView>,
    /// Number of further pending entries.
    pub more: u32,
}

/// An index entry of a delay level's queue.
#[derive(Clone, Debug, PartialEq)]
pub struct EntryView {
    /// Number of the record that it points to.
    pub record: u32,
    /// The message.
    pub name: Named,
    /// Its `tagsCode` field: the due time by the broker's clock.
    pub due_ms: Ms,
}

/// Whether a journal sends a delayed message at any time.
pub fn sends_delayed(journal: &[(Ms, Command)]) -> bool {
    let is_delayed = |message: &MessageSpec| message.delay_level > 0 || message.timer_delay_ms > 0;
    journal.iter().any(|(_, command)| match command {
        Command::Send { messages, .. }
        | Command::Pop(PopCommand::SendTogether { messages, .. }) => {
            messages.iter().any(is_delayed)
        }
        _ => false,
    })
}

/// Whether any broker has stored a message under a delay level, such as a concurrent retry.
pub fn has_scheduled(world: &World) -> bool {
    world.masters().any(|broker| level_queues(broker).next().is_some())
}

/// Returns the broker that appended a record last. Brokers with delay level queues take priority.
pub fn active_broker(world: &World) -> Option<BrokerId> {
    let activity = |broker: &Broker| {
        let last = broker.store.record_count().checked_sub(1);
        let record = last.and_then(|last| broker.store.record(RecordId(last as u32)));
        let stored_ms = record.map(|record| record.store_ms - broker.clock_ahead_ms);
        (level_queues(broker).next().is_some(), stored_ms)
    };
    world.masters().rev().max_by_key(|broker| activity(broker)).map(|broker| broker.id)
}

/// Projects the last `count` records of a broker, and its delay level queues.
pub fn project(world: &World, broker: BrokerId, count: usize) -> Option<CommitLogView> {
    let broker = world.brokers.get(broker.index())?;
    let names = &world.shared.names;
    let end = broker.store.record_count();
    let record = |number: usize| {
        let id = RecordId(number as u32);
        let record = broker.store.record(id)?;
        Some(RecordView {
            number: id.0,
            name: named(world, record.msg),
            topic: names.topics[record.topic.index()].name.clone(),
            queue: record.queue,
            delay_level: record.delay_level,
            copy_of: original(broker, id, record, count as i64),
        })
    };
    let level = |(level, queue): (u8, &ConsumeQueue)| {
        let head = head_offset(broker, level, queue);
        let entry = |offset| {
            let entry = queue.get(offset)?;
            let name = named(world, broker.store.record(entry.record)?.msg);
            Some(EntryView { record: entry.record.0, name, due_ms: entry.tags_code })
        };
        let entries = (head..head + ENTRIES_PER_LEVEL).filter_map(entry).collect();
        let more = (queue.max_offset() - head - ENTRIES_PER_LEVEL).max(0) as u32;
        LevelQueueView { level, entries, more }
    };
    Some(CommitLogView {
        broker: names.brokers[broker.id.index()].clone(),
        records: (end.saturating_sub(count)..end).filter_map(record).collect(),
        levels: level_queues(broker).map(level).collect(),
    })
}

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

/// Returns the offset that a level's task reads next.
fn head_offset(broker: &Broker, level: u8, queue: &ConsumeQueue) -> i64 {
    broker.delay.cursors.get(&level).copied().unwrap_or(0).max(queue.min_offset)
}

/// Finds the scheduled record that `copy` was made from. A copy among the last `depth` records
/// stems from one of the last `depth` entries that a task has passed.
fn original(broker: &Broker, id: RecordId, copy: &Record, depth: i64) -> Option<u32> {
    let passed = level_queues(broker).flat_map(|(level, queue)| {
        let head = head_offset(broker, level, queue);
        (head - depth..head).filter_map(|offset| queue.get(offset))
    });
    let is_original =
        |first: &Record| first.msg == copy.msg && first.real == (copy.topic, copy.queue);
    passed
        .filter(|entry| entry.record.0 < id.0)
        .filter(|entry| broker.store.record(entry.record).is_some_and(is_original))
        .map(|entry| entry.record.0)
        .max()
}

fn named(world: &World, msg: MsgId) -> Named {
    let shared = &world.shared;
    let label = shared.label(msg).to_string().into();
    Named { msg, label, hue: hue(&shared.names, shared.message(msg).series) }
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

    fn log_at(commands: &str, at_ms: Ms, count: usize) -> CommitLogView {
        let session = session(&format!("{TOPIC}{commands}"), at_ms);
        project(session.world(), BrokerId(0), count).unwrap()
    }

    fn records(log: &CommitLogView) -> Vec<(&str, u16, u8, Option<u32>)> {
        log.records.iter().map(|r| (&*r.topic, r.queue, r.delay_level, r.copy_of)).collect()
    }

    #[test]
    fn a_delayed_message_has_two_records_and_its_due_time_in_the_index() {
        let send = "at 3s p1 sends A1, delay level 3\n";
        assert_eq!(log_at(send, 2_000, 5).levels, []);
        let waiting = log_at(send, 4_000, 5);
        let first = ("SCHEDULE_TOPIC_XXXX", 2, 3, None);
        assert_eq!(records(&waiting), [first]);
        let [queue] = &waiting.levels[..] else { panic!("{waiting:?}") };
        assert_eq!((queue.level, queue.entries[0].record, queue.entries[0].due_ms), (3, 0, 13_000));
        let due = log_at(send, 14_000, 5);
        assert_eq!(records(&due), [first, ("orders", 0, 0, Some(0))]);
        assert_eq!(due.levels[0].entries, []);
    }

    #[test]
    fn only_the_latest_records_and_the_first_entries_are_listed() {
        let log = log_at("at 3s p1 sends A1 A2 A3 A4 A5, delay level 3\n", 4_000, 2);
        assert_eq!(log.records.iter().map(|r| r.number).collect::<Vec<_>>(), [3, 4]);
        let labels: Vec<_> = log.levels[0].entries.iter().map(|e| &*e.name.label).collect();
        assert_eq!((labels, log.levels[0].more), (vec!["A1", "A2"], 3));
    }

    #[test]
    fn a_concurrent_retry_passes_a_delay_level_of_its_own_group() {
        let commands = "at 1s A1 fails always\nat 3s p1 sends A1\n";
        let text = format!("{TOPIC}{commands}");
        let (before, after) = (session(&text, 2_000), session(&text, 4_000));
        assert!(!sends_delayed(after.journal()) && !has_scheduled(before.world()));
        assert!(has_scheduled(after.world()));
        let of = |group| scheduled_record(after.world(), message(&after, "A1"), group);
        assert_eq!(of(Some(GroupId(0))).map(|(record, _)| record.delay_level), Some(3));
        assert_eq!(of(None), None);
        let log = log_at(commands, 14_000, 9);
        assert_eq!(records(&log)[2], ("%RETRY%billing", 0, 0, Some(1)));
    }
}
