//! The places on the broker where messages wait outside their queue: delay levels, half messages and
//! dead letters.

use lockstep_scenario::write_time;
use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::protocol::message::Record;
use lockstep_sim::runtime::names::SCHEDULE_TOPIC;
use lockstep_view::diagram::{DiagramView, TokenLocation};
use lockstep_view::itinerary::Station;

use super::inside::InsideText;
use super::{
    Chip, IN_USE, Level, Rank, Shelf, ShelfKind, Source, Status, Strip, Tone, UNUSED, group_of,
};
use crate::base::message::MessageState;

/// Most messages of a delay level that are projected.
const MAX_DELAYED: usize = 32;
/// The first screen's table ends with three minutes.
const FIRST_SCREEN_LEVELS: u8 = 7;

/// Returns the table of delay levels, or nothing if the run uses none of them.
pub(crate) fn ruler(source: &Source<'_>) -> Vec<Level> {
    let Some(broker) = source.system().masters().next() else { return Vec::new() };
    let most = if source.cue.is_first_screen() { FIRST_SCREEN_LEVELS } else { u8::MAX };
    let numbers = 1..=broker.delay_levels().min(most);
    if !source.outline.levels.iter().any(|used| numbers.contains(used)) {
        return Vec::new();
    }

    let level = |number| {
        Some(Level {
            number,
            delay: write_time(broker.delay_ms(number)?),
            is_used: source.outline.levels.contains(&number),
            has_queue: has_queue(source, number),
        })
    };

    numbers.filter_map(level).collect()
}

/// Whether a broker has created the queue of a delay level, which it does on first use.
fn has_queue(source: &Source<'_>, level: u8) -> bool {
    source.system().masters().any(|broker| {
        let id = u16::from(level) - 1;
        broker.has_queue(MessageQueue { topic: SCHEDULE_TOPIC, broker: broker.id, id })
    })
}

/// Returns the delay levels that the run uses, and its half messages.
pub(crate) fn shelves(source: &Source<'_>, views: &[DiagramView]) -> Vec<Shelf> {
    let Some(view) = views.first() else { return Vec::new() };
    let mut levels = source.outline.levels.clone();
    let occupied = view.shelf.levels.iter().filter(|level| level.count > 0).map(|l| l.level);
    levels.extend(occupied.filter(|level| !source.outline.levels.contains(level)));
    levels.order();
    levels.retain(|_| source.cue.reserved.delay_levels);
    let mut shelves: Vec<Shelf> = levels.into_iter().map(|l| level(source, views, l)).collect();
    if source.outline.has_half_messages || view.halves > 0 {
        let view = views.iter().find(|view| view.halves > 0).unwrap_or(view);
        let is_half = |at| matches!(at, TokenLocation::Half { .. });
        let title = source.label_text().half_messages().to_owned();
        let mut chips = chips(source, view, &is_half);
        chips.iter_mut().for_each(|chip| chip.state = MessageState::Uncommitted);
        shelves.push(shelf(source, ShelfKind::Half, vec![title], view.halves, chips));
    }
    shelves
}

fn level(source: &Source<'_>, views: &[DiagramView], number: u8) -> Shelf {
    let view = &views[0];
    let level = view.shelf.levels.iter().find(|level| level.level == number);
    let in_table = || Some(write_time(source.system().masters().next()?.delay_ms(number)?));
    let titles = match level.map(|level| level.text.to_string()).or_else(in_table) {
        _ if number == 0 => vec![source.text().timer_wheel().to_owned()],
        None => vec![source.text().level_number(number.into())],
        Some(delay) => vec![
            source.text().level(number.into(), &delay),
            source.label_text().joined(&number.to_string(), &delay),
        ],
    };
    let mut delayed = delayed(source, number);
    let mut destinations = Vec::from_iter(delayed.iter().map(|one| one.destination));
    for leg in source.legs.iter().filter(|leg| leg.from == Station::Delay(number)) {
        delayed.retain(|one| one.msg != leg.msg);
        if let Station::Queue { queue, .. } = leg.to {
            destinations.push(queue);
        }
    }

    let chip = |one: &Delayed| source.chip(&source.name(one.msg), MessageState::Scheduled);
    let count = level.map_or(0, |level| level.count);
    let chips = delayed.iter().map(chip).collect();
    let mut shelf = shelf(source, ShelfKind::Delay(number), titles, count, chips);
    shelf.due_ms = delayed.iter().map(|one| one.due_ms).collect();
    shelf.strip.final_len = shelf.strip.len.max(source.outline.level_depth(number));

    if let Some((level, due_ms)) = level.and_then(|level| Some((level, level.due_ms?))) {
        let until_ms = delayed.first().map_or(due_ms, |head| head.due_ms);
        shelf.wait = Some((until_ms - level.delay_ms, until_ms));
        shelf.status = source.time_left(Tone::Waiting, until_ms);
        if source.system().masters().all(|broker| !broker.is_up) {
            shelf.wait = None;
            shelf.status = Status::new(Tone::Waiting, [InsideText(source.locale).timer_stopped()]);
        }
    } else if source.cue.is_lesson {
        let subject = source.cue.messages().next();
        destinations.extend(subject.and_then(|msg| source.past.released_into(msg, number)));

        let is_level = |station| matches!(station, Station::Delay(_));
        let is_awaited = source.legs.iter().any(|leg| is_level(leg.from) || is_level(leg.to));
        shelf.is_hidden = !is_awaited && number > 0 && !has_queue(source, number);
    }
    Shelf { destinations, ..shelf }
}

struct Delayed {
    msg: MsgId,
    due_ms: Ms,
    destination: MessageQueue,
}

/// Returns the first messages of a delay level on all brokers. Level 0 is the timer wheel.
fn delayed(source: &Source<'_>, level: u8) -> Vec<Delayed> {
    let mut all = Vec::new();
    for broker in source.system().masters() {
        let mut add = |record: &Record, due_ms| {
            let (topic, id) = record.real;
            let destination = MessageQueue { topic, broker: broker.id, id };
            all.push(Delayed { msg: record.msg, due_ms, destination });
        };

        if level == 0 {
            let waiting = broker.wheel().filter_map(|(id, ms)| Some((broker.record(id)?, ms)));
            waiting.take(MAX_DELAYED).for_each(|(record, due_ms)| add(record, due_ms));
        } else {
            let waiting = broker.delayed(level);
            waiting.take(MAX_DELAYED).for_each(|(record, due_ms)| add(record, due_ms));
        }
    }

    // One broker's messages keep the order of their queue, even if its delay has been shortened.
    if source.system().masters().count() > 1 {
        all.order_by_key(|one| one.due_ms);
    }
    all
}

pub(crate) fn dead_letters(source: &Source<'_>, views: &[DiagramView]) -> Option<Shelf> {
    let arriving = source.legs.iter().find(|leg| leg.to == Station::DeadLetter);
    let of_arriving =
        arriving.and_then(|leg| views.iter().find(|view| group_of(view) == leg.group));
    let in_use = of_arriving.or(views.iter().find(|view| view.tray.count > 0));
    let view = in_use.or(views.first())?;
    // A long run can have dead letters beyond its outline.
    let is_unforeseen = view.tray.count > 0 && !source.outline.has_dead_letters;
    if !source.cue.reserved.dead_letters && !is_unforeseen {
        return None;
    }
    let title = source.label_text().dead_letters();
    let owner = view.group.as_ref().filter(|_| view.groups.len() > 1 && in_use.is_some());
    let owned =
        owner.map(|group| source.label_text().joined(title, &source.display_name(&group.name)));
    let titles = owned.into_iter().chain([title.to_owned()]).collect();
    let chips = chips(source, view, &|at| matches!(at, TokenLocation::Tray { .. }));
    let mut shelf = shelf(source, ShelfKind::Dead, titles, view.tray.count, chips);
    if let ([only], Some(group)) = (&shelf.strip.chips[..], group_of(view))
        && let Some(attempt) = last_attempt(source, group, only.name.msg)
    {
        let words = source.diagram_text().after_attempt(&only.name.label, attempt);
        shelf.status.words.insert(0, words.into());
    }
    Some(Shelf { is_of_other_group: view.group != views[0].group, ..shelf })
}

/// Returns the number of the last listener call before a message became a dead letter.
fn last_attempt(source: &Source<'_>, group: GroupId, msg: MsgId) -> Option<u32> {
    let mut attempts = source.past.before_dead_letter(group, msg)?.attempts(msg);
    let last = attempts.find(|one| source.system().consumer(one.client).group == group)?;
    Some(last.number)
}

fn chips(
    source: &Source<'_>,
    view: &DiagramView,
    is_here: &dyn Fn(TokenLocation) -> bool,
) -> Vec<Chip> {
    let tokens = view.tokens.iter().filter(|token| is_here(token.place));
    tokens.map(|token| source.chip(&token.name, token.state.into())).collect()
}

fn shelf(
    source: &Source<'_>,
    kind: ShelfKind,
    titles: Vec<String>,
    count: u32,
    chips: Vec<Chip>,
) -> Shelf {
    let len = count as usize;
    let mut strip = Strip { chips, len, final_len: len.max(1), ..Strip::default() };
    strip.anchor = source.cue.messages().find_map(|msg| strip.position(msg)).unwrap_or(0);
    let named =
        source.cue.rank(|target| target.message().and_then(|m| strip.position(m)).is_some());
    let usual: Rank = if len > 0 { IN_USE } else { UNUSED };
    let status = if len == 0 { source.text().empty().to_owned() } else { len.to_string() };
    let is_undecided = kind == ShelfKind::Half && len > 0;
    let long_status = is_undecided.then(|| source.diagram_text().awaits_commit(count));
    let status = Status::new(Tone::Quiet, long_status.into_iter().chain([status]));
    let mut senders = source.outline.shelf_senders.iter();
    Shelf {
        kind,
        titles,
        status,
        is_of_other_group: false,
        is_hidden: false,
        master: None,
        wait: None,
        due_ms: Vec::new(),
        sender: senders.find(|(own, _)| *own == kind).map(|(_, producer)| *producer),
        destinations: Vec::new(),
        strip,
        rank: named.unwrap_or(usual),
    }
}
