//! The producers in Java code. Each kind of message that the code builds becomes one.

use super::tokens::Token;
use super::values::Expression;
use super::{Call, Scope};
use crate::reader::At;
use crate::system::{Keys, Producer};
use crate::Status;

const MAX_PRODUCERS: usize = 100;
/// The most messages of a loop that are sent one by one.
const MAX_COUNT: i64 = 1_000;

struct Found {
    at: At,
    topic: Option<(String, At)>,
    producer: Producer,
    /// Whether a selector's function has not been recognised.
    has_own_selector: bool,
    is_random: bool,
}

#[derive(Default)]
pub(super) struct Producers<'a> {
    all: Vec<Found>,
    /// The variables that hold classic producers.
    variables: Vec<&'a str>,
    /// The count of the enclosing loop, and the number of tokens that remain in it.
    repeats: Option<(i64, usize)>,
    /// A call whose message is created in its own arguments, and so comes later.
    pending: Option<Send>,
}

/// The details of a message that a call of `send` gives.
#[derive(Clone, Copy)]
struct Send {
    is_async: bool,
    has_selector: bool,
    is_random: bool,
}

impl Found {
    fn apply(&mut self, send: Send) {
        self.producer.is_async = send.is_async;
        self.is_random = send.has_selector && send.is_random;
        if send.has_selector && !send.is_random && self.producer.selector == "round-robin" {
            (self.producer.selector, self.producer.keys, self.has_own_selector) =
                ("hash", Keys::Many, true);
        }
    }
}

impl<'a> Producers<'a> {
    fn create(&mut self, at: At, selector: &'static str) -> &mut Found {
        let producer = Producer {
            selector,
            count: self.repeats.map(|(count, _)| count),
            ..Producer::default()
        };
        self.all.truncate(MAX_PRODUCERS);
        let mut found =
            Found { at, topic: None, producer, has_own_selector: false, is_random: false };
        self.pending.take().into_iter().for_each(|send| found.apply(send));
        self.all.push(found);
        let last = self.all.len() - 1;
        &mut self.all[last]
    }

    pub(crate) fn word<'t>(
        &mut self,
        token: &Token<'a>,
        before: Expression<'t, 'a>,
        after: Expression<'t, 'a>,
        scope: &Scope<'_, 't, 'a, '_>,
    ) {
        self.repeats = self.repeats.and_then(|(count, left)| Some((count, left.checked_sub(1)?)));
        if token.is("for") {
            self.repeats = repeats(after, scope);
        }
        let Some(last) =
            self.all.last_mut().filter(|last| last.producer.selector != "message-group")
        else {
            return;
        };
        let is_size = || after.iter().take(4).any(|token| token.is("size"));
        let selector = if token.is("SelectMessageQueueByHash") {
            "hash"
        } else if token.is("%") && last.has_own_selector && is_size() {
            let mut statement =
                before.iter().rev().take(30).take_while(|token| !token.is(";") && !token.is("{"));
            if statement.any(|token| token.is("hashCode")) {
                "abs-hash"
            } else {
                "modulo"
            }
        } else {
            return;
        };
        (last.producer.selector, last.producer.keys, last.has_own_selector) =
            (selector, Keys::Many, false);
    }

    /// Reads a call. Returns whether it belongs to a producer.
    pub(crate) fn call<'t>(
        &mut self,
        call: &Call<'t, 'a>,
        scope: &mut Scope<'_, 't, 'a, '_>,
    ) -> bool {
        let (at, text) = (call.at, scope.reader.text);
        let is_template =
            call.variable().is_some_and(|name| name.to_ascii_lowercase().contains("mqtemplate"));
        match (call.name, &call.arguments[..], self.all.last_mut()) {
            ("DefaultMQProducer" | "TransactionMQProducer", ..) if call.is_constructor() => {
                self.variables.truncate(MAX_PRODUCERS);
                self.variables.extend(call.variable());
            }
            ("Message", [topic, rest @ ..], _) if call.is_constructor() && !rest.is_empty() => {
                let topic = scope.text(topic).map(|name| (name, at));
                let tag = rest.first().filter(|_| rest.len() > 1).and_then(|tag| scope.text(tag));
                let found = self.create(at, "round-robin");
                (found.topic, found.producer.tag) = (topic, tag);
            }
            ("newMessageBuilder", [], _) => drop(self.create(at, "message-group")),
            (name, [destination, _, ..], _)
                if is_template && name.to_ascii_lowercase().contains("send") =>
            {
                let destination = scope.text(destination);
                let is_ordered = name.contains("Orderly");
                let found = self.create(at, if is_ordered { "hash" } else { "round-robin" });
                let mut parts =
                    destination.iter().flat_map(|name| name.splitn(2, ':')).map(str::to_owned);
                (found.topic, found.producer.tag) =
                    (parts.next().map(|name| (name, at)), parts.next());
                found.producer.is_async = name.starts_with("async") || name.contains("OneWay");
                found.producer.keys = if is_ordered { Keys::Many } else { Keys::None };
            }
            ("setTopic", [topic], Some(last)) => {
                last.topic = scope.text(topic).map(|name| (name, at))
            }
            ("setTag" | "setTags", [tag], Some(last)) => last.producer.tag = scope.text(tag),
            ("setMessageGroup", [key], Some(last)) => {
                last.producer.keys =
                    if scope.variables.text(key).is_some() { Keys::One } else { Keys::Many };
            }
            ("setDelayTimeLevel", [level], Some(last)) => {
                let level = scope.variables.number(level).or_else(|| scope.unknown(level));
                last.producer.delay_level = level.filter(|level| (1..=255).contains(level));
            }
            (
                "setDeliveryTimestamp"
                | "setDeliverTimeMs"
                | "setDelayTimeMs"
                | "setDelayTimeSec"
                | "sendMessageInTransaction"
                | "beginTransaction",
                ..,
            ) => {
                scope.reader.left_out(at, text.by_hand(call.name));
            }
            ("send" | "sendOneway" | "sendAsync", [message, rest @ ..], last) => {
                let has = |word: &str, depth| {
                    let mut words =
                        rest.iter().flat_map(|one| scope.variables.follow(one).iter().take(depth));
                    words.any(|token| token.text.to_ascii_lowercase().contains(word))
                };
                // Of the interfaces that `send` takes, only a selector can be a lambda.
                let is_arrow = |[dash, head]: &[Token<'_>; 2]| dash.is("-") && head.is(">");
                let is_lambda = rest.len() > 1 && rest[0].array_windows().take(16).any(is_arrow);
                let send = Send {
                    is_async: call.name != "send" || has("callback", 3),
                    has_selector: has("select", 3) || is_lambda,
                    is_random: has("random", 100),
                };
                match (message, last) {
                    ([new, class, ..], _) if new.is("new") && class.is("Message") => {
                        self.pending = Some(send);
                    }
                    (_, Some(last)) => last.apply(send),
                    _ => return false,
                }
            }
            ("setKeys" | "setBody" | "setTopics", ..) => {}
            (name, [value], _)
                if name.starts_with("set")
                    && call.variable().is_some_and(|name| self.variables.contains(&name)) =>
            {
                let value = scope.variables.number(value).map(|number| number.to_string());
                value.map(|value| scope.reader.client_constant(&name[3..], &value, at));
            }
            _ => return false,
        }
        true
    }

    pub(crate) fn finish(self, scope: &mut Scope<'_, '_, 'a, '_>) {
        for Found { at, topic, producer, has_own_selector, is_random } in self.all {
            let (name, named_at) =
                topic.as_ref().map_or((None, at), |(name, at)| (Some(&**name), *at));
            let Some(topic) = scope.topic(name, named_at) else { continue };
            let tag = producer.tag.as_ref().and_then(|tag| scope.reader.tags(tag, at).pop());
            if has_own_selector {
                scope.reader.note(
                    Status::Assumed,
                    Some(at),
                    scope.reader.text.own_selector().into(),
                );
            }
            if is_random {
                let text = scope.reader.text.random_selector().into();
                scope.reader.note(Status::Assumed, Some(at), text);
            }
            let at = Some(at).filter(|_| !is_random);
            scope.reader.produce(Producer { topic, tag, ..producer }, at);
        }
    }
}

/// Reads `(int i = 0; i < 6; i++) { … }` as its count and its length in tokens.
fn repeats<'t, 'a>(
    tokens: Expression<'t, 'a>,
    scope: &Scope<'_, 't, 'a, '_>,
) -> Option<(i64, usize)> {
    let head = Some(super::inside(tokens)).filter(|head| head.len() <= 30)?;
    let mut parts = head.split(|token| token.is(";"));
    let (first, condition) = (parts.next()?.last()?.text.parse::<u8>().ok()?, parts.next()?);
    let end = match condition {
        [_, less, equal, bound @ ..] if less.is("<") && equal.is("=") => {
            scope.variables.number(bound)?.checked_add(1)?
        }
        [_, less, bound @ ..] if less.is("<") => scope.variables.number(bound)?,
        _ => return None,
    };
    let count =
        Some(end.checked_sub(first.into())?).filter(|count| (1..=MAX_COUNT).contains(count))?;
    Some((count, head.len() + 2 + tokens.get(head.len() + 2)?.length))
}
