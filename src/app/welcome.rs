//! The first visit: when the welcome scene is shown, and how it plays.

use super::link::Link;
use super::Root;
use crate::platform::embed::is_embedded;
use crate::platform::media::prefers_reduced_motion;
use crate::platform::storage::{read, write};
use crate::player::Player;
use crate::state::lesson::progress::Progress;
use crate::state::lesson::welcome::{is_welcome, start_ms, WELCOME_TEXT};

/// Storage key that is set once the user has gone on from the welcome scene.
const WELCOMED: &str = "lockstep.welcomed";

/// Whether the page was opened without a link, in a browser that has not used Lockstep before.
/// An embedded player never shows the welcome scene.
pub(super) fn is_first_visit() -> bool {
    let is_bare = Link::of_page().is_some_and(|link| link.is_nothing());
    is_bare && !is_embedded() && read(WELCOMED).is_none() && Progress::load() == Progress::default()
}

/// Plays the welcome scene from its start. With reduced motion it waits for Play.
pub(super) fn start_welcome(player: &mut Player) {
    player.jump_to(start_ms(player.scenario()));
    player.set_playing(!prefers_reduced_motion());
}

impl Root {
    /// Whether the welcome scene is shown as it was written.
    pub(super) fn is_welcoming(&self) -> bool {
        is_welcome(self.play.scenario())
            && self.play.edited().is_none()
            && self.comparison.is_none()
    }

    /// Shows the welcome scene for an address without a link, if this visit began with it. Returns
    /// whether it is shown.
    pub(super) fn return_to_welcome(&mut self) -> bool {
        let applies = self.began_with_welcome && Link::of_page().is_some_and(|l| l.is_nothing());
        let is_shown = self.is_welcoming() && !self.course.is_open;
        if applies && !is_shown && self.run("", WELCOME_TEXT, None) {
            self.close_playground();
            self.state.panel_open = false;
            start_welcome(&mut self.play);
        }
        applies
    }

    /// Repeats the welcome scene when it has played to its end.
    pub(super) fn repeat_welcome(&mut self) {
        if self.is_welcoming() && self.play.now() >= self.play.until_ms() {
            start_welcome(&mut self.play);
        }
    }

    /// Remembers that the user has left the welcome scene.
    pub(super) fn note_welcomed(&self) {
        if self.frame.is_welcome() && !self.is_welcoming() {
            write(WELCOMED, "yes");
        }
    }
}
