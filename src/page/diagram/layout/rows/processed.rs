//! The Processed column: one card for each message group, as many as fit.

use super::sizes::SECTION_GAP;
use crate::diagram::geometry::Rect;
use crate::diagram::layout::boxes::strongest;
use crate::diagram::layout::panel::verdict;
use crate::diagram::layout::{Align, Anchor, Area as _, Context, Metrics, Picture, Style, strip};
use crate::diagram::scene::{Status, Tone, Words, row_limit};

/// Width of the title and the verdict where they are beside the tokens.
const TEXT_EM: f64 = 7.6;
const MAX_TEXT_EM: f64 = 16.0;
/// The texts move above the tokens if fewer than this would fit beside them.
const MIN_TOKENS: usize = 3;
/// Least width of a card below the rest of the diagram.
const CARD_EM: f64 = 13.5;
const MAX_LINES: usize = 3;
/// The space that the marks of tokens need below a title.
const MARK_GAP: f64 = 4.0;

/// Returns the height that is kept free for one line of cards below the rest of the diagram.
pub(super) fn reserved_height(context: &Context<'_>, metrics: Metrics) -> f64 {
    let lines = if metrics.is_vertical { 2.0 } else { 1.0 };
    context.processed_heading_height(metrics) + lines * (card_height(metrics, false) + SECTION_GAP)
}

/// Places the cards in a column, and returns their lower edge.
pub(super) fn place(context: &Context<'_>, picture: &mut Picture, mut column: Rect) -> f64 {
    let mut line = column.take_top(context.host_height(picture.metrics));
    line.take_left(picture.metrics.gap());
    picture.start_decoration();
    if let Some(group) = &context.scene.group_name {
        let mut cell = Rect { w: line.w / 2.0, ..line };
        picture.lead(&mut cell, Style::Note, &context.diagram.by_group(group));
        line.take_left(cell.x - line.x);
    }
    cards(context, picture, line, column, 1)
}

/// Places the cards in a grid with a heading, and returns their lower edge.
pub(super) fn place_below(context: &Context<'_>, picture: &mut Picture, mut area: Rect) -> f64 {
    let metrics = picture.metrics;
    area.h = area.h.max(reserved_height(context, metrics) - SECTION_GAP);

    let line = context.processed_heading(picture, &mut area);
    let per_line = (area.w / (CARD_EM * metrics.px)) as usize;
    cards(context, picture, line, area, per_line.min(context.scene.rows.len()).max(1))
}

/// Draws the most relevant rows in `area`, and counts the others in `line`.
fn cards(
    context: &Context<'_>,
    picture: &mut Picture,
    line: Rect,
    mut area: Rect,
    per_line: usize,
) -> f64 {
    let all = &context.scene.rows;
    let metrics = picture.metrics;

    let card_w = area.w / per_line as f64;
    let is_wide = card_w >= TEXT_EM * metrics.px + metrics.strip_width(MIN_TOKENS)
        && all.iter().all(|row| row.reader.is_empty());
    let lines = if is_wide { 1 } else { token_lines(context, metrics, area) };
    let card_h = card_height(metrics, is_wide) + (lines - 1) as f64 * line_pitch(metrics);

    let earlier_lines = all.iter().filter(|row| row.earlier.is_some()).count().div_ceil(per_line);
    let room = area.h - (earlier_lines as f64 * metrics.earlier_height()).min(area.h / 2.0);
    let fitting =
        (((room + SECTION_GAP + 0.5) / (card_h + SECTION_GAP)) as usize).max(1) * per_line;
    let limit = row_limit(context.cue);
    let count = if context.cue.expansions > 0 { limit } else { fitting.min(limit) };

    let ranks = all.iter().map(|row| if row.is_drawable() { row.rank } else { u32::MAX });
    let mut shown = strongest(ranks, count);
    shown.retain(|index| all[*index].is_drawable());

    let hidden = all.len() - shown.len();
    picture.count(line, hidden, context.more_rows(hidden));

    for indices in shown.chunks(per_line) {
        let has_earlier = indices.iter().any(|index| all[*index].earlier.is_some());
        let band = area.take_top(card_h + if has_earlier { metrics.earlier_height() } else { 0.0 });
        area.take_top(SECTION_GAP);
        for (index, rect) in indices.iter().zip(band.columns(per_line, SECTION_GAP)) {
            card(context, picture, *index, rect, is_wide, lines);
        }
    }
    area.y - SECTION_GAP
}

/// Returns the number of lines of tokens in a card. They wrap in the narrow column beside an open node.
fn token_lines(context: &Context<'_>, metrics: Metrics, area: Rect) -> usize {
    let rows = &context.scene.rows;
    if context.scene.inside.is_none() || !context.cue.is_lesson || area.w > metrics.width / 2.0 {
        return 1;
    }

    let longest = rows.iter().map(|row| row.strip.final_len).max().unwrap_or(0);
    let spare = area.h / rows.len().max(1) as f64 - card_height(metrics, false) - SECTION_GAP;
    let fitting = 1 + (spare / line_pitch(metrics)) as usize;
    longest.div_ceil(metrics.capacity(area.w)).min(fitting).clamp(1, MAX_LINES)
}

/// The space between two lines of tokens has room for a badge.
fn line_pitch(metrics: Metrics) -> f64 {
    metrics.token.1 + 2.0 * metrics.gap()
}

fn card_height(metrics: Metrics, is_wide: bool) -> f64 {
    if is_wide {
        metrics.token_line() + metrics.pad()
    } else {
        metrics.title() + MARK_GAP + metrics.token.1 + metrics.pad()
    }
}

fn card(
    context: &Context<'_>,
    picture: &mut Picture,
    index: usize,
    mut rect: Rect,
    is_wide: bool,
    lines: usize,
) {
    let metrics = picture.metrics;
    let row = &context.scene.rows[index];
    let is_stalled = row.status.tone == Tone::Waiting && !context.cue.is_lesson;
    context.panel(
        picture,
        if is_stalled { "card is-stalled" } else { "card" },
        rect,
        None,
        row.rank,
    );
    picture.is_dim &= row.status.tone != Tone::Alert;
    picture.anchor(Anchor::Row(index), rect);

    let mut band =
        rect.take_top(card_height(metrics, is_wide) + (lines - 1) as f64 * line_pitch(metrics));
    if let Some(earlier) = &row.earlier {
        context.earlier(picture, earlier, row.hue, rect);
    }

    let short = if row.reader.is_empty() { &row.series } else { &row.reader };
    let titles: Vec<Words> = [&row.title, short]
        .into_iter()
        .filter(|title| !title.is_empty())
        .map(Words::from)
        .collect();
    let verdict_w = picture.least_width(&row.status) + metrics.title() + metrics.gap();
    if is_wide {
        band.take_left(metrics.pad());
        let unused =
            band.w - metrics.strip_width(context.scene.longest_row.max(row.strip.final_len));
        let wanted = (TEXT_EM * metrics.px - metrics.pad()).max(verdict_w);
        let cell = band.take_left(
            wanted
                .max(unused.min(MAX_TEXT_EM * metrics.px))
                .min(band.w - metrics.strip_width(MIN_TOKENS - 1)),
        );
        let mut lines = cell.centred(cell.w, 2.0 * metrics.line());
        picture.text(lines.take_top(metrics.line()), Style::Strong, Align::Start, &titles);
        verdict(picture, lines, Align::Start, &row.status);
    } else {
        let mut line = band.take_top(metrics.title()).inner(metrics.pad(), 0.0);
        band.take_top(MARK_GAP);
        // In the narrow column beside an open node, the sign alone says that all is well.
        let is_brief = row.status.tone == Tone::Good
            && context.scene.inside.is_some()
            && metrics.measure(Style::Strong, &row.title) + verdict_w > line.w;
        let sign = Status { words: Vec::new(), tone: Tone::Good };
        let (status, verdict_w) =
            if is_brief { (&sign, metrics.title()) } else { (&row.status, verdict_w) };

        let room = Rect { w: (line.w - verdict_w).max(line.w / 3.0), ..line };
        line.take_left(picture.text(room, Style::Strong, Align::Start, &titles) + metrics.gap());
        verdict(picture, line, Align::Start, status);
    }

    let cells = strip::window(picture, &row.strip, band, (lines, line_pitch(metrics)));
    context.processed_messages(picture, row, &cells);
}
