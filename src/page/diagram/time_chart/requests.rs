//! The row of what a classic consumer exchanges with the broker.

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, MessageQueue, Ms, MsgId, Party};
use lockstep_sim::protocol::fact::{
    DropReason, Fact, FactRecord, FilterSide, LeaveReason, LockMissing, RequestKind, RoundCause,
};
use lockstep_sim::runtime::names::TopicUse;

use super::replay::{Observation, Observed};
use super::row::MAX_LISTED;
use super::{BarKind, ChartRow, ChartSource};
use crate::diagram::scene::{ChartCue, Parts};

/// Most repetitions of a request that get a mark each.
const MAX_SEPARATE: usize = 4;
/// A wait is left out if it fits into the chart more often than this.
const MAX_WAITS: Ms = 10;

/// One exchange, in words.
struct Request {
    event: u32,
    from_ms: Ms,
    until_ms: Ms,
    kind: BarKind,
    action: String,
    /// A label for a narrow bar.
    short: Option<&'static str>,
    queue: Option<MessageQueue>,
    messages: Vec<MsgId>,
}

pub(super) fn row(
    source: &ChartSource<'_>,
    id: ClientId,
    only_queue: Option<MessageQueue>,
    chart: &ChartCue,
    parts: Parts,
) -> ChartRow {
    let from_ms = chart.from_ms;
    let shortest_wait_ms = (chart.until_ms - from_ms) / MAX_WAITS;
    let name = &source.furthest().shared.names.clients[id.index()];
    let facts = source.facts().iter().filter(|record| record.at_ms >= from_ms);
    let facts = facts.filter(|record| match record.fact {
        Fact::RebalanceStarted { cause: RoundCause::Period, .. } => parts.members,
        Fact::RelockScheduled { at_ms, .. } => {
            parts.timers && at_ms - record.at_ms >= shortest_wait_ms
        }
        Fact::RequestFailed { request: RequestKind::Pull, .. }
        | Fact::RequestTimedOut { request: RequestKind::Pull, .. } => parts.pulls,
        _ => true,
    });
    let observations = source.observations().iter().filter(|one| one.at_ms >= from_ms);

    let mut all: Vec<Request> =
        observations.filter_map(|one| observed(source, id, one, parts)).collect();
    all.extend(facts.filter_map(|record| request(source, id, record)));
    all.order_by_key(|one| one.event);
    all.retain(|one| only_queue.zip(one.queue).is_none_or(|(only, own)| only == own));

    // The queue of a retry topic would pass for q0.
    let topics = &source.run.world.shared.names.topics;
    all.retain(|one| {
        one.queue.is_none_or(|queue| topics[queue.topic.index()].usage == TopicUse::User)
    });

    // Failures that recur interleave, and would hide everything else.
    let mut series: Vec<Vec<Request>> = Vec::new();
    while let Some(action) = recurring_failure(&all) {
        series.push(all.extract_if(.., |one| one.action == action).collect());
    }

    let mut row = ChartRow::new(format!("{} ↔ broker", source.display_name(name)));
    let others = all.chunk_by(|one, next| one.action == next.action).flat_map(instants);
    for requests in series.iter().map(Vec::as_slice).chain(others) {
        add_series(source, &mut row, requests);
    }
    row
}

/// Returns a failure that occurs too often for a mark each.
fn recurring_failure(all: &[Request]) -> Option<String> {
    let count = |action: &str| all.iter().filter(|one| one.action == action).count();
    let found =
        all.iter().find(|one| one.kind == BarKind::Alert && count(&one.action) > MAX_SEPARATE);
    found.map(|one| one.action.clone())
}

/// Adds one bar for requests with the same action.
fn add_series(source: &ChartSource<'_>, row: &mut ChartRow, series: &[Request]) {
    let first = &series[0];
    let last = &series[series.len() - 1];
    let mut queues: Vec<String> =
        series.iter().filter_map(|one| Some(format!(" q{}", one.queue?.id))).collect();
    queues.sort();
    queues.dedup();

    let shared = &source.run.world.shared;
    let mut messages: Vec<MsgId> = series.iter().flat_map(|one| one.messages.clone()).collect();
    messages.order_by_key(|msg| *msg);
    let mut labels: Vec<String> =
        messages.iter().map(|msg| format!(" {}", shared.label(*msg))).collect();
    if labels.len() > MAX_LISTED {
        labels.splice(MAX_LISTED.., [" …".to_owned()]);
    }

    let mut label = format!("{}{}{}", first.action, queues.concat(), labels.concat());
    let times = series.len() / queues.len().max(1);
    if times > 1 && last.from_ms > first.from_ms {
        label += &format!(" ×{times}");
    }

    let bar = row.start(first.from_ms, first.kind, label);
    bar.until_ms = last.until_ms;
    bar.labels.extend(first.short.map(str::to_owned));
}

/// Describes an exchange that leaves no fact.
fn observed(
    source: &ChartSource<'_>,
    id: ClientId,
    observation: &Observation,
    parts: Parts,
) -> Option<Request> {
    let text = source.text();
    let names = &source.furthest().shared.names;

    let (client, kind, action) = match observation.what {
        Observed::RouteRefresh { client }
            if parts.timers && is_followed_by_lock(source, client, observation.at_ms) =>
        {
            (client, BarKind::Plain, text.refreshes_route().to_owned())
        }
        Observed::Commit { client, is_lost: true, .. } if parts.offsets => {
            (client, BarKind::Alert, text.commit_fails().to_owned())
        }
        Observed::Commit { client, broker, .. } if parts.offsets && names.is_slave(broker) => {
            let slave = source.display_name(&names.brokers[broker.index()]);
            (client, BarKind::Plain, text.commits_to(&slave))
        }
        _ => return None,
    };

    let Observation { event, at_ms, .. } = *observation;
    let request = Request {
        event,
        from_ms: at_ms,
        until_ms: at_ms,
        kind,
        action,
        short: None,
        queue: None,
        messages: Vec::new(),
    };
    (names.clients[client.index()] == names.clients[id.index()]).then_some(request)
}

/// Returns when the request that a fact gives up was sent, and whether it was a periodic renewal.
fn sent(source: &ChartSource<'_>, record: &FactRecord) -> Option<(Ms, bool)> {
    let mut of_event = source.observations().iter().filter(|one| one.event == record.event);
    of_event.find_map(|observation| match observation.what {
        Observed::TimedOut { client, request, sent_ms, is_periodic } => {
            let fact = Fact::RequestTimedOut { party: Party::Client(client), request };
            (record.fact == fact).then_some((sent_ms, is_periodic))
        }
        _ => None,
    })
}

/// Divides a short series by its instants. Only a long one is drawn as one bar.
fn instants(series: &[Request]) -> Vec<&[Request]> {
    let instants: Vec<_> = series.chunk_by(|one, next| one.from_ms == next.from_ms).collect();
    if instants.len() <= MAX_SEPARATE { instants } else { vec![series] }
}

fn request(source: &ChartSource<'_>, id: ClientId, record: &FactRecord) -> Option<Request> {
    let text = source.text();
    let shared = &source.furthest().shared;
    let own_group = source.furthest().clients[id.index()].group();

    let mut from_ms = record.at_ms;
    let mut until_ms = record.at_ms;
    let mut kind = BarKind::Plain;
    let mut short = None;
    let mut messages = Vec::new();

    let (client, action, queue): (_, String, _) = match record.fact {
        Fact::MemberJoined { client, .. } => (client, text.joins().into(), None),
        Fact::MemberLeft { client, reason: LeaveReason::Unregistered, .. } => {
            (client, text.unregisters().into(), None)
        }
        Fact::MemberLeft { client, .. } => (client, text.is_removed().into(), None),
        Fact::RebalanceStarted {
            client,
            cause: RoundCause::Start | RoundCause::Notification | RoundCause::Period,
        } => (client, text.rebalances().into(), None),
        Fact::SubscriptionReplaced { client, .. } => (client, text.subscribes().into(), None),
        Fact::QueueAdded { client, queue, offset }
            if source.furthest().shared.names.read_queues(queue.topic).len() == 1 =>
        {
            (client, text.takes_at(offset), Some(queue))
        }
        Fact::RouteChanged { party: Party::Client(client), .. } => {
            (client, text.reads_route().into(), None)
        }
        Fact::QueueAdded { client, queue, .. } => (client, text.takes_queue().into(), Some(queue)),
        Fact::QueueDropped { client, queue, reason } if reason != DropReason::Shutdown => {
            (client, text.drops().into(), Some(queue))
        }
        Fact::ReleasePostponed { client, queue } => {
            (client, text.cannot_unlock().into(), Some(queue))
        }
        Fact::LockReleased { client, queue, .. } => (client, text.unlocks().into(), Some(queue)),
        Fact::LockMissing { client, reason: LockMissing::Expired, .. }
            if is_first_expiry(source, record) =>
        {
            (client, text.own_lease_ends().into(), None)
        }
        Fact::RequestTimedOut { party: Party::Client(client), request: RequestKind::Lock }
        | Fact::RequestFailed { party: Party::Client(client), request: RequestKind::Lock } => {
            // A refused connection ends a request in the same way, but at once.
            let (sent_ms, is_periodic) = sent(source, record).unwrap_or((from_ms, false));
            from_ms = sent_ms;
            kind = BarKind::Alert;

            let action = if from_ms == until_ms {
                text.renewal_fails()
            } else if is_periodic {
                short = Some(text.renewal());
                text.periodic_renewal_times_out()
            } else {
                short = Some(text.no_answer());
                text.renewal_times_out()
            };
            (client, action.into(), None)
        }
        Fact::RequestTimedOut { party: Party::Client(client), request: RequestKind::Pull }
        | Fact::RequestFailed { party: Party::Client(client), request: RequestKind::Pull } => {
            kind = BarKind::Alert;
            (client, text.pull_fails().into(), None)
        }
        Fact::LockGranted { client, queue, .. } if follows_failure(source, client, record) => {
            (client, text.lock_succeeds().into(), Some(queue))
        }
        Fact::RelockScheduled { client, at_ms, .. } => {
            until_ms = at_ms;
            (client, text.waits_to_lock(at_ms - from_ms), None)
        }
        Fact::QueueRemoved { client, forced: true, .. } => {
            (client, text.stops_waiting().into(), None)
        }
        Fact::PullHeld { client, queue, offset } if is_first_pull(source, record) => {
            (client, text.first_pull(offset), Some(queue))
        }
        Fact::MessagesPulled { client, queue, count: 1.., .. } => {
            (client, text.pulls().into(), Some(queue))
        }
        // The broker also answers a pull for a queue that its consumer has given up meanwhile.
        Fact::MessagesFiltered { client, queue, offset, count, by }
            if source.has_queue(client, queue, record.event) =>
        {
            let store = &source.run.world.brokers[queue.broker.index()].store;
            let offsets = (i64::from(offset)..).take(count.into());
            messages.extend(offsets.filter_map(|offset| Some(store.at(queue, offset)?.msg)));
            kind = BarKind::Sentence;

            let action = match by {
                FilterSide::Broker => text.broker_filters(),
                FilterSide::Client => text.client_filters(),
            };
            (client, action.into(), None)
        }
        Fact::OffsetCorrected { client, offset, corrected, .. } => {
            (client, text.pull_rejected(offset, corrected), None)
        }
        Fact::MessageAcknowledged { client, offset, .. } if is_after_discard(source, record) => {
            (client, text.empty_pull(offset + 1), None)
        }
        Fact::SentBack { client, msg, .. } => {
            (client, text.sends_back(&shared.label(msg).to_string()), None)
        }
        // These facts name no consumer.
        Fact::OffsetUpdateIgnored { group, .. } if group == own_group && is_alone(source, id) => {
            (id, text.commit_ignored().into(), None)
        }
        Fact::OffsetCommitted { group, .. }
            if group == own_group
                && is_alone(source, id)
                && is_leaving(source, id, record.at_ms) =>
        {
            (id, text.commits().into(), None)
        }
        _ => return None,
    };

    let is_own = shared.names.clients.get(client.index()) == shared.names.clients.get(id.index());
    is_own.then_some(Request {
        event: record.event,
        from_ms,
        until_ms,
        kind,
        action,
        short,
        queue,
        messages,
    })
}

/// Whether a consumer's group has had no other member so far.
fn is_alone(source: &ChartSource<'_>, id: ClientId) -> bool {
    let group = source.furthest().clients[id.index()].group();
    source.run.world.clients.iter().all(|other| other.group() != group || other.id() == id)
}

/// Whether a pull is a consumer's first, and starts elsewhere than planned when it took the queue.
fn is_first_pull(source: &ChartSource<'_>, record: &FactRecord) -> bool {
    let Fact::PullHeld { client, queue, offset } = record.fact else { return false };
    let facts = source.facts();
    let earlier = &facts[..facts.partition_point(|other| other.event < record.event)];

    let previous = earlier.iter().rev().find_map(|other| match other.fact {
        Fact::QueueAdded { client: by, queue: of, offset: planned }
            if (by, of) == (client, queue) =>
        {
            Some(planned != offset)
        }
        Fact::PullHeld { client: by, queue: of, .. }
        | Fact::MessagesPulled { client: by, queue: of, .. }
            if (by, of) == (client, queue) =>
        {
            Some(false)
        }
        _ => None,
    });
    previous == Some(true)
}

/// A consume task finds the same expired lock each time that it runs.
fn is_first_expiry(source: &ChartSource<'_>, record: &FactRecord) -> bool {
    source.facts().iter().find(|other| other.fact == record.fact) == Some(record)
}

/// Whether a consumer unregisters at this instant. Its other commits are in the row of their queue.
fn is_leaving(source: &ChartSource<'_>, id: ClientId, at_ms: Ms) -> bool {
    let facts = source.facts();
    let later = &facts[facts.partition_point(|record| record.at_ms < at_ms)..];
    let mut simultaneous = later.iter().take_while(|record| record.at_ms == at_ms);
    simultaneous
        .any(|record| matches!(record.fact, Fact::MemberLeft { client, .. } if client == id))
}

/// Whether a message is acknowledged after its result was discarded, which only an empty pull does.
fn is_after_discard(source: &ChartSource<'_>, record: &FactRecord) -> bool {
    let Fact::MessageAcknowledged { client, queue, offset, msg } = record.fact else {
        return false;
    };
    let facts = source.facts();
    let earlier = &facts[..facts.partition_point(|other| other.event <= record.event)];

    let mut since_call = earlier.iter().rev().take_while(
        |other| !matches!(other.fact, Fact::HandlingStarted { msg: own, .. } if own == msg),
    );
    since_call.any(|other| other.fact == Fact::ResultDiscarded { client, queue, offset, msg })
}

/// Whether a consumer's previous lock request failed.
fn follows_failure(source: &ChartSource<'_>, id: ClientId, record: &FactRecord) -> bool {
    let facts = source.facts();
    let earlier = &facts[..facts.partition_point(|other| other.event < record.event)];

    let has_failed = earlier.iter().rev().find_map(|other| match other.fact {
        Fact::RequestTimedOut { party, request: RequestKind::Lock }
        | Fact::RequestFailed { party, request: RequestKind::Lock } => {
            (party == Party::Client(id)).then_some(true)
        }
        Fact::LockGranted { client, .. } if client == id => Some(false),
        _ => None,
    });
    has_failed == Some(true)
}

/// Whether a consumer gets a lock that it could not reach, before its next refresh of the route.
fn is_followed_by_lock(source: &ChartSource<'_>, id: ClientId, at_ms: Ms) -> bool {
    let period = at_ms..at_ms + source.run.world.shared.model.poll_name_server_interval_ms;
    let mut facts = source.whole_facts().iter().filter(|record| period.contains(&record.at_ms));

    source.outline.has_broker_outage
        && facts
            .any(|record| matches!(record.fact, Fact::LockGranted { client, .. } if client == id))
}
