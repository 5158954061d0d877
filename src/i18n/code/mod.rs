//! Java, `mqadmin` commands and configuration entries: those of a whole run, for the Code pane, and
//! those of one remedy. Both are made of the lines that `setting.rs`, `java.rs` and `admin.rs` return.

mod admin;
mod consumer;
mod java;
mod omissions;
mod producer;
pub(crate) mod remedy;
mod setting;

use lockstep_sim::base::ids::{ClientId, GroupId, Ms, ProducerId};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::world::World;
pub use omissions::Omission;

use crate::Locale;

/// The call in a line of code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Call {
    /// The producer's send.
    Send,
    /// The application's work for a message.
    Process,
    /// A `SimpleConsumer`'s acknowledgement.
    Ack,
    /// The place at which a failed call ends, unless that is `Process`.
    Failure,
}

/// A line of code.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Line {
    /// The code, with its indentation.
    pub text: String,
    /// The call that it makes.
    pub call: Option<Call>,
}

impl Line {
    fn with_call(text: impl Into<String>, call: Call) -> Self {
        Self { text: text.into(), call: Some(call) }
    }
}

impl From<String> for Line {
    fn from(text: String) -> Self {
        Self { text, call: None }
    }
}

impl From<&str> for Line {
    fn from(text: &str) -> Self {
        text.to_owned().into()
    }
}

/// The code of a producer, of a consumer or of the cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Listing {
    /// The lines that decide the run. Defaults are left out.
    pub lines: Vec<Line>,
    /// A whole source file with those lines.
    pub file: String,
    /// Whether it uses the gRPC client.
    pub is_grpc: bool,
}

/// A run at one instant.
#[derive(Clone, Copy)]
pub struct Source<'a> {
    world: &'a World,
    journal: &'a [(Ms, Command)],
}

impl<'a> Source<'a> {
    /// `journal` has all commands of the run, also those that `world` has yet to reach.
    pub fn new(world: &'a World, journal: &'a [(Ms, Command)]) -> Self {
        Self { world, journal }
    }

    /// Returns the code of a producer.
    pub fn producer(self, id: ProducerId) -> Listing {
        producer::listing(self, id)
    }

    /// Returns the code of a group's consumer: that of `member`, or else of its first.
    pub fn consumer(self, group: GroupId, member: Option<ClientId>) -> Listing {
        consumer::listing(self, group, member)
    }

    /// Returns the commands for the topics and for one consumer group, and the configuration entries.
    pub fn cluster(self, group: Option<GroupId>) -> Listing {
        admin::listing(self, group)
    }

    /// Describes the statements so far that no code expresses.
    pub fn omissions(self, locale: Locale) -> Vec<(Omission, String)> {
        omissions::of(self, locale)
    }

    /// Iterates over the commands so far, with their times.
    fn past(self) -> impl DoubleEndedIterator<Item = &'a (Ms, Command)> + Clone {
        self.journal.iter().filter(move |(at_ms, _)| *at_ms <= self.world.now_ms())
    }

    fn commands(self) -> impl DoubleEndedIterator<Item = &'a Command> + Clone {
        self.journal.iter().map(|(_, command)| command)
    }

    /// Returns the value that the run has so far given to a constant.
    fn constant(self, wanted: &str) -> Option<i64> {
        self.past().rev().find_map(|(_, command)| match command {
            Command::SetConstant { name, value } if name == wanted => Some(*value),
            _ => None,
        })
    }
}
