//! The keys of rocketmq-spring's starters, and applications' own keys that look like them.

use super::{skip, Properties};
use crate::reader::{excerpt, Reader};
use crate::system::{Member, Owner, Producer, CLASSIC, GRPC_PUSH, SIMPLE};

/// The most applications' own prefixes that are asked about.
const MAX_GUESSES: usize = 6;

pub(super) fn read(all: &Properties, reader: &mut Reader<'_>) {
    for (prefix, client) in
        [("simpleconsumer", SIMPLE), ("pushconsumer", GRPC_PUSH), ("consumer", CLASSIC)]
    {
        consumer(all, &format!("rocketmq.{prefix}."), client, reader);
    }
    for (key, pair) in all.below("rocketmq.") {
        let is_known = match key.split_once('.') {
            Some(("simpleconsumer" | "pushconsumer" | "consumer", _))
            | Some(("producer", "group")) => true,
            Some(("producer", "topic")) => {
                let name = all.resolve(&pair.value, pair.at, reader);
                if let Some(topic) = name.and_then(|name| reader.topic(&name, Some(pair.at))) {
                    let producer =
                        Producer { topic, selector: "message-group", ..Producer::default() };
                    reader.produce(producer, Some(pair.at));
                }
                true
            }
            Some(("producer", name)) => {
                let name = if name == "sendmessagetimeout" { "sendMsgTimeout" } else { name };
                all.resolve(&pair.value, pair.at, reader)
                    .is_none_or(|value| reader.client_constant(name, &value, pair.at))
            }
            _ => false,
        };
        if !is_known {
            skip(pair, reader);
        }
    }
    let own = all.0.iter().filter(|(key, _)| key.ends_with(".rocketmq.topic")).take(MAX_GUESSES);
    for (key, pair) in own {
        let prefix = key.trim_end_matches("topic");
        let Some(group) = all.0.get(&format!("{prefix}consumergroup")) else {
            reader.left_out(pair.at, reader.text.own_key(&excerpt(&pair.key)));
            continue;
        };
        let name = excerpt(pair.key.rsplit_once('.').unwrap_or_default().0);
        let question =
            reader.text.ask_own_keys(&name, &excerpt(&group.value), &excerpt(&pair.value));
        match &*reader.ask(name, question, &["no", "yes"]) {
            "yes" if all.0.contains_key(&format!("{prefix}endpoints")) => {
                consumer(all, prefix, GRPC_PUSH, reader)
            }
            "yes" => consumer(all, prefix, CLASSIC, reader),
            _ => reader.left_out(pair.at, reader.text.own_key(&excerpt(&pair.key))),
        }
    }
}

fn consumer(all: &Properties, prefix: &str, client: &'static str, reader: &mut Reader<'_>) {
    let mut get =
        |keys: &[&str]| keys.iter().find_map(|key| all.get(&format!("{prefix}{key}"), reader));
    let (name, topic, filter) =
        (get(&["consumergroup", "group"]), get(&["topic"]), get(&["tag", "selectorexpression"]));
    let group = name.as_ref().and_then(|(name, at)| reader.group(name, Some(*at)));
    let (Some(group), Some((_, at))) = (group, name) else {
        return all.below(prefix).for_each(|(_, pair)| skip(pair, reader));
    };
    let mut member = Member { client, ..Member::default() };
    if let Some((topic, at)) =
        topic.and_then(|(name, at)| Some((reader.topic(&name, Some(at))?, at)))
    {
        let tags = filter.map(|(filter, at)| reader.tags(&filter, at)).unwrap_or_default();
        reader.subscribe(group, &mut member, (topic, tags), Some(at));
    }
    for (key, pair) in all.below(prefix) {
        if [
            "consumergroup",
            "group",
            "topic",
            "tag",
            "selectorexpression",
            "filterexpressiontype",
            "selectortype",
        ]
        .contains(&key)
        {
            continue;
        }
        let Some(value) = all.resolve(&pair.value, pair.at, reader) else { continue };
        match (key, value.parse::<u32>()) {
            ("awaitduration", Ok(seconds)) if client == SIMPLE => {
                reader.receive_option(
                    group,
                    &mut member,
                    format!("await-duration {seconds}s"),
                    pair.at,
                );
            }
            _ if reader.consumer_setting(group, &mut member, (key, &value), pair.at) => {}
            _ => skip(pair, reader),
        }
    }
    if client == SIMPLE && member.options.is_empty() {
        member.options.push("await-duration 5s".into());
        reader.report(Owner::Group(group), &member.options[0], None);
    }
    // An annotated listener that takes its names from these keys is the same consumer.
    if reader.system.groups[group].members.is_empty() {
        reader.join(group, member, Some(at));
    }
}
