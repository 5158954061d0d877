//! Recognizes RocketMQ features that are not modelled, so that an error can name them.

use crate::diagnostic::{Diagnostic, DiagnosticKind};

/// A RocketMQ feature that Lockstep does not simulate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum NotModelled {
    /// Master/slave replication, including DLedger and controller mode.
    Replication,
    /// `DefaultLitePullConsumer`.
    LitePullConsumer,
    /// `PopConsumerService`, which keeps POP state in RocksDB.
    KvPopService,
    /// Lite topics and their consumers.
    LiteTopics,
    /// A client ID, allocation strategy or message model in any form but its own statement, such as
    /// an option or another strategy.
    OtherConsumerProperty,
}

impl NotModelled {
    /// Returns the feature that a word names. Case, `-`, `_` and a trailing `=value` are ignored.
    pub(crate) fn named(word: &str) -> Option<Self> {
        let name = word.split('=').next()?.replace(['-', '_'], "").to_ascii_lowercase();
        Some(match &*name {
            "master"
            | "slave"
            | "slaves"
            | "master/slave"
            | "masterslave"
            | "replica"
            | "replicas"
            | "brokerrole"
            | "syncmaster"
            | "asyncmaster"
            | "slavereadenable"
            | "dledger"
            | "enabledlegercommitlog"
            | "enablecontrollermode" => Self::Replication,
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
}

impl Diagnostic {
    /// Returns the feature that the source asks for, if the error is that it is not modelled.
    pub fn not_modelled(&self) -> Option<NotModelled> {
        match &self.kind {
            DiagnosticKind::Expected { found: Some(words), expected, .. }
                if expected.is_empty() =>
            {
                NotModelled::named(&words.split_whitespace().collect::<String>())
            }
            // As in `at 5s master stops`.
            DiagnosticKind::UnknownName { name, instead: None, .. } if self.fix.is_none() => {
                NotModelled::named(name).filter(|feature| *feature == NotModelled::Replication)
            }
            _ => None,
        }
    }
}
