//! The broker's disk-full flag (`RunningFlags.DISK_FULL_BIT`), which is updated only periodically.
//! The cleaner sets it, and clears it only when no forced deletion is needed (`isSpaceToDelete`).
//! From 4.7.1 to 4.9.8 a separate task also sets and clears it at a single threshold
//! (`isSpaceFull`); 5.x never calls that method.
//!
//! Only the check that will change the flag is scheduled.

use super::Broker;
use crate::base::ids::Ms;
use crate::base::time::next_tick;
use crate::model::Model;
use crate::protocol::event::{BrokerTimer, Event};
use crate::runtime::shared::Shared;

impl Broker {
    /// Whether the broker refuses writes because its disk-full flag is set.
    pub fn refuses_writes(&self) -> bool {
        self.disk_full
    }

    /// Returns the first disk check at or after `at_ms`: by the cleaner, if it would change the
    /// flag, or by the separate task of 4.x.
    fn next_disk_check(&self, model: &Model, at_ms: Ms, cleaner_sees: bool) -> Option<Ms> {
        let tick =
            |first_ms: Ms, period_ms: Ms| next_tick(self.started_ms + first_ms, period_ms, at_ms);
        let task = model
            .has_disk_check_task()
            .then(|| tick(model.disk_check_initial_delay_ms, model.disk_check_interval_ms));
        let cleaner = cleaner_sees
            .then(|| tick(model.clean_resource_initial_delay_ms, model.clean_resource_interval_ms));
        task.into_iter().chain(cleaner).min()
    }

    /// Schedules the check that will change the disk-full flag.
    pub(crate) fn schedule_disk_check(&mut self, shared: &mut Shared) {
        self.disk_check_ms = None;
        if !self.up {
            return;
        }
        let model = &shared.model;
        let used = i64::from(self.disk_used_percent);
        let too_full = used > model.disk_space_warning_level_ratio_percent;
        if too_full == self.disk_full {
            return;
        }
        let cleaner_sees = too_full || used <= model.disk_space_clean_forcibly_ratio_percent;
        self.disk_check_ms = self.next_disk_check(model, shared.now_ms, cleaner_sees);
        if let Some(at_ms) = self.disk_check_ms {
            shared.at(at_ms, Event::Broker(self.id, BrokerTimer::DiskLook));
        }
    }

    /// Toggles the disk-full flag, and resumes blocked writes when it is cleared.
    pub(super) fn on_disk_check(&mut self, shared: &mut Shared) {
        if self.disk_check_ms != Some(shared.now_ms) {
            return;
        }
        self.disk_check_ms = None;
        self.disk_full = !self.disk_full;
        if !self.disk_full {
            self.resume_delays(shared);
            self.resume_transaction_check(shared);
        }
    }
}
