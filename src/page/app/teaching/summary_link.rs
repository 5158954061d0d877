//! Keeps the summary page and its address, `#summary`, in step.

use crate::app::App;
use crate::app::address::{Address, Entry};
use crate::app::teaching::context::Dialog;

impl App {
    fn shows_summary(&self) -> bool {
        matches!(self.teaching.shared.dialog, Some(Dialog::Summary))
    }

    /// Opens or closes the summary to match the URL.
    pub(in crate::app) fn follow_summary_link(&mut self) {
        if self.address == Address::Summary {
            self.teaching.shared.dialog = Some(Dialog::Summary);
        } else if self.shows_summary() {
            self.teaching.shared.dialog = None;
        }
    }

    /// Adds a history entry if the summary has opened or closed. A slide keeps its own address, so
    /// that a reload returns to the talk.
    pub(super) fn update_summary_link(&mut self) {
        if self.shows_course() && self.shows_summary() != (self.address == Address::Summary) {
            self.write_course_link(Entry::New);
        }
    }

    /// Writes the address of the course page, or of the summary that covers it.
    pub(in crate::app) fn write_course_link(&mut self, entry: Entry) {
        let address = if self.shows_summary() { Address::Summary } else { Address::Course };
        self.write_address(entry, &address);
    }
}
