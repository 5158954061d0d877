//! The visible replay of a challenge after a change of its settings.

use lockstep_scenario::PlaygroundControl;

use crate::app::Root;
use crate::state::playground::context::Task;

impl Root {
    /// Goes back to the first send, if the script sends all messages. Other runs stay at the present,
    /// because an action during the replay would replace the user's later ones.
    pub(super) fn rewind_challenge(&mut self) {
        let Some(playground) = &mut self.playground else { return };
        let Some(Task::Challenge(challenge)) = &playground.shared.task else { return };
        let Some(from_ms) = challenge.replay_ms else { return };

        let report = &playground.shared.report;
        let has_actions = report.marks.iter().any(|mark| !mark.is_scripted);
        if !has_actions && !report.board.allowed.has(PlaygroundControl::Send) {
            playground.shared.skipped.clear();
            self.play.seek_time(from_ms);
        }
    }
}
