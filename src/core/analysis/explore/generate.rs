//! Draws a schedule of faults. Most faults of a schedule cluster around one moment of the
//! fault-free run, because violations tend to need faults that overlap on one queue.

use fastrand::Rng;
use lockstep_sim::base::hash::StableHasher;
use lockstep_sim::base::ids::{ClientId, Ms, Party};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::command::{Attempts, Command, HandlerRule};
use lockstep_sim::protocol::event::PacketKind;
use lockstep_sim::protocol::fact::{BrokerStop, StopKind};
use lockstep_sim::protocol::pop::{GrpcKind, PopCommand, SimpleMode};

use super::fault::Fault;
use super::targets::{Moment, Targets};
use super::{FaultKind, Options};

/// Numbers of faults in a schedule, each equally likely.
const SIZES: [usize; 8] = [1, 1, 2, 2, 2, 3, 3, 4];
/// Maximum number of draws for a schedule; some kinds do not apply to some scenarios.
const MAX_DRAWS: usize = 16;
/// The scenario language's limit on the queue count.
const MAX_QUEUES: u16 = 1_024;

/// Returns schedule number `index`.
pub(super) fn schedule(targets: &Targets, options: &Options, index: u32) -> Vec<Fault> {
    let rng = Rng::with_seed(StableHasher::of(&(options.seed(), index)));
    let mut generator = Generator { targets, rng, faults: Vec::new(), joins: 0 };
    generator.fill(options.faults());
    generator.faults
}

struct Generator<'a> {
    targets: &'a Targets,
    rng: Rng,
    faults: Vec<Fault>,
    joins: usize,
}

impl Generator<'_> {
    fn fill(&mut self, kinds: &[FaultKind]) -> Option<()> {
        let size = self.pick(&SIZES)?;
        let focus = self.moment()?;
        for _ in 0..MAX_DRAWS {
            let moment = if self.chance(75) { focus } else { self.moment()? };
            let at_ms = self.time(moment);
            let fault = match self.pick(kinds)? {
                FaultKind::Crash => self.crash(moment, at_ms),
                FaultKind::Pause => self.pause(moment, at_ms),
                FaultKind::Partition => self.partition(moment, at_ms),
                FaultKind::LostResponse => self.lost_response(moment, at_ms),
                FaultKind::Join => self.join(moment, at_ms),
                FaultKind::Resize => self.resize(moment, at_ms),
                FaultKind::ListenerFailure => self.listener_failure(moment),
            };
            self.faults.extend(fault);
            if self.faults.len() == size {
                break;
            }
        }
        Some(())
    }

    fn chance(&mut self, percent: u32) -> bool {
        self.rng.u32(..100) < percent
    }

    /// Draws a `u32`, because a `usize` would give other schedules in WebAssembly.
    fn pick<T: Copy>(&mut self, items: &[T]) -> Option<T> {
        items.get(self.rng.u32(..items.len().max(1) as u32) as usize).copied()
    }

    fn moment(&mut self) -> Option<Moment> {
        let Targets { deliveries, sends, rebalances, .. } = self.targets;
        let preferred =
            self.pick(&[deliveries, deliveries, deliveries, sends, sends, rebalances])?;
        let moments = [preferred, deliveries, sends, rebalances];
        self.pick(moments.into_iter().find(|moments| !moments.is_empty())?)
    }

    /// Draws a time at, during or before a moment, or during the previous fault.
    fn time(&mut self, moment: Moment) -> Ms {
        let previous = self.faults.last().map(|fault| (fault.at_ms, fault.end_ms()));
        if let Some((from_ms, until_ms)) = previous.filter(|_| self.chance(40)) {
            let until_ms = if self.chance(50) { from_ms } else { until_ms };
            return self.rng.i64(from_ms..=until_ms + 2_000);
        }
        match self.rng.u32(..8) {
            0 => moment.at_ms,
            1 => moment.until_ms + 1,
            2..=4 => self.rng.i64(moment.at_ms + 1..=moment.until_ms.max(moment.at_ms + 1)),
            5 => moment.at_ms - self.rng.i64(1..=1_500),
            6 => moment.until_ms + self.rng.i64(1..=5_000),
            // Clients learn of a change only when a lease or a cached route expires.
            _ => moment.at_ms - self.duration().min(self.rng.i64(0..=moment.at_ms.max(0))),
        }
    }

    /// Draws a short duration, or one just below, just above or well above a timeout.
    fn duration(&mut self) -> Ms {
        let timeout_ms = self.pick(&self.targets.timeouts_ms).unwrap_or(1_000);
        let ms = match self.rng.u32(..5) {
            0 => self.rng.i64(100..=3_000),
            1 => timeout_ms - self.rng.i64(0..=timeout_ms / 10),
            2 | 3 => timeout_ms + self.rng.i64(0..=2_000),
            _ => timeout_ms + self.rng.i64(0..=timeout_ms),
        };
        ms.max(1)
    }

    /// Returns the moment's consumer, or sometimes another one that is alive.
    fn consumer(&mut self, moment: Moment, at_ms: Ms) -> Option<ClientId> {
        match moment.party {
            Party::Client(client) if self.chance(80) => Some(client),
            _ => self.pick(&self.targets.alive_at(at_ms.max(moment.at_ms))),
        }
    }

    /// Returns a slave of the moment's broker. Draws nothing if it has none.
    fn slave(&mut self, moment: Moment) -> Option<Party> {
        let slaves = self.targets.world.shared.names.slaves_of(moment.queue.broker);
        let slaves: Vec<Party> = slaves.map(Party::Broker).collect();
        slaves.first().and_then(|_| self.pick(&slaves))
    }

    fn on(&self, party: Party, at_ms: Ms, command: Command) -> Fault {
        Fault::new(at_ms, self.targets.since_ms(party), command)
    }

    fn crash(&mut self, moment: Moment, at_ms: Ms) -> Option<Fault> {
        let outage_ms = self.duration();
        if self.chance(if matches!(moment.party, Party::Client(_)) { 70 } else { 20 }) {
            let client = self.consumer(moment, at_ms)?;
            let party = Party::Client(client);
            let how = self.pick(&[StopKind::Clean, StopKind::Crash, StopKind::Silent])?;
            let name = self.targets.name(party);
            let fault = self.on(party, at_ms, Command::StopConsumer { name, how });
            let start = self.targets.consumers.get(client.index())?.start.clone()?;
            return Some(if self.chance(70) { fault.recovering(outage_ms, start) } else { fault });
        }
        if let Some(party) = self.targets.proxy_of(moment.party).filter(|_| self.chance(35)) {
            let run =
                |up| Command::Pop(PopCommand::RunProxy { proxy: self.targets.name(party), up });
            return Some(self.on(party, at_ms, run(false)).recovering(outage_ms, run(true)));
        }
        let slave = self.slave(moment);
        let party = slave.filter(|_| self.chance(35)).unwrap_or(Party::Broker(moment.queue.broker));
        let broker = Some(self.targets.name(party));
        let how = self.pick(&[BrokerStop::Clean, BrokerStop::Crash, BrokerStop::PowerLoss])?;
        // Only a deployment with slaves is meant to survive the loss of a disk.
        let how = if slave.is_some() && self.chance(15) { BrokerStop::DiskLoss } else { how };
        let stop = Command::StopBroker { broker: broker.clone(), how };
        Some(self.on(party, at_ms, stop).recovering(outage_ms, Command::StartBroker { broker }))
    }

    fn pause(&mut self, moment: Moment, at_ms: Ms) -> Option<Fault> {
        let pause_ms = self.duration();
        if self.chance(50) {
            let whole_seconds_ms = (pause_ms + 999) / 1_000 * 1_000;
            let attempts = self.pick(&[Attempts::First(1), Attempts::All])?;
            return self.listener_rule(moment, attempts, None, Some(whole_seconds_ms));
        }
        let party = Party::Client(self.consumer(moment, at_ms)?);
        let name = self.targets.name(party);
        let hang = Command::StopConsumer { name: name.clone(), how: StopKind::Hang };
        Some(self.on(party, at_ms, hang).recovering(pause_ms, Command::ResumeConsumer { name }))
    }

    /// Returns one hop of the moment's request path, the requesting node first.
    fn hop(&mut self, moment: Moment) -> (Party, Party) {
        let broker = Party::Broker(moment.queue.broker);
        match self.targets.proxy_of(moment.party) {
            Some(proxy) if self.chance(70) => (moment.party, proxy),
            Some(proxy) => (proxy, broker),
            None => (moment.party, broker),
        }
    }

    fn partition(&mut self, moment: Moment, at_ms: Ms) -> Option<Fault> {
        let (client, server) = match self.slave(moment).filter(|_| self.chance(35)) {
            Some(slave) => (slave, Party::Broker(moment.queue.broker)),
            None => self.hop(moment),
        };
        let earliest_ms = self.targets.since_ms(client).max(self.targets.since_ms(server));
        let (a, b) = (self.targets.name(client), self.targets.name(server));
        let cut = Fault::new(at_ms, earliest_ms, Command::Cut { a: a.clone(), b: b.clone() });
        Some(cut.recovering(self.duration(), Command::Heal { a, b }))
    }

    fn lost_response(&mut self, moment: Moment, at_ms: Ms) -> Option<Fault> {
        use PacketKind as P;
        let kinds: &[PacketKind] = match (moment.party, self.targets.proxy_of(moment.party)) {
            (Party::Producer(_), _) => &[P::SendAnswer],
            (_, Some(_)) => &[P::ReceiveAnswer, P::AckAnswer],
            (_, None) => &[P::PullAnswer, P::LockAnswer, P::QueryAnswer, P::SendBackAnswer],
        };
        let (party, _) = self.hop(moment);
        let command = Command::DropNext {
            from: None,
            to: Some(self.targets.name(party)),
            kind: self.pick(kinds)?,
            count: self.pick(&[1, 1, 2, 3])?,
            noticed: self.chance(25),
        };
        Some(self.on(party, at_ms.min(moment.until_ms), command))
    }

    /// Starts a copy of an existing consumer. Consumers that the scenario controls by hand or
    /// configures individually are not copied.
    fn join(&mut self, moment: Moment, at_ms: Ms) -> Option<Fault> {
        let client = self.consumer(moment, at_ms)?;
        let party = Party::Client(client);
        let (names, original) = (&self.targets.world.shared.names, self.targets.name(party));
        if names.own_subscriptions.contains_key(&original) || names.own_keys.contains_key(&original)
        {
            return None;
        }
        let mut start = self.targets.consumers.get(client.index())?.start.clone()?;
        match &mut start {
            Command::Pop(PopCommand::Start {
                kind: GrpcKind::Simple(SimpleMode::Scripted),
                ..
            }) => return None,
            Command::StartConsumer { name, .. } | Command::Pop(PopCommand::Start { name, .. }) => {
                name.clone_from(self.targets.free_names.get(self.joins)?);
            }
            _ => return None,
        }
        self.joins += 1;
        Some(self.on(party, at_ms, start))
    }

    /// Resizes a topic after the scenario's own last change, whose omitted counts it would affect.
    fn resize(&mut self, moment: Moment, at_ms: Ms) -> Option<Fault> {
        let topic = &self.targets.world.shared.names.topics[moment.queue.topic.index()];
        let earliest_ms = self.targets.last_resize_ms(&topic.name)?;
        let old = topic.write_queues;
        let new = self.pick(&[old * 2, old * 2, old + 1, old / 2, old.saturating_sub(1)])?;
        let name = topic.name.clone();
        let command = Command::UpdateTopic { name, read_queues: new, write_queues: new };
        (1..=MAX_QUEUES).contains(&new).then(|| Fault::new(at_ms, earliest_ms, command))
    }

    fn listener_failure(&mut self, moment: Moment) -> Option<Fault> {
        let times = self.rng.u32(2..=20);
        let attempts = self.pick(&[Attempts::First(1), Attempts::First(times), Attempts::All])?;
        self.listener_rule(moment, attempts, Some(Outcome::Later), None)
    }

    /// Returns a rule for the message of a listener call: the moment's, or else any.
    fn listener_rule(
        &mut self,
        moment: Moment,
        attempts: Attempts,
        outcome: Option<Outcome>,
        handle_ms: Option<Ms>,
    ) -> Option<Fault> {
        let call = match moment {
            Moment { party: Party::Client(_), msg: Some(_), .. } => moment,
            _ => self.pick(&self.targets.deliveries)?,
        };
        let label = Some(self.targets.world.shared.label(call.msg?));
        let rule = HandlerRule { group: None, client: None, label, attempts, outcome, handle_ms };
        Some(Fault::new(call.at_ms, 0, Command::Handle(rule)))
    }
}
