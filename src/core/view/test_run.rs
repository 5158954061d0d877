//! Helpers for unit tests that run a scenario.

use lockstep_sim::base::ids::{Ms, MsgId};
use lockstep_sim::session::Session;

/// Runs a scenario until `at_ms`.
pub fn session_at(text: &str, at_ms: Ms) -> Session {
    let program = lockstep_scenario::load(text).unwrap_or_else(|p| panic!("{text}\n{p:?}"));
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    session.run_until(at_ms);
    session
}

/// Returns the message with a label.
pub fn message(session: &Session, label: &str) -> MsgId {
    let shared = &session.world().shared;
    let mut all = (0..shared.messages.len() as u32).map(MsgId);
    all.find(|msg| shared.label(*msg).to_string() == label).unwrap_or_else(|| panic!("no {label}"))
}
