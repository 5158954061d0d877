//! Grammar of condition qualifiers: counts, time constraints and event filters.

use super::Section;
use super::options::part;

pub(super) const TIMES: Section = Section {
    name: "times",
    title: "Occurrence count",
    intro: "",
    forms: &[part(
        "(once | twice | at least <count:min> times | at most <count:max> times | <count:n> [to <count:m>] times)",
        "The number of times the event occurred.",
        "at least once",
        "60 to 61 times",
    )],
};

pub(super) const WHEN: Section = Section {
    name: "when",
    title: "Time constraints",
    intro: "`before` and `after` test the first occurrence. If a count is given, they instead limit which occurrences are counted. `at` and `between` match any occurrence.",
    forms: &[
        part(
            "before (<time:before> | <label:before-label> <event:before-event>)",
            "Strictly before a time, or before the first occurrence of a message event.",
            "any time",
            "before 25s",
        ),
        part(
            "after (<time:after> | <label:after-label> <event:after-event>)",
            "Strictly after a time, or after the first occurrence of a message event.",
            "any time",
            "after A2 dead-lettered",
        ),
        part(
            "between <time:from> and <time:until>",
            "Within this time range, inclusive.",
            "any time",
            "between 60s and 62s",
        ),
        part("at <time:at>", "At exactly this time.", "any time", "at 61s"),
    ],
};

pub(super) const PLACE: Section = Section {
    name: "place",
    title: "Event filters",
    intro: "Using a filter that does not apply to the event is an error.",
    forms: &[
        part("in <queue>", "In this queue.", "any", "in orders q1"),
        part("in <group>", "In this consumer group.", "any", "in billing"),
        part("by <consumer>", "By this consumer.", "any", "by c2"),
        part("at offset <number:offset>", "At this offset.", "any", "at offset 2"),
        part(
            "on attempt <count:attempt>",
            "On this delivery or send attempt, numbered from 1.",
            "any",
            "on attempt 2",
        ),
        part("on <broker>", "On this broker.", "any", "on broker"),
        part("under level <level>", "At this delay level.", "any", "under level 3"),
        part(
            "until <time:ends>",
            "Invisible, blocked or renewed until this time.",
            "any",
            "until 31s",
        ),
        part(
            "with (<reason> | <code>)",
            "With this reason, gRPC status code (number or name), broker error code or, for `sent`, send status (`SEND_OK`, `SLAVE_NOT_AVAILABLE` or `FLUSH_SLAVE_TIMEOUT`).",
            "any",
            "with selector-threw",
        ),
    ],
};
