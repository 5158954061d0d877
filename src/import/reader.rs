//! Collects values into a [`System`], and reports each one. A value is accepted only if the scenario
//! language reads it, so the language's own tables decide on names, units and ranges.

use lockstep_i18n::import::ImportText;
use lockstep_i18n::Locale;
use lockstep_scenario::{load, normalize, quote};
use lockstep_sim::protocol::property::{self, PropertyKind, Values};

use crate::system::{Group, Member, Owner, Producer, Setting, Subscription, System};
use crate::{Entry, Import, Question, Status};

/// The most topics, and the most consumer groups, in a scenario.
const MAX_NAMES: usize = 12;
const MAX_MEMBERS: usize = 8;
const MAX_TAGS: usize = 8;
const MAX_ENTRIES: usize = 1_000;
/// RocketMQ's limit for a group name. That for a topic is lower.
const MAX_NAME_BYTES: usize = 255;

const GROUP: &str = "group g reads nothing concurrent, ";

/// Names that clients and Spring use for a setting that the scenario language knows by another.
const SYNONYMS: [(&str, &str); 5] = [
    ("consumeThreadNumber", "threads"),
    ("consumptionThreadCount", "threads"),
    ("concurrency", "threads"),
    ("fromWhere", "consumeFromWhere"),
    ("enableFifoConsumeAccelerator", "accelerator"),
];

/// Settings of a client that are constants of the model.
const CLIENT_CONSTANTS: [&str; 14] = [
    "pullBatchSize",
    "pullThresholdForQueue",
    "pullThresholdSizeForQueue",
    "consumeConcurrentlyMaxSpan",
    "consumeTimeout",
    "persistConsumerOffsetInterval",
    "heartbeatBrokerInterval",
    "pollNameServerInterval",
    "pullTimeDelayMillsWhenException",
    "maxCacheMessageCount",
    "maxCacheMessageSizeInBytes",
    "sendMsgTimeout",
    "retryTimesWhenSendFailed",
    "retryTimesWhenSendAsyncFailed",
];

/// A position in the inputs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct At {
    pub input: usize,
    pub line: Option<u32>,
}

impl At {
    /// `index` counts lines from 0.
    pub(crate) fn new(input: usize, index: usize) -> Self {
        Self { input, line: Some(index as u32 + 1) }
    }

    pub(crate) fn whole(input: usize) -> Self {
        Self { input, line: None }
    }
}

/// Returns a name without the differences that Spring's relaxed binding ignores.
pub(crate) fn relaxed(name: &str) -> String {
    name.replace(['-', '_'], "").to_ascii_lowercase()
}

/// Whether a value is a single number or word, which cannot add anything else to a statement.
fn is_plain(value: &str) -> bool {
    !value.is_empty()
        && value.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
}

/// Shortens text from an input for a message.
pub(crate) fn excerpt(text: &str) -> String {
    let kept: String = text.chars().filter(|c| !c.is_control() && *c != '`').take(60).collect();
    if text.chars().nth(60).is_some() {
        kept + "…"
    } else {
        kept
    }
}

pub(crate) struct Reader<'a> {
    pub text: ImportText,
    pub system: System,
    pub entries: Vec<Entry>,
    questions: Vec<Question>,
    answers: &'a [(String, String)],
}

impl<'a> Reader<'a> {
    pub(crate) fn new(answers: &'a [(String, String)], locale: Locale) -> Self {
        let (system, entries, questions) = Default::default();
        Self { text: ImportText(locale), system, entries, questions, answers }
    }

    pub(crate) fn finish(mut self, scenario: Option<String>) -> Import {
        if self.entries.len() >= MAX_ENTRIES {
            let text = self.text.more_entries().to_owned();
            self.entries.push(Entry { status: Status::Missing, input: None, line: None, text });
        }
        self.entries
            .sort_by_key(|entry| (entry.status, entry.input.is_none(), entry.input, entry.line));
        Import { scenario, entries: self.entries, questions: self.questions }
    }

    /// Adds an entry, unless it repeats one of the same input.
    pub(crate) fn note(&mut self, status: Status, at: Option<At>, text: String) {
        let (input, line) = (at.map(|at| at.input), at.and_then(|at| at.line));
        let is_known =
            |entry: &Entry| (entry.status, entry.input, &entry.text) == (status, input, &text);
        let has_room = self.entries.len() < MAX_ENTRIES
            || self.entries.iter().all(|entry| entry.input != input);
        if has_room && !self.entries.iter().any(is_known) {
            self.entries.push(Entry { status, input, line, text });
        }
    }

    pub(crate) fn left_out(&mut self, at: At, text: impl Into<String>) {
        self.note(Status::NotModelled, Some(at), text.into());
    }

    /// Returns the answer to a question. The first choice is the default.
    pub(crate) fn ask(&mut self, id: String, text: String, choices: &[&str]) -> String {
        if let Some(known) = self.questions.iter().find(|question| question.id == id) {
            return known.answer.clone();
        }
        let given =
            self.answers.iter().rfind(|(of, answer)| *of == id && choices.contains(&&**answer));
        let answer = given.map_or(choices[0], |(_, answer)| answer).to_owned();
        let choices = choices.iter().map(|choice| (*choice).to_owned()).collect();
        self.questions.push(Question {
            id,
            text,
            choices,
            answer: answer.clone(),
            is_answered: given.is_some(),
        });
        answer
    }

    /// Whether RocketMQ accepts a name. Reports one that it does not.
    fn check_name(&mut self, name: &str, at: Option<At>) -> bool {
        let is_legal = |byte: u8| byte.is_ascii_alphanumeric() || b"-_%|".contains(&byte);
        let is_valid = (1..=MAX_NAME_BYTES).contains(&name.len()) && name.bytes().all(is_legal);
        if !is_valid {
            self.note(Status::Missing, at, self.text.illegal_name(&excerpt(name)));
        }
        is_valid
    }

    fn has_room(&mut self, count: usize, at: Option<At>) -> bool {
        if count >= MAX_NAMES {
            self.note(Status::NotModelled, at, self.text.too_many(MAX_NAMES));
        }
        count < MAX_NAMES
    }

    /// Returns the index of a topic, which is added if it is new. Without a position it is assumed.
    pub(crate) fn topic(&mut self, name: &str, at: Option<At>) -> Option<usize> {
        if [
            "%RETRY%",
            "%DLQ%",
            "SCHEDULE_TOPIC_XXXX",
            "RMQ_SYS_",
            "rmq_sys_",
            "TRANS_CHECK_MAX_TIME_TOPIC",
        ]
        .iter()
        .any(|prefix| name.starts_with(prefix))
        {
            self.note(Status::NotModelled, at, self.text.system_topic(&excerpt(name)));
            return None;
        }
        let known = self.system.topics.iter().position(|topic| topic == name);
        if known.is_none() {
            (self.check_name(name, at) && self.has_room(self.system.topics.len(), at))
                .then_some(())?;
            self.system.topics.push(name.to_owned());
        }
        self.note(status_of(at), at, self.text.topic(name));
        known.or(Some(self.system.topics.len() - 1))
    }

    /// Like [`Self::topic`], for a consumer group.
    pub(crate) fn group(&mut self, name: &str, at: Option<At>) -> Option<usize> {
        let known = self.system.groups.iter().position(|group| group.name == name);
        if known.is_none() {
            (self.check_name(name, at) && self.has_room(self.system.groups.len(), at))
                .then_some(())?;
            self.system.groups.push(Group { name: name.to_owned(), ..Group::default() });
        }
        self.note(status_of(at), at, self.text.group(name));
        known.or(Some(self.system.groups.len() - 1))
    }

    /// Adds a broker. Its name does not reach the scenario.
    pub(crate) fn broker(&mut self, name: &str, at: At) {
        self.system.brokers.insert(name.to_owned());
        self.note(Status::Read, Some(at), self.text.broker(&excerpt(name)));
    }

    fn name(&self, owner: Owner) -> &str {
        match owner {
            Owner::Run => "",
            Owner::Topic(topic) => &self.system.topics[topic],
            Owner::Group(group) => &self.system.groups[group].name,
        }
    }

    /// Reports words of the scenario language that belong to an owner.
    pub(crate) fn report(&mut self, owner: Owner, words: &str, at: Option<At>) {
        let text = match self.name(owner) {
            "" => format!("`{words}`"),
            name => self.text.setting(name, words),
        };
        self.note(status_of(at), at, text);
    }

    /// Stores a setting. One that was read replaces an earlier one; one without a position is an
    /// assumption and only fills a gap.
    pub(crate) fn set(&mut self, owner: Owner, key: &str, words: String, at: Option<At>) {
        let key = (owner, key.to_owned());
        let old = self.system.settings.get(&key);
        if old.is_some_and(|old| at.is_none() || old.words == words && old.entry.is_some()) {
            return;
        }
        if let Some(entry) = old.and_then(|old| old.entry).map(|index| &mut self.entries[index]) {
            (entry.status, entry.text) = (Status::Ignored, self.text.replaced(&entry.text));
        }
        let before = self.entries.len();
        self.report(owner, &words, at);
        let entry = (self.entries.len() > before).then_some(before);
        self.system.settings.insert(key, Setting { words, entry });
    }

    /// Stores a setting that a question has already reported.
    pub(crate) fn answer(&mut self, owner: Owner, key: &str, words: String) {
        self.system.settings.insert((owner, key.to_owned()), Setting { words, entry: None });
    }

    pub(crate) fn unusable(&mut self, name: &str, value: &str, at: At) {
        self.note(Status::Missing, Some(at), self.text.unusable(&excerpt(name), &excerpt(value)));
    }

    /// Stores a constant of the model. A bare number has RocketMQ's unit.
    pub(crate) fn constant(&mut self, name: &str, value: &str, at: Option<At>) {
        let words = format!("set {} {value}", quote(name));
        match (is_plain(value) && load(&words).is_ok(), at) {
            (true, _) => self.set(Owner::Run, name, words, at),
            (false, Some(at)) => self.unusable(name, value, at),
            (false, None) => {}
        }
    }

    /// Stores a client's setting if it is a constant of the model. Returns whether it is one.
    pub(crate) fn client_constant(&mut self, name: &str, value: &str, at: At) -> bool {
        let constant = CLIENT_CONSTANTS.into_iter().find(|known| relaxed(known) == relaxed(name));
        constant
            .map(|name| match name {
                "consumeTimeout" => self.constant(name, &format!("{value}m"), Some(at)),
                _ => self.constant(name, value, Some(at)),
            })
            .is_some()
    }

    /// Stores a consumer's setting, given by its name in RocketMQ or Spring. Returns whether the name
    /// is known.
    pub(crate) fn consumer_setting(
        &mut self,
        group: usize,
        member: &mut Member,
        (name, value): (&str, &str),
        at: At,
    ) -> bool {
        let is = |known: &str| relaxed(known) == relaxed(name);
        let all = PropertyKind::ALL.iter().map(|kind| kind.descriptor());
        let mut stated = all.filter(|p| {
            !p.is_option && matches!(p.owner, property::Owner::Group | property::Owner::Consumer)
        });
        if let Some(property) =
            stated.find(|property| !property.name.is_empty() && is(property.name))
        {
            // `AllocateMessageQueueAveragelyByCircle` has both words, and the later one decides.
            let (Values::Choice(words), lower) = (property.values, value.to_ascii_lowercase())
            else {
                return false;
            };
            match (words.iter().rfind(|word| lower.contains(**word)), property.owner) {
                (Some(word), property::Owner::Group) => {
                    self.set(
                        Owner::Group(group),
                        property.keyword,
                        format!("{} {word}", property.keyword),
                        Some(at),
                    );
                }
                (Some(word), _) => {
                    member.properties.push((property.keyword, (*word).to_owned()));
                    self.report(
                        Owner::Group(group),
                        &format!("{} {word}", property.keyword),
                        Some(at),
                    );
                }
                (None, _) => {
                    self.left_out(at, self.text.value_not_modelled(property.name, &excerpt(value)))
                }
            }
            return true;
        }
        if is("instanceName") {
            self.left_out(at, self.text.instance_name());
        } else if is("consumeThreadMax") {
            self.note(Status::Ignored, Some(at), self.text.thread_max().into());
        } else if !self.client_constant(name, value, at) {
            return self.group_option(group, name, value, at);
        }
        true
    }

    /// Stores an option of a consumer group. Returns whether the scenario language knows the name.
    pub(crate) fn group_option(&mut self, group: usize, name: &str, value: &str, at: At) -> bool {
        let synonym = SYNONYMS.into_iter().find(|(known, _)| relaxed(known) == relaxed(name));
        let spelled = synonym.map_or(relaxed(name), |(_, word)| word.to_owned());
        let value = match (&*spelled, value) {
            ("accelerator", "true") => "on",
            ("accelerator", "false") => "off",
            _ => value,
        };
        // The language rewrites the names that it knows, whatever their value.
        let option = |value: &str| {
            let line = normalize(&format!("{GROUP}{spelled} {value}"));
            line.strip_prefix(GROUP).map(|option| option.trim().to_owned())
        };
        let known =
            ["1", "true", "CONSUME_FROM_LAST_OFFSET"].into_iter().filter(|_| is_plain(&spelled));
        let mut known =
            known.filter_map(option).filter(|words| load(&format!("{GROUP}{words}")).is_ok());
        if synonym.is_none()
            && !known.any(|words| !words.starts_with(&spelled) || spelled == "autocommit")
        {
            return false;
        }
        let words = Some(value).filter(|value| is_plain(value)).and_then(option);
        match words.filter(|words| load(&format!("{GROUP}{words}")).is_ok()) {
            Some(words) => {
                let keyword = words.split(' ').next().unwrap_or_default().to_owned();
                self.set(Owner::Group(group), &keyword, words, Some(at));
            }
            None => self.unusable(name, value, at),
        }
        true
    }

    /// Stores an option that is already written in the scenario language.
    pub(crate) fn option(&mut self, group: usize, words: String, at: At) {
        let (keyword, value) = words.split_once(' ').unwrap_or_default();
        match load(&format!("{GROUP}{words}")).is_ok() {
            true => self.set(Owner::Group(group), keyword, words.clone(), Some(at)),
            false => self.unusable(keyword, value, at),
        }
    }

    /// Stores an option of a SimpleConsumer.
    pub(crate) fn receive_option(
        &mut self,
        group: usize,
        member: &mut Member,
        words: String,
        at: At,
    ) {
        let (keyword, value) = words.split_once(' ').unwrap_or_default();
        if load(&format!("{GROUP}batch 1\nconsumer c in g simple in a loop, {words}")).is_err() {
            return self.unusable(keyword, value, at);
        }
        self.report(Owner::Group(group), &words, Some(at));
        member.options.retain(|option| !option.starts_with(keyword));
        member.options.push(words);
    }

    /// Reads a tag expression such as `TagA || TagB`. No tags stand for all.
    pub(crate) fn tags(&mut self, expression: &str, at: At) -> Vec<String> {
        let tags: Vec<&str> =
            expression.split("||").map(str::trim).filter(|tag| !tag.is_empty()).collect();
        let is_tag = |tag: &&str| {
            tag.len() <= 64 && tag.chars().all(|c| c.is_alphanumeric() || "-_".contains(c))
        };
        if tags.is_empty() || tags == ["*"] {
            return Vec::new();
        }
        if tags.len() > MAX_TAGS || !tags.iter().all(is_tag) {
            self.left_out(at, self.text.filter());
            return Vec::new();
        }
        tags.into_iter().map(str::to_owned).collect()
    }

    /// Adds a subscription to a consumer.
    pub(crate) fn subscribe(
        &mut self,
        group: usize,
        member: &mut Member,
        subscription: Subscription,
        at: Option<At>,
    ) {
        let words = crate::write::reads(&self.system, std::slice::from_ref(&subscription));
        self.report(Owner::Group(group), &words, at);
        member.reads.retain(|(topic, _)| *topic != subscription.0);
        member.reads.push(subscription);
    }

    /// Adds a consumer group with a stand-in for the name that the code at `at` does not give.
    pub(crate) fn unnamed_group(&mut self, at: At) -> Option<usize> {
        let name = format!("group-{}", self.system.groups.len() + 1);
        self.note(Status::Missing, Some(at), self.text.no_group_name(&name));
        self.group(&name, None)
    }

    /// Adds a topic with a stand-in for the name that the input does not give at `at`.
    pub(crate) fn unnamed_topic(&mut self, at: At, name: &str) -> Option<usize> {
        self.note(Status::Missing, Some(at), self.text.no_topic_name(name));
        self.topic(name, None)
    }

    /// Records that the broker has a group's offsets for a topic.
    pub(crate) fn consumes(&mut self, group: usize, topic: usize, at: At) {
        self.system.groups[group].topics.insert(topic);
        let words = crate::write::reads(&self.system, &[(topic, Vec::new())]);
        self.report(Owner::Group(group), &words, Some(at));
    }

    /// Adds a producer, unless the same one is known.
    pub(crate) fn produce(&mut self, producer: Producer, at: Option<At>) {
        self.system.has_5x |= at.is_some() && producer.selector == "message-group";
        let words = crate::write::producer_summary(&self.system, &producer);
        self.note(status_of(at), at, self.text.producer(&words));
        if !self.system.producers.contains(&producer)
            && self.has_room(self.system.producers.len(), at)
        {
            self.system.producers.push(producer);
        }
    }

    /// Adds a consumer to its group.
    pub(crate) fn join(&mut self, group: usize, member: Member, at: Option<At>) {
        self.system.has_5x |= member.client != crate::system::CLASSIC;
        let name = &self.system.groups[group].name;
        self.note(status_of(at), at, self.text.client(name, member.client));
        match self.system.groups[group].members.len() {
            ..MAX_MEMBERS => self.system.groups[group].members.push(member),
            _ => self.note(Status::NotModelled, at, self.text.too_many_consumers(MAX_MEMBERS)),
        }
    }
}

fn status_of(at: Option<At>) -> Status {
    if at.is_some() {
        Status::Read
    } else {
        Status::Assumed
    }
}
