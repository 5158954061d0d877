//! The snapshots of a run, limited in number and in memory.

use super::{MAX_SNAPSHOT_BYTES, MAX_SNAPSHOT_BYTES_PER_EVENT, MAX_SNAPSHOTS, SNAPSHOT_INTERVAL};
use crate::world::World;

/// States at regular intervals, oldest first. The first is the state before any event.
pub(super) struct Snapshots {
    /// Each state with its estimated size in bytes.
    worlds: Vec<(World, usize)>,
    interval: u32,
}

impl Snapshots {
    pub(super) fn new(start: &World) -> Self {
        Self { worlds: vec![(start.clone(), 0)], interval: SNAPSHOT_INTERVAL }
    }

    /// Takes a snapshot of a newly recorded state if one is due.
    #[inline]
    pub(super) fn offer(&mut self, world: &World) {
        if world.event().is_multiple_of(self.interval) {
            self.take(world);
        }
    }

    fn take(&mut self, world: &World) {
        let bytes = world.clone_bytes();
        while self.worlds.len() >= MAX_SNAPSHOTS
            || self.bytes() + bytes > MAX_SNAPSHOT_BYTES
            || bytes / MAX_SNAPSHOT_BYTES_PER_EVENT > self.interval as usize
        {
            let Some(interval) = self.interval.checked_mul(2) else { return };
            self.interval = interval;
            self.worlds.retain(|(world, _)| world.event().is_multiple_of(interval));
            if !world.event().is_multiple_of(interval) {
                return;
            }
        }
        self.worlds.push((world.clone(), bytes));
    }

    /// Estimated memory of all snapshots.
    pub(super) fn bytes(&self) -> usize {
        self.worlds.iter().map(|(_, bytes)| bytes).sum()
    }

    /// Returns the last snapshot at or before an event.
    pub(super) fn latest_at(&self, event: u32) -> &World {
        &self.worlds[self.worlds.partition_point(|(world, _)| world.event() <= event) - 1].0
    }

    /// Drops the snapshots after an event.
    pub(super) fn truncate(&mut self, event: u32) {
        self.worlds.retain(|(world, _)| world.event() <= event);
    }
}
