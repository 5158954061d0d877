//! The system that the inputs describe. Nothing else reaches the scenario.

use std::collections::{BTreeMap, BTreeSet};

/// The client types, as the scenario language names them.
pub(crate) const CLASSIC: &str = "push";
pub(crate) const GRPC_PUSH: &str = "grpc push";
pub(crate) const SIMPLE: &str = "simple";

/// Something that has settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Owner {
    Run,
    Topic(usize),
    Group(usize),
}

/// A setting in the words of the scenario language.
#[derive(Clone, Debug)]
pub(crate) struct Setting {
    pub words: String,
    /// The index of the entry that reports it.
    pub entry: Option<usize>,
}

/// A topic, by its index, with the subscribed tags.
pub(crate) type Subscription = (usize, Vec<String>);

/// One piece of code that consumes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Member {
    pub client: &'static str,
    pub reads: Vec<Subscription>,
    /// Options of its `consumer` statement.
    pub options: Vec<String>,
    /// The keywords and values of its properties.
    pub properties: Vec<(&'static str, String)>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Group {
    pub name: String,
    pub members: Vec<Member>,
    /// The topics for which the broker has its offsets.
    pub topics: BTreeSet<usize>,
    /// The number of processes that own queues, if known.
    pub processes: Option<usize>,
}

/// The message groups of a producer's messages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Keys {
    #[default]
    None,
    One,
    Many,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Producer {
    pub topic: usize,
    pub selector: &'static str,
    pub is_async: bool,
    pub keys: Keys,
    pub tag: Option<String>,
    pub count: Option<i64>,
    pub delay_level: Option<i64>,
}

#[derive(Debug, Default)]
pub(crate) struct System {
    pub topics: Vec<String>,
    pub groups: Vec<Group>,
    pub producers: Vec<Producer>,
    /// The names of the masters. They are only counted, because they are often host names.
    pub brokers: BTreeSet<String>,
    /// The `brokerName` and `brokerId` of each slave.
    pub slaves: BTreeSet<(String, String)>,
    /// The settings, each by its keyword or constant.
    pub settings: BTreeMap<(Owner, String), Setting>,
    /// `defaultTopicQueueNums`.
    pub default_queues: Option<i64>,
    /// Whether an input has something that only 5.x has.
    pub has_5x: bool,
    /// Whether an input lacks something that 5.x would have written.
    pub has_4x: bool,
}

impl System {
    pub(crate) fn get(&self, owner: Owner, key: &str) -> Option<&str> {
        self.settings.get(&(owner, key.to_owned())).map(|setting| &*setting.words)
    }
}
