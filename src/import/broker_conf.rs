//! `broker.conf`, read as the broker reads it: a value that cannot be parsed leaves the default.

use std::collections::BTreeMap;

use lockstep_scenario::{load, write_constant};
use lockstep_sim::model::{Constant, Model, Unit, Version};
use lockstep_sim::protocol::property::PropertyKind;

use crate::properties::{pairs, Pair};
use crate::reader::{excerpt, Reader};
use crate::system::Owner;
use crate::Status;

/// The broker's keys that are constants of the model, with the same names and units.
const CONSTANTS: [&str; 30] = [
    "fileReservedTime",
    "deleteWhen",
    "diskMaxUsedSpaceRatio",
    "diskSpaceCleanForciblyRatio",
    "diskSpaceWarningLevelRatio",
    "mappedFileSizeCommitLog",
    "timerMaxDelaySec",
    "timerPrecisionMs",
    "timerFlushIntervalMs",
    "channelExpiredTimeout",
    "registerNameServerPeriod",
    "useServerSideResetOffset",
    "enableNotifyAfterPopOrderLockRelease",
    "initPopOffsetByCheckMsgInMem",
    "flushConsumerOffsetInterval",
    "flushDelayOffsetInterval",
    "transactionCheckInterval",
    "transactionTimeOut",
    "transactionCheckMax",
    "accessMessageInMemoryMaxRatio",
    "flushIntervalCommitLog",
    "flushCommitLogLeastPages",
    "flushCommitLogThoroughInterval",
    "cleanResourceInterval",
    "popPollingSize",
    "popFromRetryProbability",
    "maxTransferBytesOnMessageInMemory",
    "maxTransferCountOnMessageInMemory",
    "maxTransferBytesOnMessageInDisk",
    "maxTransferCountOnMessageInDisk",
];

/// Other keys that identify the file.
const KEYS: [&str; 6] = [
    "brokerClusterName",
    "brokerName",
    "brokerRole",
    "flushDiskType",
    "messageDelayLevel",
    "defaultTopicQueueNums",
];

pub(crate) fn read(input: usize, text: &str, reader: &mut Reader<'_>) {
    let mut all = pairs(input, text);
    // Statements of Java and members of a dump are not properties.
    all.retain(|pair| {
        !pair.value.trim_end().ends_with([';', ','])
            && pair.key.starts_with(|c: char| c.is_ascii_alphabetic())
    });
    let is_known = |pair: &&Pair| KEYS.contains(&&*pair.key) || CONSTANTS.contains(&&*pair.key);
    let Some(first) = all.iter().find(is_known) else { return };
    let last: BTreeMap<&str, &Pair> = all.iter().map(|pair| (&*pair.key, pair)).collect();
    let is_slave =
        last.get("brokerId").is_some_and(|id| id.value.parse::<u64>().is_ok_and(|id| id > 0))
            || last.get("brokerRole").is_some_and(|role| role.value.trim() == "SLAVE");
    let mut others = 0;
    for pair in last.values() {
        let Pair { key, value, at } = pair;
        if value.contains(" #") {
            let text = match &**key {
                "brokerName" => reader.text.comment_in_name().to_owned(),
                _ => reader.text.trailing_comment(&excerpt(key)),
            };
            reader.note(Status::Ignored, Some(*at), text);
        }
        if let Some(lost) =
            KEYS.iter().chain(&CONSTANTS).find(|other| value.contains(&format!(" {other}=")))
        {
            reader.note(Status::Ignored, Some(*at), reader.text.joined_lines(lost, &excerpt(key)));
        }
        match &**key {
            "brokerName" if is_slave => {
                reader.system.brokers.insert(value.trim().to_owned());
                let id = last.get("brokerId").map_or("", |id| id.value.trim());
                reader.system.slaves.insert((value.trim().to_owned(), id.to_owned()));
                reader.note(Status::Read, Some(*at), reader.text.slave(&excerpt(value)));
            }
            "brokerName" => reader.broker(value.trim(), *at),
            "flushDiskType" | "inSyncReplicas" if is_slave => {
                reader.left_out(*at, reader.text.setting_of_slave(key));
            }
            _ if value.contains(" #") => keeps_default(pair, reader),
            _ => others += usize::from(!setting(pair, reader)),
        }
    }
    reader.left_out(first.at, reader.text.key_count(last.len(), others));
}

/// Reports the number that applies instead of one that the broker cannot parse.
fn keeps_default(Pair { key, at, .. }: &Pair, reader: &mut Reader<'_>) {
    // `deleteWhen` is a string, so the broker takes it with the comment.
    let is_number = CONSTANTS.contains(&&**key)
        && key != "deleteWhen"
        && Constant::named(key).is_some_and(|constant| constant.unit() != Unit::Switch);
    let default = Model::named("5.3").and_then(|model| model.constant(key)).filter(|_| is_number);
    if let Some(value) = default {
        let text = reader.text.keeps_default(key, &write_constant(key, value));
        reader.note(Status::Assumed, Some(*at), text);
    }
}

/// Reads one key. Returns whether it is known.
fn setting(pair: &Pair, reader: &mut Reader<'_>) -> bool {
    let (Pair { key, value, at }, text) = (pair, reader.text);
    let mut ignored = |text: String| reader.note(Status::Ignored, Some(*at), text);
    match (&**key, value.trim()) {
        ("brokerRole", "SLAVE") | ("brokerId", _) => {}
        (key, value) if PropertyKind::of_broker_setting(key).is_some() => {
            let since = PropertyKind::of_broker_setting(key).map(|kind| kind.descriptor().since);
            reader.system.has_5x |= since >= Some(Version(5, 0, 0));
            reader.constant(key, value, Some(*at));
        }
        (
            "enableControllerMode" | "enableDLegerCommitLog" | "popConsumerKVServiceEnable",
            value @ "true",
        ) => {
            reader.left_out(*at, text.value_not_modelled(key, &excerpt(value)));
        }
        ("mapedFileSizeCommitLog" | "mapedFileSizeConsumeQueue", _) => {
            ignored(text.old_spelling(key))
        }
        (key, _) if key.starts_with("rocketmq.broker.") => {
            ignored(text.jvm_property(&excerpt(key)))
        }
        ("messageDelayLevel", levels) => {
            let is_level = |level: &str| {
                level.strip_suffix(['s', 'm', 'h', 'd']).is_some_and(|n| n.parse::<u32>().is_ok())
            };
            let words = format!("delay-levels {levels}");
            match levels.split(' ').all(is_level)
                && levels.split(' ').count() <= 255
                && load(&words).is_ok()
            {
                true => reader.set(Owner::Run, key, words, Some(*at)),
                false => reader.note(Status::Missing, Some(*at), text.invalid_levels().into()),
            }
        }
        ("defaultTopicQueueNums", _) => match value.parse() {
            Ok(count @ 1..) => {
                reader.system.default_queues = Some(count);
                reader.report(Owner::Run, &format!("{key} {count}"), Some(*at));
            }
            _ => ignored(text.not_a_number(key)),
        },
        ("deleteWhen", hours) if hours.contains(';') => {
            reader.constant(key, hours.split(';').next().unwrap_or_default(), Some(*at));
            reader.left_out(*at, text.several_hours());
        }
        ("deleteWhen", hour) => reader.constant(key, hour, Some(*at)),
        (key, _) if CONSTANTS.contains(&key) => {
            reader.system.has_5x |= key.starts_with("timer") || key.contains("Pop");
            match (Constant::named(key).map(Constant::unit), value.parse::<i64>()) {
                (Some(Unit::Switch), _) => {
                    reader.constant(
                        key,
                        &value.eq_ignore_ascii_case("true").to_string(),
                        Some(*at),
                    );
                }
                (Some(Unit::Seconds), Ok(seconds)) => {
                    reader.constant(key, &format!("{seconds}s"), Some(*at))
                }
                (_, Ok(number)) => reader.constant(key, &number.to_string(), Some(*at)),
                (_, Err(_)) => {
                    reader.note(Status::Ignored, Some(*at), text.not_a_number(key));
                    keeps_default(pair, reader);
                }
            }
        }
        _ => return false,
    }
    true
}
