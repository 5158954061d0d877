//! Value slots of grammar forms: their kinds, ranges and allowed keywords.

use lockstep_sim::model::ALIASES;

use super::events::{
    CLIENT_EVENTS, EventRow, MESSAGE_EVENTS, PARTY_EVENTS, QUEUE_EVENTS, REASONS, REFUSALS,
};
use super::keywords::{PACKETS, REQUESTS, SDKS, code_names, words};

/// The kind of entity that a name refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NameKind {
    /// A topic.
    Topic,
    /// A consumer group.
    Group,
    /// A producer.
    Producer,
    /// A consumer.
    Consumer,
    /// A broker.
    Broker,
    /// A proxy.
    Proxy,
    /// A producer, a consumer, a broker or a proxy.
    Party,
    /// A series of messages.
    Series,
}

impl NameKind {
    /// Whether a name of this kind is accepted where `needed` is expected.
    pub(crate) fn serves(self, needed: NameKind) -> bool {
        match needed {
            NameKind::Party => matches!(
                self,
                NameKind::Producer | NameKind::Consumer | NameKind::Broker | NameKind::Proxy
            ),
            _ => self == needed,
        }
    }
}

/// The parsing rule for a value.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Reader {
    /// A time or a duration.
    Time,
    /// A duration, or a range of two joined by `..`.
    TimeRange,
    /// An integer within inclusive bounds.
    Number(i64, i64),
    /// A number with up to two decimals, in hundredths.
    Decimal,
    /// A decimal of at most 9.
    Exponent,
    /// A number, a duration or `never`.
    Value,
    /// An integer percentage: `92%`.
    Percent,
    /// A percentage with up to two decimals, in hundredths: `0.5%`.
    Share,
    /// A gRPC status code by name or number, or any other numeric code.
    Code,
    /// A gRPC status code by name or number.
    GrpcCode,
    /// A reference to a declared name.
    Name(NameKind),
    /// A name being declared.
    NewName(NameKind),
    /// Message labels and ranges of them.
    Labels,
    /// One message label.
    Label,
    /// `q1` or `orders q1`.
    Queue,
    /// Any word.
    Word,
    /// All remaining words.
    Words,
    /// The rest of the line, verbatim.
    Text,
    /// One of a list of words.
    Keyword(fn() -> Vec<&'static str>),
}

/// One kind of value.
#[derive(Debug)]
pub struct SlotRow {
    /// Name of the slot in forms.
    pub kind: &'static str,
    /// Description, for diagnostics and the reference.
    pub meaning: &'static str,
    /// Example value.
    pub example: &'static str,
    pub(crate) reader: Reader,
}

const fn row(
    kind: &'static str,
    reader: Reader,
    meaning: &'static str,
    example: &'static str,
) -> SlotRow {
    SlotRow { kind, meaning, example, reader }
}

/// All kinds of values, in the order of the reference.
pub const SLOTS: &[SlotRow] = &[
    row(
        "time",
        Reader::Time,
        "a simulation time, up to 1000 days",
        "400ms, 2s, 1.5s, 1m30s, 2h, 00:11.900 or 0",
    ),
    row("duration", Reader::Time, "a duration, up to 1000 days", "400ms, 2s, 1.5s, 1m30s or 2h"),
    row(
        "durations",
        Reader::TimeRange,
        "a duration, up to 1000 days, or a range written with ..",
        "400ms or 300ms..500ms",
    ),
    row("count", Reader::Number(1, 4_294_967_295), "an integer of at least 1", "4"),
    row("number", Reader::Number(0, 4_294_967_295), "an integer of at least 0", "0"),
    row("seed", Reader::Number(0, i64::MAX), "an integer of at least 0", "7"),
    row("limit", Reader::Number(-1, 2_147_483_647), "an integer of at least -1", "3"),
    row("queues", Reader::Number(1, 1_024), "a queue count from 1 to 1024", "4"),
    row("batch", Reader::Number(1, 1_024), "a message count from 1 to 1024", "10"),
    row("threads", Reader::Number(1, 1_000), "a thread count from 1 to 1000", "20"),
    row("senders", Reader::Number(1, 64), "a sender thread count from 1 to 64", "2"),
    row("messages", Reader::Number(1, 10_000_000), "a message count from 1 to 10000000", "10000"),
    row("groups", Reader::Number(1, 10_000), "a message group count from 1 to 10000", "500"),
    row(
        "rate",
        Reader::Number(1, 1_000_000),
        "a rate in messages per second, from 1 to 1000000",
        "200",
    ),
    row("percent", Reader::Percent, "a percentage from 0% to 100%", "92%"),
    row(
        "share",
        Reader::Share,
        "a percentage from 0% to 100%, with up to two decimal places",
        "0.5%",
    ),
    row("attempts", Reader::Number(1, 100), "an attempt count from 1 to 100", "3"),
    row("next-level", Reader::Number(-1, 127), "an integer from -1 to 127", "2"),
    row("exponent", Reader::Exponent, "a number from 0 to 9, with up to two decimal places", "1.3"),
    row("code", Reader::Code, "a status code, as a number or a gRPC status name", "40014"),
    row(
        "grpc-code",
        Reader::GrpcCode,
        "a gRPC status code, by name or number",
        "TOO_MANY_REQUESTS",
    ),
    row("level", Reader::Number(1, 255), "a delay level, starting at 1", "3"),
    row("queue-id", Reader::Number(0, 1_023), "a queue ID, starting at 0", "2"),
    row("factor", Reader::Number(1, 100), "an integer from 1 to 100", "2"),
    row("decimal", Reader::Decimal, "a number with up to two decimal places", "1.2"),
    row(
        "value",
        Reader::Value,
        "a number, a duration, never, true or false for a switch, or a mode such as SYNC_FLUSH or SYNC_MASTER",
        "30s",
    ),
    row("topic", Reader::Name(NameKind::Topic), "a topic name", "orders"),
    row("group", Reader::Name(NameKind::Group), "a consumer group name", "billing"),
    row("producer", Reader::Name(NameKind::Producer), "a producer name", "p1"),
    row("consumer", Reader::Name(NameKind::Consumer), "a consumer name", "c1"),
    row(
        "broker",
        Reader::Name(NameKind::Broker),
        "a broker name (the first broker is named broker)",
        "b",
    ),
    row(
        "proxy",
        Reader::Name(NameKind::Proxy),
        "a proxy name (the first proxy is named proxy)",
        "proxy",
    ),
    row("party", Reader::Name(NameKind::Party), "a consumer, producer, broker or proxy", "c1"),
    row("new-topic", Reader::NewName(NameKind::Topic), "a new topic name", "orders"),
    row("new-group", Reader::NewName(NameKind::Group), "a new consumer group name", "billing"),
    row("new-producer", Reader::NewName(NameKind::Producer), "a new producer name", "p1"),
    row("new-consumer", Reader::NewName(NameKind::Consumer), "a new consumer name", "c1"),
    row("new-broker", Reader::NewName(NameKind::Broker), "a new broker name", "b"),
    row("new-proxy", Reader::NewName(NameKind::Proxy), "a new proxy name", "proxy-2"),
    row(
        "series",
        Reader::Name(NameKind::Series),
        "a message series name: letters, with no trailing digit",
        "A",
    ),
    row(
        "labels",
        Reader::Labels,
        "message labels, or ranges of up to 10000 labels",
        "A1 A2 B1..B9",
    ),
    row("label", Reader::Label, "a message label", "A2"),
    row(
        "queue",
        Reader::Queue,
        "a queue; include the topic if there are several, and the broker unless it is the first",
        "q1, orders q1 or orders q1 on b",
    ),
    row("word", Reader::Word, "a word or a quoted string", "order-1002"),
    row("words", Reader::Words, "words up to the end of the line, or a quoted string", "1s 5s 10s"),
    row("text", Reader::Text, "text up to the end of the line", "A2 fails."),
    row(
        "model",
        Reader::Keyword(models),
        "4.9, 5.1, 5.3, 5.5, documents, or another 4.x or 5.x version",
        "5.0.0",
    ),
    row("type", Reader::Keyword(topic_types), "a topic type", "FIFO"),
    row(
        "constant",
        Reader::Keyword(constants),
        "a model constant, named as in RocketMQ",
        "pullBatchSize",
    ),
    row("event", Reader::Keyword(message_events), "a message event", "handled"),
    row("queue-event", Reader::Keyword(queue_events), "a queue event", "locked"),
    row("consumer-event", Reader::Keyword(client_events), "a consumer event", "joined"),
    row("party-event", Reader::Keyword(party_events), "a node event", "timed-out"),
    row("reason", Reader::Keyword(reasons), "a send failure reason", "selector-threw"),
    row("refusal", Reader::Keyword(refusals), "a statement rejection reason", "not-held"),
    row("packet", Reader::Keyword(packets), "a packet type", "ack-answer"),
    row("request", Reader::Keyword(requests), "a request type", "receive"),
    row("sdk", Reader::Keyword(sdks), "a gRPC client SDK", "node"),
];

/// Looks up a slot by the name used in forms.
pub(crate) fn slot(kind: &str) -> Option<&'static SlotRow> {
    SLOTS.iter().find(|row| row.kind == kind)
}

impl SlotRow {
    /// Returns the allowed keywords; empty unless this is a keyword or code slot.
    pub(crate) fn words(&self) -> Vec<&'static str> {
        match self.reader {
            Reader::Keyword(words) => words(),
            Reader::Code | Reader::GrpcCode => code_names(),
            _ => Vec::new(),
        }
    }

    /// Returns the kind of name that this slot refers to, if it takes a declared name.
    pub(crate) fn names(&self) -> Option<NameKind> {
        match self.reader {
            Reader::Name(kind) => Some(kind),
            _ => None,
        }
    }
}

/// Topic type keywords.
pub(crate) const TOPIC_TYPES: &[&str] = &["NORMAL", "FIFO", "DELAY", "TRANSACTION", "MIXED"];

/// Named models. Other release numbers are also accepted.
pub(crate) const MODELS: &[&str] = &["5.3", "5.5", "5.1", "4.9", "documents"];

fn models() -> Vec<&'static str> {
    MODELS.to_vec()
}

fn topic_types() -> Vec<&'static str> {
    TOPIC_TYPES.to_vec()
}

fn constants() -> Vec<&'static str> {
    let aliases = ALIASES.iter().map(|(alias, _)| *alias);
    super::constant::names().chain(aliases).collect()
}

fn event_words<T>(rows: &[EventRow<T>]) -> Vec<&'static str> {
    rows.iter().map(|row| row.word).collect()
}

fn message_events() -> Vec<&'static str> {
    event_words(MESSAGE_EVENTS)
}

fn queue_events() -> Vec<&'static str> {
    event_words(QUEUE_EVENTS)
}

fn client_events() -> Vec<&'static str> {
    event_words(CLIENT_EVENTS)
}

fn party_events() -> Vec<&'static str> {
    event_words(PARTY_EVENTS)
}

fn reasons() -> Vec<&'static str> {
    event_words(REASONS)
}

fn refusals() -> Vec<&'static str> {
    event_words(REFUSALS)
}

fn packets() -> Vec<&'static str> {
    words(PACKETS)
}

fn requests() -> Vec<&'static str> {
    words(REQUESTS)
}

fn sdks() -> Vec<&'static str> {
    words(SDKS)
}
