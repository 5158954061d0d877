//! The stops of the focus view: the positions in a lesson to which Next leads.

use lockstep_scenario::Program;
use lockstep_sim::base::ids::Ms;
use serde::{Deserialize, Serialize};

use super::answers::Answers;
use crate::lesson::slides::{SlideKind, slides};

/// The content of the caption area. Numbers are indices into the lesson's steps or questions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Stop {
    /// The lesson's opening question.
    #[default]
    Intro,
    Step(usize),
    Question(usize),
    /// The latest event, where no step describes the run.
    Outcome,
    Exercise,
    Takeaway,
}

impl From<SlideKind> for Stop {
    fn from(kind: SlideKind) -> Self {
        match kind {
            SlideKind::Intro => Self::Intro,
            SlideKind::Step(index) => Self::Step(index),
            SlideKind::Question(index) | SlideKind::Answer(index) => Self::Question(index),
            SlideKind::Outcome => Self::Outcome,
            SlideKind::Goals | SlideKind::Fix => Self::Exercise,
            SlideKind::Takeaway => Self::Takeaway,
        }
    }
}

impl Stop {
    /// Whether it describes the run at a time. Only steps and questions have one of their own.
    pub(crate) fn describes(self, program: &Program, now_ms: Ms) -> bool {
        match self {
            Self::Step(index) => program.steps.get(index).is_some_and(|step| step.at_ms == now_ms),
            Self::Question(index) => program.asks.get(index).is_some_and(|ask| ask.at_ms == now_ms),
            _ => true,
        }
    }

    /// Returns the source line of a step or a question.
    pub(crate) fn line(self, program: &Program) -> Option<u32> {
        match self {
            Self::Step(index) => Some(program.steps.get(index)?.line),
            Self::Question(index) => Some(program.asks.get(index)?.line),
            _ => None,
        }
    }

    /// Whether it follows the lesson's steps and does not depend on the time.
    pub(crate) fn is_closing(self) -> bool {
        matches!(self, Self::Exercise | Self::Takeaway)
    }
}

/// Returns the stops in order, with their times; there is at least one. Questions are left out
/// unless `asks` is set.
pub(crate) fn stops(program: &Program, asks: bool) -> Vec<(Stop, Ms)> {
    let slides = slides(program, asks).into_iter();
    let slides = slides.filter(|slide| !matches!(slide.kind, SlideKind::Answer(_)));
    let mut all: Vec<(Stop, Ms)> = slides.map(|slide| (slide.kind.into(), slide.at_ms)).collect();
    all.dedup();
    if !program.steps.is_empty() && !program.about.en.is_empty() {
        all.push((Stop::Takeaway, all.last().map_or(0, |last| last.1)));
    }
    all
}

/// Returns a position on the timeline, on which the stops are one unit apart.
pub(crate) fn place(stops: &[(Stop, Ms)], (stop, now_ms): (Stop, Ms)) -> f64 {
    let passed =
        || stops.iter().rposition(|(other, at_ms)| *at_ms <= now_ms && !other.is_closing());
    let index = stops.iter().position(|(other, _)| *other == stop).or_else(passed).unwrap_or(0);
    let share = match stops[index..] {
        [(_, from_ms), (next, to_ms), ..]
            if !next.is_closing() && (from_ms..to_ms).contains(&now_ms) =>
        {
            (now_ms - from_ms) as f64 / (to_ms - from_ms) as f64
        }
        _ => 0.0,
    };
    index as f64 + share
}

/// Returns the stop that playback is at or has last passed. Several stops can share a time;
/// `visited`, the one that the learner last moved to, decides between them.
pub(crate) fn locate(
    stops: &[(Stop, Ms)],
    now_ms: Ms,
    given: &Answers,
    visited: Option<Stop>,
) -> Stop {
    let is_open = |stop| matches!(stop, Stop::Question(ask) if given.answer(ask).is_none());
    let visited = visited.filter(|stop| stop.is_closing() || stops.contains(&(*stop, now_ms)));
    let open = || stops.iter().find(|(stop, at_ms)| *at_ms == now_ms && is_open(*stop));
    let is_passed =
        |(stop, at_ms): &&(Stop, Ms)| *at_ms <= now_ms && !stop.is_closing() && !is_open(*stop);
    let by_time = || open().or_else(|| stops.iter().rfind(is_passed)).map(|(stop, _)| *stop);
    visited.or_else(by_time).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

    use super::Stop::*;
    use super::*;

    const LESSON: &str = "about Yes.\ntopic t FIFO 1 queue\nbeat 1s One.\n\
        ask 2s Is it?  yes * | no\nbeat 3s Two.\ngoal Store one.  when max-offset of q0 is 1\n";

    fn stops_of(source: &str) -> Vec<(Stop, Ms)> {
        stops(&lockstep_scenario::load(source).unwrap(), true)
    }

    #[test]
    fn a_lesson_ends_with_its_exercise_and_takeaway() {
        let kinds = |source| stops_of(source).into_iter().map(|(stop, _)| stop).collect::<Vec<_>>();
        assert_eq!(kinds(LESSON), [Intro, Step(0), Question(0), Step(1), Exercise, Takeaway]);
        assert_eq!(kinds("about No steps.\ntopic t FIFO 1 queue\n"), [Intro, Outcome]);
    }

    #[test]
    fn a_question_stays_until_the_next_step_only_if_it_was_answered() {
        let (all, open, mut answered) = (stops_of(LESSON), Answers::default(), Answers::default());
        answered.give(0, 1);
        assert_eq!(locate(&all, 2_000, &open, None), Question(0));
        assert_eq!(locate(&all, 2_500, &open, None), Step(0));
        assert_eq!(locate(&all, 2_500, &answered, Some(Step(1))), Question(0));
        assert_eq!(locate(&all, 3_000, &answered, None), Step(1));
    }

    #[test]
    fn the_exercise_stays_while_its_run_plays() {
        assert_eq!(locate(&stops_of(LESSON), 500, &Answers::default(), Some(Exercise)), Exercise);
    }
}
