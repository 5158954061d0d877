//! `broker.conf`, read as the broker reads it: a value that cannot be parsed leaves the default.

use std::collections::BTreeMap;

use lockstep_scenario::write_constant;
use lockstep_sim::model::{Constant, Model, Unit, Version};
use lockstep_sim::protocol::property::PropertyKind;

use crate::Status;
use crate::properties::{Pair, pairs};
use crate::reader::Reader;
use crate::report::excerpt;
use crate::setting::Setting;
use crate::source::{Format, Input};
use crate::system::Owner;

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

/// Keys that a 4.x broker does not read from this file.
const SINCE_5X: [&str; 3] =
    ["diskSpaceCleanForciblyRatio", "diskSpaceWarningLevelRatio", "channelExpiredTimeout"];

pub(crate) fn read(inputs: &[Input<'_>], reader: &mut Reader<'_>) {
    inputs
        .iter()
        .filter(|input| input.may_be(Format::Broker))
        .for_each(|input| file(input, reader));
}

/// Returns the release that the user has given, if any.
fn release(reader: &Reader<'_>) -> Option<&'static str> {
    let all = ["4.9", "5.1", "5.3", "5.5"];
    reader.report.given("version", &all).map(|index| all[index])
}

fn file(input: &Input<'_>, reader: &mut Reader<'_>) {
    let mut all = pairs(input.index, &input.text);
    // Statements of Java and members of a dump are not properties.
    all.retain(|pair| {
        !pair.value.trim_end().ends_with([';', ','])
            && pair.key.starts_with(|c: char| c.is_ascii_alphabetic())
    });
    let is_known = |pair: &&Pair| KEYS.contains(&&*pair.key) || CONSTANTS.contains(&&*pair.key);
    let Some(first) = all.iter().find(is_known) else { return };
    if input.is_script() {
        return reader.missing(first.at, reader.text.script_settings());
    }
    let last: BTreeMap<&str, &Pair> = all.iter().map(|pair| (&*pair.key, pair)).collect();
    // Source: `BrokerStartup`, which gives every master the ID 0.
    let is_slave = last.get("brokerRole").is_some_and(|role| role.value.trim() == "SLAVE");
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
            "brokerId" if !is_slave && value.trim() != "0" => {
                reader.ignored(*at, reader.text.id_of_master())
            }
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
    let is_4x = release(reader) == Some("4.9");
    let trims_strings = !is_4x && release(reader) != Some("5.1");
    let mut ignored = |text: String| reader.ignored(*at, text);
    match (&**key, value.trim()) {
        ("brokerRole", "SLAVE") | ("brokerId", _) => {}
        (key, _) if SINCE_5X.contains(&key) && is_4x => ignored(text.not_in_4x(key)),
        (key, trimmed) if PropertyKind::of_broker_setting(key).is_some() => {
            // Source: `MixAll.properties2Object`, which trims only strings, and only from 5.2.0.
            let is_string = ["brokerRole", "flushDiskType"].contains(&key);
            if trimmed != value && !(is_string && trims_strings) {
                ignored(text.trailing_space(key));
                return true;
            }
            let value = trimmed;
            let since = PropertyKind::of_broker_setting(key).map(|kind| kind.descriptor().since);
            reader.system.has_5x |= since >= Some(Version(5, 0, 0));
            reader.constant(key, value, *at);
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
            let setting = Setting::DelayLevels(levels.split(' ').map(str::to_owned).collect());
            if levels.split(' ').all(is_level)
                && levels.split(' ').count() <= 255
                && setting.is_valid()
            {
                reader.set(Owner::Run, setting, *at);
            } else {
                reader.missing(*at, text.invalid_levels());
            }
        }
        ("defaultTopicQueueNums", _) => match value.parse() {
            Ok(count @ 1..) => {
                reader.system.broker_queues = Some(count);
                reader.read(Owner::Run, &format!("{key} {count}"), *at);
            }
            _ => ignored(text.not_a_number(key)),
        },
        ("deleteWhen", hours) if hours.contains(';') => {
            reader.constant(key, hours.split(';').next().unwrap_or_default(), *at);
            reader.left_out(*at, text.several_hours());
        }
        ("deleteWhen", hour) => reader.constant(key, hour, *at),
        (key, _) if CONSTANTS.contains(&key) => {
            reader.system.has_5x |= key.starts_with("timer") || key.contains("Pop");
            match (Constant::named(key).map(Constant::unit), value.parse::<i64>()) {
                (Some(Unit::Switch), _) => {
                    reader.constant(key, &value.eq_ignore_ascii_case("true").to_string(), *at);
                }
                (Some(Unit::Seconds), Ok(seconds)) => {
                    reader.constant(key, &format!("{seconds}s"), *at)
                }
                (_, Ok(number)) => reader.constant(key, &number.to_string(), *at),
                (_, Err(_)) => {
                    reader.note(Status::Ignored, Some(*at), text.not_a_number(key));
                    keeps_default(pair, reader);
                }
            }
        }
        (key, _) => {
            let known = KEYS.iter().chain(&CONSTANTS).find(|known| known.eq_ignore_ascii_case(key));
            match known.filter(|known| **known != key) {
                Some(known) => ignored(text.wrong_case(key, known)),
                None => return false,
            }
        }
    }
    true
}
