//! Counts the figures of a run with one consumer group straight from its facts, without the
//! analysis crate or the monitors.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_analysis::summary::Summary;
use lockstep_sim::base::ids::{Ms, MsgId, SeriesId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::session::Session;

#[derive(Default)]
struct Count {
    stored: BTreeMap<MsgId, Ms>,
    latencies: BTreeMap<MsgId, Ms>,
    successes: u32,
    dead: BTreeSet<MsgId>,
    started: BTreeSet<MsgId>,
    finished: BTreeSet<MsgId>,
    /// The stored messages of each message group, in order.
    series: BTreeMap<SeriesId, Vec<MsgId>>,
    overtaken: BTreeSet<MsgId>,
    peak_lag: usize,
}

impl Count {
    fn lag(&self) -> usize {
        self.stored.len()
            - self.latencies.len()
            - self.dead.iter().filter(|msg| !self.latencies.contains_key(msg)).count()
    }

    /// A start overtakes the oldest earlier message that is in progress. Without one, the message
    /// itself was overtaken if a later one has already started.
    fn start(&mut self, msg: MsgId, series: &[MsgId]) {
        let is_first = self.started.insert(msg);
        let Some(position) =
            series.iter().position(|other| *other == msg).filter(|_| !self.finished.contains(&msg))
        else {
            return;
        };
        let open = series[..position]
            .iter()
            .find(|other| self.started.contains(other) && !self.finished.contains(other));
        let is_late =
            is_first && series[position + 1..].iter().any(|other| self.started.contains(other));
        self.overtaken.extend(open.copied().or(is_late.then_some(msg)));
    }
}

pub(super) fn assert_equals(session: &Session, summary: &Summary, text: &str) {
    let (world, mut count) = (session.world(), Count::default());
    let series_of = |msg| world.shared.names.message_group(world.shared.message(msg).series);
    for of_event in session.facts().chunk_by(|a, b| a.event == b.event) {
        for record in of_event {
            match record.fact {
                Fact::MessageStored { msg, .. } if !count.stored.contains_key(&msg) => {
                    count.stored.insert(msg, record.at_ms);
                    series_of(msg)
                        .into_iter()
                        .for_each(|series| count.series.entry(series).or_default().push(msg));
                }
                Fact::HandlingStarted { msg, .. } => {
                    let series = series_of(msg).map(|series| count.series[&series].clone());
                    count.start(msg, &series.unwrap_or_default());
                }
                Fact::HandlingEnded { client, msg, outcome: Outcome::Success, .. } => {
                    count.successes += 1;
                    count.latencies.entry(msg).or_insert(record.at_ms - count.stored[&msg]);
                    count.finished.extend(world.clients[client.index()].grpc().map(|_| msg));
                }
                Fact::MessageAcknowledged { msg, .. } => drop(count.finished.insert(msg)),
                Fact::DeadLettered { msg, .. }
                | Fact::MessageScheduled { msg, dead_for: Some(_), .. } => {
                    count.dead.insert(msg);
                    count.finished.insert(msg);
                }
                _ => {}
            }
        }
        count.peak_lag = count.peak_lag.max(count.lag());
    }
    let figures = summary.total();
    let processed = count.latencies.len() as u32;
    let counted = (
        processed,
        count.successes - processed,
        count.dead.len() as u32,
        count.overtaken.len() as u32,
    );
    assert_eq!(
        (figures.processed, figures.duplicates, figures.dead_letters, figures.out_of_order),
        counted,
        "{text}"
    );
    assert_eq!(summary.sent - summary.failed_sends, count.stored.len() as u32, "{text}");
    // With different subscriptions, the facts alone do not say which messages the group wanted.
    if world.shared.names.own_subscriptions.is_empty() {
        assert_eq!(figures.lost + figures.waiting, count.lag() as u32, "{text}");
        assert!(figures.lost > 0 || figures.peak_lag == count.peak_lag as u32, "{text}{figures:?}");
    }
    let mut latencies: Vec<Ms> = count.latencies.into_values().collect();
    latencies.sort_unstable();
    let percentile = |share: f64| {
        latencies
            .get(((share * latencies.len() as f64 - 1e-9).ceil() as usize).wrapping_sub(1))
            .copied()
    };
    let latency = figures.latency.map(|one| [one.p50_ms, one.p95_ms, one.p99_ms, one.max_ms]);
    assert_eq!(
        latency.map_or([None; 4], |all| all.map(Some)),
        [0.5, 0.95, 0.99, 1.0].map(percentile),
        "{text}"
    );
}
