//! Changes to all consumers of the affected groups.

use lockstep_sim::base::ids::{ClientId, Ms};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::protocol::command::{Command, GroupSetting, Subscription};
use lockstep_sim::protocol::fact::{Fact, StopKind};
use lockstep_sim::protocol::pop::{GrpcKind, PopCommand, PopFact, PopSetting, SimpleMode};
use lockstep_sim::protocol::property::Property;

use super::{Candidate, Scope, round_up};
use crate::counterfactual::Change;
use crate::counterfactual::edit::{instead, without};
use crate::counterfactual::safety::min_invisible_ms;
use crate::diagnose::RemedyKind as Kind;
use crate::measure::thread_count;
use crate::status::ownership;

/// The parameters of a `SimpleConsumer`'s receives.
struct Receive<'a> {
    max: &'a mut u32,
    invisible_ms: &'a mut Ms,
    await_ms: &'a mut Ms,
}

impl Scope<'_> {
    /// Returns a change that adds one command for each group, from the time when all of them exist.
    pub(super) fn for_groups(&self, command: impl Fn(String) -> Command) -> Option<Change> {
        let created = self.run.journal.iter().filter_map(|(at_ms, command)| match command {
            Command::CreateGroup { name, .. } if self.has_group(name) => {
                Some((*at_ms, name.clone()))
            }
            _ => None,
        });
        let (times, names): (Vec<Ms>, Vec<String>) = created.unzip();
        Some(Change::From {
            at_ms: times.into_iter().max()?,
            commands: names.into_iter().map(command).collect(),
        })
    }

    pub(super) fn set(&self, setting: GroupSetting) -> Option<Change> {
        self.for_groups(|group| Command::SetGroup { group, setting: setting.clone() })
    }

    /// Sets the retry limit with the setting for each group's client type.
    pub(super) fn set_retry_limit(&self, retries: u32) -> Option<Change> {
        let (retries, world) = (i32::try_from(retries).ok()?, self.run.world);
        self.for_groups(|group| {
            let setting = match world
                .shared
                .names
                .group(&group)
                .is_some_and(|id| ownership::is_grpc(world, id))
            {
                true => GroupSetting::Pop(PopSetting::RetryMaxTimes(retries)),
                false => GroupSetting::MaxReconsumeTimes(retries),
            };
            Command::SetGroup { group, setting }
        })
    }

    pub(super) fn orderly_listeners(&self) -> Option<Change> {
        instead(self.run, |command| match command {
            Command::CreateGroup { name, listener, .. } if self.has_group(name) => {
                std::mem::replace(listener, ListenerKind::Orderly) != ListenerKind::Orderly
            }
            _ => false,
        })
    }

    /// Replaces kills with shutdowns. The failure of a host cannot be replaced, nor can a crash loop.
    pub(super) fn graceful_shutdown(&self) -> Candidate {
        Kind::GracefulShutdown.by([instead(self.run, |command| match command {
            Command::StopConsumer { name, how: how @ StopKind::Crash }
                if self.has_consumer(name) && self.observer.crash_loop(name).is_none() =>
            {
                *how = StopKind::Clean;
                true
            }
            _ => false,
        })])
    }

    /// Limits listener calls to `max_ms`.
    pub(super) fn shorter_calls(&self, max_ms: Ms) -> Option<Change> {
        let limit = |ms: &mut Ms| std::mem::replace(ms, max_ms.min(*ms)) > max_ms;
        instead(self.run, |command| match command {
            Command::Handle(rule)
                if rule.group.as_ref().is_none_or(|group| self.has_group(group)) =>
            {
                rule.handle_ms.as_mut().is_some_and(limit)
            }
            Command::SetGroup { group, setting: GroupSetting::HandleMs(low, high) }
                if self.has_group(group) =>
            {
                limit(low) | limit(high)
            }
            _ => false,
        })
    }

    /// Raises the threads to RocketMQ's default, twice their number or `least`, whichever is highest.
    pub(super) fn more_threads(&self, least: Ms) -> Candidate {
        let members =
            self.run.world.clients.iter().filter(|process| self.groups.contains(&process.group()));
        let most = round_up(least).max(2 * members.map(thread_count).max().unwrap_or(0));
        let count = u16::try_from(most.max(self.run.world.shared.model.consume_threads))
            .unwrap_or(u16::MAX);
        let change = instead(self.run, |command| {
            match command {
                Command::Pop(PopCommand::Start {
                    group,
                    kind: GrpcKind::Simple(SimpleMode::Loops { loops, .. }),
                    ..
                }) if self.has_group(group) => *loops = count,
                Command::StartConsumer { group, threads, .. }
                | Command::Pop(PopCommand::Start {
                    group, kind: GrpcKind::Push, threads, ..
                }) if self.has_group(group) => *threads = Some(count),
                _ => return false,
            }
            true
        });
        Kind::Threads.with([(count.into(), change)])
    }

    /// Applies `edit` to the receives of the `SimpleConsumer`s; it returns whether it changed one.
    fn edit_receives(&self, edit: impl Fn(Receive<'_>) -> bool) -> Option<Change> {
        instead(self.run, |command| match command {
            Command::Pop(
                PopCommand::Receive { consumer: name, max, invisible_ms, await_ms }
                | PopCommand::Start {
                    name,
                    kind: GrpcKind::Simple(SimpleMode::Loops { max, invisible_ms, await_ms, .. }),
                    ..
                },
            ) if self.has_consumer(name) => edit(Receive { max, invisible_ms, await_ms }),
            _ => false,
        })
    }

    fn min_invisible_ms(&self) -> Ms {
        self.groups.iter().map(|group| min_invisible_ms(self.run, *group)).max().unwrap_or(0)
    }

    pub(super) fn longer_invisible(&self) -> Candidate {
        let longest_ms = std::cell::Cell::new(0);
        self.edit_receives(|receive| {
            longest_ms.replace(longest_ms.get().max(*receive.invisible_ms)) < 0
        });
        let most_ms = self.run.world.shared.model.max_invisible_time_ms;
        let least_ms = self.min_invisible_ms();
        let values = [3, 10].map(|factor| (longest_ms.get() * factor).max(least_ms).min(most_ms));
        Kind::InvisibleDuration.with(values.map(|ms| {
            (ms, self.edit_receives(|receive| std::mem::replace(receive.invisible_ms, ms) != ms))
        }))
    }

    pub(super) fn shorter_invisible(&self) -> Candidate {
        let ms = self.min_invisible_ms();
        Kind::InvisibleDuration.with([(
            ms,
            self.edit_receives(|receive| std::mem::replace(receive.invisible_ms, ms) > ms),
        )])
    }

    pub(super) fn single_message_receives(&self) -> Option<Change> {
        self.edit_receives(|receive| std::mem::replace(receive.max, 1) > 1)
    }

    pub(super) fn shorter_await(&self, ms: Ms) -> Option<Change> {
        self.edit_receives(|receive| std::mem::replace(receive.await_ms, ms) > ms)
    }

    /// Acknowledges the example right after its first receive, which reaches the application in a
    /// later event of the same millisecond.
    pub(super) fn acknowledge(&self) -> Option<Change> {
        let one = self.example?;
        self.observer.history(one.msg, one.group).facts.iter().find_map(|(index, fact)| {
            let Fact::Pop(PopFact::Received { client, msg, .. }) = *fact else { return None };
            let (consumer, message) =
                (self.observer.name(client).to_owned(), Some(self.run.world.shared.label(msg)));
            Some(Change::From {
                at_ms: self.observer.at_ms(*index) + 1,
                commands: vec![Command::Pop(PopCommand::Ack { consumer, message })],
            })
        })
    }

    /// Removes a consumer's latest client ID, or else gives every consumer the default one.
    pub(super) fn without_client_ids(&self, client: ClientId) -> [Option<Change>; 2] {
        let owner = |command: &Command| match command.property() {
            Some(Property::ClientId { consumer, .. }) => Some(consumer.clone()),
            _ => None,
        };
        let latest = self
            .run
            .journal
            .iter()
            .rposition(|(_, c)| owner(c).as_deref() == Some(self.observer.name(client)));
        [
            latest.map(|index| Change::Without(vec![index as u32])),
            without(self.run, |c| owner(c).is_some()),
        ]
    }

    /// Switches all consumers to gRPC, or else to the classic client.
    pub(super) fn one_client_type(&self) -> [Option<Change>; 2] {
        [true, false].map(|to_grpc| {
            instead(self.run, |command| {
                *command = match command.clone() {
                    Command::StartConsumer { name, group, threads }
                        if to_grpc && self.has_group(&group) =>
                    {
                        Command::Pop(PopCommand::Start {
                            name,
                            group,
                            kind: GrpcKind::Push,
                            threads,
                        })
                    }
                    Command::Pop(PopCommand::Start { name, group, threads, .. })
                        if !to_grpc && self.has_group(&group) =>
                    {
                        Command::StartConsumer { name, group, threads }
                    }
                    _ => return false,
                };
                true
            })
        })
    }

    /// Gives every member the union of all members' subscriptions.
    pub(super) fn same_subscription(&self) -> Option<Change> {
        let own = |command: &Command| match command {
            Command::CreateGroup { name, subscriptions, .. } if self.has_group(name) => {
                Some(subscriptions.clone())
            }
            Command::Subscribe { consumer, subscriptions } if self.has_consumer(consumer) => {
                Some(subscriptions.clone())
            }
            _ => None,
        };
        let mut all: Vec<Subscription> = Vec::new();
        for one in self.run.journal.iter().filter_map(|(_, command)| own(command)).flatten() {
            match all.iter_mut().find(|known| known.topic == one.topic) {
                // An empty tag list matches all tags.
                Some(known) if known.tags.is_empty() || one.tags.is_empty() => known.tags.clear(),
                Some(known) => {
                    known.tags.retain(|tag| !one.tags.contains(tag));
                    known.tags.extend(one.tags);
                }
                None => all.push(one),
            }
        }
        instead(self.run, |command| {
            let differs = own(command).is_some_and(|own| own != all);
            if let Command::CreateGroup { subscriptions, .. }
            | Command::Subscribe { subscriptions, .. } = command
            {
                subscriptions.clone_from(&all);
            }
            differs
        })
    }
}
