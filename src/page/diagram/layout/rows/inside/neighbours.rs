//! The closed nodes around an open one, in brief.

use std::collections::BTreeSet;

use lockstep_sim::base::ids::{BrokerId, ProducerId};

use super::SECTION_GAP;
use crate::base::message::MessageState;
use crate::diagram::geometry::Rect;
use crate::diagram::layout::rows::{shelf, wires};
use crate::diagram::layout::{
    Align, Anchor, Area as _, Context, Metrics, Picture, Shape, Style, wire,
};
use crate::diagram::scene::inside::Inside;
use crate::diagram::scene::{Consumer, Link, Sign, Status, Task, Tone};
use crate::diagram::svg::Path;

/// Least width of a consumer's card below the open node.
const CARD_EM: f64 = 13.0;

/// Draws a wire across a gap between columns. It is cut if its client reaches no drawn broker.
fn across(
    context: &Context<'_>,
    picture: &mut Picture,
    gap: Rect,
    y: f64,
    unreachable: &[BrokerId],
) {
    let is_cut = match &context.scene.inside {
        Some(Inside::Broker(open)) => unreachable.contains(&open.id) || !open.host.is_up,
        _ => unreachable.len() >= context.scene.brokers.len(),
    };
    let link = if is_cut { Link::Stopped } else { Link::Idle };

    picture.start_decoration();
    picture.path(wire::class(link), Path::at(gap.x, y).h(gap.right() - 2.0));
    if is_cut {
        picture.cut((gap.centre().0, y));
    } else {
        picture.arrow(link, (gap.right(), y), false);
    }
}

/// Draws the wires of the producers beside a gap, which also holds the messages in transit.
pub(super) fn send_wires(context: &Context<'_>, picture: &mut Picture, gap: Rect) {
    let top = picture.metrics.two_lines();
    picture.anchor(Anchor::Transit, Rect { h: 2.0 * top, ..gap });

    for producer in &context.scene.producers {
        if let Some(card) = picture.at(&Anchor::Producer(producer.id)) {
            across(context, picture, gap, card.y + top, &producer.unreachable);
        }
    }
}

/// Lists the producers other than the open one, and returns the lower edge. In the playground, they
/// stay beside their send buttons.
pub(super) fn producers_below(
    context: &Context<'_>,
    picture: &mut Picture,
    mut area: Rect,
    open: ProducerId,
) -> f64 {
    let metrics = picture.metrics;
    if context.cue.playground.is_some() {
        return area.y;
    }

    for producer in context.scene.producers.iter().filter(|other| other.id != open) {
        area.take_top(SECTION_GAP);
        let card = area.take_top(metrics.title() + metrics.pad());
        context.producer_panel(picture, producer, card);

        let mut line = card.inner(metrics.pad() + metrics.gap(), 0.0);
        picture.lead(&mut line, Style::Strong, &producer.name);
        picture.status(line, Align::End, &producer.status);
    }
    area.y
}

/// Returns a consumer's most relevant task, and the one status that its card has room for.
fn in_brief<'a>(context: &Context<'_>, consumer: &'a Consumer) -> (Option<&'a Task>, Status) {
    let task = consumer.tasks.iter().min_by_key(|task| (task.chip().is_none(), task.rank));
    let chips = consumer.tasks.iter().filter_map(Task::chip);
    let calls = chips.filter(|chip| matches!(chip.state, MessageState::Processing { .. })).count();

    let mut status = match task {
        _ if consumer.status.tone == Tone::Alert => consumer.status.clone(),
        // The figures of one call among several would pass for those of the consumer.
        Some(task) if !task.is_routine() && (calls <= 1 || task.note.tone != Tone::Quiet) => {
            let note = task.note.words.first().filter(|note| note.countdown.is_none());
            let long = note.map(|note| context.labels.joined(&task.title, &note.text));
            Status::new(Tone::Quiet, long.iter().chain(task.titles()))
        }
        _ if calls > 1 => {
            let running = context.inside_text().running(calls);
            let row = context.scene.rows.iter().find(|row| row.group == consumer.group);
            let group = row.filter(|_| context.scene.group_name.is_none()).map(|row| &row.reader);
            let named = group.map(|group| context.labels.joined(group, &running));
            Status::new(Tone::Quiet, named.into_iter().chain([running]))
        }
        _ => consumer.status.clone(),
    };

    // Beside the caches of an open consumer, a neighbour would seem to have none.
    let is_beside_caches = matches!(context.scene.inside, Some(Inside::Consumer(_)));
    if is_beside_caches && consumer.cached > 1 {
        let count = context.inside_text().cached(consumer.cached);
        if let Some(mut longest) =
            status.words.first().filter(|own| own.countdown.is_none()).cloned()
        {
            longest.text = context.labels.joined(&longest.text, &count);
            status.words.insert(0, longest);
        }
    }
    (task, status)
}

fn sign(
    context: &Context<'_>,
    picture: &mut Picture,
    consumer: &Consumer,
    task: Option<&Task>,
    cell: Rect,
) {
    let (w, h) = picture.metrics.token;
    if let Some(id) = consumer.id {
        context.sign(
            picture,
            id,
            task.map_or(&Sign::Vacant, |task| &task.sign),
            cell.centred(w, h),
        );
    }
}

/// Stacks all consumers in a narrow column, and returns its lower edge.
pub(super) fn consumers_beside(
    context: &Context<'_>,
    picture: &mut Picture,
    mut column: Rect,
    gap: Rect,
) -> f64 {
    let metrics = picture.metrics;
    for consumer in &context.scene.consumers {
        let card = column.take_top(metrics.two_lines() + metrics.token.1 + 3.0 * metrics.pad());
        column.take_top(SECTION_GAP);
        context.consumer_panel(picture, consumer, card);

        let (task, status) = in_brief(context, consumer);
        let mut rest = card.inner(metrics.gap(), metrics.text_pad());
        picture.label(rest.take_top(metrics.line()), Style::Strong, Align::Middle, &consumer.name);
        picture.optional_text(
            rest.take_top(metrics.line()),
            status.tone.into(),
            Align::Middle,
            &status.words,
        );
        sign(context, picture, consumer, task, rest);

        if consumer.id.is_none() || consumer.has_ended {
            continue;
        }
        if matches!(context.scene.inside, Some(Inside::Broker(_)))
            || consumer.unreachable.len() >= context.scene.brokers.len()
        {
            across(context, picture, gap, rest.middle(), &consumer.unreachable);
            continue;
        }

        // Beside closed queues, a straight wire would point from whichever one is level with it.
        picture.start_decoration();
        let is_alone = context.scene.consumers.len() == 1;
        let busy = consumer.tasks.iter().filter(|task| is_alone || task.link == Link::Active);
        let queues: BTreeSet<_> = busy.chain(task).flat_map(|task| &task.sources).collect();
        for queue in queues {
            if let Some(row) = picture.at(&Anchor::QueueRow(*queue)) {
                let link = if consumer.unreachable.contains(&queue.broker) {
                    Link::Stopped
                } else {
                    Link::Idle
                };
                let turn = gap.x + metrics.gap();
                wires::elbow(picture, link, (gap.x, row.middle()), turn, (card.x, rest.middle()));
            }
        }
    }
    column.y - SECTION_GAP
}

/// Places the consumers other than the open one in a grid, and returns its lower edge.
pub(super) fn consumers_below(
    context: &Context<'_>,
    picture: &mut Picture,
    mut area: Rect,
    open: Option<usize>,
) -> f64 {
    let metrics = picture.metrics;
    let all = context.scene.consumers.iter().enumerate();
    let others: Vec<&Consumer> = all
        .filter(|(index, own)| Some(*index) != open && own.id.is_some())
        .map(|(_, own)| own)
        .collect();
    let per_line = cards_per_line(metrics, area.w, others.len());

    for line in others.chunks(per_line) {
        area.take_top(SECTION_GAP);
        let band = area.take_top(card_height(metrics));
        for (consumer, card) in line.iter().zip(band.columns(per_line, SECTION_GAP)) {
            context.consumer_panel(picture, consumer, card);

            let (task, status) = in_brief(context, consumer);
            let mut rest = card.centred(card.w - metrics.gap(), 2.0 * metrics.line());
            sign(context, picture, consumer, task, rest.take_left(metrics.strip_width(1)));
            picture.label(
                rest.take_top(metrics.line()),
                Style::Strong,
                Align::Start,
                &consumer.name,
            );
            picture.status(rest, Align::Start, &status);
        }
    }
    area.y
}

/// Lists the proxies, and returns the room below them.
pub(super) fn proxies(context: &Context<'_>, picture: &mut Picture, mut area: Rect) -> Rect {
    for proxy in &context.scene.proxies {
        let line = area.take_top(context.host_height(picture.metrics));
        area.take_top(SECTION_GAP);
        context.host_panel(picture, proxy, line);
        context.host_line(picture, proxy, line);
    }
    area
}

/// Lists the slaves and the messages that wait outside the queues. Returns the lower edge.
pub(super) fn rest_of_brokers(context: &Context<'_>, picture: &mut Picture, mut area: Rect) -> f64 {
    let scene = context.scene;
    let metrics = picture.metrics;

    let delayed = scene.shelves.iter().filter(|_| context.cue.parts.delay_levels);
    let shelves: Vec<_> =
        delayed.chain(&scene.dead_letters).filter(|own| own.strip.len > 0).collect();
    let row_h = card_height(metrics);

    // Without a heading, they would seem to belong to the consumer or queue above them.
    if !shelves.is_empty() {
        let mut zone =
            area.take_top(metrics.title() + shelves.len() as f64 * (row_h + metrics.gap()));
        area.take_top(SECTION_GAP);
        picture.start_decoration();
        picture.add(Shape::Panel("zone", metrics.px), zone);

        let heading = zone.take_top(metrics.title()).inner(metrics.pad(), 0.0);
        picture.label(heading, Style::Note, Align::Start, context.inside_text().on_broker());
        for own in shelves {
            shelf::draw(context, picture, own, zone.take_top(row_h).inner(metrics.gap(), 0.0));
            zone.take_top(metrics.gap());
        }
    }

    for slave in scene.slaves.iter().filter(|slave| slave.strip.len > 0) {
        shelf::draw(context, picture, slave, area.take_top(row_h));
        area.take_top(SECTION_GAP);
    }
    area.y - SECTION_GAP
}

fn card_height(metrics: Metrics) -> f64 {
    metrics.two_lines().max(metrics.token.1 + metrics.pad())
}

fn cards_per_line(metrics: Metrics, width: f64, count: usize) -> usize {
    ((width / (CARD_EM * metrics.px)) as usize).min(count).max(1)
}

/// Returns the most that [`producers_below`] takes during the run.
pub(super) fn producers_height(context: &Context<'_>, metrics: Metrics) -> f64 {
    let others = if context.cue.playground.is_some() {
        0
    } else {
        context.scene.extent.producers.saturating_sub(1)
    };
    others as f64 * (SECTION_GAP + metrics.title() + metrics.pad())
}

/// Returns the most that the other consumers take below an open one.
pub(super) fn consumers_height(context: &Context<'_>, metrics: Metrics, width: f64) -> f64 {
    let others = context.scene.extent.consumers.saturating_sub(1);
    others.div_ceil(cards_per_line(metrics, width, others)) as f64
        * (SECTION_GAP + card_height(metrics))
}

/// Returns the most that [`proxies`] and [`rest_of_brokers`] take during the run.
pub(super) fn hosts_height(context: &Context<'_>, metrics: Metrics) -> f64 {
    let scene = context.scene;
    let shelves = scene.extent.shelves + usize::from(scene.dead_letters.is_some());
    let heading_h = if shelves > 0 { metrics.title() + SECTION_GAP } else { 0.0 };

    heading_h
        + (shelves + scene.extent.slaves) as f64 * (card_height(metrics) + metrics.gap())
        + scene.proxies.len() as f64 * (context.host_height(metrics) + SECTION_GAP)
}
