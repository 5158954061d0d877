//! The facts and listener calls of one message, and the rare events that affect many messages.

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId, SeriesId, TopicId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::protocol::fact::{Fact, StopKind};
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::runtime::names::TopicUse;

use super::Period;
use super::crash_loops::CrashLoop;
use super::waits::QueueStates;
use crate::status::{Run, ownership};
use crate::work;

/// Number of messages whose short histories are cached. A rule reads a message and the next ones in
/// its queue, and the next occurrence is often a neighbour in another queue.
const CACHED: usize = 1_024;
/// Number of facts from which the histories of a message stay cached. They cover all consumer
/// groups, so building them again for each group would take quadratic time.
const LONG_HISTORY: usize = 64;

/// A listener call for one message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Call {
    pub client: ClientId,
    pub msg: MsgId,
    pub queue: MessageQueue,
    pub offset: u32,
    /// The facts of its start and end.
    pub start: u32,
    pub end: Option<u32>,
    pub succeeded: bool,
}

impl Call {
    pub(crate) fn has_failed(&self) -> bool {
        self.end.is_some() && !self.succeeded
    }
}

/// The facts about one message on the send path and in one consumer group, oldest first.
#[derive(Clone)]
pub(crate) struct History {
    pub msg: MsgId,
    pub group: Option<GroupId>,
    pub facts: Vec<(u32, Fact)>,
    pub calls: Vec<Call>,
    /// The indices of the calls that have not ended.
    running: Vec<usize>,
}

impl History {
    /// Iterates over the facts that match.
    pub(crate) fn all<'a>(
        &'a self,
        matches: impl Fn(&Fact) -> bool + 'a,
    ) -> impl DoubleEndedIterator<Item = u32> + 'a {
        self.facts.iter().filter(move |(_, fact)| matches(fact)).map(|(index, _)| *index)
    }

    /// Returns the first fact that matches.
    pub(crate) fn find(&self, matches: impl Fn(&Fact) -> bool) -> Option<u32> {
        self.all(matches).next()
    }

    /// Returns the fact, queue and offset of the message's first storing.
    pub(crate) fn first_copy(&self) -> Option<(u32, MessageQueue, u32)> {
        self.facts.iter().find_map(|(index, fact)| match *fact {
            Fact::MessageStored { queue, offset, .. } => Some((*index, queue, offset)),
            _ => None,
        })
    }

    /// Returns the fact with which a broker accepted the message.
    pub(crate) fn accepted(&self) -> Option<u32> {
        self.find(|fact| {
            matches!(
                fact,
                Fact::MessageStored { .. }
                    | Fact::MessageScheduled { .. }
                    | Fact::TransactionPrepared { .. }
            )
        })
    }

    /// Returns the fact that dead-lettered the message, or scheduled it for that.
    pub(crate) fn dead_lettered(&self) -> Option<u32> {
        self.find(|fact| {
            matches!(
                fact,
                Fact::DeadLettered { .. } | Fact::MessageScheduled { dead_for: Some(_), .. }
            )
        })
    }

    /// Returns the gRPC receive that brought the message for a call.
    pub(crate) fn received(&self, call: &Call) -> Option<u32> {
        let is_own = |fact: &Fact| matches!(*fact, Fact::Pop(PopFact::Received { client, .. }) if client == call.client);
        self.all(is_own).rfind(|index| *index < call.start)
    }

    /// Returns the number of listener calls or, if that is higher, of gRPC receives.
    pub(crate) fn deliveries(&self) -> u32 {
        let receives = self.all(|fact| matches!(fact, Fact::Pop(PopFact::Received { .. })));
        receives.count().max(self.calls.len()) as u32
    }

    fn push(&mut self, index: u32, fact: Fact) {
        self.facts.push((index, fact));
        match fact {
            Fact::HandlingStarted { client, queue, offset, msg, .. } => {
                let (start, end, succeeded) = (index, None, false);
                self.running.push(self.calls.len());
                self.calls.push(Call { client, msg, queue, offset, start, end, succeeded });
            }
            Fact::HandlingEnded { client, queue, offset, outcome, .. } => {
                let is_it =
                    |call: &Call| (call.client, call.queue, call.offset) == (client, queue, offset);
                // Simultaneous calls of one consumer for one copy end in the order of their starts.
                if let Some(found) = self.running.iter().position(|call| is_it(&self.calls[*call]))
                {
                    let call = &mut self.calls[self.running.remove(found)];
                    call.end = Some(index);
                    call.succeeded = matches!(outcome, Outcome::Success | Outcome::Commit);
                }
            }
            _ => {}
        }
    }
}

/// The histories of one message: by consumer group, and under `None` the send path alone.
type Histories = BTreeMap<Option<GroupId>, Rc<History>>;

#[derive(Default)]
struct Cache {
    histories: BTreeMap<MsgId, Histories>,
    /// The messages that may be evicted, oldest first.
    short: VecDeque<MsgId>,
}

/// Read access to a run up to `until_ms`, without the ability to replay it.
pub(crate) struct Observer<'a> {
    pub run: Run<'a>,
    pub until_ms: Ms,
    incidents: OnceCell<Vec<(u32, Fact)>>,
    /// Each injected fault with the journal index of the command that starts it.
    pub(super) faults: OnceCell<Vec<(Period, u32)>>,
    /// By consumer: the periods in which all its threads were busy.
    pub(super) saturated: OnceCell<Vec<Vec<Period>>>,
    pub(super) queue_states: OnceCell<QueueStates>,
    pub(super) crash_loops: OnceCell<Vec<CrashLoop>>,
    cache: RefCell<Cache>,
}

impl<'a> Observer<'a> {
    pub(crate) fn new(run: Run<'a>, until_ms: Ms) -> Self {
        Self {
            run,
            until_ms,
            incidents: OnceCell::new(),
            faults: OnceCell::new(),
            saturated: OnceCell::new(),
            queue_states: OnceCell::new(),
            crash_loops: OnceCell::new(),
            cache: RefCell::default(),
        }
    }

    pub(crate) fn fact(&self, index: u32) -> Fact {
        self.run.facts[index as usize].fact
    }

    pub(crate) fn at_ms(&self, fact: u32) -> Ms {
        self.run.facts[fact as usize].at_ms
    }

    /// Returns the time of a fact, or the present if there is none.
    pub(crate) fn end_ms(&self, fact: Option<u32>) -> Ms {
        fact.map_or(self.until_ms, |fact| self.at_ms(fact))
    }

    /// Returns the index of the first fact at or after a time.
    pub(crate) fn first_at(&self, at_ms: Ms) -> u32 {
        self.run.facts.partition_point(|record| record.at_ms < at_ms) as u32
    }

    /// Iterates over the facts `from..until`.
    pub(crate) fn facts(
        &self,
        from: u32,
        until: u32,
    ) -> impl DoubleEndedIterator<Item = (u32, Fact)> + '_ {
        (from..until.min(self.run.facts.len() as u32)).map(|index| (index, self.fact(index)))
    }

    pub(crate) fn process(&self, client: ClientId) -> &'a Process {
        &self.run.world.clients[client.index()]
    }

    pub(crate) fn group_of(&self, client: ClientId) -> GroupId {
        self.process(client).group()
    }

    /// Returns a consumer's name, which its processes share across restarts.
    pub(crate) fn name(&self, client: ClientId) -> &'a str {
        &self.run.world.shared.names.clients[client.index()]
    }

    /// Whether a consumer is a scripted `SimpleConsumer`, for which receiving counts as processing.
    pub(crate) fn is_scripted(&self, client: ClientId) -> bool {
        ownership::is_scripted(self.run.world, client)
    }

    pub(crate) fn history(&self, msg: MsgId, group: Option<GroupId>) -> Rc<History> {
        let Cache { histories, short } = &mut *self.cache.borrow_mut();
        if short.len() > CACHED {
            short.pop_front().and_then(|oldest| histories.remove(&oldest));
        }
        let all = histories.entry(msg).or_insert_with(|| {
            let all = self.histories_of(msg);
            let facts: usize = all.values().map(|history| history.facts.len()).sum();
            short.extend((facts < LONG_HISTORY).then_some(msg));
            all
        });
        let common = Rc::clone(&all[&None]);
        let own =
            all.entry(group).or_insert_with(|| Rc::new(History { group, ..(*common).clone() }));
        Rc::clone(own)
    }

    fn histories_of(&self, msg: MsgId) -> Histories {
        let mut common =
            History { msg, group: None, facts: Vec::new(), calls: Vec::new(), running: Vec::new() };
        let mut groups: BTreeMap<GroupId, History> = BTreeMap::new();
        for index in self.run.fact_index.message(msg, self.run.facts.len()) {
            let fact = self.fact(index);
            if let Some(group) = self.group_in(&fact) {
                let new = || History { group: Some(group), ..common.clone() };
                groups.entry(group).or_insert_with(new).push(index, fact);
            } else {
                common.push(index, fact);
                groups.values_mut().for_each(|history| history.push(index, fact));
            }
        }
        let all = groups.into_values().chain([common]);
        all.map(|history| (history.group, Rc::new(history))).collect()
    }

    /// Iterates over the other messages with a message's label and topic. This reads all messages.
    pub(crate) fn other_sends(&self, msg: MsgId) -> impl Iterator<Item = MsgId> + '_ {
        let shared = &self.run.world.shared;
        let all = (0..shared.messages.len() as u32).map(MsgId);
        all.filter(move |other| *other != msg && self.identity(*other) == self.identity(msg))
    }

    /// Returns the series, number and topic of a message, which all sends of one event share.
    pub(crate) fn identity(&self, msg: MsgId) -> (SeriesId, u32, TopicId) {
        let message = self.run.world.shared.message(msg);
        (message.series, message.number, message.topic)
    }

    /// Returns the consumer group that a fact about a message concerns.
    pub(crate) fn group_in(&self, fact: &Fact) -> Option<GroupId> {
        let named = participants(fact);
        let topics = &self.run.world.shared.names.topics;
        let owner = || match (*fact, named.queue.map(|queue| topics[queue.topic.index()].usage)) {
            (Fact::MessageScheduled { dead_for, .. }, _) => dead_for,
            (_, Some(TopicUse::Retry(group) | TopicUse::PopRetry(group, _))) => Some(group),
            _ => None,
        };
        named.client.map(|client| self.group_of(client)).or(named.group).or_else(owner)
    }

    /// Returns the processing time that the scenario configures for a message, at its shortest.
    pub(crate) fn work_ms(&self, group: GroupId, msg: MsgId) -> Ms {
        let shared = &self.run.world.shared;
        let (label, of) = (shared.label(msg), shared.group(group));
        let rule = shared.rules.iter().rev().find_map(|rule| {
            let fits = rule.label.as_ref().is_none_or(|own| *own == label)
                && rule.group.as_ref().is_none_or(|own| *own == of.name);
            rule.handle_ms.filter(|_| fits)
        });
        rule.unwrap_or(of.handle_ms.0)
    }

    /// Whether a call is still executing. A graceful shutdown does not interrupt it.
    pub(crate) fn is_running(&self, call: &Call) -> bool {
        call.end.is_none()
            && matches!(
                self.process(call.client).status(),
                Status::Running | Status::Stopping { .. } | Status::Ended(StopKind::Clean)
            )
    }

    /// Whether a call has run for longer than its consumer group's listener normally takes.
    pub(crate) fn is_slower_than_usual(&self, call: &Call) -> bool {
        self.duration_ms(call) > self.run.world.shared.group(self.group_of(call.client)).handle_ms.1
    }

    /// Returns the time for which a call has executed, until it ended or was abandoned.
    pub(crate) fn duration_ms(&self, call: &Call) -> Ms {
        let mut end = call.end;
        if end.is_none() && !self.is_running(call) {
            end = self.stop_of(call.client, call.start, u32::MAX).map(|(stop, _)| stop);
        }
        self.end_ms(end) - self.at_ms(call.start)
    }

    /// Iterates over the starts and stops of consumers and brokers, the clock changes and the offset
    /// resets among the facts `from..until`.
    pub(crate) fn incidents(
        &self,
        from: u32,
        until: u32,
    ) -> impl DoubleEndedIterator<Item = (u32, Fact)> + '_ {
        let all = self.incidents.get_or_init(|| {
            self.facts(0, u32::MAX).filter(|(_, fact)| is_incident(fact)).collect()
        });
        let [from, until] = [from, until].map(|fact| all.partition_point(|(i, _)| *i < fact));
        all[from..until.max(from)].iter().copied().inspect(|_| work::step())
    }

    /// Returns the first stop or hang of a consumer among the facts `from..until`.
    pub(crate) fn stop_of(
        &self,
        client: ClientId,
        from: u32,
        until: u32,
    ) -> Option<(u32, StopKind)> {
        self.incidents(from, until).find_map(|(index, fact)| match fact {
            Fact::ConsumerStopped { client: of, how } if of == client => Some((index, how)),
            _ => None,
        })
    }
}

fn is_incident(fact: &Fact) -> bool {
    matches!(
        fact,
        Fact::ConsumerStarted { .. }
            | Fact::ConsumerStopped { .. }
            | Fact::ConsumerResumed { .. }
            | Fact::BrokerStopped { .. }
            | Fact::BrokerStarted { .. }
            | Fact::ClockJumped { .. }
            | Fact::OffsetReset { .. }
    )
}

#[cfg(test)]
mod tests {
    use lockstep_sim::base::ids::BrokerId;

    use super::*;

    #[test]
    fn a_long_call_ends_after_any_number_of_later_ones() {
        let msg = MsgId(0);
        let queue = MessageQueue { topic: TopicId(0), broker: BrokerId(0), id: 0 };
        let mut history =
            History { msg, group: None, facts: Vec::new(), calls: Vec::new(), running: Vec::new() };
        for client in (0..20).map(ClientId) {
            history.push(
                client.index() as u32,
                Fact::HandlingStarted { client, queue, offset: 0, msg, attempt: 1 },
            );
        }

        history.push(
            20,
            Fact::HandlingEnded {
                client: ClientId(0),
                queue,
                offset: 0,
                msg,
                outcome: Outcome::Success,
            },
        );
        assert_eq!(history.calls[0].end, Some(20));
    }
}
