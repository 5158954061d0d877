//! The lines that the playground shows above the diagram.

use std::rc::Rc;

use lockstep_scenario::Text;

use super::{Challenge, Difference};

/// Something that the user should know about the run, until it next changes.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Notice {
    NotCarriedOver(Vec<Difference>),
    FutureReplaced,
    LastRun,
    UnknownQuestion(String),
}

/// Something to do, which a bar above the diagram states.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Task {
    Challenge(Rc<Challenge>),
    /// A lesson's experiment: a question, followed by its answer.
    Experiment(Rc<Text>),
}
