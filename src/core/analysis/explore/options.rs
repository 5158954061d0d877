//! What a search looks for, and which faults it may add.

/// A guarantee that a search tries to break.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Goal {
    /// A consumer group starts no message before the messages sent earlier in its message group
    /// are finished. The scenario condition is `order kept`.
    Order,
    /// Two consumers of a consumer group never process one queue at the same time. The scenario
    /// condition is `one owner per queue`.
    OneOwner,
    /// No stored message is destroyed before a subscribing consumer group has processed it. A dead
    /// letter, a message that is still stored and a message whose send failed are not lost.
    NoLoss,
    /// No consumer group, or consumer in broadcasting mode, processes a message successfully twice.
    /// A retry after a failed or interrupted attempt, a replay after an offset reset and a delivery
    /// that an idempotent listener ignores are not duplicates.
    NoDuplicates,
}

impl Goal {
    /// All goals, in display order.
    pub const ALL: [Self; 4] = [Self::Order, Self::OneOwner, Self::NoLoss, Self::NoDuplicates];

    /// Returns the name used on the command line and in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Self::Order => "order",
            Self::OneOwner => "one-owner",
            Self::NoLoss => "no-loss",
            Self::NoDuplicates => "no-duplicates",
        }
    }

    /// Returns the goal with this [name](Self::name).
    pub fn of_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|goal| goal.name() == name)
    }
}

/// A kind of fault that a search may add.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FaultKind {
    /// A consumer, broker or proxy shuts down, crashes or loses its host, and may restart. In a
    /// scenario with slaves, a master or slave may also lose its disk.
    Crash,
    /// A consumer process hangs, or one listener call takes a long time.
    Pause,
    /// Two nodes cannot reach each other.
    Partition,
    /// The network drops one to three responses.
    LostResponse,
    /// Another consumer joins a consumer group.
    Join,
    /// The queue count of a topic changes.
    Resize,
    /// The listener fails on one message.
    ListenerFailure,
}

impl FaultKind {
    /// All kinds, in display order.
    pub const ALL: [Self; 7] = [
        Self::Crash,
        Self::Pause,
        Self::Partition,
        Self::LostResponse,
        Self::Join,
        Self::Resize,
        Self::ListenerFailure,
    ];

    /// Returns the name used on the command line and in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Self::Crash => "crash",
            Self::Pause => "pause",
            Self::Partition => "partition",
            Self::LostResponse => "lost-response",
            Self::Join => "join",
            Self::Resize => "resize",
            Self::ListenerFailure => "listener-failure",
        }
    }

    /// Returns the kind with this [name](Self::name).
    pub fn of_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.name() == name)
    }
}

/// The settings of a search. By default it tries to break [`Goal::Order`] and [`Goal::OneOwner`]
/// with every kind of fault and seed 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Options {
    goals: Vec<Goal>,
    faults: Vec<FaultKind>,
    seed: u64,
    promised_only: bool,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            goals: vec![Goal::Order, Goal::OneOwner],
            faults: FaultKind::ALL.into(),
            seed: 1,
            promised_only: false,
        }
    }
}

impl Options {
    /// Sets the guarantees to break. Order and repetition have no effect.
    #[must_use]
    pub fn with_goals(self, goals: &[Goal]) -> Self {
        Self { goals: Goal::ALL.into_iter().filter(|goal| goals.contains(goal)).collect(), ..self }
    }

    /// Sets the kinds of fault to add. Order and repetition have no effect.
    #[must_use]
    pub fn with_faults(self, faults: &[FaultKind]) -> Self {
        let faults = FaultKind::ALL.into_iter().filter(|kind| faults.contains(kind)).collect();
        Self { faults, ..self }
    }

    /// Sets the seed that selects the schedules. The scenario's own seed is unaffected.
    #[must_use]
    pub fn with_seed(self, seed: u64) -> Self {
        Self { seed, ..self }
    }

    /// Tests a guarantee only in the consumer groups whose configuration provides it.
    #[must_use]
    pub fn promised_only(self) -> Self {
        Self { promised_only: true, ..self }
    }

    pub(super) fn is_promised_only(&self) -> bool {
        self.promised_only
    }

    /// Returns the guarantees to break.
    pub fn goals(&self) -> &[Goal] {
        &self.goals
    }

    /// Returns the kinds of fault to add.
    pub fn faults(&self) -> &[FaultKind] {
        &self.faults
    }

    /// Returns the seed that selects the schedules.
    pub fn seed(&self) -> u64 {
        self.seed
    }
}
