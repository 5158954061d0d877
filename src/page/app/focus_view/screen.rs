//! The choice between the focus view and the workbench.

use crate::app::Root;
use crate::app::focus_view::context::Screen;
use crate::app::link::{Entry, Link, PLAYGROUND};
use crate::app::msg::{Msg, Start, Tab};
use crate::web::platform::embed::{is_embedded, option};
use crate::web::platform::media::is_phone;
use crate::web::platform::storage::{read, read_for_tab, write, write_for_tab};

/// Storage keys of the user's choices for lessons and for slides.
const LESSON_SCREEN: &str = "lockstep.layout";
const SLIDE_SCREEN: &str = "lockstep.slide-layout";
/// Session storage key of the screen that this tab shows, which a reload restores.
const TAB_SCREEN: &str = "lockstep.tab-layout";
/// Session storage key that is not empty from a visit to the course page to the next choice of a
/// screen. Lessons open in the focus view in that time.
const TAB_FOLLOWS_COURSE: &str = "lockstep.tab-follows-course";

/// Returns the `view` parameters of the link, or else that of an embed.
fn linked_views() -> Vec<String> {
    let link = Link::written();
    let names = link.split(['#', '&']).filter_map(|part| part.strip_prefix("view="));
    let names: Vec<String> = names.map(str::to_owned).collect();
    if names.is_empty() { Vec::from_iter(option("view")) } else { names }
}

/// Whether the link or the embed asks for the playground.
pub(in crate::app) fn is_playground_linked() -> bool {
    linked_views().iter().any(|name| name == PLAYGROUND)
}

/// Returns the screen that the link or the embed names.
fn linked() -> Option<Screen> {
    let needs_focus_view = is_playground_linked() || Link::written().contains("&inside=");
    let named = linked_views().iter().find_map(|name| Screen::of_name(name));
    named.or(needs_focus_view.then_some(Screen::Focus))
}

fn remembered(key: &str) -> Option<Screen> {
    Screen::of_name(&read(key)?)
}

fn follows_course() -> bool {
    read_for_tab(TAB_FOLLOWS_COURSE).is_some_and(|value| !value.is_empty())
}

/// Lets the next lessons open in the focus view, whichever screen the user chose before.
pub(in crate::app) fn follow_course() {
    write_for_tab(TAB_FOLLOWS_COURSE, "yes");
}

/// Returns the screens of a page that has just opened, outside and in presentation mode.
pub(super) fn initial() -> (Screen, Screen) {
    let screen = |key| linked().or_else(|| remembered(key)).unwrap_or_default();
    (screen(LESSON_SCREEN), screen(SLIDE_SCREEN))
}

impl Root {
    /// Whether the page has the timeline and the panel, whose code is in the chunk.
    pub(in crate::app) fn shows_workbench(&self) -> bool {
        self.wants_workbench() && self.chunk.code.is_some() && !is_embedded()
    }

    /// Whether the page has the playground's controls.
    pub(in crate::app) fn shows_playground(&self) -> bool {
        self.play.has_controls() && !self.shows_course()
    }

    /// Whether the page has the playground's sentence and play bar.
    pub(in crate::app) fn shows_sentence(&self) -> bool {
        self.play.is_interactive() && !self.shows_course()
    }

    /// Whether the open scenario is a challenge, whose focus view is the playground.
    pub(in crate::app) fn is_challenge(&self) -> bool {
        self.play.scenario().presentation().allowed_controls().is_some()
    }

    /// Closes the playground, because another scenario or page opens.
    pub(in crate::app) fn close_playground(&mut self) {
        self.playground = None;
        self.play.set_playground(false);
    }

    /// Whether the workbench is chosen, or needed for a comparison.
    pub(in crate::app) fn wants_workbench(&self) -> bool {
        let focus = &self.focus;
        let screen = if self.state.presenting { focus.slide_screen } else { focus.screen };
        (screen == Screen::Workbench || self.comparison.is_some())
            && !self.shows_course()
            && !self.is_welcoming()
    }

    /// Switches the screen at the user's request, and remembers the choice.
    pub(super) fn choose_screen(&mut self, screen: Screen) {
        // A look at the playground's run says nothing about the screen for lessons.
        if !self.play.is_playground() {
            write(if self.state.presenting { SLIDE_SCREEN } else { LESSON_SCREEN }, screen.name());
            if follows_course() {
                write_for_tab(TAB_FOLLOWS_COURSE, "");
            }
        }
        self.state.shows_results = false;
        if screen == Screen::Focus {
            self.state.picker_open = false;
            self.dispatch(Msg::EndCompare);
        }
        self.set_screen(screen);
    }

    pub(in crate::app) fn set_screen(&mut self, screen: Screen) {
        let was_workbench = self.wants_workbench();
        if self.state.presenting {
            self.focus.slide_screen = screen;
        } else {
            self.focus.screen = screen;
            write_for_tab(TAB_SCREEN, screen.name());
        }

        // Back returns to the playground's other screen, unless a link is just opening it.
        let is_open = self.play.is_playground() && self.playground.is_some();
        if is_open && was_workbench != self.wants_workbench() {
            self.update_url(Entry::New, Some(self.play.now()));
        }
    }

    /// Switches to the workbench for something that only it can show. The user's choice stays.
    pub(in crate::app) fn require_workbench(&mut self) {
        self.set_screen(Screen::Workbench);
    }

    /// Closes a card that `msg` leaves behind, and switches to the workbench if it opens the panel.
    pub(in crate::app) fn follow_message(&mut self, msg: &Msg) {
        if msg.walks()
            || matches!(msg.inner(), Msg::Select(_) | Msg::Do(_) | Msg::Play | Msg::Toggle)
        {
            self.focus.card = None;
        }
        self.state.goes_on &= !msg.walks() && !matches!(msg, Msg::Play | Msg::Pause | Msg::Toggle);

        match msg {
            Msg::OpenTab(Tab::Lesson) => {}
            Msg::Play | Msg::Toggle if self.play.playhead().is_some() => {}
            Msg::OpenTab(_) | Msg::New | Msg::Tell(_) | Msg::SeeWhy(_) => self.require_workbench(),
            Msg::SeekStep(_) | Msg::Play | Msg::Toggle if self.play.edited().is_none() => {
                self.focus.forget_visit();
            }
            Msg::AskAgain(_) => self.focus.forget_visit(),
            msg if msg.walks() => self.focus.forget_visit(),
            _ => {}
        }
    }

    /// Chooses the screen for a scenario that a link or the lesson list has just opened. A
    /// chosen lesson waits for the learner at its opening question; a link plays.
    pub(in crate::app) fn arrive(&mut self, at: Option<Start>) {
        self.close_playground();
        self.play.set_playground(is_playground_linked() || self.is_challenge());
        let is_lesson = !self.play.scenario().program.steps.is_empty();
        let is_reload = matches!(at, Some(Start::Stood(_)));
        let restored = read_for_tab(TAB_SCREEN).filter(|_| is_reload);
        let usual = if self.is_challenge() || is_lesson && follows_course() && !is_embedded() {
            Screen::Focus
        } else if is_lesson || is_phone() || is_embedded() {
            remembered(LESSON_SCREEN).unwrap_or_default()
        } else {
            Screen::Workbench
        };
        if !self.state.presenting {
            let restored = restored.and_then(|name| Screen::of_name(&name));
            self.set_screen(linked().or(restored).unwrap_or(usual));
        }
        if std::mem::take(&mut self.focus.is_chosen) && at.is_none() && is_lesson {
            self.play.seek_time(0);
        }
        if is_reload {
            self.restore_closing_stop();
        }
    }
}
