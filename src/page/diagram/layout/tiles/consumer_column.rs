//! The column of the consumers in a wide diagram. Each slot is level with its queue where that is possible.
//!
//! In a lesson, each consumer has one place and one size for the whole run. Elsewhere, they share the
//! column according to their present work.

use lockstep_sim::base::compact_sort::CompactSort as _;

use super::consumer_form::{CacheRows, Form, Tile};
use super::plan::Need;
use crate::diagram::geometry::Rect;
use crate::diagram::layout::boxes::{Aligned, align, choose};
use crate::diagram::layout::{Area as _, Context, Metrics};
use crate::diagram::scene::{Consumer, QueueRow};

/// The weights with which a slot claims the height of its queue.
const HOLDER: f64 = 10_000.0;
const RUNNING: f64 = 100.0;
const ABSENT: f64 = 1.0;

/// Returns the height that the whole run needs.
pub(super) fn height(context: &Context<'_>, metrics: Metrics, need: Need) -> f64 {
    let scene = context.scene;
    let work = scene.extent.work;
    let gap = metrics.gap();

    let tile_h = context.consumer_head(metrics) + metrics.slot_height() + metrics.pad();
    let idle = scene.extent.consumers.saturating_sub(work.consumers);
    let least = work.consumers as f64 * (tile_h + gap)
        + idle as f64 * (context.slim_consumer_height(metrics) + gap)
        - gap;
    if need == Need::Least {
        return least;
    }

    let further_slots = work.slots.saturating_sub(work.consumers);
    let offsets = scene.consumers.iter().filter(|consumer| consumer.has_offset_line).count();
    least
        + further_slots as f64 * (metrics.slot_height() + metrics.between_slots(true))
        + work.cache_rows as f64 * metrics.cache_height()
        + (work.shared_slots + offsets.min(work.consumers)) as f64 * metrics.label_height()
}

/// Returns the distance between the slots of two queues.
pub(super) fn pitch(context: &Context<'_>, metrics: Metrics) -> f64 {
    let extent = context.scene.extent;
    let cache_h = if extent.work.cache_rows > 0 { metrics.cache_height() } else { 0.0 };
    let space = if extent.work.consumers > 1 {
        metrics.pad() + metrics.gap() + context.consumer_head(metrics)
    } else {
        metrics.between_slots(true)
    };
    metrics.slot_height() + cache_h + space
}

/// Some tiles while they grow.
struct Growth<'a, 'b> {
    context: &'b Context<'a>,
    metrics: Metrics,
    /// The slots that fit side by side.
    per_line: usize,
    tiles: Vec<Tile<'a>>,
    /// Their indices, in the order in which they get height.
    order: Vec<usize>,
    spare: f64,
}

fn has_calls(consumer: &Consumer) -> bool {
    !consumer.has_queue_tasks && consumer.final_tasks > 1
}

impl<'a, 'b> Growth<'a, 'b> {
    fn new(
        context: &'b Context<'a>,
        metrics: Metrics,
        consumers: &[&'a Consumer],
        area: Rect,
    ) -> Self {
        let pitch = context.slim_consumer_height(metrics) + metrics.gap();
        Self {
            context,
            metrics,
            per_line: metrics.capacity(area.w),
            tiles: consumers.iter().map(|consumer| Tile::new(consumer, Form::SLIM)).collect(),
            order: (0..consumers.len()).collect(),
            spare: area.h + metrics.gap() - consumers.len() as f64 * pitch,
        }
    }

    /// Offers each tile a larger form, and returns whether one had room for it.
    fn offer(&mut self, larger: impl Fn(&Consumer, Form) -> Option<Form>) -> bool {
        let mut has_grown = false;
        for index in &self.order {
            let tile = &mut self.tiles[*index];
            let Some(form) = larger(tile.consumer, tile.form) else { continue };

            let grown = Tile::new(tile.consumer, form);
            let more =
                grown.height(self.context, self.metrics) - tile.height(self.context, self.metrics);
            if more <= self.spare + 0.5 {
                self.spare -= more;
                *tile = grown;
                has_grown = true;
            }
        }
        has_grown
    }

    /// Offers the tiles their first slots and a line for each of their queues, for some number of tasks.
    fn offer_slots(&mut self, tasks: fn(&Consumer) -> usize) {
        let per_line = self.per_line;
        self.offer(|consumer, form| (tasks(consumer) > 0).then(|| form.with_another_line()));
        self.offer(|consumer, form| {
            (form.lines > 0 && has_calls(consumer)).then_some(Form { per_line, ..form })
        });
        while self.offer(|consumer, form| {
            let lacks_slot = form.lines > 0 && form.lines < tasks(consumer);
            (lacks_slot && consumer.has_queue_tasks).then(|| form.with_another_line())
        }) {}
    }

    /// Offers the room for later work. Calls get a line each if all of them can, and otherwise as many
    /// shared lines as fit.
    fn offer_reserves(&mut self) {
        self.offer(|consumer, form| {
            consumer.has_cache_row.then_some(Form { cache_rows: CacheRows::All, ..form })
        });
        self.offer(|consumer, form| {
            consumer.has_offset_line.then_some(Form { has_offset: true, ..form })
        });

        self.offer(|consumer, form| {
            let own_lines = Form { lines: consumer.final_tasks, per_line: 1, ..form };
            (form.lines > 0 && has_calls(consumer)).then_some(own_lines)
        });
        while self.offer(|consumer, form| {
            let lacks_slot = form.lines > 0 && form.lines * form.per_line < consumer.final_tasks;
            (lacks_slot && has_calls(consumer)).then(|| form.with_another_line())
        }) {}
    }

    /// Returns the tiles that the whole run needs, as far as they have room.
    fn for_whole_run(mut self) -> Vec<Tile<'a>> {
        self.offer_slots(|consumer| consumer.final_tasks);
        self.offer(|consumer, form| {
            consumer.has_cache_row.then_some(Form { cache_rows: CacheRows::Last, ..form })
        });
        self.offer_reserves();
        self.tiles
    }

    /// Returns the tiles of the present work. The most relevant consumer gets its height first.
    fn for_present(mut self) -> Vec<Tile<'a>> {
        let is_lesson = self.context.cue.is_lesson;
        self.order.order_by_key(|index| (self.tiles[*index].consumer.rank, *index));

        self.offer_slots(|consumer| consumer.tasks.len());
        self.offer(|consumer, form| {
            consumer.local_offset.is_some().then_some(Form { has_offset: true, ..form })
        });
        self.offer(|_, form| Some(Form { cache_rows: CacheRows::Filled, ..form }));

        self.offer(|consumer, form| {
            let keeps_slot = consumer.final_tasks > 0 && (is_lesson || !consumer.has_no_queue);
            (form.lines == 0 && consumer.tasks.is_empty() && keeps_slot)
                .then(|| form.with_another_line())
        });
        self.offer_reserves();
        self.tiles
    }
}

/// The heights of the tokens of the queues, and the middle of all of them.
#[derive(Clone, Copy)]
pub(super) struct Levels<'a> {
    pub queues: &'a [(&'a QueueRow, f64)],
    pub middle: f64,
}

impl Levels<'_> {
    /// Returns the height at which a line would be level with its queues, and the weight of that claim.
    fn present_claim(self, tile: &Tile<'_>, line: usize) -> (f64, f64) {
        let consumer = tile.consumer;
        let task = tile.lines.get(line).and_then(|line| line.tasks.first());
        let queue = task.and_then(|index| consumer.tasks[*index].queue());
        let queue = queue.filter(|_| consumer.has_queue_tasks);

        let is_own = |(row, _): &&(&QueueRow, f64)| {
            queue.map_or(consumer.holds(row), |own| own == row.queue)
        };
        let own: Vec<&(&QueueRow, f64)> = self.queues.iter().filter(is_own).collect();
        if own.is_empty() {
            let is_running = consumer.id.is_some() && !tile.lines.is_empty();
            return (self.middle, if is_running { RUNNING } else { ABSENT });
        }

        let y = own.iter().map(|(_, y)| y).sum::<f64>() / own.len() as f64;
        (y, if consumer.holds(own[0].0) { HOLDER } else { RUNNING })
    }

    /// Returns the claim of a line for the whole run, if the queues are divided evenly and in order.
    /// `member` is the position of its consumer among `members`.
    fn lasting_claim(
        self,
        tile: &Tile<'_>,
        line: usize,
        member: usize,
        members: usize,
    ) -> (f64, f64) {
        let count = self.queues.len();
        let first = (member * count).div_ceil(members).max(member);
        let last = ((member + 1) * count).div_ceil(members).max(member + 1) - 1;
        if first >= count {
            return (self.middle, ABSENT);
        }

        let level = |index: usize| self.queues[index.min(last)].1;
        if tile.consumer.has_queue_tasks && tile.lines.len() > 1 {
            (level(first + line), if first + line <= last { HOLDER } else { ABSENT })
        } else {
            (level(first).midpoint(level(last)), HOLDER)
        }
    }
}

/// Gives tiles and their lines their places in an area. `claim` takes the index of a tile, the tile and
/// the index of a line.
fn arrange(
    context: &Context<'_>,
    metrics: Metrics,
    tiles: &mut [Tile<'_>],
    area: Rect,
    claim: &dyn Fn(usize, &Tile<'_>, usize) -> (f64, f64),
) {
    let gap = metrics.gap();
    let mut parts = Vec::new();
    for (index, tile) in tiles.iter().enumerate() {
        for (line, (above, below)) in tile.extents(context, metrics).into_iter().enumerate() {
            let (wanted_y, weight) = claim(index, tile, line);
            let is_last = line + 1 >= tile.lines.len();
            parts.push(Aligned {
                above,
                below: below + if is_last { gap } else { 0.0 },
                wanted_y,
                weight,
            });
        }
    }

    let mut placed = align(Rect { h: area.h + gap, ..area }, &parts).into_iter().zip(parts);
    for tile in tiles {
        let own: Vec<(f64, Aligned)> = placed.by_ref().take(tile.lines.len().max(1)).collect();
        let (first_y, first) = own[0];
        let (last_y, last) = own[own.len() - 1];
        let top = first_y - first.above;
        tile.rect = Rect { y: top, h: last_y + last.below - gap - top, ..area };

        for (line, (y, _)) in tile.lines.iter_mut().zip(own) {
            line.y = y;
        }
    }
}

/// Returns the consumers that have room. One at work is counted rather than drawn without its message.
fn shown<'a>(context: &Context<'a>, metrics: Metrics, column_h: f64) -> Vec<&'a Consumer> {
    let all = &context.scene.consumers;
    let is_crowded = height(context, metrics, Need::Least) > column_h;
    let item = |consumer: &Consumer| {
        let lines = usize::from(is_crowded && !consumer.tasks.is_empty());
        let least = Tile::new(consumer, Form { lines, ..Form::SLIM });
        (consumer.rank, least.height(context, metrics) + metrics.gap())
    };

    let items: Vec<_> = all.iter().map(item).collect();
    let chosen = choose(&items, column_h + metrics.gap(), metrics.line());
    chosen.into_iter().map(|index| &all[index]).collect()
}

/// Places the consumers that have room, and leaves a line at the bottom for the number of the others.
pub(super) fn place<'a>(
    context: &Context<'a>,
    metrics: Metrics,
    mut column: Rect,
    levels: Levels<'_>,
) -> Vec<Tile<'a>> {
    let shown = shown(context, metrics, column.h);
    if shown.len() < context.scene.consumers.len() {
        column.take_bottom(metrics.line());
    }

    let present = |consumers: &[&'a Consumer], area: Rect| {
        let mut tiles = Growth::new(context, metrics, consumers, area).for_present();
        arrange(context, metrics, &mut tiles, area, &|_, tile, line| {
            levels.present_claim(tile, line)
        });
        tiles
    };

    let mut places = Growth::new(context, metrics, &shown, column).for_whole_run();
    let has_slot = |tile: &Tile<'_>| tile.consumer.final_tasks == 0 || !tile.lines.is_empty();
    if !context.cue.is_lesson || !places.iter().all(has_slot) {
        return present(&shown, column);
    }

    let has_groups = context.scene.extent.readers > 1;
    arrange(context, metrics, &mut places, column, &|index, tile, line| {
        if has_groups {
            (levels.middle, RUNNING)
        } else {
            levels.lasting_claim(tile, line, index, shown.len())
        }
    });

    let fill = |place: &Tile<'a>| {
        let mut tile = present(&[place.consumer], place.rect).remove(0);
        tile.rect = place.rect;
        tile
    };
    places.iter().map(fill).collect()
}
