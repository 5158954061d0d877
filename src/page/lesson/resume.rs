//! The point at which the learner stopped in each lesson, persisted in local storage.

use super::answers::Answers;
use super::catalogue::{LessonPosition, core_course, next_of};
use super::progress::{Progress, export};
use super::stops::Stop;
use crate::base::storage;
use crate::base::storage::{Area, Kind};

/// The key of the last point. That of any other lesson has a dot and its id appended.
const RESUME: &str = "lockstep.resume";

/// The tab that moved last decides.
const POINT: Kind = Kind { area: Area::Shared, merge: |ours, _| Some(ours.to_owned()), export };

/// The exercise takes about as long as this many steps.
const EXERCISE_STEPS: usize = 3;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ResumePoint {
    pub place: LessonPosition,
    pub stop: Stop,
    /// Number of the last step reached, from 1; 0 before the first.
    pub step: usize,
    /// Whether the exercise's switch is set to the solution.
    pub is_solved: bool,
    pub answers: Answers,
}

impl ResumePoint {
    fn start_of(place: LessonPosition) -> Self {
        Self { place, stop: Stop::Intro, step: 0, is_solved: false, answers: Answers::default() }
    }

    fn last() -> Option<Self> {
        Self::parse(&storage::read(Area::Shared, RESUME)?)
    }

    /// Loads the point at which the learner left a lesson.
    pub(crate) fn of(id: &str) -> Option<Self> {
        let own = || Self::parse(&storage::read(Area::Shared, &format!("{RESUME}.{id}"))?);
        Self::last().filter(|last| last.place.lesson.id == id).or_else(own)
    }

    /// Like [`Self::of`], if the lesson has something left.
    pub(crate) fn unfinished(id: &str, progress: &Progress) -> Option<Self> {
        Self::of(id).filter(|point| point.stop != Stop::Intro && !point.is_finished(progress))
    }

    /// A lesson is done at its last step, but goes on to its takeaway.
    fn is_finished(&self, progress: &Progress) -> bool {
        let is_revisit =
            self.step < self.place.lesson.steps && progress.is_done(self.place.lesson.id);
        self.stop == Stop::Takeaway || is_revisit
    }

    pub(crate) fn save(&self) {
        if let Some(last) = Self::last().filter(|last| last.place != self.place) {
            let key = format!("{RESUME}.{}", last.place.lesson.id);
            storage::write_quietly(&POINT, &key, &last.print());
        }
        storage::write_quietly(&POINT, RESUME, &self.print());
    }

    /// Returns where Continue leads: into the open lesson, to the one after a finished lesson, or to
    /// the first unfinished core lesson. `None` means that the core course is complete.
    pub(crate) fn suggested(progress: &Progress) -> Option<Self> {
        let is_done = |place: &LessonPosition| progress.is_done(place.lesson.id);
        let is_complete = core_course().all(|place| is_done(&place));
        let last = Self::last().filter(|last| !(is_complete && last.place.is_core()));
        if last.as_ref().is_some_and(|last| !last.is_finished(progress)) {
            return last;
        }

        let next = last.and_then(|last| next_of(last.place.lesson.id));
        let place = next.into_iter().chain(core_course()).find(|place| !is_done(place))?;
        Some(Self::unfinished(place.lesson.id, progress).unwrap_or_else(|| Self::start_of(place)))
    }

    /// Returns the remaining share of the lesson's estimated time.
    pub(crate) fn minutes_left(&self) -> usize {
        let lesson = self.place.lesson;
        let steps = lesson.steps + EXERCISE_STEPS;
        (lesson.minutes * (steps - self.step)).div_ceil(steps)
    }

    /// Parses `core-07-consumer-crash 3 question-1 a0=2`: the lesson, the step, the stop and the
    /// answers. An unknown stop falls back to the step.
    fn parse(text: &str) -> Option<Self> {
        let mut words = text.splitn(4, ' ');
        let place = LessonPosition::of(words.next()?)?;
        let step = words.next()?.parse::<usize>().ok()?.min(place.lesson.steps);
        let name = words.next()?;
        let question = || name.strip_prefix("question-")?.parse::<usize>().ok()?.checked_sub(1);
        let stop = match name {
            "exercise" | "solution" => Stop::Exercise,
            "takeaway" => Stop::Takeaway,
            _ => question().map_or(Self::stop_of_step(step), Stop::Question),
        };
        let answers = Answers::parse(words.next().unwrap_or_default());
        Some(Self { place, stop, step, is_solved: name == "solution", answers })
    }

    pub(crate) fn stop_of_step(step: usize) -> Stop {
        step.checked_sub(1).map_or(Stop::Intro, Stop::Step)
    }

    fn print(&self) -> String {
        let stop = match self.stop {
            Stop::Intro | Stop::Step(_) | Stop::Outcome => "step".to_owned(),
            Stop::Question(index) => format!("question-{}", index + 1),
            Stop::Exercise if self.is_solved => "solution".to_owned(),
            Stop::Exercise => "exercise".to_owned(),
            Stop::Takeaway => "takeaway".to_owned(),
        };
        format!("{} {} {stop} {}", self.place.lesson.id, self.step, self.answers.print())
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    #![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

    use super::*;
    use crate::lesson::progress::Mark;

    const CRASH: &str = "core-07-consumer-crash";

    fn point(text: &str) -> ResumePoint {
        ResumePoint::parse(text).unwrap()
    }

    fn suggested() -> Option<(String, Stop)> {
        let point = ResumePoint::suggested(&Progress::load())?;
        Some((point.place.number_text(), point.stop))
    }

    #[test]
    fn every_stop_survives_storage() {
        for (rest, stop) in [
            ("0 step ", Stop::Intro),
            ("2 step h0=1", Stop::Step(1)),
            ("2 question-1 a0=2 h0=1", Stop::Question(0)),
            ("3 exercise a0=2", Stop::Exercise),
            ("3 solution a0=2", Stop::Exercise),
            ("3 takeaway a0=2", Stop::Takeaway),
        ] {
            let text = format!("{CRASH} {rest}");
            point(&text).save();
            let loaded = ResumePoint::of(CRASH).unwrap();
            assert_eq!((loaded.stop, loaded.print()), (stop, text));
        }
    }

    #[test]
    fn a_damaged_point_is_ignored_or_moved_into_its_lesson() {
        for text in ["", CRASH, "99-1-future 1 step", "05-1-poison-message -1 step"] {
            assert_eq!(ResumePoint::parse(text), None, "{text}");
        }
        let late = point(&format!("{CRASH} 999 question-0"));
        assert_eq!(late.stop, Stop::Step(late.place.lesson.steps - 1));
    }

    #[test]
    fn continue_follows_the_learner_through_the_course() {
        Progress::remember("05-1-poison-message", Mark::Begun);
        assert_eq!(suggested(), Some(("C1".into(), Stop::Intro)));
        point(&format!("{CRASH} 2 step")).save();
        assert_eq!(suggested(), Some(("C7".into(), Stop::Step(1))));
        point(&format!("{CRASH} 3 takeaway")).save();
        assert_eq!(suggested(), Some(("C8".into(), Stop::Intro)));
        point("core-12-delay-levels 3 takeaway").save();
        for place in core_course().filter(|place| place.number != 4) {
            Progress::remember(place.lesson.id, Mark::Done);
        }
        assert_eq!(suggested(), Some(("C4".into(), Stop::Intro)));
        Progress::remember("core-04-one-queue-or-many", Mark::Done);
        assert_eq!(suggested(), None);
        point("05-1-poison-message 3 takeaway").save();
        assert_eq!(suggested(), Some(("5.2".into(), Stop::Intro)));
    }

    #[test]
    fn continue_skips_a_lesson_that_is_done_and_open_again() {
        ResumePoint::start_of(core_course().next().unwrap()).save();
        core_course().take(3).for_each(|place| Progress::remember(place.lesson.id, Mark::Done));
        assert_eq!(suggested(), Some(("C4".into(), Stop::Intro)));

        core_course().for_each(|place| Progress::remember(place.lesson.id, Mark::Done));
        point(&format!("{CRASH} 9 exercise")).save();
        assert_eq!(suggested(), None);
    }

    #[test]
    fn the_time_left_falls_from_the_estimate_and_stays_above_zero() {
        let left = |step: usize| point(&format!("{CRASH} {step} step")).minutes_left();
        assert_eq!(left(0), LessonPosition::of(CRASH).unwrap().lesson.minutes);
        assert!((1..left(0)).contains(&left(99)));
    }
}
