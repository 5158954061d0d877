//! Grammar of the conditions used in expectations and goals.

use super::{Make, Section, form};
use crate::syntax::captures::Captures;
use crate::syntax::condition::{Condition, Filter, Moment, OffsetKind, Term, Times, When, Who};
use crate::syntax::events::{
    CLIENT_EVENTS, EventRow, MESSAGE_EVENTS, MessageEvent, PARTY_EVENTS, QUEUE_EVENTS, REASONS,
    REFUSALS,
};

/// Terms of conditions.
pub(super) const CONDITIONS: Section = Section {
    name: "conditions",
    title: "Conditions",
    intro: "",
    forms: &[
        form(
            "[stored] order kept [in <series> [, <series>]*] [in <group>]",
            "Within each message group, no consumer group started processing a message while an earlier one was unfinished or not yet started. The order is the sending order, as in the order verdict: A1 comes before A2. With `stored`, it is the order in which the brokers stored the messages, so the condition also holds if sends overtook each other. An offset reset may skip messages that were not started. With gRPC, a message counts as finished once its listener succeeds, whatever the result of the ack. Redeliveries do not violate the order, and messages without a message group are not checked.",
            "all series, all consumer groups",
            "order kept in A, B",
            Make::Term(|c| order(c, true)),
        ),
        form(
            "[stored] order broken [in <series> [at <label>]] [in <group>]",
            "The opposite of `order kept`. `at` names the message that was processed too early.",
            "",
            "order broken in A at A3",
            Make::Term(|c| order(c, false)),
        ),
        form(
            "one owner per queue [in <group>]",
            "No two consumers in a consumer group processed messages from the same queue at the same time.",
            "",
            "one owner per queue",
            Make::Term(|c| Some(Term::OneOwner { group: c.name("group") })),
        ),
        form(
            "<labels> <event> in this order {when place}",
            "The event occurred for these messages in this order (only first occurrences count).",
            "",
            "A1 A2 B1 handled in this order",
            Make::Term(in_order),
        ),
        form(
            "<labels> [not] <event> {times when place}",
            "The event occurred for each of these messages.",
            "",
            "B2 handled after A2 dead-lettered",
            Make::Term(messages),
        ),
        form(
            "<event> exactly <labels> {when place}",
            "The event occurred for exactly these messages in exactly this order, including repeats.",
            "",
            "delivered exactly A1 A2 A2 A2 A3 in billing",
            Make::Term(exactly),
        ),
        form(
            "(every | no) message <event> {times when place}",
            "The event occurred for every message sent, or for none. Unless a consumer or its group is named, every message must be delivered, handled or acknowledged in each consumer group that subscribes to it.",
            "",
            "every message handled before 20s",
            Make::Term(messages),
        ),
        form(
            "(at least <count:who-min> | at most <count:who-max> | <count:who-n> [to <count:who-m>]) (messages | message) <event> {times when place}",
            "The event occurred for this number of distinct messages.",
            "",
            "100 messages handled in billing before 10s",
            Make::Term(messages),
        ),
        form(
            "<queue> owned by (nobody | <consumer:owner>) at <time:at> [in <group>]",
            "The consumer that holds an unexpired broker lock on the queue at this time. With concurrent consumption, the consumer that is consuming the queue.",
            "",
            "orders q1 owned by c2 at 82s",
            Make::Term(owner),
        ),
        form(
            "<queue> [not] <queue-event> {times when place}",
            "The event occurred for the queue.",
            "",
            "q0 locked by c2 at 81s",
            Make::Term(queue),
        ),
        form(
            "<labels> [not] invisible at <time:at> [in <group>]",
            "At this time, the messages have been delivered by POP, are unacknowledged and are still invisible.",
            "any consumer group",
            "A1 invisible at 12s",
            Make::Term(|c| {
                Some(Term::Invisible {
                    labels: c.labels("labels")?,
                    negated: c.has("not"),
                    at_ms: c.ms("at")?,
                    group: c.name("group"),
                })
            }),
        ),
        form(
            "<labels> (with | without) message-group",
            "Whether these messages have a message group, as declared by their series.",
            "",
            "P1 with message-group",
            Make::Term(|c| {
                Some(Term::Grouped { labels: c.labels("labels")?, negated: c.has("without") })
            }),
        ),
        form(
            "(offset | min-offset | max-offset | lag) of <queue> is <number> [at <time:at>] [in <group>]",
            "The consumer offset stored on the broker, the queue's minimum offset, its max offset (the offset of the next message), or the lag (max offset minus consumer offset).",
            "at the end of the run",
            "lag of q1 is 0 at 12s",
            Make::Term(offset),
        ),
        form(
            "<consumer> [not] <consumer-event> [with <code>] {times when}",
            "The event occurred for the consumer. A code applies only to `received-nothing`.",
            "",
            "c1 left after 120s",
            Make::Term(client),
        ),
        form(
            "<party> [not] <party-event> {times when}",
            "The event occurred for the node (consumer, producer, broker or proxy).",
            "",
            "p1 timed-out twice",
            Make::Term(party),
        ),
        form(
            "statement at <time:at> refused [with (<refusal> | <code>)]",
            "A statement at this time was rejected, optionally with this reason or broker error code.",
            "any reason",
            "statement at 5s refused with wrong-state",
            Make::Term(|c| {
                Some(Term::Refused {
                    at_ms: c.ms("at")?,
                    kind: chosen(REFUSALS, c.text("refusal")),
                    code: c.number("code"),
                })
            }),
        ),
    ],
};

fn order(c: &Captures, kept: bool) -> Option<Term> {
    let series = c
        .list
        .iter()
        .filter(|cap| !cap.literal && cap.name == "series")
        .filter_map(|cap| cap.name())
        .collect();
    Some(Term::Order {
        kept,
        stored: c.has("stored"),
        series,
        at: c.label("label"),
        group: c.name("group"),
    })
}

fn chosen<T: Copy>(table: &[EventRow<T>], word: Option<String>) -> Option<T> {
    let word = word?;
    table.iter().find(|row| row.word == word).map(|row| row.event)
}

fn message_event(c: &Captures, name: &str) -> Option<MessageEvent> {
    chosen(MESSAGE_EVENTS, c.text(name))
}

fn in_order(c: &Captures) -> Option<Term> {
    Some(Term::InOrder {
        labels: c.labels("labels")?,
        event: message_event(c, "event")?,
        filter: filter(c),
        when: when(c),
    })
}

fn exactly(c: &Captures) -> Option<Term> {
    Some(Term::Exactly {
        event: message_event(c, "event")?,
        labels: c.labels("labels")?,
        filter: filter(c),
        when: when(c),
    })
}

fn messages(c: &Captures) -> Option<Term> {
    let who = match c.labels("labels") {
        Some(labels) => Who::Each(labels),
        None if c.has("every") => Who::Every,
        None if c.has("no") => Who::None,
        None => Who::Count(times(c, "who-n", "who-m", "who-min", "who-max")?),
    };
    Some(Term::Messages {
        who,
        negated: c.has("not"),
        event: message_event(c, "event")?,
        filter: filter(c),
        when: when(c),
        times: occurrence(c),
    })
}

fn queue(c: &Captures) -> Option<Term> {
    Some(Term::Queue {
        queue: c.queue("queue")?,
        negated: c.has("not"),
        event: chosen(QUEUE_EVENTS, c.text("queue-event"))?,
        filter: Filter { queue: None, ..filter(c) },
        when: when(c),
        times: occurrence(c),
    })
}

fn client(c: &Captures) -> Option<Term> {
    Some(Term::Client {
        client: c.name("consumer")?,
        negated: c.has("not"),
        event: chosen(CLIENT_EVENTS, c.text("consumer-event"))?,
        code: c.number("code"),
        when: when(c),
        times: occurrence(c),
    })
}

fn party(c: &Captures) -> Option<Term> {
    Some(Term::Party {
        party: c.name("party")?,
        negated: c.has("not"),
        event: chosen(PARTY_EVENTS, c.text("party-event"))?,
        when: when(c),
        times: occurrence(c),
    })
}

fn owner(c: &Captures) -> Option<Term> {
    Some(Term::Owner {
        queue: c.queue("queue")?,
        owner: c.name("owner"),
        at_ms: c.ms("at")?,
        group: c.name("group"),
    })
}

fn offset(c: &Captures) -> Option<Term> {
    let kind = match () {
        _ if c.has("lag") => OffsetKind::Lag,
        _ if c.has("max-offset") => OffsetKind::Max,
        _ if c.has("min-offset") => OffsetKind::Min,
        _ => OffsetKind::Consumer,
    };
    Some(Term::Offset {
        kind,
        queue: c.queue("queue")?,
        value: c.number("number")?,
        at_ms: c.ms("at"),
        group: c.name("group"),
    })
}

fn filter(c: &Captures) -> Filter {
    Filter {
        queue: c.queue("queue"),
        broker: c.name("broker"),
        group: c.name("group"),
        client: c.name("consumer"),
        reason: chosen(REASONS, c.text("reason")),
        attempt: c.number("attempt"),
        offset: c.number("offset"),
        level: c.number("level"),
        code: c.number("code"),
        until_ms: c.ms("ends"),
    }
}

fn when(c: &Captures) -> When {
    let moment = |time: &str, label: &str, event: &str| match c.ms(time) {
        Some(ms) => Some(Moment::Time(ms)),
        None => Some(Moment::Event(c.label(label)?, message_event(c, event)?)),
    };
    if let Some(moment) = moment("before", "before-label", "before-event") {
        return When::Before(moment);
    }
    if let Some(moment) = moment("after", "after-label", "after-event") {
        return When::After(moment);
    }
    match (c.ms("at"), c.ms("from"), c.ms("until")) {
        (Some(at), _, _) => When::At(at),
        (_, Some(from), Some(until)) => When::Between(from, until),
        _ => When::Ever,
    }
}

fn occurrence(c: &Captures) -> Option<Times> {
    match () {
        _ if c.has("once") => Some(Times { min: 1, max: Some(1) }),
        _ if c.has("twice") => Some(Times { min: 2, max: Some(2) }),
        _ => times(c, "n", "m", "min", "max"),
    }
}

fn times(c: &Captures, n: &str, m: &str, min: &str, max: &str) -> Option<Times> {
    match (c.number(n), c.number(m), c.number(min), c.number(max)) {
        (Some(n), m, _, _) => Some(Times { min: n, max: Some(m.unwrap_or(n)) }),
        (_, _, Some(min), _) => Some(Times { min, max: None }),
        (_, _, _, Some(max)) => Some(Times { min: 0, max: Some(max) }),
        _ => None,
    }
}

impl Condition {
    /// Returns all terms, in source order.
    pub fn terms(&self) -> Vec<&crate::syntax::span::Spanned<Term>> {
        match self {
            Condition::Term(term) => vec![&**term],
            Condition::Not(inner) => inner.terms(),
            Condition::All(parts) | Condition::Any(parts) => {
                parts.iter().flat_map(Condition::terms).collect()
            }
        }
    }
}
