//! The way of a [`Msg`] to its handler, and what it means for the screen and for a pending seek.

use lockstep_view::compare::Side;

use super::App;
use super::effect::Input;
use super::msg::{CompareMsg, Msg, OpenMsg, PanelMsg, PlaybackMsg, QuizMsg, RunMsg, Tab};

impl App {
    /// Handles a message from a component, and animates it if it is a step. Returns whether to render.
    pub(super) fn handle_view(&mut self, msg: Msg) -> bool {
        let is_animated = match &msg {
            Msg::Playback(PlaybackMsg::StepForward(_) | PlaybackMsg::NextDue) => true,
            Msg::Playback(PlaybackMsg::SeekStep(step)) => self.play.is_next_step(*step),
            msg => matches!(msg.run(), Some(RunMsg::Do(_))),
        };

        self.follow_message(&msg);
        if needs_diagram(&msg) {
            self.screen.leave_results();
        }
        self.plan_seek_to_divergence(&msg);

        let render = self.dispatch(msg);
        if is_animated {
            self.play.animate_step();
        }
        render
    }

    /// Handles a message, unless it has to wait for a seek. Returns whether to render.
    pub(super) fn dispatch(&mut self, msg: Msg) -> bool {
        let before = self.play.seek_kind();
        let render = self.admit(msg).is_some_and(|msg| self.act_with_history(msg));
        self.play.catch_up();

        // Cancelling a seek moves the run even if the message itself changes nothing or has to wait.
        render || before != self.play.seek_kind()
    }

    /// Passes a message to its handler. Returns whether to render.
    pub(super) fn act(&mut self, msg: Msg) -> bool {
        match msg {
            Msg::Playback(msg) => self.handle_playback(msg),
            Msg::Quiz(QuizMsg::MoreHints(goal)) => self.play.answers_mut().open_hint(goal),
            Msg::Quiz(QuizMsg::AskAgain(ask)) => self.play.ask_again(ask),
            Msg::Run(msg) => return self.handle_run(Side::First, msg),
            Msg::SecondRun(msg) => return self.handle_run(Side::Second, msg),
            Msg::Open(OpenMsg::Lesson(id)) => self.request_lesson(id),
            Msg::Compare(CompareMsg::End) => self.end_compare(),
            Msg::Panel(msg) => self.handle_panel(msg),
            Msg::Setting(msg) => self.change_setting(msg),
            Msg::Quiz(QuizMsg::SeeWhy(_))
            | Msg::Open(OpenMsg::New | OpenMsg::RestorePrevious)
            | Msg::Compare(CompareMsg::Start(_) | CompareMsg::ShowRun(_)) => {
                return self.send_to_chunk(Input::View(msg));
            }
        }
        true
    }

    fn handle_playback(&mut self, msg: PlaybackMsg) {
        let play = &mut self.play;
        match msg {
            PlaybackMsg::Play => play.play(),
            PlaybackMsg::Pause => play.pause(),
            PlaybackMsg::Toggle if play.welcome().is_some() => self.toggle_tour(),
            PlaybackMsg::Toggle => play.toggle(),
            PlaybackMsg::StepForward(size) => play.forward(size),
            PlaybackMsg::StepBack(size) => play.back(size),
            PlaybackMsg::NextDue => play.skip_idle_time(),
            PlaybackMsg::SeekTime(at_ms) => play.seek_time(at_ms),
            PlaybackMsg::Scrub(at_ms) => {
                play.seek_time(at_ms);
                self.keep_panel();
            }
            PlaybackMsg::SeekStep(step) => play.walk_to_step(step),
            PlaybackMsg::Bookmark => play.toggle_bookmark(),
            PlaybackMsg::SeekBookmark(next) => play.seek_bookmark(next),
            PlaybackMsg::SetExcerpt(period) => play.set_excerpt(period),
            PlaybackMsg::SetSpeed(speed) => play.set_speed(speed),
            PlaybackMsg::SetStep(step) => self.state.step = step,
            PlaybackMsg::SetStop(stop) => play.set_stop(stop),
        }
    }
}

/// Whether the effect of a message is visible only in the diagram. The Scenario tab stays beside the
/// results, which follow its edits.
fn needs_diagram(msg: &Msg) -> bool {
    match msg {
        Msg::Panel(PanelMsg::OpenTab(tab)) => *tab != Tab::Scenario,
        Msg::Playback(PlaybackMsg::Play | PlaybackMsg::Toggle | PlaybackMsg::SeekStep(_))
        | Msg::Quiz(QuizMsg::SeeWhy(_))
        | Msg::Panel(PanelMsg::Present(true))
        | Msg::Open(OpenMsg::Lesson(_) | OpenMsg::New) => true,
        msg => {
            matches!(msg.run(), Some(RunMsg::Explain(_) | RunMsg::ShowActions(Some(_))))
                || msg.walks()
        }
    }
}
