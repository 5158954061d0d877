//! Configuration as of an earlier fact. Past events must be interpreted with the settings in force
//! at the time, not with later corrections.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::rc::Rc;

use lockstep_sim::base::ids::{ClientId, GroupId, MsgId};
use lockstep_sim::model::Model;
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::command::{Command, Subscription};
use lockstep_sim::protocol::event::Subscribed;
use lockstep_sim::runtime::names::Group;
use lockstep_sim::runtime::shared::Shared;

use super::{Run, ownership};
use crate::command_index::CommandKey;
use crate::index::Category;

/// A consumer group's configuration, rebuilt by applying the commands of a run in execution order.
pub(crate) struct Replay<'a> {
    shared: &'a Shared,
    /// The group's settings after the commands so far.
    pub(crate) group: Group,
    /// Subscriptions that replace the group's, by consumer name.
    own: BTreeMap<&'a str, &'a [Subscription]>,
}

impl<'a> Replay<'a> {
    /// Starts from the configuration with which the group was created.
    pub(crate) fn new(shared: &'a Shared, group: GroupId) -> Self {
        Self { shared, group: shared.group(group).as_created(), own: BTreeMap::new() }
    }

    /// Replays the commands with a key that precede fact number `count`.
    fn until(run: &Run<'a>, group: GroupId, key: &CommandKey, count: usize) -> Self {
        let mut replay = Self::new(&run.world.shared, group);
        applied_before(run, key, count).for_each(|command| replay.apply(command));
        replay
    }

    /// Applies a command that the run accepted. Unrelated commands have no effect.
    pub(crate) fn apply(&mut self, command: &'a Command) {
        match command {
            Command::SetGroup { group, setting } if *group == self.group.name => {
                self.group.set(setting);
            }
            Command::Subscribe { consumer, subscriptions } => {
                self.own.insert(consumer, subscriptions);
            }
            _ => {}
        }
    }

    /// Returns a member's subscriptions, with the retry topic last.
    pub(crate) fn subscriptions(&self, consumer: &str) -> Rc<[Subscribed]> {
        let (names, of_group) = (&self.shared.names, &self.group.subscriptions);
        let Some(own) = self.own.get(consumer) else { return of_group.as_slice().into() };
        let own = own.iter().filter_map(|one| {
            let topic = names.topic(&one.topic)?;
            let tags = one.tags.iter().filter_map(|tag| names.known_tag(tag));
            Some(Subscribed { topic, tags: tags.collect() })
        });
        own.chain(of_group.last().cloned()).collect()
    }
}

/// Returns the applied commands with a key among the first `count` facts, in execution order.
fn applied_before<'a>(
    run: &Run<'a>,
    key: &CommandKey,
    count: usize,
) -> impl Iterator<Item = &'a Command> + use<'a> {
    let before = run.applied(key).take_while(move |(fact, _)| (*fact as usize) < count);
    before.map(|(_, command)| command).inspect(|_| crate::work::step())
}

/// Whether a command with a key was applied after the first `count` facts.
fn changed_since(run: &Run<'_>, key: &CommandKey, count: usize) -> bool {
    run.applied(key).next_back().is_some_and(|(fact, _)| fact as usize >= count)
}

/// Returns a consumer group's configuration after the first `count` facts.
pub(crate) fn group_at<'a>(run: &Run<'a>, group: GroupId, count: usize) -> Cow<'a, Group> {
    let now = run.world.shared.group(group);
    let key = CommandKey::GroupSettings(now.name.clone());
    match changed_since(run, &key, count) {
        true => Cow::Owned(Replay::until(run, group, &key, count).group),
        false => Cow::Borrowed(now),
    }
}

/// Returns the model constants after the first `count` facts.
pub(crate) fn model_at<'a>(run: &Run<'a>, count: usize) -> Cow<'a, Model> {
    if !changed_since(run, &CommandKey::Constants, count) {
        return Cow::Borrowed(&run.world.shared.model);
    }
    let mut then = run.model.clone();
    for command in applied_before(run, &CommandKey::Constants, count) {
        if let Command::SetConstant { name, value } = command {
            // The command was accepted, so the constant exists and the value is in range.
            let _ = then.set_constant(name, *value);
        }
    }
    Cow::Owned(then)
}

/// Whether a consumer group was configured for ordered delivery after the first `count` facts.
pub(crate) fn is_ordered_at(run: &Run<'_>, group: GroupId, count: usize) -> bool {
    let of = group_at(run, group, count);
    match ownership::is_grpc(run.world, group) {
        true => of.pop.orderly,
        false => of.listener == lockstep_sim::base::listener::ListenerKind::Orderly,
    }
}

/// Returns a consumer's subscriptions after the first `count` facts, with the retry topic last.
pub(crate) fn subscriptions_at(run: &Run<'_>, client: ClientId, count: usize) -> Rc<[Subscribed]> {
    let shared = &run.world.shared;
    let Some(group) = run.world.clients.get(client.index()).map(Process::group) else {
        return Rc::new([]);
    };
    let name = &shared.names.clients[client.index()];
    let key = CommandKey::Subscriptions(name.clone());
    match changed_since(run, &key, count) {
        true => Replay::until(run, group, &key, count).subscriptions(name),
        false => shared.subscriptions_of(client, group),
    }
}

/// Whether a consumer's tag filter matched a message after the first `count` facts.
pub(crate) fn wants_at(run: &Run<'_>, client: ClientId, msg: MsgId, count: usize) -> bool {
    let message = run.world.shared.message(msg);
    let all = subscriptions_at(run, client, count);
    let own = all.iter().find(|s| s.topic == message.topic);
    own.is_none_or(|s| s.tags.is_empty() || s.tags.contains(&message.tag))
}

/// Whether all members of a consumer group, live or not, read one of its topics.
pub(crate) fn share_a_topic(run: &Run<'_>, group: GroupId) -> bool {
    let shared = &run.world.shared;
    let members = run.world.clients.iter().filter(|one| one.group() == group);
    let all: Vec<_> = members.map(|one| shared.subscriptions_of(one.id(), group)).collect();
    let Some((first, others)) = all.split_first() else { return true };

    let mut topics = first.iter().map(|one| one.topic);
    topics.any(|topic| {
        topic != shared.group(group).retry_topic
            && others.iter().all(|own| own.iter().any(|one| one.topic == topic))
    })
}

/// Whether the live members of a consumer group have inconsistent subscriptions.
pub(crate) fn differ_now(run: &Run<'_>, group: GroupId) -> bool {
    let members = super::ownership::processes(run.world, group);
    let all: Vec<_> = members.map(|one| subscriptions_at(run, one.id(), run.facts.len())).collect();
    all.windows(2).any(|pair| pair[0] != pair[1])
}

/// Whether the started members of a consumer group had inconsistent subscriptions after the first
/// `count` facts.
pub(crate) fn differ_at(run: &Run<'_>, group: GroupId, count: usize) -> bool {
    let members = run.world.clients.iter().filter(|p| p.group() == group);
    let started = |client: ClientId| {
        let count = count.min(run.facts.len());
        run.fact_index.newest_in(Category::ConsumerStart(client), count).next().is_some()
    };
    let started = members.map(Process::id).filter(|client| started(*client));
    let all: Vec<_> = started.map(|client| subscriptions_at(run, client, count)).collect();
    all.windows(2).any(|pair| pair[0] != pair[1])
}
