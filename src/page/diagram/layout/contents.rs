//! The panels and the messages of nodes, which are the same in tiles and in rows.

use lockstep_sim::base::ids::{ClientId, MessageQueue};
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;

use super::panel::ringed;
use super::strip::Cell;
use super::{Align, Anchor, Area as _, Context, Glyph, Picture, Shape, Style, strip};
use crate::diagram::geometry::Rect;
use crate::diagram::scene::inside::InsideText;
use crate::diagram::scene::{
    Consumer, Lock, Producer, QueueRow, Row, Shelf, ShelfKind, Sign, Status, Task, Tone, Words,
};

impl Context<'_> {
    pub(super) fn producer_panel(&self, picture: &mut Picture, producer: &Producer, rect: Rect) {
        self.panel(picture, "card", rect, Some(Subject::Producer(producer.id)), producer.rank);
        picture.anchor(Anchor::Producer(producer.id), rect);
        picture.mark_fault(&producer.status, rect);
    }

    /// Draws the messages of a queue, and its offsets.
    pub(super) fn stored_messages(
        &self,
        picture: &mut Picture,
        queue: &QueueRow,
        cells: &[Cell<'_>],
    ) {
        let deleted = &cells[..cells.partition_point(|cell| cell.position < queue.strip.deleted)];
        if let Some(stretch) = extent(deleted) {
            picture.add(Shape::Panel("deleted", stretch.h * 0.17), stretch);

            // The word stays clear of the markers of offsets.
            let is_marked =
                |offset| [Some(queue.next), queue.committed, queue.reset].contains(&Some(offset));
            let parts = deleted.chunk_by(|_, next| !is_marked(next.position));
            let place = parts.max_by_key(|part| part.len()).and_then(extent).unwrap_or(stretch);
            let words = [self.text.slot_deleted().into(), "×".into()];
            picture.text(place, Style::Note, Align::Middle, &words);
        }

        strip::draw(picture, self.cue, &queue.strip, cells);
        for Cell { position, rect, chip } in cells {
            picture.anchor(Anchor::Slot(queue.queue, *position), *rect);
            if let Some(chip) = chip {
                picture.anchor(Anchor::Stored(chip.name.msg), *rect);
            }
        }
        self.offsets(picture, queue, cells);
    }

    pub(super) fn lock_ring(
        &self,
        picture: &mut Picture,
        queue: MessageQueue,
        lock: &Lock,
        ring: Rect,
    ) {
        picture.subject = Some(Subject::Lock(queue));
        picture.anchor(Anchor::Lock(queue, lock.group), ring);
        let glyph = match lock.lease {
            _ if lock.is_order_block => Glyph::Clock,
            Some((_, end_ms)) if end_ms >= self.scene.now_ms => Glyph::Locked,
            _ => Glyph::Unlocked,
        };
        ringed(picture, ring, lock.lease, glyph);
    }

    pub(super) fn shelf_panel(&self, picture: &mut Picture, shelf: &Shelf, rect: Rect) {
        let subject = match shelf.kind {
            ShelfKind::Delay(level) => Some(Subject::Level(level)),
            _ => None,
        };
        self.panel(picture, "card", rect, subject, shelf.rank);
        picture.anchor(Anchor::Shelf(shelf.kind), rect);

        if let ShelfKind::Slave(id) = shelf.kind {
            picture.add(Shape::Host(ActionTarget::Broker(id), "host-line"), rect);
            picture.anchor(Anchor::Host(ActionTarget::Broker(id)), rect);
            picture.mark_fault(&shelf.status, rect);
        }
    }

    pub(super) fn shelved_messages(&self, picture: &mut Picture, shelf: &Shelf, band: Rect) {
        let cells = strip::window(picture, &shelf.strip, band, strip::ONE_LINE);
        if shelf.master.is_some() {
            for cell in cells.iter().filter(|cell| cell.position >= shelf.strip.len) {
                picture.add(Shape::Panel("vacancy", cell.rect.h * 0.17), cell.rect);
            }
        }
        strip::draw(picture, self.cue, &shelf.strip, &cells);
        // Callouts and tokens in motion refer to the master's copy.
        let cells = cells.iter().filter(|_| !matches!(shelf.kind, ShelfKind::Slave(_)));
        for (chip, rect) in cells.filter_map(|cell| Some((cell.chip?, cell.rect))) {
            // A message in another group's shelf is still located in its queue.
            if shelf.is_of_other_group && picture.at(&Anchor::Stored(chip.name.msg)).is_some() {
                continue;
            }
            let anchor = if shelf.is_of_other_group { Anchor::Stored } else { Anchor::Shelved };
            picture.anchor(anchor(chip.name.msg), rect);
        }
    }

    pub(super) fn consumer_panel(&self, picture: &mut Picture, consumer: &Consumer, rect: Rect) {
        let class = match consumer.id {
            None => "zone is-absent",
            Some(_) if consumer.has_crashed => "zone is-consumer is-crashed",
            Some(_) if consumer.has_ended => "zone is-ended",
            Some(_) => "zone is-consumer",
        };
        self.panel(picture, class, rect, consumer.id.map(Subject::Client), consumer.rank);
        picture.is_dim |= consumer.id.is_none();
        consumer.ids.iter().for_each(|id| picture.anchor(Anchor::Consumer(*id), rect));
        picture.mark_fault(&consumer.status, rect);

        if let Some(id) = consumer.id {
            for broker in &consumer.unreachable {
                picture.anchor(Anchor::Cache(id, *broker), rect);
            }
            for chip in consumer.caches.iter().flat_map(|cache| &cache.chips) {
                picture.anchor(Anchor::Pulled(id, chip.name.msg), rect);
            }
        }
    }

    /// Counts the messages that wait in a consumer's caches, where those have no row.
    pub(super) fn cached_count(&self, consumer: &Consumer) -> Option<Status> {
        let count: usize = consumer.caches.iter().map(|cache| cache.len).sum();
        (count > 0).then(|| Status::new(Tone::Quiet, [InsideText(self.text.0).cached(count)]))
    }

    /// Draws the note of a task, behind the ring of its wait for a retry if both fit.
    pub(super) fn task_note(picture: &mut Picture, task: &Task, mut line: Rect, align: Align) {
        let side = picture.metrics.line();
        let ring_w = side + picture.metrics.gap() / 2.0;
        let fits =
            |words: &Words| ring_w + picture.metrics.measure(Style::Strong, &words.text) <= line.w;
        if task.pause.is_some() && task.note.words.iter().all(fits) {
            picture.add(Shape::Ring(task.pause), Rect { w: side, ..line }.centred(side, side));
            line.take_left(ring_w);
        }
        picture.status(line, align, &task.note);
    }

    /// Draws the message of a task, or the sign of what it waits for.
    pub(super) fn sign(&self, picture: &mut Picture, id: ClientId, sign: &Sign, rect: Rect) {
        let h = rect.h;
        match sign {
            Sign::Vacant => picture.add(Shape::Panel("vacancy", h * 0.17), rect),
            Sign::Message(chip) => {
                strip::token(picture, self.cue, chip, rect);
                picture.anchor(Anchor::Held(id, chip.name.msg), rect);
            }
            Sign::Waiting => {
                picture.add(
                    Shape::Glyph(Glyph::Hourglass, Tone::Waiting),
                    rect.centred(h / 2.0, h / 2.0),
                );
            }
        }
    }

    pub(super) fn processed_messages(&self, picture: &mut Picture, row: &Row, cells: &[Cell<'_>]) {
        for cell in cells {
            match cell.chip {
                Some(chip) => {
                    picture.anchor(Anchor::Processed(row.group, chip.name.msg), cell.rect)
                }
                None => picture.add(Shape::Panel("vacancy", cell.rect.h * 0.17), cell.rect),
            }
        }
        strip::draw(picture, self.cue, &row.strip, cells);
    }
}

fn extent(cells: &[Cell<'_>]) -> Option<Rect> {
    Some(cells.first()?.rect.union(&cells.last()?.rect))
}
