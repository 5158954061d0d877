//! What the fault-free run reveals: when messages are in flight, and on which nodes.

use fastrand::Rng;
use lockstep_scenario::Program;
use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, MessageQueue, Ms, MsgId, Party};
use lockstep_sim::model::Model;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, FactRecord, StopKind};
use lockstep_sim::protocol::pop::{PopCommand, PopFact};
use lockstep_sim::world::World;

/// Longer timeouts of the model, including disabled ones, count as this long.
pub(super) const LONGEST_TIMEOUT_MS: Ms = 600_000;
/// Maximum number of moments kept of each sort.
const SAMPLE_SIZE: u32 = 1_024;

/// Something that a producer or consumer did in the fault-free run.
#[derive(Clone, Copy)]
pub(super) struct Moment {
    pub at_ms: Ms,
    /// The end of a listener call; otherwise `at_ms`.
    pub until_ms: Ms,
    pub party: Party,
    pub queue: MessageQueue,
    pub msg: Option<MsgId>,
}

/// A uniform sample of bounded size.
#[derive(Default)]
struct Sample {
    moments: Vec<Moment>,
    offered: u32,
}

impl Sample {
    fn offer(&mut self, moment: Moment, rng: &mut Rng) {
        self.offered += 1;
        if self.offered <= SAMPLE_SIZE {
            self.moments.push(moment);
        } else if let Some(slot) = self.moments.get_mut(rng.u32(..self.offered) as usize) {
            *slot = moment;
        }
    }
}

/// Collects the targets from the facts of the fault-free run.
pub(super) struct Recorder {
    until_ms: Ms,
    rng: Rng,
    deliveries: Sample,
    sends: Sample,
    rebalances: Sample,
    lifetimes: Vec<(Ms, Ms)>,
}

impl Recorder {
    pub(crate) fn new(until_ms: Ms) -> Self {
        Self {
            until_ms,
            rng: Rng::with_seed(0),
            deliveries: Sample::default(),
            sends: Sample::default(),
            rebalances: Sample::default(),
            lifetimes: Vec::new(),
        }
    }

    pub(crate) fn observe(&mut self, record: &FactRecord) {
        let at_ms = record.at_ms;
        let moment = |party, queue, msg| Moment { at_ms, until_ms: at_ms, party, queue, msg };
        match record.fact {
            Fact::ConsumerStarted { client } => {
                let count = self.lifetimes.len().max(client.index() + 1);
                self.lifetimes.resize(count, (at_ms, Ms::MAX));
            }
            Fact::ConsumerStopped { client, how } if how != StopKind::Hang => {
                if let Some(lifetime) = self.lifetimes.get_mut(client.index()) {
                    lifetime.1 = lifetime.1.min(at_ms);
                }
            }
            Fact::HandlingEnded { client, msg, .. } => {
                let is_call = |call: &&mut Moment| {
                    (call.party, call.msg) == (Party::Client(client), Some(msg))
                };
                if let Some(call) = self.deliveries.moments.iter_mut().rev().find(is_call)
                    && call.until_ms == call.at_ms
                    && at_ms <= self.until_ms
                {
                    call.until_ms = at_ms;
                }
            }
            _ if at_ms > self.until_ms => {}
            Fact::HandlingStarted { client, queue, msg, .. } => {
                let call = moment(Party::Client(client), queue, Some(msg));
                self.deliveries.offer(call, &mut self.rng);
            }
            Fact::SendStarted { producer, msg, queue, .. }
            | Fact::Pop(PopFact::EndpointChosen { producer, msg, queue, .. }) => {
                let send = moment(Party::Producer(producer), queue, Some(msg));
                self.sends.offer(send, &mut self.rng);
            }
            Fact::QueueAdded { client, queue, .. } | Fact::QueueDropped { client, queue, .. } => {
                self.rebalances.offer(moment(Party::Client(client), queue, None), &mut self.rng);
            }
            _ => {}
        }
    }

    pub(crate) fn finish(self, world: World, program: &Program) -> Targets {
        let names = &world.shared.names;
        let is_free = |name: &String| names.party(name).is_none() && names.group(name).is_none();
        let free_names = (1..).map(|number| format!("c{number}")).filter(is_free).take(2).collect();
        let consumers = (names.clients.iter().zip(&self.lifetimes))
            .map(|(name, &(from_ms, until_ms))| {
                let mut planned = program.commands.iter().rev();
                let start = planned.find(|p| p.at_ms <= from_ms && starts(&p.command, name));
                Consumer { from_ms, until_ms, start: start.map(|p| p.command.clone()) }
            })
            .collect();
        let mut declared = Vec::new();
        let mut resized = Vec::new();
        for planned in &program.commands {
            match &planned.command {
                Command::AddBroker { name }
                | Command::AddSlave { name, .. }
                | Command::Pop(PopCommand::AddProxy { name })
                | Command::CreateProducer { name, .. } => {
                    declared.extend(names.party(name).map(|party| (party, planned.at_ms)));
                }
                Command::CreateTopic { name, .. } | Command::UpdateTopic { name, .. } => {
                    resized.push((name.clone(), planned.at_ms));
                }
                _ => {}
            }
        }
        Targets {
            deliveries: self.deliveries.moments,
            sends: self.sends.moments,
            rebalances: self.rebalances.moments,
            timeouts_ms: timeouts_ms(&world.shared.model),
            consumers,
            free_names,
            declared,
            resized,
            world,
        }
    }
}

fn starts(command: &Command, consumer: &str) -> bool {
    matches!(command, Command::StartConsumer { name, .. } | Command::Pop(PopCommand::Start { name, .. })
        if name == consumer)
}

/// Returns the distinct lease and timeout lengths of a model.
fn timeouts_ms(model: &Model) -> Vec<Ms> {
    let mut lengths = vec![
        model.send_msg_timeout_ms,
        model.grpc_request_timeout_ms,
        model.persist_consumer_offset_interval_ms,
        model.min_invisible_time_for_recv_ms,
        model.rebalance_wait_interval_ms,
        model.force_unlock_after_ms,
        model.client_lock_max_live_time_ms,
        model.poll_name_server_interval_ms,
        model.rebalance_lock_max_live_time_ms,
        model.default_invisible_time_ms,
        model.channel_expired_timeout_ms,
    ];
    lengths.retain(|ms| (1..=LONGEST_TIMEOUT_MS).contains(ms));
    lengths.order();
    lengths.dedup();
    lengths
}

/// A consumer process of the fault-free run.
pub(super) struct Consumer {
    pub from_ms: Ms,
    pub until_ms: Ms,
    /// The command that started it.
    pub start: Option<Command>,
}

/// The nodes, times and durations that faults are aimed at.
pub(super) struct Targets {
    /// The final state of the fault-free run, for names and settings.
    pub world: World,
    pub deliveries: Vec<Moment>,
    pub sends: Vec<Moment>,
    pub rebalances: Vec<Moment>,
    pub timeouts_ms: Vec<Ms>,
    /// By client id.
    pub consumers: Vec<Consumer>,
    /// Names for consumers that join.
    pub free_names: Vec<String>,
    declared: Vec<(Party, Ms)>,
    /// Each time at which the scenario sets the queue counts of a topic.
    resized: Vec<(String, Ms)>,
}

impl Targets {
    pub(crate) fn has_activity(&self) -> bool {
        !(self.deliveries.is_empty() && self.sends.is_empty() && self.rebalances.is_empty())
    }

    pub(crate) fn name(&self, party: Party) -> String {
        self.world.shared.names.party_name(party).to_owned()
    }

    /// Returns the time from which a node exists.
    pub(crate) fn since_ms(&self, party: Party) -> Ms {
        match party {
            Party::Client(client) => self.consumers.get(client.index()).map_or(0, |c| c.from_ms),
            _ => self.declared.iter().find(|(of, _)| *of == party).map_or(0, |(_, ms)| *ms),
        }
    }

    /// Returns when the scenario last sets the queue counts of a topic; `None` for a system topic.
    pub(crate) fn last_resize_ms(&self, topic: &str) -> Option<Ms> {
        self.resized.iter().rev().find(|(name, _)| name == topic).map(|(_, at_ms)| *at_ms)
    }

    /// Returns the proxy through which a producer or consumer reaches the brokers.
    pub(crate) fn proxy_of(&self, party: Party) -> Option<Party> {
        let proxy = match party {
            Party::Client(client) => self.world.clients[client.index()].grpc()?.proxy,
            Party::Producer(producer) => self.world.producers[producer.index()].proxy?,
            _ => return None,
        };
        Some(Party::Proxy(proxy))
    }

    /// Returns the consumer processes that are alive at a time.
    pub(crate) fn alive_at(&self, at_ms: Ms) -> Vec<ClientId> {
        let all = (0..).map(ClientId).zip(&self.consumers);
        all.filter(|(_, c)| (c.from_ms..c.until_ms).contains(&at_ms)).map(|(id, _)| id).collect()
    }
}
