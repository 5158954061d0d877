//! What a lesson invites the learner to press on the diagram: the next action, or an answer.

use lockstep_scenario::{Ask, Lang};
use lockstep_sim::base::ids::{BrokerId, ClientId, MessageQueue, Party, TopicId};
use lockstep_sim::world::World;
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;

use super::cue::{entity, words};
use crate::i18n::Locale;
use crate::lesson::action::Node;
use crate::lesson::scenario::{Scenario, lang};

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum Invitation {
    #[default]
    None,
    /// A button on a node, with its label.
    Action(ActionTarget, String),
    /// The entities that answer a question, each with the index of its choice.
    Answers(Vec<(usize, Subject)>),
}

/// The control of a scene on the first screen. Unlike an invitation, it has room of its own.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SceneControl {
    pub node: Subject,
    pub labels: [String; 2],
    /// Whether it shows one label at a time.
    pub is_button: bool,
}

impl SceneControl {
    pub(super) fn of(scenario: &Scenario, world: &World, locale: Locale) -> Option<Self> {
        let file = scenario.scene?.file();
        let control = scenario.presentation().control()?;
        let labels = [&control.before, &control.after].map(|text| text.get(lang(locale)).into());
        Some(Self { node: entity(file.node, world, None)?, labels, is_button: file.has_button })
    }
}

impl Invitation {
    pub(crate) fn to_act(node: &Node, label: String, world: &World) -> Self {
        target(node, world).map_or(Self::None, |node| Self::Action(node, label))
    }

    /// Offers the choices that start with the name of a message, a queue or a consumer, and name
    /// nothing else. Queue names refer to `topic`.
    pub(crate) fn to_answer(ask: &Ask, world: &World, topic: Option<TopicId>) -> Self {
        let mut answers = Vec::new();
        for (index, choice) in ask.choices.iter().enumerate() {
            let mut named = words(choice.text.get(Lang::En)).map(|word| entity(word, world, topic));
            let first = named.next().flatten();
            if let Some(subject) = first.filter(|_| named.all(|other| other.is_none())) {
                answers.push((index, subject));
            }
        }

        let is_unique = |(index, subject): &(usize, Subject)| {
            answers.iter().all(|(other, own)| other == index || own != subject)
        };
        if answers.len() > 1 && answers.iter().all(is_unique) {
            Self::Answers(answers)
        } else {
            Self::None
        }
    }
}

fn target(node: &Node, world: &World) -> Option<ActionTarget> {
    let names = &world.shared.names;
    let subject = match node {
        Node::Producer(name) => Subject::Producer(names.producer(name)?),
        Node::Consumer(Some(name)) => Subject::Client(names.client(name)?),
        Node::Consumer(None) => Subject::Client(ClientId(0)),
        Node::Queue { topic, id } => Subject::Queue(MessageQueue {
            topic: names.topic(topic)?,
            broker: BrokerId(0),
            id: *id,
        }),
        Node::Broker(None) => return Some(ActionTarget::Broker(BrokerId(0))),
        Node::Broker(Some(name)) => {
            let Party::Broker(id) = names.party(name)? else { return None };
            return Some(ActionTarget::Broker(id));
        }
    };
    Some(ActionTarget::Subject(subject))
}
