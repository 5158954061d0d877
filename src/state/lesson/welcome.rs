//! The scene that plays behind the welcome banner on a first visit.

use lockstep_sim::base::ids::Ms;

use super::scenario::Scenario;

/// Source of the welcome scene.
pub const WELCOME_TEXT: &str = include_str!("../../../www/welcome.scn");

/// Whether a scenario is the welcome scene.
pub fn is_welcome(scenario: &Scenario) -> bool {
    *scenario.text == *WELCOME_TEXT
}

/// Returns the time from which the scene plays and repeats: just before its first caption, when
/// the consumer has started.
pub fn start_ms(scenario: &Scenario) -> Ms {
    scenario.program.beats.first().map_or(0, |beat| beat.at_ms - 1)
}

#[cfg(test)]
mod tests {
    use lockstep_scenario::{missing_translations, parse, play};

    use super::*;

    #[test]
    fn the_scene_is_translated_healthy_and_starts_before_its_first_message() {
        let scenario = Scenario::read("", WELCOME_TEXT).unwrap();
        assert!(is_welcome(&scenario));
        assert_eq!(missing_translations(&parse(WELCOME_TEXT).scenario), []);
        let mut session = play(&scenario.program);
        assert_eq!((session.violations().len(), session.world().shared.messages.len()), (0, 6));
        session.seek_time(start_ms(&scenario));
        assert_eq!(session.world().shared.messages.len(), 0);
    }
}
