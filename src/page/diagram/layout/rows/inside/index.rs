//! The row of an index into the commit log: its name, its timer and its entries.

use lockstep_sim::world::subject::Subject;

use super::sequence;
use crate::base::message::MessageState;
use crate::diagram::geometry::Rect;
use crate::diagram::layout::panel::ringed;
use crate::diagram::layout::{
    Align, Anchor, Area as _, Context, Glyph, Metrics, Picture, Shape, Style, strip,
};
use crate::diagram::scene::inside::{Index, IndexEntry};
use crate::diagram::scene::{ShelfKind, Words};

/// Space beside and between the rows, in which the path runs.
pub(super) const GUTTER: f64 = 14.0;
/// Least width of a row in a grid of two columns.
const ROW_EM: f64 = 24.0;
const NAME_EM: f64 = 6.4;
const TIMED_NAME_EM: f64 = 9.2;
/// Greatest width of an entry's texts.
const MAX_TEXT_EM: f64 = 7.0;

/// Draws indexes from the top of an area, and removes their room from it.
pub(super) fn grid(
    context: &Context<'_>,
    picture: &mut Picture,
    indexes: &[Index],
    area: &mut Rect,
) {
    let metrics = picture.metrics;
    let most_in_one_column = if metrics.is_tall() { 2 } else { 1 };
    let per_line = if indexes.len() > most_in_one_column && area.w >= 2.0 * ROW_EM * metrics.px {
        2
    } else {
        1
    };
    let row_h = metrics.two_lines().max(metrics.token.1 + metrics.gap()) + metrics.gap();

    for (number, line) in indexes.chunks(per_line).enumerate() {
        if number > 0 {
            area.take_top(if metrics.has_columns() { GUTTER } else { metrics.gap() });
        }
        for (index, card) in line.iter().zip(area.take_top(row_h).columns(per_line, GUTTER)) {
            row(context, picture, index, card);
        }
    }
}

fn row(context: &Context<'_>, picture: &mut Picture, index: &Index, card: Rect) {
    let metrics = picture.metrics;
    picture.subject = match index.shelf {
        Some(ShelfKind::Delay(level)) => Some(Subject::Level(level)),
        None => Some(Subject::Queue(index.queue)),
        Some(_) => None,
    };
    picture.card(card);
    picture.anchor(index.shelf.map_or(Anchor::QueueRow(index.queue), Anchor::Shelf), card);
    picture.start_decoration();

    let mut band = card.inner(metrics.pad(), metrics.gap() / 2.0);
    if matches!(index.shelf, Some(ShelfKind::Delay(_))) {
        let side = metrics.title();
        ringed(picture, band.take_left(side).centred(side, side), index.wait, Glyph::Clock);
        band.take_left(metrics.gap());
    }

    let is_waiting = matches!(index.shelf, Some(ShelfKind::Delay(_) | ShelfKind::Half));
    let cell = band.take_left(metrics.px * if is_waiting { TIMED_NAME_EM } else { NAME_EM });
    let count = if index.status.words.is_empty() { 1.0 } else { 2.0 };
    let mut lines = cell.centred(cell.w, count * metrics.line());
    picture.text(lines.take_top(metrics.line()), Style::Strong, Align::Start, &index.names);
    picture.status(lines, Align::Start, &index.status);
    band.take_left(metrics.gap());

    let cells = sequence::cells(metrics, &index.entries, band, entry_width(metrics, index, band.w));
    for (offset, own, rect) in sequence::draw_counts(picture, &cells) {
        let token = entry(context, picture, own, rect);
        let msg = own.chip.name.msg;

        picture.anchor(Anchor::Entry(own.record), rect);
        picture.anchor(Anchor::Slot(index.queue, offset as usize), token);
        match (index.shelf, own.chip.state) {
            (None, _) => picture.anchor(Anchor::Stored(msg), token),
            (Some(_), state) if state != MessageState::Acknowledged => {
                picture.anchor(Anchor::Shelved(msg), token)
            }
            // It has been released.
            (Some(_), _) => {}
        }
    }

    if let Some(next) = index.next.filter(|_| !cells.is_empty()) {
        let x = sequence::edge(metrics, &cells, band, next);

        // On a phone, the number of a leg can lie on its upper end.
        if !metrics.has_columns() {
            band.take_top(metrics.line() / 2.0);
        }
        picture.add(Shape::Panel("marker", 0.0), Rect { x: x - 1.0, w: 2.0, ..band });
    }
}

/// Returns the width of each entry. Their texts take the short form if that lets a second one fit.
fn entry_width(metrics: Metrics, index: &Index, room: f64) -> f64 {
    let width = |form: fn(&[Words]) -> Option<&Words>| {
        let mut text_w: f64 = 0.0;
        for (_, entry) in &index.entries.items {
            text_w = text_w.max(metrics.measure(Style::Note, &format!("@{}", entry.position)));
            text_w = text_w
                .max(form(&entry.tag).map_or(0.0, |tag| metrics.measure(Style::Note, &tag.text)));
        }
        metrics.token.0 + text_w.min(MAX_TEXT_EM * metrics.px).ceil() + 2.5 * metrics.gap()
    };
    let long = width(<[Words]>::first);
    let short = width(<[Words]>::last);

    let shown = |w| {
        sequence::cells(metrics, &index.entries, Rect { w: room, ..Rect::default() }, w)
            .iter()
            .filter(|cell| cell.item.is_some())
            .count()
    };
    if shown(long) < 2 && shown(short) > shown(long) { short } else { long }
}

/// Draws an entry, and returns the place of its token.
fn entry(context: &Context<'_>, picture: &mut Picture, entry: &IndexEntry, rect: Rect) -> Rect {
    let metrics = picture.metrics;
    let (w, h) = metrics.token;
    picture.add(Shape::Panel("vacancy", metrics.pad()), rect);

    let mut lines = rect.centred(rect.w, 2.0 * metrics.line());
    let token = lines.take_left(w + metrics.gap()).centred(w, h);
    strip::token(picture, context.cue, &entry.chip, token);

    lines.take_left(metrics.gap() / 2.0);
    picture.label(
        lines.take_top(metrics.line()),
        Style::Note,
        Align::Start,
        &format!("@{}", entry.position),
    );
    picture.text(lines, Style::Note, Align::Start, &entry.tag);
    token
}
