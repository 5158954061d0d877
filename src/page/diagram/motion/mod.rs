//! One frame of the diagram: the picture of a state, and the sprites that move over it.
//!
//! A [`Drawing`] is laid out once for each motion. Its frames depend only on the progress.

mod animation;
mod continuity;
mod decisions;
mod narration;
mod of_run;
mod passage;
mod room;
mod text;
mod travellers;

use lockstep_sim::base::ids::{Ms, MsgId, Party};
use lockstep_sim::world::World;
use lockstep_view::itinerary::{Leg, Station};

use super::geometry::Rect;
use super::layout::{Anchor, Picture, Transition, Viewport};
use super::outline::Outline;
use super::scene::{Cue, Scene, Source};
use crate::base::deferred::Deferred;
use crate::lesson::stops::Stop;
use crate::run::activity::LegKind;
use crate::run::motion::{Action, Decision, Interest, Motion};

pub(crate) use animation::{Animation, Cause, Sprite};
pub(crate) use continuity::{Choice, Continuity, ViewConditions};
pub(crate) use narration::Narrator;
pub(crate) use of_run::RunView;
pub(crate) use text::MotionText;

/// The work of planning a transition grows with the square of the items of its pictures.
const MAX_CHANGING_ITEMS: usize = 1_500;

/// The parts that are in the lesson chunk. Until that arrives, only tokens move.
#[derive(Clone, Copy)]
struct Code {
    signs: fn(&Source<'_>, &Drawing, &Action) -> Vec<Animation>,
    transition: fn(&Picture, &Picture) -> Transition,
}

static CODE: Deferred<Code> = Deferred::new();

/// Makes signs and transitions available. In the page, only the lesson chunk may call this.
pub(crate) fn install() {
    CODE.install(Code { signs: decisions::animations, transition: Transition::new });
}

/// Returns `None` where the diagram cuts instead.
fn transition(from: &Picture, to: &Picture) -> Option<Transition> {
    if from.items.len().max(to.items.len()) > MAX_CHANGING_ITEMS {
        return None;
    }
    Some((CODE.get()?.transition)(from, to))
}

/// Returns what the passage between two cues animates: the parts that its destination shows.
pub(crate) fn interest([last, cue]: [&Cue; 2], to: Stop, outline: &Outline) -> Interest {
    let open_consumer = |cue: &Cue| match cue.open_node(&outline.world) {
        Some(Party::Client(id)) => Some(id),
        _ => None,
    };

    // The queues beside an open consumer have the offsets and locks of its own group.
    let group = |cue| open_consumer(cue).map(|id| outline.world.clients[id.index()].group());
    let has_groups = outline.world.shared.names.groups.len() > 1;
    let named: Vec<MsgId> = cue.targets.iter().filter_map(|target| target.message()).collect();

    Interest {
        routing: cue.parts.hash && cue.open_node(&outline.world).is_none(),
        locks: cue.parts.locks,
        renewals: cue.parts.renewals,
        caches: cue.parts.cache,
        offsets: cue.parts.offsets && cue.shows_commits(outline),
        receives: cue.parts.receives,
        queues: outline.queues().filter(|queue| outline.depth(*queue) > 0).collect(),
        subject: named.first().copied(),
        named,
        ends_at_step: matches!(to, Stop::Step(_)),
        new_group: group(cue).filter(|new| has_groups && group(last) != Some(*new)),
        open_consumer: open_consumer(cue),
        is_live: false,
    }
}

pub(crate) struct Drawing {
    pub scene: Scene,
    pub picture: Picture,
    pub animations: Vec<Animation>,
    /// The motion of a passage that it shows, and the change from the picture before.
    pub motion: Option<Motion>,
    entry: Option<passage::Entry>,
    /// The later motions whose tokens have set out.
    early: Vec<Motion>,
}

/// Comparing the contents would cost as much as rendering them.
impl PartialEq for Drawing {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Drawing {
    /// Lays out a state, without the tokens that its legs carry away.
    pub(crate) fn still(source: &Source<'_>, viewport: Viewport) -> Self {
        let scene = Scene::of(source);
        let picture = Picture::of(&scene, source.cue, viewport, source.locale);
        Self {
            scene,
            picture,
            animations: Vec::new(),
            motion: None,
            entry: None,
            early: Vec::new(),
        }
    }

    /// Lays out a state with the tokens of `moving`, which are its legs and any that have set out
    /// early. `after` is the state on arrival.
    pub(crate) fn travelling(
        source: &Source<'_>,
        viewport: Viewport,
        after: &World,
        moving: &[Leg],
    ) -> Self {
        // A message that a closed consumer retries stays where it is.
        let mut legs = source.legs.to_vec();
        if source.cue.open.is_none() {
            legs.retain(|leg| {
                LegKind::of(leg, after, source.session.facts()) != LegKind::WithinConsumer
            });
        }
        let mut drawing = Self::still(&Source { legs: &legs, ..*source }, viewport);

        // A producer and a position in a queue keep their places when a token has left them.
        let keeps_place =
            |leg: &Leg| matches!(leg.from, Station::Producer(_) | Station::Queue { .. });
        let has_all_starts = drawing.scene.inside.is_none() && legs.iter().all(keeps_place);
        let before = (!has_all_starts)
            .then(|| Self::still(&Source { legs: &[], ..*source }, viewport).picture);
        if let Some(before) = &before {
            legs.iter().for_each(|leg| drawing.picture.keep_way_back(before, leg.msg));
        }

        let after = Self::still(&source.at(after, source.now_ms), viewport).picture;
        let tokens_from = |start: &Picture| travellers::animations(source, moving, start, &after);
        drawing.animations = tokens_from(before.as_ref().unwrap_or(&drawing.picture));

        // The tokens that make room are in the way at both of their places.
        let moved = drawing.make_room(&after);
        if !moved.is_empty() {
            let mut start = before.unwrap_or_else(|| Self::still(source, viewport).picture);
            start.items.extend(moved);
            drawing.animations = tokens_from(&start);
        }

        let wires = travellers::lit_wires(&drawing.animations, &drawing.picture);
        drawing.animations.splice(..0, wires);
        drawing
    }

    /// Adds the signs of decisions that the picture does not wait for.
    pub(crate) fn with_decisions(self, source: &Source<'_>, decisions: Vec<Decision>) -> Self {
        self.with_signs(source, &Action::Decide(decisions))
    }

    fn with_signs(mut self, source: &Source<'_>, action: &Action) -> Self {
        if let Some(code) = CODE.get() {
            self.animations.extend((code.signs)(source, &self, action));
        }
        self
    }

    /// Returns the place that has to be in view during a motion of a passage.
    pub(crate) fn subject(&self) -> Option<Rect> {
        self.motion.as_ref()?;
        self.animations.iter().find_map(Animation::focus)
    }

    fn at(&self, anchor: Anchor) -> Option<Rect> {
        self.picture.at(&anchor)
    }
}

impl<'a> Source<'a> {
    /// Returns the same inputs for another state, at rest.
    fn at(&self, world: &'a World, now_ms: Ms) -> Self {
        Self {
            world,
            now_ms,
            past: self.past.at(world.event()),
            legs: &[],
            decisions: &[],
            nodes: &[],
            ..*self
        }
    }
}
