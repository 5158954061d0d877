//! The action with which the way to a lesson's next stop starts. The learner causes it with a button,
//! which only plays the script.

use lockstep_scenario::{Planned, Program};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::command::{Command, Label, MessageSpec};
use lockstep_sim::protocol::fact::StopKind;
use lockstep_sim::protocol::pop::PopCommand;

use super::scenario::{Scenario, lang};
use super::stops::{Stop, stops};
use crate::i18n::{Locale, catalogue};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Action {
    pub kind: Kind,
    pub node: Node,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Send(Label),
    SendSeveral(usize),
    Start,
    Stop,
    Crash,
    Hang,
    Fail(Label),
    Reset,
    Resize(u16),
}

/// The node on which an action is done, by its name. Without one, it is the first of its kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Node {
    Producer(String),
    Consumer(Option<String>),
    Broker(Option<String>),
    Queue { topic: String, id: u16 },
}

catalogue! {
    ActionText;
    plain {
        reset = "Reset the offset", "重置位点";
        broker = "the broker", "Broker";
        pick = "Pick", "选它";
        send_verb = "Send", "发送";
        start_verb = "Start", "启动";
        stop_verb = "Stop", "停止";
        crash_verb = "Crash", "崩溃";
        reset_verb = "Reset", "重置";
    }
    with {
        send(message: &Label) = "Send {message}", "发送 {message}";
        send_several(count: usize) = "Send {count} ‹message|messages›", "发送 {count} 条消息";
        start(name: &str) = "Start {name}", "启动 {name}";
        stop(name: &str) = "Stop {name}", "停止 {name}";
        crash(name: &str) = "Crash {name}", "让 {name} 崩溃";
        hang(name: &str) = "Make {name} hang", "让 {name} 卡住";
        fail(message: &Label) = "Make {message} fail", "让 {message} 失败";
        resize(count: u16) = "Use {count} ‹queue|queues›", "改为 {count} 个队列";
    }
}

impl Action {
    /// Returns the action with which the way from a stop to the next step or question starts. After a
    /// question, the answer starts it.
    pub(crate) fn after(program: &Program, stop: Stop) -> Option<Self> {
        let all = stops(program, true);
        match *all.array_windows().find(|[(own, _), _]| *own == stop)? {
            [(Stop::Question(_), _), _] => None,
            [(_, from_ms), (Stop::Step(_) | Stop::Question(_), to_ms)] => {
                Self::between(program, from_ms, to_ms)
            }
            _ => None,
        }
    }

    /// The opening of a lesson leads to its first send, whatever is set up before that.
    fn between(program: &Program, from_ms: Ms, to_ms: Ms) -> Option<Self> {
        let planned =
            program.commands.iter().filter(|one| from_ms < one.at_ms && one.at_ms <= to_ms);
        let mut commands = planned.filter(|one| !is_preparation(&one.command));
        let action = |one: &Planned| Self::of(&one.command, to_ms - one.at_ms);

        if from_ms == 0 {
            let mut actions = commands.clone().filter_map(action);
            if let Some(send) = actions.find(|one| matches!(one.node, Node::Producer(_))) {
                return Some(send);
            }
        }
        action(commands.next()?)
    }

    /// Of a series of sends, it counts those that begin within `time_ms`.
    fn of(command: &Command, time_ms: Ms) -> Option<Self> {
        let consumer = |name: &String| Node::Consumer(Some(name.clone()));
        let sends = |messages: &[MessageSpec]| match messages {
            [only] => Kind::Send(only.label.clone()),
            all => Kind::SendSeveral(all.len()),
        };

        let (kind, node) = match command {
            Command::Send { producer, messages, every_ms, .. } => {
                let later = time_ms.checked_div(*every_ms).unwrap_or(Ms::MAX);
                let count = messages.len().min((later as usize).saturating_add(1));
                (sends(&messages[..count]), Node::Producer(producer.clone()))
            }
            Command::Pop(PopCommand::SendTogether { producer, messages, .. }) => {
                (sends(messages), Node::Producer(producer.clone()))
            }
            Command::SendTransaction { producer, message, .. } => {
                (Kind::Send(message.label.clone()), Node::Producer(producer.clone()))
            }
            Command::SendLoad { producer, load, .. } => {
                let begun = time_ms * Ms::from(load.per_second) / 1_000 + 1;
                (
                    Kind::SendSeveral(begun.min(load.count.into()) as usize),
                    Node::Producer(producer.clone()),
                )
            }
            Command::StartConsumer { name, .. } | Command::Pop(PopCommand::Start { name, .. }) => {
                (Kind::Start, consumer(name))
            }
            Command::StopConsumer { name, how } => {
                let kind = match how {
                    StopKind::Clean => Kind::Stop,
                    StopKind::Crash | StopKind::Silent => Kind::Crash,
                    StopKind::Hang => Kind::Hang,
                };
                (kind, consumer(name))
            }
            Command::Handle(rule) => {
                (Kind::Fail(rule.label.clone()?), Node::Consumer(rule.client.clone()))
            }
            Command::StartBroker { broker } => (Kind::Start, Node::Broker(broker.clone())),
            Command::StopBroker { broker, how } => {
                let kind = if how.is_clean() { Kind::Stop } else { Kind::Crash };
                (kind, Node::Broker(broker.clone()))
            }
            Command::ResetOffset { topic, queue, .. } => {
                (Kind::Reset, Node::Queue { topic: topic.clone(), id: queue.unwrap_or(0) })
            }
            Command::UpdateTopic { name, read_queues, write_queues } => {
                // While the two differ, no single number describes the topic.
                let kind = (read_queues == write_queues).then_some(Kind::Resize(*read_queues))?;
                (kind, Node::Queue { topic: name.clone(), id: 0 })
            }
            _ => return None,
        };
        Some(Self { kind, node })
    }

    /// Returns the label of the button on its node, which need not name that.
    pub(crate) fn short_label(&self, scenario: &Scenario, locale: Locale) -> String {
        let text = ActionText(locale);
        let verb = match self.kind {
            Kind::SendSeveral(_) => text.send_verb(),
            Kind::Start => text.start_verb(),
            Kind::Stop => text.stop_verb(),
            Kind::Crash => text.crash_verb(),
            Kind::Reset => text.reset_verb(),
            _ => return self.label(scenario, locale),
        };
        verb.to_owned()
    }

    /// Returns its whole label, with the name under which its node is drawn.
    pub(crate) fn label(&self, scenario: &Scenario, locale: Locale) -> String {
        let text = ActionText(locale);
        let name = match &self.node {
            Node::Consumer(Some(name)) | Node::Broker(Some(name)) => scenario
                .presentation()
                .label(name)
                .map_or(name.as_str(), |own| own.get(lang(locale))),
            _ => text.broker(),
        };

        match &self.kind {
            Kind::Send(message) => text.send(message),
            Kind::SendSeveral(count) => text.send_several(*count),
            Kind::Start => text.start(name),
            Kind::Stop => text.stop(name),
            Kind::Crash => text.crash(name),
            Kind::Hang => text.hang(name),
            Kind::Fail(message) => text.fail(message),
            Kind::Reset => text.reset().to_owned(),
            Kind::Resize(count) => text.resize(*count),
        }
    }
}

/// Whether a command only decides how later calls succeed, and so shows nothing itself.
fn is_preparation(command: &Command) -> bool {
    let Command::Handle(rule) = command else { return false };
    matches!(rule.outcome, None | Some(Outcome::Success | Outcome::Commit))
}

#[cfg(test)]
mod tests {
    use super::*;

    const SYSTEM: &str = "topic t FIFO 2 queues\ngroup g reads t orderly\n\
        producer p1 selects by hash\nconsumer c1 in g\nlabel c1: Billing\nat 1s p1 sends A1\n";

    fn label(lines: &str, from_ms: Ms) -> Option<String> {
        let scenario = Scenario::read("", &format!("{SYSTEM}{lines}\n")).expect("it is valid");
        let action = Action::between(&scenario.program, from_ms, 9_000)?;
        Some(action.label(&scenario, Locale::En))
    }

    #[test]
    fn the_first_command_after_a_stop_is_its_action() {
        for (lines, expected) in [
            ("at 5s p1 sends A2", "Send A2"),
            ("at 5s p1 sends A2..A4", "Send 3 messages"),
            ("at 5s p1 sends A2..A4, every 4s", "Send 2 messages"),
            ("at 5s p1 sends A2..A4, every 5s", "Send A2"),
            ("at 5s c1 crashes\nat 6s p1 sends A2", "Crash Billing"),
            ("at 5s c1 stops", "Stop Billing"),
            ("at 9s c2 joins g", "Start c2"),
            ("at 5s A2 fails always\nat 6s p1 sends A2", "Make A2 fail"),
            ("at 5s A2 takes 3s\nat 6s p1 sends A2", "Send A2"),
            ("at 5s t 3 queues", "Use 3 queues"),
            ("at 5s reset g to latest", "Reset the offset"),
        ] {
            assert_eq!(label(lines, 1_000).as_deref(), Some(expected), "{lines}");
        }
    }

    #[test]
    fn a_way_that_starts_with_anything_else_has_no_action() {
        assert_eq!(label("at 5s disk 86% full\nat 6s p1 sends A2", 1_000), None);
        assert_eq!(label("at 10s p1 sends A2", 1_000), None);
    }

    #[test]
    fn the_opening_invites_the_first_send() {
        assert_eq!(label("at 500ms c2 joins g", 0).as_deref(), Some("Send A1"));
    }
}
