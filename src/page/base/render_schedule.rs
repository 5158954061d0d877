//! Render throttling during playback. The diagram renders about 20 times per second; the rest of the
//! page renders less often and in other animation frames. Positions, rings and clocks are painted
//! in every frame, independently of rendering.
//!
//! User input renders immediately. A forward step or jump renders the diagram first and the rest a
//! frame later, so that long lists do not delay the diagram.

/// Minimum real time between diagram renders: every third frame at 60 fps.
const DIAGRAM_MS: f64 = 45.0;

/// Minimum number of animation frames between diagram renders. At low frame rates this reserves a
/// share of the frames for animation.
const BETWEEN: u8 = 2;

/// The same limits for a diagram without moving tokens, where only bars grow: every sixth frame.
const STEADY_MS: f64 = 95.0;
const BETWEEN_STEADY: u8 = 5;

/// Real time after which the diagram renders regardless of the frame count.
const DIAGRAM_DEADLINE_MS: f64 = 150.0;

/// Minimum real time between renders of the rest of the page.
const REST_MS: f64 = 150.0;

/// Minimum number of frames between them while tokens travel or the diagram has many queues. At 60 fps
/// this is within [`REST_MS`]; at low frame rates it leaves most frames to the motion.
const REST_FRAMES: u8 = 8;

/// The work done in one animation frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RenderScope {
    /// Paint animations without rendering.
    Paint,
    /// Render the diagram.
    Diagram,
    /// Render everything except the diagram, using the diagram's frame.
    Calm,
    /// Render everything.
    All,
}

/// Scheduler that assigns rendering work to animation frames.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RenderSchedule {
    diagram_ms: f64,
    rest_ms: f64,
    /// Frames since the last diagram render.
    between: u8,
    /// Frames since the last render of the rest of the page.
    since_rest: u8,
    /// Whether the diagram has no moving tokens.
    steady: bool,
    /// Whether tokens are travelling, so that the rest of the diagram does not change.
    travelling: bool,
    /// Whether the next frame is reserved for displaying a step's diagram render.
    held: bool,
    /// Start of the current series of steps during which only the diagram was rendered.
    only_pictures_ms: Option<f64>,
    /// Whether events have run that the diagram does not show yet.
    late: bool,
    /// Whether the rest of the page lags behind the diagram.
    behind: bool,
}

impl Default for RenderSchedule {
    fn default() -> Self {
        Self {
            diagram_ms: f64::MIN,
            rest_ms: f64::MIN,
            between: BETWEEN,
            since_rest: REST_FRAMES,
            steady: false,
            travelling: false,
            held: false,
            only_pictures_ms: None,
            late: false,
            behind: false,
        }
    }
}

impl RenderSchedule {
    /// Returns the work for the frame at `real_ms`. `changed` is true if an event ran in it.
    pub(crate) fn turn(&mut self, real_ms: f64, changed: bool) -> RenderScope {
        self.late |= changed;
        if std::mem::take(&mut self.held) {
            // Bound the delay, or continuous scrubbing would starve the rest of the page.
            let since_ms = *self.only_pictures_ms.get_or_insert(real_ms);
            if real_ms - since_ms < REST_MS {
                return RenderScope::Paint;
            }
        }
        if self.late && !self.travelling && self.diagram_is_due(real_ms) {
            return RenderScope::Diagram;
        }
        self.between = self.between.saturating_add(1);
        self.since_rest = self.since_rest.saturating_add(1);
        let has_room = !(self.travelling || self.steady) || self.since_rest >= REST_FRAMES;
        if self.behind && has_room && real_ms - self.rest_ms >= REST_MS {
            return RenderScope::Calm;
        }
        RenderScope::Paint
    }

    fn diagram_is_due(&self, real_ms: f64) -> bool {
        let passed_ms = real_ms - self.diagram_ms;
        let (least_ms, between) = match self.steady {
            true => (STEADY_MS, BETWEEN_STEADY),
            false => (DIAGRAM_MS, BETWEEN),
        };
        let is_paced = passed_ms >= least_ms && self.between >= between;
        is_paced || passed_ms >= DIAGRAM_DEADLINE_MS
    }

    /// Records a diagram render.
    pub(crate) fn drawn(&mut self, real_ms: f64) {
        self.diagram_ms = real_ms;
        self.between = 0;
        self.late = false;
        self.behind = true;
    }

    /// Sets whether the diagram has no moving tokens and can render less often.
    pub(crate) fn keep_steady(&mut self, steady: bool) {
        self.steady = steady;
    }

    /// Sets whether tokens are travelling. The diagram shows the state that they have left until
    /// they arrive, so new events do not render it.
    pub(crate) fn set_travelling(&mut self, travelling: bool) {
        self.travelling = travelling;
    }

    /// Schedules the rest of the page right after a step: the next frame displays the diagram, and
    /// the one after it renders the rest.
    pub(crate) fn hurry(&mut self) {
        (self.rest_ms, self.since_rest) = (f64::MIN, REST_FRAMES);
        self.held = true;
    }

    /// Schedules the rest of the page for the next frame that does not render the diagram.
    pub(crate) fn request_rest(&mut self) {
        self.rest_ms = f64::MIN;
        self.since_rest = REST_FRAMES;
        self.behind = true;
    }

    /// Whether the rest of the page lags behind the diagram.
    pub(crate) fn is_behind(&self) -> bool {
        self.behind
    }

    /// Records that the rest of the page has caught up with the diagram.
    pub(crate) fn caught_up(&mut self, real_ms: f64) {
        (self.rest_ms, self.since_rest) = (real_ms, 0);
        self.only_pictures_ms = None;
        self.behind = false;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the scopes of `frames` frames at the given rate, with an event in every frame.
    fn turns(frames: u32, per_second: f64) -> Vec<RenderScope> {
        turns_of(RenderSchedule::default(), frames, per_second)
    }

    fn turns_of(mut schedule: RenderSchedule, frames: u32, per_second: f64) -> Vec<RenderScope> {
        let turn = |frame| {
            let real_ms = f64::from(frame) * 1_000.0 / per_second;
            let turn = schedule.turn(real_ms, true);
            match turn {
                RenderScope::Diagram => schedule.drawn(real_ms),
                RenderScope::Calm => schedule.caught_up(real_ms),
                _ => {}
            }
            turn
        };
        (0..frames).map(turn).collect()
    }

    #[test]
    fn most_frames_only_paint_and_none_renders_twice() {
        let turns = turns(600, 60.0);
        let count = |wanted| turns.iter().filter(|turn| **turn == wanted).count();
        assert_eq!(count(RenderScope::Diagram), 200);
        assert!((45..=67).contains(&count(RenderScope::Calm)), "{}", count(RenderScope::Calm));
        assert!(count(RenderScope::Paint) > 300);
    }

    #[test]
    fn a_steady_diagram_renders_half_as_often() {
        let mut schedule = RenderSchedule::default();
        schedule.keep_steady(true);
        let turns = turns_of(schedule, 600, 60.0);
        let count = |wanted| turns.iter().filter(|turn| **turn == wanted).count();
        assert_eq!(count(RenderScope::Diagram), 100);
        assert!((45..=67).contains(&count(RenderScope::Calm)), "{}", count(RenderScope::Calm));
        // At low frame rates a steady diagram has the same deadline as any other.
        let mut schedule = RenderSchedule::default();
        schedule.keep_steady(true);
        let of_slow = turns_of(schedule, 60, 6.0);
        assert!(of_slow.iter().all(|turn| *turn == RenderScope::Diagram));
    }

    #[test]
    fn events_do_not_render_the_diagram_while_tokens_travel() {
        let mut schedule = RenderSchedule::default();
        schedule.set_travelling(true);
        assert!(!turns_of(schedule, 60, 6.0).contains(&RenderScope::Diagram));
        assert_eq!(schedule.turn(0.0, true), RenderScope::Paint);
        schedule.set_travelling(false);
        assert_eq!(schedule.turn(16.0, false), RenderScope::Diagram);
    }

    #[test]
    fn travelling_tokens_get_most_of_the_slow_frames() {
        let mut schedule = RenderSchedule::default();
        schedule.set_travelling(true);
        let mut frame = |number: u32| {
            let real_ms = f64::from(number) * 100.0;
            schedule.drawn(real_ms);
            let turn = schedule.turn(real_ms, true);
            if turn == RenderScope::Calm {
                schedule.caught_up(real_ms);
            }
            turn
        };
        assert_eq!((0..80).map(&mut frame).filter(|turn| *turn == RenderScope::Calm).count(), 10);
    }

    #[test]
    fn new_text_renders_at_once_without_the_diagram() {
        let mut schedule = RenderSchedule::default();
        schedule.set_travelling(true);
        schedule.caught_up(0.0);
        assert_eq!(schedule.turn(16.0, true), RenderScope::Paint);

        schedule.request_rest();
        assert_eq!(schedule.turn(33.0, true), RenderScope::Calm);
    }

    #[test]
    fn slow_frames_mostly_paint_as_well() {
        let of_slow = turns(300, 20.0);
        let count =
            |turns: &[RenderScope], wanted| turns.iter().filter(|turn| **turn == wanted).count();
        assert_eq!(count(&of_slow, RenderScope::Diagram), 100);
        assert!(count(&of_slow, RenderScope::Paint) >= 100, "{of_slow:?}");
        // Below seven frames per second, every frame renders the diagram.
        assert_eq!(count(&turns(60, 6.0), RenderScope::Diagram), 60);
    }

    #[test]
    fn a_step_renders_the_diagram_first_and_the_rest_a_frame_later() {
        let mut schedule = RenderSchedule::default();
        schedule.drawn(0.0);
        schedule.caught_up(0.0);
        // Two steps within one frame share a single render of the rest.
        for _ in 0..2 {
            schedule.drawn(10.0);
            schedule.hurry();
        }
        assert_eq!(schedule.turn(16.0, false), RenderScope::Paint);
        assert!(schedule.is_behind());
        assert_eq!(schedule.turn(33.0, false), RenderScope::Calm);
        schedule.caught_up(33.0);
        assert!(!schedule.is_behind());
        assert_eq!(schedule.turn(50.0, false), RenderScope::Paint);
    }

    #[test]
    fn continuous_scrubbing_does_not_starve_the_rest_of_the_page() {
        let mut schedule = RenderSchedule::default();
        let mut drag = |frame: u32| {
            let real_ms = 5_000.0 + f64::from(frame) * 16.0;
            schedule.drawn(real_ms);
            schedule.hurry();
            let turn = schedule.turn(real_ms, false);
            if turn == RenderScope::Calm {
                schedule.caught_up(real_ms);
            }
            turn
        };
        let rests = (0..60).map(&mut drag).filter(|turn| *turn == RenderScope::Calm).count();
        assert!((5..=7).contains(&rests), "{rests}");
    }

    #[test]
    fn the_last_event_is_rendered_without_further_events() {
        let mut schedule = RenderSchedule::default();
        assert_eq!(schedule.turn(0.0, true), RenderScope::Diagram);
        schedule.drawn(0.0);
        assert_eq!(schedule.turn(16.0, true), RenderScope::Calm);
        schedule.caught_up(16.0);
        assert_eq!(schedule.turn(33.0, false), RenderScope::Paint);
        assert_eq!(schedule.turn(50.0, false), RenderScope::Diagram);
        schedule.drawn(50.0);
        assert_eq!(schedule.turn(160.0, false), RenderScope::Paint);
        assert_eq!(schedule.turn(170.0, false), RenderScope::Calm);
        schedule.caught_up(170.0);
        assert_eq!(schedule.turn(900.0, false), RenderScope::Paint);
    }
}
