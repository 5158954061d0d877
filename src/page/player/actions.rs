//! Manual actions on a run, and undoing them.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::session::Session;
use lockstep_view::compare::Side;

use super::{EditedSource, Player, SeekKind};
use crate::lesson::scenario::Scenario;
use crate::run::actions::LastAction;
use crate::run::data::RunOwner;
use crate::run::seek::{Seek, Target};
use crate::run::trail::Pace;

/// Number of facts above which undo replays the run from its start, in slices. `Session::undo`
/// checks all remaining facts again and cannot be interrupted.
const MAX_UNDO_FACTS: usize = 300_000;

impl Player {
    /// Injects commands at the current time, and returns the last. A single run then plays on, from
    /// the picture that the commands have interrupted.
    pub(crate) fn act(&mut self, side: Side, commands: &[Command]) -> Option<LastAction> {
        let interruption = self.second.is_none().then(|| self.interrupt());

        let mut last = None;
        for command in commands {
            last = Some(self.inject(side, command));
        }

        if let Some(interruption) = interruption {
            self.play_on(interruption, self.now());
        }
        last
    }

    /// Injects a command at the current time, or in the next millisecond if events of the current
    /// one have already run. Discards the recorded future.
    fn inject(&mut self, side: Side, command: &Command) -> LastAction {
        self.leave_passage();

        let mut core = self.owner(side).write();
        let at_ms = core.session.do_at(self.now(), command.clone());
        core.generation += 1;
        let index = core.session.journal().len().saturating_sub(1) as u32;
        let refusal = core.session.world().shared.refusals.get(&index).cloned();
        drop(core);

        self.set_now(at_ms);
        if self.second.is_some() {
            // Bring the other run to the same time.
            self.runs(|runs| runs.seek_time(at_ms));
        }
        self.update_edited_source(side);
        LastAction { side, at_ms, command: Some(command.clone()), refusal }
    }

    /// Animates an action of the playground that has got no passage.
    pub(super) fn animate_action(&mut self, is_send: bool) {
        if self.passage.is_some() {
            return;
        }

        self.animate_step();
        if is_send {
            self.core.write().expect_manual_send();
        }

        // The rest of the millisecond runs without waiting for a frame. A sent message then sets out
        // at once, and no sentence describes a crash that the broker is just about to notice.
        if !self.is_seeking() {
            self.runs(|runs| runs.seek_time(self.now()));
            self.core.write().follow(Pace::Fixed(self.clock.speed()));
        }
    }

    /// Replaces the first run with one of the same scenario that has manual actions.
    pub(super) fn restart_with(&mut self, session: Session, at_ms: Ms) {
        let mut core = self.core.write();
        core.session = session;
        core.end_animation();
        core.generation += 1;
        drop(core);

        self.update_edited_source(Side::First);
        self.seek_time(at_ms);
    }

    /// Returns the first run's source with its manual actions, if there are any.
    pub(crate) fn edited(&self) -> Option<&EditedSource> {
        self.written.as_ref()
    }

    /// Whether either run contains a manual action.
    pub(crate) fn has_manual_actions(&self) -> bool {
        let second = self.second.as_ref().and_then(|second| second.written.as_ref());
        self.written.as_ref().or(second).is_some()
    }

    /// Seeks to the event before the last manual action in a run, without moving the clock.
    pub(super) fn rewind_for_undo(&mut self, side: Side) {
        let last = self.owner(side).read().session.injected().last().copied();
        if let Some(last) = last {
            self.start_seek(Seek::of_run(side, Target::Event(last.after_event)), SeekKind::Action);
        }
    }

    /// Undoes the last manual action in a run. Returns false if there is none.
    pub(super) fn undo(&mut self, side: Side) -> bool {
        let now_ms = self.now();
        let mut core = self.owner(side).write();
        let session = &mut core.session;
        let Some((last, earlier)) = session.injected().split_last() else { return false };
        if session.facts().len() > MAX_UNDO_FACTS {
            let journal = session.journal()[..last.index as usize].to_vec();
            *session =
                Session::replay(session.seed(), session.model().clone(), journal, earlier.to_vec());
        } else {
            session.undo();
        }
        core.end_animation();
        core.generation += 1;
        drop(core);
        self.update_edited_source(side);
        self.start_seek(Seek::of_run(side, Target::Time(now_ms)), SeekKind::Action);
        true
    }

    /// Regenerates a run's edited source from its injected commands.
    fn update_edited_source(&mut self, side: Side) {
        match (side, &mut self.second) {
            (Side::Second, Some(second)) => second.written = edited(&second.scenario, &second.core),
            _ => self.written = edited(&self.scenario, &self.core),
        }
        if self.written.is_some() {
            self.leave_reading_mode();
        }
    }
}

fn edited(scenario: &Scenario, run: &RunOwner) -> Option<EditedSource> {
    let session = &run.read().session;
    let edited = EditedSource::of(&scenario.text, session)?;

    // A lesson keeps its end, where the user can choose to keep running.
    let is_lesson = scenario.lesson_id().is_some();
    Some(if is_lesson { edited } else { edited.with_recovery(session) })
}
