//! Keeps the summary page and its address, `#summary`, in step.

use crate::app::App;
use crate::app::address::{Address, Entry};
use crate::app::teaching::context::Dialog;

impl App {
    fn shows_summary(&self) -> bool {
        matches!(self.teaching.shared.dialog, Some(Dialog::Summary))
    }

    /// Closes the dialog of the address that has been left, and opens the summary if the new one names it.
    pub(in crate::app) fn follow_dialog_link(&mut self) {
        if self.address != Address::Unknown {
            self.teaching.shared.dialog =
                (self.address == Address::Summary).then_some(Dialog::Summary);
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
