//! Opening the notes window, and taking it over after a reload.

use js_sys::Date;

use super::TeachingState;
use super::resume::is_reload;
use crate::app::teaching::context::Request;
use crate::i18n::Locale;
use crate::teaching::stopwatch::Stopwatch;
use crate::web::platform::popup::Popup;
use crate::web::platform::storage::{read_for_tab, write_for_tab};
use crate::web::screens::presenter::WorkshopText;

/// Session storage key of the timer in the notes window. It is empty while that is closed.
const NOTES: &str = "lockstep.notes";

impl TeachingState {
    pub(super) fn open_notes(&mut self, locale: Locale) {
        if let Some(popup) = &self.notes {
            return popup.focus();
        }

        let send = self.shared.send.clone();
        let placeholder = WorkshopText(locale).notes_disconnected();
        self.notes = Popup::open(placeholder, move || send.emit(Request::CloseNotes));
        self.shared.is_popup_blocked = self.notes.is_none();
        if self.shared.timer == Stopwatch::default() {
            self.shared.timer = Stopwatch::started(Date::now());
        }
    }

    pub(super) fn close_notes(&mut self) {
        self.notes = None;
        write_for_tab(NOTES, "");
    }

    pub(super) fn save_notes(&self) {
        if self.notes.is_some() {
            write_for_tab(NOTES, &self.shared.timer.print());
        }
    }

    pub(super) fn restore_notes(&mut self) {
        let Some(timer) = read_for_tab(NOTES).and_then(|saved| Stopwatch::parse(&saved)) else {
            return;
        };
        write_for_tab(NOTES, "");

        if is_reload() == Some(true) {
            self.shared.timer = timer;
            self.shared.send.emit(Request::OpenNotes);
        }
    }
}
