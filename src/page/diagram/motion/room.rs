//! The room that a picture makes for the tokens that travel over it.

use lockstep_view::itinerary::Station;

use super::{Animation, Cause, Drawing};
use crate::diagram::layout::{Anchor, Area as _, Item, Picture, Shape};

impl Drawing {
    /// Clears the places at which its tokens start and land. `after` is the picture on their arrival.
    /// Returns the tokens that have moved for that.
    pub(super) fn make_room(&mut self, after: &Picture) -> Vec<Item> {
        // A retry queue is drawn from its first message on, and has to be there before that arrives.
        let opens_queue = |animation: &Animation| {
            let Cause::Leg(leg) = animation.cause else { return false };
            let Station::Queue { queue, .. } = leg.to else { return false };
            self.at(Anchor::QueueRow(queue)).is_none()
                && after.at(&Anchor::QueueRow(queue)).is_some()
        };
        if self.animations.iter().any(opens_queue) {
            self.picture = after.clone();
            for token in self.animations.iter().filter_map(Animation::landed) {
                self.picture.items.retain(|item| {
                    item.message() != token.message() || item.rect.overlap(&token.rect) == 0.0
                });
            }
            return Vec::new();
        }

        let mut moved = Vec::new();
        for end in self.animations.iter().filter_map(Animation::landed) {
            moved.extend(slide_strip(&mut self.picture, &end, after));
        }
        self.clear_starts();
        moved
    }

    /// Lets the next message take the place of a token only once that has gone.
    pub(super) fn clear_starts(&mut self) {
        for animation in &self.animations {
            let Cause::Leg(leg) = animation.cause else { continue };
            let has_next = matches!(leg.from, Station::Consumer { .. } | Station::Delay(_));
            if let Some(start) = animation.left_at(0.0).filter(|_| has_next) {
                self.picture.items.retain(|item| !is_displaced(item, &start));
            }
        }
    }
}

/// Whether an item is another message in the place of a token.
fn is_displaced(item: &Item, token: &Item) -> bool {
    let label = token.rect.centred(token.rect.w / 2.0, token.rect.h / 2.0);
    item.message().is_some_and(|msg| Some(msg) != token.message())
        && item.rect.overlap(&label) > 0.0
}

/// Moves the tokens of a node to their places `after` an arrival, if that takes the place of one of them.
fn slide_strip(picture: &mut Picture, arrival: &Item, after: &Picture) -> Vec<Item> {
    if !picture.items.iter().any(|item| is_displaced(item, arrival)) {
        return Vec::new();
    }

    // The messages in transit are outside all nodes.
    let node = after.node_around(arrival.rect).map(|(_, node)| *node);
    let is_in_strip = |item: &Item| match node {
        Some(node) => item.is_part_of_strip() && node.contains(item.rect.centre()),
        None => matches!(item.shape, Shape::Sending(_)),
    };
    let stays = |item: &&Item| is_in_strip(item) && !item.rect.contains(arrival.rect.centre());
    let moved: Vec<Item> = after.items.iter().filter(stays).cloned().collect();

    picture.items.retain(|item| !is_in_strip(item));
    picture.items.extend(moved.iter().cloned());
    moved
}
