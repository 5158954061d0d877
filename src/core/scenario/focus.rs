//! The declared focus of a lesson step or question: the content of its `show` line.

use lockstep_sim::protocol::command::Label;

use crate::syntax::span::{Name, Spanned};

/// The subject of a lesson step or question, and the view that it opens.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Focus {
    /// Line of the `beat` or `ask`, as in [`LessonStep::line`](crate::LessonStep::line).
    pub step_line: u32,
    /// Consumer group.
    pub group: Option<Name>,
    /// Topic.
    pub topic: Option<Name>,
    /// Queue id, within [`Self::topic`] or the scenario's only topic.
    pub queue: Option<Spanned<u16>>,
    /// Consumer.
    pub consumer: Option<Name>,
    /// Message.
    pub message: Option<Spanned<Label>>,
    /// View to open.
    pub view: Option<Spanned<StepView>>,
}

/// A view that a lesson step can open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepView {
    /// The explanation of the subject's state.
    Why,
    /// The subject's fields.
    Inspect,
    /// The event log, with its filter text.
    Log(String),
    /// The lines that the clients log, with the filter text.
    ClientLog(String),
    /// The charts.
    Charts,
    /// The diagram's Processed column.
    Processed,
    /// The diagram's routing column, with its arithmetic.
    Routing,
}

impl StepView {
    /// Whether the view describes one message, queue or consumer.
    pub(crate) fn needs_subject(&self) -> bool {
        matches!(self, Self::Why | Self::Inspect)
    }

    /// Returns the keyword in a `show` line.
    pub(crate) fn word(&self) -> &'static str {
        match self {
            Self::Why => "why",
            Self::Inspect => "inspect",
            Self::Log(_) => "log",
            Self::ClientLog(_) => "client-log",
            Self::Charts => "charts",
            Self::Processed => "order-strips",
            Self::Routing => "routing",
        }
    }
}
