//! Collects values into a [`System`], and reports each one.

use std::collections::BTreeMap;

use lockstep_i18n::Locale;
use lockstep_i18n::import::ImportText;

use crate::report::{At, Report, excerpt, is_private};
use crate::setting::{Quantity, Setting};
use crate::system::{
    Filter, Group, Known, Member, Owner, Send, Stored, Subscription, System, Tag, Topic,
};
use crate::{Status, write};

/// The most topics, consumer groups, members of a group and sends that are reviewed.
const MAX_ITEMS: usize = 500;
const MAX_SENDS: usize = 2_000;
const MAX_TAGS: usize = 8;
/// RocketMQ's limit for a group name. That for a topic is lower.
const MAX_NAME_BYTES: usize = 255;

const SYSTEM_TOPICS: [&str; 6] = [
    "%RETRY%",
    "%DLQ%",
    "SCHEDULE_TOPIC_XXXX",
    "RMQ_SYS_",
    "rmq_sys_",
    "TRANS_CHECK_MAX_TIME_TOPIC",
];

/// The name of a topic or a consumer group.
#[derive(Clone, Debug)]
pub(crate) enum Name {
    Given(String),
    /// Unknown names with the same identity get the same placeholder. It is never shown.
    Unknown(String),
}

impl Name {
    pub(crate) fn given(name: &str) -> Self {
        Self::Given(name.to_owned())
    }

    /// Returns an unknown name that is like no other.
    pub(crate) fn unknown_at(at: At) -> Self {
        Self::Unknown(format!("{at:?}"))
    }
}

/// Returns a name without the differences that Spring's relaxed binding ignores.
pub(crate) fn relaxed(name: &str) -> String {
    name.replace(['-', '_', '[', ']'], "").to_ascii_lowercase()
}

pub(crate) struct Reader<'a> {
    pub text: ImportText,
    pub system: System,
    pub report: Report<'a>,
    /// The placeholders, by their kind and identity.
    placeholders: BTreeMap<(&'static str, String), String>,
    /// Whether the words of a setting are valid.
    checked: BTreeMap<String, bool>,
    is_full: bool,
}

impl<'a> Reader<'a> {
    pub(crate) fn new(answers: &'a [(String, String)], locale: Locale) -> Self {
        let (system, placeholders, checked) = Default::default();
        let report = Report::new(answers, locale);
        Self { text: report.text, system, report, placeholders, checked, is_full: false }
    }

    pub(crate) fn note(&mut self, status: Status, at: Option<At>, text: impl Into<String>) {
        self.report.add(status, at, text.into());
    }

    pub(crate) fn left_out(&mut self, at: At, text: impl Into<String>) {
        self.note(Status::NotModelled, Some(at), text);
    }

    pub(crate) fn missing(&mut self, at: At, text: impl Into<String>) {
        self.note(Status::Missing, Some(at), text);
    }

    /// Reports code that may use RocketMQ and was not read. No send is then known to be safe.
    pub(crate) fn unread(&mut self, at: At, reason: impl Into<String>) {
        let unread = (at, reason.into());
        self.missing(at, unread.1.clone());
        if self.system.unread.last() != Some(&unread) {
            self.system.unread.push(unread);
        }
    }

    pub(crate) fn ignored(&mut self, at: At, text: impl Into<String>) {
        self.note(Status::Ignored, Some(at), text);
    }

    /// Reports a key, a call or an option that no reader uses, without its value.
    pub(crate) fn skip(&mut self, name: &str, at: At) {
        let shown = excerpt(name);
        let text = if is_private(name) {
            self.text.not_copied(&shown)
        } else {
            self.text.unknown_key(&shown)
        };
        self.left_out(at, text);
    }

    pub(crate) fn unusable(&mut self, name: &str, value: &str, at: At) {
        self.missing(at, self.text.not_understood(&excerpt(name), &excerpt(value)));
    }

    /// Returns the name if RocketMQ accepts it, and otherwise its placeholder as the error.
    fn checked_name(&mut self, kind: &'static str, name: Name, at: At) -> Result<String, String> {
        let identity = match name {
            Name::Given(name) => {
                if is_legal_name(&name) {
                    return Ok(name);
                }
                self.missing(at, self.text.invalid_name(&excerpt(&name)));
                name
            }
            Name::Unknown(identity) => identity,
        };
        let number = self.placeholders.keys().filter(|(of, _)| *of == kind).count() + 1;
        if number > MAX_ITEMS {
            return Err(format!("{kind}-{number}"));
        }
        let placeholder = self.placeholders.entry((kind, identity));
        Err(placeholder.or_insert_with(|| format!("{kind}-{number}")).clone())
    }

    /// Whether more sends or consumers were found than are reviewed.
    pub(crate) fn is_full(&self) -> bool {
        self.is_full
    }

    fn has_room(&mut self, count: usize, most: usize, at: At) -> bool {
        if count >= most && !self.is_full {
            self.unread(at, self.text.review_limits(MAX_ITEMS, MAX_SENDS));
            self.is_full = true;
        }
        count < most
    }

    /// Returns the index of a topic, which is added if it is new. RocketMQ's own are left out.
    pub(crate) fn topic(&mut self, name: Name, at: At) -> Option<usize> {
        if let Name::Given(name) = &name
            && SYSTEM_TOPICS.iter().any(|prefix| name.starts_with(prefix))
        {
            self.left_out(at, self.text.system_topic(&excerpt(name)));
            return None;
        }
        let checked = self
            .checked_name("topic", name, at)
            .or_else(|placeholder| self.report.ask_topic_name(&placeholder, at).ok_or(placeholder));
        let is_placeholder = checked.is_err();
        let name = checked.unwrap_or_else(|placeholder| placeholder);
        let is_it = |one: &Topic| one.name == name && one.is_placeholder == is_placeholder;
        let index = self.system.topics.iter().position(is_it).unwrap_or(self.system.topics.len());
        if index == self.system.topics.len() {
            self.has_room(index, MAX_ITEMS, at).then_some(())?;
            self.system.topics.push(Topic {
                name: name.clone(),
                is_placeholder,
                ..Topic::default()
            });
        }
        if is_placeholder {
            self.missing(at, self.text.no_topic_name(&name));
        } else {
            self.report.add_once(Status::Read, at, self.text.topic(&name));
        }
        Some(index)
    }

    /// Like [`Self::topic`], for a consumer group.
    pub(crate) fn group(&mut self, name: Name, at: At) -> Option<usize> {
        let checked = self.checked_name("group", name, at);
        let is_placeholder = checked.is_err();
        let name = checked.unwrap_or_else(|placeholder| placeholder);
        let is_it = |one: &Group| one.name == name && one.is_placeholder == is_placeholder;
        let index = self.system.groups.iter().position(is_it).unwrap_or(self.system.groups.len());
        if index == self.system.groups.len() {
            self.has_room(index, MAX_ITEMS, at).then_some(())?;
            self.system.groups.push(Group {
                name: name.clone(),
                is_placeholder,
                ..Group::default()
            });
        }
        if is_placeholder {
            self.missing(at, self.text.no_group_name(&name));
        } else {
            self.report.add_once(Status::Read, at, self.text.group(&name));
        }
        Some(index)
    }

    /// Adds a broker. Its name does not reach the scenario.
    pub(crate) fn broker(&mut self, name: &str, at: At) {
        self.system.brokers.insert(name.to_owned());
        self.report.add_once(Status::Read, at, self.text.broker(&excerpt(name)));
    }

    /// Reports words of the scenario language that belong to an owner. Returns the entry's index.
    pub(crate) fn describe<T>(
        &mut self,
        owner: Owner,
        words: &str,
        of: &Known<T>,
    ) -> Option<usize> {
        let text = match owner {
            Owner::Run => format!("`{words}`"),
            Owner::Topic(topic) => self.text.setting(&self.system.topics[topic].name, words),
            Owner::Group(group) => self.text.setting(&self.system.groups[group].name, words),
        };
        self.report.add(if of.is_certain { Status::Read } else { Status::Assumed }, of.at, text)
    }

    /// Reports words that an input gives.
    pub(crate) fn read(&mut self, owner: Owner, words: &str, at: At) {
        self.describe(owner, words, &Known::read((), at));
    }

    fn is_valid(&mut self, setting: &Setting, at: At) -> bool {
        let is_valid = *self.checked.entry(setting.words()).or_insert_with(|| setting.is_valid());
        if !is_valid {
            self.unusable(setting.key(), &setting.value(), at);
        }
        is_valid
    }

    /// Stores a setting that an input gives. It replaces an earlier one.
    pub(crate) fn set(&mut self, owner: Owner, setting: Setting, at: At) {
        if !self.is_valid(&setting, at) {
            return;
        }
        let (key, setting) = ((owner, setting.key().to_owned()), Known::read(setting, at));
        let old = self.system.settings.get(&key);
        let replaced =
            old.filter(|old| old.setting.value != setting.value || !old.setting.is_certain);
        if let Some(index) = replaced.and_then(|old| old.entry) {
            let entry = &mut self.report.entries[index];
            // Each client has its own constants, and the scenario has one for all.
            let status = if owner == Owner::Run { Status::NotModelled } else { Status::Ignored };
            (entry.status, entry.text) = (status, self.text.replaced(&entry.text));
        }
        if let (Owner::Topic(topic), Setting::Number(Quantity::WriteQueues, _), Some(_)) =
            (owner, &setting.value, replaced)
        {
            self.system.topics[topic].resized = Some(at);
        }
        let is_new = old.is_none() || replaced.is_some();
        let entry = self.describe(owner, &setting.value.words(), &setting);
        if is_new {
            self.system.settings.insert(key, Stored { setting, entry });
        }
    }

    /// Stores a default or an example, unless the setting has a value.
    pub(crate) fn assume(&mut self, owner: Owner, setting: Setting, at: Option<At>) {
        let (key, setting) = ((owner, setting.key().to_owned()), Known::assumed(setting, at));
        if !self.system.settings.contains_key(&key) {
            let entry = self.describe(owner, &setting.value.words(), &setting);
            self.system.settings.insert(key, Stored { setting, entry });
        }
    }

    /// Stores a setting that a question has already reported.
    pub(crate) fn answer(&mut self, owner: Owner, setting: Known<Setting>) {
        let key = (owner, setting.value.key().to_owned());
        self.system.settings.insert(key, Stored { setting, entry: None });
    }

    /// Stores a constant of the model. A bare number has RocketMQ's unit.
    pub(crate) fn constant(&mut self, name: &str, value: &str, at: At) {
        self.set(Owner::Run, Setting::Constant { name: name.into(), value: value.into() }, at);
    }

    /// Stores a setting of one consumer.
    pub(crate) fn set_own(&mut self, group: usize, member: &mut Member, setting: Setting, at: At) {
        if self.is_valid(&setting, at) {
            self.read(Owner::Group(group), &setting.words(), at);
            member.settings.retain(|old| old.key() != setting.key());
            member.settings.push(setting);
        }
    }

    /// Reads a tag expression such as `TagA || TagB`.
    pub(crate) fn filter(&mut self, expression: &str, at: At) -> Filter {
        let tags = expression.split("||").map(str::trim).filter(|tag| !tag.is_empty());
        let tags: Vec<&str> = tags.collect();
        if tags.is_empty() || tags == ["*"] {
            Filter::All
        } else if tags.len() <= MAX_TAGS && tags.iter().all(|tag| is_tag(tag)) {
            Filter::Tags(tags.into_iter().map(str::to_owned).collect())
        } else {
            self.left_out(at, self.text.filter());
            Filter::Other(expression.to_owned())
        }
    }

    /// Reads the tag of a message.
    pub(crate) fn tag(&mut self, tag: &str, at: At) -> Tag {
        if tag.is_empty() {
            Tag::None
        } else if is_tag(tag) {
            Tag::Given(tag.to_owned())
        } else {
            self.unusable("tag", tag, at);
            Tag::Unknown
        }
    }

    /// Adds a subscription to a consumer. One to a topic of RocketMQ's own gets a placeholder.
    pub(crate) fn subscribe(
        &mut self,
        group: usize,
        member: &mut Member,
        name: Name,
        filter: Filter,
        at: At,
    ) {
        let stand_in = Name::Unknown(format!("{name:?}"));
        if let Some(topic) = self.topic(name, at).or_else(|| self.topic(stand_in, at)) {
            self.add_subscription(
                group,
                member,
                Subscription { topic: Known::read(topic, at), filter },
            );
        }
    }

    pub(crate) fn add_subscription(
        &mut self,
        group: usize,
        member: &mut Member,
        new: Subscription,
    ) {
        let words = write::reads(&self.system, [&new]);
        let is_certain = new.topic.is_certain
            && new.filter != Filter::Unknown
            && !self.system.topics[new.topic.value].is_placeholder;
        self.describe(Owner::Group(group), &words, &Known { is_certain, ..new.topic });
        member.reads.retain(|old| old.topic.value != new.topic.value);
        member.reads.push(new);
    }

    /// Records that the broker has a group's offsets for a topic.
    pub(crate) fn consumes(&mut self, group: usize, topic: usize, at: At) {
        self.system.groups[group].topics.insert(topic, at);
        let subscription = Subscription { topic: Known::read(topic, at), filter: Filter::All };
        self.read(Owner::Group(group), &write::reads(&self.system, [&subscription]), at);
    }

    /// Adds a send to a topic.
    pub(crate) fn send(&mut self, topic: Name, send: Send, at: At) {
        let Some(topic) = self.topic(topic, at) else { return };
        let send = Send { topic, ..send };
        self.system.has_5x |= send.is_grpc;
        let is_certain = send.routing.is_certain && send.is_async.is_certain;
        let status = if is_certain { Status::Read } else { Status::Assumed };
        self.note(status, Some(at), self.text.producer(&write::send_summary(&self.system, &send)));
        let is_known = self.system.sends.iter().rev().take(64).any(|known| *known == send);
        if !is_known && self.has_room(self.system.sends.len(), MAX_SENDS, at) {
            self.system.sends.push(send);
        }
    }

    /// Stores whether a classic listener is orderly.
    pub(crate) fn listener(&mut self, group: usize, member: &mut Member, is_orderly: Known<bool>) {
        member.is_orderly = is_orderly;
        if is_orderly.is_certain {
            self.describe(Owner::Group(group), write::listener(is_orderly.value), &is_orderly);
        }
    }

    /// Adds a consumer to its group.
    pub(crate) fn join(&mut self, group: usize, member: Member, at: At) {
        self.system.has_5x |= member.client.value.is_grpc();
        if let Some(client) = write::client(member.client.value) {
            let text = self.text.client(&self.system.groups[group].name, client);
            self.note(Status::Read, Some(at), text);
        }
        if self.has_room(self.system.groups[group].members.len(), MAX_ITEMS, at) {
            self.system.groups[group].members.push(member);
        }
    }
}

/// Whether RocketMQ accepts a name for a topic or a consumer group.
pub(crate) fn is_legal_name(name: &str) -> bool {
    let is_legal = |byte: u8| byte.is_ascii_alphanumeric() || b"-_%|".contains(&byte);
    (1..=MAX_NAME_BYTES).contains(&name.len()) && name.bytes().all(is_legal)
}

fn is_tag(tag: &str) -> bool {
    excerpt(tag) == tag && tag.chars().all(|c| c.is_alphanumeric() || "-_.".contains(c))
}
