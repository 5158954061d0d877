//! Recognizes RocketMQ features that are not modelled, so that an error can name them.

use crate::diagnostic::{Diagnostic, DiagnosticKind};
use crate::input::{is_keyword, option_names};

/// A RocketMQ feature that Lockstep does not simulate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NotModelled {
    /// The election of a master, by DLedger or a controller.
    Replication,
    /// A master or slave in any form but `add slave`.
    MisplacedSlave,
    /// `DefaultLitePullConsumer`.
    LitePullConsumer,
    /// `PopConsumerService`, which keeps POP state in RocksDB.
    KvPopService,
    /// Lite topics and their consumers.
    LiteTopics,
    /// A client ID, allocation strategy or message model in any form but its own statement, such as
    /// an option or another strategy.
    OtherConsumerProperty,
    /// This model constant in any form but a `set` statement with this name.
    MisplacedConstant(&'static str),
    /// This option outside the statement that it belongs to.
    MisplacedOption(&'static str),
    /// A setting that one of these options of a consumer group models.
    RenamedOption(&'static [&'static str]),
    /// A setting that the simulation always assumes to be on.
    AlwaysOn,
    /// Any other name that has the form of a RocketMQ or Spring setting.
    OtherSetting,
    /// Priority topics and the priority of a message.
    Priority,
    /// SQL92 filters.
    SqlFilter,
    /// A queue selector or an allocation strategy other than those of the grammar.
    OtherStrategy,
    /// An absolute delivery time, or the recall of a delayed message.
    DeliveryTime,
    /// A fault of the name server.
    NameServerFault,
    /// Copying a broker's files, or the time that a flush takes.
    StoreOperation,
    /// The deletion of a topic or a consumer group.
    Deletion,
}

/// Everyday words that ask for a feature, but only in a statement about the right subject.
struct Phrases {
    feature: NotModelled,
    /// One or two words each, in lower case and without separators.
    phrases: &'static str,
    /// The statement must have one of these words. Any broker's name counts as `broker`.
    subjects: &'static str,
}

const PHRASES: [Phrases; 9] = [
    Phrases {
        feature: NotModelled::Replication,
        phrases: "promote promotes promoted promotion demote demoted elect elects elected election \
            leader become becomes takesover takeover failsover failover switch switches \
            switchover make ismaster asmaster replaces",
        subjects: "broker master slave",
    },
    Phrases {
        feature: NotModelled::LitePullConsumer,
        phrases: "pull pullconsumer defaultmqpullconsumer",
        subjects: "consumer",
    },
    Phrases { feature: NotModelled::Priority, phrases: "priority", subjects: "topic sends" },
    Phrases {
        feature: NotModelled::SqlFilter,
        phrases: "sql sql92 bysql where",
        subjects: "reads",
    },
    Phrases {
        feature: NotModelled::OtherStrategy,
        phrases: "random randomly consistent consistenthash machineroom nearby config configured",
        subjects: "allocation selects",
    },
    Phrases {
        feature: NotModelled::DeliveryTime,
        phrases: "deliverat deliveredat delayuntil recall recalls",
        subjects: "at",
    },
    Phrases {
        feature: NotModelled::NameServerFault,
        phrases: "nameserver namesrv",
        subjects: "at add",
    },
    Phrases {
        feature: NotModelled::StoreOperation,
        phrases: "copy copies restore restores restored flushtakes",
        subjects: "broker master slave",
    },
    Phrases {
        feature: NotModelled::Deletion,
        phrases: "deletetopic deletegroup removetopic removegroup",
        subjects: "at",
    },
];

impl Phrases {
    fn of(words: &str) -> Option<&'static Self> {
        let words = relaxed(words);
        PHRASES.iter().find(|row| row.phrases.split(' ').any(|phrase| phrase == words))
    }
}

/// Whether words ask for a feature that is not modelled, given the other words of their statement.
pub(super) fn asks_for_feature(words: &str, has_word: impl Fn(&str) -> bool) -> bool {
    Phrases::of(words).is_some_and(|row| row.subjects.split(' ').any(has_word))
}

/// Settings of Spring and of the gRPC client, and the options that stand for them.
const RENAMED: [(&[&str], &[&str]); 3] = [
    (&["consumeMode", "orderly"], &["orderly", "concurrent"]),
    (&["consumeThreadNumber", "consumptionThreadCount"], &["threads N"]),
    (&["selectorExpression"], &["tagged TAG"]),
];

/// Whether a word that the parser rejects is the name of a setting. Settings are recognized by
/// their form, which is camel case or a property key, because RocketMQ has hundreds of them.
pub(super) fn is_setting(name: &str) -> bool {
    let mut pairs = name.as_bytes().array_windows();
    let is_camel_case = pairs.any(|[a, b]| a.is_ascii_lowercase() && b.is_ascii_uppercase());
    let is_property = name.starts_with("rocketmq.") || name.starts_with("spring.");
    let is_known = matches!(
        NotModelled::of_setting(name),
        NotModelled::MisplacedConstant(_) | NotModelled::MisplacedOption(_)
    );
    is_known || ((is_camel_case || is_property) && !is_keyword(name))
}

/// Returns a name without the differences that Spring's relaxed binding ignores.
fn relaxed(name: &str) -> String {
    name.replace(['-', '_'], "").to_ascii_lowercase()
}

impl NotModelled {
    /// Returns the feature that a word names. Case, `-`, `_` and a trailing `=value` are ignored.
    pub(crate) fn named(word: &str) -> Option<Self> {
        let name = relaxed(word.split('=').next()?);
        Some(match &*name {
            "master" | "slave" | "slaves" | "master/slave" | "masterslave" | "replica"
            | "replicas" | "brokerid" => Self::MisplacedSlave,
            "dledger"
            | "raft"
            | "becomesmaster"
            | "ispromoted"
            | "failover"
            | "controller"
            | "enabledlegercommitlog"
            | "enablecontrollermode" => Self::Replication,
            "supportactingmaster" => Self::AlwaysOn,
            "litepull" | "litepullconsumer" | "defaultlitepullconsumer" => Self::LitePullConsumer,
            "popconsumerkvserviceenable"
            | "popconsumerkvserviceinit"
            | "popconsumerservice"
            | "popkv"
            | "kvpop" => Self::KvPopService,
            "lite" | "litetopic" | "litetopics" | "litepush" | "litepushconsumer" => {
                Self::LiteTopics
            }
            "broadcast"
            | "broadcasting"
            | "messagemodel"
            | "clientid"
            | "instancename"
            | "allocation"
            | "strategy"
            | "allocatemessagequeuestrategy" => Self::OtherConsumerProperty,
            _ => return None,
        })
    }

    /// Classifies a setting by its name, or by the last part of its property key.
    fn of_setting(name: &str) -> Self {
        let (whole, last) = (relaxed(name), relaxed(name.rsplit('.').next().unwrap_or(name)));
        let is_same = |known: &&str| [&whole, &last].contains(&&relaxed(known));
        let constant = super::constant::names().find(is_same);
        let option = || option_names().find(is_same).map(Self::MisplacedOption);
        let renamed = RENAMED.iter().find(|(names, _)| names.iter().any(is_same));
        let renamed = renamed.map(|(_, options)| Self::RenamedOption(options));
        constant
            .map(Self::MisplacedConstant)
            .or_else(option)
            .or(renamed)
            .unwrap_or(Self::OtherSetting)
    }
}

impl Diagnostic {
    /// Returns the feature that the source asks for, if the error is that it is not modelled.
    pub fn not_modelled(&self) -> Option<NotModelled> {
        match &self.kind {
            DiagnosticKind::Expected { found: Some(words), expected, .. }
                if expected.is_empty() =>
            {
                let joined: String = words.split_whitespace().collect();
                let feature =
                    NotModelled::named(&joined).or(Phrases::of(&joined).map(|row| row.feature));
                Some(feature.unwrap_or_else(|| NotModelled::of_setting(words)))
            }
            // As in `at 5s master stops`.
            DiagnosticKind::UnknownName { name, instead: None, .. } if self.fix.is_none() => {
                use NotModelled::{MisplacedSlave, NameServerFault, Replication};
                let name_server =
                    Phrases::of(name).map(|row| row.feature).filter(|one| *one == NameServerFault);
                NotModelled::named(name)
                    .filter(|named| matches!(named, Replication | MisplacedSlave))
                    .or(name_server)
            }
            _ => None,
        }
    }
}
