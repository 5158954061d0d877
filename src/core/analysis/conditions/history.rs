//! Queries on the whole history of a run's commands and configuration.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{ClientId, GroupId, Ms, TopicId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopCommand;
use lockstep_sim::runtime::names::Group;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

use super::Missing;
use crate::status::config_history::Replay;
use crate::status::faults;

/// Returns the commands issued so far that were not rejected.
pub(crate) fn past(session: &Session) -> impl Iterator<Item = &Command> {
    timed(session).map(|(_, command)| command)
}

/// Like [`past`], with each command's time in ms.
pub(super) fn timed(session: &Session) -> impl Iterator<Item = (Ms, &Command)> {
    let now_ms = session.world().now_ms();
    let watched = session.watch();
    let given =
        session.journal().iter().enumerate().filter(move |(index, (at_ms, _))| {
            *at_ms <= now_ms && !watched.is_refused(*index as u32)
        });
    given.map(|(_, (at_ms, command))| (*at_ms, command))
}

pub(crate) fn stops_master(world: &World, command: &Command) -> bool {
    faults::stopped(world, command).is_some_and(|broker| !world.shared.names.is_slave(broker))
}

/// Iterates over the missing preconditions by which a member of a consumer group is unordered, or
/// was while it processed messages.
pub(crate) fn unordered_reading(
    session: &Session,
    group: GroupId,
) -> impl Iterator<Item = Missing> {
    let world = session.world();
    let members = || world.clients.iter().filter(|process| process.group() == group);
    let has_grpc = members().any(|process| process.grpc().is_some());
    let has_classic = !has_grpc || members().any(|process| process.grpc().is_none());

    let is_unordered = has_grpc && worked_with(session, group, |of| !of.pop.orderly);
    let is_concurrent =
        has_classic && world.shared.group(group).listener == ListenerKind::Concurrent;

    let unordered = is_unordered.then_some(Missing::OrderlyGroup(group));
    unordered.into_iter().chain(is_concurrent.then_some(Missing::OrderlyListener(group)))
}

/// Returns the topics whose queue list has changed since their first message.
pub(super) fn resized_topics(session: &Session) -> BTreeSet<TopicId> {
    let world = session.world();
    let names = &world.shared.names;

    let mut first_sends = BTreeMap::new();
    for message in session.watch().kinds(&world.shared) {
        first_sends.entry(message.topic).or_insert(message.built_ms);
    }

    let mut resized = BTreeSet::new();
    for (at_ms, command) in timed(session) {
        let is_of_broker = names.master_count() > 1
            && (matches!(command, Command::AddBroker { .. }) || stops_master(world, command));
        for (topic, first_ms) in &first_sends {
            let is_of_topic = matches!(command, Command::UpdateTopic { name, .. }
                if names.topic(name) == Some(*topic));
            if *first_ms <= at_ms && (is_of_broker || is_of_topic) {
                resized.insert(*topic);
            }
        }
    }
    resized
}

/// Returns the missing precondition if the offsets of a consumer group have been reset.
pub(crate) fn resets(session: &Session, group: GroupId) -> Option<Missing> {
    let name = &session.world().shared.group(group).name;
    let reset = |c: &Command| matches!(c, Command::ResetOffset { group, .. } if group == name);
    past(session).any(reset).then_some(Missing::NoReset(group))
}

/// Returns the command that a fact reports as applied.
fn applied<'a>(session: &'a Session, fact: &Fact) -> Option<&'a Command> {
    let Fact::CommandApplied { index } = fact else { return None };
    session.journal().get(*index as usize).map(|(_, command)| command)
}

/// Whether a consumer group's configuration satisfies `is_so` currently, or did when the group
/// processed a message. A later correction does not apply retroactively.
fn worked_with(session: &Session, group: GroupId, is_so: impl Fn(&Group) -> bool) -> bool {
    let world = session.world();
    let now = world.shared.group(group);
    let sets = |c: &Command| matches!(c, Command::SetGroup { group, .. } if *group == now.name);
    let changed = session.journal().iter().any(|(at_ms, command)| *at_ms > 0 && sets(command));
    if is_so(now) || !changed {
        return is_so(now);
    }
    let is_member =
        |client: ClientId| world.clients.get(client.index()).is_some_and(|p| p.group() == group);
    let mut replay = Replay::new(&world.shared, group);
    session.facts().iter().any(|record| {
        if let Some(command) = applied(session, &record.fact) {
            replay.apply(command);
        }
        matches!(record.fact, Fact::HandlingStarted { client, .. }
            if is_so(&replay.group) && is_member(client))
    })
}

/// Whether the started members of a consumer group ever had inconsistent subscriptions.
pub(crate) fn ever_differed(session: &Session, group: GroupId) -> bool {
    let shared = &session.world().shared;
    // No consumer has changed its subscription, so the facts need not be searched.
    if shared.names.own_subscriptions.is_empty() {
        return false;
    }
    let mut replay = Replay::new(shared, group);
    let mut started = BTreeSet::new();
    let mut commands = session.facts().iter().filter_map(|record| applied(session, &record.fact));
    commands.any(|command| {
        replay.apply(command);
        match command {
            Command::StartConsumer { name, group, .. }
            | Command::Pop(PopCommand::Start { name, group, .. })
                if *group == replay.group.name =>
            {
                started.insert(name.as_str());
            }
            Command::Subscribe { .. } => {}
            _ => return false,
        }
        let mut all = started.iter().map(|name| replay.subscriptions(name));
        all.next().is_some_and(|first| all.any(|other| other != first))
    })
}
