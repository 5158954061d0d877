//! Builds changes to the journal of a run.

use lockstep_sim::base::ids::{ClientId, MsgId};
use lockstep_sim::model::Version;
use lockstep_sim::protocol::command::{Command, TransactionScript};
use lockstep_sim::protocol::pop::{GrpcKind, PopCommand, SimpleMode};

use super::Change;
use crate::status::Run;

/// The release used by `model 5.1`. Since 5.1.1, an ordered message that reaches the retry limit is
/// dead-lettered.
pub(crate) const WITH_DEAD_LETTERS: Version = Version(5, 1, 4);

/// Returns a change that replaces every command which `change` modifies (by returning `true`).
pub(crate) fn instead(run: &Run<'_>, change: impl Fn(&mut Command) -> bool) -> Option<Change> {
    let all = run.journal.iter().enumerate();
    let changed = all.filter_map(|(index, (_, command))| {
        let mut command = command.clone();
        change(&mut command).then_some((index as u32, command))
    });
    let changed: Vec<(u32, Command)> = changed.collect();
    (!changed.is_empty()).then_some(Change::Instead(changed))
}

/// Returns a change that removes the commands matching `gone`.
pub(crate) fn without(run: &Run<'_>, gone: impl Fn(&Command) -> bool) -> Option<Change> {
    let all = run.journal.iter().enumerate();
    let gone: Vec<u32> = all.filter(|(_, (_, c))| gone(c)).map(|(i, _)| i as u32).collect();
    (!gone.is_empty()).then_some(Change::Without(gone))
}

/// Returns a change that multiplies a `SimpleConsumer`'s invisible duration by ten, up to 12 hours.
pub(crate) fn longer_invisible(run: &Run<'_>, client: ClientId) -> Option<Change> {
    let name = &run.world.shared.names.clients[client.index()];
    instead(run, |command| match command {
        Command::Pop(
            PopCommand::Receive { consumer: of, invisible_ms, .. }
            | PopCommand::Start {
                name: of,
                kind: GrpcKind::Simple(SimpleMode::Loops { invisible_ms, .. }),
                ..
            },
        ) if of == name => {
            *invisible_ms = (*invisible_ms * 10).min(43_200_000);
            true
        }
        _ => false,
    })
}

/// Returns a change that modifies the transaction script of a message.
pub(crate) fn scripted(
    run: &Run<'_>,
    msg: MsgId,
    change: impl Fn(&mut TransactionScript),
) -> Option<Change> {
    let shared = &run.world.shared;
    let label = shared.label(msg);
    let by = &shared.names.producers[shared.message(msg).producer.index()];
    instead(run, |c| match c {
        Command::SendTransaction { producer, message, script, .. }
            if producer == by && message.label == label =>
        {
            let before = script.clone();
            change(script);
            *script != before
        }
        _ => false,
    })
}
