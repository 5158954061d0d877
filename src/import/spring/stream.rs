//! Spring Cloud Stream's bindings. The RocketMQ binder renamed its keys in 2.2.7 and 2021.0.1.0.

use std::collections::BTreeSet;

use super::{skip, Properties};
use crate::reader::{excerpt, At, Reader};
use crate::system::{Keys, Member, Owner, Producer, CLASSIC};
use crate::Status;

const COMMON: &str = "spring.cloud.stream.bindings.";
const BINDER: &str = "spring.cloud.stream.rocketmq.bindings.";
/// Keys that only the older binder has.
const OLD_KEYS: [&str; 5] =
    ["consumer.orderly", "consumer.tags", "consumer.sql", "consumer.broadcasting", "producer.sync"];
const NEW: &str = "2.2.7-or-later";
const OLD: &str = "before-2.2.7";

struct Binding<'a> {
    all: &'a Properties,
    name: &'a str,
    is_old: bool,
}

pub(super) fn read(all: &Properties, reader: &mut Reader<'_>) {
    let keys =
        || all.below(COMMON).chain(all.below(BINDER)).filter_map(|(key, _)| key.split_once('.'));
    let has_old_keys = keys().any(|(_, key)| OLD_KEYS.contains(&key));
    let is_old = has_old_keys
        && reader.ask("binder".into(), reader.text.ask_binder().into(), &[OLD, NEW]) == OLD;
    for name in keys().map(|(name, _)| name).collect::<BTreeSet<_>>() {
        Binding { all, name, is_old }.read(reader);
    }
    all.below("spring.cloud.stream.rocketmq.binder.").for_each(|(_, pair)| skip(pair, reader));
}

impl Binding<'_> {
    fn get(&self, prefix: &str, key: &str, reader: &mut Reader<'_>) -> Option<(String, At)> {
        self.all.get(&format!("{prefix}{}.{key}", self.name), reader)
    }

    fn read(&self, reader: &mut Reader<'_>) {
        let prefixes = [COMMON, BINDER].map(|prefix| format!("{prefix}{}.", self.name));
        let keys: Vec<_> = prefixes.iter().flat_map(|prefix| self.all.below(prefix)).collect();
        let Some((_, first)) = keys.first() else { return };
        let has = |start: &str| keys.iter().any(|(key, _)| key.starts_with(start));
        // The relaxed name of `producer-out-0` is `producerout0`.
        let is_output = self.name.trim_end_matches(|c: char| c.is_ascii_digit()).ends_with("out")
            || self.name.contains("output");
        let produces = has("producer.") || !has("consumer.") && (is_output || !has("group"));
        let Some((destination, at)) = self.get(COMMON, "destination", reader) else {
            return reader.note(
                Status::Missing,
                Some(first.at),
                reader.text.no_destination(&excerpt(&first.key)),
            );
        };
        let topics = destination.split(',').filter_map(|name| reader.topic(name.trim(), Some(at)));
        let topics: Vec<usize> = topics.collect();
        let mut consumer = (!produces).then(|| self.consumer(&topics, at, reader)).flatten();
        let mut producer =
            Producer { selector: "round-robin", is_async: self.is_old, ..Producer::default() };
        for (key, pair) in &keys {
            let is_new_key = key.starts_with("consumer.push.")
                || ["consumer.subscription", "producer.sendtype"].contains(key);
            if if self.is_old { is_new_key } else { OLD_KEYS.contains(key) } {
                reader.note(
                    Status::Ignored,
                    Some(pair.at),
                    reader.text.other_binder(&excerpt(key)),
                );
                continue;
            }
            let name = key.rsplit('.').next().unwrap_or_default();
            if ["destination", "group", "contenttype", "subscription", "tags"].contains(&name) {
                continue;
            }
            let Some(value) = self.all.resolve(&pair.value, pair.at, reader) else { continue };
            let is_true = value.eq_ignore_ascii_case("true");
            let is_known = match (name, &mut consumer) {
                ("orderly", Some((group, _))) => {
                    let listener = if is_true { "orderly" } else { "concurrent" };
                    reader.set(Owner::Group(*group), "listener", listener.into(), Some(pair.at));
                    true
                }
                ("maxreconsumetimes", Some(_)) => {
                    reader.note(
                        Status::Ignored,
                        Some(pair.at),
                        reader.text.binder_retry_limit().into(),
                    );
                    true
                }
                ("broadcasting", Some((group, member))) => {
                    let model = if is_true { "broadcasting" } else { "clustering" };
                    reader.consumer_setting(*group, member, ("messageModel", model), pair.at)
                }
                (_, Some((group, member))) => {
                    reader.consumer_setting(*group, member, (name, &value), pair.at)
                }
                ("sync" | "sendtype", None) => {
                    producer.is_async = !is_true && !value.eq_ignore_ascii_case("sync");
                    true
                }
                ("partitionkeyexpression" | "messagequeueselector", None) => {
                    (producer.selector, producer.keys) = ("hash", Keys::Many);
                    reader.note(Status::Assumed, Some(pair.at), reader.text.own_selector().into());
                    true
                }
                ("sendmessagetimeout", None) => {
                    reader.client_constant("sendMsgTimeout", &value, pair.at)
                }
                (_, None) => reader.client_constant(name, &value, pair.at),
            };
            if !is_known {
                skip(pair, reader);
            }
        }
        match consumer {
            Some((group, member)) => {
                for (key, words) in [
                    ("listener", "concurrent"),
                    ("threads", "threads 1"),
                    ("max-attempts", "max-attempts 3"),
                ] {
                    reader.set(Owner::Group(group), key, words.into(), None);
                }
                if !self.is_old {
                    reader.constant("pullBatchSize", "10", None);
                }
                reader.join(group, member, Some(at));
            }
            None if produces => {
                topics.into_iter().for_each(|topic| {
                    reader.produce(Producer { topic, ..producer.clone() }, Some(at))
                });
            }
            None => {}
        }
    }

    /// Returns the consumer group and the consumer with its subscriptions.
    fn consumer(
        &self,
        topics: &[usize],
        at: At,
        reader: &mut Reader<'_>,
    ) -> Option<(usize, Member)> {
        let group = match self.get(COMMON, "group", reader) {
            Some((name, at)) => reader.group(&name, Some(at)),
            None => reader.unnamed_group(at),
        }?;
        let filter = self.get(
            BINDER,
            if self.is_old { "consumer.tags" } else { "consumer.subscription" },
            reader,
        );
        let tags = filter.as_ref().map(|(filter, at)| reader.tags(filter, *at)).unwrap_or_default();
        let mut member = Member { client: CLASSIC, ..Member::default() };
        for topic in topics {
            let at = filter.as_ref().map_or(at, |(_, at)| *at);
            reader.subscribe(group, &mut member, (*topic, tags.clone()), Some(at));
        }
        Some((group, member))
    }
}
