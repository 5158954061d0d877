//! A broker's table of locks, offsets and filters.

use crate::diagram::geometry::Rect;
use crate::diagram::layout::{Align, Anchor, Area as _, Context, Picture, Style};
use crate::diagram::scene::inside::TableRow;

/// Most rows that are drawn until the user opens the count of the others.
const MAX_ROWS: usize = 6;

#[derive(Clone, Copy)]
enum Column {
    Group,
    Queue,
    Filter,
    Lock,
    Committed,
}

impl Column {
    /// Returns its share of the width.
    fn weight(self) -> f64 {
        match self {
            Self::Group | Self::Queue | Self::Filter => 1.0,
            Self::Lock | Self::Committed => 1.25,
        }
    }
}

/// Draws the table from the top of an area, and returns its lower edge.
pub(super) fn draw(
    context: &Context<'_>,
    picture: &mut Picture,
    all: &[TableRow],
    mut area: Rect,
) -> f64 {
    let metrics = picture.metrics;
    let text = context.inside_text();
    let rows = if context.cue.expansions == 0 { &all[..all.len().min(MAX_ROWS)] } else { all };

    let mut columns = vec![(Column::Group, text.group()), (Column::Queue, text.queue())];
    if rows.iter().any(|row| !row.filter.is_empty()) {
        columns.push((Column::Filter, text.filter()));
    }
    if context.cue.parts.locks {
        let mut locks = context.scene.queues.iter().filter_map(|queue| queue.lock()).peekable();
        let is_pop = locks.peek().is_some() && locks.all(|lock| lock.is_order_block);
        columns.push((Column::Lock, if is_pop { text.blocked_by() } else { text.lock() }));
    }
    if context.cue.parts.offsets {
        columns.push((Column::Committed, text.committed_column()));
    }

    let card = area.take_top((rows.len() + 1) as f64 * metrics.title() + metrics.pad());
    picture.card(card);

    let mut rest = card.inner(metrics.pad(), metrics.pad() / 2.0);
    let unit = rest.w / columns.iter().map(|(column, _)| column.weight()).sum::<f64>();
    for (column, name) in columns {
        let mut cells = rest.take_left(unit * column.weight());
        cells.take_right(2.0);
        picture.label(cells.take_top(metrics.title()), Style::Strong, Align::Start, name);
        for row in rows {
            cell(context, picture, column, row, cells.take_top(metrics.title()));
        }
    }

    let hidden = all.len() - rows.len();
    if hidden > 0 {
        picture.count(area.take_top(metrics.least_target()), hidden, text.more_rows(hidden));
    }
    area.y
}

fn cell(
    context: &Context<'_>,
    picture: &mut Picture,
    column: Column,
    row: &TableRow,
    mut rect: Rect,
) {
    if matches!(column, Column::Lock) {
        picture.anchor(Anchor::Lock(row.queue, row.id), rect);
    }

    let none = context.inside_text().no_lock();
    let words = match (column, &row.lock, row.committed) {
        (Column::Group, ..) => vec![row.group.as_str().into()],
        (Column::Queue, ..) => row.names.clone(),
        (Column::Filter, ..) => vec![row.filter.as_str().into()],
        (Column::Lock, Some((owner, left)), _) => {
            picture.lead(&mut rect, Style::Strong, owner);
            left.words.clone()
        }
        (Column::Committed, _, Some(offset)) => vec![offset.to_string().into()],
        (Column::Lock | Column::Committed, ..) => vec![none.into()],
    };
    picture.text(rect, Style::Note, Align::Start, &words);
}
