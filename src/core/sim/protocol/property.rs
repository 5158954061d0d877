//! Properties that an application gives its consumers.
//!
//! [`Command`] is a closed type, so a property travels in [`Command::SetConstant`] under a
//! qualified name that no model constant has. Only this module knows that spelling.

use crate::protocol::command::Command;

/// An `AllocateMessageQueueStrategy`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Strategy {
    /// `AllocateMessageQueueAveragely`: a contiguous range for each member.
    #[default]
    Average,
    /// `AllocateMessageQueueAveragelyByCircle`: the queues are dealt out in turn.
    Circle,
}

/// A property of a consumer or of all consumers of a group. Unless stated otherwise, it applies to
/// the classic consumers that start afterwards.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Property {
    /// The client ID, `clientIP@instanceName`.
    ClientId {
        /// The consumer's name.
        consumer: String,
        /// The ID.
        id: String,
    },
    /// `allocateMessageQueueStrategy`.
    Strategy {
        /// The consumer's name.
        consumer: String,
        /// The strategy.
        strategy: Strategy,
    },
    /// `messageModel`.
    MessageModel {
        /// The consumer group's name.
        group: String,
        /// True for `BROADCASTING`, false for `CLUSTERING`.
        broadcasting: bool,
    },
    /// From now on, the listeners of all consumers of a group recognise a message that the group
    /// has processed. They report success without a second effect, so the run is unchanged.
    Idempotent {
        /// The consumer group's name.
        group: String,
    },
}

/// Separates the parts of a qualified name. The scenario language cannot express it in a name.
const SEPARATOR: char = '\n';

impl Property {
    /// Returns the command that sets this property.
    pub fn command(&self) -> Command {
        let (parts, value) = match self {
            Self::ClientId { consumer, id } => (vec!["clientId", consumer, id], 0),
            Self::Strategy { consumer, strategy } => {
                (vec!["allocateMessageQueueStrategy", consumer], *strategy as i64)
            }
            Self::MessageModel { group, broadcasting } => {
                (vec!["messageModel", group], i64::from(*broadcasting))
            }
            Self::Idempotent { group } => (vec!["idempotent", group], 1),
        };
        Command::SetConstant { name: parts.join(&SEPARATOR.to_string()), value }
    }

    /// Returns the property that a command sets, if it sets one.
    pub fn of(command: &Command) -> Option<Self> {
        let Command::SetConstant { name, value } = command else { return None };
        let (kind, owner) = name.split_once(SEPARATOR)?;
        Some(match (kind, value) {
            ("clientId", 0) => {
                let (consumer, id) = owner.split_once(SEPARATOR)?;
                Self::ClientId { consumer: consumer.to_owned(), id: id.to_owned() }
            }
            ("allocateMessageQueueStrategy", 0 | 1) => {
                let strategy = if *value == 0 { Strategy::Average } else { Strategy::Circle };
                Self::Strategy { consumer: owner.to_owned(), strategy }
            }
            ("messageModel", 0 | 1) => {
                Self::MessageModel { group: owner.to_owned(), broadcasting: *value == 1 }
            }
            ("idempotent", 1) => Self::Idempotent { group: owner.to_owned() },
            _ => return None,
        })
    }

    /// Returns the name of the consumer or consumer group that has this property.
    pub fn owner(&self) -> &str {
        match self {
            Self::ClientId { consumer, .. } | Self::Strategy { consumer, .. } => consumer,
            Self::MessageModel { group, .. } | Self::Idempotent { group } => group,
        }
    }
}
