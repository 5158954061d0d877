//! The row of what a classic consumer exchanges with the broker.

use lockstep_sim::base::ids::{ClientId, MessageQueue, Ms, Party};
use lockstep_sim::protocol::fact::{
    DropReason, Fact, FactRecord, FilterSide, LeaveReason, LockMissing, RequestKind, RoundCause,
};
use lockstep_sim::runtime::names::TopicUse;

use super::{BarKind, ChartRow, ChartSource};

/// Most repetitions of a request that get a mark each.
const MAX_SEPARATE: usize = 4;

/// One exchange, in words.
struct Request {
    at_ms: Ms,
    action: String,
    queue: Option<MessageQueue>,
}

pub(super) fn row(
    source: &ChartSource<'_>,
    id: ClientId,
    only_queue: Option<MessageQueue>,
    from_ms: Ms,
    with_periodic_rebalances: bool,
) -> ChartRow {
    let name = &source.furthest.shared.names.clients[id.index()];
    let facts = source.facts().iter().filter(|record| record.at_ms >= from_ms);
    let facts = facts.filter(|record| {
        with_periodic_rebalances
            || !matches!(record.fact, Fact::RebalanceStarted { cause: RoundCause::Period, .. })
    });
    let mut all: Vec<Request> = facts.filter_map(|record| request(source, id, record)).collect();
    all.retain(|one| only_queue.zip(one.queue).is_none_or(|(only, own)| only == own));

    // The queue of a retry topic would pass for q0.
    let topics = &source.run.world.shared.names.topics;
    all.retain(|one| {
        one.queue.is_none_or(|queue| topics[queue.topic.index()].usage == TopicUse::User)
    });

    let mut row = ChartRow::new(format!("{} ↔ broker", source.display_name(name)));
    for series in all.chunk_by(|one, next| one.action == next.action).flat_map(instants) {
        let first = &series[0];
        let last = &series[series.len() - 1];
        let mut queues: Vec<String> =
            series.iter().filter_map(|one| Some(format!(" q{}", one.queue?.id))).collect();
        queues.sort();
        queues.dedup();

        let mut label = format!("{}{}", first.action, queues.concat());
        let times = series.len() / queues.len().max(1);
        if times > 1 && last.at_ms > first.at_ms {
            label += &format!(" ×{times}");
        }
        row.start(first.at_ms, BarKind::Plain, label).until_ms = last.at_ms;
    }
    row
}

/// Divides a short series by its instants. Only a long one is drawn as one bar.
fn instants(series: &[Request]) -> Vec<&[Request]> {
    let instants: Vec<_> = series.chunk_by(|one, next| one.at_ms == next.at_ms).collect();
    if instants.len() <= MAX_SEPARATE {
        instants
    } else {
        vec![series]
    }
}

fn request(source: &ChartSource<'_>, id: ClientId, record: &FactRecord) -> Option<Request> {
    let text = source.text();
    let shared = &source.furthest.shared;
    let own_group = source.furthest.clients[id.index()].group();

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
            if source.furthest.shared.names.read_queues(queue.topic).len() == 1 =>
        {
            (client, text.takes_at(offset), Some(queue))
        }
        Fact::RouteChanged { party: Party::Client(client), .. } => {
            (client, text.reads_route().into(), None)
        }
        Fact::QueueAdded { client, queue, .. } => (client, text.takes().into(), Some(queue)),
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
        Fact::RequestTimedOut { party: Party::Client(client), request: RequestKind::Lock } => {
            (client, text.renewal_times_out().into(), None)
        }
        Fact::RequestFailed { party: Party::Client(client), request: RequestKind::Lock } => {
            (client, text.renewal_fails().into(), None)
        }
        Fact::PullHeld { client, queue, offset } if is_first_pull(source, record) => {
            (client, text.first_pull(offset), Some(queue))
        }
        Fact::MessagesPulled { client, queue, count: 1.., .. } => {
            (client, text.pulls().into(), Some(queue))
        }
        Fact::MessagesFiltered { client, by: FilterSide::Broker, .. } => {
            (client, text.broker_filters().into(), None)
        }
        Fact::MessagesFiltered { client, by: FilterSide::Client, .. } => {
            (client, text.client_filters().into(), None)
        }
        Fact::OffsetCorrected { client, offset, corrected, .. } => {
            (client, format!("{} → {corrected}", text.offset(offset)), None)
        }
        Fact::MessageAcknowledged { client, queue, .. } if is_after_discard(source, record) => {
            (client, text.empty_pull().into(), Some(queue))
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
    is_own.then_some(Request { at_ms: record.at_ms, action, queue })
}

/// Whether a consumer's group has had no other member so far.
fn is_alone(source: &ChartSource<'_>, id: ClientId) -> bool {
    let group = source.furthest.clients[id.index()].group();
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
