//! "Let retention pass". RocketMQ deletes whole commit log files, 72 hours after their last write, and
//! only in one hour of the day. This shortens all three, and then lets the time pass.

use lockstep_scenario::SetupError;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::world::World;

use super::actions::source_with;
use super::consequence::MAX_MESSAGES;
use super::controls::{Change, Edit, Resolved, Situation};
use super::tuning::with_constant;

const HOUR_MS: Ms = 3_600_000;
/// The value of `fileReservedTime`, which counts in hours.
const RESERVED_HOURS: i64 = 1;
const FILE_SIZE_STEP: i64 = 100;

pub(crate) struct Retention {
    /// A size at which a file holds about one of the run's records.
    file_bytes: i64,
    delete_hour: i64,
    /// The time by which every file but the newest is deleted.
    pub end_ms: Ms,
}

impl Retention {
    /// Returns `None` without a running master that has a message, and in a run with many messages.
    pub(crate) fn of(world: &World) -> Option<Self> {
        let model = &world.shared.model;
        let is_small = world.shared.messages.len() <= MAX_MESSAGES;
        let broker = world
            .masters()
            .find(|one| is_small && one.up && one.store.records().next().is_some())?;

        let records = || world.masters().flat_map(|one| one.store.records());
        let largest = records().map(|(_, record)| i64::from(record.bytes)).max()?;
        let file_bytes = (largest * 3 / 2 / FILE_SIZE_STEP + 1) * FILE_SIZE_STEP;

        // The cleaner deletes a batch of files at a time, and has to finish within its hour.
        let batches = records().count() as i64 / model.delete_file_batch_max.max(1) + 2;
        let cleaning_ms = batches * model.clean_resource_interval_ms;
        let written_ms =
            records().map(|(_, record)| record.store_ms).max()? - broker.clock_ahead_ms;
        let expired_ms = world.now_ms().max(written_ms + RESERVED_HOURS * HOUR_MS);
        let of_day_ms = model.start_time_of_day_ms + broker.clock_ahead_ms;
        let hour = (expired_ms + cleaning_ms + of_day_ms).div_euclid(HOUR_MS);

        Some(Self {
            file_bytes: file_bytes.min(model.mapped_file_size_commit_log_bytes),
            delete_hour: hour.rem_euclid(24),
            end_ms: expired_ms.max(hour * HOUR_MS - of_day_ms) + cleaning_ms,
        })
    }
}

impl Situation<'_> {
    pub(super) fn let_retention_pass(&self) -> Resolved {
        let world = self.run.world;
        let retention = Retention::of(world).ok_or(SetupError::NotFound)?;
        let set = |name: &str, value| Command::SetConstant { name: name.to_owned(), value };

        // The files have to be small from the start. The rest must not change the past.
        let past = self.script.source_without(self.text, |at_ms, _| at_ms > world.now_ms());
        let small = with_constant(&past, "mappedFileSizeCommitLog", retention.file_bytes);
        let settings =
            [set("fileReservedTime", RESERVED_HOURS), set("deleteWhen", retention.delete_hour)];
        let text = source_with(&small.unwrap_or(past), world.now_ms() + 1, &settings);
        Ok((Edit::Rewrite(text), Some(Change::Retention)))
    }
}
