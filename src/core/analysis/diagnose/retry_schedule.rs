//! The times at which a consumer group retries a failed message.

use lockstep_sim::base::ids::{GroupId, Ms};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::protocol::pop::{GrpcKind, SimpleMode};
use lockstep_sim::rules::retry::suspend_ms;
use lockstep_sim::world::World;

/// The delay level of a concurrent listener's first retry.
const FIRST_RETRY_LEVEL: i32 = 3;

/// Returns an orderly listener's pause after a failure. A setting of -1 selects the default.
pub(super) fn present_pause_ms(world: &World, setting_ms: Ms) -> Ms {
    suspend_ms(&world.shared.model, setting_ms, world.shared.model.suspend_current_queue_time_ms)
}

/// Returns the wait before a retry, counted from 1; `None` if the application decides it.
pub(super) fn wait_ms(world: &World, id: GroupId, retry: u32) -> Option<Ms> {
    let group = world.shared.group(id);
    let consumer = world.clients.iter().rfind(|process| process.group() == id)?;

    match consumer.grpc().map(|client| client.kind) {
        Some(GrpcKind::Push) => Some(group.pop.backoff.policy().next_attempt_delay_ms(retry)),
        Some(GrpcKind::Simple(SimpleMode::Loops { invisible_ms, .. })) => Some(invisible_ms),
        Some(GrpcKind::Simple(SimpleMode::Scripted)) => None,
        None if group.listener == ListenerKind::Orderly => {
            Some(present_pause_ms(world, group.suspend_ms))
        }
        None => {
            let level = match world.shared.names.listener_options(id).next_delay_level {
                0 => FIRST_RETRY_LEVEL + retry as i32 - 1,
                level => level.into(),
            };
            let table = &world.brokers.first()?.delay.table;
            table.delay_ms(table.clamp(level)?)
        }
    }
}

/// Returns the earliest time of a retry after the first attempt, given that of the previous one.
///
/// An ordered gRPC push consumer keeps the message between retries. Unless the proxy renews its
/// invisible time, the broker delivers it again meanwhile, and each delivery counts as an attempt.
pub(super) fn retry_at_ms(
    world: &World,
    group: GroupId,
    retry: u32,
    previous_ms: Ms,
) -> Option<Ms> {
    let model = &world.shared.model;
    let at_ms = previous_ms + wait_ms(world, group, retry)?;

    let consumer = world.clients.iter().rfind(|process| process.group() == group)?;
    let is_push = consumer.grpc().is_some_and(|client| client.kind == GrpcKind::Push);
    if is_push && world.shared.group(group).pop.orderly && !model.proxy_renews() {
        return Some(at_ms.min(Ms::from(retry).saturating_mul(model.default_invisible_time_ms)));
    }
    Some(at_ms)
}

/// Returns the time from the first attempt to the last of these retries.
pub(super) fn last_retry_ms(world: &World, group: GroupId, retries: u32) -> Option<Ms> {
    (1..=retries).try_fold(0, |at_ms, retry| retry_at_ms(world, group, retry, at_ms))
}
