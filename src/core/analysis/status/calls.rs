//! Determines which of several concurrent listener calls for one message will have its result used.
//!
//! A classic consumer checks its queue when a call returns, and discards the result if it has
//! dropped the queue meanwhile (`ConsumeMessageOrderlyService.processConsumeResult`,
//! `ConsumeMessageConcurrentlyService.ConsumeRequest`). A gRPC consumer acknowledges with the
//! receipt handle of the delivery that started the call, which the proxy may replace by a newer one.

use lockstep_sim::base::ids::{ClientId, GroupId, Ms, MsgId};
use lockstep_sim::base::listener::{ListenerKind, Outcome};
use lockstep_sim::nodes::consumer::classic::{Call, Client};
use lockstep_sim::nodes::consumer::grpc::{GrpcCall, GrpcClient};
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::nodes::proxy::TrackKey;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::protocol::pop_packet::Handle;
use lockstep_sim::world::World;

use super::{DiscardReason, Reason, Run, ownership};

/// A running call for a message. Among several, the greatest is the one whose result is used.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Running {
    /// Whether the consumer has kept the queue since the call started, or the receipt handle is
    /// valid.
    counts: bool,
    /// Whether the broker also regards this consumer as the queue's owner.
    owned: bool,
    since_ms: Ms,
    until_ms: Ms,
    client: ClientId,
    classic: bool,
}

/// Returns whether a call's result will be used for a message, and the call's start time.
pub(crate) fn counts(client: &Client, call: &Call, msg: MsgId) -> (bool, Ms) {
    let entry = client.queues.get(&call.queue);
    let entry = entry.filter(|entry| entry.serial == call.serial && !entry.dropped);
    let is_it = |offset: i64| {
        entry.is_some_and(|e| e.contains(offset) || e.taken().iter().any(|m| m.offset == offset))
    };
    let has = call.batch.iter().any(|m| m.msg == msg && is_it(m.offset));
    (has, call.since_ms)
}

/// Whether a concurrent consumer has sent the messages of a running call back after
/// `consumeTimeout`. Nothing else removes them from a queue that it still consumes.
pub(crate) fn is_timed_out(client: &Client, call: &Call, msg: MsgId) -> bool {
    let entry = client.queues.get(&call.queue);
    client.listener == ListenerKind::Concurrent
        && entry.is_some_and(|entry| entry.serial == call.serial && !entry.dropped)
        && !counts(client, call, msg).0
}

fn of_classic<'a>(
    world: &'a World,
    client: &'a Client,
    msg: MsgId,
) -> impl Iterator<Item = Running> + 'a {
    let own = client.calls.iter().filter(move |call| call.batch.iter().any(|m| m.msg == msg));
    own.filter(move |call| call.running && !is_timed_out(client, call, msg)).map(move |call| {
        let (counts, since_ms) = counts(client, call, msg);
        let broker = world.serving(call.queue);
        let lock = broker.and_then(|b| b.locks.get(client.group, call.queue));
        let names = &world.shared.names;
        let owned = client.listener == ListenerKind::Concurrent
            || client.broadcasts()
            || lock.is_none_or(|lock| names.identity(lock.owner) == names.identity(client.id));
        let (until_ms, client) = (call.until_ms, client.id);
        Running { counts, owned, since_ms, until_ms, client, classic: true }
    })
}

fn of_grpc(world: &World, client: &GrpcClient, call: &GrpcCall) -> Running {
    let counts = match rescued(world, client, call.delivery.handle.msg) {
        Some(first) => std::ptr::eq(first, call),
        None => call.delivery.handle.visible_ms() > world.now_ms(),
    };
    let (since_ms, until_ms) = (call.since_ms, call.until_ms);
    Running { counts, owned: true, since_ms, until_ms, client: client.id, classic: false }
}

/// Returns the expiry time of a call's receipt handle, if it is not renewed and expires before the
/// call ends.
/// Source: common `ReceiptHandle.isExpired`, proxy `DefaultReceiptHandleManager`.
pub(crate) fn over_before_end(world: &World, client: &GrpcClient, call: &GrpcCall) -> Option<Ms> {
    let (handle, proxy) = (&call.delivery.handle, world.proxies.get(client.proxy.index())?);
    if !world.shared.model.proxy_renews() {
        let newest = newest_handle(world, client, call).unwrap_or(*handle);
        return Some(newest.over_ms(proxy.clock_ahead_ms)).filter(|ms| *ms <= call.until_ms);
    }
    let over_ms = handle.over_ms(proxy.clock_ahead_ms);
    let renewed = world.proxies.iter().flat_map(|proxy| &proxy.tracked).any(|(key, _)| {
        (key.group, key.queue, key.offset) == (client.group, handle.queue, handle.offset)
    });
    (over_ms <= call.until_ms && !renewed).then_some(over_ms)
}

/// Returns the handle that the proxy would use for a call's acknowledgement: that of the message's
/// latest delivery to the same consumer. Source: proxy `ReceiptHandleGroup.HandleKey`.
fn newest_handle(world: &World, client: &GrpcClient, call: &GrpcCall) -> Option<Handle> {
    let key = TrackKey::of(&world.shared.model, client.id, client.group, &call.delivery.handle);
    Some(world.proxies.get(client.proxy.index())?.tracked.get(&key)?.handle)
}

/// Returns the consumer's call for a message that ends first, if the proxy will acknowledge it with
/// the valid handle of a later delivery.
pub(crate) fn rescued<'a>(
    world: &World,
    client: &'a GrpcClient,
    msg: MsgId,
) -> Option<&'a GrpcCall> {
    let own = client.calls.iter().filter(|call| call.running && call.delivery.handle.msg == msg);
    let first = own.min_by_key(|call| call.until_ms)?;
    let newest = newest_handle(world, client, first)?;
    (!world.shared.model.proxy_renews()
        && newest.pop_ms > first.delivery.handle.pop_ms
        && over_before_end(world, client, first).is_none())
    .then_some(first)
}

/// Returns the running calls for a message in a consumer group, excluding hung processes and calls
/// that have timed out.
fn running(run: &Run<'_>, group: GroupId, msg: MsgId) -> Vec<Running> {
    let mut found = Vec::new();
    for process in ownership::processes(run.world, group) {
        match process {
            _ if process.status() == Status::Hanging => {}
            Process::Classic(client) => found.extend(of_classic(run.world, client, msg)),
            Process::Grpc(client) => {
                let own = client.calls.iter().filter(|call| call.delivery.handle.msg == msg);
                let own = own.filter(|call| call.running);
                found.extend(own.map(|call| of_grpc(run.world, client, call)));
            }
        }
    }
    found
}

/// Returns the consumer whose call result will be used for a message.
pub(crate) fn counting(run: &Run<'_>, group: GroupId, msg: MsgId) -> Option<ClientId> {
    running(run, group, msg).into_iter().max().map(|best| best.client)
}

/// Returns a reason for each running call whose result will be discarded.
pub(crate) fn void(run: &Run<'_>, group: GroupId, msg: MsgId) -> Vec<Reason> {
    let all = running(run, group, msg);
    let Some(best) = all.iter().max().copied() else { return Vec::new() };
    let why = |call: &Running| match call.classic {
        true if call.counts => DiscardReason::Unaware,
        true => DiscardReason::Parted,
        false => DiscardReason::OldHandle,
    };
    // Where no lock decides between classic consumers, each of them uses its own result.
    let void = all.iter().filter(|call| {
        if call.classic { !call.counts || **call != best && !call.owned } else { **call != best }
    });
    let reasons = void.map(|call| {
        let until_ms = call.until_ms.max(run.now_ms());
        Reason::VoidCall { client: call.client, until_ms, why: why(call) }
    });
    reasons.collect()
}

/// Number of future attempts to search for a success.
const MAX_LOOKAHEAD: u32 = 200;

/// Returns the first attempt after `attempts` that succeeds under the current listener rules.
pub(crate) fn succeeds_at(run: &Run<'_>, msg: MsgId, group: GroupId, attempts: u32) -> Option<u32> {
    let of = |client: ClientId| run.world.clients.get(client.index()).map(Process::group);
    let list = run.fact_index.newest_of(msg, run.facts.len());
    let mut calls = list.filter_map(|i| match run.facts.get(i as usize)?.fact {
        Fact::HandlingStarted { client, .. } | Fact::Pop(PopFact::Received { client, .. }) => {
            Some(client).filter(|client| of(*client) == Some(group))
        }
        _ => None,
    });
    let client = calls.next()?;
    // A consumer that accepts only another key returns the same result on every attempt.
    if super::causes::is_foreign(run, client, msg) {
        return None;
    }
    let good = |attempt: &u32| {
        let scripted = run.world.shared.scripted(group, client, msg, *attempt).0;
        matches!(scripted, None | Some(Outcome::Success | Outcome::Commit))
            && !run.world.shared.fails_at_random(group, msg, *attempt, 0)
    };
    (attempts + 1..=attempts + MAX_LOOKAHEAD).find(good)
}
