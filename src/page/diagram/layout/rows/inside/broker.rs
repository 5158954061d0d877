//! An open broker: the delay queues above its commit log, and the real queues below it.

use lockstep_sim::base::ids::RecordId;

use super::{Growing, index, path, sequence, table};
use crate::diagram::geometry::Rect;
use crate::diagram::layout::{Align, Anchor, Area as _, Context, Picture, Shape, Style, strip};
use crate::diagram::scene::inside::{BrokerInside, LogRecord};

/// Width of the commit log's name beside it, and of a record.
const LOG_NAME_EM: f64 = 6.6;
const RECORD_EM: f64 = 7.6;
const RECORD_PAD: f64 = 4.0;
/// Height of the space above and below the log, in which the path runs.
const CHANNEL_EM: f64 = 1.8;
const TALL_CHANNEL_EM: f64 = 4.0;
/// The usual height of everything else. The two channels share what it leaves.
const CONTENT_EM: f64 = 27.5;
/// The table's part of the width, beside the queues.
const TABLE_FRACTION: f64 = 0.46;

pub(super) fn place(
    context: &Context<'_>,
    picture: &mut Picture,
    inside: &BrokerInside,
    area: Rect,
) -> f64 {
    let metrics = picture.metrics;
    let text = context.inside_text();
    let host = &inside.host;
    let is_wide = metrics.has_columns();
    let channel_h = if is_wide {
        ((metrics.height / metrics.px - CONTENT_EM) / 2.0).clamp(CHANNEL_EM, TALL_CHANNEL_EM)
            * metrics.px
    } else {
        metrics.gap()
    };

    let class = if host.is_up { "zone is-open" } else { "zone is-down" };
    let panel = Growing::start(picture, Shape::Host(host.id, class), area);
    let mut rest = area;
    let mut title = rest.take_top(metrics.open_title());
    picture.anchor(Anchor::Close, picture.button_place(&mut title));
    context.titled_host_line(picture, host, &text.inside(&host.name), title);
    rest = rest.inner(if is_wide { index::GUTTER } else { metrics.gap() }, 0.0);

    if !inside.waiting.is_empty() {
        if inside.waiting.iter().any(|index| index.next.is_some()) {
            section(
                picture,
                &mut rest,
                text.delay_queues(),
                "SCHEDULE_TOPIC_XXXX",
                text.delay_legend(),
            );
        }
        index::grid(context, picture, &inside.waiting, &mut rest);
    }

    let above = rest.take_top(if inside.waiting.is_empty() {
        channel_h.min(CHANNEL_EM * metrics.px)
    } else {
        channel_h
    });
    log(context, picture, inside, &mut rest);
    let below = rest.take_top(channel_h);

    let mut queues = rest;
    let mut bottom = rest.y;
    if is_wide && !inside.table.is_empty() {
        bottom = table::draw(
            context,
            picture,
            &inside.table,
            queues.take_right(rest.w * TABLE_FRACTION),
        );
        queues.take_right(index::GUTTER);
    }

    // The path would cross a heading above the queues.
    let viewer = context.scene.queue_view.as_ref().map(|words| words.text.as_str());
    if !is_wide {
        section(picture, &mut queues, text.real_queues(), "ConsumeQueue", viewer.unwrap_or(""));
    }
    index::grid(context, picture, &inside.queues, &mut queues);
    let has_room = metrics.height - queues.y > 2.0 * metrics.title() + metrics.px;
    if is_wide && has_room {
        let legend = viewer.unwrap_or(text.queues_legend());
        section(picture, &mut queues, text.real_queues(), "ConsumeQueue", legend);
    }
    if inside.hidden > 0 {
        picture.count(
            queues.take_top(metrics.least_target()),
            inside.hidden,
            context.text.more_queues(inside.hidden),
        );
    }

    rest = rest.below(bottom.max(queues.y) + metrics.gap());
    path::draw(picture, inside, [above, below], area, &mut rest);
    if !is_wide && !inside.table.is_empty() {
        rest = rest.below(table::draw(context, picture, &inside.table, rest));
    }

    let panel = panel.fill_to(picture, rest.y + metrics.gap());
    picture.anchor(Anchor::Zone(host.id), panel);
    picture.anchor(Anchor::Open, panel);
    panel.bottom()
}

fn section(picture: &mut Picture, area: &mut Rect, name: &str, class: &str, legend: &str) {
    let mut line = area.take_top(picture.metrics.title()).inner(picture.metrics.gap(), 0.0);
    picture.heading(&mut line, name, class);
    picture.remark(line, Align::End, legend);
}

fn log(context: &Context<'_>, picture: &mut Picture, inside: &BrokerInside, area: &mut Rect) {
    let metrics = picture.metrics;
    let text = context.inside_text();
    if !metrics.has_columns() {
        section(picture, area, text.commit_log(), "CommitLog", text.position_legend());
    }

    let mut band = area.take_top(metrics.token.1 + 2.0 * metrics.line() + 2.0 * metrics.gap());
    if metrics.has_columns() {
        let cell = band.take_left(LOG_NAME_EM * metrics.px);
        let mut lines = cell.centred(cell.w - metrics.pad(), 3.0 * metrics.line());
        picture.label(
            lines.take_top(metrics.line()),
            Style::Strong,
            Align::Start,
            text.commit_log(),
        );
        picture.remark(lines.take_top(metrics.line()), Align::Start, "CommitLog");
        picture.remark(lines, Align::Start, text.position_legend());
    }
    picture.add(Shape::Panel("log", metrics.pad()), band);
    picture.anchor(Anchor::Log, band);

    if inside.log.range.start > 0 {
        let cell =
            band.take_left(metrics.measure(Style::Note, context.text.slot_deleted()) + metrics.px);
        picture.add(Shape::Panel("deleted", metrics.pad()), cell.grown(-3.0));

        let mut lines = cell.centred(cell.w, 2.0 * metrics.line());
        for text in [&inside.log.range.start.to_string(), context.text.slot_deleted()] {
            picture.label(lines.take_top(metrics.line()), Style::Note, Align::Middle, text);
        }
    }

    let widest = inside.log.items.iter().map(|(_, record)| record.position).max().unwrap_or(0);
    let needed =
        metrics.token.0 + metrics.measure(Style::Note, &format!("@{widest}")) + 3.0 * metrics.gap();
    let cells = sequence::cells(
        metrics,
        &inside.log,
        band.inner(3.0, 3.0),
        (RECORD_EM * metrics.px).max(needed.ceil()),
    );
    for (number, own, rect) in sequence::draw_counts(picture, &cells) {
        record(context, picture, own, rect);
        picture.anchor(Anchor::Record(RecordId(number as u32), own.chip.name.msg), rect);
    }
}

fn record(context: &Context<'_>, picture: &mut Picture, record: &LogRecord, rect: Rect) {
    let metrics = picture.metrics;
    picture.card(rect);

    let mut rest = rect.inner(RECORD_PAD, metrics.gap() - 2.0);
    let mut first = rest.take_top(metrics.token.1);
    strip::token(picture, context.cue, &record.chip, first.take_left(metrics.token.0));
    first.take_left(metrics.gap());
    picture.label(first, Style::Note, Align::Start, &format!("@{}", record.position));

    picture.text(rest.take_top(metrics.line()), Style::Note, Align::Start, &record.address);
    picture.label(rest.take_top(metrics.line()), Style::Strong, Align::Start, &record.note);
}
