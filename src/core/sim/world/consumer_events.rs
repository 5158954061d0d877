//! External changes to consumer processes: subscriptions and clocks.

use super::World;
use super::commands::Applied;
use crate::base::ids::{ClientId, Ms};

impl World {
    /// Makes a running classic consumer resubscribe after its own subscription was declared.
    pub(super) fn resubscribe(&mut self, consumer: &str) {
        let Some(id) = self.shared.names.client(consumer) else { return };
        let client = &mut self.clients[id.index()];
        if let Some(client) = client.classic_mut().filter(|client| client.is_running()) {
            client.subscribe(&mut self.shared);
        }
    }

    pub(super) fn set_client_clock(&mut self, id: ClientId, ahead_ms: Ms) -> Applied {
        // gRPC clients measure only durations.
        if let Some(client) = self.clients[id.index()].classic_mut() {
            client.set_clock(&mut self.shared, ahead_ms);
        }
        Ok(())
    }
}
