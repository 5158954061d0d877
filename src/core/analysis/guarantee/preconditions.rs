//! Preconditions of the guarantees: whether a run's configuration provides each one, and which
//! setting is missing if not. Those of the order come from [`crate::conditions`].

use lockstep_sim::base::ids::GroupId;
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::model::{Blocking, Version};
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::protocol::command::{Command, GroupSetting};
use lockstep_sim::protocol::fact::{BrokerStop, Fact, StopKind};
use lockstep_sim::protocol::pop::GrpcKind;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

use crate::conditions::history::{ever_differed, past, resets, stops_master, unordered_reading};
use crate::conditions::{Conditions, FlawKind, Link, Missing};

/// Whether the configuration provides a guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Promise {
    /// The guarantee is provided.
    Given,
    /// The guarantee is not provided, because of this missing precondition.
    NotGiven(Missing),
}

impl Promise {
    pub(super) fn unless(missing: Option<Missing>) -> Self {
        missing.map_or(Self::Given, Self::NotGiven)
    }

    /// Whether the design provides the guarantee, even if this run has crossed one of its limits.
    pub fn is_given_by_design(self) -> bool {
        match self {
            Self::Given => true,
            Self::NotGiven(missing) => missing.is_crossed_limit(),
        }
    }
}

/// Whether a release's client has `awaitTerminationMillisWhenShutdown`.
pub fn can_await_termination(version: Version) -> bool {
    version >= Version(4, 7, 1)
}

/// Returns the precondition of a guarantee that a consumer group lacks. `order` has the conditions
/// of its order.
pub(super) fn missing(
    session: &Session,
    guarantee: Guarantee,
    group: GroupId,
    order: &Conditions,
) -> Option<Missing> {
    let world = session.world();
    let reading = || unordered_reading(session, group).next();

    // Deliveries and acknowledgements are compared with the stored order.
    let is_after_storage = |(kind, _): &(&FlawKind, &Missing)| {
        kind.link() != Some(Link::Producer) && !kind.is_about_limit()
    };

    match guarantee {
        Guarantee::OrderHandled => order
            .missing
            .values()
            .copied()
            .chain(order.unchecked_missing)
            .min_by_key(|one| one.is_crossed_limit()),
        Guarantee::OrderDelivered | Guarantee::OrderAcknowledged => {
            let after_storage = order.missing.iter().find(is_after_storage);
            let unordered = order.unchecked_missing.filter(|_| !order.has_pair());
            after_storage.map(|(_, missing)| *missing).or(unordered)
        }
        Guarantee::QueueOrder => {
            reading().or_else(|| side_by_side(world, group)).or_else(|| resets(session, group))
        }
        Guarantee::OneOwner => reading()
            .or_else(|| world.same_client_id(group).map(|_| Missing::UniqueClientIds(group)))
            .or_else(|| stops(session, group)),
        Guarantee::NothingLost => losses(session, group),
        Guarantee::Progress => blocks(world, group),
        Guarantee::OrderStored | Guarantee::AtLeastOnce | Guarantee::Attempts => None,
    }
}

/// Returns the missing precondition if message groups in one queue may overtake each other.
fn side_by_side(world: &World, group: GroupId) -> Option<Missing> {
    if world.shared.model.blocking == Blocking::MessageGroup {
        return Some(Missing::QueueBlock);
    }
    let mut members = world.clients.iter().filter(|p| p.group() == group);
    let fast = members
        .any(|p| p.grpc().is_some_and(|grpc| grpc.accelerator && grpc.kind == GrpcKind::Push));
    fast.then_some(Missing::NoAccelerator(group))
}

fn stops(session: &Session, group: GroupId) -> Option<Missing> {
    let world = session.world();
    let name = &world.shared.group(group).name;
    let mut await_ms = -1;
    // A gRPC consumer ignores this setting and always waits for its listeners on close.
    let mine = |name: &str| {
        let client = world.shared.names.client(name).map(|c| &world.clients[c.index()]);
        client.is_some_and(|process| process.group() == group && process.grpc().is_none())
    };
    // Each shutdown uses the value that was set at that time.
    let cuts_short = past(session).any(|command| match command {
        Command::SetGroup { group, setting: GroupSetting::AwaitTerminationMs(ms) }
            if group == name =>
        {
            await_ms = *ms;
            false
        }
        Command::StopConsumer { name, how: StopKind::Clean } if mine(name) => {
            let own = Some(await_ms).filter(|ms| *ms != -1);
            own.unwrap_or(world.shared.model.await_termination_when_shutdown_ms) <= 0
        }
        _ => false,
    });
    cuts_short.then_some(Missing::AwaitTermination(group))
}

fn losses(session: &Session, group: GroupId) -> Option<Missing> {
    let world = session.world();
    let has_stopped = |is_wanted: fn(BrokerStop) -> bool| {
        past(session).any(|command| {
            matches!(command, Command::StopBroker { how, .. } if is_wanted(*how))
                && stops_master(world, command)
        })
    };
    if has_stopped(BrokerStop::loses_files) {
        return Some(Missing::IntactDisk);
    }

    // The setting applies from a broker's start.
    let starts = session.facts().iter().filter(|r| matches!(r.fact, Fact::BrokerStarted { .. }));
    let mut starts = [0].into_iter().chain(starts.map(|record| record.at_ms));
    if has_stopped(BrokerStop::is_host_failure)
        && !starts.all(|at_ms| world.shared.names.syncs_flush(at_ms))
    {
        return Some(Missing::SyncFlush);
    }
    if past(session).any(|c| matches!(c, Command::SetDisk { .. })) {
        return Some(Missing::Retention);
    }
    if ever_differed(session, group) {
        return Some(Missing::SameSubscriptions(group));
    }
    let of = world.shared.group(group);
    if world.shared.names.group_broadcasts(group) && of.listener == ListenerKind::Concurrent {
        return Some(Missing::Clustering(group));
    }
    (of.retry_queue_nums == 0).then_some(Missing::RetryQueues(group))
}

fn blocks(world: &World, group: GroupId) -> Option<Missing> {
    let of = world.shared.group(group);
    let grpc = world.clients.iter().any(|p| p.group() == group && p.grpc().is_some());
    let endless =
        of.listener == ListenerKind::Orderly && of.effective_max_reconsume_times() == i32::MAX;
    (!grpc && endless).then_some(Missing::RetryLimit(group))
}
