//! The subscriptions at the time of the fact being read. They come from the journal, because the
//! session's world may already hold later ones.

use crate::base::ids::{GroupId, TopicId};
use crate::protocol::command::Subscription;
use crate::protocol::event::Subscribed;
use crate::runtime::names::{Names, TopicUse};

use super::reader::ReaderId;

#[derive(Clone, Debug, Default)]
pub(super) struct Subscriptions {
    groups: Vec<(GroupId, Vec<Subscribed>)>,
    /// Subscriptions that differ from the group's, by consumer name.
    own: Vec<(String, Vec<Subscribed>)>,
    /// The consumers that have started, by name.
    members: Vec<(ReaderId, String)>,
}

impl Subscriptions {
    pub(crate) fn set_group(&mut self, names: &Names, group: GroupId, all: &[Subscription]) {
        self.groups.push((group, resolve(names, all)));
    }

    pub(crate) fn set_consumer(&mut self, names: &Names, consumer: &str, all: &[Subscription]) {
        self.own.retain(|(name, _)| name != consumer);
        self.own.push((consumer.to_owned(), resolve(names, all)));
    }

    /// Replaces all subscriptions with the present ones, except those to retry topics.
    pub(crate) fn adopt(&mut self, names: &Names) {
        let declared = |all: &[Subscribed]| {
            let mut all = all.to_vec();
            all.retain(|one| !matches!(names.topics[one.topic.index()].usage, TopicUse::Retry(_)));
            all
        };

        let groups = (0..).map(GroupId).zip(names.groups.iter());
        self.groups = groups.map(|(id, group)| (id, declared(&group.subscriptions))).collect();
        let own = names.own_subscriptions.iter();
        self.own = own.map(|(name, all)| (name.clone(), declared(all))).collect();
    }

    pub(crate) fn add_member(&mut self, reader: ReaderId, consumer: &str) {
        if !self.members.iter().any(|(of, name)| *of == reader && name == consumer) {
            self.members.push((reader, consumer.to_owned()));
        }
    }

    /// Returns what any consumer of a reader subscribes to; without consumers, what its group does.
    pub(crate) fn of(&self, reader: ReaderId) -> Vec<Subscribed> {
        let of_group = self.groups.iter().find(|(group, _)| *group == reader.0).map(|(_, all)| all);
        let mut members = self.members.iter().filter(|(of, _)| *of == reader).peekable();
        if members.peek().is_none() {
            return of_group.cloned().unwrap_or_default();
        }
        let lists = members.filter_map(|(_, member)| {
            self.own.iter().find(|(name, _)| name == member).map(|(_, all)| all).or(of_group)
        });
        let mut all = Vec::new();
        for one in lists.flatten() {
            if !all.contains(one) {
                all.push(one.clone());
            }
        }
        all
    }
}

/// Whether a message with this tag in this topic matches one of the subscriptions.
pub(super) fn matches(all: &[Subscribed], topic: TopicId, tag: u16) -> bool {
    all.iter().any(|one| one.matches(topic, tag))
}

fn resolve(names: &Names, all: &[Subscription]) -> Vec<Subscribed> {
    let resolved = all.iter().filter_map(|one| {
        let tags = one.tags.iter().filter_map(|tag| names.known_tag(tag)).collect();
        Some(Subscribed { topic: names.topic(&one.topic)?, tags })
    });
    resolved.collect()
}
