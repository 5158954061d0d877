//! Folds repeated rows into their first occurrence.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::Ms;

use super::packets::Relevance;
use super::record::Entry;
use super::{Label, Line, Row};

fn is_repeat(a: &Row, b: &Row) -> bool {
    (a.from, a.to, a.line, a.request, a.label) == (b.from, b.to, b.line, b.request, b.label)
}

/// Whether what follows a row is a new phase, in which nothing counts as a repeat.
fn starts_phase(row: &Row) -> bool {
    matches!(row.label, Some(Label::Started | Label::Stopped(_)))
        || row.request == "UNLOCK_BATCH_MQ" && row.line == Line::Request
}

/// Returns the folded rows in time order.
pub(super) fn rows(entries: &[Entry]) -> Vec<Row> {
    let related = entries.iter().filter(|entry| entry.relevance == Relevance::Related);
    let nodes: BTreeSet<_> = related.flat_map(|entry| [entry.row.from, entry.row.to]).collect();
    let is_shown =
        |entry: &&Entry| nodes.contains(&entry.row.from) && nodes.contains(&entry.row.to);
    let mut entries: Vec<&Entry> = entries.iter().filter(is_shown).collect();
    entries.order_by_key(|entry| entry.event);
    let (mut rows, mut phase) = (Vec::<Row>::new(), 0);
    // By event, the requests that were folded: their row, its earlier last time, and themselves.
    let mut folded: BTreeMap<u32, (usize, Ms, Row)> = BTreeMap::new();
    for Entry { row, event, request, .. } in entries {
        let request = request.and_then(|event| folded.remove(&event));
        if let Some(index) = (phase..rows.len()).rfind(|index| is_repeat(&rows[*index], row)) {
            let first = &mut rows[index];
            folded.extend(
                (row.line == Line::Request).then_some((*event, (index, first.last_ms, *row))),
            );
            (first.count, first.last_ms) = (first.count + 1, row.at_ms);
            continue;
        }
        // A new response is shown with its request, unless other rows lie between them.
        let latest_ms = rows.last().map_or(0, |last| last.at_ms);
        if let Some((index, last_ms, request)) = request.filter(|(.., r)| r.at_ms >= latest_ms) {
            (rows[index].count, rows[index].last_ms) = (rows[index].count - 1, last_ms);
            // Later requests are folded into the newer row.
            rows.push(request);
            if matches!(row.label, Some(Label::Lock(_))) {
                phase = rows.len() - 1;
            }
        }
        rows.push(*row);
        if starts_phase(row) {
            phase = rows.len();
        }
    }
    rows
}
