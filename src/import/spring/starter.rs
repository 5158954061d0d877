//! The keys of rocketmq-spring's starters, and applications' own keys that look like them.

use super::{Properties, Spring, shown};
use crate::Status;
use crate::client_settings::{Consumer, Key, constant, set_constant, switch};
use crate::properties::Pair;
use crate::reader::{Reader, relaxed};
use crate::report::excerpt;
use crate::setting::{Quantity, Setting};
use crate::system::{Api, Client, Filter, Known, Member, Owner, Routing, Send, Tag};

/// The most applications' own prefixes that are asked about.
const MAX_GUESSES: usize = 6;

/// The keys below one prefix.
struct Section<'a> {
    spring: &'a Spring<'a>,
    module: &'a str,
    all: &'a Properties,
    prefix: &'a str,
}

impl Spring<'_> {
    /// Whether `rocketmq.consumer.listeners` turns a listener off. Reports the key.
    pub(crate) fn disables(
        &self,
        module: &str,
        group: &str,
        topic: &str,
        reader: &mut Reader<'_>,
    ) -> bool {
        let key = relaxed(&format!("rocketmq.consumer.listeners.{group}.{topic}"));
        let Some(pair) = self.modules.get(module).and_then(|all| all.take(&key)) else {
            return false;
        };
        let is_off = switch(&pair.value) == Some(false);
        let text = if is_off {
            reader.text.turns_off(&shown(&pair.key))
        } else {
            reader.text.unknown_key(&shown(&pair.key))
        };
        reader.note(if is_off { Status::Read } else { Status::NotModelled }, Some(pair.at), text);
        is_off
    }
}

pub(super) fn read(spring: &Spring<'_>, module: &str, all: &Properties, reader: &mut Reader<'_>) {
    let section = |prefix| Section { spring, module, all, prefix };
    section("rocketmq.simpleconsumer.").consumer(Client::Simple, reader);
    section("rocketmq.pushconsumer.").consumer(Client::GrpcPush, reader);
    section("rocketmq.consumer.").pull_consumer(reader);
    section("rocketmq.pullconsumer.").pull_consumer(reader);
    section("rocketmq.producer.").producer(reader);
    let own =
        all.values.iter().filter(|(key, _)| key.ends_with(".rocketmq.topic")).take(MAX_GUESSES);
    for (key, pair) in own {
        let section = section(key.trim_end_matches("topic"));
        let name = excerpt(pair.key.rsplit_once('.').unwrap_or_default().0);
        let group =
            section.get(&["consumergroup"]).filter(|group| !section.has_members(group, reader));
        let given = group.and_then(|group| {
            let question =
                reader.text.ask_own_keys(&name, &excerpt(&group.value), &excerpt(&pair.value));
            reader.report.ask(name, question, &["no", "yes"])
        });
        if given == Some(1) {
            let is_grpc = section.get(&["endpoints"]).is_some();
            section.consumer(if is_grpc { Client::GrpcPush } else { Client::Classic }, reader);
        } else {
            reader.left_out(pair.at, reader.text.own_key(&excerpt(&pair.key)));
        }
    }
}

impl<'a> Section<'a> {
    fn get(&self, keys: &[&str]) -> Option<&'a Pair> {
        keys.iter().find_map(|key| self.all.values.get(&format!("{}{key}", self.prefix)))
    }

    fn unclaimed(&self) -> Vec<(&'a str, &'a Pair)> {
        self.all.below(self.prefix).filter(|(_, pair)| !self.all.is_claimed(pair)).collect()
    }

    /// Whether code has given the group that a key names its consumers.
    fn has_members(&self, group: &Pair, reader: &Reader<'_>) -> bool {
        self.all.is_claimed(group)
            || reader
                .system
                .groups
                .iter()
                .any(|one| one.name == group.value.trim() && !one.members.is_empty())
    }

    /// These keys configure the template's pull consumer, and never a listener.
    fn pull_consumer(&self, reader: &mut Reader<'_>) {
        if let Some(group) = self.get(&["group"]).filter(|group| !self.has_members(group, reader)) {
            let (name, choices) = (excerpt(group.value.trim()), ["none", "concurrent", "orderly"]);
            let id = format!("{name}.listener");
            let is_asked =
                self.get(&["topic"]).is_some() || reader.report.given(&id, &choices).is_some();
            let given = is_asked
                .then(|| reader.report.ask(id, reader.text.ask_key_listener(&name), &choices));
            if given.flatten().is_some_and(|index| index > 0) {
                self.consumer(Client::Classic, reader);
            }
        }
        for (key, pair) in self.unclaimed() {
            if ["group", "topic", "selectorexpression"].contains(&key)
                || Key::of_consumer(key).is_some()
            {
                reader.left_out(self.all.claim(pair).at, reader.text.pull_key(&shown(&pair.key)));
            }
        }
    }

    fn consumer(&self, client: Client, reader: &mut Reader<'_>) {
        let name =
            self.get(&["consumergroup", "group"]).filter(|group| !self.has_members(group, reader));
        let Some(name) = name else { return };
        let value = |pair, reader: &mut Reader<'_>| {
            self.spring.value(self.module, self.all.claim(pair), reader)
        };
        let group_name = value(name, reader).name();
        let Some(group) = reader.group(group_name, name.at) else { return };
        let mut consumer =
            Consumer { group, member: Member::new(Known::read(client, name.at), Api::Starter) };
        consumer.member.retry_limit.is_certain = false;
        if let Some(topic) = self.get(&["topic"]) {
            let filter = self.get(&["tag", "selectorexpression"]).map_or(Filter::All, |pair| {
                value(pair, reader)
                    .get()
                    .map_or(Filter::Unknown, |tags| reader.filter(tags, pair.at))
            });
            let name = value(topic, reader).name();
            reader.subscribe(group, &mut consumer.member, name, filter, topic.at);
        }
        for (key, pair) in self.unclaimed() {
            if key == "awaitduration" && client == Client::Simple {
                match value(pair, reader).get().map(|text| text.parse::<i32>().map_err(|_| text)) {
                    Some(Ok(seconds)) => {
                        let setting =
                            Setting::Number(Quantity::AwaitDuration, 1_000 * i64::from(seconds));
                        reader.set_own(group, &mut consumer.member, setting, pair.at);
                    }
                    Some(Err(text)) => reader.unusable("await-duration", text, pair.at),
                    None => {}
                }
            } else if let Some(key) = Key::of_consumer(key).filter(|_| client != Client::Classic) {
                consumer.set(key, &shown(&pair.key), value(pair, reader).get(), pair.at, reader);
            }
        }
        if client == Client::Simple && consumer.member.settings.is_empty() {
            let setting = Setting::Number(Quantity::AwaitDuration, 5_000);
            reader.describe(Owner::Group(group), &setting.words(), &Known::assumed((), None));
            consumer.member.settings.push(setting);
        }
        reader.join(group, consumer.member, name.at);
    }

    fn producer(&self, reader: &mut Reader<'_>) {
        for (key, pair) in self.unclaimed() {
            if let Some(name) = constant(key) {
                let value = self.spring.value(self.module, self.all.claim(pair), reader);
                value
                    .get()
                    .into_iter()
                    .for_each(|value| set_constant(name, value, pair.at, reader));
            } else if key == "topic" && self.get(&["endpoints"]).is_some() {
                let name = self.spring.value(self.module, self.all.claim(pair), reader).name();
                let topic = reader.topic(name.clone(), pair.at);
                if topic.is_some_and(|topic| reader.system.sends_to(topic).next().is_none()) {
                    let routing = Known::assumed(Routing::RoundRobin, Some(pair.at));
                    let is_async = Known::assumed(false, Some(pair.at));
                    let send = Send {
                        is_grpc: true,
                        routing,
                        is_async,
                        tag: Tag::Unknown,
                        ..Send::new(Api::Starter, pair.at)
                    };
                    reader.send(name, send, pair.at);
                }
            }
        }
    }
}
