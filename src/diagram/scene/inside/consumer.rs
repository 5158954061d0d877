//! The inside of a consumer, with the broker's side of each of its queues.

use lockstep_sim::base::ids::{ClientId, MessageQueue, ProxyId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::nodes::consumer::classic::Client;
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::nodes::consumer::status::Status as ProcessStatus;
use lockstep_sim::protocol::command::FromWhere;
use lockstep_sim::protocol::pop::GrpcKind;
use lockstep_view::stage::SlotState;
use lockstep_view::stage::StageView;

use super::{waiting, Cache, Excerpt, AWAY};
use crate::diagram::scene::{
    Chip, Consumer, Face, Lane, Scene, Source, Status, Tone, TROUBLED, UNUSED,
};

/// Up to this many queues are all drawn, so that a handover moves no row.
const FEW_QUEUES: usize = 2;
/// Most queues that are drawn until the user opens the count of the others.
const MAX_QUEUES: usize = 4;

#[derive(Clone, Debug)]
pub(crate) struct ConsumerInside {
    pub id: ClientId,
    /// Its index among the consumers of the scene.
    pub index: usize,
    pub queues: Vec<Served>,
    /// The number of its queues that are only counted.
    pub hidden: usize,
    pub pool: Option<Pool>,
    /// Whether it keeps its offsets in a file instead of committing them.
    pub broadcasts: bool,
    /// The proxy through which it receives.
    pub proxy: Option<ProxyId>,
}

/// A queue, on the broker and in the consumer.
#[derive(Clone, Debug)]
pub(crate) struct Served {
    /// Its index among the lanes of the scene.
    pub lane: usize,
    /// The messages from the minimum to the maximum offset.
    pub stored: Excerpt<Stored>,
    pub pull: Option<i64>,
    /// The consumer's next renewal of the broker's lock.
    pub renewal: Status,
    /// The consumer's side, or the reason why it has none.
    pub cache: Result<Cache, Status>,
}

#[derive(Clone, Debug)]
pub(crate) struct Stored {
    pub chip: Chip,
    /// Whether it would be processed again if the consumer crashed now.
    pub would_repeat: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Pool {
    pub class: &'static str,
    pub threads: u16,
    pub busy: u16,
    /// The most listener calls that run together at any time of the run.
    pub peak: usize,
    /// The number of tasks that wait for a thread.
    pub waiting: usize,
}

impl ConsumerInside {
    pub(super) fn of(
        source: &Source<'_>,
        views: &[StageView],
        scene: &Scene,
        id: ClientId,
    ) -> Option<Self> {
        let index = scene.consumers.iter().position(|consumer| consumer.ids.contains(&id))?;
        let consumer = &scene.consumers[index];
        let process = &source.world.clients[id.index()];

        let mut lanes = own_lanes(source, scene, consumer, process);
        let total = lanes.len();
        if source.cue.expansions == 0 {
            lanes.sort_by_key(|lane| scene.lanes[*lane].rank);
            lanes.truncate(if source.cue.is_lesson { FEW_QUEUES } else { MAX_QUEUES });
        }
        let names = &source.world.shared.names.brokers;
        lanes.sort_by_key(|lane| (&names[scene.lanes[*lane].queue.broker.index()], *lane));

        let served = |index: usize| {
            let lane = &scene.lanes[index];
            let client = process.classic().filter(|_| !consumer.has_ended);
            let cache = client.and_then(|client| client.process_queue(lane.queue));

            Served {
                lane: index,
                stored: stored(source, lane, process, consumer),
                pull: cache.filter(|cache| !cache.dropped).map(|cache| cache.next_offset),
                renewal: client
                    .map(|client| renewal(source, consumer, client, lane))
                    .unwrap_or_default(),
                cache: Cache::of(source, views, consumer, process, lane),
            }
        };

        Some(Self {
            id,
            index,
            hidden: total - lanes.len(),
            queues: lanes.into_iter().map(served).collect(),
            broadcasts: process.classic().is_some_and(Client::broadcasts),
            proxy: process.grpc().map(|client| client.proxy),
            pool: pool(process, source.outline.peak_calls(id)).filter(|_| !consumer.has_ended),
        })
    }
}

/// Returns the lanes that a consumer has or waits for, and those that the step is about.
fn own_lanes(
    source: &Source<'_>,
    scene: &Scene,
    consumer: &Consumer,
    process: &Process,
) -> Vec<usize> {
    let mut lanes: Vec<usize> = (0..scene.lanes.len()).collect();
    lanes.retain(|lane| scene.lanes[*lane].group == Some(consumer.group));

    let is_needed = |lane: &usize| scene.lanes[*lane].rank < UNUSED - 1;
    if source.cue.is_lesson && lanes.iter().any(is_needed) {
        lanes.retain(is_needed);
    }

    let is_own = |lane: &usize| {
        let lane = &scene.lanes[*lane];
        process.classic().is_none_or(|client| client.queues.contains_key(&lane.queue))
            || consumer.holds(lane)
            || consumer.tasks.iter().any(|task| task.sources.contains(&lane.queue))
            || lane.rank < TROUBLED
    };
    if lanes.len() > FEW_QUEUES && lanes.iter().any(is_own) {
        lanes.retain(is_own);
    }
    lanes
}

fn stored(
    source: &Source<'_>,
    lane: &Lane,
    process: &Process,
    consumer: &Consumer,
) -> Excerpt<Stored> {
    let (queue, has_ended) = (lane.queue, consumer.has_ended);
    let store =
        &source.world.serving(queue).unwrap_or(&source.world.brokers[queue.broker.index()]).store;
    let (min, max) = store.range(queue);

    let client = process.classic().filter(|client| {
        let is_last_holder = lane.holder.is_none_or(|holder| holder == client.id);
        client.queues.contains_key(&queue) && (!has_ended || is_last_holder)
    });
    let cache = client.filter(|_| !has_ended).and_then(|client| client.process_queue(queue));
    let restart = client.and_then(|client| restart_offset(source, client, queue));

    let named = source.cue.followed().filter_map(|msg| lane.strip.position(msg));
    let mut points: Vec<i64> = named.map(|offset| offset as i64).collect();
    points.push(lane.next as i64);
    if source.cue.parts.offsets || source.cue.parts.would_repeat {
        points.extend(restart);
    }
    if source.cue.parts.pulls {
        points.extend(cache.map(|cache| cache.next_offset));
    }

    // The queue may belong to another member of the group.
    let members = source.world.clients.iter().filter_map(Process::classic).filter(|member| {
        let shares_offsets = member.group == process.group() && !member.broadcasts();
        (shares_offsets || member.id == process.id())
            && !matches!(member.status, ProcessStatus::Ended(_))
    });
    let caches: Vec<_> = members.filter_map(|member| member.process_queue(queue)).collect();

    // The broker learns nothing of the progress of a consumer that cannot reach it.
    let unknown_from = restart.filter(|_| consumer.unreachable.contains(&queue.broker));

    Excerpt::around(min..max, &points, |offset| {
        let msg = store.at(queue, offset)?.msg;
        let face = match source.stored_face(lane, offset, msg) {
            Face::Slot(SlotState::Done) if unknown_from.is_some_and(|from| offset >= from) => AWAY,
            Face::Token(_) if caches.iter().any(|cache| cache.contains(offset)) => AWAY,
            face => face,
        };
        let would_repeat = restart.is_some_and(|restart| offset >= restart)
            && source.past.attempts(msg).any(|attempt| {
                let group = source.world.clients[attempt.client.index()].group();
                (group, attempt.queue, attempt.offset) == (process.group(), queue, offset)
            });
        let chip = Chip { is_offline: source.is_offline(queue.broker), ..source.token(msg, face) };
        Some(Stored { chip, would_repeat })
    })
}

/// Returns the offset at which a successor of the consumer would start, if it is known.
fn restart_offset(source: &Source<'_>, client: &Client, queue: MessageQueue) -> Option<i64> {
    let shared = &source.world.shared;
    let saved = if client.broadcasts() {
        client.saved_offset(queue)
    } else {
        let broker = source.world.serving(queue).filter(|broker| broker.up)?;
        broker.query_offset(shared, client.group, queue)
    };
    let starts_at_first = shared.group(client.group).from_where == FromWhere::First;
    saved.or(starts_at_first.then_some(0))
}

fn renewal(source: &Source<'_>, consumer: &Consumer, client: &Client, lane: &Lane) -> Status {
    let text = source.inside_text();
    let is_owner = lane.lock.as_ref().is_some_and(|lock| lock.owner == Some(client.id));
    let Some(cache) = client.process_queue(lane.queue).filter(|_| is_owner) else {
        return Status::default();
    };

    if client.status != ProcessStatus::Running
        || cache.dropped && source.world.shared.model.renew_dropped == 0
    {
        return waiting(text.not_renewed());
    }
    if client
        .locks_at(lane.queue.broker)
        .is_none_or(|broker| consumer.unreachable.contains(&broker))
    {
        return waiting(text.cannot_renew());
    }

    // A consume task asks for an expired lock before the periodic renewal does.
    if cache.is_lock_expired(source.now_ms, source.world.shared.model.client_lock_max_live_time_ms)
    {
        return waiting(text.renewal_due());
    }

    // The bare time would read like the lease above it.
    let mut status =
        source.countdown(Tone::Quiet, text.renews_in(), client.renew_at_ms.max(source.now_ms));
    status.words.truncate(1);
    status
}

fn pool(process: &Process, peak: usize) -> Option<Pool> {
    match process {
        Process::Classic(client) => {
            let class = if client.listener == ListenerKind::Orderly {
                "ConsumeMessageOrderlyService"
            } else {
                "ConsumeMessageConcurrentlyService"
            };
            Some(Pool {
                class,
                threads: client.threads,
                busy: client.busy,
                peak,
                waiting: client.pool_waiting.len(),
            })
        }
        // A `SimpleConsumer` runs on the application's threads.
        Process::Grpc(client) if matches!(client.kind, GrpcKind::Simple(_)) => None,
        Process::Grpc(client) => {
            let class = if client.fifo == Some(true) {
                "FifoConsumeService"
            } else {
                "StandardConsumeService"
            };
            Some(Pool {
                class,
                threads: client.threads,
                busy: client.busy,
                peak,
                waiting: client.pool_waiting.len(),
            })
        }
    }
}
