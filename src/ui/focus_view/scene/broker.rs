//! The broker's side of a scene: queues, locks, delay levels, half messages and dead letters.

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::ProducerId;
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::world::subject::Subject;
use lockstep_view::stage::{
    LaneView, LevelView, LockView, SlotState, SlotView, StageView, TokenLocation, TokenState,
};

use super::{
    Face, Lane, Lock, Rank, Shelf, ShelfKind, Source, Status, Strip, Target, Tone, IN_USE,
    TROUBLED, UNUSED,
};

/// Returns the queues of all views. One that several groups read has the states of the first.
pub(crate) fn lanes(source: &Source<'_>, views: &[StageView]) -> Vec<Lane> {
    let topic_of = |view: &StageView| view.topic.as_ref().map(|topic| topic.name.clone());
    let has_topics = views.iter().any(|view| topic_of(view) != topic_of(&views[0]));
    let mut lanes: Vec<Lane> = Vec::new();
    for (index, view) in views.iter().enumerate() {
        let is_new_topic = views[..index].iter().all(|other| topic_of(other) != topic_of(view));
        let is_new = |lane: &&LaneView| is_new_topic || lane.retry;
        for lane_view in view.lanes.iter().filter(is_new) {
            let mut lane = lane(source, view, lane_view);
            let names = &source.world.shared.names;
            if view.brokers.len() > 1 {
                lane.title = format!("{} {}", names.brokers[lane.queue.broker.index()], lane.title);
            }
            if let Some(topic) = topic_of(view).filter(|_| has_topics && !lane_view.retry) {
                lane.title = format!("{topic} {}", lane.title);
            }
            lanes.push(lane);
        }
    }
    // Clients sort the queues of a topic by the name of their broker.
    let names = &source.world.shared.names;
    lanes.order_by_key(|Lane { queue, .. }| {
        let is_system = names.topics[queue.topic.index()].usage != TopicUse::User;
        (is_system, queue.topic, names.brokers[queue.broker.index()].as_str(), queue.id)
    });
    lanes
}

fn lane(source: &Source<'_>, view: &StageView, lane: &LaneView) -> Lane {
    let queue = lane.queue;
    // The last slot lies beyond a gap if some are hidden.
    let slots =
        &lane.slots[..lane.slots.len() - usize::from(lane.hidden > 0).min(lane.slots.len())];
    let chips = slots.iter().map(|slot| source.chip(&slot.name, face(slot))).collect();
    let first = slots.first().map_or(lane.max, |slot| slot.offset) as usize;
    let len = lane.max as usize;
    let final_len = source.outline.depth(queue).max(len);
    let mut strip = Strip { chips, first, len, final_len, anchor: 0 };
    let (next, reset) = (lane.next as usize, lane.reset.map(|offset| offset as usize));
    let named = source.cue.messages().find_map(|msg| strip.position(msg));
    strip.anchor = named.or(reset).unwrap_or(next);
    let rank = source.cue.rank(|target| match target {
        Target::Entity(Subject::Queue(own) | Subject::Lock(own)) => own == queue,
        _ => target.message().and_then(|msg| strip.position(msg)).is_some(),
    });
    let is_stalled = lane.stands.is_some() || !lane.up;
    let usual = if final_len > 0 { IN_USE } else { UNUSED };
    let has_routes = !view.ports.is_empty() && view.lanes.iter().filter(|l| !l.retry).count() > 1;
    let writes = |producer: &&lockstep_view::stage::ProducerView| {
        !lane.retry && (producer.portless || !has_routes && !producer.wires.is_empty())
    };
    let producers: Vec<ProducerId> = view.producers.iter().filter(writes).map(|p| p.id).collect();
    Lane {
        queue,
        title: source.stage_text().lane(lane).to_owned(),
        status: status(source, lane, view.group.is_some()),
        strip,
        next,
        reset,
        is_stalled,
        is_only_delayed: source.outline.is_only_delayed(queue),
        producers,
        lock: lock(source, &lane.lock).filter(|_| source.cue.parts.locks),
        rank: rank.unwrap_or(if is_stalled { TROUBLED } else { usual }),
    }
}

fn face(slot: &SlotView) -> Face {
    match slot.state {
        SlotState::Ready => Face::Token(TokenState::Ready),
        SlotState::Retry(failures) => Face::Token(TokenState::Retry(failures)),
        SlotState::Blocked => Face::Token(TokenState::Blocked),
        SlotState::Invisible { from_ms, until_ms } => {
            Face::Token(TokenState::Invisible { from_ms, until_ms })
        }
        state => Face::Slot(state),
    }
}

fn status(source: &Source<'_>, lane: &LaneView, is_read: bool) -> Status {
    let (text, stage) = (source.text(), source.stage_text());
    let is_taken = |slot: &&SlotView| slot.state == SlotState::Away || slot.state.is_over();
    let taken = lane.slots.iter().filter(|slot| slot.offset >= lane.next).filter(is_taken).count();
    let is_busy = lane.slots.iter().any(|slot| slot.state == SlotState::Away);
    let waiting = (lane.lag() as usize).saturating_sub(taken);
    let (tone, words) = match (lane.up, lane.reset, waiting) {
        (false, ..) => return Status::new(Tone::Alert, [stage.down()]),
        (_, Some(offset), _) => {
            return Status::new(Tone::Alert, [stage.reset(&offset.to_string())])
        }
        _ if lane.max == 0 => (Tone::Quiet, vec![text.empty().to_owned()]),
        _ if !is_read => (Tone::Quiet, vec![stage.stored(&lane.max.to_string())]),
        (.., 0) if is_busy => (Tone::Quiet, Vec::new()),
        (.., 0) => (Tone::Quiet, vec![text.up_to_date().to_owned()]),
        _ if lane.stands.is_some() => {
            (Tone::Waiting, vec![text.stalled_with(waiting), text.waiting(waiting)])
        }
        _ => (Tone::Quiet, vec![text.waiting(waiting)]),
    };
    let offset =
        (source.cue.parts.offsets && lane.max > 0).then(|| text.offset(&lane.next.to_string()));
    let Some(note) = stage.limits(lane).map(str::to_owned).or(offset) else {
        return Status::new(tone, words);
    };
    let joined = words.iter().map(|words| stage.joined(&note, words));
    Status::new(tone, joined.chain([note.clone()]))
}

fn lock(source: &Source<'_>, lock: &LockView) -> Option<Lock> {
    let is_order_block = matches!(lock, LockView::Open | LockView::Block { .. });
    let text = source.text();
    let (lease, owner, note) = match lock {
        LockView::None => return None,
        LockView::Free | LockView::Open => {
            let left = Status::new(Tone::Quiet, [text.lock_free()]);
            return Some(Lock {
                lease: None,
                owner: None,
                is_order_block,
                left,
                note: Status::default(),
            });
        }
        LockView::Held { owner, name, from_ms, until_ms, .. } => {
            ((*from_ms, *until_ms), Some(*owner), [text.held_by(name), name.to_string()])
        }
        LockView::Block { name, from_ms, until_ms } => {
            ((*from_ms, *until_ms), None, [text.blocked_by(&name.label), name.label.to_string()])
        }
    };
    let left = match lease.1 < source.now_ms {
        true => Status::new(Tone::Waiting, [text.lock_expired()]),
        false => source.time_left(Tone::Quiet, lease.1),
    };
    Some(Lock {
        lease: Some(lease),
        owner,
        is_order_block,
        left,
        note: Status::new(Tone::Quiet, note),
    })
}

pub(crate) fn ruler(source: &Source<'_>, views: &[StageView]) -> Vec<(String, bool)> {
    let levels = views.first().into_iter().flat_map(|view| &view.shelf.levels);
    let is_used = |level: &LevelView| source.outline.levels.contains(&level.level);
    let ruler: Vec<_> =
        levels.filter(|level| level.level > 0).map(|l| (l.text.to_string(), is_used(l))).collect();
    Some(ruler).filter(|ruler| ruler.iter().any(|level| level.1)).unwrap_or_default()
}

/// Returns the delay levels that the run uses, and its half messages.
pub(crate) fn shelves(source: &Source<'_>, views: &[StageView]) -> Vec<Shelf> {
    let Some(view) = views.first() else { return Vec::new() };
    let mut levels = source.outline.levels.clone();
    let occupied = view.shelf.levels.iter().filter(|level| level.count > 0).map(|l| l.level);
    levels.extend(occupied.filter(|level| !source.outline.levels.contains(level)));
    levels.retain(|_| source.cue.reserved.delay_levels);
    let mut shelves: Vec<Shelf> = levels.into_iter().map(|l| level(source, views, l)).collect();
    if source.outline.has_half_messages || view.halves > 0 {
        let view = views.iter().find(|view| view.halves > 0).unwrap_or(view);
        let is_half = |at| matches!(at, TokenLocation::Half { .. });
        let title = source.stage_text().half_messages().to_owned();
        shelves.push(shelf(source, view, (ShelfKind::Half, title), view.halves, &is_half));
    }
    shelves
}

fn level(source: &Source<'_>, views: &[StageView], number: u8) -> Shelf {
    let view = &views[0];
    let level = view.shelf.levels.iter().find(|level| level.level == number);
    let title = match number {
        0 => source.text().timer_wheel().to_owned(),
        _ => source.text().level(number.into(), level.map_or("", |level| &level.text)),
    };
    let is_here = |at| matches!(at, TokenLocation::Shelf { level, .. } if level == number);
    let count = level.map_or(0, |level| level.count);
    let mut shelf = shelf(source, view, (ShelfKind::Delay(number), title), count, &is_here);
    if let Some((level, due_ms)) = level.and_then(|level| Some((level, level.due_ms?))) {
        shelf.wait = Some((due_ms - level.delay_ms, due_ms));
        shelf.status = source.time_left(Tone::Waiting, due_ms);
        let is_next = view.shelf.next.as_ref().is_some_and(|next| next.1 == due_ms);
        let destination = |view: &StageView| Some(view.lanes[view.shelf.lane?].queue);
        shelf.destination = views.iter().find_map(destination).filter(|_| is_next);
    }
    shelf
}

pub(crate) fn dead_letters(source: &Source<'_>, views: &[StageView]) -> Option<Shelf> {
    let view = views.iter().find(|view| view.tray.count > 0).or(views.first())?;
    let is_dead = |at| matches!(at, TokenLocation::Tray { .. });
    let title = source.stage_text().dead_letters().to_owned();
    let shelf = || shelf(source, view, (ShelfKind::Dead, title), view.tray.count, &is_dead);
    source.cue.reserved.dead_letters.then(shelf)
}

fn shelf(
    source: &Source<'_>,
    view: &StageView,
    (kind, title): (ShelfKind, String),
    count: u32,
    is_here: &dyn Fn(TokenLocation) -> bool,
) -> Shelf {
    let tokens = view.tokens.iter().filter(|token| is_here(token.place));
    let chips = tokens.map(|token| source.chip(&token.name, Face::Token(token.state))).collect();
    let len = count as usize;
    let mut strip = Strip { chips, first: 0, len, final_len: len.max(1), anchor: 0 };
    strip.anchor = source.cue.messages().find_map(|msg| strip.position(msg)).unwrap_or(0);
    let named =
        source.cue.rank(|target| target.message().and_then(|m| strip.position(m)).is_some());
    let usual: Rank = if len > 0 { IN_USE } else { UNUSED };
    let status = if len == 0 { source.text().empty().to_owned() } else { len.to_string() };
    let status = Status::new(Tone::Quiet, [status]);
    Shelf {
        kind,
        title,
        status,
        wait: None,
        destination: None,
        strip,
        rank: named.unwrap_or(usual),
    }
}
