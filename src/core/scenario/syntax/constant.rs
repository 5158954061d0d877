//! The value of a `set` statement. It is written as in RocketMQ's configuration or as a duration,
//! and held in the unit of the model's field.

use lockstep_sim::model::{CONSTANT_MAX, CONSTANTS, Constant, NEVER, Unit};
use lockstep_sim::protocol::property::{PropertyKind, Values};

use super::parse_values::integer;
use super::value::{time, write_time};

const HOUR_MS: i64 = 3_600_000;
const MIB: i64 = 1024 * 1024;

/// Iterates over the names that `set` takes: the model's constants and the properties of brokers.
pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    let of_brokers = PropertyKind::of_brokers().map(|kind| kind.descriptor().name);
    CONSTANTS.iter().map(|constant| constant.name).chain(of_brokers)
}

/// Reads the value of a setting of brokers.
fn read_setting(values: Values, word: &str) -> Option<i64> {
    let Values::Choice(choices) = values else { return integer(word) };
    let word = match &*word.to_ascii_lowercase() {
        "on" => "true",
        "off" => "false",
        _ => word,
    };
    (0..).zip(choices).find_map(|(n, own)| own.eq_ignore_ascii_case(word).then_some(n))
}

/// Returns the words that a broker setting takes, if it takes no number.
pub(crate) fn choices(name: &str) -> Option<&'static [&'static str]> {
    match PropertyKind::of_broker_setting(name)?.descriptor().values {
        Values::Choice(words) => Some(words),
        _ => None,
    }
}

/// Reads the value of a constant. The range is checked later, by the compiler.
pub(crate) fn read(name: &str, word: &str) -> Option<i64> {
    if let Some(kind) = PropertyKind::of_broker_setting(name) {
        return read_setting(kind.descriptor().values, word);
    }
    let unit = Constant::named(name)?.unit();
    match (&*word.to_ascii_lowercase(), unit) {
        ("never", _) => return Some(NEVER),
        ("true" | "on", Unit::Switch) => return Some(1),
        ("false" | "off", Unit::Switch) => return Some(0),
        _ => {}
    }
    let number = integer(word);
    let value = number.or_else(|| time(word))?;
    if !(1..=CONSTANT_MAX).contains(&value) {
        return Some(value);
    }
    let rounded_up = |step: i64| (value + step - 1) / step;
    Some(match (unit, number) {
        (Unit::Seconds, Some(seconds)) => (seconds * 1_000).min(CONSTANT_MAX),
        (Unit::Minutes, Some(minutes)) => (minutes * 60_000).min(CONSTANT_MAX),
        (Unit::Hours, None) => rounded_up(HOUR_MS),
        (Unit::BytesInWholeMebibytes, _) => rounded_up(MIB),
        _ => value,
    })
}

/// Whether [`read`] had to round a value up to what the model can hold.
pub(crate) fn is_rounded(unit: Unit, word: &str) -> bool {
    match (unit, integer(word), time(word)) {
        (Unit::Hours, None, Some(ms)) => ms % HOUR_MS != 0,
        (Unit::BytesInWholeMebibytes, Some(bytes), _) => bytes % MIB != 0,
        _ => false,
    }
}

/// Writes the value of a model's constant as a `set` statement takes it.
pub fn write_constant(name: &str, value: i64) -> String {
    if let Some(kind) = PropertyKind::of_broker_setting(name) {
        return kind.descriptor().write(value);
    }
    match Constant::named(name).map(Constant::unit) {
        // Here -1 does not disable anything.
        _ if name == "retryMaxTimes" => value.to_string(),
        _ if value == NEVER => "never".to_owned(),
        Some(Unit::Seconds | Unit::Minutes) if value > 0 => write_time(value),
        Some(Unit::BytesInWholeMebibytes) => value.saturating_mul(MIB).to_string(),
        _ => value.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use lockstep_sim::model::Model;

    use super::*;

    #[test]
    fn numbers_have_rocketmqs_unit_and_durations_are_converted() {
        for (name, word, value) in [
            ("consumeTimeout", "15", Some(900_000)),
            ("consumeTimeout", "90s", Some(90_000)),
            ("timerMaxDelaySec", "259200000", Some(CONSTANT_MAX)),
            ("topicRouteServiceCacheRefreshSeconds", "20", Some(20_000)),
            ("topicRouteServiceCacheExpiredSeconds", "-1", Some(NEVER)),
            ("fileReservedTime", "3d", Some(72)),
            ("fileReservedTime", "30m", Some(1)),
            ("deleteWhen", "04", Some(4)),
            ("maxCacheMessageSizeInBytes", "67108864", Some(64)),
            ("useServerSideResetOffset", "false", Some(0)),
            ("useServerSideResetOffset", "True", Some(1)),
            ("pullBatchSize", "true", None),
            ("consumeTimeout", "9223372036854775807", Some(i64::MAX)),
        ] {
            assert_eq!(read(name, word), value, "{name} {word}");
        }
    }

    #[test]
    fn every_default_is_read_back_as_written() {
        let model = Model::named("5.3").expect("the default model");
        for Constant { name, .. } in CONSTANTS {
            let value = model.constant(name).expect(name);
            assert_eq!(read(name, &write_constant(name, value)), Some(value), "{name}");
        }
    }
}
