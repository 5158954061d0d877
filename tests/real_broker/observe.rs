//! Derives from a simulated run what the driver observes in a real one (`Observations.java`).

use std::collections::BTreeMap;

use lockstep_scenario::Program;
use lockstep_sim::base::code::Code;
use lockstep_sim::base::ids::{ClientId, MessageQueue, Ms, MsgId, TopicId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::command::{Command, Refusal};
use lockstep_sim::protocol::fact::{Fact, SendFailure, TypeCheck};
use lockstep_sim::protocol::pop::{ActKind, GrpcKind, PopCommand, PopFact, SimpleMode};
use lockstep_sim::protocol::pop_packet::GrpcCode;
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

use super::plan::Plan;

/// A simulated event.
pub(super) struct Simulated {
    pub text: String,
    pub at_ms: Ms,
    /// Sort key within the stream: the offset for concurrent listener calls, otherwise 0.
    rank: u32,
}

/// The events of a simulated run, by stream.
pub(super) type Streams = BTreeMap<String, Vec<Simulated>>;

/// Runs a program and returns its events.
pub(super) fn observe(program: &Program, until_ms: Ms) -> Streams {
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    session.run_until(until_ms);
    let mut observer = Observer {
        program,
        world: session.world(),
        plan: Plan::of(program),
        first_queues: BTreeMap::new(),
        now_ms: 0,
        streams: Streams::new(),
    };
    for record in session.facts() {
        observer.now_ms = record.at_ms;
        observer.fact(record.fact);
    }
    for events in observer.streams.values_mut() {
        events.sort_by_key(|event| event.rank);
    }
    observer.streams
}

struct Observer<'a> {
    program: &'a Program,
    world: &'a World,
    plan: Plan,
    /// The queue of each topic's first message.
    first_queues: BTreeMap<TopicId, u16>,
    now_ms: Ms,
    streams: Streams,
}

impl Observer<'_> {
    fn fact(&mut self, fact: Fact) {
        let shared = &self.world.shared;
        let names = &shared.names;
        match fact {
            Fact::MessageStored { msg, queue, offset, .. } if self.is_user_queue(queue) => {
                self.first_queues.entry(queue.topic).or_insert(queue.id);
                let text = format!("{} offset {offset}", shared.label(msg));
                self.push(format!("stored in {}", self.queue_name(queue)), text, 0);
            }
            Fact::DeadLettered { group, msg, offset, .. } => {
                let text = format!("{} offset {offset}", shared.label(msg));
                self.push(format!("dead letters of {}", names.groups[group.index()].name), text, 0);
            }
            Fact::HandlingStarted { client, queue, offset, msg, attempt }
                if !self.is_scripted(client) =>
            {
                self.delivered(client, queue, offset, msg, attempt);
            }
            Fact::Pop(PopFact::Received { client, queue, offset, msg, attempt })
                if self.is_scripted(client) =>
            {
                self.delivered(client, queue, offset, msg, attempt.into());
            }
            // The driver reads the store when the run has ended.
            Fact::MessageLost { queue, .. } if self.is_user_queue(queue) => {
                let stream = format!("stored in {}", self.queue_name(queue));
                self.streams.entry(stream).or_default().pop();
            }
            Fact::SendFailed { producer, msg, reason: SendFailure::TooFewReplicas } => {
                let text = format!("send {}: {}", shared.label(msg), SendFailure::TOO_FEW_REPLICAS);
                self.failed(&names.producers[producer.index()], text);
            }
            Fact::SendCompleted { producer, msg, status: Some(status), .. } => {
                let text = format!("send {}: {}", shared.label(msg), status.code());
                self.failed(&names.producers[producer.index()], text);
            }
            Fact::SendFailed { producer, msg, reason } => {
                let text = format!("send {}: {}", shared.label(msg), self.send_code(reason));
                self.failed(&names.producers[producer.index()], text);
            }
            Fact::Pop(PopFact::ReceivedNothing { client, code }) if self.is_simple(client) => {
                let name = &names.clients[client.index()];
                if code != GrpcCode::MessageNotFound {
                    self.failed(name, format!("receive: {}", code.number()));
                } else if self.is_scripted(client) {
                    self.failed(name, "receive: no message".to_owned());
                }
            }
            Fact::Pop(PopFact::ActFailed { client, msg, act, code, .. })
                if self.is_simple(client) =>
            {
                let verb = if act == ActKind::Change { "change-invisible" } else { "ack" };
                let code = code.map_or("timeout".to_owned(), |code| code.number().to_string());
                let text = format!("{verb} {}: {code}", shared.label(msg));
                self.failed(&names.clients[client.index()], text);
            }
            Fact::BrokerStarted { .. } if self.now_ms > 0 => {
                self.push("broker restarts".to_owned(), "accepts connections".to_owned(), 0);
            }
            Fact::CommandRefused { index } => self.refused(index),
            _ => {}
        }
    }

    fn delivered(
        &mut self,
        client: ClientId,
        queue: MessageQueue,
        offset: u32,
        msg: MsgId,
        attempt: u32,
    ) {
        let shared = &self.world.shared;
        let group = &shared.names.groups[self.world.clients[client.index()].group().index()];
        let source = match self.is_user_queue(queue) {
            true => self.queue_name(queue),
            false => "its retry topic".to_owned(),
        };
        let (label, consumer) = (shared.label(msg), &shared.names.clients[client.index()]);
        let receiver = if self.plan.separates_consumers() { consumer } else { &group.name };
        self.push(
            format!("delivered to {receiver} from {source}"),
            format!("{label} offset {offset} attempt {attempt} by {consumer}"),
            if group.listener == ListenerKind::Orderly { 0 } else { offset },
        );
    }

    fn refused(&mut self, index: u32) {
        let command = &self.program.commands[index as usize].command;
        match (command, self.world.refusal(index).unwrap()) {
            (Command::Pop(command), Refusal::NotHeld { consumer, message }) => {
                let is_ack = matches!(command, PopCommand::Ack { .. });
                let verb = if is_ack { "ack" } else { "change-invisible" };
                self.failed(consumer, format!("{verb} {message}: not received"));
            }
            (Command::ResetOffset { .. }, Refusal::Broker { code, .. }) => {
                self.failed("admin", format!("reset: {code}"));
            }
            (Command::ResetOffset { .. }, Refusal::SkippedByTool) => {
                self.failed("admin", "reset: skipped".to_owned());
            }
            // The driver performed the command, so no recording has this event.
            (_, refusal) => self.failed("admin", format!("{refusal:?}")),
        }
    }

    /// The response code that the client reports, or a word for a failure without a response.
    fn send_code(&self, reason: SendFailure) -> String {
        match reason {
            SendFailure::SelectorThrew => "selector".to_owned(),
            SendFailure::NoWritableQueue => "no route".to_owned(),
            SendFailure::TimedOut { .. } => "timeout".to_owned(),
            SendFailure::ConnectionFailed => "connection".to_owned(),
            SendFailure::GroupWithDelay | SendFailure::TypeConflict { by: TypeCheck::Sdk, .. } => {
                "rejected by the client".to_owned()
            }
            SendFailure::TypeConflict { by: TypeCheck::Proxy, .. } => {
                GrpcCode::MessagePropertyConflictWithType.number().to_string()
            }
            SendFailure::TypeConflict { by: TypeCheck::RemotingProxy, .. }
            | SendFailure::TimerIllegal => "13".to_owned(),
            SendFailure::IllegalQueueId => self.program.model.illegal_queue_code.to_string(),
            SendFailure::Grpc(code) => code.number().to_string(),
            other => format!("{other:?}"),
        }
    }

    fn failed(&mut self, party: &str, text: String) {
        self.push(format!("errors of {party}"), text, 0);
    }

    fn push(&mut self, stream: String, text: String, rank: u32) {
        self.streams.entry(stream).or_default().push(Simulated { text, at_ms: self.now_ms, rank });
    }

    fn is_user_queue(&self, queue: MessageQueue) -> bool {
        self.world.shared.names.topics[queue.topic.index()].usage == TopicUse::User
    }

    fn queue_name(&self, queue: MessageQueue) -> String {
        let topic = &self.world.shared.names.topics[queue.topic.index()];
        if !self.plan.round_robin_topics().any(|name| name == topic.name) {
            return format!("{} q{}", topic.name, queue.id);
        }
        let (first, count) = (self.first_queues[&queue.topic], topic.most_queues);
        format!("{} first+{}", topic.name, (queue.id + count - first) % count)
    }

    fn grpc_kind(&self, client: ClientId) -> Option<GrpcKind> {
        Process::grpc(&self.world.clients[client.index()]).map(|client| client.kind)
    }

    fn is_simple(&self, client: ClientId) -> bool {
        matches!(self.grpc_kind(client), Some(GrpcKind::Simple(_)))
    }

    fn is_scripted(&self, client: ClientId) -> bool {
        self.grpc_kind(client) == Some(GrpcKind::Simple(SimpleMode::Scripted))
    }
}
