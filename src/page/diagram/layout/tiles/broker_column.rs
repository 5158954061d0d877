//! The broker in a wide diagram: its queues, the dead letters and slaves below them, and the places of
//! its delay levels and their table.

use super::columns::Columns;
use super::plan::Need;
use super::{hosts, levels};
use crate::diagram::geometry::Rect;
use crate::diagram::layout::boxes::{choose, strongest};
use crate::diagram::layout::{Align, Area as _, Context, Metrics, Picture, Shape, Style, ruler};
use crate::diagram::scene::{IN_USE, QueueRow, Shelf, ShelfKind, UNUSED};

/// More queues than this that stay empty do not make the tokens smaller. A lesson counts them instead.
const MAX_UNUSED: usize = 2;

/// The places of the column's parts.
pub(super) struct Stack {
    /// The frames of the broker and its proxy.
    pub zone: Rect,
    /// Each queue that is drawn, by its index in the scene.
    pub queues: Vec<(usize, Rect)>,
    /// The table of delay levels: a lesson's card above the queues, or else one line below them.
    ruler: Option<Rect>,
    /// The indices of the levels that are drawn, and their column.
    levels: (Vec<usize>, Rect),
    count: Option<Rect>,
    hint: Option<Rect>,
    lower: Option<Rect>,
}

/// The sizes with which the queues line up with their consumers, if there is room for them.
pub(super) struct Alignment {
    /// The least and the greatest distance from the top of the column to the middle of the first tokens.
    pub first_line: f64,
    pub latest_line: f64,
    /// The distance between the tops of two queues.
    pub pitch: f64,
    pub height: f64,
}

pub(super) fn has_ruler(context: &Context<'_>) -> bool {
    !context.scene.ruler.is_empty() && context.scene.delaying_producer.is_some()
}

fn lower_shelves<'a>(context: &Context<'a>) -> Vec<&'a Shelf> {
    context.scene.slaves.iter().chain(&context.scene.dead_letters).collect()
}

/// Returns the width that the queues need, so that the shelves below them fit side by side.
pub(super) fn lower_width(context: &Context<'_>, metrics: Metrics) -> f64 {
    lower_shelves(context).len() as f64 * (metrics.shelf_width() + metrics.gap()) - metrics.gap()
}

pub(super) fn has_width(context: &Context<'_>, metrics: Metrics, columns: &Columns) -> bool {
    let holds_lower =
        lower_shelves(context).len() <= 1 || lower_width(context, metrics) <= columns.queues.w;
    holds_lower && (columns.levels.w == 0.0 || columns.rows.right() <= metrics.width)
}

/// Returns the extent of the queues together with their locks.
fn full_width(metrics: Metrics, columns: &Columns) -> Rect {
    Rect { w: columns.broker.right() - metrics.pad() - columns.queues.x, ..columns.queues }
}

/// Returns the distance from the top of the frames to the first queue and the first level.
fn head(context: &Context<'_>, metrics: Metrics) -> f64 {
    hosts::head(context, metrics) + levels::topic_height(context, metrics)
}

fn frame_height(context: &Context<'_>, metrics: Metrics) -> f64 {
    head(context, metrics) + metrics.pad()
}

/// Returns the height that the column needs for some delay levels. The slaves lie below their frame.
fn height_with_levels(context: &Context<'_>, metrics: Metrics, count: usize) -> f64 {
    let has_slaves = !context.scene.slaves.is_empty();
    let slaves_h = if has_slaves { metrics.strip_height() + metrics.gap() } else { 0.0 };
    frame_height(context, metrics) + metrics.levels_height(count) + slaves_h
}

/// Returns the height of the table of delay levels with some rows.
fn ruler_height(metrics: Metrics, rows: usize) -> f64 {
    metrics.text_pad() + metrics.line() + rows as f64 * ruler::row_height(metrics) + metrics.pad()
}

/// Returns the number of rows that a lesson plans for its table in a band.
fn planned_rows(context: &Context<'_>, metrics: Metrics, band: Rect) -> usize {
    let usual_rows = ruler::usual_rows(metrics, band.w - 2.0 * metrics.pad());
    if context.cue.is_first_screen() { 1 } else { usual_rows }
}

/// Returns the height that the column needs for the levels that are in use at the same time.
fn planned_levels_height(context: &Context<'_>, metrics: Metrics) -> f64 {
    let scene = context.scene;
    let count = scene.extent.shelves.max(usize::from(!scene.shelves.is_empty()));
    height_with_levels(context, metrics, count)
}

fn has_room_above_levels(
    context: &Context<'_>,
    metrics: Metrics,
    columns: &Columns,
    rows: usize,
) -> bool {
    let table_h = ruler_height(metrics, rows) + metrics.gap();
    planned_levels_height(context, metrics) + table_h <= columns.broker.h
}

/// Returns the extent of a lesson's table: across the broker, unless the levels need all its height.
fn table_band(context: &Context<'_>, metrics: Metrics, columns: &Columns) -> Rect {
    let whole = columns.broker.inner(metrics.pad(), 0.0);
    let has_room =
        has_room_above_levels(context, metrics, columns, planned_rows(context, metrics, whole));
    if has_room { whole } else { full_width(metrics, columns) }
}

/// Returns the height that the whole run needs.
pub(super) fn height(
    context: &Context<'_>,
    metrics: Metrics,
    columns: &Columns,
    need: Need,
) -> f64 {
    let scene = context.scene;
    let extent = scene.extent;
    let is_lesson = context.cue.is_lesson;

    let queue_h = metrics.strip_height() + context.below_tokens(metrics, need);
    let mut parts = vec![queue_h; extent.used_queues];
    if !is_lesson || need == Need::Whole && extent.empty_queues <= MAX_UNUSED {
        parts.extend(vec![metrics.slim_height(); extent.empty_queues]);
    } else if extent.empty_queues > 0 {
        parts.push(metrics.line());
    }

    if has_ruler(context) && is_lesson && need == Need::Whole {
        let rows = planned_rows(context, metrics, table_band(context, metrics, columns));
        parts.push(ruler_height(metrics, rows));
    }
    if !lower_shelves(context).is_empty() {
        parts.push(metrics.strip_height());
    }

    let queues_h = parts.iter().map(|h| h + metrics.gap()).sum::<f64>() - metrics.gap();
    (frame_height(context, metrics) + queues_h).max(planned_levels_height(context, metrics))
}

/// The height that is still free.
struct Spare(f64);

impl Spare {
    /// Takes a height if all of it is free.
    fn take(&mut self, h: f64) -> bool {
        let is_free = h <= self.0;
        if is_free {
            self.0 -= h;
        }
        is_free
    }

    /// Takes as much of a height as is free for each of some parts.
    fn share(&mut self, h: f64, parts: usize) -> f64 {
        let each = h.min(self.0 / parts.max(1) as f64).max(0.0).floor();
        self.0 -= each * parts as f64;
        each
    }
}

/// The parts of the column that have room, and their heights.
struct Contents {
    queues: Vec<usize>,
    has_lower: bool,
    below_tokens: f64,
    ruler_rows: usize,
    spare: Spare,
}

fn queue_height(metrics: Metrics, queue: &QueueRow, below_tokens: f64) -> f64 {
    if queue.is_used() { metrics.strip_height() + below_tokens } else { metrics.slim_height() }
}

impl Contents {
    /// Gives the queues and the shelves their least heights, by rank. The queues that stay empty get only
    /// what the others leave.
    fn least(context: &Context<'_>, metrics: Metrics, columns: &Columns) -> Self {
        let scene = context.scene;
        let column_h = columns.broker.h;
        let gap = metrics.gap();
        let room = column_h - frame_height(context, metrics) + gap;
        let below_tokens = context.below_tokens(metrics, Need::Least);

        let empty_h = scene.extent.empty_queues as f64 * (metrics.slim_height() + gap);
        let has_empty = !context.cue.is_lesson
            || scene.extent.empty_queues <= MAX_UNUSED
            || scene.extent.used_queues == 0
            || height(context, metrics, columns, Need::Whole) - metrics.line() - gap + empty_h
                <= column_h;
        let queue = |queue: &QueueRow| {
            let is_counted = !has_empty && queue.rank >= UNUSED;
            (
                queue.rank,
                if is_counted {
                    f64::INFINITY
                } else {
                    queue_height(metrics, queue, below_tokens) + gap
                },
            )
        };
        let mut items: Vec<_> = scene.queues.iter().map(queue).collect();

        // The most relevant queue comes before any shelf.
        for index in strongest(scene.queues.iter().map(|queue| queue.rank), 1) {
            items[index].0 = 0;
        }
        let lower = lower_shelves(context).iter().map(|shelf| shelf.rank.clamp(1, IN_USE)).min();
        items.extend(lower.map(|rank| (rank, metrics.strip_height() + gap)));

        let count_h = metrics.line() + gap;
        let mut queues = choose(&items, room, count_h);
        let used: f64 = queues.iter().map(|index| items[*index].1).sum();
        let has_lower = queues.pop_if(|last| *last == scene.queues.len()).is_some();

        let spare = room - used - if queues.len() < scene.queues.len() { count_h } else { 0.0 };
        Self { queues, has_lower, below_tokens, ruler_rows: 0, spare: Spare(spare) }
    }

    /// Adds the words below the tokens and the table of delay levels, as far as they have room.
    fn grow(&mut self, context: &Context<'_>, metrics: Metrics, columns: &Columns) {
        let scene = context.scene;
        let most_rows = if context.cue.is_lesson && has_ruler(context) {
            let band = table_band(context, metrics, columns);
            let all = ruler::rows(metrics, &scene.ruler, band.w - 2.0 * metrics.pad());
            let is_beside_levels = band.x >= columns.queues.x;
            let fits = |rows: &usize| {
                is_beside_levels || has_room_above_levels(context, metrics, columns, *rows)
            };
            (1..=all).rfind(fits).unwrap_or(0)
        } else {
            0
        };
        self.add_ruler_rows(metrics, most_rows.min(1));

        let used = self.queues.iter().filter(|index| scene.queues[**index].is_used()).count();
        for below in [context.labels_height(metrics), context.below_tokens(metrics, Need::Whole)] {
            if below > self.below_tokens
                && self.spare.take(used as f64 * (below - self.below_tokens))
            {
                self.below_tokens = below;
            }
        }
        self.add_ruler_rows(metrics, most_rows);
    }

    fn add_ruler_rows(&mut self, metrics: Metrics, most: usize) {
        let first_h = ruler_height(metrics, 1) + metrics.gap();
        while self.ruler_rows < most
            && self.spare.take(if self.ruler_rows == 0 {
                first_h
            } else {
                ruler::row_height(metrics)
            })
        {
            self.ruler_rows += 1;
        }
    }
}

impl Stack {
    pub(super) fn of(
        context: &Context<'_>,
        metrics: Metrics,
        columns: &Columns,
        alignment: &Alignment,
    ) -> Self {
        let scene = context.scene;
        let gap = metrics.gap();
        let mut contents = Contents::least(context, metrics, columns);
        contents.grow(context, metrics, columns);
        let Contents { queues, has_lower, below_tokens, ruler_rows, mut spare } = contents;

        let table = table_band(context, metrics, columns);
        let is_above_levels = ruler_rows > 0 && table.x < columns.queues.x;
        let above_levels =
            if is_above_levels { ruler_height(metrics, ruler_rows) + gap } else { 0.0 };

        let room = columns.broker.h - above_levels - height_with_levels(context, metrics, 0);
        let shown_levels = levels::shown(context, metrics, room);
        let mut levels_h = above_levels + height_with_levels(context, metrics, shown_levels.len());

        let line_h = ruler::line_height(metrics) + gap;
        let has_ruler_line = has_ruler(context)
            && !context.cue.is_lesson
            && levels_h + line_h <= columns.broker.h
            && spare.take(line_h);
        levels_h += if has_ruler_line { line_h } else { 0.0 };

        // The first queue is level with the first delay level, or else with its consumer.
        let head = head(context, metrics);
        let own_line = head + metrics.head() + metrics.token.1 / 2.0;
        let (wanted_line, wanted_h) = if shown_levels.is_empty() {
            (alignment.first_line, alignment.height)
        } else {
            (0.0, 0.0)
        };
        let mut lead = spare.share(wanted_line - own_line, 1);

        let is_used = |index: &usize| scene.queues[*index].is_used();
        let stretches = queues.array_windows().filter(|[a, b]| is_used(a) && is_used(b)).count();
        let stretch =
            spare.share(alignment.pitch - metrics.strip_height() - below_tokens - gap, stretches);

        let has_hint = context.message_hints().next().is_some() && spare.take(metrics.line() + gap);
        let margin = spare.share((wanted_h - (columns.broker.h - spare.0)) / 2.0, 2);
        lead += margin;
        let beside_levels = spare.share((levels_h - (columns.broker.h - spare.0)).ceil(), 1);

        // The playground's controls stay at the top.
        let mut rest = columns.broker;
        if context.cue.playground.is_none() {
            let empty = queues.iter().take_while(|index| !is_used(index)).count();
            let latest =
                alignment.latest_line - own_line - empty as f64 * (metrics.slim_height() + gap);
            rest.take_top((spare.0 / 2.0).min(latest).max(0.0).floor());
        }
        let top = rest.y;
        rest.take_top(head + lead);
        let mut next =
            |column: Rect, h: f64, space: f64| Rect { y: rest.take_top(h + space).y, h, ..column };

        let mut ruler =
            (ruler_rows > 0).then(|| next(table, ruler_height(metrics, ruler_rows), gap));

        let mut placed = Vec::new();
        for (position, index) in queues.iter().enumerate() {
            let is_stretched = is_used(index) && queues.get(position + 1).is_some_and(is_used);
            let h = queue_height(metrics, &scene.queues[*index], below_tokens);
            placed.push((
                *index,
                next(columns.queues, h, if is_stretched { gap + stretch } else { gap }),
            ));
        }
        let count =
            (queues.len() < scene.queues.len()).then(|| next(columns.queues, metrics.line(), gap));

        // A slave is a broker of its own, and so lies below its master's frame.
        let has_slaves = has_lower && !scene.slaves.is_empty();
        let mut lower =
            (has_lower && !has_slaves).then(|| next(columns.queues, metrics.strip_height(), gap));
        let hint = has_hint.then(|| next(columns.queues, metrics.line(), gap));
        next(table, 0.0, beside_levels);
        if has_ruler_line {
            // The wires to the consumers may pass below the locks.
            let line = columns.levels.union(&columns.queues);
            ruler = Some(next(line, ruler::line_height(metrics), gap));
        }
        let bottom = next(table, 0.0, margin + metrics.pad()).y - gap + margin + metrics.pad();
        if has_slaves {
            lower = Some(next(columns.queues, metrics.strip_height(), 0.0));
        }

        let zone = Rect { y: top, h: bottom - top, ..columns.broker };
        let levels_y = top + hosts::head(context, metrics) + above_levels;
        let levels = (shown_levels, columns.levels.below(levels_y));
        Self { zone, queues: placed, ruler, levels, count, hint, lower }
    }

    /// Returns the height of the middle of a queue's tokens, unless it has none.
    pub(super) fn line(
        &self,
        context: &Context<'_>,
        metrics: Metrics,
        index: usize,
    ) -> Option<f64> {
        let (_, rect) = self.queues.iter().find(|(own, _)| *own == index)?;
        context.scene.queues[index].is_used().then(|| metrics.token_band(*rect).middle())
    }

    /// Draws everything but the locks.
    pub(super) fn draw(&self, context: &Context<'_>, picture: &mut Picture, routing_w: f64) {
        let Context { scene, cue, .. } = *context;
        hosts::draw(context, picture, self.zone, routing_w);

        if cue.parts.delay_levels {
            if let Some(rect) = self.ruler {
                draw_ruler(context, picture, rect);
            }
            levels::draw(context, picture, &self.levels.0, self.levels.1);
        }
        for (index, rect) in &self.queues {
            context.queue(picture, &scene.queues[*index], *rect);
        }
        if let Some(band) = self.lower {
            draw_shelves(context, picture, &lower_shelves(context), band);
        }

        picture.start_decoration();
        if let Some(line) = self.count {
            let hidden = scene.queues.len() - self.queues.len();
            let shown =
                self.queues.iter().filter(|(index, _)| scene.queues[*index].is_used()).count();
            let label = if shown < scene.queues.iter().filter(|queue| queue.is_used()).count() {
                context.text.more_queues(hidden)
            } else {
                context.text.empty_queues(hidden)
            };
            picture.count(line, hidden, label);
        }
        if let Some(line) = self.hint {
            context.message_hint(picture, line);
        }
    }
}

/// Draws the most relevant shelves side by side.
fn draw_shelves(context: &Context<'_>, picture: &mut Picture, all: &[&Shelf], band: Rect) {
    let metrics = picture.metrics;
    let count = ((band.w + metrics.gap()) / (metrics.shelf_width() + metrics.gap())) as usize;
    let shown = strongest(all.iter().map(|shelf| shelf.rank), count);

    let shows_dead_letters = context.cue.parts.dead_letters || !context.cue.is_lesson;
    for (index, rect) in shown.iter().zip(band.columns(shown.len(), metrics.gap())) {
        if all[*index].kind != ShelfKind::Dead || shows_dead_letters {
            context.shelf(picture, all[*index], rect);
        }
    }
}

fn draw_ruler(context: &Context<'_>, picture: &mut Picture, card: Rect) {
    let metrics = picture.metrics;
    let labels = context.labels;
    picture.start_decoration();
    if !context.cue.is_lesson {
        return ruler::draw(picture, &context.scene.ruler, card);
    }

    picture.add(Shape::Panel("zone is-table", metrics.pad()), card);
    let title = metrics.title_line(card);
    let mut table = card.below(title.bottom() + 4.0).inner(metrics.pad(), 0.0);
    let mut names = vec![labels.delay_levels().into()];
    if context.cue.is_first_screen() {
        let rest = Rect { h: 2.0 * metrics.line(), ..table.take_right(metrics.line()) };
        picture.label(rest, Style::Note, Align::End, "…");
    } else {
        names.insert(0, labels.joined(labels.delay_levels(), levels::SCHEDULE_TOPIC).into());
    }

    picture.text(title, Style::Strong, Align::Start, &names);
    ruler::draw(picture, &context.scene.ruler, table);
}
