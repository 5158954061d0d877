//! Routing calculator: the queue that each selection function picks for a list of message groups,
//! before and after the queue count changes. Independent of any run.

mod grow;
mod names;

pub use grow::grow_scenario;
use lockstep_sim::rules::routing::{
    GUAVA_SIP_K0, GUAVA_SIP_K1, Moved, RoundRobin, Sdk, abs_hash, java_hash, modulo, moved,
    node_hash, proxy_queue, select_by_hash, selected, sip_hash24,
};
pub use names::{Names, NamesProblem, names};

/// Maximum number of queues, as in the scenario language.
pub const MAX_QUEUES: u32 = 1_024;

/// The well-known string whose `hashCode` is `Integer.MIN_VALUE`.
pub const MIN_VALUE_TEXT: &str = "polygenelubricants";

/// Number of messages that [`hot_load`] distributes.
pub const HOT_MESSAGES: u32 = 10_000;

/// A queue selection function.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Function {
    /// The classic client's `SelectMessageQueueByHash`: `|hash % n|`.
    ByHash,
    /// Custom selector: `Math.abs(hash) % n`.
    AbsHash,
    /// Custom selector: `id % n`, where the id is the group parsed as a number, or else its hash.
    Modulo,
    /// No selector: round robin.
    RoundRobin,
    /// The proxy's consistent hash. The only one that decides where a gRPC message is stored.
    Proxy,
    /// An SDK's choice of the endpoint.
    Sdk(Sdk),
}

impl Function {
    /// All functions, classic ones first. The Go SDK behaves like the Java SDK and is omitted.
    pub const ALL: [Self; 11] = [
        Self::ByHash,
        Self::AbsHash,
        Self::Modulo,
        Self::RoundRobin,
        Self::Proxy,
        Self::Sdk(Sdk::Java),
        Self::Sdk(Sdk::Node),
        Self::Sdk(Sdk::Rust),
        Self::Sdk(Sdk::Python),
        Self::Sdk(Sdk::Cpp),
        Self::Sdk(Sdk::CSharp),
    ];

    /// Returns the hash or id of a group; `None` for round robin and for platform-dependent hashes
    /// (C++, C#).
    pub fn number(self, group: &str) -> Option<Number> {
        let sip = |k0, k1| sip_hash24(group.as_bytes(), k0, k1);
        Some(match self {
            Self::ByHash | Self::AbsHash | Self::Proxy => Number::Int(java_hash(group).into()),
            Self::Modulo => Number::Int(id(group)),
            Self::Sdk(Sdk::Java | Sdk::Go) => Number::Bits(sip(GUAVA_SIP_K0, GUAVA_SIP_K1)),
            Self::Sdk(Sdk::Node) => Number::Bits(node_hash(group)),
            Self::Sdk(Sdk::Rust) => Number::Bits(sip(0, 0)),
            Self::Sdk(Sdk::Python) => Number::Digest(hmac_sha256::Hash::hash(group.as_bytes())),
            Self::RoundRobin | Self::Sdk(Sdk::Cpp | Sdk::CSharp) => return None,
        })
    }

    /// Returns the result for the group at index `place` of the list, with `n` queues.
    pub fn landing(self, group: &str, place: u32, n: u32) -> Landing {
        let index = match self {
            Self::ByHash => select_by_hash(java_hash(group), n).into(),
            Self::AbsHash => abs_hash(java_hash(group), n).into(),
            Self::Modulo => modulo(id(group), n),
            // The real start is random; here the first message goes to queue 0.
            Self::RoundRobin => RoundRobin::classic(place as i32 - 1).next(n).into(),
            Self::Proxy => proxy_queue(group, n).into(),
            Self::Sdk(sdk) => match sdk.candidate(group, n) {
                Some(queue) => queue.into(),
                None => return Landing::Platform,
            },
        };
        selected(index, n).map_or(Landing::Throws(index), Landing::Queue)
    }

    /// Returns the low bits that determine the queue, if `from` and `to` are different powers of
    /// two and the function takes a remainder.
    pub fn bits(self, group: &str, from: u32, to: u32) -> Option<Bits> {
        if from == to || !from.is_power_of_two() || !to.is_power_of_two() {
            return None;
        }
        let low = match self {
            Self::ByHash | Self::AbsHash => java_hash(group).unsigned_abs(),
            Self::Modulo => id(group).unsigned_abs() as u32,
            Self::Sdk(_) => match self.number(group)? {
                Number::Bits(bits) => bits as u32,
                Number::Digest([.., a, b, c, d]) => u32::from_be_bytes([a, b, c, d]),
                Number::Int(_) => return None,
            },
            Self::RoundRobin | Self::Proxy => return None,
        };
        let (all, fresh) = (from.max(to).trailing_zeros(), from.ilog2().abs_diff(to.ilog2()));
        Some(Bits { bits: (0..all).rev().map(|place| low >> place & 1 == 1).collect(), fresh })
    }
}

/// Returns the id for `id % n`: the group parsed as a number, or else its hash.
fn id(group: &str) -> i64 {
    group.parse().unwrap_or_else(|_| java_hash(group).into())
}

/// A hash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Number {
    /// A Java number: a `hashCode`, an id.
    Int(i64),
    /// 64 bits.
    Bits(u64),
    /// SHA-256.
    Digest([u8; 32]),
}

/// Result of queue selection for a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Landing {
    /// The selected queue.
    Queue(u32),
    /// The index is out of range, so the selector throws and the send fails.
    Throws(i64),
    /// The result depends on the platform.
    Platform,
}

impl Landing {
    /// Returns the selected queue, if any.
    pub fn queue(self) -> Option<u32> {
        match self {
            Self::Queue(queue) => Some(queue),
            Self::Throws(_) | Self::Platform => None,
        }
    }
}

/// The hash bits that determine the queue, most significant first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bits {
    /// The bits that the larger queue count uses.
    pub bits: Vec<bool>,
    /// Number of leading bits that the smaller queue count does not use.
    pub fresh: u32,
}

/// Routing result of one message group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// Index in the list.
    pub place: u32,
    /// The group.
    pub group: String,
    /// Its hash or id.
    pub number: Option<Number>,
    /// The bits that determine the queue.
    pub bits: Option<Bits>,
    /// Result with the first queue count.
    pub from: Landing,
    /// Result with the second queue count.
    pub to: Landing,
}

impl Row {
    /// Whether the group changes queue, so that new messages are not ordered after its old ones.
    pub fn moves(&self) -> bool {
        self.from != self.to
    }
}

/// Returns the rows of the first `limit` groups of a list.
pub fn rows(list: &[String], limit: usize, function: Function, from: u32, to: u32) -> Vec<Row> {
    let row = |(place, group): (u32, &String)| Row {
        place,
        group: group.clone(),
        number: function.number(group),
        bits: function.bits(group, from, to),
        from: function.landing(group, place, from),
        to: function.landing(group, place, to),
    };
    (0..).zip(list).take(limit).map(row).collect()
}

/// Distribution of message groups or messages over queues.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Load {
    /// Count per queue.
    pub queues: Vec<u32>,
    /// Count for which the selector throws.
    pub thrown: u32,
    /// Queue and message count of the hot group.
    pub hot: Option<(u32, u32)>,
}

/// Counts the groups on each of `n` queues. Returns `None` for a platform-dependent function.
pub fn load(list: &[String], function: Function, n: u32) -> Option<Load> {
    let mut load = Load { queues: vec![0; n as usize], ..Load::default() };
    for (place, group) in (0..).zip(list) {
        match function.landing(group, place, n) {
            Landing::Queue(queue) => load.queues[queue as usize] += 1,
            Landing::Throws(_) => load.thrown += 1,
            Landing::Platform => return None,
        }
    }
    Some(load)
}

/// Distributes [`HOT_MESSAGES`] messages over `n` queues: the group at index `place` sends `share`
/// percent and the others split the rest evenly. Returns `None` as [`load`] does, or if there are
/// fewer than two groups.
pub fn hot_load(
    list: &[String],
    function: Function,
    n: u32,
    (place, share): (u32, u32),
) -> Option<Load> {
    let even = load(list, function, n)?;
    let others = u64::try_from(list.len()).ok()?.checked_sub(1).filter(|others| *others > 0)?;
    let hot = HOT_MESSAGES * share.min(100) / 100;
    let rest = u64::from(HOT_MESSAGES - hot);
    let landing = function.landing(list.get(place as usize)?, place, n);
    let part = |groups: u32, own: bool| {
        let groups = u64::from(groups) - u64::from(own);
        // At most HOT_MESSAGES.
        ((groups * rest + others / 2) / others) as u32 + if own { hot } else { 0 }
    };
    Some(Load {
        queues: (0..)
            .zip(&even.queues)
            .map(|(queue, groups)| part(*groups, landing == Landing::Queue(queue)))
            .collect(),
        thrown: part(even.thrown, matches!(landing, Landing::Throws(_))),
        hot: landing.queue().map(|queue| (queue, hot)),
    })
}

/// Counts the groups that change queue. Returns `None` as [`load`] does, and for round robin.
pub fn moving(list: &[String], function: Function, from: u32, to: u32) -> Option<Moved> {
    if list.iter().any(|group| function.landing(group, 0, from) == Landing::Platform) {
        return None;
    }
    if function == Function::RoundRobin {
        return None;
    }
    Some(moved(list, from, to, |group, n| match function.landing(group, 0, n) {
        Landing::Queue(queue) => queue.into(),
        Landing::Throws(index) => index,
        Landing::Platform => -1,
    }))
}

/// One column of the table that demonstrates the `Math.abs(Integer.MIN_VALUE)` overflow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TrapCell {
    /// Number of queues.
    pub n: u32,
    /// `Math.abs(hash) % n`.
    pub abs_first: i32,
    /// `Math.abs(hash % n)`.
    pub abs_last: i32,
}

/// Evaluates both placements of `Math.abs` for 1 to `until` queues.
pub fn trap(group: &str, until: u32) -> Vec<TrapCell> {
    let hash = java_hash(group);
    let cell = |n| TrapCell { n, abs_first: abs_hash(hash, n), abs_last: select_by_hash(hash, n) };
    (1..=until).map(cell).collect()
}
