//! Trying a fix, and undoing it.

use std::rc::Rc;

use crate::app::link::Entry;
use crate::app::Root;
use crate::state::history::Version;
use crate::state::playground::fix::Fix;
use crate::state::playground::ManualRun;
use crate::ui::focus;

impl Root {
    /// Pauses, and opens Fix it as soon as the playground knows what has gone wrong.
    pub(in crate::app) fn ask_for_fixes(&mut self) {
        self.start_playground();
        self.play.seek_time(self.play.now());
        if let Some(playground) = &mut self.playground {
            playground.awaits_fixes = true;
            playground.commentary.invalidate();
        }
    }

    pub(super) fn open_awaited_fixes(&mut self) {
        let Some(playground) = &mut self.playground else { return };
        if playground.commentary.is_complete() && std::mem::take(&mut playground.awaits_fixes) {
            focus::press_when_drawn("[data-testid=fix-it]");
        }
    }

    /// Plays the run with a fix. It takes the place of another fix, so one Undo returns from either.
    pub(super) fn try_fix(&mut self, fix: &Fix) {
        let replaced = self.version();
        let Some(playground) = self.playground.as_deref_mut() else { return };
        playground.has_own_changes = true;
        playground.shared.skipped.clear();

        if playground.shared.report.fix.is_none() {
            let source = Rc::clone(&self.play.scenario().text);
            playground.unfixed =
                Some(ManualRun::of(source, self.play.text(), &self.play.data().session));
            self.setup.history.record(replaced);
        }

        self.reopen_at(&Version { text: fix.source.as_str().into(), at_ms: None }, fix.from_ms);
        self.play.end_animation();
        self.watch();
    }

    /// Restores the very run that a fix replaced, if `version` is its source.
    pub(in crate::app) fn undo_fix(&mut self, version: &Version) {
        let Some(playground) = self.playground.as_deref_mut() else { return };
        let Some(run) = playground.unfixed.take_if(|run| run.text == version.text) else { return };
        playground.shared.skipped.clear();

        let at_ms = version.at_ms.unwrap_or(self.play.now());
        self.reopen(&Version { text: run.source, at_ms: Some(0) });
        self.play.restart_with(run.session, at_ms);
        self.update_url(Entry::Same, Some(at_ms));
    }
}
