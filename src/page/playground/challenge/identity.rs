//! Recognises a challenge in a source that also has the user's actions and settings.

use lockstep_scenario::{Setup, SetupItem, SetupKey};
use lockstep_sim::protocol::command::Command;

use super::Allowed;
use crate::base::storage::title_of;
use crate::lesson::scenario::Scenario;
use crate::playground::setting_control;

/// Whether `text` has the task, the script and the system of the challenge `original`, apart from the
/// settings that it lets the user change.
pub(super) fn is_attempt_at(original: &str, text: &str) -> bool {
    if title_of(original) != title_of(text) {
        return false;
    }
    let (Ok(given), Ok(attempt)) = (Scenario::read("", original), Scenario::read("", text)) else {
        return false;
    };

    let allowed = Allowed::of(&given);
    let may_differ =
        |key| allowed.is_all() || setting_control(key).is_some_and(|one| allowed.has(one));
    goal_words(&given) == goal_words(&attempt)
        && allowed == Allowed::of(&attempt)
        && has_script(&given, &attempt)
        && changed_settings(original, text).into_iter().all(may_differ)
}

/// Returns the goal's condition. Its sentence may be worded differently in another release.
fn goal_words(scenario: &Scenario) -> Option<Vec<&str>> {
    let line = scenario.program.goals.first()?.line as usize;
    let words = scenario.text.lines().nth(line - 1)?.split_whitespace();
    Some(words.skip_while(|word| *word != "when").collect())
}

fn has_script(given: &Scenario, attempt: &Scenario) -> bool {
    let journal = attempt.program.journal();
    let mut script = given.program.commands.iter().filter(|planned| planned.at_ms > 0);
    script.all(|planned| {
        // The client type changes the command that starts a consumer.
        let may_differ = matches!(planned.command, Command::StartConsumer { .. } | Command::Pop(_));
        journal.iter().any(|(at_ms, command)| {
            *at_ms == planned.at_ms && (may_differ || *command == planned.command)
        })
    })
}

/// Returns the settings whose initial values differ between two sources.
pub(super) fn changed_settings(original: &str, text: &str) -> Vec<SetupKey> {
    let (Some(given), Some(attempt)) = (Setup::read(original), Setup::read(text)) else {
        return Vec::new();
    };

    let mut changed = Vec::new();
    for section in &given.sections {
        for field in &section.fields {
            // The run extends itself.
            if (&section.item, field.key) == (&SetupItem::Run, SetupKey::RunUntil) {
                continue;
            }
            if attempt.field(&section.item, field.key).is_some_and(|own| own.value != field.value) {
                changed.push(field.key);
            }
        }
    }
    changed
}
