//! The room that a picture makes for the tokens that travel over it.

use lockstep_view::itinerary::Station;

use super::{Animation, Cause, Drawing};
use crate::diagram::layout::{Anchor, Area as _, Item, Picture};

impl Drawing {
    /// Clears the places at which its tokens start and land. `after` is the picture on their arrival.
    pub(super) fn make_room(&mut self, mut after: Picture) {
        // A retry queue is drawn from its first message on, and has to be there before that arrives.
        let opens_queue = |animation: &Animation| {
            let Cause::Leg(leg) = animation.cause else { return false };
            let Station::Queue { queue, .. } = leg.to else { return false };
            self.at(Anchor::Lane(queue)).is_none() && after.at(&Anchor::Lane(queue)).is_some()
        };
        if self.animations.iter().any(opens_queue) {
            for token in self.animations.iter().filter_map(Animation::landed) {
                after.items.retain(|item| {
                    item.message() != token.message() || item.rect.overlap(&token.rect) == 0.0
                });
            }
            self.picture = after;
            return;
        }

        for end in self.animations.iter().filter_map(Animation::landed) {
            slide_strip(&mut self.picture, &end, &after);
        }
        self.clear_starts();
    }

    /// Lets the next message take the place of a token only once that has gone.
    pub(super) fn clear_starts(&mut self) {
        for animation in &self.animations {
            let Cause::Leg(leg) = animation.cause else { continue };
            let has_next = match (leg.from, leg.to) {
                (Station::Consumer { .. } | Station::Delay(_), _) => true,
                (_, Station::Consumer { client, .. }) => {
                    self.at(Anchor::Cached(client, leg.msg)).is_some()
                }
                _ => false,
            };
            if let Some(start) = animation.left_at(0.0).filter(|_| has_next) {
                self.picture.items.retain(|item| !is_displaced(item, &start));
            }
        }
    }
}

/// Whether an item is another message in the place of a token.
fn is_displaced(item: &Item, token: &Item) -> bool {
    item.message().is_some_and(|msg| Some(msg) != token.message())
        && item.rect.contains(token.rect.centre())
}

/// Moves the tokens of a node to their places `after` an arrival, if that takes the place of one of them.
fn slide_strip(picture: &mut Picture, arrival: &Item, after: &Picture) {
    let is_needed = picture.items.iter().any(|item| is_displaced(item, arrival));
    let Some(&(_, node)) = after.node_around(arrival.rect).filter(|_| is_needed) else { return };

    let is_in_strip = |item: &Item| item.is_part_of_strip() && node.contains(item.rect.centre());
    let is_arrival = |item: &Item| item.rect.contains(arrival.rect.centre());
    picture.items.retain(|item| !is_in_strip(item));
    picture
        .items
        .extend(after.items.iter().filter(|item| is_in_strip(item) && !is_arrival(item)).cloned());
}
