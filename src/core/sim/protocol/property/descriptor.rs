//! The table of properties. The parser, the printer, the Setup form and the importer all read it.

use crate::model::Version;

/// The kind of entity that has a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Owner {
    /// A consumer.
    Consumer,
    /// A consumer group.
    Group,
    /// All brokers. The property has no owner's name, and the statement `set NAME VALUE`.
    Brokers,
}

/// The values of a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Values {
    /// Any text.
    Word,
    /// One of these words, held as its index. An empty word cannot be written.
    Choice(&'static [&'static str]),
    /// An integer within inclusive bounds.
    Number(i64, i64),
    /// A percentage, held in hundredths of a percent.
    Share,
}

/// The number that stands for 100% in a [`Values::Share`].
pub const WHOLE_SHARE: i64 = 10_000;

/// A property without its owner and value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[allow(missing_docs, reason = "each is a variant of `Property`, or a setting of brokers")]
pub enum PropertyKind {
    ClientId,
    Strategy,
    MessageModel,
    Idempotent,
    FailureRate,
    MaxAttempts,
    NextDelayLevel,
    FlushDiskType,
    BrokerRole,
    SlaveReadEnable,
    InSyncReplicas,
    TotalReplicas,
    ActingMaster,
    LockInStrictMode,
    OnInterrupt,
}

/// The declaration of a property.
#[derive(Debug)]
pub struct Descriptor {
    /// Its word in the scenario language.
    pub keyword: &'static str,
    /// Its name in RocketMQ or Spring; empty if it is application code.
    pub name: &'static str,
    /// The entity that has it.
    pub owner: Owner,
    /// Its values.
    pub values: Values,
    /// The number that applies unless it is set.
    pub default: i64,
    /// Whether it is an option of a consumer group, which applies at once. Otherwise, a property
    /// of a consumer or a consumer group has the statement `KEYWORD of OWNER is VALUE`.
    pub is_option: bool,
    /// Whether gRPC consumers lack it.
    pub is_classic_only: bool,
    /// The first release that has it. Older ones ignore it.
    pub since: Version,
}

impl PropertyKind {
    /// All properties.
    pub const ALL: &'static [Self] = &[
        Self::ClientId,
        Self::Strategy,
        Self::MessageModel,
        Self::Idempotent,
        Self::FailureRate,
        Self::MaxAttempts,
        Self::NextDelayLevel,
        Self::FlushDiskType,
        Self::BrokerRole,
        Self::SlaveReadEnable,
        Self::InSyncReplicas,
        Self::TotalReplicas,
        Self::ActingMaster,
        Self::LockInStrictMode,
        Self::OnInterrupt,
    ];

    /// Iterates over the properties of brokers.
    pub fn of_brokers() -> impl Iterator<Item = Self> {
        Self::ALL.iter().copied().filter(|kind| kind.descriptor().owner == Owner::Brokers)
    }

    /// Looks up a property of brokers by its name.
    pub fn of_broker_setting(name: &str) -> Option<Self> {
        Self::of_brokers().find(|kind| kind.descriptor().name == name)
    }

    /// Returns the declaration.
    pub fn descriptor(self) -> &'static Descriptor {
        const STATEMENT: Descriptor = Descriptor {
            keyword: "",
            name: "",
            owner: Owner::Group,
            values: Values::Word,
            default: 0,
            is_option: false,
            is_classic_only: true,
            since: Version(4, 0, 0),
        };
        const SETTING: Descriptor = Descriptor {
            keyword: "set",
            owner: Owner::Brokers,
            values: Values::Choice(&["false", "true"]),
            is_classic_only: false,
            ..STATEMENT
        };
        const SETTING_OF_5: Descriptor = Descriptor { since: Version(5, 0, 0), ..SETTING };
        const REPLICAS: Descriptor =
            Descriptor { values: Values::Number(1, 16), default: 1, ..SETTING_OF_5 };
        const OPTION: Descriptor = Descriptor { is_option: true, ..STATEMENT };
        match self {
            Self::ClientId => &Descriptor {
                keyword: "client-id",
                name: "clientId",
                owner: Owner::Consumer,
                ..STATEMENT
            },
            Self::Strategy => &Descriptor {
                keyword: "allocation",
                name: "allocateMessageQueueStrategy",
                owner: Owner::Consumer,
                values: Values::Choice(&["average", "circle"]),
                ..STATEMENT
            },
            Self::MessageModel => &Descriptor {
                keyword: "message-model",
                name: "messageModel",
                values: Values::Choice(&["clustering", "broadcasting"]),
                ..STATEMENT
            },
            Self::Idempotent => &Descriptor {
                keyword: "listener",
                values: Values::Choice(&["", "idempotent"]),
                is_classic_only: false,
                ..STATEMENT
            },
            Self::OnInterrupt => &Descriptor {
                keyword: "on-interrupt",
                values: Values::Choice(&["continue", "fail"]),
                ..STATEMENT
            },
            Self::FailureRate => &Descriptor {
                keyword: "fails",
                values: Values::Share,
                is_classic_only: false,
                ..OPTION
            },
            Self::MaxAttempts => &Descriptor {
                keyword: "max-attempts",
                name: "maxAttempts",
                values: Values::Number(1, 100),
                default: 1,
                ..OPTION
            },
            Self::NextDelayLevel => &Descriptor {
                keyword: "delay-level-when-next-consume",
                name: "delayLevelWhenNextConsume",
                values: Values::Number(-1, 127),
                ..OPTION
            },
            Self::FlushDiskType => &Descriptor {
                name: "flushDiskType",
                values: Values::Choice(&["ASYNC_FLUSH", "SYNC_FLUSH"]),
                ..SETTING
            },
            Self::BrokerRole => &Descriptor {
                name: "brokerRole",
                values: Values::Choice(&["ASYNC_MASTER", "SYNC_MASTER"]),
                ..SETTING
            },
            Self::SlaveReadEnable => &Descriptor { name: "slaveReadEnable", ..SETTING },
            Self::InSyncReplicas => &Descriptor { name: "inSyncReplicas", ..REPLICAS },
            Self::TotalReplicas => &Descriptor { name: "totalReplicas", ..REPLICAS },
            Self::ActingMaster => &Descriptor { name: "enableSlaveActingMaster", ..SETTING_OF_5 },
            Self::LockInStrictMode => &Descriptor { name: "lockInStrictMode", ..SETTING_OF_5 },
        }
    }
}

impl Descriptor {
    pub(super) fn accepts(&self, number: i64) -> bool {
        match self.values {
            Values::Word => number == 0,
            Values::Choice(_) => !self.write(number).is_empty(),
            Values::Number(least, most) => (least..=most).contains(&number),
            Values::Share => (0..=WHOLE_SHARE).contains(&number),
        }
    }

    /// Returns the value that a number stands for, as the scenario language writes it.
    pub fn write(&self, number: i64) -> String {
        match self.values {
            Values::Word => String::new(),
            Values::Choice(words) => {
                let word = usize::try_from(number).ok().and_then(|index| words.get(index));
                word.copied().unwrap_or_default().to_owned()
            }
            Values::Number(..) => number.to_string(),
            Values::Share => format!("{}%", crate::protocol::distribution::decimal(number)),
        }
    }
}
