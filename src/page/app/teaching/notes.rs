//! Opening the notes window, and taking it over after a reload.

use crate::app::App;
use crate::app::effect::Effect;
use crate::base::preferences::{take_for_tab, write_for_tab};
use crate::teaching::stopwatch::Stopwatch;

/// Session storage key of the timer in the notes window. It is empty while that is closed.
const NOTES: &str = "lockstep.notes";

impl App {
    pub(super) fn show_notes(&mut self, is_shown: bool) {
        self.teaching.shows_notes = is_shown;
        self.effects.push(Effect::ShowNotes(is_shown));

        let timer = &mut self.teaching.shared.timer;
        if is_shown && *timer == Stopwatch::default() {
            *timer = Stopwatch::started((self.host.date)());
        }
    }

    pub(super) fn save_notes(&self) {
        let timer = self.teaching.shows_notes.then(|| self.teaching.shared.timer.print());
        write_for_tab(NOTES, &timer.unwrap_or_default());
    }

    pub(super) fn restore_notes(&mut self) {
        let timer = take_for_tab(NOTES).and_then(|saved| Stopwatch::parse(&saved));
        if let Some(timer) = timer.filter(|_| self.host.is_reload) {
            self.teaching.shared.timer = timer;
            self.show_notes(true);
            self.save_notes();
        }
    }
}
