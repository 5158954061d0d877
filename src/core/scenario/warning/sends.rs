//! The warning about a topic whose type rejects every message that is sent to it.

use lockstep_sim::nodes::proxy::validate::type_name;
use lockstep_sim::protocol::fact::{Fact, SendFailure};

use super::{actions, whole, Warning, WarningKind};
use crate::expect::Evidence;
use crate::program::Program;
use crate::syntax::action::Action;
use crate::syntax::ast::Scenario;

pub(super) fn check(scenario: &Scenario, program: &Program, run: &Evidence<'_>) -> Vec<Warning> {
    // Expectations fail if the rejection is not meant.
    if !program.expectations.is_empty() {
        return Vec::new();
    }

    let shared = &run.world.shared;
    let mut found = Vec::new();
    for (line, _, action) in actions(scenario) {
        let Action::Topic { name, .. } = action else { continue };
        let topic = shared.names.topic(&name.value);

        let mut rejected_types = Vec::new();
        for record in run.facts {
            if let Fact::SendFailed {
                msg, reason: SendFailure::TypeConflict { actual, .. }, ..
            } = record.fact
            {
                if Some(shared.message(msg).topic) == topic {
                    rejected_types.push(actual);
                }
            }
        }

        let sent = shared.messages.iter().filter(|message| Some(message.topic) == topic).count();
        if sent > 0 && rejected_types.len() == sent {
            let kind = WarningKind::EverySendRejected(
                name.value.clone(),
                type_name(Some(rejected_types[0])),
            );
            found.push(Warning::new(whole(line), kind));
        }
    }
    found
}
