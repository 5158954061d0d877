//! The inside of one node.
//!
//! The work is bounded by the number of queues and groups, and does not grow with the run.

mod cache;
mod commit_log;
mod consumer;
mod excerpt;
mod indexes;
mod producer;
mod remark;
mod text;

use lockstep_sim::base::ids::{MessageQueue, Ms, MsgId, Party};
use lockstep_sim::runtime::names::{HALF_TOPIC, TopicUse};
use lockstep_view::diagram::DiagramView;
use lockstep_view::itinerary::Station;

pub(crate) use cache::Cache;
pub(crate) use commit_log::{BrokerInside, LogRecord, Origin};
pub(crate) use consumer::{ConsumerInside, Served};
pub(crate) use excerpt::{Excerpt, Piece};
pub(crate) use indexes::{Index, IndexEntry, TableRow};
pub(crate) use producer::{ProducerInside, QueueList, Send, SendThread};
pub(crate) use text::InsideText;

use super::{Chip, QueueRow, Scene, Source, Status, Tone, Words};
use crate::base::deferred::Deferred;
use crate::base::message::MessageState;

#[derive(Clone, Debug)]
pub(crate) enum Inside {
    Producer(ProducerInside),
    Broker(BrokerInside),
    Consumer(ConsumerInside),
}

/// A periodic task or a wait: its start and end, and the time left in words.
#[derive(Clone, Debug)]
pub(crate) struct Timer {
    pub span: (Ms, Ms),
    pub left: Status,
}

type Project = fn(&Source<'_>, &[DiagramView], &Scene, Party) -> Option<Inside>;

/// The projection, which is in the lesson chunk. Until that arrives, all nodes stay closed.
static PROJECT: Deferred<Project> = Deferred::new();

/// Lets nodes be opened. In the page, only the lesson chunk may call this.
pub(crate) fn install() {
    PROJECT.install(project);
}

pub(crate) fn is_installed() -> bool {
    PROJECT.get().is_some()
}

impl Inside {
    /// Projects the node that the cue opens, if it exists at this instant.
    pub(super) fn of(source: &Source<'_>, views: &[DiagramView], scene: &Scene) -> Option<Self> {
        let project = PROJECT.get()?;
        project(source, views, scene, source.cue.open_node(source.world)?)
    }
}

fn project(
    source: &Source<'_>,
    views: &[DiagramView],
    scene: &Scene,
    node: Party,
) -> Option<Inside> {
    match node {
        Party::Producer(id) => Some(Inside::Producer(ProducerInside::of(source, id))),
        Party::Broker(id) => Some(Inside::Broker(BrokerInside::of(source, scene, id))),
        Party::Client(id) => ConsumerInside::of(source, views, scene, id).map(Inside::Consumer),
        Party::Proxy(_) => None,
    }
}

fn quiet(words: impl Into<Words>) -> Status {
    Status::new(Tone::Quiet, [words])
}

fn waiting(words: impl Into<Words>) -> Status {
    Status::new(Tone::Waiting, [words])
}

impl Source<'_> {
    fn inside_text(&self) -> InsideText {
        InsideText(self.locale)
    }

    fn token(&self, msg: MsgId, state: MessageState) -> Chip {
        self.chip(&self.name(msg), state)
    }

    fn timer(&self, words: [&'static str; 2], until_ms: Ms, period_ms: Ms) -> Timer {
        // The first period of a task may be longer than the others.
        let from_ms = (until_ms - period_ms).min(self.now_ms);
        Timer { span: (from_ms, until_ms), left: self.countdown(Tone::Quiet, words, until_ms) }
    }

    /// Whether the token of a message is travelling away from a kind of station.
    pub(super) fn is_leaving(&self, msg: MsgId, is_origin: impl Fn(Station) -> bool) -> bool {
        self.legs.iter().any(|leg| leg.msg == msg && is_origin(leg.from))
    }

    /// Returns the names of a queue within its broker, longest first.
    fn queue_names(&self, queue: MessageQueue) -> Vec<Words> {
        let topic = &self.world.shared.names.topics[queue.topic.index()];
        let text = self.inside_text();
        let name = &topic.name;

        let has_others = self
            .world
            .shared
            .names
            .topics
            .iter()
            .any(|other| other.usage == TopicUse::User && other.name != *name);

        match topic.usage {
            TopicUse::User if has_others => {
                vec![format!("{name} q{}", queue.id).into(), name.into()]
            }
            TopicUse::User => {
                vec![format!("{name} q{}", queue.id).into(), format!("q{}", queue.id).into()]
            }
            TopicUse::Retry(_) | TopicUse::PopRetry(..) => vec![name.into(), "%RETRY%".into()],
            TopicUse::DeadLetter(_) => vec![name.into(), "%DLQ%".into()],
            TopicUse::Schedule => vec![text.delay_queue(queue.id).into()],
            TopicUse::Wheel => vec![text.timer_wheel().into()],
            TopicUse::Transaction if queue.id > 0 => vec![text.decision().into()],
            TopicUse::Transaction if queue.topic != HALF_TOPIC => vec![name.into()],
            TopicUse::Transaction => vec![name.into(), text.half().into()],
        }
    }

    /// Returns the state of a stored message for the consumer group of its queue.
    fn stored_state(&self, queue: &QueueRow, offset: i64, msg: MsgId) -> MessageState {
        if queue.brokers_view.is_some() {
            return super::readers::stored_state(offset as usize, &queue.readers);
        }

        let index = (offset as usize).checked_sub(queue.strip.first);
        if let Some(chip) = index.and_then(|index| queue.strip.chips.get(index)) {
            return chip.state;
        }

        let Some(group) = queue.group.filter(|_| offset < queue.next as i64) else {
            let is_blocked =
                queue.strip.chips.last().is_some_and(|chip| chip.state == MessageState::Blocked);
            return if is_blocked && self.blocks_queue() {
                MessageState::Blocked
            } else {
                MessageState::Ready
            };
        };
        if self.history.is_dead(group, msg, self.now_ms) {
            MessageState::DeadLetter
        } else if self.history.has_failed(group, queue.queue, offset, self.world.event()) {
            MessageState::Failed
        } else if self.history.was_delivered(group, (queue.queue, offset), self.now_ms) {
            MessageState::Acknowledged
        } else {
            MessageState::Skipped
        }
    }
}
