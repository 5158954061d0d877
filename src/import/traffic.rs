//! The example traffic of a scenario. It must cause no finding by itself: it stays below the
//! consumers' capacity, and has message groups only where the inputs ask for order.

use std::collections::BTreeSet;

use lockstep_scenario::write_time;

use crate::key::KeyParts;
use crate::review::{asks_for_order, needs_order};
use crate::setting::Setting;
use crate::system::{Api, Context, Delay, Filter, Known, Owner, Routing, Send, System, Tag};
use crate::write::{Names, message_options};

/// The traffic of each producer lasts a minute.
const LOAD: &str = "600 messages";
const RATE: &str = "10 a second";
const PERIOD_MS: i64 = 60_000;
/// The longest processing time with which one queue keeps up with that rate.
const FAST_MS: i64 = 50;
const MAX_TAGS: usize = 8;
const MAX_UNTIL_MS: i64 = 3_600_000;

pub(crate) struct Traffic<'a> {
    system: &'a System,
    declarations: Vec<String>,
    sends: Vec<String>,
    until_ms: i64,
}

impl<'a> Traffic<'a> {
    pub(crate) fn new(system: &'a System) -> Self {
        Self { system, declarations: Vec::new(), sends: Vec::new(), until_ms: 2 * PERIOD_MS }
    }

    /// Returns the distinct sends to these topics, and a faultless one for a topic that has none.
    pub(crate) fn sends(&self, topics: &BTreeSet<usize>) -> Vec<Send> {
        let mut all: Vec<Send> = Vec::new();
        for topic in topics.iter().copied() {
            let before = all.len();
            for send in self.system.sends_to(topic) {
                let (routing, is_async) =
                    (Known { at: None, ..send.routing }, Known { at: None, ..send.is_async });
                let send = Send {
                    at: None,
                    branches: None,
                    key: KeyParts::default(),
                    context: Context::default(),
                    routing,
                    is_async,
                    ..send.clone()
                };
                if !all[before..].contains(&send) {
                    all.push(send);
                }
            }
            if all.len() == before {
                all.push(self.example_send(topic));
            }
        }
        all.sort_by_cached_key(|send| !asks_for_order(self.system, send.topic));
        all
    }

    fn example_send(&self, topic: usize) -> Send {
        let is_fifo = self.system.topic_type(topic).is_some_and(|kind| kind.value == "FIFO");
        let has_grpc = self.system.readers(topic).any(|(_, member)| member.client.value.is_grpc());
        Send {
            topic,
            at: None,
            api: Api::Client,
            is_grpc: is_fifo && has_grpc,
            routing: Known::assumed(
                if asks_for_order(self.system, topic) {
                    Routing::Hash
                } else {
                    Routing::RoundRobin
                },
                None,
            ),
            is_async: Known::assumed(false, None),
            has_one_key: false,
            has_changing_key: false,
            has_keyless_selector: false,
            key: KeyParts::default(),
            context: Context::default(),
            tag: Tag::Unknown,
            count: None,
            delay: None,
            is_transaction: false,
            branches: None,
        }
    }

    /// Returns the longest processing time of a topic's consumers.
    fn slowest_ms(&self, topic: usize) -> i64 {
        let groups = self.system.readers(topic).map(|(group, _)| Owner::Group(group));
        let settings = groups.flat_map(|owner| self.system.settings_of(owner));
        let times = settings.filter_map(|setting| match setting.value {
            Setting::Handles { high_ms, .. } => Some(high_ms),
            _ => None,
        });
        times.max().unwrap_or(0)
    }

    /// Returns the tags to send. An unknown tag stands for those that consumers subscribe to.
    fn tags<'s>(&'s self, send: &'s Send) -> Vec<Option<&'s str>> {
        let filters = self.system.readers(send.topic).filter_map(|(_, member)| {
            match &member.subscription(send.topic)?.filter {
                Filter::Tags(tags) => Some(tags),
                _ => None,
            }
        });
        let subscribed: BTreeSet<&str> = filters.flatten().map(String::as_str).collect();
        match &send.tag {
            Tag::Given(tag) => vec![Some(tag)],
            Tag::Unknown if !subscribed.is_empty() => {
                subscribed.into_iter().take(MAX_TAGS).map(Some).collect()
            }
            Tag::Unknown | Tag::None => vec![None],
        }
    }

    pub(crate) fn add(&mut self, node: &str, send: &Send, names: &mut Names) {
        let has_keys = send.is_keyed() || !send.is_grpc && needs_order(self.system, send);
        let tags: Vec<Option<String>> =
            self.tags(send).into_iter().map(|tag| tag.map(Into::into)).collect();
        let (slowest_ms, senders) = (
            self.slowest_ms(send.topic),
            self.system.sends_to(send.topic).count().clamp(1, 12) as i64,
        );
        let is_plain =
            tags == [None] && send.count.is_none() && send.delay.is_none() && !send.is_transaction;
        if is_plain && slowest_ms <= FAST_MS && senders == 1 {
            let groups = if !has_keys {
                "without message-group"
            } else if send.has_one_key {
                "over 1 group"
            } else {
                "over 20 groups"
            };
            self.sends.push(format!("at 3s {node} sends {LOAD} {groups}, {RATE}"));
        } else {
            let interval_ms =
                (2 * slowest_ms * senders * tags.len() as i64).clamp(1_000, MAX_UNTIL_MS / 4);
            // A burst would turn an assumed listener into a finding.
            let is_burst = send.count.is_some() && self.is_known(send);
            let count = send.count.unwrap_or((PERIOD_MS / interval_ms).max(2));
            for tag in &tags {
                let series = self.series(has_keys, names);
                let options = message_options(tag.as_deref(), send.delay);
                self.sends.push(if send.is_transaction {
                    format!(
                        "at 3s {node} sends {series}1 in a transaction that commits{}",
                        message_options(tag.as_deref(), None)
                    )
                } else if count == 1 {
                    format!("at 3s {node} sends {series}1{options}")
                } else if is_burst {
                    format!("at 3s {node} sends {series}1..{series}{count}{options}")
                } else {
                    format!(
                        "at 3s {node} sends {series}1..{series}{count}, every {}{options}",
                        write_time(interval_ms)
                    )
                });
            }
            let delay_ms = match send.delay {
                Some(Delay::Ms(ms)) => ms,
                Some(Delay::Level(_)) => MAX_UNTIL_MS,
                Some(Delay::Unknown) | None => 0,
            };
            let busy_ms = count * if is_burst { slowest_ms * senders } else { interval_ms };
            self.until_ms = self.until_ms.max(busy_ms + delay_ms + PERIOD_MS).min(MAX_UNTIL_MS);
        }
        if has_keys && self.is_known(send) {
            self.add_race(node, tags[0].as_deref(), slowest_ms, names);
        }
    }

    fn series(&mut self, has_key: bool, names: &mut Names) -> String {
        let series = names.series();
        self.declarations
            .extend((!has_key).then(|| format!("series {series} without message-group")));
        series
    }

    /// Whether the inputs give everything that decides the order of a send's messages.
    fn is_known(&self, send: &Send) -> bool {
        let is_given = self.system.sends_to(send.topic).next().is_none()
            || send.routing.is_certain && send.is_async.is_certain;
        let mut readers = self.system.readers(send.topic);
        is_given
            && send.delay.is_none()
            && !send.is_transaction
            && readers
                .all(|(group, member)| self.system.receives_in_order(group, member).is_certain)
    }

    /// Adds two messages of one key, of which the first is slow on its way and in its listener.
    /// A system that keeps order processes them in order.
    fn add_race(&mut self, node: &str, tag: Option<&str>, slowest_ms: i64, names: &mut Names) {
        let (series, options) = (names.series(), message_options(tag, None));
        self.sends.extend([
            format!("at 2s {series}1 takes {}", write_time(slowest_ms + 1_000)),
            format!("at 2.5s {node} sends {series}1, travel 300ms{options}"),
            format!("at 2.5s {node} sends {series}2{options}"),
        ]);
    }

    pub(crate) fn statements(mut self, comment: &str) -> Vec<String> {
        self.declarations.extend([String::new(), format!("# {comment}")]);
        self.declarations.append(&mut self.sends);
        self.declarations.push(format!("run until {}", write_time(self.until_ms)));
        self.declarations
    }
}
