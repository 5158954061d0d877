//! Runs one producer against one topic and reports what became of its messages.

use lockstep_sim::model::Model;
use lockstep_sim::protocol::command::{Command, MessageSpec, Selector, SendMode};
use lockstep_sim::protocol::fact::{Fact, SendFailure};
use lockstep_sim::protocol::pop::{PopCommand, PopFact, ProducerSetting};
use lockstep_sim::rules::message_type::TopicType;

use crate::suite::support::case::Trouble;
use crate::suite::support::pop_fixture::{Plan, PopRun, TOPIC};

/// The producer.
pub(crate) const PRODUCER: &str = "p";
/// The proxy that every 5.x run has.
pub(crate) const PROXY: &str = "proxy";

/// A run under construction.
pub(crate) struct Sender {
    /// The commands so far.
    pub plan: Plan,
    /// The topic that messages are sent to.
    pub topic: String,
    requests: u32,
}

/// A finished run.
pub(crate) struct Sent(pub PopRun);

impl Sender {
    /// A producer with this selector. [`Selector::MessageGroup`] makes it a gRPC producer, which
    /// leaves the type check to the proxy.
    pub(crate) fn new(kind: TopicType, queues: u16, selector: Selector) -> Self {
        let mut plan = Plan::newest(queues).kind(kind);
        let (name, topic) = (PRODUCER.to_owned(), Some(TOPIC.to_owned()));
        plan.at(
            0,
            Command::CreateProducer { name, topic, selector, mode: SendMode::Sync, threads: 1 },
        );
        if selector == Selector::MessageGroup {
            let setting = ProducerSetting::ChecksTypes(false);
            plan.pop(0, PopCommand::SetProducer { producer: PRODUCER.to_owned(), setting });
        }
        Self { plan, topic: TOPIC.to_owned(), requests: 0 }
    }

    /// A gRPC producer.
    pub(crate) fn grpc(kind: TopicType, queues: u16) -> Self {
        Self::new(kind, queues, Selector::MessageGroup)
    }

    /// The model, for overriding a constant.
    pub(crate) fn model(&mut self) -> &mut Model {
        &mut self.plan.model
    }

    /// Adds a request with `count` messages of a message group, each adjusted by `change`.
    pub(crate) fn request(
        &mut self,
        group: Option<&str>,
        count: u32,
        change: impl Fn(&mut MessageSpec),
    ) {
        self.requests += 1;
        let series = format!("s{}x", self.requests);
        let mut messages: Vec<_> = (0..count).map(|n| MessageSpec::new(&series, n)).collect();
        messages.iter_mut().for_each(change);
        self.plan.at(0, Command::NameMessageGroup { series, key: group.map(str::to_owned) });
        let (producer, topic, thread) = (PRODUCER.to_owned(), Some(self.topic.clone()), 0);
        let send = match count {
            1 => Command::Send { producer, topic, thread, messages, every_ms: 0 },
            _ => Command::Pop(PopCommand::SendTogether { producer, topic, thread, messages }),
        };
        self.plan.at(10, send);
    }

    /// Adds a request with one plain message.
    pub(crate) fn send(&mut self, group: Option<&str>) {
        self.request(group, 1, |_| {});
    }

    /// Runs until every send has ended.
    pub(crate) fn run(self) -> Result<Sent, Trouble> {
        let mut run = self.plan.run();
        run.until(10_000)?;
        Ok(Sent(run))
    }
}

impl Sent {
    fn each<T>(&self, select: impl Fn(&Fact) -> Option<T>) -> Vec<T> {
        self.0.facts.iter().filter_map(|(_, fact)| select(fact)).collect()
    }

    /// Queue id of each stored message.
    pub(crate) fn queues(&self) -> Vec<u16> {
        self.each(|fact| match fact {
            Fact::MessageStored { queue, .. } => Some(queue.id),
            _ => None,
        })
    }

    /// Queue id that the gRPC client chose for each attempt.
    pub(crate) fn candidates(&self) -> Vec<u16> {
        self.each(|fact| match fact {
            Fact::Pop(PopFact::EndpointChosen { queue, .. }) => Some(queue.id),
            _ => None,
        })
    }

    /// The failure of the only send; `None` if its message was stored.
    pub(crate) fn failure(&self) -> Result<Option<SendFailure>, Trouble> {
        let failures = self.each(|fact| match fact {
            Fact::SendFailed { reason, .. } => Some(*reason),
            _ => None,
        });
        let stored = self.0.world.brokers[0].store.record_count() > 0;
        match (&failures[..], stored) {
            ([], true) => Ok(None),
            ([failure], false) => Ok(Some(*failure)),
            _ => Err(Trouble::Wrong(format!("stored: {stored}, failures: {failures:?}"))),
        }
    }
}
