//! The ready questions of "What if…?". Each is a file of statements to add to the playground's own
//! scenario; `docs/extending.md` describes the format.

use lockstep_scenario::load;
use lockstep_sim::base::ids::Ms;

use super::{Clients, Conversion, STARTER};
use crate::i18n::Locale;

/// A question opens this long before its first action.
const LEAD_IN_MS: Ms = 500;

macro_rules! questions {
    ($($id:literal,)*) => {
        &[$(Question {
            id: $id,
            file: include_str!(concat!("../../../../www/questions/", $id, ".txt")),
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
                Some("subject" | "clients" | "expect") => continue,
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
