//! Limits on the number of entities in a run.

use super::broker_commands::MAX_BROKERS;
use super::commands::{MAX_CLIENTS, MAX_PRODUCERS};
use super::pop_commands::MAX_PROXIES;
use crate::runtime::names::{MAX_SERIES, MAX_TOPICS};

/// A kind of entity of which a run can have only a limited number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Capacity {
    /// Brokers, including the initial one.
    Brokers,
    /// Proxies, including the initial one.
    Proxies,
    /// Producers.
    Producers,
    /// Consumer processes; every restart counts as another.
    Consumers,
    /// Topics, including system, retry and dead-letter topics.
    Topics,
    /// Message groups and series without a key.
    MessageGroups,
}

impl Capacity {
    /// Returns the capacity that
    /// [`Refusal::LimitReached`](crate::protocol::command::Refusal::LimitReached) names.
    pub fn of_limit(name: &str) -> Option<Self> {
        Some(match name {
            "MAX_BROKERS" => Self::Brokers,
            "MAX_PROXIES" => Self::Proxies,
            "MAX_PRODUCERS" => Self::Producers,
            "MAX_CLIENTS" => Self::Consumers,
            "MAX_TOPICS" => Self::Topics,
            "MAX_SERIES" => Self::MessageGroups,
            _ => return None,
        })
    }

    /// Returns the maximum number in a run.
    pub fn max(self) -> usize {
        match self {
            Self::Brokers => MAX_BROKERS,
            Self::Proxies => MAX_PROXIES,
            Self::Producers => MAX_PRODUCERS,
            Self::Consumers => MAX_CLIENTS,
            Self::Topics => MAX_TOPICS,
            Self::MessageGroups => MAX_SERIES,
        }
    }
}
