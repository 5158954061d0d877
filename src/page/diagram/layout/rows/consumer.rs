//! The card of a consumer: its tasks on the left, and its name, status and button on the right.

use lockstep_sim::base::ids::{ClientId, MessageQueue};
use lockstep_sim::world::subject::Subject;

use crate::diagram::geometry::Rect;
use crate::diagram::layout::host::BUTTON_EM;
use crate::diagram::layout::text::halves;
use crate::diagram::layout::{
    Align, Anchor, Area as _, Context, Glyph, Metrics, Picture, Shape, Style,
};
use crate::diagram::scene::{Consumer, Link, Sign, Status, TROUBLED, Task, Tone};

/// The part of a card that its name and status take.
const NAME_FRACTION: f64 = 0.44;
/// A narrower card has no text beside its tokens.
const WITH_TEXT_EM: f64 = 17.0;
/// Space between a card and its lines.
const LINE_INSET: f64 = 3.0;
/// Space on each side of the token in a line.
const TOKEN_INSET: f64 = 4.0;

pub(super) struct Card<'a> {
    pub consumer: &'a Consumer,
    pub rect: Rect,
    pub lines: Vec<Line<'a>>,
    /// The number of tasks that are only counted.
    pub hidden: usize,
}

pub(super) struct Line<'a> {
    pub rect: Rect,
    /// The queue beside it, if the card is aligned.
    pub queue: Option<MessageQueue>,
    pub tasks: Vec<&'a Task>,
}

impl Card<'_> {
    /// Returns the tasks that have no line.
    pub(super) fn other_tasks(&self) -> impl Iterator<Item = &Task> {
        self.consumer.tasks.iter().filter(|task| {
            !self.lines.iter().flat_map(|line| &line.tasks).any(|own| std::ptr::eq(*own, *task))
        })
    }
}

pub(super) fn draw(context: &Context<'_>, picture: &mut Picture, card: &Card<'_>) {
    let metrics = picture.metrics;
    let consumer = card.consumer;
    context.consumer_panel(picture, consumer, card.rect);

    let has_text = card.rect.w >= WITH_TEXT_EM * metrics.px;
    let is_crossed = consumer.has_crashed && consumer.tasks.is_empty();
    let mut side = card.rect;
    let tasks = side.take_left(if card.lines.is_empty() && !(is_crossed && has_text) {
        0.0
    } else if has_text {
        side.w * (1.0 - NAME_FRACTION)
    } else {
        metrics.token.0 + 2.0 * metrics.gap() + LINE_INSET
    });

    if is_crossed && tasks.w > 0.0 {
        let size = (tasks.h.min(tasks.w) / 2.0).min(metrics.two_lines());
        picture.add(Shape::Glyph(Glyph::Cross, Tone::Waiting), tasks.centred(size, size));
    }
    side.take_left(if metrics.is_vertical { metrics.gap() } else { metrics.pad() });
    side.take_right(LINE_INSET);
    name_and_status(context, picture, card, side, has_text);

    let Some(id) = consumer.id else { return };
    for line in &card.lines {
        let inset =
            if line.rect.h >= metrics.token_line() + 2.0 * LINE_INSET { LINE_INSET } else { 1.0 };
        let rect = Rect { x: tasks.x + LINE_INSET, w: tasks.w - LINE_INSET, ..line.rect }
            .inner(0.0, inset);

        // Of several calls for one queue, the line shows the most relevant.
        let task = line.tasks.iter().copied().min_by_key(|task| (task.chip().is_none(), task.rank));
        if !is_crossed {
            draw_line(context, picture, id, line, task, rect);
        }

        let link = task
            .map_or(if consumer.has_ended { Link::Stopped } else { Link::Idle }, |task| task.link);

        // A lesson about one consumer group also draws which queues an idle consumer has.
        let has_wires = |task: &&Task| {
            task.chip().is_some()
                || context.cue.is_lesson
                    && (context.scene.group_name.is_some() || task.link == Link::Stopped)
        };
        let sources = task.filter(has_wires).map_or(&[][..], |task| &task.sources);
        for queue in if line.queue.is_some() { line.queue.as_slice() } else { sources } {
            picture.anchor(Anchor::Inlet(id, *queue, link), rect);
        }
    }
}

fn draw_line(
    context: &Context<'_>,
    picture: &mut Picture,
    id: ClientId,
    line: &Line<'_>,
    task: Option<&Task>,
    mut rect: Rect,
) {
    let metrics = picture.metrics;
    let rank = task.map_or(TROUBLED, |task| task.rank);
    context.panel(picture, "card is-task", rect, Some(Subject::Client(id)), rank);
    picture.relate(line.queue.or(task.and_then(Task::queue)).map(Subject::Queue));

    rect.take_left(TOKEN_INSET);
    let (w, h) = metrics.token;
    let place = rect.take_left(w).centred(w, h);
    if rect.h >= h {
        context.sign(picture, id, task.map_or(&Sign::Vacant, |task| &task.sign), place);
    }

    rect.take_left(TOKEN_INSET);
    let Some(task) = task.filter(|_| rect.w >= metrics.title()) else { return };

    let calls = line.tasks.iter().filter(|task| task.chip().is_some()).count();
    let title = if calls > 1 {
        context.text.messages(calls)
    } else if line.queue.is_some() && task.is_routine() {
        String::new()
    } else {
        let fits = |title: &&String| metrics.measure(Style::Strong, title) <= rect.w;
        task.titles().find(fits).unwrap_or(&task.title).clone()
    };

    let style = if task.note.tone == Tone::Alert { Style::Alert } else { Style::Strong };
    if title.is_empty() {
        picture.status(rect, Align::Start, &task.note);
    } else if rect.h >= 2.0 * metrics.line() {
        let mut lines = rect.centred(rect.w, 2.0 * metrics.line());
        picture.label(lines.take_top(metrics.line()), style, Align::Start, &title);
        Context::task_note(picture, task, lines, Align::Start);
    } else {
        picture.label(rect, style, Align::Start, &title);
    }
}

fn name_and_status(
    context: &Context<'_>,
    picture: &mut Picture,
    card: &Card<'_>,
    mut area: Rect,
    has_text: bool,
) {
    let metrics = picture.metrics;
    let consumer = card.consumer;

    // In a tall card, all of it stays at the top.
    let with_button_h = metrics.two_lines() + metrics.control() + metrics.gap();
    area.h = area.h.min(with_button_h + metrics.line());
    if let Some(slot) = context.consumer_slot(consumer).filter(|_| !metrics.is_vertical) {
        let word_w = BUTTON_EM * metrics.px;
        let cell = if area.h >= with_button_h && area.w >= word_w {
            area.take_bottom(metrics.gap());
            let mut line = area.take_bottom(metrics.control());
            let cell = line.take_left(word_w);
            line.take_left(metrics.gap());
            if line.w >= line.h {
                context.open_button(picture, consumer, line.take_left(line.h));
            }
            cell
        } else {
            area.take_right(if area.w >= 3.0 * word_w { word_w } else { metrics.control() })
        };
        picture.anchor(Anchor::Control(slot), cell.centred(cell.w, metrics.control().min(cell.h)));
    }

    let notes = notes(context, metrics, card, area.w, has_text);
    let count = ((area.h / metrics.line()) as usize).clamp(1, 1 + notes.len());
    let mut lines = area.centred(area.w, count as f64 * metrics.line());

    let mut first = lines.take_top(metrics.line());
    if card.hidden > 0 {
        let short = format!("+{}", card.hidden);
        let cell = first.take_right(metrics.measure(Style::Note, &short) + metrics.gap());
        picture.count(cell, card.hidden, context.text.more_tasks(card.hidden));
    }
    let style = if consumer.status.tone == Tone::Alert && count == 1 {
        Style::Alert
    } else {
        Style::Strong
    };
    picture.lead(&mut first, style, &consumer.name);

    if let Some(note) = notes.first().filter(|_| count == 1) {
        picture.optional_text(first, note.tone.into(), Align::Start, &note.words);
    }
    for note in &notes[..count - 1] {
        picture.status(lines.take_top(metrics.line()), Align::Start, note);
    }
}

/// Returns the lines below a consumer's name, most important first.
fn notes(
    context: &Context<'_>,
    metrics: Metrics,
    card: &Card<'_>,
    room: f64,
    has_text: bool,
) -> Vec<Status> {
    let consumer = card.consumer;
    let status = &consumer.status;
    let is_usual = status.tone == Tone::Quiet && consumer.id.is_some() && !consumer.has_ended;

    let mut notes = Vec::new();
    if !is_usual {
        notes.push(status.clone());
    }
    notes.extend(consumer.local_offset.clone());
    if consumer.has_no_queue {
        notes.push(Status::new(Tone::Quiet, [context.text.no_queue()]));
    }

    // A task that has no line, or no room for its words, is named here if it is unusual.
    let mut unnamed: Vec<&Task> =
        if has_text { card.other_tasks().collect() } else { consumer.tasks.iter().collect() };
    unnamed.retain(|task| matches!(task.link, Link::Refused | Link::Stopped));
    if let Some(task) = unnamed.iter().min_by_key(|task| task.rank) {
        let tone = if task.note.tone == Tone::Alert { Tone::Alert } else { Tone::Quiet };
        let fits = |text: &str| metrics.measure(tone.into(), text) <= room;
        if task.titles().any(|title| fits(title)) {
            notes.push(Status::new(tone, task.titles()));
        } else if card.rect.h >= (notes.len() + 3) as f64 * metrics.line() {
            notes.extend(halves(&task.title).map(|half| Status::new(tone, [half])));
        } else {
            let short = match (&task.sign, &task.sources[..]) {
                (Sign::Waiting, [queue]) if context.scene.brokers.len() == 1 => {
                    context.diagram.needs(queue.id)
                }
                _ => task.title.clone(),
            };
            notes.push(Status::new(tone, [short]));
        }
    }

    notes.extend(context.cached_count(consumer));

    let fits =
        status.words.iter().any(|words| metrics.measure(status.tone.into(), &words.text) <= room);
    let has_switch =
        context.cue.playground.as_ref().is_some_and(|playground| playground.has_listener);
    if is_usual && fits && !has_switch {
        notes.push(status.clone());
    }
    notes
}
