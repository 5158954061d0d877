//! Grammar of top-level statements other than declarations.

use lockstep_sim::model::Blocking;

use super::{Form, Make, Section, form};
use crate::syntax::ast::Statement;

const fn statement(
    f: &'static str,
    meaning: &'static str,
    default: &'static str,
    example: &'static str,
    make: fn(&super::Captures) -> Option<Statement>,
) -> Form {
    form(f, meaning, default, example, Make::Statement(make))
}

/// Title, description and translations.
pub(super) const TEXTS: Section = Section {
    name: "texts",
    title: "Descriptive text",
    intro: "Text continues on following lines that are indented further than its first line. Within text, `#` starts a comment only if it is followed by whitespace.",
    forms: &[
        statement("title <text>", "The scenario title.", "none", "title The poison message", |c| {
            Some(Statement::Title(c.text("text")?))
        }),
        statement(
            "about <text>",
            "A short description of the scenario.",
            "none",
            "about One bad message stops its whole queue.",
            |c| Some(Statement::About(c.text("text")?)),
        ),
        statement(
            "zh <text>",
            "The Chinese translation of the preceding `title`, `about`, `question`, `watch`, `note`, `beat`, `ask` (with its answers in the same order), `goal` (without its condition), `hint`, `twist`, `practice`, `event`, `label`, `callout`, `reason`, `control`, `option`, `solved` or `variation`.",
            "the English text is shown",
            "zh 毒消息",
            |c| {
                let text = c.name("text")?;
                Some(Statement::Chinese(text))
            },
        ),
    ],
};

/// Settings for the whole run.
pub(super) const SETTINGS: Section = Section {
    name: "settings",
    title: "Run settings",
    intro: "Each setting may appear at most once, except `set`.",
    forms: &[
        statement(
            "seed <seed>",
            "The random seed. The same seed always produces the same run.",
            "1",
            "seed 7",
            |c| Some(Statement::Seed(c.number("seed")?)),
        ),
        statement(
            "model <model>",
            "The RocketMQ version to simulate: a series such as 4.9, 5.3 or 5.5, an exact version, or `documents` (the documented behaviour: like 5.3, but a failed message blocks only its own message group).",
            "5.3",
            "model 5.0.0",
            |c| Some(Statement::Model(c.text("model")?)),
        ),
        statement(
            "blocking (queue | message-group)",
            "Whether a failed or unfinished ordered message blocks its whole queue or only its message group.",
            "queue; message-group with model documents",
            "blocking message-group",
            |c| {
                let by_group = c.has("message-group");
                Some(Statement::Blocking(if by_group {
                    Blocking::MessageGroup
                } else {
                    Blocking::Queue
                }))
            },
        ),
        statement(
            "set <constant> <value>",
            "Overrides a model constant. A number has the unit that RocketMQ uses for the constant; a duration is converted.",
            "the model's value",
            "set rocketmq.client.rebalance.lockInterval 10s",
            |c| Some(Statement::Set(c.name("constant")?, c.spanned_number("value")?)),
        ),
        statement(
            "run until <time>",
            "The time at which the run ends.",
            "When the outcome is known: 10s after the latest time in the scenario or, if they go on beyond that, after the last send, listener call, takeover or offset commit. The search for that end is limited to 50,000 events; a run that does not come to rest within them has the first end",
            "run until 60s",
            |c| Some(Statement::RunUntil(c.ms("time")?)),
        ),
    ],
};

/// The `at <time>` prefix of timed actions.
pub(super) const TIMED: Section = Section {
    name: "timed",
    title: "Timed statements",
    intro: "Statements with the same time are executed in source order.",
    forms: &[form(
        "at <time>",
        "Executes one of the actions below at the given time.",
        "",
        "at 3s p1 sends A1 A2 A3",
        Make::Sentence,
    )],
};

/// The `expect` statement.
pub(super) const EXPECTATIONS: Section = Section {
    name: "expectations",
    title: "Expectations",
    intro: "Expectations are checked at the end of the run; the page shows their status during playback. Combine conditions with `and` and `or` (`and` has higher precedence) and negate them with a leading `not`. A rejected statement fails the run unless the rejection is expected.",
    forms: &[form(
        "expect",
        "Asserts the condition that follows.",
        "",
        "expect A2 dead-lettered before 25s",
        Make::Sentence,
    )],
};

/// Lesson statements.
pub(super) const LESSON: Section = Section {
    name: "lesson",
    title: "Lessons",
    intro: "These statements define a lesson's steps, questions and goals. The first sentence of a `beat` is the step's heading.",
    forms: &[
        statement(
            "question <text>",
            "The question that the lesson answers, as a user would ask it.",
            "none",
            "question Why must order 2 wait when only order 1 fails?",
            |c| Some(Statement::Question(c.text("text")?)),
        ),
        statement(
            "source <text>",
            "The URL or title of a public post that asks the question. May be repeated.",
            "none",
            "source https://github.com/alibaba/rocketmq/issues/23",
            |c| Some(Statement::Source(c.text("text")?)),
        ),
        statement(
            "watch <text>",
            "What to watch during playback.",
            "none",
            "watch Queue q1 and the retry count of A2.",
            |c| Some(Statement::Watch(c.text("text")?)),
        ),
        statement(
            "beat <time:at> <text>",
            "A lesson step: playback pauses at this time and shows the text.",
            "",
            "beat 3s A2 fails. Its queue is suspended for a second.",
            |c| Some(Statement::LessonStep(c.ms("at")?, c.text("text")?)),
        ),
        statement(
            "note <text>",
            "A presenter note for the preceding step, question or goal.",
            "none",
            "note Let the audience vote first.",
            |c| Some(Statement::Note(c.text("text")?)),
        ),
        form(
            "ask <time:at> <text>",
            "A quiz question that pauses playback. The question mark is followed by the answers, separated by |, with * after the correct one. A question may end with || instead; a backslash then makes the next character literal.",
            "",
            "ask 4s What is handled next in this queue?  A2 again * | B2 | A3 | nothing",
            Make::Sentence,
        ),
        form(
            "goal <text>",
            "A task for the reader. The text ends with `when` and a condition, which the page checks automatically.",
            "",
            "goal Get B2 handled without losing A2.  when B2 acknowledged and A2 not dead-lettered",
            Make::Sentence,
        ),
        statement(
            "hint <text>",
            "A hint for the preceding goal. Hints are revealed one at a time on request.",
            "none",
            "hint The listener decides how long A2 fails.",
            |c| Some(Statement::Hint(c.text("text")?)),
        ),
        statement(
            "twist <text>",
            "A what-if exercise: a setting to change and what to observe. The text after the last question mark is the answer, shown on request. May be repeated.",
            "none",
            "twist Add suspend 5s after orderly. How many times is A2 attempted? Three times.",
            |c| Some(Statement::Twist(c.text("text")?)),
        ),
        statement(
            "repaired <word:lesson>",
            "The fixed version of this lesson: its file name without the extension.",
            "none",
            "repaired 05-1-poison-message-repaired",
            |c| Some(Statement::Repaired(c.text("lesson")?)),
        ),
        statement(
            "see <text>",
            "A reference: a URL or a location in the RocketMQ source code. May be repeated.",
            "none",
            "see ConsumeMessageOrderlyService.processConsumeResult",
            |c| Some(Statement::See(c.text("text")?)),
        ),
    ],
};
