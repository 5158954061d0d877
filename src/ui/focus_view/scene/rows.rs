//! The Processed column of a scene.

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{GroupId, MessageGroupId, MsgId};
use lockstep_view::processed::{self, Entry, Mark};
use lockstep_view::stage::{hue, SlotState, StageView};

use super::{
    by_group, Chip, Face, Lane, Row, Source, Status, Strip, Tone, IN_USE, TROUBLED, UNUSED,
};
use crate::i18n::processed::ProcessedText;

/// Entries projected on each side of a row's anchor.
const CONTEXT: usize = 8;
/// Most rows of a consumer group that get their entries; no layout shows more.
const MAX_ROWS: usize = 12;
/// Most messages searched for message groups that have sent nothing yet.
const MAX_LOOK_AHEAD: usize = 400;

pub(crate) fn rows(source: &Source<'_>, views: &[StageView], lanes: &[Lane]) -> Vec<Row> {
    let mut all = Vec::new();
    let has_groups = by_group(source, views).count() > 1;
    for (group, _) in by_group(source, views) {
        let found = source.processed.rows(source.world, group, 1);
        let mut rows: Vec<(MessageGroupId, Row)> = Vec::new();
        for (index, row) in found.iter().enumerate() {
            let mut built = vacant(source, group, row.series_id);
            fill(source, &mut built, row, lanes, index < MAX_ROWS);
            rows.push((row.series_id, built));
        }
        for series in upcoming(source, group) {
            if rows.iter().all(|(other, _)| *other != series) {
                rows.push((series, vacant(source, group, series)));
            }
        }
        rows.order_by_key(|(series, _)| *series);
        for (_, mut row) in rows {
            if has_groups {
                let name = &source.world.shared.group(group).name;
                let name = source.label(name).unwrap_or_else(|| name.clone());
                row.title = joined(source, &name, &row.title);
            }
            all.push(row);
        }
    }
    all
}

fn joined(source: &Source<'_>, first: &str, second: &str) -> String {
    match second {
        "" => first.to_owned(),
        _ => source.stage_text().joined(first, second),
    }
}

/// Returns the message groups that are sent to a consumer group's topics at any time.
fn upcoming(source: &Source<'_>, group: GroupId) -> Vec<MessageGroupId> {
    let (shared, subscriptions) =
        (&source.outline.world.shared, &source.world.shared.group(group).subscriptions);
    let messages =
        (0..shared.messages.len().min(MAX_LOOK_AHEAD) as u32).map(|id| shared.message(MsgId(id)));
    let read = messages.filter(|message| subscriptions.iter().any(|s| s.topic == message.topic));
    let mut series: Vec<_> = read.map(|message| shared.names.order_of(message.series)).collect();
    series.order();
    series.dedup();
    series
}

fn vacant(source: &Source<'_>, group: GroupId, series: MessageGroupId) -> Row {
    let known = [source.world, &source.outline.world].map(|world| &world.shared.names);
    let names = if series.index() < known[1].series.len() { known[1] } else { known[0] };
    let named = &names.series[series.index()];
    let key = named.key.clone().filter(|key| *key != named.name);
    Row {
        group,
        series: named.name.clone(),
        hue: hue(names, series),
        title: source.label(&named.name).or(key).unwrap_or_default(),
        status: Status::default(),
        strip: Strip { final_len: source.outline.series_size(series.index()), ..Strip::default() },
        consumer: None,
        rank: source
            .cue
            .rank(|target| {
                target.message().is_some_and(|msg| {
                    let shared = &source.outline.world.shared;
                    shared.names.order_of(shared.message(msg).series) == series
                })
            })
            .map_or(UNUSED, |rank| rank + u32::from(group.index() != source.group)),
    }
}

fn fill(
    source: &Source<'_>,
    row: &mut Row,
    found: &processed::Row,
    lanes: &[Lane],
    is_likely: bool,
) {
    let (world, processed, group) = (source.world, source.processed, row.group);
    let len = found.earlier + found.entries.len();
    let is_own = |chip: &Chip| {
        world.shared.names.order_of(world.shared.message(chip.name.msg).series) == found.series_id
    };
    let lanes = || lanes.iter().filter(|lane| lane.strip.chips.iter().any(is_own));
    let is_troubled = found.first_anomaly.is_some() || found.is_order_broken();
    let usual = if is_troubled { TROUBLED } else { IN_USE };
    row.rank = lanes().map(|lane| lane.rank + 2).chain([row.rank]).fold(usual + 2, u32::min);
    // A stop that names no message shows the outcome, which is the first anomaly.
    let named = source.cue.messages().find_map(|msg| processed.position(world, group, found, msg));
    let is_summary = source.cue.is_settled && source.cue.messages().next().is_none();
    let anchor =
        named.or(found.first_anomaly.filter(|_| is_summary)).unwrap_or(len.saturating_sub(1));
    let first = anchor.saturating_sub(CONTEXT);
    let count = if is_likely || row.rank < IN_USE { 2 * CONTEXT + 1 } else { 0 };
    let entries = processed.window(world, group, found, first, count);
    let chips = entries.iter().map(|entry| chip(source, entry)).collect();
    row.strip = Strip {
        chips,
        first,
        len,
        final_len: row.strip.final_len.max(len + found.waiting),
        anchor,
    };
    row.consumer = found.entries.last().and_then(|entry| entry.client);
    if let Some(consumer) = found.consumer {
        row.title = joined(source, &world.shared.names.clients[consumer.index()], &row.title);
    }
    let at_anchor = entries.get(anchor - first).filter(|entry| entry.mark.is_anomaly()).copied();
    let first_anomaly = || processed.window(world, group, found, found.first_anomaly?, 1).pop();
    let is_stalled = found.waiting > 0 && lanes().any(|lane| lane.is_stalled);
    row.status = status(source, found, at_anchor.or_else(first_anomaly), is_stalled);
}

fn chip(source: &Source<'_>, entry: &Entry) -> Chip {
    let state = match entry.mark {
        Mark::DeadLettered => SlotState::Dead,
        Mark::Missing | Mark::Deduplicated => SlotState::Passed,
        _ => SlotState::Done,
    };
    Chip {
        is_alert: matches!(entry.mark, Mark::OutOfOrder { .. } | Mark::Repeated),
        badge: match entry.mark {
            Mark::Repeated => Some(source.text().again()),
            Mark::Deduplicated => Some(source.text().ignored()),
            _ => None,
        },
        ..source.chip(&source.name(entry.msg), Face::Slot(state))
    }
}

/// Says what a row amounts to. `anomaly` is the entry that it should explain.
fn status(
    source: &Source<'_>,
    row: &processed::Row,
    anomaly: Option<Entry>,
    is_stalled: bool,
) -> Status {
    let (text, findings) = (source.text(), ProcessedText(source.locale));
    let label = |msg| source.name(msg).label;
    let alert = |words: &[String]| Status::new(Tone::Alert, words.iter().cloned());
    let len = row.earlier + row.entries.len();
    match (anomaly.map(|entry| (entry.mark, label(entry.msg))), row.first_violation) {
        (Some((Mark::OutOfOrder { before }, later)), _) => {
            let earlier = label(before);
            let events = source.event(&later).zip(source.event(&earlier)).filter(|(a, b)| a != b);
            let first = match events {
                Some((later, earlier)) => findings.before(&later, &earlier),
                None => text.finished_before(&later, &earlier),
            };
            alert(&[first, findings.before(&later, &earlier), text.out_of_order().to_owned()])
        }
        (Some((Mark::Repeated, label)), _) if row.repeated == 1 => {
            alert(&[text.processed_again(&label), findings.duplicates(1)])
        }
        (Some((Mark::Repeated, _)), _) => alert(&[findings.duplicates(row.repeated)]),
        (Some((Mark::DeadLettered, _)), _) => alert(&[findings.dead_letters(row.dead_lettered)]),
        _ if row.missing > 0 => alert(&[text.missing(row.missing), findings.missed(row.missing)]),
        _ if row.out_of_order > 0 => alert(&[text.out_of_order().to_owned()]),
        (_, Some((earlier, later))) => alert(&[
            text.started_early(&label(later), &label(earlier)),
            text.too_early().to_owned(),
        ]),
        _ if is_stalled => Status::new(Tone::Waiting, [text.stalled()]),
        _ if row.deduplicated > 0 => Status::new(Tone::Good, [findings.ignored(row.deduplicated)]),
        _ if len == 0 => Status::default(),
        _ if row.has_message_group && row.first_anomaly.is_none() => {
            Status::new(Tone::Good, [text.processed_in_order(len), text.in_order().to_owned()])
        }
        _ => Status::new(Tone::Quiet, [text.processed_count(len)]),
    }
}
