//! Text search in the event log by message group, node or message name, and free text.

use lockstep_sim::base::ids::MessageGroupId;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::runtime::names::Names;
use lockstep_sim::runtime::shared::Shared;
use lockstep_sim::world::subject::Subject;

/// A parsed query; a line must match all of its terms.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Search {
    groups: Vec<MessageGroupId>,
    words: Vec<String>,
}

impl Search {
    /// Parses a query. A word that equals the name or key of a message group selects that group.
    pub fn new(typed: &str, names: &Names) -> Self {
        let mut search = Self::default();
        for word in typed.split_whitespace() {
            match names.series.iter().position(|s| s.name == word || s.key.as_deref() == Some(word))
            {
                Some(index) => search.groups.push(MessageGroupId(index as u16)),
                None => search.words.push(word.to_lowercase()),
            }
        }
        search
    }

    /// Whether a fact matches. `line` is called only if the query has free-text words.
    pub fn finds(&self, fact: &Fact, shared: &Shared, line: &dyn Fn() -> String) -> bool {
        let has_words = || {
            let line = line().to_lowercase();
            self.words.iter().all(|word| has(&line, word))
        };
        self.groups
            .iter()
            .all(|group| participants(fact).holds(Subject::MessageGroup(*group), shared))
            && (self.words.is_empty() || has_words())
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
    use super::has;

    #[test]
    fn names_are_found_whole_and_words_in_part() {
        let line = "c12 pulls ba1 and a12 from q1.";
        let found = ["c1", "c12", "a1", "a12", "q1", "pull", "2"].map(|word| has(line, word));
        assert_eq!(found, [false, true, false, true, true, true, true]);
    }
}
