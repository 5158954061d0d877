//! Search in the event log by message key, tag, message group, node or message name, and free text.

use lockstep_sim::base::ids::{MsgId, SeriesId};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::runtime::names::Names;
use lockstep_sim::runtime::shared::Shared;

/// A parsed query; a line must match all of its terms.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Search {
    terms: Vec<Term>,
}

/// One word of a query, with everything that it names.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Term {
    lower_case: String,
    group: Option<SeriesId>,
    key: Option<usize>,
    tag: Option<usize>,
    /// Whether it is a key, a tag or a message group key.
    is_lookup: bool,
}

impl Term {
    fn new(word: &str, names: &Names) -> Self {
        // Entry 0 of both tables means "none".
        let number = |table: &[String]| (1..table.len()).find(|index| table[*index] == word);
        let (key, tag) = (number(&names.keys), number(&names.tags));
        let by_key = names.series.iter().position(|s| s.key.as_deref() == Some(word));
        let group =
            names.series.iter().position(|s| s.name == word).into_iter().chain(by_key).min();
        Self {
            lower_case: word.to_lowercase(),
            group: group.map(|index| SeriesId(index as u16)),
            key,
            tag,
            is_lookup: key.or(tag).or(by_key).is_some(),
        }
    }

    /// Whether a message has this key, tag or message group.
    fn is_carried_by(&self, msg: MsgId, shared: &Shared) -> bool {
        let (names, message) = (&shared.names, shared.message(msg));
        // The group may not exist yet.
        let group = self.group.filter(|group| group.index() < names.series.len());
        self.key == Some(message.key.into())
            || self.tag == Some(message.tag.into())
            || group.is_some_and(|group| names.order_of(group) == names.order_of(message.series))
    }
}

impl Search {
    /// Parses a query. A word that equals the name or key of a message group selects that group. A
    /// word that equals a message key or a tag also matches the messages that carry it.
    pub fn new(typed: &str, names: &Names) -> Self {
        Self { terms: typed.split_whitespace().map(|word| Term::new(word, names)).collect() }
    }

    /// Whether a fact matches. `line` is called only if the query has free-text words.
    pub fn finds(&self, fact: &Fact, shared: &Shared, line: &dyn Fn() -> String) -> bool {
        let mut text = None;
        self.terms.iter().all(|term| {
            participants(fact).msg.is_some_and(|msg| term.is_carried_by(msg, shared))
                || term.group.is_none()
                    && has(text.get_or_insert_with(|| line().to_lowercase()), &term.lower_case)
        })
    }

    /// Returns the messages that carry every key, tag and message group key of the query, oldest
    /// first; None if the query has none of these.
    pub fn messages(&self, shared: &Shared) -> Option<Vec<MsgId>> {
        let terms = || self.terms.iter().filter(|term| term.is_lookup);
        terms().next()?;
        let all = (0..shared.messages.len() as u32).map(MsgId);
        Some(all.filter(|msg| terms().all(|term| term.is_carried_by(*msg, shared))).collect())
    }
}

/// Whether a line contains a word. A name ending in a digit must match whole (`A1` matches neither
/// `A12` nor `BA1`); other words match as substrings.
fn has(line: &str, word: &str) -> bool {
    let is_name =
        word.starts_with(char::is_alphabetic) && word.ends_with(|c: char| c.is_ascii_digit());
    let is_word_char = |c: char| c.is_ascii_alphanumeric();
    line.match_indices(word).any(|(at, _)| {
        !is_name
            || !(line[..at].ends_with(is_word_char)
                || line[at + word.len()..].starts_with(is_word_char))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_runs::{message, session};

    const RUN: &str = "\
topic orders FIFO 2 queues
series A message-group order-1
series B message-group order-2
producer p1 selects by hash
at 1s p1 sends A1, key first, tag paid
at 1s p1 sends B1, key second, tag paid
at 1s p1 sends B2, key second
at 1s p1 sends A2, tag order-2
";

    #[test]
    fn messages_are_found_by_key_tag_and_message_group_key() {
        let session = session(RUN, 2_000);
        let shared = &session.world().shared;
        let found = |typed| {
            let found = Search::new(typed, &shared.names).messages(shared)?;
            Some(found.iter().map(|m| shared.label(*m).to_string()).collect::<Vec<_>>().join(" "))
        };
        assert_eq!(found("second").as_deref(), Some("B1 B2"));
        assert_eq!(found("paid").as_deref(), Some("A1 B1"));
        assert_eq!(found("paid second stored").as_deref(), Some("B1"));
        assert_eq!(found("order-2").as_deref(), Some("B1 B2 A2"));
        assert_eq!(found("first second").as_deref(), Some(""));
        assert_eq!([found("sec"), found("A"), found("")], [None, None, None]);
    }

    #[test]
    fn a_key_matches_the_facts_of_its_messages_and_lines_that_contain_it() {
        let session = session(RUN, 2_000);
        let shared = &session.world().shared;
        let finds = |label, line: &str| {
            let fact = Fact::TransactionGivenUp { msg: message(&session, label) };
            Search::new("second", &shared.names).finds(&fact, shared, &|| line.to_owned())
        };
        assert_eq!(
            [finds("B1", ""), finds("A1", ""), finds("A1", "A Second")],
            [true, false, true]
        );
    }

    #[test]
    fn names_are_found_whole_and_words_in_part() {
        let line = "c12 pulls ba1 and a12 from q1.";
        let found = ["c1", "c12", "a1", "a12", "q1", "pull", "2"].map(|word| has(line, word));
        assert_eq!(found, [false, true, false, true, true, true, true]);
    }
}
