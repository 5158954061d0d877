//! Queries on a consumer group's past configuration, replayed from the commands of a run.

use lockstep_sim::base::ids::{ClientId, GroupId};
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::command::{Command, Subscription};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopCommand;
use lockstep_sim::runtime::names::Group;
use lockstep_sim::session::Session;

use super::preconditions::past;

/// Whether a consumer group's configuration satisfies `is_so` currently, or did when the group
/// processed a message. A later correction does not apply retroactively.
pub(super) fn worked_with(
    session: &Session,
    group: GroupId,
    is_so: impl Fn(&Group) -> bool,
) -> bool {
    let world = session.world();
    let now = world.shared.group(group);
    let sets = |c: &Command| matches!(c, Command::SetGroup { group, .. } if *group == now.name);
    let changed = session.journal().iter().any(|(at_ms, command)| *at_ms > 0 && sets(command));
    if is_so(now) || !changed {
        return is_so(now);
    }
    let is_member =
        |client: ClientId| world.clients.get(client.index()).is_some_and(|p| p.group() == group);
    let mut then = now.as_created();
    for record in session.facts() {
        match record.fact {
            Fact::CommandApplied { index } => match session.journal().get(index as usize) {
                Some((_, Command::SetGroup { group, setting })) if *group == now.name => {
                    then.set(setting);
                }
                _ => {}
            },
            Fact::HandlingStarted { client, .. } if is_so(&then) && is_member(client) => {
                return true;
            }
            _ => {}
        }
    }
    false
}

/// Whether the members of a consumer group ever had inconsistent subscriptions.
pub(super) fn ever_differed(session: &Session, group: GroupId) -> bool {
    let world = session.world();
    let (names, of) = (&world.shared.names, world.shared.group(group));
    let members: Vec<ClientId> =
        world.clients.iter().filter(|p| p.group() == group).map(Process::id).collect();
    let differ = |own: &[Option<&[Subscription]>]| own.windows(2).any(|pair| pair[0] != pair[1]);
    // Each member starts with the subscriptions that the group was created with.
    let created = session.journal().iter().find_map(|(_, command)| match command {
        Command::CreateGroup { name, subscriptions, .. } if *name == of.name => {
            Some(subscriptions.as_slice())
        }
        _ => None,
    });
    let place =
        |name: &str| members.iter().position(|client| names.clients[client.index()] == name);
    let mut own = vec![created; members.len()];
    let mut started = vec![false; members.len()];
    let mut differed = false;
    for command in past(session) {
        match command {
            Command::Subscribe { consumer, subscriptions } => {
                let Some(place) = place(consumer) else { continue };
                own[place] = Some(subscriptions);
            }
            _ => {
                let Some(name) = started_by(command) else { continue };
                let Some(place) = place(name) else { continue };
                started[place] = true;
            }
        }
        let running = own.iter().zip(&started).filter(|(_, started)| **started);
        let running: Vec<_> = running.map(|(own, _)| *own).collect();
        differed |= differ(&running);
    }
    differed
}

fn started_by(command: &Command) -> Option<&str> {
    match command {
        Command::StartConsumer { name, .. } | Command::Pop(PopCommand::Start { name, .. }) => {
            Some(name)
        }
        _ => None,
    }
}
