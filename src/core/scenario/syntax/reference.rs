//! Generates the language reference from the parser's grammar tables.

use super::events::{
    EventRow, CLIENT_EVENTS, MESSAGE_EVENTS, PARTY_EVENTS, QUEUE_EVENTS, REASONS, REFUSALS,
};
use super::form::shown;
use super::grammar::GRAMMAR;
use super::slot::{SlotRow, SLOTS};

/// Returns the language reference as Markdown.
pub fn reference() -> String {
    let mut text = String::from(INTRO);
    for section in GRAMMAR {
        text += &format!("\n## {}\n\n", section.title);
        let options = section.forms.iter().all(|f| matches!(f.make, super::grammar::Make::Part));
        if options {
            text += &format!("The syntax tables refer to these options as `{}`. ", section.name);
        }
        if !section.intro.is_empty() {
            text += section.intro;
        }
        if options || !section.intro.is_empty() {
            text = format!("{}\n\n", text.trim_end());
        }
        text += "| Syntax | Description | Default | Example |\n|---|---|---|---|\n";
        for form in section.forms {
            let row = [
                code(&shown(form.form)),
                cell(form.meaning),
                cell(form.default),
                code(form.example),
            ];
            text += &format!("| {} |\n", row.join(" | "));
        }
        if section.name == "lesson" {
            text += SHOW;
        }
    }
    text += "\n## Values\n\n| Value | Description | Example |\n|---|---|---|\n";
    for row in
        SLOTS.iter().filter(|row| row.words().is_empty() || matches!(row.kind, "model" | "code"))
    {
        text += &format!(
            "| {} | {} | {} |\n",
            code(&format!("<{}>", row.kind)),
            cell(row.meaning),
            code(row.example)
        );
    }
    text += &events("<event>: message events", MESSAGE_EVENTS);
    text += &events("<queue-event>: queue events", QUEUE_EVENTS);
    text += &events("<consumer-event>: consumer events", CLIENT_EVENTS);
    text += &events("<party-event>: node events", PARTY_EVENTS);
    text += &events("<reason>: send failure reasons", REASONS);
    text += &events("<refusal>: statement rejection reasons", REFUSALS);
    text += &keywords();
    text
}

const INTRO: &str = "# The scenario language

A scenario is a text file (`*.scn`). The web page, shared links, the command line, lessons and tests all use this format. Each line holds one statement; blank lines and comments (`#`) are allowed anywhere. This page is generated from the parser's grammar tables (`lockstep reference`).

Syntax notation: plain words are keywords, `<...>` is a value, `[...]` is optional, `[...]*` may be repeated, `(a | b)` is a choice, `{...}` is any combination of the options listed under that name, in any order, with or without commas, and `{...}+` requires at least one of them. Option names and defaults follow RocketMQ.
";

/// Reference of the `show` line, which has its own parser.
const SHOW: &str = r#"
### The focus of a step

A `show` line below a `beat` or an `ask` declares the subject of the step and the view it opens, as in `show group billing, message A2, why`. The parts may come in any order, each at most once. Without a declared subject, the page infers one from the English text. A step opens at most one view; a question opens none, because its options are in the Lesson tab.

| Part | Effect |
|---|---|
| `group <group>` | The diagram shows this consumer group. |
| `topic <topic>` | The diagram shows this topic. |
| `queue q0` | Scrolls to this queue of the first broker. Needs `topic` if the scenario has several. |
| `consumer <consumer>` | Shows the group of this consumer and scrolls to its queue. |
| `message <label>` | Shows a group that consumes this message and scrolls to it. |
| `why`, `inspect` | Selects the message, or else the queue, or else the consumer, and opens the Why or Inspect tab. |
| `log ["<text>"]` | Opens the Log tab, filtered by the text. Names work in both languages. |
| `client-log ["<text>"]` | Like `log`, but shows only client log lines. |
| `charts`, `order-strips`, `routing` | Opens that view of the Charts tab. |
"#;

/// Escapes `|` for use in a Markdown table cell.
fn cell(text: &str) -> String {
    text.replace('|', "\\|")
}

fn code(text: &str) -> String {
    format!("`{}`", cell(text))
}

fn events<T>(title: &str, rows: &[EventRow<T>]) -> String {
    let mut text = format!(
        "\n## {}\n\n| Keyword | Description |\n|---|---|\n",
        cell(title).replace('<', "\\<")
    );
    for row in rows {
        text += &format!("| {} | {} |\n", code(row.word), cell(row.meaning));
    }
    text
}

/// Lists the keyword values that have no individual description.
fn keywords() -> String {
    let listed = |row: &&SlotRow| {
        matches!(row.kind, "type" | "packet" | "request" | "sdk" | "grpc-code" | "constant")
    };
    let mut text = String::new();
    for row in SLOTS.iter().filter(listed) {
        let words: Vec<String> = row.words().iter().map(|word| code(word)).collect();
        text += &format!("\n## \\<{}>: {}\n\n{}\n", row.kind, cell(row.meaning), words.join(", "));
    }
    text
}
