//! The state of a lesson's exercise, as the caption and the diagram show it.

use std::rc::Rc;

use crate::lesson::luck::{Doubt, OrderMarks, Variation};

/// A position of the exercise's switch, other than the lesson as written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Choice {
    Solution,
    /// The `option` line with this index.
    Option(usize),
    /// A position of the slider, in seconds.
    Slider(u32),
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum Verdict {
    /// The run is unchanged, still plays, or is being checked.
    #[default]
    Open,
    /// The run has ended without reaching the goal.
    Missed,
    /// Only the variation that it is played under keeps it from the goal.
    Broken(Rc<Variation>),
    Lucky(Doubt),
    Reached,
    /// The lesson lacked a guarantee for the goal's order, and this run has it.
    Guaranteed,
}

impl Verdict {
    pub(crate) fn is_solved(&self) -> bool {
        matches!(self, Self::Reached | Self::Guaranteed)
    }

    /// Returns the variation that the primary button plays.
    pub(crate) fn offer(&self) -> Option<&Rc<Variation>> {
        match self {
            Self::Lucky(doubt) => doubt.variation.as_ref(),
            _ => None,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct ExerciseState {
    pub choice: Option<Choice>,
    /// Whether the switch has made the source, which is then no edit.
    pub is_switched: bool,
    pub verdict: Verdict,
    /// The latest variation that the run is played under, and the run's source without any.
    pub varied: Option<(Rc<Variation>, Rc<str>)>,
    pub marks: OrderMarks,
}

impl ExerciseState {
    /// Whether the verdict is on the whole run, wherever playback is.
    pub(crate) fn is_slid(&self) -> bool {
        matches!(self.choice, Some(Choice::Slider(_)))
    }
}
