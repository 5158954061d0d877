//! The choice between the diagram, the workbench and the results.

use super::App;
use super::address::{Entry, LinkedView, Start};
use super::host::Media;
use super::msg::{Msg, Tab};
use super::screen::{Page, Screen, View};
use crate::app::msg::{OpenMsg, PanelMsg, PlaybackMsg, QuizMsg, RunMsg};
use crate::base::preferences::{read, read_for_tab, write, write_for_tab};

/// Storage keys of the user's choices for lessons and for slides.
const LESSON_SCREEN: &str = "lockstep.layout";
const SLIDE_SCREEN: &str = "lockstep.slide-layout";
/// Session storage key of the screen that this tab shows, which a reload restores.
const TAB_SCREEN: &str = "lockstep.tab-layout";
/// Session storage key that is not empty from a visit to the course page to the next choice of a
/// screen. Lessons open in the focus view in that time.
const TAB_FOLLOWS_COURSE: &str = "lockstep.tab-follows-course";

fn remembered(key: &str) -> Option<View> {
    View::of_name(&read(key)?)
}

fn follows_course() -> bool {
    read_for_tab(TAB_FOLLOWS_COURSE).is_some_and(|value| !value.is_empty())
}

/// Lets the next lessons open in the focus view, whichever screen the user chose before.
pub(super) fn follow_course() {
    write_for_tab(TAB_FOLLOWS_COURSE, "yes");
}

/// Returns the screen of a page that has just opened.
pub(super) fn initial(page: Page, linked: &LinkedView) -> Screen {
    let view = |key| linked.wanted().or_else(|| remembered(key)).unwrap_or_default();
    Screen::new(
        page,
        view(LESSON_SCREEN).min(View::Workbench),
        view(SLIDE_SCREEN).min(View::Workbench),
    )
}

impl App {
    /// Whether the page has the timeline and the panel, whose code is in the chunk.
    pub(super) fn shows_workbench(&self) -> bool {
        self.wants_workbench() && self.chunk.code.is_some() && !self.host.is_embedded()
    }

    /// Whether the page has the playground's controls.
    pub(super) fn shows_playground(&self) -> bool {
        self.play.has_controls() && !self.shows_course()
    }

    /// Whether the page has the playground's sentence and play bar.
    pub(crate) fn shows_sentence(&self) -> bool {
        self.play.is_interactive() && !self.shows_course()
    }

    /// Whether the open scenario is a challenge, whose focus view is the playground.
    pub(super) fn is_challenge(&self) -> bool {
        self.play.scenario().presentation().allowed_controls().is_some()
    }

    /// Closes the playground, because another scenario or page opens.
    pub(super) fn close_playground(&mut self) {
        self.playground = None;
        self.play.set_playground(false);
    }

    /// Whether the workbench is chosen, or needed for a comparison.
    pub(super) fn wants_workbench(&self) -> bool {
        (self.screen.view() >= View::Workbench || self.comparison.is_some())
            && !self.shows_course()
            && !self.is_welcoming()
    }

    /// Switches the screen at the user's request, and remembers the choice.
    pub(super) fn choose_screen(&mut self, view: View) {
        // A look at the playground's run says nothing about the screen for lessons.
        if !self.play.is_playground() {
            write(
                if self.screen.is_presenting() { SLIDE_SCREEN } else { LESSON_SCREEN },
                view.name(),
            );
            if follows_course() {
                write_for_tab(TAB_FOLLOWS_COURSE, "");
            }
        }
        if view == View::Diagram {
            self.state.picker_open = false;
            self.end_compare();
        }
        self.set_screen(view);
    }

    pub(super) fn set_screen(&mut self, view: View) {
        let was_workbench = self.wants_workbench();
        self.screen.show(view);
        if !self.screen.is_presenting() {
            write_for_tab(TAB_SCREEN, view.min(View::Workbench).name());
        }

        // Back returns to the playground's other screen, unless a link is just opening it.
        let is_open = self.play.is_playground() && self.playground.is_some();
        if is_open && was_workbench != self.wants_workbench() {
            self.update_url(Entry::New, Some(self.play.now()));
        }
    }

    /// Switches to the workbench for something that only it can show. The user's choice stays.
    pub(super) fn require_workbench(&mut self) {
        self.set_screen(self.screen.view().max(View::Workbench));
    }

    pub(super) fn show_results(&mut self, is_shown: bool) {
        if !is_shown {
            return self.screen.leave_results();
        }
        self.set_screen(View::Results);
        self.play.pause();
        self.state.set_panel(false);
    }

    /// Closes a card that `msg` leaves behind, and switches to the workbench if it opens the panel.
    pub(super) fn follow_message(&mut self, msg: &Msg) {
        if msg.walks()
            || matches!(msg.run(), Some(RunMsg::Select(_) | RunMsg::Do(_)))
            || matches!(msg, Msg::Playback(PlaybackMsg::Play) | Msg::Playback(PlaybackMsg::Toggle))
        {
            self.focus.card = None;
        }
        self.state.goes_on &= !msg.walks()
            && !matches!(
                msg,
                Msg::Playback(PlaybackMsg::Play)
                    | Msg::Playback(PlaybackMsg::Pause)
                    | Msg::Playback(PlaybackMsg::Toggle)
            );

        match msg {
            Msg::Panel(PanelMsg::OpenTab(Tab::Lesson)) => {}
            Msg::Playback(PlaybackMsg::Play) | Msg::Playback(PlaybackMsg::Toggle)
                if self.play.playhead().is_some() => {}
            Msg::Panel(PanelMsg::OpenTab(_))
            | Msg::Open(OpenMsg::New)
            | Msg::Run(RunMsg::Explain(_))
            | Msg::Quiz(QuizMsg::SeeWhy(_)) => self.require_workbench(),
            Msg::Playback(PlaybackMsg::SeekStep(_))
            | Msg::Playback(PlaybackMsg::Play)
            | Msg::Playback(PlaybackMsg::Toggle)
                if self.play.edited().is_none() =>
            {
                self.focus.forget_visit();
            }
            Msg::Quiz(QuizMsg::AskAgain(_)) => self.focus.forget_visit(),
            msg if msg.walks() => self.focus.forget_visit(),
            _ => {}
        }
    }

    /// Chooses the screen for a scenario that a link or the lesson list has just opened. A
    /// chosen lesson waits for the learner at its opening question; a link plays.
    pub(super) fn arrive(&mut self, at: Option<Start>) {
        self.close_playground();
        self.play.set_playground(self.linked_view().is_playground || self.is_challenge());
        let is_lesson = !self.play.scenario().program.steps.is_empty();
        let is_reload = matches!(at, Some(Start::Revisit(_)));
        let restored = read_for_tab(TAB_SCREEN).filter(|_| is_reload);
        let usual =
            if self.is_challenge() || is_lesson && follows_course() && !self.host.is_embedded() {
                View::Diagram
            } else if is_lesson || (self.host.matches)(Media::Phone) || self.host.is_embedded() {
                remembered(LESSON_SCREEN).unwrap_or_default()
            } else {
                View::Workbench
            };
        if !self.screen.is_presenting() {
            let restored = restored.and_then(|name| View::of_name(&name));
            self.set_screen(self.linked_view().wanted().or(restored).unwrap_or(usual));
        }
        if std::mem::take(&mut self.focus.is_chosen) && at.is_none() && is_lesson {
            self.play.seek_time(0);
        }
        if is_reload {
            self.restore_closing_stop();
        }
    }
}
