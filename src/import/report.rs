//! The lists of an import: what has become of each value, and the questions.

use std::collections::BTreeSet;

use lockstep_i18n::Locale;
use lockstep_i18n::import::ImportText;

use crate::reader::is_legal_name;
use crate::{Entry, Question, Status, UnknownTopic};

const MAX_ENTRIES: usize = 20_000;
const MAX_EXCERPT_CHARS: usize = 60;

/// A position in the inputs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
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

/// Shortens text from an input for a message, and hides the words that may be addresses.
pub(crate) fn excerpt(text: &str) -> String {
    let is_address = |word: &str| {
        let has_port = word.as_bytes().windows(2).any(|w| w[0] == b':' && w[1].is_ascii_digit());
        let numbers = word.split(|c: char| !c.is_ascii_digit() && c != '.');
        let has_ip =
            numbers.into_iter().any(|run| run.split('.').filter(|n| !n.is_empty()).count() > 3);
        has_port || has_ip || word.contains("://")
    };
    let start: String = text.chars().take(4 * MAX_EXCERPT_CHARS).collect();
    let words = start.split(' ').map(|word| if is_address(word) { "…" } else { word });
    let shown = words.collect::<Vec<_>>().join(" ");
    let mut characters = shown.chars().filter(|c| !c.is_control() && *c != '`');
    let kept: String = characters.by_ref().take(MAX_EXCERPT_CHARS).collect();
    kept + characters.next().map_or("", |_| "…")
}

/// Whether a key, an option or a setter is that of an address or a credential.
pub(crate) fn is_private(name: &str) -> bool {
    const WORDS: [&str; 9] = [
        "namesrv",
        "nameserver",
        "endpoint",
        "credential",
        "accesskey",
        "secret",
        "password",
        "token",
        "addr",
    ];
    let name = name.replace(['-', '_', '.'], "").to_ascii_lowercase();
    WORDS.iter().any(|word| name.contains(word))
}

pub(crate) struct Report<'a> {
    pub text: ImportText,
    pub entries: Vec<Entry>,
    pub questions: Vec<Question>,
    pub unknown_topics: Vec<UnknownTopic>,
    answers: &'a [(String, String)],
    listed: BTreeSet<(Status, Option<At>, String)>,
    /// The inputs that have an entry.
    pub inputs: BTreeSet<usize>,
}

impl<'a> Report<'a> {
    pub(crate) fn new(answers: &'a [(String, String)], locale: Locale) -> Self {
        let (entries, questions, listed, inputs) = Default::default();
        Self {
            text: ImportText(locale),
            entries,
            questions,
            unknown_topics: Vec::new(),
            answers,
            listed,
            inputs,
        }
    }

    /// Adds an entry, unless it repeats one of the same line. Returns its index.
    pub(crate) fn add(&mut self, status: Status, at: Option<At>, text: String) -> Option<usize> {
        self.add_unless_at(status, at, text, at)
    }

    /// Like [`Self::add`], for a name that an input may repeat on every line.
    pub(crate) fn add_once(&mut self, status: Status, at: At, text: String) {
        self.add_unless_at(status, Some(at), text, Some(At::whole(at.input)));
    }

    fn add_unless_at(
        &mut self,
        status: Status,
        at: Option<At>,
        text: String,
        place: Option<At>,
    ) -> Option<usize> {
        let (input, line) = (at.map(|at| at.input), at.and_then(|at| at.line));
        let is_first = input.is_some_and(|input| self.inputs.insert(input));
        let has_room = self.entries.len() < MAX_ENTRIES || is_first;
        (has_room && self.listed.insert((status, place, text.clone()))).then(|| {
            self.entries.push(Entry { status, input, line, text });
            self.entries.len() - 1
        })
    }

    /// Returns the answer that was given to a question, even if it has not been asked.
    pub(crate) fn given(&self, id: &str, choices: &[&str]) -> Option<usize> {
        let mut answers = self.answers.iter().rev().filter(|(of, _)| of == id);
        answers.find_map(|(_, answer)| choices.iter().position(|choice| choice == answer))
    }

    /// Asks a question. Returns the index of the answer, if one was given. Until then, the
    /// scenario has the first choice.
    pub(crate) fn ask(&mut self, id: String, text: String, choices: &[&str]) -> Option<usize> {
        let given = self.given(&id, choices);
        if self.questions.iter().all(|question| question.id != id) {
            self.questions.push(Question {
                id,
                text,
                choices: choices.iter().map(|choice| (*choice).to_owned()).collect(),
                answer: choices[given.unwrap_or(0)].to_owned(),
                is_answered: given.is_some(),
            });
        }
        given
    }

    /// Lists a topic whose name is unknown. Returns the name that an answer gives it.
    pub(crate) fn ask_topic_name(&mut self, placeholder: &str, at: At) -> Option<String> {
        let answer = self.answers.iter().rfind(|(id, _)| id == placeholder);
        let name =
            answer.map(|(_, name)| name.trim().to_owned()).filter(|name| is_legal_name(name));

        if self.unknown_topics.iter().all(|topic| topic.placeholder != placeholder) {
            self.unknown_topics.push(UnknownTopic {
                placeholder: placeholder.to_owned(),
                input: at.input,
                line: at.line,
                name: name.clone(),
            });
        }
        name
    }

    /// Sorts the entries by status and position.
    pub(crate) fn finish(&mut self) {
        if self.entries.len() >= MAX_ENTRIES {
            let text = self.text.more_entries().to_owned();
            self.entries.push(Entry { status: Status::Missing, input: None, line: None, text });
        }
        self.entries
            .sort_by_key(|entry| (entry.status, entry.input.is_none(), entry.input, entry.line));
    }
}
