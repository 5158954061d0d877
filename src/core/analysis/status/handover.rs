//! Queue handover of classic consumers: a queue is released when its listener returns, or in a
//! later rebalance.
//! Source: `RebalancePushImpl.tryRemoveOrderMessageQueue`, `RebalanceService.run`.

use lockstep_sim::base::ids::{ClientId, MessageQueue, Ms, Party};
use lockstep_sim::nodes::consumer::classic::{Call, Client, ProcessQueue};
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::protocol::fact::{DropReason, Fact};
use lockstep_sim::rules::release::{self, Attempt};

use super::{Reason, Run, ownership};

/// Maximum number of future rebalances to predict.
const MAX_ROUNDS: u32 = 100;

/// The facts behind a pending queue release.
pub(crate) struct PendingRelease {
    /// The start of the listener call that was running when the release was attempted.
    pub(crate) call: Option<u32>,
    /// The last failed release attempt.
    pub(crate) postponed: Option<u32>,
}

/// Returns the reason for a message in a queue that its consumer is releasing.
pub(crate) fn leaving(
    run: &Run<'_>,
    client: &Client,
    (queue, entry): (MessageQueue, &ProcessQueue),
) -> Reason {
    if let Some(returned) = returned(run, client, (queue, entry)) {
        return returned;
    }
    let call_ms = call_ms(client, (queue, entry)).map(|end_ms| end_ms.max(run.now_ms()));
    let round = &client.round;
    let tries = client.status == Status::Running && last(run, client.id, queue).is_some();
    let round_ms = round.due_ms.filter(|_| tries && !round.running);
    Reason::Leaving { client: client.id, call_ms, round_ms }
}

/// Returns the end time of the running listener call for the current assignment of a queue.
fn call_ms(client: &Client, (queue, entry): (MessageQueue, &ProcessQueue)) -> Option<Ms> {
    let calls = client.calls.iter().filter(|c| c.queue == queue && c.serial == entry.serial);
    calls.filter(|c| c.running).map(|c| c.until_ms).max()
}

/// Predicts when a consumer releases a dropped queue if nothing else changes: in the first
/// rebalance in which the listener has returned or the release is forced. A queue reassigned to the
/// same consumer is reconsidered only after `pullMaxIdleTime`.
/// Source: `RebalanceImpl.updateProcessQueueTableInRebalance`.
pub(crate) fn predicted_release_ms(
    run: &Run<'_>,
    client: &Client,
    (queue, entry): (MessageQueue, &ProcessQueue),
) -> Option<Ms> {
    last(run, client.id, queue).filter(|_| entry.dropped && client.status == Status::Running)?;
    let (now_ms, model) = (run.now_ms(), &run.world.shared.model);
    let call_ms = call_ms(client, (queue, entry)).map_or(now_ms, |end_ms| end_ms.max(now_ms));
    let wait_end_ms = client.round.waits_until_ms(queue);
    if wait_end_ms.is_some_and(|until_ms| call_ms < until_ms) {
        return Some(call_ms);
    }
    let own = ownership::allocated(run.world, client.group, queue) == Some(client.id);
    let idle_ms = entry.last_pull_ms + model.pull_max_idle_time_ms;
    let pause_ms = client.round.pause_ms(model).max(1);
    let running = client.round.running;
    let mut round_ms = if running {
        wait_end_ms.unwrap_or(now_ms)
    } else {
        client.round.due_ms.filter(|_| !client.suspended)?
    };
    if own && round_ms <= idle_ms {
        round_ms += (idle_ms - round_ms) / pause_ms * pause_ms + pause_ms;
    } else if running {
        round_ms += pause_ms;
    }
    for _ in 0..MAX_ROUNDS {
        // Within one millisecond, a rebalance runs before a listener call ends.
        match release::attempt(model, round_ms, entry.last_lock_ms, call_ms >= round_ms) {
            Attempt::Release { .. } => return Some(round_ms),
            Attempt::Wait { until_ms } if call_ms < until_ms => return Some(call_ms),
            Attempt::Wait { until_ms } => round_ms = until_ms + pause_ms,
        }
    }
    None
}

/// Returns the reason if a queue was dropped by its consumer and then reassigned to it.
pub(crate) fn returned(
    run: &Run<'_>,
    client: &Client,
    (queue, entry): (MessageQueue, &ProcessQueue),
) -> Option<Reason> {
    if ownership::allocated(run.world, client.group, queue) != Some(client.id) {
        return None;
    }
    let at_ms = predicted_release_ms(run, client, (queue, entry))?;
    let call_ms = call_ms(client, (queue, entry)).map(|end_ms| end_ms.max(run.now_ms()));
    Some(Reason::Returned { client: client.id, call_ms, at_ms })
}

/// Returns the reason for a listener call whose queue has been dropped since it started.
pub(crate) fn discarded_call(run: &Run<'_>, client: &Client, call: &Call) -> Reason {
    let entry = client.queues.get(&call.queue).filter(|entry| entry.serial == call.serial);
    Reason::InVain {
        client: client.id,
        from_ms: call.since_ms,
        until_ms: call.until_ms.max(run.now_ms()),
        heir: ownership::allocated(run.world, client.group, call.queue),
        gives_ms: entry.and_then(|entry| predicted_release_ms(run, client, (call.queue, entry))),
    }
}

/// Returns the facts behind the release of a queue dropped by a rebalance; `None` if no rebalance
/// dropped it.
pub(crate) fn last(run: &Run<'_>, client: ClientId, queue: MessageQueue) -> Option<PendingRelease> {
    let mut postponed = None;
    let mut newest = run.fact_index.newest_of_client(client, run.facts.len());
    let dropped = newest.find_map(|index| match run.facts.get(index as usize)?.fact {
        Fact::ReleasePostponed { queue: of, .. } if of == queue => {
            postponed = postponed.or(Some(index));
            None
        }
        Fact::QueueDropped { queue: of, reason, .. } if of == queue => Some((index, reason)),
        _ => None,
    });
    let (dropped, reason) = dropped?;
    let by_round =
        matches!(reason, DropReason::Reallocated | DropReason::PullIdle | DropReason::Unrouted);
    let before = postponed.unwrap_or(dropped) as usize;
    let call = run.fact_index.calls_of(client, before).iter().rev().copied().find(|fact| {
        matches!(run.facts[*fact as usize].fact, Fact::HandlingStarted { queue: of, .. } if of == queue)
    });
    by_round.then_some(PendingRelease { call, postponed })
}

/// Returns the packet loss that kept a consumer from unlocking a queue that it gave up, among the
/// first `count` facts.
pub(crate) fn lost_unlock(
    run: &Run<'_>,
    owner: ClientId,
    queue: MessageQueue,
    count: usize,
) -> Option<u32> {
    let fact = |index: &u32| run.facts[*index as usize].fact;
    let last = run.fact_index.newest_of_queue(queue, count).find(|index| match fact(index) {
        Fact::QueueAdded { client, .. }
        | Fact::QueueDropped { client, .. }
        | Fact::QueueRemoved { client, .. }
        | Fact::LockReleased { client, .. } => client == owner,
        _ => false,
    })?;
    // A shutdown drops its queues after the unlock request has timed out.
    let wait_ms = match fact(&last) {
        Fact::QueueDropped { reason: DropReason::Shutdown, .. } | Fact::QueueRemoved { .. } => {
            run.world.shared.model.lock_timeout_ms
        }
        _ => return None,
    };
    let from_ms = run.facts[last as usize].at_ms - wait_ms;
    let packet = Fact::PacketLost { from: Party::Client(owner), to: Party::Broker(queue.broker) };
    let since = run.fact_index.newest_of_client(owner, count);
    let since = since.take_while(|index| run.facts[*index as usize].at_ms >= from_ms);
    since.filter(|index| fact(index) == packet).last()
}
