//! The tokens that travel: one for each leg, or for each batch.

use lockstep_sim::base::ids::MsgId;
use lockstep_sim::world::World;
use lockstep_view::diagram::NO_HUE;
use lockstep_view::itinerary::{Leg, Station};

use super::animation::{Animation, Cause, Effect, Token, ring};
use crate::base::message::MessageState;
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::layout::{
    Anchor, Area as _, Item, Picture, Shape, Style, lit_wire, passed_tokens, token_path,
};
use crate::diagram::scene::{Chip, Source};
use crate::run::activity::LegKind;

/// The part of its delivery for which a message that has just been stored rests in its queue.
const QUEUE_REST: f64 = 0.3;
/// More tokens at once are heavy traffic, whose frames have no time for wires.
const MAX_LIT_WIRES: usize = 8;

/// Returns the tokens of legs from one picture to another.
pub(super) fn animations(
    source: &Source<'_>,
    legs: &[Leg],
    before: &Picture,
    after: &Picture,
) -> Vec<Animation> {
    let world = source.session.world();
    let mut animations = Vec::new();
    for (leg, others) in batches(world, legs) {
        let kind = LegKind::of(leg, world, source.session.facts());
        let path = token_path(leg, kind, world, before, after);
        if path.is_empty() {
            continue;
        }

        animations.push(Animation {
            cause: Cause::Leg(*leg),
            effect: Effect::Token(Box::new(token(source, leg, &others, path, [before, after]))),
        });
    }
    animations
}

/// Returns the wires that tokens light in a picture.
pub(super) fn lit_wires(tokens: &[Animation], picture: &Picture) -> Vec<Animation> {
    let lit = |Animation { cause, effect }: &Animation| {
        let Effect::Token(token) = effect else { return None };
        Some(Animation {
            cause: *cause,
            effect: Effect::Mark([lit_wire(&token.path, picture)].into()),
        })
    };
    tokens.iter().filter(|_| tokens.len() <= MAX_LIT_WIRES).filter_map(lit).collect()
}

/// Returns the first leg of each batch, with its other messages. Separate tokens would overtake one another.
fn batches<'a>(world: &World, legs: &'a [Leg]) -> Vec<(&'a Leg, Vec<MsgId>)> {
    let mut batches: Vec<(&Leg, Vec<MsgId>)> = Vec::new();
    for leg in legs {
        let is_same = |first: &Leg| first.event == leg.event && is_same_batch(world, first, leg);
        match batches.iter_mut().rfind(|(first, _)| is_same(first)) {
            Some((_, others)) => others.push(leg.msg),
            None => batches.push((leg, Vec::new())),
        }
    }
    batches
}

fn token(
    source: &Source<'_>,
    leg: &Leg,
    others: &[MsgId],
    path: Vec<Point>,
    [before, after]: [&Picture; 2],
) -> Token {
    let metrics = before.metrics;
    let rect = Rect::default().centred(metrics.token.0, metrics.token.1);
    let chip = chip(source, leg);
    let item = Item::new(Shape::Token(chip.clone()), rect);

    let mut whole = vec![item.clone()];
    if source.cue.is_lesson && source.cue.followed().next() == Some(leg.msg) {
        whole.push(ring(rect, metrics.pad()));
    }
    if !others.is_empty() {
        // "+1" would read like a count of attempts.
        let text = match others {
            [second] => format!("+{}", source.name(*second).label),
            _ => format!("+{}", others.len()),
        };
        let corner = Rect { x: rect.right() - metrics.px, w: 0.0, h: 0.0, ..rect };
        let badge =
            corner.centred(metrics.measure(Style::Strong, &text) + metrics.pad(), metrics.line());
        whole.push(Item::new(Shape::Overflow(text), badge));
    }

    let mut small = whole.clone();
    small[0].shape = Shape::Token(Chip { event: None, ..chip });

    let is_new = others.is_empty() && is_new_in_queue(source.world, leg);
    let is_cached = matches!(leg.to, Station::Consumer { client, .. } if before.at(&Anchor::Pulled(client, leg.msg)).is_some());
    let rest = if is_new && !is_cached { QUEUE_REST } else { 0.0 };
    let passed = passed_tokens(&path, before);
    let scale_at = |station, picture: &Picture, point| match station {
        Station::Producer(_) | Station::Routing(_) => before.transit_scale,
        _ => picture.token_scale(point),
    };
    let mut token = Token {
        start_scale: scale_at(leg.from, before, path[0]),
        end_scale: scale_at(leg.to, after, path[path.len() - 1]),
        path,
        item,
        whole: whole.into(),
        small: small.into(),
        wire_scale: metrics.wire_scale(),
        appears_at: None,
        rest,
        passed,
        detour: None,
    };
    if !before.items.iter().any(|item| token.starts_as(item)) {
        token.appears_at = Some(0.0);
    }
    token
}

fn chip(source: &Source<'_>, leg: &Leg) -> Chip {
    let mut name = source.name(leg.msg);
    if let Station::LocalOffset { offset, .. } = leg.from {
        name.label = offset.to_string().into();
        name.hue = NO_HUE;
    }

    let state = match (leg.from, leg.to) {
        (_, Station::Acked { .. }) => MessageState::Acknowledged,
        (_, Station::Routing(_) | Station::Producer(_)) => MessageState::Initialized,
        (Station::Consumer { .. }, _) => MessageState::WaitingForRetry(0),
        _ => MessageState::Ready,
    };
    source.chip(&name, state)
}

/// Whether two legs of one event lead from the same place to the same place.
fn is_same_batch(world: &World, one: &Leg, other: &Leg) -> bool {
    let place = |station| match station {
        Station::Queue { queue, .. } => Station::Queue { queue, offset: 0 },
        Station::Acked { queue, .. } => Station::Acked { queue, offset: 0 },
        Station::Consumer { client, queue, .. } => Station::Consumer { client, queue, offset: 0 },
        other => other,
    };

    // Each message group has its own route, and its own row of processed messages.
    let is_by_series = matches!(one.to, Station::Routing(_) | Station::Acked { .. });
    let series = |leg: &Leg| world.shared.message(leg.msg).series;

    (one.group, place(one.from), place(one.to)) == (other.group, place(other.from), place(other.to))
        && (!is_by_series || series(one) == series(other))
}

/// Whether a leg delivers the newest message of a queue.
fn is_new_in_queue(world: &World, leg: &Leg) -> bool {
    let Station::Queue { queue, offset } = leg.from else { return false };
    let (_, max) = world.brokers[queue.broker.index()].store.range(queue);
    offset + 1 == max
}
