//! An open producer: its threads, its lists of queues and its latest sends.

use lockstep_sim::base::ids::MessageQueue;
use lockstep_sim::world::subject::Subject;

use super::{Growing, sequence};
use crate::diagram::geometry::Rect;
use crate::diagram::layout::{Align, Anchor, Area as _, Context, Picture, Shape, Style, strip};
use crate::diagram::scene::inside::{ProducerInside, QueueList, Send, SendThread};

const THREAD_NAME_EM: f64 = 5.2;
const STATUS_EM: f64 = 9.0;
/// The greatest part of a heading that the time until the refresh takes.
const TIMER_FRACTION: f64 = 0.5;

pub(super) fn place(
    context: &Context<'_>,
    picture: &mut Picture,
    inside: &ProducerInside,
    mut area: Rect,
) -> f64 {
    let metrics = picture.metrics;
    let text = context.inside_text();

    picture.subject = Some(Subject::Producer(inside.id));
    let panel = Growing::start(picture, Shape::Panel("zone is-open", metrics.px), area);
    picture.start_decoration();

    let mut title = area.take_top(metrics.open_title());
    picture.anchor(Anchor::Close, picture.button_place(&mut title));
    picture.open_title(title, &text.inside(&inside.name), &inside.mode);
    area = area.inner(metrics.gap(), 0.0);

    if context.cue.parts.threads == Some(true) {
        card(picture, &mut area, |picture, rest| {
            for (index, own) in inside.threads.iter().enumerate() {
                thread(
                    context,
                    picture,
                    index,
                    own,
                    rest.take_top(metrics.token.1 + metrics.gap()),
                );
            }
            if inside.hidden_threads > 0 {
                picture.count(
                    rest.take_top(metrics.least_target()),
                    inside.hidden_threads,
                    text.more_rows(inside.hidden_threads),
                );
            }
        });
    }

    card(picture, &mut area, |picture, rest| {
        let mut line = rest.take_top(metrics.title());
        picture.timer(&mut line, &inside.refresh, TIMER_FRACTION);
        picture.heading(
            &mut line,
            text.queue_list(),
            if inside.is_grpc { "" } else { "TopicPublishInfo" },
        );

        if inside.lists.is_empty() {
            picture.label(
                rest.take_top(metrics.title()),
                Style::Note,
                Align::Start,
                if inside.is_sending { "" } else { text.no_route() },
            );
        }
        let followed = context
            .cue
            .followed()
            .find_map(|msg| inside.sends.iter().find(|send| send.chip.name.msg == msg));
        let latest = followed.or(inside.sends.last()).filter(|_| !inside.is_sending);
        let selected = latest.and_then(|send| send.queue);
        for list in &inside.lists {
            queue_list(picture, list, selected, rest);
        }
    });

    card(picture, &mut area, |picture, rest| {
        picture.label(rest.take_top(metrics.title()), Style::Strong, Align::Start, text.sends());
        if inside.sends.is_empty() {
            picture.label(
                rest.take_top(metrics.title()),
                Style::Note,
                Align::Start,
                if inside.is_sending { "" } else { text.no_sends() },
            );
        }
        for own in &inside.sends {
            send(
                context,
                picture,
                own,
                rest.take_top(metrics.two_lines().max(metrics.token.1 + metrics.gap())),
            );
        }
    });

    let panel = panel.fill_to(picture, area.y);
    picture.anchor(Anchor::Producer(inside.id), panel);
    picture.anchor(Anchor::Open, panel);
    panel.bottom()
}

/// Draws a card around what `content` takes from the top of its area.
fn card(picture: &mut Picture, area: &mut Rect, content: impl FnOnce(&mut Picture, &mut Rect)) {
    let metrics = picture.metrics;
    let card = Growing::start(picture, Shape::Panel("card", metrics.pad()), *area);

    let mut rest = area.inner(metrics.pad(), metrics.gap());
    content(picture, &mut rest);
    area.take_top(card.end_at(picture, rest.y + metrics.gap()).h + metrics.gap());
}

fn thread(
    context: &Context<'_>,
    picture: &mut Picture,
    index: usize,
    thread: &SendThread,
    mut line: Rect,
) {
    let px = picture.metrics.px;
    picture.label(
        line.take_left(THREAD_NAME_EM * px),
        Style::Strong,
        Align::Start,
        &context.inside_text().thread(index + 1),
    );
    picture.status(line.take_right(STATUS_EM * px), Align::End, &thread.status);

    for (chip, rect) in sequence::tokens(context, picture, &thread.messages, line) {
        picture.anchor(Anchor::Built(chip.name.msg), rect);
    }
}

fn queue_list(
    picture: &mut Picture,
    list: &QueueList,
    selected: Option<MessageQueue>,
    area: &mut Rect,
) {
    let metrics = picture.metrics;
    let mut line = area.take_top(metrics.title());
    picture.lead(&mut line, Style::Note, &list.topic);
    picture.status(line, Align::End, &list.status);

    let widths =
        list.queues.items.iter().map(|(_, (_, name))| metrics.measure(Style::Strong, name));
    let cell_w = widths.fold(0.0, f64::max) + metrics.px;
    let pitch = cell_w + metrics.gap();
    let per_line = ((area.w + metrics.gap()) / pitch) as i64;
    let count = list.queues.range.end;
    let band = area.take_top(metrics.two_lines());

    // A list that fits two lines is drawn whole.
    let mut cells = Vec::new();
    if (per_line + 1..=2 * per_line).contains(&count) && list.queues.items.len() as i64 == count {
        let second_line = area.take_top(band.h + metrics.gap()).h;
        for (position, item) in &list.queues.items {
            let x = band.x + (position % per_line) as f64 * pitch;
            let y = band.y + (position / per_line) as f64 * second_line;
            cells.push((*position, item, Rect { x, y, w: cell_w, ..band }));
        }
    } else {
        cells =
            sequence::draw_counts(picture, &sequence::cells(metrics, &list.queues, band, cell_w));
    }

    for (position, (queue, name), rect) in cells {
        let class = if selected == Some(*queue) { "card is-stalled" } else { "vacancy" };
        picture.add(Shape::Panel(class, metrics.gap()), rect);

        let mut lines = rect.centred(rect.w, 2.0 * metrics.line());
        picture.label(
            lines.take_top(metrics.line()),
            Style::Note,
            Align::Middle,
            &format!("[{position}]"),
        );
        picture.label(lines, Style::Strong, Align::Middle, name);
    }
}

fn send(context: &Context<'_>, picture: &mut Picture, send: &Send, row: Rect) {
    let metrics = picture.metrics;
    let (w, h) = metrics.token;
    let mut lines = row.centred(row.w, 2.0 * metrics.line());

    let token = lines.take_left(w).centred(w, h);
    strip::token(picture, context.cue, &send.chip, token);
    picture.anchor(Anchor::Built(send.chip.name.msg), token);
    lines.take_left(metrics.pad());

    let mut first = lines.take_top(metrics.line());
    picture.status(first.take_right(STATUS_EM * metrics.px), Align::End, &send.status);
    picture.text(first, Style::Note, Align::Start, &send.details);
    picture.text(lines, Style::Strong, Align::Start, &send.selection);
}
