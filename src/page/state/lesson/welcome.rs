//! The first of the scenes that a new visitor sees.

use lockstep_sim::base::ids::Ms;

use super::scenario::Scenario;

/// Source of the first scene.
pub const WELCOME_TEXT: &str = include_str!("../../../../www/scenes/order.scn");

/// Whether a scenario is the first scene.
pub fn is_welcome(scenario: &Scenario) -> bool {
    *scenario.text == *WELCOME_TEXT
}

/// Returns the time just before a scene's first caption, when its consumers have started.
pub fn start_ms(scenario: &Scenario) -> Ms {
    scenario.program.beats.first().map_or(0, |beat| beat.at_ms - 1)
}
