//! The rules that hold for the frames of every passage.

use fastrand::Rng;
use lockstep_sim::base::ids::MsgId;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::protocol::pop::PopFact;

use super::film::Film;
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::layout::{Area as _, Picture, Viewport};
use crate::diagram::motion::{Drawing, Sprite};
use crate::diagram::tests::generated::{END_MS, system};
use crate::diagram::tests::{Fixture, LAPTOP, LESSONS, PLAYGROUND_VIEWPORTS, VIEWPORTS};
use crate::lesson::stops::{Stop, stops};
use crate::run::motion::{Action, Decision, Kind, Motion, Passage, Request};
use crate::sample::{sample, share};

/// The diagram areas of a desktop, a slide, a phone and a window of 1366x650.
const SIZES: [Viewport; 4] = [VIEWPORTS[0], VIEWPORTS[1], VIEWPORTS[2], LAPTOP];

/// All that is on the screen at one position.
pub(super) struct Frame {
    picture: Picture,
    sprites: Vec<Sprite>,
}

impl Frame {
    pub(super) fn of(drawing: &Drawing, position_ms: f64) -> Self {
        let progress = |cause| drawing.progress(cause, position_ms).unwrap();
        Self {
            picture: drawing
                .changing_picture(position_ms)
                .unwrap_or_else(|| drawing.picture.clone()),
            sprites: drawing
                .animations
                .iter()
                .map(|animation| animation.sprites(progress(animation.cause), false).0)
                .collect(),
        }
    }

    fn is_same(&self, other: &Self) -> bool {
        self.picture.items == other.picture.items && self.sprites == other.sprites
    }

    fn tokens(&self) -> Vec<(MsgId, Point)> {
        let resting =
            self.picture.items.iter().map(|item| (item, item.rect.centre(), item.opacity));
        let moving =
            self.sprites.iter().map(|sprite| (&sprite.items[0], sprite.at, sprite.opacity));
        let visible = resting.chain(moving).filter(|(.., opacity)| *opacity > 0.5);
        visible.filter_map(|(item, at, _)| Some((item.message()?, at))).collect()
    }

    /// Returns the differences from a frame at the same position.
    pub(super) fn jumps_from(&self, last: &Self) -> Vec<String> {
        let is_near = |one: Point, other: Point| (one.0 - other.0).hypot(one.1 - other.1) < 1.0;
        let mut found = Vec::new();

        for (anchor, rect) in self.picture.anchors().filter(|(anchor, _)| anchor.is_node()) {
            let earlier: Vec<Rect> = last.picture.all_at(anchor).collect();
            let is_same = |other: &Rect| {
                is_near(rect.centre(), other.centre())
                    && is_near((rect.w, rect.h), (other.w, other.h))
            };
            if earlier.len() == self.picture.all_at(anchor).count() && !earlier.iter().any(is_same)
            {
                found.push(format!("{anchor:?} jumps"));
            }
        }

        for (own, others, verb) in
            [(self.tokens(), last.tokens(), "appears"), (last.tokens(), self.tokens(), "vanishes")]
        {
            for (msg, at) in own {
                if !others.iter().any(|(other, place)| *other == msg && is_near(at, *place)) {
                    found.push(format!("{msg:?} {verb} at {at:?}"));
                }
            }
        }
        found
    }
}

impl Film {
    fn faults(&mut self, passage: &Passage, viewport: Viewport) -> Vec<String> {
        assert!(passage.duration_ms() <= 12_000.5);

        let mut found = Vec::new();
        let mut middles = Vec::new();
        let mut last = Frame::of(&self.at_rest(passage.from, viewport), 0.0);
        for motion in &passage.motions {
            let drawing = self.drawing(motion.start_ms, viewport);
            let mut own = Frame::of(&drawing, motion.start_ms).jumps_from(&last);
            own.extend(self.untruths(passage, motion, &drawing));
            if drawing.subject().is_some_and(|rect| {
                drawing.picture.metrics.whole().overlap(&rect) < rect.w * rect.h / 2.0
            }) {
                own.push("the subject is out of view".to_owned());
            }
            found.extend(own.iter().map(|fault| format!("{fault} in {:?}", motion.action)));

            let middle_ms = motion.start_ms + motion.duration_ms / 3.0;
            middles.push((middle_ms, Frame::of(&drawing, middle_ms)));
            last = Frame::of(&drawing, motion.end_ms() + 1e-6);
        }

        if !passage.motions.is_empty()
            && !last.is_same(&Frame::of(&self.at_rest(passage.to, viewport), 0.0))
        {
            found.push("the last frame is not the resting picture".to_owned());
        }
        for (position_ms, played) in middles.iter().rev().step_by(3) {
            if !Frame::of(&self.drawing(*position_ms, viewport), *position_ms).is_same(played) {
                found.push(format!("dragging back to {position_ms} gives another frame"));
            }
        }
        found
    }

    /// Returns what a motion shows too early, too late or without a fact.
    pub(super) fn untruths(
        &self,
        passage: &Passage,
        motion: &Motion,
        drawing: &Drawing,
    ) -> Vec<String> {
        let mut found = Vec::new();
        let mut earlier =
            passage.motions.iter().take_while(|other| other.start_ms < motion.start_ms);
        if first_event(motion)
            .is_some_and(|own| earlier.any(|other| first_event(other) > Some(own)))
        {
            found.push("a later event has been shown".to_owned());
        }
        if motion
            .legs()
            .iter()
            .any(|leg| leg.event <= motion.event || leg.at_ms != motion.time.start)
        {
            found.push("a token has arrived before it travels".to_owned());
        }

        if let Action::Decide(decisions) = &motion.action
            && !decisions.iter().all(|decision| self.is_true(*decision, drawing))
        {
            found.push("a sign has no fact".to_owned());
        }
        found
    }

    fn is_true(&self, decision: Decision, drawing: &Drawing) -> bool {
        let queue = drawing.scene.queues.iter().find(|queue| Some(queue.queue) == decision.queue);
        let lock = queue.and_then(|queue| queue.reader(decision.group?)?.lock.as_ref());
        let session = &self.player.data().session;
        let is_about = |fact: &Fact| {
            let named = participants(fact);
            named.msg == decision.msg && named.client.is_none_or(|id| Some(id) == decision.client)
        };

        match decision.kind {
            Kind::LeaseExpired => lock.is_none_or(|lock| lock.lease.is_some_and(|(_, end_ms)| end_ms + 1 == decision.at_ms)),
            Kind::InvisibleTimeExpired => session.facts().iter().filter(|record| is_about(&record.fact)).any(|record| {
                matches!(record.fact, Fact::Pop(PopFact::Popped { until_ms, .. } | PopFact::InvisibleChanged { until_ms, .. }) if until_ms == decision.at_ms)
            }),
            kind => session.facts_of(decision.event).iter().any(|record| is_about(&record.fact) && records(record.fact, kind)),
        }
    }
}

fn first_event(motion: &Motion) -> Option<u32> {
    match &motion.action {
        Action::Decide(decisions) => Some(decisions[0].event),
        _ => motion.legs().first().map(|leg| leg.event),
    }
}

/// Whether a fact has the name that a kind of decision needs.
fn records(fact: Fact, kind: Kind) -> bool {
    let names: &[&str] = match kind {
        Kind::Routed => &["SendStarted"],
        Kind::Request(Request::Lock) => &["how: Free", "how: Expired"],
        Kind::Request(Request::Renew) => &["how: Renewed"],
        Kind::Request(Request::LockRefused) => &["LockRefused"],
        Kind::Request(Request::Unlock) => &["LockReleased"],
        Kind::Request(Request::Commit(own)) => {
            return matches!(fact, Fact::OffsetCommitted { offset, .. } if offset == own);
        }
        Kind::Request(Request::Receive) => &["Received "],
        Kind::Request(Request::Ack) | Kind::AckIgnored => &["Acked"],
        Kind::Request(Request::AckRejected) => &["act: Ack, code: Some"],
        Kind::Unanswered => &["request: Lock", "act: Ack, code: None"],
        Kind::SendFailed => &["SendFailed"],
        Kind::Failed => &["Later", "Rollback", "Null", "Exception"],
        Kind::GivenUp => &["DeadLettered"],
        Kind::Due => &["MessagePutBack"],
        Kind::Repeated | Kind::Retried => &["HandlingStarted"],
        Kind::Deleted => &["MessageDeleted"],
        Kind::Partitioned(..) | Kind::Healed(..) | Kind::Resized(..) => &["CommandApplied"],
        Kind::ResultDiscarded => &["ResultDiscarded"],
        Kind::InvisibleTimeChanged => &["InvisibleChanged"],
        Kind::ReceivedNothing => &["ReceivedNothing"],
        Kind::CommitIgnored => &["OffsetUpdateIgnored"],
        Kind::OffsetReset(_) => &["OffsetReset"],
        Kind::OffsetCorrected(_) => &["OffsetCorrected"],
        Kind::QueueTaken => &["QueueAdded"],
        Kind::QueueGivenUp => &["Reallocated"],
        Kind::Started => &["ConsumerStarted"],
        Kind::Stopped(_) => &["ConsumerStopped"],
        Kind::Caused => &["RuleFired"],
        Kind::Resumed => &["ConsumerResumed"],
        Kind::BrokerStopped(_) => &["BrokerStopped"],
        Kind::BrokerStarted(_) => &["BrokerStarted"],
        Kind::LeaseExpired | Kind::InvisibleTimeExpired => &[],
    };
    names.iter().any(|name| format!("{fact:?}").contains(name))
}

#[track_caller]
fn lessons(is_core: bool) -> impl Iterator<Item = (&'static str, &'static str)> {
    LESSONS.iter().copied().filter(move |(id, _)| id.starts_with("core") == is_core)
}

fn assert_sound_lessons(
    lessons: impl Iterator<Item = (&'static str, &'static str)>,
    least_motions: usize,
) {
    let mut found = Vec::new();
    let mut motions = 0;
    for (id, text) in lessons {
        let mut film = Film::of(Fixture::with_id(id, text));
        let all = stops(&film.fixture.scenario.program, true);
        for &[from, to] in
            all.array_windows().filter(|[from, to]| from.1 < to.1 && !to.0.is_closing())
        {
            let passage = film.start(from, to);
            for viewport in SIZES {
                motions += passage.motions.len();
                found.extend(
                    film.faults(&passage, viewport)
                        .iter()
                        .map(|fault| format!("{id} {:?} {:?}: {fault}", to.0, viewport.size)),
                );
            }
        }
    }
    assert!(motions > least_motions, "{motions}");
    assert!(found.is_empty(), "{} faults:\n{}", found.len(), found.join("\n"));
}

#[test]
fn the_passages_of_the_core_course_are_continuous_and_true() {
    assert_sound_lessons(lessons(true), 2_000);
}

#[test]
fn the_passages_of_the_library_are_continuous_and_true() {
    assert_sound_lessons(sample(lessons(false)), share(2_000));
}

#[test]
fn the_passages_of_generated_playground_runs_are_continuous_and_true() {
    let mut found = Vec::new();
    for seed in sample(0..24) {
        let mut rng = Rng::with_seed(seed);
        let mut film = Film::of(Fixture::new(&system(&mut rng)));
        let cue = film.fixture.open_playground();
        let from_ms = rng.i64(0..END_MS / 3);
        let to_ms = from_ms + rng.i64(5_000..END_MS / 2);

        let passage = film.start((Stop::Outcome, from_ms), (Stop::Outcome, to_ms));
        film.cue = cue;
        assert!(!passage.motions.is_empty());
        let faults =
            film.faults(&passage, PLAYGROUND_VIEWPORTS[seed as usize % PLAYGROUND_VIEWPORTS.len()]);
        found.extend(faults.iter().map(|fault| format!("seed {seed}: {fault}")));
    }
    assert!(found.is_empty(), "{} faults:\n{}", found.len(), found.join("\n"));
}
