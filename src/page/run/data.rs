//! The session and its derived data, shared read-only with components.

use super::activity::Activity;
use super::motion::{Motion, Playhead, Recent};
use super::trail::{Pace, Trail};
use crate::base::slice::percent;
use crate::playground::Replay;
use std::cell::{Cell, Ref, RefCell, RefMut};
use std::ops::Deref;
use std::rc::Rc;

use lockstep_analysis::explain::Run;
use lockstep_analysis::index::FactIndex;
use lockstep_sim::base::ids::{ClientId, GroupId, Ms};
use lockstep_sim::processed::{Processed, QueueStall};
use lockstep_sim::session::Session;
use lockstep_sim::world::World;
use lockstep_view::diagram::{DiagramView, QueueView};
use lockstep_view::history::History;
use lockstep_view::timeline::Timeline;

/// At a higher speed, a sign would outlast the state that it explains.
const MAX_DECISION_SPEED: f64 = 2.0;

/// A session and the data derived from its facts.
pub(crate) struct RunData {
    /// The simulation session.
    pub session: Session,
    /// View model of the timeline.
    pub timeline: Timeline,
    /// Past events that the diagram needs.
    pub history: History,
    /// The outcomes of the messages, for the Processed column.
    pub(crate) processed: Processed,
    pub(crate) activity: Activity,
    /// Incremented whenever recorded facts are replaced: by a new run, or a command after a rewind.
    pub generation: u32,
    /// Time of the playback clock, in ms; at or after the current event. A rendered frame may be
    /// older.
    pub now_ms: Cell<Ms>,
    fact_index: RefCell<FactIndex>,
    /// The generation and number of the facts in the timeline and the history.
    fed: (u32, usize),
    /// The same for the fact index, which a component may have brought further.
    indexed: Cell<(u32, usize)>,
    trail: Trail,
    recent: Recent,
    /// The position in a passage, and the state that its motion shows.
    playhead: Option<Playhead>,
    motion_world: Option<World>,
    /// Whether a lesson plays from step to step, and not at a fixed speed.
    pub(crate) is_guided: bool,
}

impl RunData {
    /// Returns the fact index for explanations, with all recorded facts.
    pub(crate) fn fact_index(&self) -> Ref<'_, FactIndex> {
        self.index(self.session.recorded_facts().len());
        self.fact_index.borrow()
    }

    /// Returns the fact index without extending it. During a seek, it lacks the latest facts.
    pub(crate) fn fed_index(&self) -> Ref<'_, FactIndex> {
        self.fact_index.borrow()
    }

    /// Extends the fact index to the first `count` facts.
    fn index(&self, count: usize) {
        let (generation, indexed) = self.indexed.get();
        if generation != self.generation || indexed < count {
            let facts = &self.session.recorded_facts()[..count];
            self.fact_index.borrow_mut().update(facts, self.generation);
            self.indexed.set((self.generation, count));
        }
    }

    /// Returns the lag and the ongoing stall of a queue of `diagram`, in the state that the diagram shows.
    pub(crate) fn progress(
        &self,
        diagram: &DiagramView,
        queue: &QueueView,
        now_ms: Ms,
    ) -> (i64, Option<QueueStall>) {
        let Some(group) = &diagram.group else { return (queue.lag(), None) };
        let history =
            self.processed.queue(self.shown_world(), GroupId(group.index as u16), queue.queue);
        (history.lag().into(), history.stall(self.diagram_ms().unwrap_or(now_ms)))
    }

    /// Returns a copy of the world advanced to `now_ms`, which is at or after the current event.
    /// Queries then see the clock's time instead of the last event's.
    pub(crate) fn world_at(&self, now_ms: Ms) -> World {
        let mut world = self.session.world().clone();
        world.wait_until(now_ms);
        world
    }

    /// Starts another run, and returns the one that it replaces.
    pub(crate) fn replace(&mut self, session: Session) -> Replay {
        let replaced = Replay {
            session: std::mem::replace(&mut self.session, session),
            index: self.fact_index.take(),
            generation: self.generation,
            processed: std::mem::take(&mut self.processed),
        };
        self.generation += 1;
        self.end_animation();
        replaced
    }

    /// Adds at most `limit` new facts to the derived data.
    pub(crate) fn feed(&mut self, limit: usize) {
        let facts = self.session.recorded_facts();
        let facts = &facts[..facts.len().min(self.fed_facts().saturating_add(limit))];
        if self.fed.0 != self.generation {
            // The session may be a new one, whose own generation does not show that.
            self.processed = Processed::default();
            self.activity = Activity::default();
        }
        self.activity.feed(facts);
        self.processed.feed_up_to(&self.session, facts.len());
        self.fed = (self.generation, facts.len());
        self.index(facts.len());
        self.timeline.update(facts, self.generation);
        let clients = &self.session.world().clients;
        let group_of = |client: ClientId| clients.get(client.index()).map(|c| c.group());
        self.history.update(facts, self.generation, &group_of);
    }

    fn fed_facts(&self) -> usize {
        Some(self.fed).filter(|fed| fed.0 == self.generation).map_or(0, |fed| fed.1)
    }

    /// Whether the derived data covers all recorded facts.
    pub(crate) fn is_fed(&self) -> bool {
        self.fed == (self.generation, self.session.recorded_facts().len())
    }

    /// Returns the share of the recorded facts that the derived data covers.
    pub(crate) fn fed_percent(&self) -> u8 {
        percent(0, self.fed_facts() as i64, self.session.recorded_facts().len() as i64)
    }

    /// Prepares the derived data for a frame. A pending seek feeds the new facts itself.
    pub(crate) fn renew(&mut self, is_seeking: bool) {
        self.feed(if is_seeking { 0 } else { usize::MAX });
        if self.playhead.is_none() && !self.trail.has_followed(&self.session) {
            self.end_animation();
        }
    }

    /// Returns the diagram's position in the run.
    pub(crate) fn trail(&self) -> &Trail {
        &self.trail
    }

    /// Returns the state that the diagram shows. It is behind the session while tokens travel.
    pub(crate) fn shown_world(&self) -> &World {
        let of_wave = self.trail.travel().map(|travel| &travel.before);
        self.motion_world.as_ref().or(of_wave).unwrap_or(self.session.world())
    }

    /// Returns the virtual time that the diagram shows, unless it shows the session's present.
    pub(crate) fn diagram_ms(&self) -> Option<Ms> {
        match &self.playhead {
            Some(playhead) if self.motion_world.is_some() => Some(playhead.now_ms()),
            _ => Some(self.trail.travel()?.wave.at_ms),
        }
    }

    pub(crate) fn playhead(&self) -> Option<&Playhead> {
        self.playhead.as_ref()
    }

    pub(crate) fn recent(&self) -> &Recent {
        &self.recent
    }

    /// Shows a position in a passage, which the session has reached. Returns true if that is in another motion.
    pub(crate) fn show(&mut self, playhead: &Playhead) -> bool {
        let is_new = self.playhead.replace(playhead.clone()).is_none_or(|last| {
            !Rc::ptr_eq(&last.passage, &playhead.passage) || last.index() != playhead.index()
        });
        if let Some(motion) = playhead.motion().filter(|_| is_new) {
            self.motion_world = Some(self.session.world_at(motion.event, self.motion_world.take()));
        }
        is_new
    }

    /// Lets the trail follow the session. Returns true if a wave has started or was abandoned.
    pub(crate) fn follow(&mut self, pace: Pace) -> bool {
        let mut trail = std::mem::take(&mut self.trail);
        let was_travelling = trail.travel().is_some();
        trail.follow(&self.session, || self.fact_index(), pace);
        self.trail = trail;
        was_travelling != self.trail.travel().is_some()
    }

    pub(crate) fn set_queue_count(&mut self, count: usize) {
        self.trail.set_queue_count(count);
    }

    pub(crate) fn expect_manual_send(&mut self) {
        self.trail.expect_manual_send();
    }

    /// Advances the trail and the recent decisions by real time. Returns true if the diagram has to be rendered.
    pub(crate) fn advance_trail(&mut self, passed_ms: f64) -> bool {
        self.trail.advance(&self.session, passed_ms) | self.recent.advance(passed_ms)
    }

    /// Starts the decisions that the diagram has reached. Returns true if there are any.
    pub(crate) fn follow_decisions(&mut self, speed: f64, now_ms: Ms) -> bool {
        let event = self.shown_world().event();
        let motion = self.playhead.as_ref().and_then(Playhead::motion);
        let is_fast = speed > MAX_DECISION_SPEED || motion.is_some_and(Motion::is_fast_forward);
        if !self.trail.is_light() || is_fast || !self.is_fed() {
            self.recent = Recent::after(event);
            return false;
        }
        let shown_ms = self.diagram_ms().unwrap_or(now_ms);
        let planned = self.playhead.as_ref().map_or(&[][..], |playhead| &playhead.passage.motions);
        self.recent.follow(
            &Run::of(&self.session, &self.fact_index.borrow()),
            event,
            shown_ms,
            planned,
        )
    }

    /// Ends any animation, so that the diagram shows the session's present.
    pub(crate) fn end_animation(&mut self) {
        self.show_present();
        self.recent = Recent::after(self.session.event());
    }

    /// Like [`Self::end_animation`], but the signs of recent decisions play on.
    pub(crate) fn show_present(&mut self) {
        self.trail.jump(&self.session);
        self.playhead = None;
        self.motion_world = None;
    }
}

/// Read access to [`RunData`]. Only the app writes, and it holds no borrow across a render.
#[derive(Clone)]
pub(crate) struct RunHandle(Rc<RefCell<RunData>>);

impl PartialEq for RunHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl std::fmt::Debug for RunHandle {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("CoreHandle")
    }
}

impl RunHandle {
    /// Borrows the current state.
    pub(crate) fn read(&self) -> Ref<'_, RunData> {
        self.0.borrow()
    }
}

/// Write access to a run. Only the app holds one; components get a [`RunHandle`], so they cannot
/// change the run.
pub(crate) struct RunOwner(RunHandle);

impl RunOwner {
    pub(crate) fn new(session: Session) -> Self {
        Self(RunHandle(Rc::new(RefCell::new(RunData {
            session,
            timeline: Timeline::new(),
            history: History::default(),
            processed: Processed::default(),
            activity: Activity::default(),
            generation: 0,
            now_ms: Cell::default(),
            fact_index: RefCell::default(),
            fed: (0, 0),
            indexed: Cell::default(),
            trail: Trail::default(),
            recent: Recent::default(),
            playhead: None,
            motion_world: None,
            is_guided: false,
        }))))
    }

    pub(crate) fn write(&self) -> RefMut<'_, RunData> {
        self.0.0.borrow_mut()
    }
}

impl Deref for RunOwner {
    type Target = RunHandle;

    fn deref(&self) -> &RunHandle {
        &self.0
    }
}
