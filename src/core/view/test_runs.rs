//! Runs and diagrams for unit tests.

use lockstep_sim::base::ids::{ClientId, Ms, MsgId};
use lockstep_sim::session::Session;

use crate::diagram::{DiagramView, Options, project};
use crate::history::History;

/// Runs a scenario up to `at_ms`.
pub(crate) fn session(text: &str, at_ms: Ms) -> Session {
    let program = lockstep_scenario::load(text).unwrap_or_else(|p| panic!("{text}\n{p:?}"));
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    session.run_until(at_ms);
    session
}

/// Projects the session's present for a consumer group.
pub(crate) fn diagram(session: &Session, group: usize) -> DiagramView {
    let (world, mut history) = (session.world(), History::default());
    let group_of = |client: ClientId| world.clients.get(client.index()).map(|c| c.group());
    history.update(session.facts(), 1, &group_of);
    let options = Options {
        group,
        topic: None,
        journal: session.journal(),
        columns: &|_| 12,
        most_queues: 12,
        clock_ms: world.now_ms(),
        opened: None,
        history: &history,
    };
    project(world, &options)
}

/// Returns the message with a label.
pub(crate) fn message(session: &Session, label: &str) -> MsgId {
    let shared = &session.world().shared;
    let mut all = (0..shared.messages.len() as u32).map(MsgId);
    all.find(|msg| shared.label(*msg).to_string() == label).unwrap_or_else(|| panic!("no {label}"))
}
