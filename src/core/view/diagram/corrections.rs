//! Corrections of the states that offsets, locks and receipt handles alone would suggest, so that a
//! queue shows what the application has experienced.

use lockstep_sim::base::ids::GroupId;
use lockstep_sim::nodes::consumer::status::Status;

use super::project::Scene;
use super::{ConsumerState, ConsumerView, QueueView, SlotState, SlotView, StallCause};

/// Corrects the states of a queue's slots.
pub(super) fn correct_slots(scene: &Scene<'_>, queue: &mut QueueView) {
    let Some(group) = scene.group else { return };
    for index in 0..queue.slots.len() {
        queue.slots[index].state = slot_state(scene, group, queue, &queue.slots[index]);
    }
}

fn slot_state(scene: &Scene<'_>, group: GroupId, queue: &QueueView, slot: &SlotView) -> SlotState {
    let (world, history) = (scene.world, scene.options.history);
    let has_failed = || history.has_failed(group, queue.queue, slot.offset, world.event());
    let is_dead = || history.is_dead(group, slot.name.msg, world.now_ms());
    match slot.state {
        // The offset also passes a message that was sent back for a retry.
        SlotState::Done if has_failed() => SlotState::Passed,
        // A consumer keeps the expired handle of a message that became a dead letter.
        SlotState::Away if slot.offset < queue.next && is_dead() => SlotState::Dead,
        SlotState::Ready | SlotState::Done if is_pulled_past(scene, group, queue, slot.offset) => {
            SlotState::Passed
        }
        state => state,
    }
}

/// Whether the queue's consumers have pulled past a record without receiving it, because of a tag
/// filter or a later starting offset.
fn is_pulled_past(scene: &Scene<'_>, group: GroupId, queue: &QueueView, offset: i64) -> bool {
    if scene.options.history.was_delivered(group, (queue.queue, offset), scene.world.now_ms()) {
        return false;
    }
    let running = scene.clients().filter(|client| !matches!(client.status, Status::Ended(_)));
    let caches = running.filter_map(|client| client.queues.get(&queue.queue));
    let mut caches = caches.filter(|cache| !cache.dropped).peekable();
    caches.peek().is_some()
        && caches.all(|cache| {
            offset < cache.next_offset
                && cache.waiting().chain(cache.taken()).all(|cached| cached.offset != offset)
        })
}

/// Removes the stall of each queue that has not started yet or is in normal use.
pub(super) fn correct_stalls(scene: &Scene<'_>, queues: &mut [QueueView], all: &[ConsumerView]) {
    let is_stalled = |cause: &StallCause| match (cause, scene.group) {
        (StallCause::NoOwner, Some(group)) => {
            scene.options.history.has_started(group, scene.world.event())
        }
        (StallCause::Unacknowledged { name, .. }, _) => {
            let running = all.iter().filter(|consumer| consumer.state == ConsumerState::Running);
            let holds = running.flat_map(|consumer| &consumer.holds);
            holds.flat_map(|hold| &hold.messages).all(|held| held.name.msg != name.msg)
        }
        _ => true,
    };
    for queue in queues {
        if queue.stands.take_if(|cause| !is_stalled(cause)).is_some() {
            queue.since_ms = None;
        }
    }
}
