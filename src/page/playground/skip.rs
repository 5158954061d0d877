//! The search for the end of a wait.

use lockstep_sim::base::ids::{GroupId, Ms, MsgId, Party};
use lockstep_sim::protocol::fact::{Fact, GrantKind, StoredKind};
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

use crate::base::message::is_failure;

/// The search ends after this many events, or a little beyond the highest default delay level.
const MAX_EVENTS: usize = 20_000;
const MAX_WAIT_MS: Ms = 7_260_000;

/// Returns the time of the next change that is worth watching. Periodic work is not, and neither is
/// another attempt at a message that keeps failing.
pub(super) fn next_change_ms(session: &Session) -> Option<Ms> {
    next_ms(session, is_change)
}

/// Returns the time at which a consumer group's next listener call for a message starts.
pub(super) fn next_call_ms(session: &Session, wanted: MsgId, group: GroupId) -> Option<Ms> {
    next_ms(session, |world, fact| match *fact {
        Fact::HandlingStarted { msg, client, .. } => {
            msg == wanted && world.clients[client.index()].group() == group
        }
        _ => false,
    })
}

fn next_ms(session: &Session, is_wanted: impl Fn(&World, &Fact) -> bool) -> Option<Ms> {
    let mut world = session.world().clone();
    let end_ms = world.now_ms() + MAX_WAIT_MS;
    for _ in 0..MAX_EVENTS {
        session.step_apart(&mut world).filter(|_| world.now_ms() <= end_ms)?;
        if world.facts().iter().any(|fact| is_wanted(&world, fact)) {
            return Some(world.now_ms());
        }
    }
    None
}

/// `world` may be earlier than the fact.
pub(super) fn is_change(world: &World, fact: &Fact) -> bool {
    match *fact {
        Fact::HandlingStarted { attempt, .. } => attempt <= 1,
        Fact::HandlingEnded { outcome, .. } => !is_failure(outcome),
        Fact::MessageStored { kind, .. } => kind != StoredKind::Retry,
        Fact::QueueAdded { queue, .. }
        | Fact::LockGranted { queue, how: GrantKind::Expired { .. }, .. } => {
            let topic = world.shared.names.topics.get(queue.topic.index());
            topic.is_some_and(|topic| topic.usage == TopicUse::User)
        }
        Fact::RouteChanged { party, .. } => matches!(party, Party::Producer(_)),
        Fact::CommandApplied { .. }
        | Fact::MessageDeleted { .. }
        | Fact::DeadLettered { .. }
        | Fact::SendFailed { .. } => true,
        _ => false,
    }
}
