//! A scenario's source with the user's actions written into it.

use std::rc::Rc;

use lockstep_scenario::{extend_run, load, with_injected_commands};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::session::Session;

use crate::lesson::scenario::Scenario;

/// How long a run continues after a manual fault, in ms. A takeover can take the heartbeat timeout
/// of 120 s, followed by a rebalance.
const RECOVERY_MS: Ms = 180_000;

/// Returns the time of the last manual action from which the system recovers by a timeout.
fn last_fault_ms(session: &Session) -> Option<Ms> {
    let mut commands =
        session.injected().iter().filter_map(|i| session.journal().get(i.index as usize));
    let fault = commands.rfind(|(_, command)| {
        matches!(
            command,
            Command::StopConsumer { .. } | Command::StopBroker { .. } | Command::Cut { .. }
        )
    });
    fault.map(|(at_ms, _)| *at_ms)
}

/// Scenario source with the manually injected commands written into it.
pub(crate) struct EditedSource {
    /// The edited source.
    pub text: Rc<str>,
    /// End time of the edited scenario, in ms.
    pub until_ms: Ms,
    /// Time of the first manual action, in ms.
    pub from_ms: Ms,
}

impl EditedSource {
    /// Returns `None` if the session has no injected commands.
    pub(crate) fn of(text: &str, session: &Session) -> Option<Self> {
        let first = session.injected().first()?.index as usize;
        let (from_ms, _) = *session.journal().get(first)?;
        let text = with_injected_commands(text, session);
        // Inserting commands into a valid scenario keeps it valid.
        let until_ms = load(&text).map_or(0, |program| program.until_ms);
        Some(Self { text: text.into(), until_ms, from_ms })
    }

    /// Extends the run until the system has had time to recover from the last manual fault.
    pub(super) fn with_recovery(self, session: &Session) -> Self {
        let Some(until_ms) = last_fault_ms(session).map(|at_ms| at_ms + RECOVERY_MS) else {
            return self;
        };
        match extend_run(&self.text, until_ms) {
            Ok(text) => Self { text: text.into(), until_ms: until_ms.max(self.until_ms), ..self },
            Err(_) => self,
        }
    }
}

/// Returns a run's source, including manual actions.
pub(super) fn text_of(scenario: &Scenario, edited: Option<&EditedSource>) -> Rc<str> {
    Rc::clone(edited.map_or(&scenario.text, |edited| &edited.text))
}

/// Returns the end of a run, which manual actions may have moved.
pub(super) fn end_of(scenario: &Scenario, edited: Option<&EditedSource>) -> Ms {
    scenario.program.until_ms.max(edited.map_or(0, |edited| edited.until_ms))
}
