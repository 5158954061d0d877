//! The tile of a queue.

use lockstep_sim::world::subject::Subject;

use crate::diagram::geometry::Rect;
use crate::diagram::layout::strip::Cell;
use crate::diagram::layout::{
    strip, width, Align, Anchor, Area as _, Context, Item, Metrics, Picture, Shape, Style,
};
use crate::diagram::scene::{Chip, Lane, Status, Tone};
use crate::state::message::MessageState;

/// The width that a name such as "q0" adds to a dense tile.
const NAME_EM: f64 = 1.8;
/// The classes of the free slots, which fade so that a queue does not seem to have a capacity.
const FREE_SLOTS: [&str; 4] =
    ["free-slot", "free-slot is-second", "free-slot is-third", "free-slot is-last"];

impl Metrics {
    /// Height of a queue's panel, without the line below its tokens.
    pub(crate) fn lane_height(&self, lane: &Lane) -> f64 {
        if lane.is_used() {
            self.used_lane_height()
        } else {
            self.title() + self.gap()
        }
    }

    pub(super) fn used_lane_height(&self) -> f64 {
        let title_h = if self.is_dense { 0.0 } else { self.title() + self.gap() };
        title_h + self.token.1 + 2.0 * self.rail()
    }

    pub(super) fn lane_name_width(&self) -> f64 {
        NAME_EM * self.px
    }
}

impl Context<'_> {
    /// Returns the number of lines that a queue needs below its tokens: one for each of several consumer
    /// groups, or else one for its labels.
    pub(super) fn lines_below_tokens(&self, has_labels: bool) -> f64 {
        match self.scene.lanes.iter().map(|lane| lane.most_readers).max() {
            Some(readers @ 2..) => readers as f64,
            _ => f64::from(u8::from(has_labels)),
        }
    }

    pub(crate) fn lane(&self, picture: &mut Picture, lane: &Lane, rect: Rect) {
        let titled = Metrics { is_dense: false, ..picture.metrics };
        let is_slim = !lane.is_used();
        let has_room = is_slim || rect.h + 0.5 >= titled.lane_height(lane) + titled.line();
        let metrics = if has_room { titled } else { picture.metrics };
        let is_dense = metrics.is_dense;

        let is_marked = is_dense && lane.is_stalled;
        let class = if is_marked { "card is-stalled" } else { "card" };
        self.panel(picture, class, rect, Some(Subject::Queue(lane.queue)), lane.rank);
        picture.anchor(Anchor::Lane(lane.queue), rect);

        let free_lines = ((rect.h + 0.5 - metrics.lane_height(lane)) / metrics.line()).floor();
        let lines =
            if is_slim { 0.0 } else { free_lines.clamp(0.0, lane.most_readers.max(1) as f64) };
        let has_line = lines > 0.0;
        let content_h = metrics.lane_height(lane) + lines * metrics.line();
        let spare = (rect.h - content_h).max(0.0) / 3.0;
        let mut rest = rect.inner(0.0, if is_slim { spare * 1.5 } else { spare });
        if !is_dense {
            rest = rest.inner(0.0, metrics.gap() / 2.0);
            let title = rest.take_top(metrics.title()).inner(metrics.inset(), 0.0);
            Self::title(picture, title, &lane.title, &self.lane_status(lane));
        }

        let band = rest.take_bottom(lines * metrics.line());
        let below = Rect { h: band.h.min(metrics.line()), ..band };
        if is_dense {
            let room = Rect { x: rest.x + metrics.gap(), w: rest.w / 3.0, ..rest };
            let used = picture.text(room, Style::Strong, Align::Start, &lane.names);
            rest.take_left(metrics.lane_name_width().max(used + metrics.gap()));
        }

        let cells = strip::window(picture, &lane.strip, rest, strip::ONE_LINE);
        let free = &cells[cells.partition_point(|cell| cell.position < lane.strip.len)..];
        free_slots(picture, free);
        if let Some(first) = free.first().filter(|_| is_dense) {
            let level = if has_line { below } else { first.rect };
            let line =
                Rect { x: first.rect.x, w: rect.right() - metrics.inset() - first.rect.x, ..level };
            picture.optional_text(line, lane.status.tone.into(), Align::End, &lane.status.words);
        }

        let first_item = picture.items.len();
        self.stored_messages(picture, lane, &cells);
        if lane.brokers_view.is_none() {
            self.hand_on_retries(lane, &mut picture.items[first_item..]);
        }
        if lane.readers.len() > 1 {
            if lines >= lane.readers.len() as f64 {
                self.reader_lines(picture, lane, &cells, band);
            }
            return;
        }

        let has_offsets = self.cue.parts.offsets || lane.brokers_view.is_some();
        for Cell { position, rect, chip } in &cells {
            let line =
                Rect { x: rect.x, w: rect.w, ..below }.inner(-metrics.gap() / 2.0 + 1.0, 0.0);
            let words = match chip {
                _ if has_offsets && *position < lane.strip.len => {
                    vec![position.to_string().into()]
                }
                Some(Chip { is_offline: true, .. }) => vec![self.diagram.stored().into()],
                Some(chip) => {
                    // Neighbouring words must not run together.
                    let px = Style::Note.measuring_px(metrics.px);
                    let names = self.state_names(lane, chip);
                    let fitting =
                        names.iter().find(|name| width(name, px) + metrics.gap() <= line.w);
                    Vec::from_iter(fitting.or(names.last()).map(|name| (*name).into()))
                }
                None => continue,
            };
            // Small tokens have room for an offset, but not for the usual states.
            let word_w = width(self.stage.in_flight(), Style::Note.measuring_px(metrics.px));
            if has_line && (has_offsets || word_w <= line.w) {
                picture.text(line, Style::Note, Align::Middle, &words);
            }
        }
    }

    /// Leaves only the outline of a message that waits for its retry in a consumer.
    fn hand_on_retries(&self, lane: &Lane, items: &mut [Item]) {
        let members = self.scene.consumers.iter().filter(|one| Some(one.group) == lane.group);
        let paused = members.flat_map(|one| &one.tasks).filter(|task| task.pause.is_some());
        for held in paused.filter_map(|task| task.chip()) {
            for item in items.iter_mut() {
                match &mut item.shape {
                    Shape::Token(chip) if chip.name == held.name => {
                        chip.state = MessageState::HandedOn
                    }
                    _ => {}
                }
            }
        }
    }

    /// A queue that stays empty has no wire, so its status says which of several consumers has it.
    fn lane_status(&self, lane: &Lane) -> Status {
        let consumers = &self.scene.consumers;
        let mut status = lane.status.clone();
        if lane.is_used() || status.tone != Tone::Quiet || consumers.len() < 2 {
            return status;
        }

        let holder = consumers.iter().find(|consumer| consumer.holds(lane));
        if let (Some(holder), Some(state)) = (holder, lane.status.words.first()) {
            let owner = if !holder.has_ended {
                self.diagram.owned_by(&holder.name)
            } else if lane.lock().is_some_and(|lock| lock.owner.is_some()) {
                self.diagram.locked_by(&holder.name)
            } else {
                return status;
            };
            status.words.insert(0, self.stage.joined(&state.text, &owner).into());
        }
        status
    }

    /// Returns the names of a stored message's state, longest first.
    fn state_names(&self, lane: &Lane, chip: &Chip) -> Vec<&'static str> {
        match chip.state {
            // Until the broker revives the message, the projection extends its time by 1 ms.
            MessageState::Invisible { until_ms, .. } if until_ms <= self.scene.now_ms + 1 => {
                vec![self.text.lock_expired()]
            }
            MessageState::Ready if self.was_processed(lane, chip) => vec![self.diagram.to_repeat()],
            MessageState::Ready if lane.is_held_back => vec![self.text.queued()],
            state => self.diagram.state(state),
        }
    }

    /// Whether the Processed column has a message that its queue will deliver.
    fn was_processed(&self, lane: &Lane, chip: &Chip) -> bool {
        let rows = self.scene.rows.iter().filter(|row| Some(row.group) == lane.group);
        let mut processed = rows.flat_map(|row| &row.strip.chips).filter(|other| !other.is_gap());
        lane.has_offset && processed.any(|other| other.name.msg == chip.name.msg)
    }
}

/// Draws the positions behind the newest message. A click on them selects the queue below.
fn free_slots(picture: &mut Picture, cells: &[Cell<'_>]) {
    let queue = picture.subject.take();
    for (cell, class) in cells.iter().zip(FREE_SLOTS) {
        picture.add(Shape::Panel(class, cell.rect.h * 0.17), cell.rect);
    }
    picture.subject = queue;
}
