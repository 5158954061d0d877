//! The traffic fields of the Setup form.

use lockstep_scenario::{MAX_TRAFFIC_RATE, Setup, SetupItem, SetupKey, Traffic};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::distribution::{Distribution, MAX_EXPONENT};
use serde::{Deserialize, Serialize};

/// The time by which consumers have their queues.
const START_MS: Ms = 3_000;
const DEFAULT_RATE: u32 = 2;
const DEFAULT_GROUPS: u32 = 8;
pub(crate) const MAX_GROUPS: u32 = 10_000;

/// The values that the user has entered. The others follow the running traffic.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct TrafficInput {
    pub producer: Option<String>,
    pub rate: Option<String>,
    pub groups: Option<String>,
    pub zipf: Option<String>,
    /// Whether a value was entered since the switch was last used.
    pub is_pending: bool,
}

/// The text of each field, with its value if the text is valid.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct TrafficFields {
    pub producers: Vec<String>,
    pub producer: String,
    pub rate: String,
    pub per_second: Option<u32>,
    pub max_rate: u32,
    pub groups: String,
    pub group_count: Option<u32>,
    pub zipf: String,
    pub distribution: Option<Distribution>,
    /// The traffic of the fields, if all are valid.
    pub wanted: Option<Traffic>,
    /// The traffic that is on, with its start time.
    pub running: Option<(Ms, Traffic)>,
    pub is_pending: bool,
}

impl TrafficFields {
    /// Returns `None` if the scenario has no producer.
    pub(crate) fn of(setup: &Setup, typed: &TrafficInput, now_ms: Ms) -> Option<Self> {
        let producers =
            setup.sections.iter().filter(|one| matches!(one.item, SetupItem::Producer(_)));
        let producers: Vec<String> = producers.map(|section| section.name.clone()).collect();
        let running = setup.traffic_after(now_ms).map(|(at_ms, traffic)| (at_ms, traffic.clone()));
        let current = running.as_ref().map(|(_, traffic)| traffic);
        let chosen = typed.producer.as_ref().filter(|name| producers.contains(name));
        let producer =
            chosen.or(current.map(|traffic| &traffic.producer)).or(producers.first())?.clone();
        let base = current.cloned().unwrap_or_else(|| default_traffic(setup, &producer));
        let rate = typed.rate.clone().unwrap_or_else(|| base.per_second.to_string());
        let groups = typed.groups.clone().unwrap_or_else(|| base.groups.to_string());
        // A load with `skew` keeps it until an exponent is entered.
        let kept = base.distribution;
        let has_skew = matches!(kept, Distribution::Skew(1..));
        let zipf = typed
            .zipf
            .clone()
            .unwrap_or_else(|| if has_skew { String::new() } else { base.skew() });
        // A load in the source may be faster than the form allows.
        let max_rate = MAX_TRAFFIC_RATE.max(base.per_second);
        let per_second = rate.trim().parse().ok().filter(|rate| (1..=max_rate).contains(rate));
        let group_count = groups.trim().parse().ok().filter(|count| *count <= MAX_GROUPS);
        let hundredths = zipf.trim().parse::<f64>().ok().map(|exponent| (exponent * 100.0).round());
        let hundredths =
            hundredths.filter(|number| (0.0..=f64::from(MAX_EXPONENT)).contains(number));
        let distribution = hundredths.map(|number| Distribution::zipf(number as u32));
        let distribution = distribution.or((has_skew && zipf.is_empty()).then_some(kept));
        let wanted = || Some(Traffic::new(&producer, per_second?, group_count?, distribution?));
        let wanted = wanted();
        Some(Self {
            producers,
            producer,
            rate,
            per_second,
            max_rate,
            groups,
            group_count,
            zipf,
            distribution,
            wanted,
            running,
            is_pending: typed.is_pending,
        })
    }

    /// Whether the fields differ from the traffic. Entering a value asks for traffic that is off.
    pub(crate) fn is_edited(&self) -> bool {
        match &self.running {
            Some((_, running)) => self.wanted.as_ref() != Some(running),
            None => self.is_pending,
        }
    }

    pub(crate) fn has_errors(&self) -> bool {
        self.is_edited() && self.wanted.is_none()
    }

    /// Returns the valid traffic that an edit asks for, with its start time in a restarted run.
    pub(crate) fn change(&self) -> Option<(Ms, &Traffic)> {
        let since_ms = self.running.as_ref().map_or(START_MS, |(at_ms, _)| *at_ms);
        self.is_edited().then_some((since_ms, self.wanted.as_ref()?))
    }
}

/// Returns the traffic that suits a producer: a NORMAL topic takes no message groups over gRPC.
fn default_traffic(setup: &Setup, producer: &str) -> Traffic {
    let value = |item: SetupItem, key| setup.field(&item, key).map(|field| field.value.as_str());
    let own = |key| value(SetupItem::Producer(producer.to_owned()), key);
    let topic = own(SetupKey::SendsTo).unwrap_or_default().to_owned();
    let is_normal = value(SetupItem::Topic(topic), SetupKey::TopicType) == Some("NORMAL");
    let is_grpc = own(SetupKey::Selector) == Some("by message-group");
    Traffic::new(
        producer,
        DEFAULT_RATE,
        if is_normal && is_grpc { 0 } else { DEFAULT_GROUPS },
        Distribution::UNIFORM,
    )
}
