//! The playground's state and requests.

use std::rc::Rc;

use lockstep_sim::base::ids::GroupId;
use lockstep_sim::world::subject::Subject;

use crate::base::time_axis::TimeAxis;
use crate::lesson::stops::Stop;
use crate::playground::{Control, Notice, Question, Report, Task, Why};

/// A request to the app.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Request {
    Use(Control),
    /// Chooses the delay level of the next sends; 0 is none.
    SetDelay(u8),
    SetSpeed(f64),
    /// Selects a node and opens its card.
    OpenCard(Subject),
    /// Adds a rule to a consumer group, and opens its card.
    AddRule(GroupId),
    /// Opens the card of the rule with this journal index, or closes it.
    OpenRule(Option<u32>),
    SkipWait,
    /// Opens or closes the answer to "Why?".
    ShowWhy(bool),
    /// Returns to the run with which the playground opened.
    Reset,
    /// Returns to the lesson or slide.
    Leave,
    /// Renews [`Playground::shop_questions`].
    ListQuestions,
    /// Plays a ready question in place of the run.
    Ask(Question),
    ContinueLastRun,
    DismissNotice,
}

/// The state that the components read.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Playground {
    pub report: Rc<Report>,
    pub why: Option<Why>,
    pub task: Option<Task>,
    /// The reason why the last control had no effect.
    pub error: Option<String>,
    pub notice: Option<Notice>,
    /// The stop of the lesson that the run continues.
    pub lesson_stop: Option<Stop>,
    /// The scale of the timeline. It is as long as the report says, unless the run has an end of its own.
    pub axis: TimeAxis,
    pub delay_level: u8,
    /// The position among the rules of the one whose card is open.
    pub open_rule: Option<usize>,
    /// The number of requests for the card of a rule.
    pub rule_requests: u32,
    /// The ready questions that need a part which the open system lacks.
    pub shop_questions: Rc<[Question]>,
    /// The index of the finding for which Results has asked for remedies.
    pub finding: Option<usize>,
}
