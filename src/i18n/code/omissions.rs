//! The statements of a run that its code does not express.

use lockstep_scenario::say_behind;
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::model::Blocking;
use lockstep_sim::protocol::command::{Command, GroupSetting};
use lockstep_sim::protocol::fact::StopKind;
use lockstep_sim::protocol::pop::PopCommand;
use lockstep_sim::protocol::property::Property;

use super::{admin, Source};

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

pub(super) fn of(source: Source<'_>) -> Vec<(Omission, String)> {
    let mut all = Vec::new();
    if source.world.shared.model.blocking == Blocking::MessageGroup {
        all.push((Omission::Simulation, "blocking message-group".to_owned()));
    }

    for (at_ms, command) in source.past() {
        all.extend(omission(command).map(|kind| (kind, say_behind(&[], *at_ms, command))));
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
        Command::Send { messages, .. } => {
            messages.iter().any(|one| one.travel_ms > 0).then_some(Omission::Simulation)
        }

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
