//! The trail: the diagram's own position in the run, which follows the session wave by wave.
//!
//! The session moves at once. The diagram keeps showing the state before a [`Wave`] while its tokens
//! travel, and moves on when they have arrived, so it never shows a state too early. When there are
//! too many legs to show one by one, the diagram keeps up with the session and shows [`Flow`].

use std::cell::Cell;
use std::collections::VecDeque;

use lockstep_analysis::explain::Run;
use lockstep_analysis::index::FactIndex;
use lockstep_sim::base::ids::ClientId;
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;
use lockstep_view::itinerary::{
    Leg, Station, Wave, is_inner_movement, is_movement, waves_through_caches,
};

use super::flow::Flow;

/// Real time of a wave that is not hurried, in ms.
pub(crate) const WAVE_MS: f64 = 440.0;
/// Shortest wave: five frames at 60 Hz.
pub(crate) const MIN_WAVE_MS: f64 = 80.0;
/// A leg into or out of a delay level passes the commit log, and takes this much longer.
const DELAY_LEG_FACTOR: f64 = 2.5;
/// Speed from which tokens no longer travel one by one.
const FLOW_SPEED: f64 = 20.0;
/// Longest real time that one frame advances a wave. On a slow machine a wave takes longer, so
/// that its tokens are still drawn along their path.
pub(crate) const MAX_FRAME_MS: f64 = 40.0;
/// Target real time for all waves of one step.
const STEP_MS: f64 = 7_000.0;
/// Most movements of one step that are shown one by one.
const MAX_STEP_MOVEMENTS: usize = 260;
/// Longest real time for which the diagram is behind a clock that runs at a fixed speed. A wave that
/// cannot arrive in this time is not shown.
const MAX_LAG_MS: f64 = 480.0;
/// The same for a message that the user has sent: enough for its three legs, unhurried.
const MANUAL_SEND_LAG_MS: f64 = 1_500.0;
/// Real time that a wave needs beyond its motion: the frame that shows its arrival, and one spare.
const ARRIVAL_MS: f64 = 32.0;
/// Most waves that may wait at a fixed speed.
const MAX_BACKLOG: usize = 40;
/// Most movements within about [`LOAD_WINDOW_MS`] that all travel at a fixed speed. With more, each
/// wave would last only a frame or two, so only those with [`LOADED_WAVE_MS`] left are shown.
const MAX_LOAD: f64 = 40.0;
const LOAD_WINDOW_MS: f64 = 2_000.0;
const LOADED_WAVE_MS: f64 = 400.0;
/// With more queues, the few waves that fit would show too little of such a load, so it is a flow.
const MAX_LOADED_QUEUES: usize = 12;
/// With more queues, nearly every path is out of sight, and no token travels.
const MAX_TRAVEL_QUEUES: usize = 64;
/// Each hurried wave takes this share of the one before, until the target is reached. The first
/// repetitions of a pattern stay slow enough to follow.
const RAMP: f64 = 0.85;

/// How fast the trail follows the session.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Pace {
    /// The user stepped forward; the clock is stopped.
    Step,
    /// The clock runs at this speed and never waits.
    Fixed(f64),
    /// The load is too heavy for single tokens.
    Flow,
}

/// The wave in progress.
pub(crate) struct Travel {
    /// Its legs.
    pub wave: Wave,
    /// The state that the diagram shows meanwhile.
    pub before: World,
    /// The state on arrival.
    pub after: World,
    /// Progress from 0 to 1.
    pub progress: f64,
    duration_ms: f64,
    /// Real time by which it has to arrive; infinite unless the speed is fixed.
    due_ms: f64,
}

fn are_independent(first: &Wave, second: &Wave) -> bool {
    // Together, the end of one call and the start of the next would look like two calls at once.
    let is_next_call = |a: &Leg, b: &Leg| match (a.from, b.to) {
        (Station::Consumer { queue: left, .. }, Station::Consumer { queue, .. }) => {
            left == queue && a.group == b.group
        }
        _ => false,
    };
    let conflicts =
        |a: &Leg| second.legs.iter().any(|b| a.msg == b.msg || a.to == b.to || is_next_call(a, b));
    !first.legs.iter().any(conflicts)
}

/// The diagram's position in one run.
#[derive(Default)]
pub(crate) struct Trail {
    /// The last event whose waves are queued.
    event: u32,
    /// Waves that wait, each with the real time by which it has to arrive.
    queue: VecDeque<(Wave, f64)>,
    /// Real time since the last jump.
    real_ms: f64,
    /// Waves may take until this real time, even if that exceeds the usual lag.
    relaxed_until_ms: f64,
    expects_manual_send: bool,
    /// The first legs of manual sends that have set out ahead of their waves, with their progress.
    head_starts: Vec<(Leg, f64)>,
    /// The number of queues that the diagram draws.
    queue_count: usize,
    /// The consumer whose inside the diagram draws. Its pulls and commits travel too.
    pub(crate) open_consumer: Cell<Option<ClientId>>,
    /// Recent movements that travelled at a fixed speed; it decays with real time.
    load: f64,
    travel: Option<Travel>,
    /// Target real time of a wave; None at a fixed speed.
    target_ms: Option<f64>,
    speed: f64,
    /// Waves started since the target was set.
    started: i32,
    flow: Flow,
}

impl Trail {
    /// Jumps to the session's present without animation.
    pub(crate) fn jump(&mut self, session: &Session) {
        let open_consumer = self.open_consumer.clone();
        let queue_count = self.queue_count;
        *self = Self { event: session.event(), open_consumer, queue_count, ..Self::default() };
    }

    /// Jumps if the session has moved without [`Self::follow`], as in a seek or a step back.
    pub(crate) fn sync(&mut self, session: &Session) {
        if !self.has_followed(session) {
            self.jump(session);
        }
    }

    pub(crate) fn has_followed(&self, session: &Session) -> bool {
        self.event == session.event()
    }

    /// Queues everything that moved since the last call. `index` is only called when single tokens
    /// travel, so a heavy run does not pay for indexing its facts.
    pub(crate) fn follow<I: std::ops::Deref<Target = FactIndex>>(
        &mut self,
        session: &Session,
        index: impl FnOnce() -> I,
        pace: Pace,
    ) {
        if session.event() <= self.event {
            return self.sync(session);
        }
        let shown = std::mem::replace(&mut self.event, session.event());
        let facts = session.facts();
        let new = &facts[facts.partition_point(|record| record.event <= shown)..];
        let open = self.open_consumer.get();
        let is_inner =
            |fact| open.is_some_and(|client| is_inner_movement(fact, session.world(), client));
        // A processed message sets out when its call ends, and not with its acknowledgement.
        let movements = new.iter().filter(|record| match &record.fact {
            Fact::HandlingEnded { outcome, .. } => {
                matches!(outcome, Outcome::Success | Outcome::Commit)
            }
            Fact::MessageAcknowledged { .. } => false,
            fact => is_movement(fact) || is_inner(fact),
        });
        let movements = movements.count();
        let has_pull = new.iter().any(|record| matches!(record.fact, Fact::MessagesPulled { .. }));
        if movements == 0 && !has_pull {
            return;
        }
        let is_manual = std::mem::take(&mut self.expects_manual_send);
        if is_manual {
            self.relaxed_until_ms = self.real_ms + MANUAL_SEND_LAG_MS;
        }
        let has_many_queues = self.queue_count > MAX_LOADED_QUEUES;
        let is_heavy = match pace {
            _ if self.queue_count > MAX_TRAVEL_QUEUES => true,
            Pace::Step => self.queue.len() + movements > MAX_STEP_MOVEMENTS,
            Pace::Fixed(speed) => {
                let waiting = self.queue.len() + movements;
                self.load += movements as f64;
                let is_crowded = self.load > MAX_LOAD && has_many_queues;
                speed >= FLOW_SPEED || waiting > MAX_BACKLOG || is_crowded || self.flow.is_dense()
            }
            Pace::Flow => true,
        };
        if is_heavy {
            self.queue.clear();
            self.head_starts.clear();
            self.travel = None;
            // Spread over many queues, a flow takes a while to become dense. The load keeps it up.
            self.load = if has_many_queues { self.load.min(2.0 * MAX_LOAD) } else { 0.0 };
            return self.flow.record(new);
        }
        let due_ms = match pace {
            Pace::Fixed(_) => self.relaxed_until_ms.max(self.real_ms + MAX_LAG_MS),
            _ => f64::INFINITY,
        };
        let waves = waves_through_caches(&Run::of(session, &index()), shown, open);
        if is_manual && self.travel.is_some() {
            let mut legs = waves.iter().flat_map(|wave| &wave.legs);
            if let Some(leg) = legs.find(|leg| matches!(leg.from, Station::Producer(_))) {
                self.head_starts.push((*leg, 0.0));
            }
        }
        self.queue.extend(waves.into_iter().map(|wave| (wave, due_ms)));
        let target_ms = match pace {
            Pace::Step => Some(STEP_MS / self.queue.len().max(1) as f64),
            Pace::Fixed(_) | Pace::Flow => None,
        };
        if target_ms != self.target_ms && (self.travel.is_none() || pace != Pace::Step) {
            self.started = 0;
        }
        self.target_ms = target_ms;
        self.speed = if let Pace::Fixed(speed) = pace { speed } else { 1.0 };
        if self.travel.is_none() {
            self.start(session, None);
        }
    }

    /// Advances by `passed_ms` of real time. Returns true if the diagram has to be rendered.
    pub(crate) fn advance(&mut self, session: &Session, passed_ms: f64) -> bool {
        let flow_ended = self.flow.decay(passed_ms);
        self.real_ms += passed_ms;
        self.load *= (-passed_ms / LOAD_WINDOW_MS).exp();
        let is_loaded = self.load > MAX_LOAD;
        for (_, progress) in &mut self.head_starts {
            *progress = (*progress + passed_ms.min(MAX_FRAME_MS) / WAVE_MS).min(1.0);
        }

        // Tokens are painted at their destination for one frame before the state changes.
        let is_over = |travel: &mut Travel| travel.progress >= 1.0 || travel.due_ms < self.real_ms;
        if let Some(arrived) = self.travel.take_if(is_over) {
            let least_ms = if is_loaded { LOADED_WAVE_MS } else { 0.0 };
            self.queue.retain(|(_, due_ms)| *due_ms >= self.real_ms + least_ms);
            let is_queued = |leg: &Leg| self.queue.iter().any(|(wave, _)| wave.legs.contains(leg));
            self.head_starts.retain(|(leg, _)| is_queued(leg));
            self.start(session, Some(arrived.after));
            return true;
        }
        if let Some(travel) = &mut self.travel {
            // Move fast enough for this wave and for each waiting one to arrive in time.
            let waiting = self.queue.iter().filter(|_| !is_loaded).map(|(_, due_ms)| *due_ms);
            let deadlines = [travel.due_ms].into_iter().chain(waiting);
            let rates = deadlines.zip(0_u32..).map(|(due_ms, ahead)| {
                let ahead = f64::from(ahead);
                let left_ms = due_ms - self.real_ms - ARRIVAL_MS * (ahead + 1.0);
                (ahead + 1.0 - travel.progress) / left_ms.max(1.0)
            });
            let hurried = passed_ms * rates.fold(0.0, f64::max);
            let step = hurried.max(passed_ms.min(MAX_FRAME_MS) / travel.duration_ms);
            travel.progress = (travel.progress + step).min(1.0);
        }
        flow_ended
    }

    /// Starts the next wave, if any. `shown` is the state on which the previous one ended.
    fn start(&mut self, session: &Session, shown: Option<World>) {
        let Some((mut wave, due_ms)) = self.queue.pop_front() else { return };
        // At a fixed speed, waves that share no message or destination travel together.
        while let Some((next, _)) =
            self.queue.pop_front_if(|(next, _)| due_ms.is_finite() && are_independent(&wave, next))
        {
            wave.legs.extend(next.legs);
            wave.after_event = next.after_event;
        }

        // An earlier event without facts, such as the response to a lock request, has happened too.
        while session.event_at(wave.before_event + 1).is_some_and(|at_ms| at_ms < wave.at_ms) {
            wave.before_event += 1;
        }

        let before = session.world_at(wave.before_event, shown);
        let after = session.world_at(wave.after_event, Some(before.clone()));
        let wanted_ms = match self.target_ms {
            Some(target_ms) => target_ms.max(WAVE_MS * RAMP.powi(self.started)),
            None => WAVE_MS / self.speed.max(1.0).sqrt(),
        };
        self.started += 1;
        let is_delay = |station| matches!(station, Station::Delay(_));
        let is_long = wave.legs.iter().any(|leg| is_delay(leg.from) || is_delay(leg.to));
        let factor = if is_long { DELAY_LEG_FACTOR } else { 1.0 };
        let duration_ms = wanted_ms.clamp(MIN_WAVE_MS, WAVE_MS) * factor;
        self.travel = Some(Travel { wave, before, after, progress: 0.0, duration_ms, due_ms });
    }

    /// Returns the wave in progress; None when the diagram shows the session's present.
    pub(crate) fn travel(&self) -> Option<&Travel> {
        self.travel.as_ref()
    }

    /// Returns the recent traffic that was not shown token by token.
    pub(crate) fn flow(&self) -> &Flow {
        &self.flow
    }

    /// Whether animation frames are needed even though the clock may be stopped.
    pub(crate) fn is_active(&self) -> bool {
        self.travel.is_some() || !self.flow.is_empty()
    }
}

impl Trail {
    /// Whether the traffic is light enough to show single decisions.
    pub(crate) fn is_light(&self) -> bool {
        self.flow.is_empty() && self.load <= MAX_LOAD / 2.0
    }

    /// Whether a passage can take over: nothing moves, and tokens would be in sight.
    pub(crate) fn allows_passage(&self) -> bool {
        !self.is_active() && self.queue_count <= MAX_TRAVEL_QUEUES
    }

    pub(crate) fn set_queue_count(&mut self, count: usize) {
        self.queue_count = count;
    }

    /// Gives the next waves the time to show a manual send from its producer to its consumer. If
    /// its first wave has to wait for others, its token leaves the producer meanwhile.
    pub(crate) fn expect_manual_send(&mut self) {
        self.expects_manual_send = true;
    }

    /// Returns the legs of the wave in progress, and those that have set out ahead of theirs.
    pub(crate) fn moving_legs(&self) -> Vec<Leg> {
        let mut legs = self.wave_legs().to_vec();
        for (leg, _) in &self.head_starts {
            if !legs.contains(leg) {
                legs.push(*leg);
            }
        }
        legs
    }

    /// Returns the progress of one of the moving legs, from 0 to 1.
    pub(crate) fn progress_of(&self, leg: &Leg) -> Option<f64> {
        let of_wave = self.travel.as_ref()?.progress;
        Some(match self.head_start(leg) {
            Some(own) if self.wave_legs().contains(leg) => own.max(of_wave),
            Some(own) => own,
            None => of_wave,
        })
    }

    fn wave_legs(&self) -> &[Leg] {
        self.travel.as_ref().map_or(&[], |travel| &travel.wave.legs)
    }

    fn head_start(&self, leg: &Leg) -> Option<f64> {
        self.head_starts.iter().find(|(own, _)| own == leg).map(|(_, progress)| *progress)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FRAME_MS: f64 = 16.0;

    fn session_with(queues: usize, sends: &str) -> Session {
        let source = format!(
            "topic t {queues} queues\ngroup g reads t orderly, handles in 2s\n\
            producer p selects by hash\nconsumer c in g\nat 5s p sends {sends}\n"
        );
        let program = lockstep_scenario::load(&source).unwrap();
        Session::new(program.seed, program.model.clone(), program.journal())
    }

    /// Returns a run and its trail, just before the first send.
    fn before_sends(queues: usize, sends: &str) -> (Session, Trail) {
        let mut session = session_with(queues, sends);
        session.run_until(4_999);

        let mut trail = Trail::default();
        trail.set_queue_count(queues);
        trail.jump(&session);
        (session, trail)
    }

    fn follow(trail: &mut Trail, session: &Session, pace: Pace) {
        trail.follow(session, || Box::new(FactIndex::of(session.facts())), pace);
    }

    /// Plays four seconds, and returns whether a token travels in the last of them.
    fn keeps_travelling(queues: usize, per_second: u32) -> bool {
        let sends = format!("100 messages over 20 groups, {per_second} a second");
        let (mut session, mut trail) = before_sends(queues, &sends);

        let mut has_travelled = false;
        for now_ms in (5_000..9_000).step_by(FRAME_MS as usize) {
            session.run_until(now_ms);
            trail.advance(&session, FRAME_MS);
            follow(&mut trail, &session, Pace::Fixed(1.0));
            has_travelled |= now_ms >= 8_000 && trail.travel().is_some();
        }
        has_travelled
    }

    #[test]
    fn tokens_travel_unless_many_queues_are_busy() {
        assert!(keeps_travelling(12, 20));
        assert!(keeps_travelling(64, 1));
        assert!(!keeps_travelling(16, 20));
        assert!(!keeps_travelling(65, 1));
    }

    #[test]
    fn the_next_message_of_a_queue_sets_out_after_the_last_has_arrived() {
        let mut session = session_with(1, "A1 A2");
        session.run_until(6_999);
        let mut trail = Trail::default();
        trail.jump(&session);

        session.run_until(7_016);
        follow(&mut trail, &session, Pace::Fixed(1.0));
        assert!(matches!(trail.moving_legs()[..], [Leg { to: Station::Acked { .. }, .. }]));
    }

    #[test]
    fn a_wave_starts_after_the_events_that_record_no_fact() {
        // The response that renews the lock of c1 arrives 10 ms before its next call.
        let source = include_str!("../../../www/lessons/04-3-cut-off-45-s.scn");
        let program = lockstep_scenario::load(source).unwrap();
        let mut session = Session::new(program.seed, program.model.clone(), program.journal());
        session.run_until(70_000);

        let mut trail = Trail::default();
        trail.jump(&session);
        session.run_until(70_320);
        follow(&mut trail, &session, Pace::Fixed(1.0));

        let shown = &trail.travel().unwrap().before;
        assert_eq!(session.event_at(shown.event() + 1), Some(70_320));
    }

    #[test]
    fn a_manual_send_sets_out_while_earlier_tokens_travel_on() {
        let (mut session, mut trail) = before_sends(2, "A1");
        session.run_until(5_016);
        follow(&mut trail, &session, Pace::Fixed(1.0));
        trail.advance(&session, FRAME_MS);
        let earlier = trail.moving_legs()[0];
        let earlier_progress = trail.progress_of(&earlier);

        let (_, send) = session_with(2, "B1").journal().last().unwrap().clone();
        let sent_ms = session.do_at(5_032, send);
        session.run_until(sent_ms);
        trail.expect_manual_send();
        follow(&mut trail, &session, Pace::Fixed(1.0));

        let [first, sent] = trail.moving_legs()[..] else { panic!("two tokens should move") };
        assert_eq!((first, trail.progress_of(&first)), (earlier, earlier_progress));

        // It does not start again when its own wave begins.
        let mut reached = 0.0;
        trail.advance(&session, FRAME_MS);
        while trail.moving_legs().contains(&sent) {
            let progress = trail.progress_of(&sent).unwrap();
            assert!(progress > reached || progress == 1.0);
            assert_eq!(trail.moving_legs().iter().filter(|leg| **leg == sent).count(), 1);
            reached = progress;
            trail.advance(&session, FRAME_MS);
        }
        assert_eq!(reached, 1.0);
        assert!(trail.travel().is_some(), "its later legs follow");
    }

    /// Returns the real time that the animation of one send and its delivery takes at normal speed.
    fn journey_ms(is_manual: bool) -> f64 {
        const PAUSE_MS: f64 = 9_000.0;
        let (mut session, mut trail) = before_sends(2, "A1");
        if is_manual {
            trail.expect_manual_send();
        }
        // The first frame after a pause includes the pause.
        trail.advance(&session, PAUSE_MS);
        session.run_until(5_016);
        follow(&mut trail, &session, Pace::Fixed(1.0));

        while trail.travel().is_some() {
            trail.advance(&session, FRAME_MS);
        }
        trail.real_ms - PAUSE_MS
    }

    #[test]
    fn a_manual_send_is_not_hurried() {
        assert!(journey_ms(false) <= 500.0);
        assert!((3.0 * WAVE_MS..=MANUAL_SEND_LAG_MS).contains(&journey_ms(true)));
    }
}
