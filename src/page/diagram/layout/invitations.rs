//! The places of a lesson's buttons on the diagram. They take no room of their own, so that no node
//! moves when one appears.

use lockstep_sim::world::subject::Subject;

use super::callout::is_content;
use super::{Align, Anchor, Area as _, Context, Item, Picture, Shape, Slot, Style};
use crate::diagram::geometry::Rect;
use crate::diagram::scene::{Invitation, Target};
use crate::lesson::action::ActionText;

/// The widths that a button needs beside its label, with an icon and without.
const ACTION_EXTRA_EM: f64 = 2.9;
const PICK_EXTRA_EM: f64 = 1.1;
/// The distance of a button from the edges of its node, and by which it reaches over one.
const INSET: f64 = 4.0;

/// Says which shapes a button may replace.
type Replaces = fn(&Shape) -> bool;

pub(super) fn place(context: &Context<'_>, picture: &mut Picture) {
    match &context.cue.invitation {
        Invitation::None => {}
        Invitation::Action(node, label) => {
            let metrics = picture.metrics;
            let w = metrics.measure(Style::Strong, label) + ACTION_EXTRA_EM * metrics.px;
            let h = metrics.control().min(metrics.head() - INSET);

            if let Some(rect) = picture.locate_object(*node).and_then(|n| on_node(picture, n, w, h))
            {
                let target = rect.centred(w, h.max(metrics.least_target()));
                picture.anchor(Anchor::Control(Slot::Action), target);
            }
        }
        Invitation::Answers(answers) => answers_on_entities(context, picture, answers),
    }
}

/// Offers all answers or none, because a missing one would seem to be wrong.
fn answers_on_entities(context: &Context<'_>, picture: &mut Picture, answers: &[(usize, Subject)]) {
    let locate = |(_, subject): &(usize, Subject)| match subject {
        Subject::Message(msg) if let Some(stored) = picture.at(&Anchor::Stored(*msg)) => {
            Some(stored)
        }
        _ => picture.locate(Target::Entity(*subject)),
    };
    let Some(places) = answers.iter().map(locate).collect::<Option<Vec<Rect>>>() else { return };

    let metrics = picture.metrics;
    let text_w = metrics.measure(Style::Strong, ActionText(context.text.0).pick());
    let w = text_w + PICK_EXTRA_EM * metrics.px;
    let h = metrics.line() + 2.0;

    for ((choice, subject), place) in answers.iter().zip(places) {
        let label = if matches!(subject, Subject::Message(_)) {
            let below = Rect { y: place.bottom() + INSET, h, ..place };
            claim(picture, below.centred(w.min(place.w), h), |shape| {
                matches!(shape, Shape::Text(..))
            })
        } else {
            on_node(picture, place, w, h)
        };

        picture.anchor(Anchor::Control(Slot::Candidate(*choice)), place);
        if let Some(label) = label {
            picture.anchor(Anchor::Control(Slot::Pick(*choice)), label);
        }
    }
}

/// Takes a place in the title line of a node or on its edge. It hides as little as it can.
fn on_node(picture: &mut Picture, node: Rect, w: f64, h: f64) -> Option<Rect> {
    let title = Rect { h: node.h.min(picture.metrics.head()), ..node };
    let in_title = Rect { x: node.right() - 2.0 * INSET - w, w, ..title }.centred(w, h);
    let x = node.centred(w, h).x.min(picture.metrics.width - INSET - w).max(INSET);
    let below = Rect { x, y: node.bottom() - INSET, w, h };
    let above = Rect { y: node.y + INSET - h, ..below };
    let on_status = Rect { y: node.bottom() - INSET - h, ..below };

    let places: [(Rect, Replaces); 5] = [
        (in_title, |shape| matches!(shape, Shape::Text(Style::Note, Align::End, _))),
        (below, |_| false),
        (above, |_| false),
        (in_title, |shape| matches!(shape, Shape::Text(_, Align::End, _))),
        (on_status, |shape| matches!(shape, Shape::Text(Style::Note, ..))),
    ];
    let is_wide_enough = |rect: Rect| rect != in_title || rect.x > node.x + picture.metrics.px;
    let places: Vec<_> = places.into_iter().filter(|(rect, _)| is_wide_enough(*rect)).collect();

    places.into_iter().find_map(|(rect, replaces)| {
        let is_on_neighbour = picture.anchors().any(|(anchor, other)| {
            anchor.is_node() && other.overlap(&node) == 0.0 && other.overlap(&rect) > 0.0
        });
        if is_on_neighbour {
            return None;
        }
        claim(picture, rect, replaces)
    })
}

/// Clears a place, unless it is outside the picture or has content that must stay.
fn claim(picture: &mut Picture, rect: Rect, replaces: Replaces) -> Option<Rect> {
    let is_in_way = |item: &Item| {
        is_content(&item.shape)
            && !replaces(&item.shape)
            && item.parts().iter().any(|part| part.overlap(&rect) > 0.0)
    };
    let is_inside = picture.metrics.whole().overlap(&rect) >= rect.w * rect.h - 1.0;
    if !is_inside || picture.items.iter().any(is_in_way) {
        return None;
    }

    picture.remove_below(rect, replaces);
    Some(rect)
}
