//! One `mqadmin` command. Each of its words gets an entry.

use crate::reader::{Name, Reader};
use crate::report::{At, excerpt};
use crate::setting::{Quantity, Setting};
use crate::system::{Known, Owner};
use crate::tables::{group_setting, permission, queues, topic_type};

/// The options that are read, each with its long names.
const OPTIONS: [(&str, &[&str]); 10] = [
    ("-t", &["--topic"]),
    ("-g", &["--groupName"]),
    ("-r", &["--readQueueNums", "--retryMaxTimes"]),
    ("-w", &["--writeQueueNums"]),
    ("-o", &["--order", "--consumeMessageOrderly"]),
    ("-a", &["--attributes"]),
    ("-p", &["--perm"]),
    ("-q", &["--retryQueueNums"]),
    ("-s", &["--consumeEnable"]),
    ("-d", &["--consumeBroadcastEnable"]),
];
/// The options that name servers.
const PRIVATE: [&str; 6] = ["-n", "--namesrvAddr", "-b", "--brokerAddr", "-c", "--clusterName"];
/// The queue count of `updateTopic` without `-r` or `-w`.
const DEFAULT_QUEUES: i64 = 8;

/// The names that a command gave, for the output that follows it.
#[derive(Default)]
pub(super) struct Context {
    pub topic: Option<(At, Name)>,
    pub group: Option<(At, Name)>,
}

/// The options that have not been read yet, each with its value.
struct Options<'a> {
    rest: Vec<(&'a str, &'a str)>,
    at: At,
}

impl<'a> Options<'a> {
    fn parse(words: &'a [String], at: At, reader: &mut Reader<'_>) -> Self {
        let is_option = |word: &str| word.starts_with('-') && word.parse::<i64>().is_err();
        let (mut words, mut rest) = (words.iter().peekable(), Vec::new());
        while let Some(word) = words.next() {
            if !is_option(word) {
                reader.missing(at, reader.text.stray_word(&excerpt(word)));
                continue;
            }
            let (flag, attached) = match word.split_once('=') {
                Some((flag, value)) if word.starts_with("--") || flag.len() == 2 => (flag, value),
                _ if word.starts_with("--") || !word.is_char_boundary(2) => (&**word, ""),
                // As in `-w16`. A longer word is a long option with one hyphen.
                _ if word[2..].starts_with(|c: char| c.is_ascii_digit()) => word.split_at(2),
                _ => (&**word, ""),
            };
            let next = words.next_if(|next| attached.is_empty() && !is_option(next));
            rest.push((flag, next.map_or(attached, String::as_str)));
        }
        Self { rest, at }
    }

    /// Removes an option, and returns its last value.
    fn take(&mut self, short: &str) -> Option<&'a str> {
        let (_, long) = OPTIONS.iter().find(|(known, _)| *known == short)?;
        let is_it = |flag: &str| {
            flag == short || long.iter().any(|long| *long == flag || long[1..] == *flag)
        };
        self.rest.extract_if(.., |(flag, _)| is_it(flag)).last().map(|(_, value)| value)
    }

    /// Like [`Self::take`], and reports a shell variable, which gives no value.
    fn value(&mut self, short: &str, reader: &mut Reader<'_>) -> Option<Result<&'a str, &'a str>> {
        let value = self.take(short)?;
        if value.contains('$') || value.len() > 1 && value.starts_with('%') && value.ends_with('%')
        {
            reader.missing(self.at, reader.text.shell_variable(&excerpt(value)));
            return Some(Err(value));
        }
        Some(Ok(value))
    }

    fn name(&mut self, short: &str, reader: &mut Reader<'_>) -> Option<Name> {
        let value = self.value(short, reader)?;
        Some(value.map_or_else(
            |variable| Name::Unknown(format!("{} {variable}", self.at.input)),
            Name::given,
        ))
    }
}

pub(super) fn read(words: &[String], at: At, reader: &mut Reader<'_>) -> Context {
    let Some((command, words)) = words.split_first() else { return Context::default() };
    let name = command.to_ascii_lowercase();
    if !["updatetopic", "updatesubgroup", "consumerprogress", "topicstatus", "topicroute"]
        .contains(&&*name)
    {
        // Without an option, it is prose about `mqadmin`.
        if words.iter().any(|word| word.starts_with('-')) {
            reader.left_out(at, reader.text.other_command(&excerpt(command)));
        }
        return Context::default();
    }
    let mut options = Options::parse(words, at, reader);
    let (topic, group) = (options.name("-t", reader), options.name("-g", reader));
    let unnamed = || Name::unknown_at(at);
    match &*name {
        "updatetopic" => update_topic(topic.clone().unwrap_or_else(unnamed), &mut options, reader),
        "updatesubgroup" => {
            update_group(group.clone().unwrap_or_else(unnamed), &mut options, reader)
        }
        _ => {}
    }
    for (flag, _) in options.rest {
        let flag = excerpt(flag);
        let text = if PRIVATE.contains(&&*flag) {
            reader.text.not_copied(&flag)
        } else {
            reader.text.unknown_key(&flag)
        };
        reader.left_out(at, text);
    }
    Context { topic: topic.map(|name| (at, name)), group: group.map(|name| (at, name)) }
}

fn update_topic(name: Name, options: &mut Options<'_>, reader: &mut Reader<'_>) {
    let at = options.at;
    let Some(topic) = reader.topic(name, at) else { return };
    for (flag, side) in [("-r", Quantity::ReadQueues), ("-w", Quantity::WriteQueues)] {
        match options.value(flag, reader) {
            Some(Ok(count)) => queues(topic, side, count, at, reader),
            Some(Err(_)) => {}
            None => {
                reader.assume(Owner::Topic(topic), Setting::Number(side, DEFAULT_QUEUES), Some(at))
            }
        }
    }
    reader.system.topics[topic].untyped = Some(at);
    for attribute in
        options.value("-a", reader).and_then(Result::ok).into_iter().flat_map(|all| all.split(','))
    {
        match attribute.strip_prefix("+message.type=") {
            Some(kind) => topic_type(topic, kind, at, reader),
            None => reader.skip(attribute.split('=').next().unwrap_or_default(), at),
        }
    }
    if let Some(Ok(perm)) = options.value("-p", reader) {
        permission(perm, at, reader);
    }
    if options.take("-o").is_some() {
        reader.left_out(at, reader.text.order_flag());
    }
}

fn update_group(name: Name, options: &mut Options<'_>, reader: &mut Reader<'_>) {
    let at = options.at;
    let Some(group) = reader.group(name, at) else { return };
    let keys = [
        ("-o", "consumeMessageOrderly"),
        ("-r", "retryMaxTimes"),
        ("-q", "retryQueueNums"),
        ("-s", "consumeEnable"),
    ];
    for (flag, key) in keys {
        match options.value(flag, reader) {
            Some(Ok(value)) => {
                group_setting(group, key, value, at, reader);
                if flag == "-o" {
                    reader.system.groups[group].ordered_in = Some(at.input);
                }
            }
            None if flag == "-o" => {
                // The command replaces the whole configuration, and so undoes an earlier `-o` of its script.
                if reader.system.groups[group].ordered_in == Some(at.input) {
                    group_setting(group, key, "false", at, reader);
                }
                reader.system.groups[group].unordered = Some(at);
            }
            Some(Err(_)) | None => {}
        }
    }
    let broadcasts = options.value("-d", reader);
    if let Some(Ok(value)) = broadcasts {
        let words = format!("consumeBroadcastEnable {}", excerpt(value));
        reader.describe(Owner::Group(group), &words, &Known::read((), at));
    }
    let is_refused =
        broadcasts.is_none_or(|value| value.is_ok_and(|value| !value.eq_ignore_ascii_case("true")));
    reader.system.groups[group].no_broadcasting = is_refused.then_some(at);
}
