//! The mark on a step's subject, and its callout.

use super::boxes::Area as _;
use super::picture::{Align, Anchor, Item, Picture, Shape, Style};
use super::room::{POINTER, Room, STEP};
use super::text::{halves, width};
use super::{Context, Detail};
use crate::diagram::geometry::Rect;
use crate::diagram::scene::Callout;

/// Most steps by which a callout moves away from its subject.
const MAX_STEPS: u32 = 30;
/// Most steps by which it moves to stay off the cards of other clients.
const NEAR_STEPS: u32 = 6;
/// The distance within which a callout without a pointer is better than one that covers a wire.
const NEAR_EM: f64 = 4.0;
/// The space between a token and the middle of its outline.
const OUTLINE_GAP: f64 = 3.0;

/// Outlines the first target that is in the picture, and points the callout at it.
pub(crate) fn draw(context: &Context<'_>, picture: &mut Picture) {
    let cue = context.cue;
    if let Some((queue, text)) =
        cue.playground.as_ref().and_then(|playground| playground.held_lock.as_ref())
        && let Some(lock) = picture.lock(*queue)
    {
        point(picture, text, None, lock, false);
    }
    let mut drawn =
        cue.targets.iter().enumerate().filter_map(|(rank, t)| Some((rank, picture.locate(*t)?)));
    let Some((rank, subject)) = drawn.next().filter(|_| cue.is_settled) else { return };
    let own = picture.items.iter().position(|item| item.rect == subject);
    let token = picture.items.iter().rfind(|item| item.rect == subject && item.message().is_some());
    let extent = token.map_or(subject, extent);
    let is_harm = token.is_some_and(|item| match &item.shape {
        Shape::Token(chip) | Shape::Sending(chip) => chip.drawn_state().look().is_harm(),
        _ => false,
    });
    let is_token = token.is_some();

    picture.start_decoration();
    let callout = cue.callout.as_ref().filter(|_| rank == 0);
    let has_pointer = callout.is_some_and(|Callout { text, with_name }| {
        point(picture, text, Some(with_name), extent, is_harm)
    });

    // An outline would blur the look of a token, which a pointer or its own red singles out anyway.
    let Some(index) = own.filter(|_| !is_token || !has_pointer && !is_harm) else { return };
    if is_token {
        let outline = Shape::Panel("outline", subject.h * 0.17 + OUTLINE_GAP);
        picture.items.insert(index, Item::new(outline, subject.grown(OUTLINE_GAP)));
    } else if let Shape::Panel(_, radius) = picture.items[index].shape {
        picture.items.insert(index + 1, Item::new(Shape::Panel("outline", radius), subject));
    }
}

/// Draws a callout at the nearest place where neither it nor its pointer covers anything. If there
/// is none, it draws `with_name`, which needs no pointer, at the nearest free place. Returns whether
/// it has a pointer.
fn point(
    picture: &mut Picture,
    text: &str,
    with_name: Option<&str>,
    subject: Rect,
    is_harm: bool,
) -> bool {
    let metrics = picture.metrics;
    let (px, line) = (Style::Callout.measuring_px(metrics.px), metrics.line());
    let mut room = room_around(picture, subject);
    room.taken.extend(arrows(picture));

    let size = |lines: &[&str]| {
        let w = lines.iter().map(|line| width(line, px)).fold(0.0, f64::max) + metrics.px * 1.2;
        (w, lines.len() as f64 * line + metrics.px * 0.6)
    };
    let point_within = |room: &Room, most_steps: u32| {
        let mut attempts = (0..=most_steps).flat_map(|steps| forms(text).map(move |f| (steps, f)));
        attempts.find_map(|(steps, lines)| {
            let (w, h) = size(&lines);
            let place = room.place(w, h, POINTER + f64::from(steps) * STEP)?;
            Some((place.rect, Some(place.pointer()), lines))
        })
    };

    // On the card of another client, it would seem to describe that one.
    let clear_room = |wires: &[Rect]| {
        let avoided = picture.anchors().filter(|(anchor, rect)| {
            let is_client = matches!(anchor, Anchor::Consumer(_) | Anchor::Producer(_));
            is_client && rect.overlap(&subject) == 0.0
        });
        let taken = avoided.map(|(_, rect)| rect).chain(&room.taken).chain(wires);
        Room { taken: taken.copied().collect(), ..room }
    };
    let detached = |room: &Room| {
        let places = forms(with_name?).filter_map(|lines| {
            let (w, h) = size(&lines);
            Some((room.nearest(w, h)?, None, lines))
        });
        places.min_by_key(|(rect, ..)| room.distance(*rect))
    };

    let off_wires = clear_room(&picture.stroked);
    let off_clients = clear_room(&[]);
    let is_near = |rect: Rect| f64::from(room.distance(rect)) <= NEAR_EM * metrics.px;
    let placed = point_within(&off_wires, NEAR_STEPS)
        .or_else(|| detached(&off_wires).filter(|(rect, ..)| is_near(*rect)))
        .or_else(|| point_within(&off_clients, NEAR_STEPS))
        .or_else(|| point_within(&room, MAX_STEPS))
        .or_else(|| detached(&off_clients))
        .or_else(|| detached(&room));

    // A picture that scrolls can grow instead.
    let appended = || {
        let mut forms =
            forms(with_name.filter(|_| metrics.is_vertical || metrics.detail != Detail::Tiles)?);
        let lines = forms.find(|lines| size(lines).0 <= room.whole.w)?;
        let (w, h) = size(&lines);
        Some((Rect { y: metrics.height, h, ..room.whole }.centred(w, h), None, lines))
    };
    let Some((rect, pointer, lines)) = placed.or_else(appended) else { return false };
    picture.metrics.height = metrics.height.max((rect.bottom() + 2.0).floor());

    let class = if is_harm { "callout is-alert" } else { "callout" };
    let has_pointer = pointer.is_some();
    picture.add(Shape::Panel(class, 8.0), rect);
    if let Some(pointer) = pointer {
        picture.add(Shape::Path(class, pointer.done()), Rect::default());
    }

    let style = if is_harm { Style::AlertCallout } else { Style::Callout };
    let mut rest = rect.centred(rect.w, lines.len() as f64 * line);
    for text in lines {
        picture.label(rest.take_top(line), style, Align::Middle, text);
    }
    has_pointer
}

/// Returns the space that nothing important takes.
pub(super) fn room_around(picture: &Picture, subject: Rect) -> Room {
    let content = picture.items.iter().filter(|item| is_content(&item.shape)).map(extent);
    let controls =
        picture.slots().into_iter().map(|(_, rect)| rect).chain(picture.at(&Anchor::Close));

    // In an open broker, the arrows are the path that the step is about.
    let is_broker_open = picture.at(&Anchor::Log).is_some();
    let content = content.chain(arrows(picture).filter(|_| is_broker_open));

    Room {
        whole: picture.metrics.whole().grown(-2.0),
        taken: content.chain(controls).chain([subject]).collect(),
        subject,
    }
}

fn arrows(picture: &Picture) -> impl Iterator<Item = Rect> + '_ {
    picture.anchors().filter(|(anchor, _)| *anchor == Anchor::Arrow).map(|(_, rect)| *rect)
}

/// Returns a text on one line, and on two if it can be broken.
fn forms(text: &str) -> impl Iterator<Item = Vec<&str>> {
    [vec![text], halves(text).to_vec()].into_iter().filter(|lines| !lines.contains(&""))
}

/// Whether a shape must stay visible.
pub(super) fn is_content(shape: &Shape) -> bool {
    matches!(shape, Shape::Panel("number" | "flag" | "flagpole", _))
        || !matches!(shape, Shape::Panel(..) | Shape::Host(..) | Shape::Path(..) | Shape::Sliver(_))
}

/// Returns an item's rectangle, including the marks of a token.
fn extent(item: &Item) -> Rect {
    item.parts().iter().fold(item.rect, |all, part| all.union(part))
}
