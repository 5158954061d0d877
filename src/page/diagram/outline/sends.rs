//! The sends of a whole run, including those that are still to come.

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{MessageQueue, Ms, MsgId};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, SendFailure};
use lockstep_sim::protocol::pop::{PopCommand, PopFact};
use lockstep_sim::world::World;

use super::entry;
use crate::run::activity::{is_rejection, label_of};

/// A producer with more messages has no plan.
const MAX_PLANNED: usize = 1_000;

/// Most messages in transit whose followers are noted.
const MAX_IN_TRANSIT: usize = 16;

#[derive(Default)]
pub(crate) struct Sends {
    /// By message.
    logs: Vec<SendLog>,
    in_transit: Vec<MsgId>,
}

#[derive(Clone, Default)]
struct SendLog {
    /// The first attempt.
    start: Option<Ms>,
    is_repeated: bool,
    /// The queue that the producer chose, unless a proxy chooses it.
    queue: Option<MessageQueue>,
    /// Its arrival in the broker's store.
    arrival: Option<Ms>,
    /// Its failure, unless it is sent again.
    failure: Option<Ms>,
    reason: Option<SendFailure>,
    /// The next message with its label, if its send fails.
    resend: Option<MsgId>,
    is_resend: bool,
    /// The messages that are sent while it is in transit.
    followers: Vec<MsgId>,
}

impl Sends {
    pub(super) fn read(&mut self, fact: Fact, at_ms: Ms) {
        match fact {
            Fact::SendStarted { msg, .. } | Fact::Pop(PopFact::EndpointChosen { msg, .. }) => {
                self.start_transit(msg);
                let send = self.log(msg);
                send.start.get_or_insert(at_ms);
                send.failure = None;
                if let Fact::SendStarted { queue, .. } = fact {
                    send.is_repeated |= send.queue.replace(queue).is_some();
                }
            }
            Fact::SendFailed { msg, reason, .. } => {
                self.in_transit.retain(|other| *other != msg);
                let send = self.log(msg);
                send.failure = Some(at_ms);
                send.reason = Some(reason);
            }
            Fact::MessageStored { msg, .. }
            | Fact::MessageScheduled { msg, .. }
            | Fact::TransactionPrepared { msg, .. } => {
                self.in_transit.retain(|other| *other != msg);
                self.log(msg).arrival.get_or_insert(at_ms);
            }
            _ => {}
        }
    }

    fn start_transit(&mut self, msg: MsgId) {
        if self.in_transit.contains(&msg) || self.in_transit.len() == MAX_IN_TRANSIT {
            return;
        }

        for earlier in &self.in_transit {
            let followers = &mut self.logs[earlier.index()].followers;
            if followers.len() < MAX_IN_TRANSIT {
                followers.push(msg);
            }
        }
        self.in_transit.push(msg);
    }

    pub(crate) fn followers(&self, msg: MsgId) -> &[MsgId] {
        self.logs.get(msg.index()).map_or(&[], |send| &send.followers)
    }

    /// Links each failed send to the next one with its label, once all facts are read.
    pub(super) fn link(&mut self, world: &World) {
        let mut messages: Vec<MsgId> = self.all().map(|(msg, _)| msg).collect();
        messages.order_by_key(|msg| label_of(world, *msg));

        for &[msg, next] in messages.array_windows() {
            if self.log(msg).failure.is_some() && label_of(world, msg) == label_of(world, next) {
                self.log(msg).resend = Some(next);
                self.log(next).is_resend = true;
            }
        }
    }

    fn log(&mut self, msg: MsgId) -> &mut SendLog {
        entry(&mut self.logs, msg.index(), SendLog::default())
    }

    fn all(&self) -> impl DoubleEndedIterator<Item = (MsgId, &SendLog)> {
        self.logs.iter().enumerate().map(|(index, send)| (MsgId(index as u32), send))
    }

    /// Returns the queue of the last attempt to send a message.
    pub(crate) fn queue(&self, msg: MsgId) -> Option<MessageQueue> {
        self.logs.get(msg.index())?.queue
    }

    /// Returns the time that a message takes to reach the broker, unless that is no time.
    pub(crate) fn transit_ms(&self, msg: MsgId) -> Option<Ms> {
        let send = self.logs.get(msg.index()).filter(|send| !send.is_repeated)?;
        Some(send.arrival? - send.start?).filter(|transit_ms| *transit_ms > 0)
    }

    /// Whether the last attempt to send a message fails.
    pub(super) fn fails(&self, msg: MsgId) -> bool {
        self.logs.get(msg.index()).is_some_and(|send| send.failure.is_some())
    }

    /// Returns the message that is sent with the same label after the send of `msg` has failed.
    pub(super) fn resend(&self, msg: MsgId) -> Option<MsgId> {
        self.logs.get(msg.index())?.resend
    }

    /// Whether the application sends a message again after its send has failed.
    pub(crate) fn is_resend(&self, msg: MsgId) -> bool {
        self.logs.get(msg.index()).is_some_and(|send| send.is_resend)
    }

    /// Whether the send of a message is rejected at any time.
    pub(crate) fn is_rejected(&self, msg: MsgId) -> bool {
        let unstored = self
            .logs
            .get(msg.index())
            .filter(|send| send.arrival.is_none() && send.resend.is_none());
        unstored.and_then(|send| send.reason).is_some_and(is_rejection)
    }

    /// Returns the message that a label means at a time: the last one with the label of `msg` that
    /// has been sent, or else `msg`. `world` has all messages.
    pub(crate) fn latest(&self, world: &World, msg: MsgId, at_ms: Ms) -> MsgId {
        let is_sent = |send: &SendLog| send.start.is_some_and(|start_ms| start_ms <= at_ms);
        let sent = self.all().filter(|(_, send)| is_sent(send)).map(|(other, _)| other);
        sent.rev().find(|other| label_of(world, msg) == label_of(world, *other)).unwrap_or(msg)
    }

    /// Whether a message is between its producer and the broker at a time.
    pub(crate) fn has_transit_at(&self, at_ms: Ms) -> bool {
        let is_past = |instant: Option<Ms>| instant.is_some_and(|past_ms| past_ms <= at_ms);
        self.logs.iter().any(|s| is_past(s.start) && !is_past(s.arrival) && !is_past(s.failure))
    }
}

/// Returns the distinct labels that a journal gives a producer to send, in order. Generated traffic
/// has none in advance, so a producer with some has no plan.
pub(super) fn plan(journal: &[(Ms, Command)], name: &str, until_ms: Ms) -> Option<Vec<String>> {
    let mut all: Vec<(Ms, String)> = Vec::new();
    for (at_ms, command) in journal {
        let (messages, every_ms) = match command {
            Command::Send { producer, messages, every_ms, .. } if producer == name => {
                (&messages[..], *every_ms)
            }
            Command::Pop(PopCommand::SendTogether { producer, messages, .. })
                if producer == name =>
            {
                (&messages[..], 0)
            }
            Command::SendTransaction { producer, message, .. } if producer == name => {
                (std::slice::from_ref(message), 0)
            }
            Command::SendLoad { producer, .. } if producer == name => return None,
            _ => continue,
        };
        if all.len() + messages.len() > MAX_PLANNED {
            return None;
        }

        for (message, index) in messages.iter().zip(0..) {
            let label = message.label.to_string();
            let due_ms = at_ms + index * every_ms;
            if due_ms <= until_ms && all.iter().all(|(_, other)| *other != label) {
                all.push((due_ms, label));
            }
        }
    }

    all.order_by_key(|(due_ms, _)| *due_ms);
    Some(all.into_iter().map(|(_, label)| label).collect())
}
