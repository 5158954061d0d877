//! Click targets that switch the stage to another consumer group or topic.

use lockstep_sim::base::ids::TopicId;

#[cfg(target_arch = "wasm32")]
use crate::state::msg::Msg;

/// A consumer group or topic that the stage can switch to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Alternatives {
    /// A consumer group, by index.
    Group(usize),
    /// A topic.
    Topic(TopicId),
}

impl Alternatives {
    /// Returns the value of the `data-shows` attribute, such as `g1` or `t2`.
    pub fn id(self) -> String {
        match self {
            Self::Group(group) => format!("g{group}"),
            Self::Topic(topic) => format!("t{}", topic.0),
        }
    }

    /// Parses the output of [`Self::id`].
    pub fn of_id(id: &str) -> Option<Self> {
        let number = id.get(1..)?;
        match id.get(..1)? {
            "g" => Some(Self::Group(number.parse().ok()?)),
            "t" => Some(Self::Topic(TopicId(number.parse().ok()?))),
            _ => None,
        }
    }

    /// Returns the message that switches to this alternative.
    #[cfg(target_arch = "wasm32")]
    pub fn msg(self) -> Msg {
        match self {
            Self::Group(group) => Msg::ChooseGroup(group),
            Self::Topic(topic) => Msg::ChooseTopic(topic),
        }
    }
}
