//! The statements of a run that its code does not express.

use lockstep_sim::base::listener::Outcome;
use lockstep_sim::model::Blocking;
use lockstep_sim::protocol::command::{Command, GroupSetting};
use lockstep_sim::protocol::fact::StopKind;
use lockstep_sim::protocol::pop::PopCommand;
use lockstep_sim::protocol::property::Property;

use super::{admin, Source};
use crate::sentence::Speaker;
use crate::{span, Locale};

crate::catalogue! {
    /// The words for what happens outside the code.
    OmissionText;
    plain {
        blocking = "a failure blocks only its message group", "失败只阻塞所在的消息组";
    }
    with {
        travels(label: &str, time: &str) = "{label} travels for {time}", "{label} 在途 {time}";
        at(action: &str, time: &str) = "{action} at {time}", "第 {time} 时 {action}";
    }
}

/// The reason why a statement has no code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Omission {
    /// It happens to the program.
    Fault,
    /// It exists only in the simulation.
    Simulation,
    /// It has code that is not generated.
    NotShown,
}

pub(super) fn of(source: Source<'_>, locale: Locale) -> Vec<(Omission, String)> {
    let text = OmissionText(locale);
    let speaker = Speaker { world: source.world, locale };

    let mut all = Vec::new();
    if source.world.shared.model.blocking == Blocking::MessageGroup {
        all.push((Omission::Simulation, text.blocking().to_owned()));
    }

    for (at_ms, command) in source.past() {
        if let Command::Send { messages, .. } = command {
            for message in messages.iter().filter(|one| one.travel_ms > 0) {
                let words = text.travels(&message.label.to_string(), &span(message.travel_ms));
                all.push((Omission::Simulation, words));
            }
        }

        let Some(kind) = omission(command) else { continue };
        let action = speaker.command(command);
        all.push((kind, if *at_ms > 0 { text.at(&action, &span(*at_ms)) } else { action }));
    }
    all
}

/// Returns `None` for a command that is in the code, or that is the run rather than the program.
fn omission(command: &Command) -> Option<Omission> {
    if admin::action(command).is_some() || admin::entry(command).is_some() {
        return None;
    }

    match command {
        Command::StopConsumer {
            how: StopKind::Crash | StopKind::Silent | StopKind::Hang, ..
        }
        | Command::Cut { .. }
        | Command::StopBroker { .. }
        | Command::DropNext { .. }
        | Command::SetClock { .. }
        | Command::SetDisk { .. }
        | Command::Pop(PopCommand::RunProxy { up: false, .. } | PopCommand::FailRequests { .. }) => {
            Some(Omission::Fault)
        }

        Command::SetLatency { .. } => Some(Omission::Simulation),

        Command::Handle(rule) => {
            let has_other_result =
                matches!(rule.outcome, Some(Outcome::Commit | Outcome::Rollback | Outcome::Null));
            has_other_result.then_some(Omission::NotShown)
        }
        Command::SetConstant { name, .. } => match Property::of(command) {
            Some(Property::DiskLost { .. }) => Some(Omission::Fault),
            Some(
                Property::Strategy { .. }
                | Property::MessageModel { .. }
                | Property::Idempotent { .. }
                | Property::FailureRate { .. }
                | Property::NextDelayLevel { .. }
                | Property::OnInterrupt { .. },
            ) => None,
            None if matches!(name.as_str(), "consumeTimeout" | "sendMsgTimeout") => None,
            _ => Some(Omission::NotShown),
        },
        Command::SetGroup { setting: GroupSetting::Paused(_), .. }
        | Command::SetDelayLevels { .. }
        | Command::SetOrderConf { .. }
        | Command::AddBroker { .. }
        | Command::ResetOffset { .. }
        | Command::OwnKey { .. }
        | Command::SendTransaction { .. }
        | Command::Pop(
            PopCommand::ChangeInvisible { .. }
            | PopCommand::AddProxy { .. }
            | PopCommand::UseProxy { .. }
            | PopCommand::SetProducer { .. }
            | PopCommand::SendTogether { .. },
        ) => Some(Omission::NotShown),

        Command::CreateTopic { .. }
        | Command::UpdateTopic { .. }
        | Command::NameMessageGroup { .. }
        | Command::CreateGroup { .. }
        | Command::SetGroup { .. }
        | Command::CreateProducer { .. }
        | Command::Send { .. }
        | Command::SendLoad { .. }
        | Command::StartConsumer { .. }
        | Command::StopConsumer { .. }
        | Command::ResumeConsumer { .. }
        | Command::Heal { .. }
        | Command::StartBroker { .. }
        | Command::Subscribe { .. }
        | Command::Pop(
            PopCommand::Start { .. }
            | PopCommand::Receive { .. }
            | PopCommand::Ack { .. }
            | PopCommand::RunProxy { .. },
        ) => None,
    }
}
