//! The ready questions of "What if…?". Each is a file of statements to add to the playground's own
//! scenario; `docs/extending.md` describes the format.

use std::ops::Range;

use lockstep_scenario::{Evidence, State, evaluate, load};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;

use super::{Clients, Conversion, Headline, STARTER};
use crate::i18n::Locale;

/// A question opens this long before its first action.
const LEAD_IN_MS: Ms = 500;
/// Its answer comes at least this long after its last action. Actions fall on half seconds, so the
/// picture is at rest then.
const SETTLING_MS: Ms = 1_750;
const SEARCH_STEP_MS: usize = 500;
const LATEST_ANSWER_MS: Ms = 180_000;

const CLIENTS: [Clients; 2] = [Clients::Remoting, Clients::Grpc];

macro_rules! questions {
    ($($id:literal,)*) => {
        &[$(Question {
            id: $id,
            file: include_str!(concat!("../../../www/questions/", $id, ".txt")),
        },)*]
    };
}

/// In the order of the list. Links refer to these ids.
const ALL: &[Question] = questions![
    "two-producers",
    "asynchronous-sends",
    "round-robin",
    "delayed-step",
    "lost-send-response",
    "wrong-topic-type",
    "more-queues",
    "fewer-queues",
    "one-queue",
    "hot-key",
    "broker-outage",
    "pinned-queues",
    "broker-restart",
    "master-outage",
    "power-loss",
    "consumer-joins",
    "consumer-crash",
    "consumer-crash-pop",
    "long-pause",
    "idle-consumer",
    "concurrent-listener",
    "invisible-time",
    "poison-message",
    "retries-run-out",
    "fifo-retry",
    "crash-before-commit",
    "offset-reset",
    "different-tags",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Question {
    pub id: &'static str,
    file: &'static str,
}

/// A question that is being played, unchanged.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Asked {
    question: Question,
    /// The time from its start to its answer.
    pub period: Range<Ms>,
}

impl Asked {
    /// Recognises a question by its source, so that a link, a reload and Undo all find its answer.
    pub(crate) fn of(source: &str) -> Option<Self> {
        let question = *ALL.iter().find(|one| source.contains(one.title(Locale::En)))?;
        let mut scenarios = CLIENTS.into_iter().filter_map(|one| question.scenario(one));
        let is_source = |text: &str| text.trim_end() == source.trim_end();
        let (_, from_ms) = scenarios.find(|(own, _)| {
            is_source(own)
                || CLIENTS
                    .iter()
                    .filter_map(|to| switched_back(own, *to))
                    .any(|text| is_source(&text))
        })?;

        Some(Self { question, period: from_ms..question.answer_ms(source)? })
    }

    pub(crate) fn answer(&self, locale: Locale) -> Headline {
        let text = self.question.value(locale.pick("answer", "answer-zh")).unwrap_or_default();
        let (lead, rest) = text.split_once(" | ").unwrap_or((text, ""));
        Headline::whole([lead, rest, ""], Headline::ANSWER)
    }

    pub(crate) fn is_about_routing(&self) -> bool {
        self.question.file.lines().any(|line| line == "routing")
    }
}

/// Returns a source after a switch to the other clients and back to these, which changes its spelling.
fn switched_back(source: &str, clients: Clients) -> Option<String> {
    let other = CLIENTS.into_iter().find(|other| *other != clients)?;
    Some(Conversion::of(&Conversion::of(source, other).ok()?.text, clients).ok()?.text)
}

impl Question {
    /// Returns the questions, with those of a subject next to each other.
    pub(crate) fn all() -> &'static [Self] {
        ALL
    }

    pub(crate) fn with_id(id: &str) -> Option<Self> {
        ALL.iter().copied().find(|question| question.id == id)
    }

    /// Returns the link that opens it.
    pub(crate) fn fragment(self) -> String {
        format!("#what-if={}", self.id)
    }

    pub(crate) fn title(self, locale: Locale) -> &'static str {
        self.value(locale.pick("question", "zh")).unwrap_or_default()
    }

    pub(crate) fn subject(self) -> &'static str {
        self.value("subject").unwrap_or_default()
    }

    /// Returns `4.x` or `5.x` if it concerns only those clients.
    pub(crate) fn clients(self) -> Option<&'static str> {
        self.value("clients")
    }

    /// Returns the rest of the first line that starts with a keyword.
    pub(super) fn value(self, keyword: &str) -> Option<&'static str> {
        let mut lines = self.file.lines().filter_map(|line| line.split_once(' '));
        lines.find(|(first, _)| *first == keyword).map(|(_, rest)| rest.trim())
    }

    /// Returns the condition that its answer describes.
    pub(crate) fn condition(self) -> &'static str {
        self.value("answered").or(self.value("expect")).unwrap_or_default()
    }

    /// Returns the first time at which that condition holds in its scenario.
    fn answer_ms(self, source: &str) -> Option<Ms> {
        let program = load(&format!("{source}\nexpect {}\n", self.condition())).ok()?;
        let condition = &program.expectations.last()?.condition;
        let last_action_ms = program.commands.iter().map(|planned| planned.at_ms).max()?;

        let mut session = Session::new(program.seed, program.model.clone(), program.journal());
        (last_action_ms + SETTLING_MS..LATEST_ANSWER_MS).step_by(SEARCH_STEP_MS).find(|at_ms| {
            session.run_until(*at_ms);
            evaluate(condition, &Evidence::of(&session, *at_ms, true)).state == State::Holds
        })
    }

    /// Returns its scenario, and the time from which that plays. A question that concerns both kinds
    /// of clients uses the `chosen` ones.
    pub(crate) fn scenario(self, chosen: Clients) -> Option<(String, Ms)> {
        let base = match self.clients() {
            Some("5.x") => Conversion::of(STARTER, Clients::Grpc).ok()?.text,
            _ => STARTER.to_owned(),
        };

        let mut lines: Vec<&str> = base.lines().chain([""]).collect();
        for line in self.file.lines() {
            let declares_same =
                |other: &&str| other.split_whitespace().take(2).eq(line.split_whitespace().take(2));
            let replaced = match line.split_whitespace().next() {
                Some(
                    "subject" | "clients" | "routing" | "expect" | "answered" | "answer"
                    | "answer-zh",
                ) => continue,
                Some("topic" | "group" | "producer" | "consumer") => {
                    lines.iter().position(declares_same)
                }
                _ => None,
            };
            match replaced {
                Some(index) => lines[index] = line,
                None => lines.push(line),
            }
        }

        let mut source = lines.join("\n");
        if self.clients().is_none() && chosen == Clients::Grpc {
            source = Conversion::of(&source, chosen).ok()?.text;
        }

        let program = load(&source).ok()?;
        let first = program.commands.iter().find(|planned| planned.at_ms > 0)?;
        Some((source, first.at_ms - LEAD_IN_MS))
    }
}
