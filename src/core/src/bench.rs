//! Benchmarks of the simulation engine. The caller supplies the clock, so the same code runs
//! natively and in a browser.

pub mod search;

use lockstep_analysis::explain::{Run, reason, waiting};
use lockstep_analysis::index::FactIndex;
use lockstep_sim::base::ids::{ClientId, Ms};
use lockstep_sim::base::listener::{ListenerKind, Outcome};
use lockstep_sim::model::Model;
use lockstep_sim::protocol::command::{
    Command, GroupSetting, HandlerRule, Load, Selector, SendMode, Subscription,
};
use lockstep_sim::protocol::distribution::Distribution;
use lockstep_sim::protocol::event::{ClientTimer, Event};
use lockstep_sim::rules::message_type::TopicType;
use lockstep_sim::runtime::agenda::Agenda;
use lockstep_sim::session::Session;

/// Benchmark results. Rates are per second of the caller's clock.
#[derive(Clone, Debug, PartialEq)]
pub struct Report {
    /// Events per second, with facts recorded and guarantees checked.
    pub engine_per_second: f64,
    /// Number of events in that run.
    pub engine_events: u32,
    /// Number of facts in that run.
    pub engine_facts: usize,
    /// Final hash of that run, identical on every platform.
    pub engine_hash: u64,
    /// Events per second of the same run without checks.
    pub unchecked_per_second: f64,
    /// Events per second with checks and with an incrementally updated [`FactIndex`].
    pub explained_per_second: f64,
    /// Message status queries ([`reason`]) per second.
    pub reasons_per_second: f64,
    /// Pop-and-push pairs per second on the event queue alone.
    pub agenda_per_second: f64,
    /// Number of events in the run used for the seek benchmarks.
    pub seek_events: u32,
    /// Median and 95th percentile of a seek to a random event, in ms.
    pub seek_ms: (f64, f64),
    /// Median and 95th percentile of one step back, in ms.
    pub back_ms: (f64, f64),
}

/// Returns the benchmark session: a topic with 64 queues, an orderly consumer group of four, and
/// `messages` messages over 500 message groups, of which five fail once. It exercises locks,
/// renewals, suspensions, pulls and offsets.
pub fn load(messages: u32) -> Session {
    let own = str::to_owned;
    let mut commands = vec![
        Command::CreateTopic {
            name: own("orders"),
            kind: TopicType::Fifo,
            read_queues: 64,
            write_queues: 64,
        },
        Command::CreateGroup {
            name: own("billing"),
            subscriptions: vec![Subscription { topic: own("orders"), tags: Vec::new() }],
            listener: ListenerKind::Orderly,
        },
        Command::SetGroup { group: own("billing"), setting: GroupSetting::HandleMs(1, 3) },
        Command::CreateProducer {
            name: own("p1"),
            topic: Some(own("orders")),
            selector: Selector::MessageGroup,
            mode: SendMode::Sync,
            threads: 8,
        },
    ];
    for name in ["c1", "c2", "c3", "c4"] {
        commands.push(Command::StartConsumer {
            name: own(name),
            group: own("billing"),
            threads: None,
        });
    }
    let load = Load {
        count: messages,
        groups: 500,
        per_second: 10_000,
        distribution: Distribution::UNIFORM,
        same_keys: false,
        beside: Vec::new(),
    };
    commands.push(Command::SendLoad { producer: own("p1"), topic: None, load });
    for series in ["A", "M", "Z", "BC", "GH"] {
        commands.push(Command::Handle(HandlerRule {
            group: None,
            client: None,
            label: Some(lockstep_sim::protocol::command::Label { series: own(series), number: 3 }),
            attempts: lockstep_sim::protocol::command::Attempts::First(1),
            outcome: Some(Outcome::Later),
            handle_ms: None,
        }));
    }
    let commands = commands.into_iter().map(|command| (0, command)).collect();
    Session::new(7, Model::named("5.3").unwrap_or_else(|| unreachable!("5.3 is known")), commands)
}

/// Runs all benchmarks; `now_ms` is the caller's clock.
pub fn run(now_ms: &dyn Fn() -> f64) -> Report {
    let (engine_per_second, session) = best_of(3, now_ms, || {
        let mut session = load(100_000);
        let begin = now_ms();
        session.run_until(20_000);
        (f64::from(session.event()) / (now_ms() - begin) * 1e3, session)
    });
    let (unchecked_per_second, ()) = best_of(3, now_ms, || {
        let mut session = load(100_000).unwatched();
        let begin = now_ms();
        session.run_until(20_000);
        (f64::from(session.event()) / (now_ms() - begin) * 1e3, ())
    });
    let (explained_per_second, ()) = best_of(3, now_ms, || (explained(now_ms), ()));
    let (reasons_per_second, ()) = best_of(3, now_ms, || (reasons(now_ms), ()));
    let (agenda_per_second, ()) = best_of(3, now_ms, || (bare_agenda(now_ms), ()));
    let mut seeker = load(12_000);
    while seeker.event() < 100_000 && seeker.step() {}
    let (seek_ms, back_ms) = seeks(&mut seeker, now_ms);
    Report {
        engine_per_second,
        engine_events: session.event(),
        engine_facts: session.facts().len(),
        engine_hash: session.hash(),
        unchecked_per_second,
        explained_per_second,
        reasons_per_second,
        agenda_per_second,
        seek_events: seeker.recorded_events(),
        seek_ms,
        back_ms,
    }
}

fn best_of<T>(
    times: u32,
    _now_ms: &dyn Fn() -> f64,
    mut measure: impl FnMut() -> (f64, T),
) -> (f64, T) {
    let mut best = measure();
    for _ in 1..times {
        let next = measure();
        if next.0 > best.0 {
            best = next;
        }
    }
    best
}

/// Measures events per second while keeping the fact index up to date.
fn explained(now_ms: &dyn Fn() -> f64) -> f64 {
    const EVERY: u32 = 64;
    let mut session = load(100_000);
    let mut fact_index = FactIndex::default();
    let begin = now_ms();
    while session.next_event_at().is_some_and(|at_ms| at_ms <= 20_000) && session.step() {
        if session.event().is_multiple_of(EVERY) {
            fact_index.update(session.facts(), session.generation());
        }
    }
    f64::from(session.event()) / (now_ms() - begin) * 1e3
}

/// Measures status queries per second over all messages in the middle of a run.
fn reasons(now_ms: &dyn Fn() -> f64) -> f64 {
    let mut session = load(20_000);
    session.run_until(2_000);
    let fact_index = FactIndex::of(session.facts());
    let run = Run::of(&session, &fact_index);
    let begin = now_ms();
    let over = waiting(&run).filter(|(msg, group)| reason(&run, *msg, *group).is_over()).count();
    let asked = session.world().shared.messages.len();
    let took_ms = (now_ms() - begin).max(0.001);
    if over <= asked { asked as f64 / took_ms * 1e3 } else { 0.0 }
}

/// Measures the event queue alone: one pop and one push per round, with 128 events pending.
fn bare_agenda(now_ms: &dyn Fn() -> f64) -> f64 {
    const ROUNDS: u32 = 2_000_000;
    let mut agenda = Agenda::default();
    for i in 0..128 {
        agenda.schedule(i, Event::Client(ClientId(i as u16), ClientTimer::Heartbeat));
    }
    let begin = now_ms();
    for i in 0..ROUNDS {
        if let Some(entry) = agenda.pop() {
            agenda.schedule(entry.at_ms + 1 + Ms::from(i % 100), entry.event);
        }
    }
    f64::from(ROUNDS) / (now_ms() - begin) * 1e3
}

/// Measures 200 seeks to pseudo-random events and 200 single steps back.
fn seeks(session: &mut Session, now_ms: &dyn Fn() -> f64) -> ((f64, f64), (f64, f64)) {
    let last = session.recorded_events().max(1);
    let mut state: u32 = 12_345;
    let mut seeks = Vec::new();
    let mut backs = Vec::new();
    for _ in 0..200 {
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        let target = (state >> 8) % last;
        let begin = now_ms();
        session.seek_event(target);
        seeks.push(now_ms() - begin);
        let begin = now_ms();
        session.back();
        backs.push(now_ms() - begin);
    }
    (percentiles(seeks), percentiles(backs))
}

fn percentiles(mut times: Vec<f64>) -> (f64, f64) {
    times.sort_by(f64::total_cmp);
    let at = |share: f64| times[((times.len() - 1) as f64 * share) as usize];
    (at(0.5), at(0.95))
}

impl std::fmt::Display for Report {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        writeln!(
            f,
            "engine   {:>6.2} million events/s   ({} events, {} facts recorded and checked, hash {:016x})",
            self.engine_per_second / 1e6,
            self.engine_events,
            self.engine_facts,
            self.engine_hash
        )?;
        writeln!(
            f,
            "checks   {:>6.2} million events/s without, {:.2} with checks and reasons: {:.0} % stay",
            self.unchecked_per_second / 1e6,
            self.explained_per_second / 1e6,
            self.explained_per_second / self.unchecked_per_second * 100.0
        )?;
        writeln!(f, "reasons  {:>6.2} million/s", self.reasons_per_second / 1e6)?;
        writeln!(
            f,
            "agenda   {:>6.2} million pops and pushes/s   (bare loop, 128 waiting)",
            self.agenda_per_second / 1e6
        )?;
        writeln!(
            f,
            "seek     p50 {:.2} ms, p95 {:.2} ms   (any of {} events)",
            self.seek_ms.0, self.seek_ms.1, self.seek_events
        )?;
        write!(
            f,
            "back     p50 {:.2} ms, p95 {:.2} ms   (one event)",
            self.back_ms.0, self.back_ms.1
        )
    }
}
