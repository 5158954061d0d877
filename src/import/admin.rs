//! `mqadmin` command lines, and the tables of `consumerProgress` and `topicStatus`.

use std::collections::{BTreeMap, BTreeSet};

use crate::reader::{excerpt, At, Reader};
use crate::tables::{group_setting, permission, queues, topic_type};
use crate::Status;

/// The short and long names of the options that are read.
const OPTIONS: [(&str, &[&str]); 9] = [
    ("-t", &["--topic"]),
    ("-g", &["--groupName"]),
    ("-r", &["--readQueueNums", "--retryMaxTimes"]),
    ("-w", &["--writeQueueNums"]),
    ("-o", &["--order", "--consumeMessageOrderly"]),
    ("-a", &["--attributes"]),
    ("-p", &["--perm"]),
    ("-q", &["--retryQueueNums"]),
    ("-s", &["--consumeEnable"]),
];

/// The names that the last command gave.
#[derive(Default)]
struct Context {
    topic: Option<(At, String)>,
    group: Option<(At, String)>,
}

/// Returns the topics that commands name, with their lines.
pub(crate) fn read(input: usize, text: &str, reader: &mut Reader<'_>) -> Vec<(At, String)> {
    let (mut context, mut topics) = (Context::default(), Vec::new());
    let mut lines = text
        .lines()
        .enumerate()
        .map(|(index, line)| (At::new(input, index), line.trim()))
        .peekable();
    while let Some((at, line)) = lines.next() {
        if line.starts_with('#') && line.contains("#QID") {
            let columns: Vec<&str> = line.split('#').skip(1).map(str::trim).collect();
            let rows = std::iter::from_fn(|| {
                lines.next_if(|(_, line)| !line.contains("#QID") && !line.contains("mqadmin"))
            });
            table(at, &columns, &rows.collect::<Vec<_>>(), &context, reader);
        } else if let Some((_, arguments)) = line.split_once("mqadmin") {
            let mut arguments = arguments.to_owned();
            while let Some((_, next)) = lines.next_if(|_| arguments.ends_with('\\')) {
                arguments.pop();
                arguments.extend([" ", next]);
            }
            context = command(&arguments, at, reader);
            topics.extend(context.topic.clone());
        }
    }
    topics
}

fn command(arguments: &str, at: At, reader: &mut Reader<'_>) -> Context {
    let words = arguments.split_whitespace().map(|word| word.trim_matches(['"', '\'', '`']));
    // The script may be called `mqadmin.cmd`.
    let words: Vec<&str> = words.skip_while(|word| word.starts_with('.')).collect();
    let option = |name: &str| {
        let (short, long) = OPTIONS.iter().find(|(short, _)| *short == name)?;
        words
            .array_windows()
            .rfind(|[flag, _]| flag == short || long.contains(flag))
            .map(|[_, value]| *value)
    };
    let named = |name| option(name).map(|value| (at, value.to_owned()));
    match &*words.first().map(|word| word.to_ascii_lowercase()).unwrap_or_default() {
        "updatetopic" => {
            if let Some(topic) = option("-t").and_then(|name| reader.topic(name, Some(at))) {
                for (side, flag) in [("read", "-r"), ("write", "-w")] {
                    queues(topic, side, option(flag).unwrap_or("8"), Some(at), reader);
                }
                let mut attributes = option("-a").unwrap_or_default().split(',');
                if let Some(kind) =
                    attributes.find_map(|attribute| attribute.strip_prefix("+message.type="))
                {
                    topic_type(topic, kind, at, reader);
                }
                option("-p").into_iter().for_each(|perm| permission(perm, at, reader));
                if option("-o") == Some("true") {
                    reader.left_out(at, reader.text.order_flag());
                }
            }
        }
        "updatesubgroup" => {
            if let Some(group) = option("-g").and_then(|name| reader.group(name, Some(at))) {
                let keys = [
                    ("-o", "consumeMessageOrderly"),
                    ("-r", "retryMaxTimes"),
                    ("-q", "retryQueueNums"),
                    ("-s", "consumeEnable"),
                ];
                for (flag, key) in keys {
                    option(flag)
                        .into_iter()
                        .for_each(|value| group_setting(group, key, value, at, reader));
                }
                if words.iter().any(|word| ["-p", "--groupRetryPolicy"].contains(word)) {
                    reader.left_out(at, reader.text.unknown_key("groupRetryPolicy"));
                }
            }
        }
        "consumerprogress" | "topicstatus" | "topicroute" => {}
        name if words.iter().any(|word| word.starts_with('-')) => {
            reader.left_out(at, reader.text.other_command(&excerpt(name)))
        }
        _ => {}
    }
    Context { topic: named("-t"), group: named("-g") }
}

/// The rows of one topic.
#[derive(Default)]
struct Rows<'a> {
    at: Option<At>,
    highest_id: u16,
    /// The lag or, for `topicStatus`, the number of messages.
    total: i64,
    count: usize,
    clients: BTreeSet<&'a str>,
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
        let name =
            cell("Topic").or(context.topic.as_ref().map(|(_, name)| &**name)).unwrap_or_default();
        let rows = topics.entry(name).or_default();
        rows.at.get_or_insert(*at);
        (rows.highest_id, rows.total, rows.count) =
            (rows.highest_id.max(id), rows.total.saturating_add(size), rows.count + 1);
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
        (_, Some((at, name)), _) => reader.group(name, Some(*at)),
        (.., Some(name)) => reader.group(name, Some(at)),
        _ => reader.unnamed_group(at),
    };
    for (name, rows) in topics.iter().filter(|(name, _)| !name.starts_with("%RETRY%")) {
        let at = rows.at.unwrap_or(at);
        if let Some(group) = name.strip_prefix("%DLQ%") {
            reader.group(group, Some(at));
            reader.left_out(at, reader.text.dead_letters(&excerpt(group), rows.total, rows.count));
            continue;
        }
        let topic = if name.is_empty() {
            reader.unnamed_topic(at, "topic-1")
        } else {
            reader.topic(name, Some(at))
        };
        let Some(topic) = topic else { continue };
        for side in ["read", "write"] {
            queues(
                topic,
                side,
                &(u32::from(rows.highest_id) + 1).to_string(),
                is_whole.then_some(at),
                reader,
            );
        }
        if let Some(group) = group {
            reader.consumes(group, topic, at);
            reader.left_out(at, reader.text.lag(name, rows.total, rows.count));
            let processes = &mut reader.system.groups[group].processes;
            *processes = (*processes).max(Some(rows.clients.len()).filter(|count| *count > 0));
        }
    }
}
