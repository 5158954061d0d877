//! When the page is rendered while a run plays: the stage some twenty times a second, what is read
//! rather than watched less often and in other animation frames. Positions, rings and clocks do not
//! wait for it, they are painted in every frame.
//!
//! Whatever people do themselves is rendered at once; a step or a jump forward shows its picture first, and
//! the rest in the next frame, so that neither misses the screen for the sake of a list.

/// Least real time between two renderings of the stage: every third frame of 60 in a second.
const STAGE_MS: f64 = 45.0;

/// Animation frames between two renderings of the stage that only paint or render the rest. Where
/// frames come slowly, what moves keeps its share of them.
const BETWEEN: u8 = 2;

/// The same for a stage on which nothing travels and only bars grow: every sixth frame.
const STEADY_MS: f64 = 95.0;
const BETWEEN_STEADY: u8 = 5;

/// After so much real time the stage is rendered however few frames there were.
const STAGE_LATE_MS: f64 = 150.0;

/// Least real time between two renderings of everything else.
const CALM_MS: f64 = 150.0;

/// What an animation frame does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RenderScope {
    /// It paints what moved.
    Paint,
    /// It renders the stage.
    Stage,
    /// It renders everything but the stage, as the stage is already.
    Calm,
    /// It renders all.
    All,
}

/// Shares the animation frames out.
#[derive(Clone, Copy, Debug)]
pub struct RenderSchedule {
    stage_ms: f64,
    calm_ms: f64,
    /// Frames since the stage was rendered.
    between: u8,
    /// Nothing travels on the stage.
    steady: bool,
    /// The next frame brings a step's picture to the screen, and nothing else.
    held: bool,
    /// Since when one step has followed the other, so that only pictures were shown.
    only_pictures_ms: Option<f64>,
    /// Something happened that the stage does not show yet.
    late: bool,
    /// The stage shows something that the rest does not.
    behind: bool,
}

impl Default for RenderSchedule {
    fn default() -> Self {
        Self {
            stage_ms: f64::MIN,
            calm_ms: f64::MIN,
            between: BETWEEN,
            steady: false,
            held: false,
            only_pictures_ms: None,
            late: false,
            behind: false,
        }
    }
}

impl RenderSchedule {
    /// What a frame at `real_ms` is for; `changed` when an event ran in it.
    pub fn turn(&mut self, real_ms: f64, changed: bool) -> RenderScope {
        self.late |= changed;
        if std::mem::take(&mut self.held) {
            // A pointer that drags on would keep the rest away for as long as it does.
            let since_ms = *self.only_pictures_ms.get_or_insert(real_ms);
            if real_ms - since_ms < CALM_MS {
                return RenderScope::Paint;
            }
        }
        if self.late && self.stage_is_due(real_ms) {
            return RenderScope::Stage;
        }
        self.between = self.between.saturating_add(1);
        if self.behind && real_ms - self.calm_ms >= CALM_MS {
            return RenderScope::Calm;
        }
        RenderScope::Paint
    }

    fn stage_is_due(&self, real_ms: f64) -> bool {
        let passed_ms = real_ms - self.stage_ms;
        let (least_ms, between) = match self.steady {
            true => (STEADY_MS, BETWEEN_STEADY),
            false => (STAGE_MS, BETWEEN),
        };
        let is_paced = passed_ms >= least_ms && self.between >= between;
        is_paced || passed_ms >= STAGE_LATE_MS
    }

    /// Notes that the stage is rendered.
    pub fn drawn(&mut self, real_ms: f64) {
        self.stage_ms = real_ms;
        self.between = 0;
        self.late = false;
        self.behind = true;
    }

    /// Notes whether anything travels on the stage that is shown.
    pub fn keep_steady(&mut self, steady: bool) {
        self.steady = steady;
    }

    /// Lets the rest be rendered as soon as the picture of a step is on the screen: the next frame brings
    /// that, the one after it the rest.
    pub fn hurry(&mut self) {
        self.calm_ms = f64::MIN;
        self.held = true;
    }

    /// True while the stage shows something that the rest does not.
    pub fn is_behind(&self) -> bool {
        self.behind
    }

    /// Notes that the rest is rendered as the stage is.
    pub fn caught_up(&mut self, real_ms: f64) {
        self.calm_ms = real_ms;
        self.only_pictures_ms = None;
        self.behind = false;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The turns of so many frames, so many in a second, in which something happens all the time.
    fn turns(frames: u32, per_second: f64) -> Vec<RenderScope> {
        turns_of(RenderSchedule::default(), frames, per_second)
    }

    fn turns_of(mut pace: RenderSchedule, frames: u32, per_second: f64) -> Vec<RenderScope> {
        let turn = |frame| {
            let real_ms = f64::from(frame) * 1_000.0 / per_second;
            let turn = pace.turn(real_ms, true);
            match turn {
                RenderScope::Stage => pace.drawn(real_ms),
                RenderScope::Calm => pace.caught_up(real_ms),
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
        assert_eq!(count(RenderScope::Stage), 200);
        assert!((45..=67).contains(&count(RenderScope::Calm)), "{}", count(RenderScope::Calm));
        assert!(count(RenderScope::Paint) > 300);
    }

    #[test]
    fn a_stage_on_which_nothing_travels_is_rendered_half_as_often() {
        let mut pace = RenderSchedule::default();
        pace.keep_steady(true);
        let turns = turns_of(pace, 600, 60.0);
        let count = |wanted| turns.iter().filter(|turn| **turn == wanted).count();
        assert_eq!(count(RenderScope::Stage), 100);
        assert!((45..=67).contains(&count(RenderScope::Calm)), "{}", count(RenderScope::Calm));
        // On a slow machine it is as late as any other stage, and no later.
        let mut pace = RenderSchedule::default();
        pace.keep_steady(true);
        let of_slow = turns_of(pace, 60, 6.0);
        assert!(of_slow.iter().all(|turn| *turn == RenderScope::Stage));
    }

    #[test]
    fn slow_frames_mostly_paint_as_well() {
        let of_slow = turns(300, 20.0);
        let count =
            |turns: &[RenderScope], wanted| turns.iter().filter(|turn| **turn == wanted).count();
        assert_eq!(count(&of_slow, RenderScope::Stage), 100);
        assert!(count(&of_slow, RenderScope::Paint) >= 100, "{of_slow:?}");
        // With fewer than seven frames in a second, each shows the newest.
        assert_eq!(count(&turns(60, 6.0), RenderScope::Stage), 60);
    }

    #[test]
    fn a_step_has_a_frame_of_its_own_and_the_rest_the_next_one() {
        let mut pace = RenderSchedule::default();
        pace.drawn(0.0);
        pace.caught_up(0.0);
        // A second step within the same frame: its picture, and one rest for both.
        for _ in 0..2 {
            pace.drawn(10.0);
            pace.hurry();
        }
        assert_eq!(pace.turn(16.0, false), RenderScope::Paint);
        assert!(pace.is_behind());
        assert_eq!(pace.turn(33.0, false), RenderScope::Calm);
        pace.caught_up(33.0);
        assert!(!pace.is_behind());
        assert_eq!(pace.turn(50.0, false), RenderScope::Paint);
    }

    #[test]
    fn what_is_read_goes_with_a_pointer_that_drags_on() {
        let mut pace = RenderSchedule::default();
        let mut drag = |frame: u32| {
            let real_ms = 5_000.0 + f64::from(frame) * 16.0;
            pace.drawn(real_ms);
            pace.hurry();
            let turn = pace.turn(real_ms, false);
            if turn == RenderScope::Calm {
                pace.caught_up(real_ms);
            }
            turn
        };
        let calm = (0..60).map(&mut drag).filter(|turn| *turn == RenderScope::Calm).count();
        assert!((5..=7).contains(&calm), "{calm}");
    }

    #[test]
    fn the_last_thing_that_happened_is_shown_though_nothing_follows() {
        let mut pace = RenderSchedule::default();
        assert_eq!(pace.turn(0.0, true), RenderScope::Stage);
        pace.drawn(0.0);
        assert_eq!(pace.turn(16.0, true), RenderScope::Calm);
        pace.caught_up(16.0);
        assert_eq!(pace.turn(33.0, false), RenderScope::Paint);
        assert_eq!(pace.turn(50.0, false), RenderScope::Stage);
        pace.drawn(50.0);
        assert_eq!(pace.turn(160.0, false), RenderScope::Paint);
        assert_eq!(pace.turn(170.0, false), RenderScope::Calm);
        pace.caught_up(170.0);
        assert_eq!(pace.turn(900.0, false), RenderScope::Paint);
    }
}
