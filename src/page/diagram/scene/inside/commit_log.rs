//! The inside of a broker: its commit log, and the path of one message through it.

use lockstep_sim::base::ids::{BrokerId, MessageQueue, Ms, MsgId, RecordId};
use lockstep_sim::protocol::message::Record;
use lockstep_sim::runtime::names::{HALF_TOPIC, SCHEDULE_TOPIC, TopicUse, WHEEL_TOPIC};
use lockstep_view::actions::ActionTarget;
use lockstep_view::itinerary::{Leg, Station};

use super::{Excerpt, Index, TableRow};
use crate::base::message::{Commits, MessageState};
use crate::diagram::scene::{Chip, Host, Scene, ShelfKind, Source, Words};
use crate::i18n::{clock, span};
use crate::run::system::BrokerState;

/// The time for which a delayed message is followed without being selected.
const FOLLOWED_MS: Ms = 60_000;
/// An instant before this one is written in seconds, as in the lessons.
const SHORT_RUN_MS: Ms = 60_000;

#[derive(Clone, Debug)]
pub(crate) struct BrokerInside {
    pub id: BrokerId,
    pub host: Host,
    /// The records that retention has left, by their number.
    pub log: Excerpt<LogRecord>,
    /// The delay levels, the timer wheel and the half messages.
    pub waiting: Vec<Index>,
    /// The queues that consumers read, and the dead-letter queues.
    pub queues: Vec<Index>,
    /// The number of queues that are only counted.
    pub hidden: usize,
    pub table: Vec<TableRow>,
    /// The latest record of the followed message, after the one that it was copied from.
    pub path: Vec<PathRecord>,
}

#[derive(Clone, Debug)]
pub(crate) struct LogRecord {
    pub chip: Chip,
    /// Its physical offset, in bytes.
    pub position: i64,
    /// The queue that it is addressed to, longest name first.
    pub address: Vec<Words>,
    pub note: String,
}

/// A record on the path, with the words for its two legs: into the log, and into an index.
#[derive(Clone, Debug)]
pub(crate) struct PathRecord {
    pub id: RecordId,
    pub legs: [String; 2],
    pub origin: Origin,
}

/// The side from which a record reached the log.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Origin {
    Producer,
    /// A retry or a dead letter.
    Consumer,
    /// A copy that the broker or its master made.
    Broker,
}

/// A broker's store, with the scene that gives its messages their states.
pub(super) struct Reader<'a> {
    pub source: &'a Source<'a>,
    pub scene: &'a Scene,
    pub broker: BrokerState<'a>,
    /// The records that have to be shown, most important first.
    pub wanted: Vec<(RecordId, &'a Record)>,
}

impl BrokerInside {
    pub(super) fn of(source: &Source<'_>, scene: &Scene, id: BrokerId) -> Self {
        let broker = source.system().broker(id);
        let mut reader = Reader { source, scene, broker, wanted: Vec::new() };

        let followed = source.cue.followed().next().or_else(|| reader.recently_delayed());
        reader.wanted = followed.map(|msg| reader.records_of(msg)).unwrap_or_default();
        let path = reader.path();
        for msg in source.cue.followed().skip(1) {
            let latest = reader.newest().find(|(_, record)| record.msg == msg);
            reader.wanted.extend(latest);
        }

        let (queues, hidden) = reader.queues();
        Self {
            id,
            host: reader.host(),
            log: reader.log(),
            waiting: reader.waiting(),
            table: reader.table(&queues),
            queues,
            hidden,
            path,
        }
    }
}

/// Whether a record waits for a second one, which will be addressed to its real queue.
fn is_parked(record: &Record) -> bool {
    [SCHEDULE_TOPIC, WHEEL_TOPIC, HALF_TOPIC].contains(&record.topic)
}

/// Whether a record only notes that a transaction was decided.
fn is_decision(record: &Record) -> bool {
    record.topic == HALF_TOPIC && record.queue > 0
}

pub(super) fn instant(at_ms: Ms) -> String {
    if (0..SHORT_RUN_MS).contains(&at_ms) { span(at_ms) } else { clock(at_ms) }
}

impl<'a> Reader<'a> {
    fn host(&self) -> Host {
        let id = ActionTarget::Broker(self.broker.id);
        if let Some(master) = self.scene.brokers.iter().find(|host| host.id == id) {
            return master.clone();
        }

        let slave =
            self.scene.slaves.iter().find(|slave| slave.kind == ShelfKind::Slave(self.broker.id));
        Host {
            id,
            name: self.source.world.shared.names.brokers[self.broker.id.index()].clone(),
            status: slave.map(|slave| slave.status.clone()).unwrap_or_default(),
            is_up: self.broker.is_up,
            forwards_sends: false,
            forwards_receives: false,
        }
    }

    /// The queues of a slave have the names of its master's.
    pub(super) fn master(&self) -> BrokerId {
        self.source.world.shared.names.master_of(self.broker.id)
    }

    pub(super) fn queue_of(&self, record: &Record) -> MessageQueue {
        MessageQueue { topic: record.topic, broker: self.master(), id: record.queue }
    }

    fn newest(&self) -> impl Iterator<Item = (RecordId, &'a Record)> + use<'a> {
        let broker = self.broker;
        let ids = broker.log_range().rev().map(RecordId);
        ids.map_while(move |id| Some((id, broker.record(id)?)))
            .filter(|(_, record)| !is_decision(record))
    }

    fn recently_delayed(&self) -> Option<MsgId> {
        if self.source.cue.is_lesson {
            return None;
        }
        let (msg, at_ms) = self.source.past.latest_delayed()?;
        (self.source.now_ms - at_ms < FOLLOWED_MS).then_some(msg)
    }

    /// Whether a record is the second of a delayed or transactional message.
    fn is_released(&self, record: &Record) -> bool {
        let message = self.source.world.shared.message(record.msg);
        let was_parked =
            message.delay_level > 0 || message.timer_delay_ms > 0 || message.transaction;
        was_parked && record.topic == message.topic
    }

    /// Returns the latest record of a message, and then the one that it was copied from.
    fn records_of(&self, msg: MsgId) -> Vec<(RecordId, &'a Record)> {
        let mut own = self.newest().filter(|(_, record)| record.msg == msg);
        let Some((id, latest)) = own.next() else { return Vec::new() };

        let is_sent_directly = latest.topic == self.source.world.shared.message(msg).topic
            && !self.is_released(latest);
        if is_sent_directly || is_parked(latest) {
            return vec![(id, latest)];
        }

        let mut parked = own
            .filter(|(_, record)| is_parked(record) && record.real == (latest.topic, latest.queue));
        let original = if self.is_released(latest) && self.is_committed_unasked(msg) {
            parked.last()
        } else {
            parked.next()
        };
        [(id, latest)].into_iter().chain(original).collect()
    }

    /// Whether the latest decision on a transaction follows the answer to its last status check. Such
    /// a decision refers to the first half message.
    fn is_committed_unasked(&self, msg: MsgId) -> bool {
        self.source.past.decisions_since_check(msg) > 1
    }

    /// Whether a record is a half message that a status check has appended again.
    fn is_copy_for_check(&self, id: RecordId, record: &Record) -> bool {
        record.topic == HALF_TOPIC
            && self.source.past.was_checked(record.msg)
            && self.newest().any(|(other, earlier)| {
                other.0 < id.0 && (earlier.msg, earlier.topic) == (record.msg, HALF_TOPIC)
            })
    }

    fn path(&self) -> Vec<PathRecord> {
        let text = self.source.inside_text();
        let mut path = Vec::new();

        for (id, record) in self.wanted.iter().rev() {
            let time = instant(record.store_ms);
            let queue = self.source.queue_names(self.queue_of(record)).swap_remove(0).text;
            let is_checked = self.is_copy_for_check(*id, record);
            let legs = if record.topic == SCHEDULE_TOPIC || record.topic == WHEEL_TOPIC {
                [text.stored_at(&time), text.indexed_with_due().to_owned()]
            } else if is_checked {
                [text.copied_for_check(&time), text.indexed_in(&queue)]
            } else if path.is_empty() {
                [text.stored_at(&time), text.indexed_in(&queue)]
            } else {
                [text.written_again(&time), text.indexed_in(&queue)]
            };
            let topic = if is_parked(record) { record.real.0 } else { record.topic };
            let origin = match self.source.world.shared.names.topics[topic.index()].usage {
                _ if !path.is_empty()
                    || is_checked
                    || self.master() != self.broker.id
                    || self.is_released(record) =>
                {
                    Origin::Broker
                }
                TopicUse::User => Origin::Producer,
                TopicUse::Retry(_) | TopicUse::DeadLetter(_) => Origin::Consumer,
                _ => Origin::Broker,
            };
            path.push(PathRecord { id: *id, legs, origin });
        }
        path
    }

    fn log(&self) -> Excerpt<LogRecord> {
        let start = i64::from(self.broker.log_range().start);
        let end = i64::from(self.broker.log_range().end);
        let points: Vec<i64> = self.wanted.iter().map(|(id, _)| id.0.into()).chain([end]).collect();

        let flushed = self.flushed();
        let arriving = self.arriving();

        Excerpt::around(start..end + i64::from(arriving.is_some()), &points, |number| {
            let id = RecordId(number as u32);
            let Some(record) = self.broker.record(id) else { return arriving.clone() };

            // The log knows no commits, and keeps a record that a consumer group has skipped.
            let mut chip = self.chip(id, record);
            if matches!(chip.state, MessageState::Skipped | MessageState::Stored(_)) {
                chip.state = MessageState::Stored(Commits::default());
            }

            let text = self.source.inside_text();
            let note = self.note(id, record);
            let note = match flushed {
                Some(count) if id.0 >= count => text.not_flushed().to_owned(),
                Some(_) if note.is_empty() => text.flushed().to_owned(),
                _ => note,
            };
            Some(LogRecord {
                chip,
                position: record.position,
                address: self.source.queue_names(self.queue_of(record)),
                note,
            })
        })
    }

    /// Returns the outline of the record that a travelling message is about to become.
    fn arriving(&self) -> Option<LogRecord> {
        let source = self.source;
        let next = RecordId(self.broker.log_range().end);
        let record = source.after_travel().broker(self.broker.id).record(next)?;

        let is_appending = |leg: &Leg| leg.msg == record.msg && source.past.appends_record(leg);
        let has_topic = record.topic.index() < source.world.shared.names.topics.len();
        (has_topic && !is_decision(record) && source.legs.iter().any(is_appending)).then(|| {
            LogRecord {
                chip: source.token(record.msg, MessageState::HandedOn),
                position: record.position,
                address: source.queue_names(self.queue_of(record)),
                note: String::new(),
            }
        })
    }

    /// Returns the number of records on disk, if the broker loses power in this run.
    fn flushed(&self) -> Option<u32> {
        let furthest = self.source.furthest().broker(self.broker.id);
        let matters = self.broker.is_up && furthest.had_host_failure;
        matters.then(|| self.broker.flushed_records())
    }

    fn note(&self, id: RecordId, record: &Record) -> String {
        let text = self.source.inside_text();
        let shared = &self.source.world.shared;

        match shared.names.topics[record.topic.index()].usage {
            TopicUse::Transaction if !is_decision(record) && self.is_copy_for_check(id, record) => {
                text.status_check().to_owned()
            }
            TopicUse::Schedule
                if shared.message(record.msg).delay_level > record.delay_level
                    && record.reconsume_times == 0 =>
            {
                format!(
                    "{}→{}",
                    text.level(shared.message(record.msg).delay_level),
                    record.delay_level
                )
            }
            TopicUse::Schedule => text.level(record.delay_level),
            TopicUse::Retry(_) | TopicUse::PopRetry(..) => text.retry(record.reconsume_times),
            _ if !self.is_released(record) => self.file(id).to_owned(),
            _ if shared.message(record.msg).delay_level > 0 => text.level_cleared().to_owned(),
            _ => text.second_record().to_owned(),
        }
    }

    /// Says whether a record is in the newest file, if there are others. Retention deletes whole files.
    fn file(&self, id: RecordId) -> &'static str {
        let text = self.source.inside_text();
        match self.broker.newest_file_start().map(|first| first.0) {
            None | Some(0) => "",
            Some(first) if id.0 >= first => text.newest_file(),
            Some(_) => text.older_file(),
        }
    }

    /// Returns the token of a record, which the log and its index entry share.
    pub(super) fn chip(&self, id: RecordId, record: &Record) -> Chip {
        let source = self.source;
        let queue = self.queue_of(record);

        let state = if is_parked(record) {
            let is_leaving = source.is_leaving(record.msg, |from| {
                matches!(from, Station::Delay(_) | Station::Half(_))
            });
            if is_leaving || !self.broker.is_waiting(id, record) {
                MessageState::Acknowledged
            } else if record.topic == HALF_TOPIC {
                MessageState::Uncommitted
            } else {
                MessageState::Scheduled
            }
        } else if let Some(row) = self.scene.queues.iter().find(|row| row.queue == queue) {
            match source.stored_state(row, record.offset, record.msg) {
                MessageState::Discarded => MessageState::HandedOn,
                state => state,
            }
        } else if source.world.shared.names.dead_letters_of(record.topic).is_some() {
            MessageState::DeadLetter
        } else {
            MessageState::Stored(Commits::default())
        };
        Chip { is_offline: source.is_offline(self.broker.id), ..source.token(record.msg, state) }
    }
}
