//! The labels of a card's actions, in the diagram's names and verbs.

use lockstep_sim::protocol::command::{Command, Label};
use lockstep_sim::protocol::fact::{BrokerStop, StopKind};
use lockstep_sim::protocol::pop::PopCommand;

use crate::app::frame::Frame;
use crate::i18n::actions::ManualActionText;
use crate::i18n::sentence::Speaker;
use crate::lesson::scenario::lang;
use crate::playground::{Board, Control, ControlText, SendStyle, TAG};
use crate::web::widgets::prose::producer_name;

pub(super) fn action_label(frame: &Frame, board: &Board, control: &Control) -> Option<String> {
    let (producer, series, style) = match control {
        Control::Do(command) => return Some(command_label(frame, command)),
        Control::LetRetentionPass => {
            return Some(ControlText(frame.locale).let_retention_pass().to_owned());
        }
        Control::SendFrom { producer, series, style } => (producer, series, style),
        _ => return None,
    };

    let text = ControlText(frame.locale);
    let mut orders = board.orders.iter().chain(&board.other_orders);
    let next = &orders.find(|order| order.next.series == *series)?.next;
    let second = Label { number: next.number.saturating_add(1), ..next.clone() };

    Some(match style {
        SendStyle::Level(_) => ManualActionText(frame.locale).send_next(&next.to_string()),
        SendStyle::Tagged => text.send_tagged(next, TAG),
        SendStyle::SlowBefore(other) if other == producer => text.send_slowly(next, &second),
        SendStyle::SlowBefore(other) => {
            text.send_slowly_with(next, &second, &producer_name(frame, *other)?)
        }
    })
}

fn command_label(frame: &Frame, command: &Command) -> String {
    let run = frame.core.read();
    let world = run.session.world();
    let text = ControlText(frame.locale);
    let broker =
        |name: Option<String>| name.unwrap_or_else(|| world.shared.names.brokers[0].clone());

    match with_labels(frame, command) {
        Command::StopConsumer { name, how: StopKind::Crash } => text.crash(&name),
        Command::StopBroker { broker: name, how: BrokerStop::Crash } => text.crash(&broker(name)),
        Command::StartBroker { broker: name } => text.restart(&broker(name)),
        Command::StartConsumer { name, .. } | Command::Pop(PopCommand::Start { name, .. }) => {
            text.restart(&name)
        }
        Command::Subscribe { consumer, subscriptions } => {
            match subscriptions.iter().find_map(|own| own.tags.first()) {
                Some(tag) => text.subscribe_to_tag(&consumer, tag),
                None => text.subscribe_to_all(&consumer),
            }
        }
        Command::Send { ref messages, .. } if let [only] = &messages[..] => {
            text.send_again(&only.label)
        }
        Command::UpdateTopic { read_queues, write_queues, .. } => {
            text.read_and_write(read_queues, write_queues)
        }
        other => Speaker { world, locale: frame.locale }.action_label(&other),
    }
}

/// Returns a command with the diagram's names for its nodes.
pub(super) fn with_labels(frame: &Frame, command: &Command) -> Command {
    let mut command = command.clone();
    for name in node_names(&mut command) {
        if let Some(label) = frame.scenario.presentation().label(name) {
            label.get(lang(frame.locale)).clone_into(name);
        }
    }
    command
}

/// Returns the names in a command for which a scenario can declare labels.
fn node_names(command: &mut Command) -> Vec<&mut String> {
    match command {
        Command::Cut { a, b } | Command::Heal { a, b } => vec![a, b],
        Command::DropNext { from, to, .. } => from.iter_mut().chain(to).collect(),
        Command::Handle(rule) => rule.client.iter_mut().collect(),
        Command::StartConsumer { name, .. }
        | Command::StopConsumer { name, .. }
        | Command::ResumeConsumer { name }
        | Command::Subscribe { consumer: name, .. }
        | Command::Send { producer: name, .. }
        | Command::SendLoad { producer: name, .. }
        | Command::SetClock { party: name, .. }
        | Command::SetGroup { group: name, .. }
        | Command::ResetOffset { group: name, .. }
        | Command::Pop(
            PopCommand::Start { name, .. }
            | PopCommand::Receive { consumer: name, .. }
            | PopCommand::Ack { consumer: name, .. }
            | PopCommand::ChangeInvisible { consumer: name, .. },
        ) => vec![name],
        _ => Vec::new(),
    }
}
