//! The time spent on the track's current item, from which challenges and breaks count down.

use super::TeachingState;
use crate::base::preferences::{read_for_tab, write_for_tab};
use crate::teaching::stopwatch::Stopwatch;

/// Session storage key of the timed item's index and its timer, by line.
const COUNTDOWN: &str = "lockstep.countdown";

impl TeachingState {
    /// Restarts the countdown if the track has moved to another item.
    pub(super) fn update_countdown(&mut self, date_ms: f64) {
        let Some((_, item)) = self.shared.course else { return };
        if self.timed_item != Some(item) {
            self.timed_item = Some(item);
            self.set_item_timer(Stopwatch::started(date_ms));
        }
    }

    pub(super) fn set_item_timer(&mut self, timer: Stopwatch) {
        self.shared.item_timer = timer;
        if let Some(item) = self.timed_item {
            write_for_tab(COUNTDOWN, &format!("{item}\n{}", timer.print()));
        }
    }

    pub(super) fn restore_countdown(&mut self) -> Option<()> {
        let saved = read_for_tab(COUNTDOWN)?;
        let (item, timer) = saved.split_once('\n')?;

        self.shared.item_timer = Stopwatch::parse(timer)?;
        self.timed_item = item.parse().ok();
        Some(())
    }
}
