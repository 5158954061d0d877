//! The column of the consumers. Where possible, each is beside the queues that it holds. Otherwise they
//! are stacked, and wires lead to the deliveries in flight.

use super::brokers::Placed;
use super::consumer::{self, Card, Line};
use super::headings;
use crate::diagram::geometry::Rect;
use crate::diagram::layout::boxes::strongest;
use crate::diagram::layout::{Align, Area as _, Context, Metrics, Picture, Style};
use crate::diagram::scene::{Sign, TROUBLED, Task};

/// Most tasks of a stacked consumer, until the user opens the others.
const MAX_TASKS: usize = 8;

/// Places the consumers, and returns their lower edge.
pub(super) fn place(
    context: &Context<'_>,
    picture: &mut Picture,
    mut column: Rect,
    brokers: &Placed,
) -> f64 {
    let metrics = picture.metrics;
    headings::group_line(context, picture, column.take_top(context.host_height(metrics)));
    if context.scene.consumers.is_empty() {
        picture.label(
            column.take_top(metrics.two_lines()),
            Style::Note,
            Align::Start,
            context.diagram.no_consumers(),
        );
        return column.y;
    }

    column.h = column.h.max(brokers.bottom - column.y);
    let mut cards = stacked(context, metrics, column, &brokers.queues);
    if let Some(aligned) = aligned(context, metrics, column, &brokers.queues) {
        // Stacking is better than making a diagram scroll that would otherwise fit.
        let limit = column.bottom() + metrics.gap();
        let is_scrolling = bottom(&cards) > limit || column.bottom() > metrics.height;
        if bottom(&aligned) <= limit || is_scrolling {
            cards = aligned;
        }
    }

    for card in &cards {
        consumer::draw(context, picture, card);
    }
    bottom(&cards)
}

fn bottom(cards: &[Card<'_>]) -> f64 {
    cards.iter().map(|card| card.rect.bottom()).fold(0.0, f64::max)
}

/// Puts each consumer beside its queues. Returns `None` if two would overlap, or if a message would
/// have no line.
fn aligned<'a>(
    context: &Context<'a>,
    metrics: Metrics,
    column: Rect,
    rows: &[Rect],
) -> Option<Vec<Card<'a>>> {
    let scene = context.scene;
    let mut cards: Vec<Card<'a>> = Vec::new();
    let mut others = Vec::new();

    for consumer in &scene.consumers {
        let mut lines = Vec::new();
        for (queue, row) in scene.queues.iter().zip(rows).filter(|(queue, _)| consumer.holds(queue))
        {
            let own = consumer.tasks.iter().filter(|task| task.sources == [queue.queue]);
            let rect = Rect { x: column.x, w: column.w, ..*row };
            lines.push(Line { rect, queue: Some(queue.queue), tasks: own.collect() });
        }

        let mut card = Card { consumer, rect: column, lines, hidden: 0 };
        let lacks_line = card.other_tasks().any(|task| match task.sign {
            Sign::Message(_) => true,
            // A queue that two consumers have has no holder.
            Sign::Vacant => context.cue.is_lesson && task.sources.len() == 1,
            Sign::Waiting => false,
        });
        let lists_threads =
            consumer.has_threads && (context.cue.is_lesson || context.cue.expansions > 0);
        if lacks_line || lists_threads {
            return None;
        }

        match card.lines.iter().map(|line| line.rect).reduce(|all, next| all.union(&next)) {
            Some(rect) if cards.iter().any(|other| other.rect.overlap(&rect) > 0.0) => return None,
            Some(rect) => {
                card.rect = rect;
                cards.push(card);
            }
            None => others.push(card),
        }
    }
    if cards.is_empty() || scene.group_name.is_none() {
        return None;
    }

    // The consumers without a queue follow the last holder.
    let mut rest = column.below(bottom(&cards));
    for mut card in others {
        rest.take_top(metrics.row_gap());
        card.rect = rest.take_top(metrics.two_lines());
        cards.push(card);
    }
    Some(cards)
}

/// Stacks the consumers, with one line for each task that has room.
fn stacked<'a>(
    context: &Context<'a>,
    metrics: Metrics,
    mut column: Rect,
    rows: &[Rect],
) -> Vec<Card<'a>> {
    let all = &context.scene.consumers;
    let gap = metrics.row_gap();
    let least_pitch = metrics.token_line() + gap;
    let counts = line_counts(context, ((column.h + gap) / least_pitch) as usize);

    // The cards grow until they end with the queues, or have the height of two rows.
    let total = counts.iter().sum::<usize>() as f64;
    let queues_h = rows.iter().map(Rect::bottom).fold(0.0, f64::max) - column.y;
    let spare = (queues_h + gap - total * least_pitch) / all.len() as f64;
    let padding = spare.clamp(0.0, rows.iter().map(|row| row.h).fold(least_pitch, f64::max));

    let mut cards = Vec::new();
    for (consumer, count) in all.iter().zip(counts) {
        let lines_h = count as f64 * least_pitch - gap;
        let rect = column.take_top(lines_h + padding);
        column.take_top(gap);

        let mut area = rect.centred(rect.w, lines_h);
        let mut lines = Vec::new();
        for index in strongest(consumer.tasks.iter().map(|task| task.rank), count) {
            let rect = area.take_top(least_pitch - gap);
            area.take_top(gap);
            lines.push(Line { rect, queue: None, tasks: vec![&consumer.tasks[index]] });
        }
        cards.push(Card { consumer, rect, hidden: consumer.tasks.len() - lines.len(), lines });
    }
    cards
}

/// Gives every consumer one line, and hands out the rest of `room` in rounds.
fn line_counts(context: &Context<'_>, room: usize) -> Vec<usize> {
    let all = &context.scene.consumers;
    if context.cue.expansions > 0 {
        return all.iter().map(|consumer| consumer.tasks.len().max(1)).collect();
    }

    let mut counts = vec![1; all.len()];
    let mut room = room.saturating_sub(all.len());
    for _ in 1..MAX_TASKS {
        for (count, consumer) in counts.iter_mut().zip(all) {
            if room > 0 && consumer.id.is_some() && *count < consumer.final_tasks.min(MAX_TASKS) {
                *count += 1;
                room -= 1;
            }
        }
    }

    // The calls of a step's subject take the lines that the others have no use for at present.
    let subject = (0..all.len()).min_by_key(|index| all[*index].rank);
    if let Some(subject) = subject.filter(|index| all[*index].rank < TROUBLED) {
        let calls = |index: usize| all[index].tasks.iter().filter_map(Task::chip).count();
        for other in (0..all.len()).filter(|other| *other != subject) {
            let lacking = calls(subject).min(MAX_TASKS).saturating_sub(counts[subject]);
            let moved = lacking.min(counts[other].saturating_sub(calls(other).max(1)));
            counts[other] -= moved;
            counts[subject] += moved;
        }
    }
    counts
}
