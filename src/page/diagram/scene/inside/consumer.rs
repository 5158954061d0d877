//! The inside of a consumer, with the broker's side of each of its queues.

use lockstep_sim::base::ids::{ClientId, ProxyId};
use lockstep_view::diagram::DiagramView;

use super::{Cache, Excerpt, waiting};
use crate::diagram::scene::{
    Chip, Consumer, QueueRow, Scene, Source, Status, TROUBLED, Tone, UNUSED,
};
use crate::run::system::{ConsumerState, Renewal, ThreadPool};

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
    /// Its index among the queues of the scene.
    pub queue: usize,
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
        views: &[DiagramView],
        scene: &Scene,
        id: ClientId,
    ) -> Option<Self> {
        let index = scene.consumers.iter().position(|consumer| consumer.ids.contains(&id))?;
        let consumer = &scene.consumers[index];
        let process = source.system().consumer(id);

        let mut queues = own_queues(source, scene, consumer, process);
        let total = queues.len();
        if source.cue.expansions == 0 {
            queues.sort_by_key(|queue| scene.queues[*queue].rank);
            queues.truncate(if source.cue.is_lesson { FEW_QUEUES } else { MAX_QUEUES });
        }
        let names = &source.world.shared.names.brokers;
        queues.sort_by_key(|queue| (&names[scene.queues[*queue].queue.broker.index()], *queue));

        let served = |index: usize| {
            let queue = &scene.queues[index];
            Served {
                queue: index,
                stored: stored(source, queue, process, consumer),
                pull: process.pull_offset(queue.queue).filter(|_| !consumer.has_ended),
                renewal: renewal(source, process, queue),
                cache: Cache::of(source, views, consumer, process, queue),
            }
        };

        Some(Self {
            id,
            index,
            hidden: total - queues.len(),
            queues: queues.into_iter().map(served).collect(),
            broadcasts: process.broadcasts(),
            proxy: process.proxy(),
            pool: process.pool(),
        })
    }
}

/// Returns the queues that a consumer has or waits for, and those that the step is about.
fn own_queues(
    source: &Source<'_>,
    scene: &Scene,
    consumer: &Consumer,
    process: ConsumerState<'_>,
) -> Vec<usize> {
    let mut queues: Vec<usize> = (0..scene.queues.len()).collect();
    queues.retain(|queue| scene.queues[*queue].group == Some(consumer.group));

    let is_needed = |queue: &usize| scene.queues[*queue].rank < UNUSED - 1;
    if source.cue.is_lesson && queues.iter().any(is_needed) {
        queues.retain(is_needed);
    }

    let is_own = |queue: &usize| {
        let queue = &scene.queues[*queue];
        process.has_queue(queue.queue)
            || consumer.holds(queue)
            || consumer.tasks.iter().any(|task| task.sources.contains(&queue.queue))
            || queue.rank < TROUBLED
    };
    if queues.len() > FEW_QUEUES && queues.iter().any(is_own) {
        queues.retain(is_own);
    }
    queues
}

fn stored(
    source: &Source<'_>,
    row: &QueueRow,
    process: ConsumerState<'_>,
    consumer: &Consumer,
) -> Excerpt<Stored> {
    let queue = row.queue;

    // During a motion, the queue may show another state than its consumer.
    let brokers = [source.system(), source.after_travel()].map(|system| system.serving(queue));
    let range = row.strip.deleted as i64..row.strip.len as i64;

    let is_replaced = consumer.has_ended && row.holder.is_some_and(|holder| holder != process.id);
    let restart = process.restart_offset(queue).filter(|_| !is_replaced);

    let named = source.cue.followed().filter_map(|msg| row.strip.position(msg));
    let mut points: Vec<i64> = named.map(|offset| offset as i64).collect();
    points.push(row.next as i64);
    if source.cue.parts.offsets || source.cue.parts.would_repeat {
        points.extend(restart);
    }
    if source.cue.parts.pulls && !consumer.has_ended {
        points.extend(process.pull_offset(queue));
    }

    Excerpt::around(range, &points, |offset| {
        let msg = brokers.iter().find_map(|broker| broker.message_at(queue, offset))?;
        let state = source.stored_state(row, offset, msg);
        let would_repeat = restart.is_some_and(|restart| offset >= restart)
            && source.past.attempts(msg).any(|attempt| {
                let group = source.system().consumer(attempt.client).group;
                (group, attempt.queue, attempt.offset) == (process.group, queue, offset)
            });
        let chip = Chip { is_offline: source.is_offline(queue.broker), ..source.token(msg, state) };
        Some(Stored { chip, would_repeat })
    })
}

fn renewal(source: &Source<'_>, process: ConsumerState<'_>, queue: &QueueRow) -> Status {
    let text = source.inside_text();
    let is_owner = queue.lock().is_some_and(|lock| lock.owner == Some(process.id));

    match process.renewal(queue.queue).filter(|_| is_owner) {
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
