//! `mqadmin` commands and their tables.

mod command;
mod shell;

use std::collections::{BTreeMap, BTreeSet};

use command::Context;

use crate::Status;
use crate::reader::{Name, Reader};
use crate::report::{At, excerpt};
use crate::setting::{Quantity, Setting};
use crate::source::Input;
use crate::system::Owner;
use crate::tables::queues;

/// Returns the topics that commands name, with their lines.
pub(crate) fn read(input: &Input<'_>, reader: &mut Reader<'_>) -> Vec<(At, Name)> {
    let (mut context, mut topics) = (Context::default(), Vec::new());
    let lines = input.text.lines().enumerate();
    let mut lines =
        lines.map(|(index, line)| (At::new(input.index, index), line.trim())).peekable();
    let is_script = input.is_script();
    while let Some((at, line)) = lines.next() {
        if line.starts_with('#') && line.contains("#QID") {
            let columns: Vec<&str> = line.split('#').skip(1).map(str::trim).collect();
            let rows = std::iter::from_fn(|| {
                lines.next_if(|(_, line)| !line.contains("#QID") && !line.contains("mqadmin"))
            });
            table(at, &columns, &rows.collect::<Vec<_>>(), &context, reader);
        // In a paste, `#` is also the prompt of root.
        } else if line.contains("mqadmin") && !(is_script && line.starts_with('#')) {
            let mut line = line.to_owned();
            while let Some((_, next)) = lines.next_if(|_| shell::is_continued(&line)) {
                line.pop();
                line.extend([" ", next]);
            }
            for words in shell::commands(&line) {
                context = command::read(&words, at, reader);
                topics.extend(context.topic.clone());
            }
        }
    }
    topics
}

/// The least lag of a queue that stands out.
const MIN_OUTLIER_LAG: i64 = 100;
/// The ratio of its lag to that of all other queues together.
const OUTLIER_RATIO: i64 = 4;

/// The rows of one topic.
#[derive(Default)]
struct Rows<'a> {
    at: Option<At>,
    highest_id: u16,
    /// The lag or, for `topicStatus`, the number of messages.
    total: i64,
    count: usize,
    /// The row with the highest lag.
    largest: Option<Row<'a>>,
    clients: BTreeSet<&'a str>,
}

struct Row<'a> {
    at: At,
    broker: &'a str,
    queue: u16,
    size: i64,
}

impl Rows<'_> {
    /// Returns the row that has nearly all of a large lag, although there are others.
    fn outlier(&self) -> Option<&Row<'_>> {
        let row =
            self.largest.as_ref().filter(|row| self.count > 1 && row.size >= MIN_OUTLIER_LAG)?;
        (row.size / OUTLIER_RATIO >= self.total.saturating_sub(row.size)).then_some(row)
    }
}

fn table(
    at: At,
    columns: &[&str],
    lines: &[(At, &str)],
    context: &Context,
    reader: &mut Reader<'_>,
) {
    let is_progress = columns.contains(&"Diff");
    reader.system.has_5x |= columns.contains(&"Inflight")
        || lines.iter().any(|(_, line)| line.starts_with("Topic Put TPS"));
    let mut topics: BTreeMap<&str, Rows<'_>> = BTreeMap::new();
    for (at, line) in lines {
        let cells: Vec<&str> = line.split_whitespace().collect();
        let cell =
            |name: &str| cells.get(columns.iter().position(|column| *column == name)?).copied();
        let number = |name: &str| cell(name)?.parse::<i64>().ok();
        let size =
            number("Diff").or_else(|| number("Max Offset")?.checked_sub(number("Min Offset")?));
        let Some((id, size)) = cell("QID").and_then(|id| id.parse::<u16>().ok()).zip(size) else {
            continue;
        };
        let named = match &context.topic {
            Some((_, Name::Given(name))) => name,
            _ => "",
        };
        let name = cell("Topic").unwrap_or(named);
        let rows = topics.entry(name).or_default();
        rows.at.get_or_insert(*at);
        (rows.highest_id, rows.total, rows.count) =
            (rows.highest_id.max(id), rows.total.saturating_add(size), rows.count + 1);
        if rows.largest.as_ref().is_none_or(|largest| size > largest.size) {
            let broker = cell("Broker Name").unwrap_or_default();
            rows.largest = Some(Row { at: *at, broker, queue: id, size });
        }
        rows.clients.extend(cell("Client IP").filter(|client| *client != "N/A"));
        cell("Broker Name").into_iter().for_each(|broker| reader.broker(broker, *at));
    }
    let sum = topics.values().fold(0_i64, |sum, rows| sum.saturating_add(rows.total));
    let footer = lines.iter().find_map(|(at, line)| {
        Some((*at, line.split_once("Diff Total:")?.1.trim().parse::<i64>().ok()?))
    });
    let differs = footer.filter(|(_, total)| *total != sum);
    if let Some((at, total)) = differs {
        reader.note(Status::Missing, Some(at), reader.text.rows_missing(sum, total));
    }
    let is_whole = differs.is_none()
        && !lines.iter().any(|(_, line)| line.starts_with("...") || line.starts_with('…'));
    let retried = topics.keys().find_map(|name| name.strip_prefix("%RETRY%"));
    let group = match (is_progress, &context.group, retried) {
        (false, ..) => None,
        (_, Some((at, name)), _) => reader.group(name.clone(), *at),
        (.., Some(name)) => reader.group(Name::given(name), at),
        _ => reader.group(Name::unknown_at(at), at),
    };
    for (name, rows) in topics.iter().filter(|(name, _)| !name.starts_with("%RETRY%")) {
        let at = rows.at.unwrap_or(at);
        if let Some(group) = name.strip_prefix("%DLQ%") {
            reader.group(Name::given(group), at);
            reader.left_out(at, reader.text.dead_letters(&excerpt(group), rows.total, rows.count));
            continue;
        }
        let topic = if name.is_empty() { Name::unknown_at(at) } else { Name::given(name) };
        let Some(topic) = reader.topic(topic, at) else { continue };
        let count = i64::from(rows.highest_id) + 1;
        for side in [Quantity::ReadQueues, Quantity::WriteQueues] {
            if is_whole {
                queues(topic, side, &count.to_string(), at, reader);
            } else if count <= 1_024 {
                reader.assume(Owner::Topic(topic), Setting::Number(side, count), None);
            }
        }
        if let Some(group) = group {
            reader.consumes(group, topic, at);
            reader.left_out(at, reader.text.lag(&excerpt(name), rows.total, rows.count));
            if let Some(Row { at, broker, queue, size }) = rows.outlier() {
                reader.left_out(*at, reader.text.lag_of_one_queue(&excerpt(broker), *queue, *size));
            }
            let processes = &mut reader.system.groups[group].processes;
            *processes = (*processes).max(Some(rows.clients.len()).filter(|count| *count > 0));
        }
    }
}
