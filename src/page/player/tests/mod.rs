//! Tests of the player, and of the frames that it gives.

#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

mod auto_pause;
mod caches;
mod commentary;
mod controller;
mod exercises;
mod film;
mod frames;
mod invariants;
mod live;
mod narration;
mod pacing;
mod ready_questions;
mod scenes;
mod slow_machine;
mod storyboards;
mod trail;

use std::rc::Rc;

use lockstep_scenario::Lang;
use lockstep_sim::protocol::command::Command;

use super::{Player, Viewer};
use crate::diagram::layout::install_rows;
use crate::diagram::tests::LESSONS;
use crate::lesson::scenario::Scenario;
use crate::playground::{STARTER, STARTER_READY_MS};

const FRAME_MS: f64 = 16.0;
const VIEWER: Viewer = Viewer { lang: Lang::En, selection: [None; 2] };

/// Returns a player on a machine that is so fast that no time slice ends.
fn player(scenario: Rc<Scenario>) -> Player {
    install_rows();
    Player::new(scenario, || 0.0)
}

/// Returns the command of a statement about the playground's shop.
fn shop_command(statement: &str) -> Command {
    let program = lockstep_scenario::load(&format!("{STARTER}at 1s {statement}\n")).unwrap();
    let (_, command) = program.journal().pop().unwrap();
    command
}

/// A player that gets animation frames, as it does in a browser tab.
struct Tab {
    player: Player,
    viewer: Viewer,
    real_ms: f64,
}

impl Tab {
    fn of(player: Player) -> Self {
        Self { player, viewer: VIEWER, real_ms: 0.0 }
    }

    fn open(id: &str, text: &str) -> Self {
        let mut player = player(Rc::new(Scenario::read(id, text).unwrap()));
        player.seek_time(0);
        Self::of(player)
    }

    /// Opens the lesson whose id starts with `prefix`.
    fn lesson(prefix: &str) -> Self {
        let (id, text) = LESSONS.iter().find(|(id, _)| id.starts_with(prefix)).unwrap();
        Self::open(id, text)
    }

    fn shop() -> Self {
        let mut tab = Self::open("", STARTER);
        tab.player.set_playground(true);
        tab.player.jump_to(STARTER_READY_MS);
        tab
    }

    fn frame(&mut self) {
        self.real_ms += FRAME_MS;
        if self.player.is_seeking() {
            self.player.continue_seek();
        } else {
            self.player.frame(self.real_ms, self.viewer);
        }
    }

    fn watch(&mut self, real_ms: f64) {
        let end_ms = self.real_ms + real_ms;
        while self.real_ms < end_ms {
            self.frame();
        }
    }

    /// Watches for as long as a condition holds, and returns that real time.
    #[track_caller]
    fn watch_while(&mut self, condition: impl Fn(&Player) -> bool) -> f64 {
        const MAX_WATCH_MS: f64 = 3_600_000.0;

        let start_ms = self.real_ms;
        while condition(&self.player) {
            assert!(self.real_ms - start_ms < MAX_WATCH_MS, "stuck at {}", self.player.now());
            self.frame();
        }
        self.real_ms - start_ms
    }

    /// Presses Play, and returns the real time until playback pauses.
    #[track_caller]
    fn play_until_paused(&mut self) -> f64 {
        self.player.play();
        self.watch_while(|player| player.is_playing() || player.is_seeking())
    }
}
