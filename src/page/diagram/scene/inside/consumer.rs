//! The inside of a consumer, with the broker's side of each of its queues.

use lockstep_sim::base::ids::{ClientId, ProxyId};
use lockstep_view::stage::StageView;

use super::{waiting, Cache, Excerpt};
use crate::diagram::scene::{Chip, Consumer, Lane, Scene, Source, Status, Tone, TROUBLED, UNUSED};
use crate::state::system::{ConsumerState, Renewal, ThreadPool};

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
    pub pool: Option<ThreadPool>,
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

impl ConsumerInside {
    pub(super) fn of(
        source: &Source<'_>,
        views: &[StageView],
        scene: &Scene,
        id: ClientId,
    ) -> Option<Self> {
        let index = scene.consumers.iter().position(|consumer| consumer.ids.contains(&id))?;
        let consumer = &scene.consumers[index];
        let process = source.system().consumer(id);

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
            Served {
                lane: index,
                stored: stored(source, lane, process, consumer),
                pull: process.pull_offset(lane.queue).filter(|_| !consumer.has_ended),
                renewal: renewal(source, process, lane),
                cache: Cache::of(source, views, consumer, process, lane),
            }
        };

        Some(Self {
            id,
            index,
            hidden: total - lanes.len(),
            queues: lanes.into_iter().map(served).collect(),
            broadcasts: process.broadcasts(),
            proxy: process.proxy(),
            pool: process.pool(),
        })
    }
}

/// Returns the lanes that a consumer has or waits for, and those that the step is about.
fn own_lanes(
    source: &Source<'_>,
    scene: &Scene,
    consumer: &Consumer,
    process: ConsumerState<'_>,
) -> Vec<usize> {
    let mut lanes: Vec<usize> = (0..scene.lanes.len()).collect();
    lanes.retain(|lane| scene.lanes[*lane].group == Some(consumer.group));

    let is_needed = |lane: &usize| scene.lanes[*lane].rank < UNUSED - 1;
    if source.cue.is_lesson && lanes.iter().any(is_needed) {
        lanes.retain(is_needed);
    }

    let is_own = |lane: &usize| {
        let lane = &scene.lanes[*lane];
        process.has_queue(lane.queue)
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
    process: ConsumerState<'_>,
    consumer: &Consumer,
) -> Excerpt<Stored> {
    let queue = lane.queue;

    // During a motion, the queue may show another state than its consumer.
    let brokers = [source.system(), source.after_travel()].map(|system| system.serving(queue));
    let range = lane.strip.deleted as i64..lane.strip.len as i64;

    let is_replaced = consumer.has_ended && lane.holder.is_some_and(|holder| holder != process.id);
    let restart = process.restart_offset(queue).filter(|_| !is_replaced);

    let named = source.cue.followed().filter_map(|msg| lane.strip.position(msg));
    let mut points: Vec<i64> = named.map(|offset| offset as i64).collect();
    points.push(lane.next as i64);
    if source.cue.parts.offsets || source.cue.parts.would_repeat {
        points.extend(restart);
    }
    if source.cue.parts.pulls && !consumer.has_ended {
        points.extend(process.pull_offset(queue));
    }

    Excerpt::around(range, &points, |offset| {
        let msg = brokers.iter().find_map(|broker| broker.message_at(queue, offset))?;
        let state = source.stored_state(lane, offset, msg);
        let would_repeat = restart.is_some_and(|restart| offset >= restart)
            && source.past.attempts(msg).any(|attempt| {
                let group = source.system().consumer(attempt.client).group;
                (group, attempt.queue, attempt.offset) == (process.group, queue, offset)
            });
        let chip = Chip { is_offline: source.is_offline(queue.broker), ..source.token(msg, state) };
        Some(Stored { chip, would_repeat })
    })
}

fn renewal(source: &Source<'_>, process: ConsumerState<'_>, lane: &Lane) -> Status {
    let text = source.inside_text();
    let is_owner = lane.lock().is_some_and(|lock| lock.owner == Some(process.id));

    match process.renewal(lane.queue).filter(|_| is_owner) {
        None => Status::default(),
        Some(Renewal::Never) => waiting(text.not_renewed()),
        Some(Renewal::Unreachable) => waiting(text.cannot_renew()),
        Some(Renewal::Due) => waiting(text.renewal_due()),
        Some(Renewal::At(at_ms)) => {
            // The bare time would read like the lease above it.
            let mut status = source.countdown(Tone::Quiet, text.renews_in(), at_ms);
            status.words.truncate(1);
            status
        }
    }
}
