//! The first screen: when it is shown, and how its scenes start.

use super::App;
use super::address::Address;
use super::host::{Host, Media};
use super::screen::Page;
use crate::app::address::Start;
use crate::base::preferences::{read, write};
use crate::lesson::progress::Progress;
use crate::lesson::scenes::SceneId;
use crate::player::Player;

/// Storage key that is set once the user has gone on from the first screen.
const WELCOMED: &str = "lockstep.welcomed";

/// Whether the page was opened without a link, in a browser that has not used Lockstep before.
/// An embedded player never shows the first screen.
pub(super) fn is_first_visit(host: &Host, address: &Address) -> bool {
    *address == Address::Bare
        && !host.is_embedded()
        && read(WELCOMED).is_none()
        && Progress::load() == Progress::default()
}

/// Plays the scenes in turn, from the open one. With reduced motion, that shows its outcome and stays.
pub(super) fn start_tour(host: &Host, player: &mut Player) {
    if (host.matches)(Media::ReducedMotion) {
        player.skip_scene();
    } else {
        player.enter_scene();
        player.start_tour();
    }
}

impl App {
    pub(super) fn is_welcoming(&self) -> bool {
        self.play.welcome().is_some()
    }

    /// Shows the first screen if the address names it, or has no link and this visit began with it.
    /// Returns whether it is shown.
    pub(super) fn return_to_welcome(&mut self) -> bool {
        let is_bare = self.address == Address::Bare;
        let applies = self.address == Address::Welcome || self.startup.is_first_visit && is_bare;
        let is_shown = self.is_welcoming() && self.screen.page() == Page::Run;

        if applies && !is_shown {
            self.close_playground();
            self.state.panel_open = false;
            self.open(SceneId::default().scenario(), Some(Start::Instant(0)));
            start_tour(&self.host, &mut self.play);
        }
        applies
    }

    /// Opens a scene, and lets `start` begin it unless motion is reduced.
    pub(super) fn show_scene(&mut self, scene: SceneId, start: fn(&mut Player)) {
        self.close_card();
        self.open(scene.scenario(), Some(Start::Instant(0)));
        if (self.host.matches)(Media::ReducedMotion) {
            self.play.skip_scene();
        } else {
            start(&mut self.play);
        }
    }

    pub(super) fn toggle_tour(&mut self) {
        if !(self.host.matches)(Media::ReducedMotion) {
            self.close_card();
            self.play.toggle_tour();
        }
    }

    /// Remembers that the user has left the first screen.
    pub(super) fn note_welcomed(&self) {
        if self.focus.shared.welcome.is_some() && !self.is_welcoming() {
            write(WELCOMED, "yes");
        }
    }
}
