//! Grammar of timed actions: listener rules and setting changes.

use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::command::Attempts;

use super::declarations::queue_counts;
use super::options::settings;
use super::{Make, Section, form};
use crate::syntax::action::Action;
use crate::syntax::captures::Captures;

/// Actions that follow `at <time>`.
pub(super) const ACTIONS: Section = Section {
    name: "actions",
    title: "Listener behaviour and configuration changes",
    intro: "",
    forms: &[
        form(
            "(every message | <labels>) (fails | throws | succeeds | returns (null | commit | rollback)) [always | once | twice | <count:first> times | on attempt <count:only>] {rule}",
            "Sets the listener result for these messages; later rules take precedence. `fails` returns SUSPEND_CURRENT_QUEUE_A_MOMENT or RECONSUME_LATER; `throws` throws an exception. Attempts are counted by the message's reconsume count, which a rollback does not increment: with autocommit off, a rule that rolls back once or twice applies indefinitely.",
            "always",
            "at 3s A2 fails always",
            Make::Action(handle),
        ),
        form(
            "(every message | <labels>) takes <duration:takes> [always | once | twice | <count:first> times | on attempt <count:only>] {where-rule}",
            "Sets the listener's processing time for these messages.",
            "always",
            "at 3s A2 takes 2s once, at c1",
            Make::Action(handle),
        ),
        form(
            "<group> pauses",
            "Calls suspend() on the consumer group's running 4.x consumers, which stop pulling and rebalancing. gRPC consumers have no suspend(), and consumers that start later are not paused.",
            "",
            "at 5s billing pauses",
            Make::Action(|c| Some(Action::Pause { group: c.name("group")? })),
        ),
        form(
            "<group> resumes",
            "Calls resume() on the consumer group's 4.x consumers, which rebalance and resume pulling.",
            "",
            "at 9s billing resumes",
            Make::Action(|c| Some(Action::Resume { name: c.name("group")? })),
        ),
        form(
            "<group> {group}+",
            "Changes the settings of a consumer group.",
            "",
            "at 20s billing max-reconsume-times 3",
            Make::Action(group_settings),
        ),
        form(
            "<topic> {queue-counts}+",
            "Changes the topic's queue counts.",
            "",
            "at 20s orders 8 write queues",
            Make::Action(|c| {
                Some(Action::Queues { topic: c.name("topic")?, queues: queue_counts(c) })
            }),
        ),
        form(
            "set <constant> <value>",
            "Changes a model constant.",
            "",
            "at 5s set pullBatchSize 1",
            Make::Action(|c| {
                Some(Action::Set {
                    constant: c.name("constant")?,
                    value: c.spanned_number("value")?,
                })
            }),
        ),
    ],
};

fn group_settings(c: &Captures) -> Option<Action> {
    let group = c.name("group")?;
    let properties = super::properties::options(c, &group);
    Some(Action::Settings { group, settings: settings(c), properties })
}

/// Returns the listener result named in a statement.
pub(super) fn outcome(c: &Captures) -> Option<Outcome> {
    let words = [
        ("fails", Outcome::Later),
        ("fail", Outcome::Later),
        ("throws", Outcome::Exception),
        ("throw", Outcome::Exception),
        ("succeeds", Outcome::Success),
        ("succeed", Outcome::Success),
        ("null", Outcome::Null),
        ("commit", Outcome::Commit),
        ("rollback", Outcome::Rollback),
    ];
    words.into_iter().find(|(word, _)| c.has(word)).map(|(_, outcome)| outcome)
}

fn handle(c: &Captures) -> Option<Action> {
    let attempts = match (c.number("first"), c.number("only")) {
        (Some(n), _) => Attempts::First(n),
        (_, Some(n)) => Attempts::Only(n),
        _ if c.has("once") => Attempts::First(1),
        _ if c.has("twice") => Attempts::First(2),
        _ => Attempts::All,
    };
    Some(Action::Handle {
        labels: c.labels("labels"),
        attempts,
        outcome: outcome(c),
        handle_ms: c.ms("takes"),
        group: c.name("group"),
        client: c.name("consumer"),
    })
}
