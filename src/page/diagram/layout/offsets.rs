//! The markers of offsets between the tokens of a queue.

use super::strip::Cell;
use super::{Anchor, Area as _, Context, Detail, Metrics, Picture, Shape, Style};
use crate::diagram::geometry::Rect;
use crate::diagram::scene::QueueRow;
use crate::diagram::svg::Path;

const BAR_WIDTH: f64 = 2.0;
/// The length by which a marker reaches beyond the tokens.
const OVERHANG: f64 = 4.0;

impl Context<'_> {
    /// Draws the offsets that a lesson is about, or else the committed offset.
    pub(super) fn offsets(&self, picture: &mut Picture, queue: &QueueRow, cells: &[Cell<'_>]) {
        if queue.strip.len == 0 {
            return;
        }

        let metrics = picture.metrics;
        let has_status = self.cue.is_lesson || metrics.detail == Detail::Tiles;
        let shows_offsets = self.cue.parts.offsets && has_status;
        let is_brokers_view = queue.brokers_view.is_some();
        if self.cue.is_lesson && !shows_offsets && !is_brokers_view {
            return;
        }

        let mut markers = vec![(queue.reset, "marker is-alert")];
        if shows_offsets && queue.readers.len() <= 1 {
            markers.push(((queue.has_offset && !is_brokers_view).then_some(queue.next), "marker"));
            markers.push((queue.pull, "marker is-pull"));
        }

        for (offset, class) in markers.into_iter().rev() {
            if let Some(bar) = bar(metrics, cells, offset) {
                picture.add(Shape::Panel(class, BAR_WIDTH / 2.0), bar);
            }
        }

        // Of several consumer groups, the circles on the tokens show the commits.
        if let ([reader], true) = (&queue.readers[..], is_brokers_view || !shows_offsets)
            && let Some(bar) = bar(metrics, cells, reader.committed)
        {
            committed(picture, bar);
            picture.anchor(Anchor::Committed(queue.queue, reader.group), bar);
        }
    }

    /// Explains the marker of the committed offset at the start of a line, if that has room.
    pub(super) fn offset_legend(&self, picture: &mut Picture, line: &mut Rect) {
        let metrics = picture.metrics;
        let name = self.diagram.committed_offset();
        if metrics.px + OVERHANG + metrics.measure(Style::Note, name) <= line.w {
            committed(picture, line.take_left(metrics.px).centred(BAR_WIDTH, metrics.line()));
            line.take_left(OVERHANG);
            picture.lead(line, Style::Note, name);
        }
    }
}

/// Returns the place of an offset's marker, if the offset is within the drawn cells or just after them.
pub(super) fn bar(metrics: Metrics, cells: &[Cell<'_>], offset: Option<usize>) -> Option<Rect> {
    let offset = offset?;
    let cell = cells.iter().find(|cell| (cell.position..=cell.position + 1).contains(&offset))?;
    let left =
        if offset == cell.position { cell.rect.x - metrics.gap() } else { cell.rect.right() };

    let overhang = if metrics.detail == Detail::Strips { OVERHANG / 2.0 } else { OVERHANG };
    let between = Rect { x: left, w: metrics.gap(), ..cell.rect };
    Some(between.centred(BAR_WIDTH, between.h + 2.0 * overhang))
}

/// Draws the marker of a consumer's own offset at the start of a cell.
pub(super) fn local_marker(picture: &mut Picture, cell: Rect) {
    let bar = Rect { w: BAR_WIDTH, ..cell }.centred(BAR_WIDTH, picture.metrics.line());
    picture.add(Shape::Panel("marker", BAR_WIDTH / 2.0), bar);
}

/// Draws a thin bar on a triangular foot.
fn committed(picture: &mut Picture, bar: Rect) {
    let foot = OVERHANG;
    let path = Path::at(bar.centre().0 - 1.0, bar.y)
        .dh(2.0)
        .v(bar.bottom() - foot)
        .l(foot, foot + 1.0)
        .dh(-2.0 * (foot + 1.0))
        .l(foot, -foot - 1.0);
    picture.add(Shape::Path("marker is-committed", path.z()), bar);
}
