//! Whatever is added to an input within RocketMQ's scope, the report mentions.

use super::*;
use crate::tests::sample::share;

/// The places at which something unknown can be added: an input, a text in it, and what follows
/// that text, with `?` for the unknown name.
const PLACES: [(&str, &str, &str); 19] = [
    (CLASSIC, "consumer.start();", " consumer.?(1);"),
    (CLASSIC, "consumer.start();", " consumer.set?(value);"),
    (CLASSIC, "consumer.start();", " consumer.setMessageModel(MessageModel.?);"),
    (CLASSIC, "consumer.start();", " consumer.setMaxReconsumeTimes(?);"),
    (CLASSIC, "\"Paid\", body);", " message.?(1);"),
    (CLASSIC, "\"Paid\", body);", " producer.?(message);"),
    (CLASSIC, "\"Paid\", body);", " rocketMQTemplate.?(\"payments\", body);"),
    (CLASSIC, "\"Paid\", body);", " rocketMQTemplate.syncSend?(\"payments\", body);"),
    (GRPC, ".setConsumerGroup(\"tracking\")", ".?(1)"),
    (GRPC, ".setTag(\"scan\")", ".?(1)"),
    (GRPC, "ClientConfiguration.newBuilder()", ".?(1)"),
    (ANNOTATION, "topic = \"packed\"", ", ? = 1"),
    (ANNOTATION, "topic = \"packed\"", ", consumeMode = ConsumeMode.?"),
    (ANNOTATION, "app.picked=picked", "\nrocketmq.producer.?=1\nrocketmq.?x=1"),
    (STREAM, "orderly: true", "\n                ?: 1"),
    (STREAM, "concurrency: 3", "\n            ?: [1, 2]"),
    (STREAM, "    stream:", "\n      default.?: 1"),
    (COMMANDS, "-t parcels", " --? 1"),
    (COMMANDS, "-o true", " ?"),
];

#[test]
fn every_unknown_call_key_option_and_value_is_mentioned() {
    let mut random = fastrand::Rng::with_seed(1);
    for _ in 0..share(300) {
        let mut inputs: Vec<(&str, String)> =
            ALL.iter().map(|input| (*input, (*input).to_owned())).collect();
        random.shuffle(&mut inputs);
        let names: Vec<String> = random
            .choose_multiple(PLACES, 3)
            .into_iter()
            .map(|(input, place, addition)| {
                let name: String = (0..random.usize(6..12)).map(|_| random.alphabetic()).collect();
                let (_, text) = inputs.iter_mut().find(|(own, _)| *own == input).unwrap();
                assert!(text.contains(place), "{place}");
                *text =
                    text.replacen(place, &format!("{place}{}", addition.replace('?', &name)), 1);
                name
            })
            .collect();
        let result = read(&Vec::from_iter(inputs.iter().map(|(_, text)| &**text)));
        for name in names {
            let mut mentions =
                result.entries.iter().filter(|entry| entry.text.contains(&name)).peekable();
            let changed = inputs.iter().find(|(_, text)| text.contains(&name));
            assert!(mentions.peek().is_some(), "{name} in {changed:#?}");
            assert!(mentions.all(|entry| entry.status != Status::Read), "{name} in {changed:#?}");
        }
    }
}
