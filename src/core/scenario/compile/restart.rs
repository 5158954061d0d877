//! Expands rolling restarts into the stops and starts of the consumers that run at their time.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::StopKind;
use lockstep_sim::protocol::pop::PopCommand;

use crate::program::Planned;
use crate::syntax::action::Restart;

const DOWN_MS: Ms = 6_000;
/// A gRPC consumer's shutdown waits for its long polls, which last up to 20 s.
const GRPC_DOWN_MS: Ms = 30_000;

/// A rolling restart that has not been expanded.
pub(super) struct PlannedRestart {
    pub line: u32,
    pub at_ms: Ms,
    pub group: String,
    pub restart: Restart,
}

impl PlannedRestart {
    /// Returns the commands. `all` are the other commands, in execution order.
    pub(crate) fn expand<'a>(&self, all: impl Iterator<Item = &'a Planned>) -> Vec<Planned> {
        let mut running: Vec<(&String, &Command)> = Vec::new();
        for Planned { command, .. } in all.take_while(|planned| planned.at_ms <= self.at_ms) {
            match command {
                Command::StartConsumer { name, group, .. }
                | Command::Pop(PopCommand::Start { name, group, .. }) => {
                    running.retain(|(other, _)| *other != name);
                    running.extend((*group == self.group).then_some((name, command)));
                }
                Command::StopConsumer { name, how } if *how != StopKind::Hang => {
                    running.retain(|(other, _)| *other != name);
                }
                _ => {}
            }
        }
        let Restart { how, down_ms, every_ms } = self.restart;
        let has_grpc = running.iter().any(|(_, start)| matches!(start, Command::Pop(_)));
        let is_slow = has_grpc && how == StopKind::Clean;
        let down_ms = down_ms.unwrap_or(if is_slow { GRPC_DOWN_MS } else { DOWN_MS });
        let every_ms = every_ms.unwrap_or(2 * down_ms);
        let commands = (0..).zip(running).flat_map(|(turn, (name, start))| {
            let at_ms = self.at_ms + turn * every_ms;
            let stop = Command::StopConsumer { name: name.clone(), how };
            [(at_ms, stop), (at_ms + down_ms, start.clone())]
        });
        commands.map(|(at_ms, command)| Planned { at_ms, command, line: self.line }).collect()
    }
}
