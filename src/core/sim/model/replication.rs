//! The fixed timings of master/slave replication, and its differences between releases.

use super::{Model, Version};
use crate::base::ids::Ms;

/// The pause before a slave connects to its master again. Source: `DefaultHAClient.run`.
pub(crate) const RECONNECT_MS: Ms = 5_000;
/// The time for which a returning master waits for its slaves to connect before it registers
/// (`BrokerPreOnlineService`). Recordings of 5.3.3 put it between 5 and 7 s.
pub(crate) const PRE_ONLINE_MS: Ms = 6_000;
/// The interval of the pulls that a slave answers with `PULL_RETRY_IMMEDIATELY`. A real consumer
/// repeats them without a pause.
pub(crate) const REPEATED_PULL_MS: Ms = 500;

impl Model {
    /// Returns the initial delay and the period with which a slave copies its master's consumer
    /// offsets. In 5.x, a task that runs after 10 s and then every 3 s does so if more than 60 s have
    /// passed since the start or the last copy. Source: `BrokerController`,
    /// `SlaveSynchronize.syncAll`.
    pub(crate) fn slave_sync_ms(&self) -> (Ms, Ms) {
        match self.version {
            Version(5.., ..) => (61_000, 63_000),
            Version(4, 5.., _) => (3_000, 10_000),
            _ => (10_000, 60_000),
        }
    }

    /// Whether a consumer without a master's address reads the route before it commits an offset.
    /// Source: `RemoteBrokerOffsetStore.updateConsumeOffsetToBroker`.
    pub(crate) fn reads_route_to_commit(&self) -> bool {
        self.reads_route_to_query() && self.version < Version(5, 0, 0)
    }

    /// Whether it does so before it queries an offset. Source:
    /// `RemoteBrokerOffsetStore.fetchConsumeOffsetFromBroker`.
    pub(crate) fn reads_route_to_query(&self) -> bool {
        self.version >= Version(4, 9, 3)
    }
}
