//! The warning about a topic whose type rejects every message that is sent to it.

use lockstep_sim::nodes::proxy::validate::type_name;
use lockstep_sim::protocol::fact::{Fact, SendFailure};

use super::{Warning, WarningKind, actions, whole};
use crate::expect::Evidence;
use crate::program::Program;
use crate::syntax::action::Action;
use crate::syntax::ast::Scenario;
use crate::syntax::condition::{Term, Who};
use crate::syntax::events::MessageEvent;

pub(super) fn check(scenario: &Scenario, program: &Program, run: &Evidence<'_>) -> Vec<Warning> {
    let mut terms = program.expectations.iter().flat_map(|one| one.condition.terms());
    if terms.any(|term| provides_for_rejection(&term.value)) {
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
                && Some(shared.message(msg).topic) == topic
            {
                rejected_types.push(actual);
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

/// Whether a term says that a send fails, or that a message is not stored.
fn provides_for_rejection(term: &Term) -> bool {
    let Term::Messages { who, negated, event, .. } = term else { return false };
    let denies = *negated || *who == Who::None;
    *event == if denies { MessageEvent::Stored } else { MessageEvent::Refused }
}
