//! Draws short scenarios, each with two faults or changes that the driver can perform.

use fastrand::Rng;

/// The last message is sent before 28 s. The rest lets a crashed consumer's locks expire.
const UNTIL_S: u32 = 100;
const SERIES: [&str; 3] = ["A", "B", "C"];
const MESSAGES_PER_SERIES: u32 = 9;

#[derive(Clone, Copy, PartialEq)]
enum Client {
    Orderly,
    Concurrent,
    GrpcFifo,
}

#[derive(Clone, Copy, PartialEq)]
enum Fault {
    Join,
    Stop,
    Crash,
    Restart,
    Failure,
    Poison,
    SlowCall,
    MoreQueues,
    Reset,
    ConsumerPartition,
    Latency,
    LostSend,
    BrokerStop,
    BrokerCrash,
}

impl Fault {
    const ALL: [Self; 14] = [
        Self::Join,
        Self::Stop,
        Self::Crash,
        Self::Restart,
        Self::Failure,
        Self::Poison,
        Self::SlowCall,
        Self::MoreQueues,
        Self::Reset,
        Self::ConsumerPartition,
        Self::Latency,
        Self::LostSend,
        Self::BrokerStop,
        Self::BrokerCrash,
    ];

    fn stops_broker(self) -> bool {
        matches!(self, Self::BrokerStop | Self::BrokerCrash)
    }

    /// The driver performs no network or broker fault in a scenario that uses the proxy.
    fn suits(self, client: Client) -> bool {
        let is_network = matches!(self, Self::ConsumerPartition | Self::Latency | Self::LostSend);
        client != Client::GrpcFifo || !(is_network || self.stops_broker())
    }

    /// The driver's administration commands need a running broker.
    fn may_follow(self, first: Self) -> bool {
        let needs_broker = matches!(self, Self::MoreQueues | Self::Reset) || self.stops_broker();
        self != first && !(first.stops_broker() && needs_broker)
    }

    /// Returns the statements of this fault, which begins half a second after `second`.
    fn statements(self, rng: &mut Rng, client: Client, consumer: &str, second: u32) -> Vec<String> {
        let at = |delay: u32, action: &str| format!("at {}.5s {action}", second + delay);
        // Message n of a series is sent at 3n seconds or just after.
        let message = format!("{}{}", pick(rng, &SERIES), second / 3 + 1);
        let kind = client.consumer_kind();
        match self {
            Self::Join => vec![at(0, &format!("c3 joins billing{kind}"))],
            Self::Stop => vec![at(0, &format!("{consumer} stops"))],
            Self::Crash => vec![at(0, &format!("{consumer} crashes"))],
            Self::Restart => {
                // A gRPC consumer cannot start while its last receive is still pending.
                let down = if client == Client::GrpcFifo { 35 } else { rng.u32(3..=8) };
                vec![at(0, &format!("{consumer} stops")), at(down, &format!("{consumer} starts"))]
            }
            Self::Failure => vec![at(0, &format!("{message} fails {} times", rng.u32(2..=4)))],
            Self::Poison => vec![at(0, &format!("{message} fails always"))],
            Self::SlowCall => vec![at(0, &format!("{message} takes {}s", rng.u32(5..=15)))],
            Self::MoreQueues => vec![at(0, "orders 6 queues")],
            Self::Reset => vec![at(0, "reset billing to time 1s")],
            Self::ConsumerPartition => vec![
                at(0, &format!("cut {consumer} from broker")),
                at(rng.u32(5..=25), &format!("heal {consumer} and broker")),
            ],
            Self::Latency => {
                vec![at(0, &format!("latency from {consumer} to broker {}ms", rng.u32(100..=600)))]
            }
            Self::LostSend => vec![at(0, "lose next send from p1")],
            Self::BrokerStop => vec![at(0, "broker stops"), at(rng.u32(10..=15), "broker starts")],
            Self::BrokerCrash => {
                vec![at(0, "broker crashes"), at(rng.u32(10..=15), "broker starts")]
            }
        }
    }
}

impl Client {
    fn group_options(self) -> &'static str {
        match self {
            Self::Orderly => "orderly, max-reconsume-times 5",
            Self::Concurrent => "concurrent, max-reconsume-times 2",
            Self::GrpcFifo => "fifo, retry-max-times 3",
        }
    }

    fn consumer_kind(self) -> &'static str {
        if self == Self::GrpcFifo { " grpc push" } else { "" }
    }
}

fn pick<T: Copy>(rng: &mut Rng, choices: &[T]) -> T {
    choices[rng.u32(..choices.len() as u32) as usize]
}

fn pick_fault(rng: &mut Rng, is_allowed: impl Fn(Fault) -> bool) -> Fault {
    let allowed: Vec<Fault> = Fault::ALL.into_iter().filter(|fault| is_allowed(*fault)).collect();
    pick(rng, &allowed)
}

/// Returns the sources of the first `count` scenarios of a seed.
pub(super) fn scenarios(seed: u64, count: usize) -> Vec<String> {
    let mut rng = Rng::with_seed(seed);
    (1..=count).map(|number| scenario(&mut rng, number)).collect()
}

fn scenario(rng: &mut Rng, number: usize) -> String {
    let client =
        pick(rng, &[Client::Orderly, Client::Orderly, Client::Concurrent, Client::GrpcFifo]);
    let selector = if client == Client::GrpcFifo { "message-group" } else { "hash" };
    let (options, kind) = (client.group_options(), client.consumer_kind());
    let handle_ms = pick(rng, &[50, 350, 850]);
    let mut lines = vec![
        "# Written by tests/real_broker/generator.rs. Do not edit.".to_owned(),
        format!("title Drawn scenario {number}"),
        "model 5.3.3".to_owned(),
        format!("topic orders FIFO {} queues", rng.u32(2..=4)),
        format!("group billing reads orders {options}, handles in {handle_ms}ms"),
        format!("producer p1 selects by {selector}"),
        format!("consumer c1 in billing{kind}"),
        format!("at 1s c2 joins billing{kind}"),
    ];
    for (index, series) in SERIES.iter().enumerate() {
        let start_ms = 3_000 + 400 * index;
        let labels = format!("{series}1..{series}{MESSAGES_PER_SERIES}");
        lines.push(format!("at {start_ms}ms p1 sends {labels} every 3s"));
    }

    let first = pick_fault(rng, |fault| fault.suits(client));
    let second = pick_fault(rng, |fault| fault.suits(client) && fault.may_follow(first));
    let first_s = rng.u32(6..=14);
    let second_s = first_s + rng.u32(1..=8);
    // Each fault has its own consumer, so that the second never finds it stopped.
    let consumers = pick(rng, &[["c1", "c2"], ["c2", "c1"]]);
    lines.extend(first.statements(rng, client, consumers[0], first_s));
    lines.extend(second.statements(rng, client, consumers[1], second_s));
    lines.push(format!("run until {UNTIL_S}s"));
    lines.join("\n") + "\n"
}
