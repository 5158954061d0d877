//! Differences between the Processed columns of two runs.

use std::collections::BTreeMap;
use std::mem::discriminant;

use lockstep_sim::base::ids::{GroupId, Ms, MsgId};
use lockstep_sim::processed::{Entry, Mark, Row};
use lockstep_sim::protocol::command::Label;

use super::Observed;
use super::consequence::Consequence;
use crate::base::message::MessageState;

/// Most entries of a row whose times and consumers are compared.
const MAX_COMPARED: usize = 64;
/// Most entries of an earlier row that are shown.
const MAX_SHOWN: usize = 6;
/// A smaller difference in time is not mentioned.
const MIN_SHIFT_MS: Ms = 100;

/// The end of a row in the run before a replay.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct EarlierRow {
    pub group: GroupId,
    pub series: String,
    /// Each entry's label and state.
    pub entries: Vec<(String, MessageState)>,
}

/// A row of one run. A row that only the other run has is empty.
#[derive(Clone, Copy)]
struct Side<'a> {
    run: &'a Observed<'a>,
    group: GroupId,
    row: Option<&'a Row>,
}

impl Side<'_> {
    fn len(self) -> usize {
        self.row.map_or(0, |row| row.earlier + row.entries.len())
    }

    fn window(self, from: usize, count: usize) -> Vec<Entry> {
        let (run, count) = (self.run, count.min(self.len().saturating_sub(from)));
        let window = |row| run.processed.window(&run.world, self.group, row, from, count);
        self.row.map(window).unwrap_or_default()
    }

    /// Returns the first entries from a time on.
    fn since(self, since_ms: Ms, count: usize) -> Vec<Entry> {
        let (mut low, mut high) = (0, self.len());
        while low < high {
            let middle = (low + high) / 2;
            if self.window(middle, 1).first().is_some_and(|entry| entry.at_ms < since_ms) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        self.window(low, count)
    }

    fn anomaly_counts(self) -> [usize; 5] {
        self.row.map_or([0; 5], |row| {
            [row.out_of_order, row.missing, row.dead_lettered, row.repeated, row.deduplicated]
        })
    }

    /// Returns the entries that are not in order. A missing message that was processed after all is
    /// left out.
    fn anomalies(self) -> Vec<Entry> {
        let mut entries = self.window(0, usize::MAX);
        entries.retain(|entry| match entry.mark {
            Mark::InOrder => false,
            Mark::Missing => self.latest_position(entry) == Some(entry.position),
            _ => true,
        });
        entries
    }

    fn latest_position(self, entry: &Entry) -> Option<usize> {
        self.run.processed.position(&self.run.world, self.group, self.row?, entry.msg)
    }

    /// Returns the anomalies that `other` does not have.
    fn anomalies_beyond(self, other: Self) -> Vec<Entry> {
        let mut known: BTreeMap<Label, Vec<Mark>> = BTreeMap::new();
        for entry in other.anomalies() {
            known.entry(other.run.label(entry.msg)).or_default().push(entry.mark);
        }
        let mut entries = self.anomalies();
        entries.retain(|entry| {
            let Some(marks) = known.get_mut(&self.run.label(entry.msg)) else { return true };
            let same =
                marks.iter().position(|mark| discriminant(mark) == discriminant(&entry.mark));
            same.map(|index| marks.swap_remove(index)).is_none()
        });
        entries
    }
}

/// Calls `visit` with each row of `actual` and the same row of `baseline`.
fn pair_rows(
    actual: &Observed<'_>,
    baseline: &Observed<'_>,
    group: GroupId,
    mut visit: impl FnMut(&Row, Side<'_>, Side<'_>),
) {
    fn key<'a>(run: &'a Observed<'_>, row: &'a Row) -> (&'a str, usize, Option<&'a str>) {
        (&row.series, row.topic.index(), row.consumer.map(|client| run.client_name(client)))
    }
    let rows = actual.processed.rows(&actual.world, group, 0);
    let others = baseline.processed.rows(&baseline.world, group, 0);
    let others: BTreeMap<_, _> = others.iter().map(|row| (key(baseline, row), row)).collect();
    for row in &rows {
        let other = others.get(&key(actual, row)).copied();
        visit(
            row,
            Side { run: actual, group, row: Some(row) },
            Side { run: baseline, group, row: other },
        );
    }
}

/// Returns the entries of a consumer group that are not in order.
pub(super) fn anomalies(run: &Observed<'_>, group: GroupId) -> Vec<Entry> {
    let rows = run.processed.rows(&run.world, group, 0);
    let sides = rows.iter().map(|row| Side { run, group, row: Some(row) });
    sides.filter(|side| side.anomaly_counts() != [0; 5]).flat_map(Side::anomalies).collect()
}

/// Returns the next message of the same message group that was processed, although `skipped` was not.
pub(super) fn processed_without(
    run: &Observed<'_>,
    skipped: MsgId,
    group: GroupId,
) -> Option<MsgId> {
    let shared = &run.world.shared;
    let message = shared.message(skipped);
    let rows = run.processed.rows(&run.world, group, 0);
    let row = rows.iter().find(|row| {
        (row.series_id, row.topic) == (message.series, message.topic)
            && row.has_message_group
            && row.consumer.is_none()
    })?;

    let mut entries = Side { run, group, row: Some(row) }.window(0, usize::MAX);
    entries.retain(|entry| entry.client.is_some());
    let label = run.label(skipped);
    if entries.iter().any(|entry| run.label(entry.msg) == label) {
        return None;
    }
    entries.iter().map(|entry| entry.msg).find(|msg| run.label(*msg).number > label.number)
}

/// Returns the differences in what a consumer group has processed from `since_ms` on.
pub(super) fn differences(
    actual: &Observed<'_>,
    baseline: &Observed<'_>,
    group: GroupId,
    since_ms: Ms,
) -> Vec<Consequence> {
    let mut found = Vec::new();
    pair_rows(actual, baseline, group, |_, own, other| {
        if own.anomaly_counts() != other.anomaly_counts() {
            found.extend(own.anomalies_beyond(other).into_iter().map(Consequence::Anomaly));
            found.extend(avoided(own, other));
        }
        found.extend(completions(own, other, since_ms));
    });

    // An action that sends nothing only changes the pairs of a disorder that goes on without it.
    let sent = |run: &Observed<'_>| run.world.shared.messages.len();
    let sends_nothing = since_ms > 0 && sent(actual) == sent(baseline);
    if sends_nothing && found.iter().any(is_about_order) && is_disordered(baseline, group, since_ms)
    {
        found.retain(|consequence| !is_about_order(consequence));
    }
    found
}

fn is_about_order(consequence: &Consequence) -> bool {
    matches!(
        consequence,
        Consequence::Anomaly(Entry { mark: Mark::OutOfOrder { .. }, .. })
            | Consequence::Avoided { mark: Mark::OutOfOrder { .. }, .. }
    )
}

/// Whether a consumer group has processed a message out of order from `since_ms` on.
fn is_disordered(run: &Observed<'_>, group: GroupId, since_ms: Ms) -> bool {
    let rows = run.processed.rows(&run.world, group, 0);
    rows.iter().filter(|row| row.out_of_order > 0).any(|row| {
        let entries = Side { run, group, row: Some(row) }.since(since_ms, usize::MAX);
        entries.iter().any(|entry| matches!(entry.mark, Mark::OutOfOrder { .. }))
    })
}

/// Returns the first anomaly of the baseline whose message has only been processed in order.
fn avoided(own: Side<'_>, other: Side<'_>) -> Option<Consequence> {
    let gone = other.anomalies_beyond(own);
    let latest = |entry: Entry| (own.run.label(entry.msg), entry);
    let entries: BTreeMap<Label, Entry> =
        own.window(0, usize::MAX).into_iter().map(latest).collect();
    gone.into_iter().find_map(|anomaly| {
        let entry = entries.get(&other.run.label(anomaly.msg))?;
        let avoided = Consequence::Avoided { msg: entry.msg, mark: anomaly.mark };
        (entry.mark == Mark::InOrder).then_some(avoided)
    })
}

/// Returns the messages that were processed only in this run, by another consumer or at another time.
fn completions(own: Side<'_>, other: Side<'_>, since_ms: Ms) -> Vec<Consequence> {
    let is_first = |entry: &&Entry| matches!(entry.mark, Mark::InOrder | Mark::OutOfOrder { .. });
    let others = other.since(since_ms, 2 * MAX_COMPARED);
    let is_complete = others.len() < 2 * MAX_COMPARED;
    let others: BTreeMap<Label, &Entry> =
        others.iter().filter(is_first).map(|entry| (other.run.label(entry.msg), entry)).collect();
    let difference = |entry: &Entry| {
        let (msg, client) = (entry.msg, entry.client?);
        let Some(before) = others.get(&own.run.label(msg)) else {
            return is_complete.then_some(Consequence::Processed { msg, client });
        };
        let instead_of = other.run.client_name(before.client?);
        if instead_of != own.run.client_name(client) {
            return Some(Consequence::OtherConsumer { msg, client, instead_of: instead_of.into() });
        }
        let later_ms = entry.at_ms - before.at_ms;
        (later_ms.abs() >= MIN_SHIFT_MS).then_some(Consequence::Shifted { msg, later_ms })
    };
    own.since(since_ms, MAX_COMPARED).iter().filter(is_first).filter_map(difference).collect()
}

/// Returns the rows of `baseline` whose latest entries differ from those of `actual`.
pub(super) fn earlier_rows(actual: &Observed<'_>, baseline: &Observed<'_>) -> Vec<EarlierRow> {
    let shown = |side: Side<'_>| -> Vec<(String, MessageState)> {
        let entries = side.window(side.len().saturating_sub(MAX_SHOWN), MAX_SHOWN).into_iter();
        entries.map(|entry| (side.run.label(entry.msg).to_string(), entry.mark.into())).collect()
    };
    let mut rows = Vec::new();
    for group in actual.groups().take(baseline.groups().count()) {
        pair_rows(actual, baseline, group, |row, own, other| {
            let entries = shown(other);
            if row.consumer.is_none() && entries != shown(own) {
                rows.push(EarlierRow { group, series: row.series.clone(), entries });
            }
        });
    }
    rows
}
