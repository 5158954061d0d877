//! A queue beside an open consumer: its messages, its offsets and its lock.

use lockstep_sim::world::subject::Subject;

use super::sequence;
use crate::diagram::geometry::Rect;
use crate::diagram::layout::{
    Align, Anchor, Area as _, Context, Metrics, Picture, Shape, Style, strip,
};
use crate::diagram::scene::inside::{Inside, Served};
use crate::diagram::scene::{Lock, QueueRow, Words};
use crate::diagram::svg::Path;

/// Width of the line that marks an offset.
const POLE: f64 = 2.0;
/// Height of the triangle at the committed offset.
const TRIANGLE: f64 = 9.0;
const BADGE_EM: f64 = 0.65;
const RING_EM: f64 = 2.4;
/// The greatest part of a card that the queue's name takes.
const NAME_FRACTION: f64 = 0.25;

/// The heights that a queue and its cache share, so that their tokens and offsets line up.
#[derive(Clone, Copy)]
pub(super) struct Lines {
    /// The numbers of text lines above and below the tokens.
    pub above: usize,
    pub below: usize,
    pub has_footer: bool,
}

/// The bands of a card, from top to bottom.
pub(super) struct Bands {
    pub above: Rect,
    pub tokens: Rect,
    pub below: Rect,
    pub footer: Rect,
}

impl Lines {
    pub(super) fn height(self, metrics: Metrics) -> f64 {
        self.bands(metrics, Rect::default()).footer.bottom() + metrics.gap()
    }

    pub(super) fn bands(self, metrics: Metrics, card: Rect) -> Bands {
        let extra = if metrics.is_tall() { metrics.gap() } else { 0.0 };
        let mut rest = card.inner(metrics.pad(), metrics.gap() + extra / 2.0);

        // The badge of a small token reaches beyond its band.
        let badge_h =
            if self.above == 1 { (metrics.px * BADGE_EM - metrics.gap()).max(0.0) } else { 0.0 };
        Bands {
            above: rest.take_top(self.above as f64 * metrics.line() + badge_h),
            tokens: rest.take_top(metrics.token.1 + 2.0 * metrics.gap() + extra),
            below: rest.take_top(self.below as f64 * metrics.line() + extra),
            footer: rest.take_top(if self.has_footer { metrics.title() + extra } else { 0.0 }),
        }
    }
}

/// Draws a queue, and returns the x at which the wire of a commit ends.
pub(super) fn draw(
    context: &Context<'_>,
    picture: &mut Picture,
    served: &Served,
    card: Rect,
    lines: Lines,
) -> f64 {
    let metrics = picture.metrics;
    let parts = context.cue.parts;
    let text = context.inside_text();
    let queue = &context.scene.queues[served.queue];
    let Bands { mut above, tokens, mut below, footer } = lines.bands(metrics, card);
    let range = &served.stored.range;

    picture.subject = Some(Subject::Queue(queue.queue));
    picture.card(card);
    picture.anchor(Anchor::QueueRow(queue.queue), card);

    let mut first_line = above.take_top(metrics.line());
    let mut band = tokens.centred(tokens.w, metrics.token.1);
    let name_w = if parts.offsets { first_line.w * NAME_FRACTION } else { first_line.w };
    let name_w =
        picture.text(Rect { w: name_w, ..first_line }, Style::Strong, Align::Start, &queue.names);
    let maximum_w = metrics.measure(Style::Note, text.maximum()).ceil();
    let deleted = Rect { w: name_w, ..band };
    if parts.offsets {
        band.take_left(name_w);
        if range.start > 0 {
            picture.add(Shape::Panel("deleted", metrics.gap()), deleted);
        }
        band.take_left(metrics.pad());
        band.take_right(maximum_w + metrics.gap());
    }

    let cells = sequence::cells(metrics, &served.stored, band, metrics.token.0);
    let edge = |offset| sequence::edge(metrics, &cells, band, offset);
    let numbers = below.take_top(metrics.line());

    if parts.would_repeat {
        let repeats = |index: usize| {
            cells.get(index).and_then(|cell| cell.item).is_some_and(|stored| stored.would_repeat)
        };
        let is_marked = |index: &usize| {
            repeats(*index)
                || cells[*index].item.is_none()
                    && *index > 0
                    && repeats(index - 1)
                    && repeats(index + 1)
        };
        let marked: Vec<Rect> =
            (0..cells.len()).filter(is_marked).map(|index| cells[index].rect).collect();
        would_repeat(context, picture, &marked, below);
    }

    for (offset, stored, rect) in sequence::draw_counts(picture, &cells).into_iter().rev() {
        strip::token(picture, context.cue, &stored.chip, rect);
        picture.anchor(Anchor::Slot(queue.queue, offset as usize), rect);
        picture.anchor(Anchor::Stored(stored.chip.name.msg), rect);
        if parts.offsets || parts.pulls {
            picture.remark(
                Rect { x: rect.x, w: rect.w, ..numbers },
                Align::Middle,
                &offset.to_string(),
            );
        }
    }

    if let Some(offset) = served.pull.filter(|_| parts.pulls) {
        let words = [text.pull_position(offset).into(), text.pull(offset).into()];
        flag(picture, edge(offset), above, band.y, &words);
    }
    if !parts.offsets {
        return card.right();
    }

    let minimum = format!("{} {}", text.minimum(), range.start);
    let end = flag(picture, edge(range.start), first_line, band.bottom(), &[minimum.into()]);
    first_line.take_left(end - first_line.x + metrics.px);
    let broadcasts =
        matches!(&context.scene.inside, Some(Inside::Consumer(open)) if open.broadcasts);
    if !broadcasts {
        picture.optional_text(first_line, queue.lag.tone.into(), Align::End, &queue.lag.words);
    }

    let x = edge(range.end);
    pole(picture, "pole", x, band.y, band.bottom());
    let mut label = Rect { x: x + metrics.gap(), w: maximum_w, ..band }
        .centred(maximum_w, 2.0 * metrics.line());
    picture.label(label.take_top(metrics.line()), Style::Note, Align::Start, text.maximum());
    picture.label(label, Style::Note, Align::Start, &range.end.to_string());

    if broadcasts {
        let note = context.diagram.offsets_in_consumers();
        return footer.x + picture.label(footer, Style::Note, Align::Start, note);
    }

    let offset = queue.committed.map_or(range.start, |offset| offset as i64);
    let x = if offset < range.start { deleted.centre().0 } else { edge(offset) };
    committed(context, picture, queue, x, band.y, footer)
}

fn pole(picture: &mut Picture, class: &'static str, x: f64, top: f64, bottom: f64) {
    picture.add(
        Shape::Panel(class, 0.0),
        Rect { x: x - POLE / 2.0, y: top, w: POLE, h: bottom - top },
    );
}

/// Draws a label with a line down to its offset, and returns the label's right edge.
fn flag(picture: &mut Picture, x: f64, line: Rect, bottom: f64, words: &[Words]) -> f64 {
    let gap = picture.metrics.gap();
    pole(picture, "pole", x, line.y + gap / 2.0, bottom);

    let right = Rect { x: x + gap, w: line.right() - x - gap, ..line };
    let used = picture.optional_text(right, Style::Note, Align::Start, words);
    if used == 0.0 {
        picture.text(Rect { w: x - gap - line.x, ..line }, Style::Note, Align::End, words);
    }
    right.x + used
}

/// Shades the cells that a crash would repeat, down to the line of their label.
fn would_repeat(context: &Context<'_>, picture: &mut Picture, cells: &[Rect], line: Rect) {
    let metrics = picture.metrics;
    let half = metrics.gap() / 2.0;
    let (Some(first), Some(last)) = (cells.first(), cells.last()) else { return };
    for cell in cells {
        let shade = cell.grown(half);
        picture.add(Shape::Panel("repeat", 0.0), Rect { h: line.y - shade.y, ..shade });
    }

    let label = context.inside_text().would_repeat();
    let w =
        (last.right() - first.x).max(metrics.measure(Style::Inverse, label) + half) + 2.0 * half;
    let bar = Rect { x: (first.x - half).min(line.right() - w), w, h: metrics.line(), ..line };
    picture.add(Shape::Panel("marker", 0.0), bar);
    picture.label(bar, Style::Inverse, Align::Middle, label);
}

/// Marks the committed offset, and returns the right edge of the mark and its label.
fn committed(
    context: &Context<'_>,
    picture: &mut Picture,
    queue: &QueueRow,
    x: f64,
    top: f64,
    line: Rect,
) -> f64 {
    let text = context.inside_text();
    if let Some(group) = queue.group {
        picture.anchor(Anchor::Committed(queue.queue, group), Rect { x, w: 0.0, ..line });
    }
    let Some(offset) = queue.committed else {
        return line.x + picture.label(line, Style::Note, Align::Start, text.nothing_committed());
    };

    pole(picture, "marker", x, top, line.middle());
    let tip = Path::at(x, line.middle() - TRIANGLE / 2.0);
    picture.path("arrow is-active", tip.l(-TRIANGLE / 2.0, TRIANGLE).dh(TRIANGLE));

    let words = [text.committed(offset as i64).into()];
    let left = Rect { w: x - TRIANGLE - line.x, ..line };
    if picture.optional_text(left, Style::Strong, Align::End, &words) > 0.0 {
        return x + TRIANGLE / 2.0;
    }
    let right = Rect { x: x + TRIANGLE, w: line.right() - x - TRIANGLE, ..line };
    right.x + picture.text(right, Style::Strong, Align::Start, &words)
}

/// Draws the broker's lock on the wire between a queue and its cache.
pub(super) fn lock_beside(
    context: &Context<'_>,
    picture: &mut Picture,
    served: &Served,
    lock: &Lock,
    cell: Rect,
    lines: Lines,
) {
    let metrics = picture.metrics;
    let Bands { mut above, tokens, mut below, .. } =
        lines.bands(metrics, cell.inner(-metrics.gap(), 0.0));
    let side = RING_EM * metrics.px;

    context.lock_ring(
        picture,
        context.scene.queues[served.queue].queue,
        lock,
        tokens.centred(side, side),
    );
    picture.text(above.take_bottom(metrics.line()), Style::Strong, Align::Middle, &lock.note.words);
    picture.status(below.take_top(metrics.line()), Align::Middle, &lock.left);
    picture.status(below, Align::Middle, &served.renewal);
}

/// Draws the broker's lock on one line.
pub(super) fn lock_in_line(
    context: &Context<'_>,
    picture: &mut Picture,
    served: &Served,
    lock: &Lock,
    mut line: Rect,
) {
    let metrics = picture.metrics;
    let side = metrics.title();
    context.lock_ring(
        picture,
        context.scene.queues[served.queue].queue,
        lock,
        line.take_left(side).centred(side, side),
    );

    for (style, status) in [(Style::Strong, &lock.note), (Style::Note, &lock.left)] {
        line.take_left(metrics.pad());
        let used = picture.optional_text(line, style, Align::Start, &status.words);
        line.take_left(used);
    }
    picture.status(line, Align::End, &served.renewal);
}
