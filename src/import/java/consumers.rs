//! The consumers in Java code.

use super::tokens::{arguments, inside, Token};
use super::values::Expression;
use super::{Call, Scope};
use crate::reader::{excerpt, At};
use crate::system::{Member, Owner, CLASSIC, GRPC_PUSH, SIMPLE};

const MAX_CONSUMERS: usize = 100;

/// Setters that connect a client, or whose arguments are read elsewhere.
const UNREPORTED: [&str; 3] = ["ClientConfiguration", "MessageListener", "Daemon"];
/// Words in the setters and attributes of addresses and credentials.
const PRIVATE: [&str; 6] =
    ["namesrv", "nameserver", "endpoints", "credential", "accesskey", "secretkey"];

#[derive(Default)]
struct Consumer<'a> {
    /// The place at which it is created; `None` if the code only configures it.
    created: Option<At>,
    first: Option<At>,
    variable: Option<&'a str>,
    client: Option<&'static str>,
    is_annotated: bool,
    group: Option<(String, At)>,
    /// Topics with their tag expressions.
    reads: Vec<(Option<String>, String, At)>,
    listener: Option<(&'static str, At)>,
    /// Settings by their RocketMQ names.
    settings: Vec<(String, String, At)>,
    /// Options of the group, and of a SimpleConsumer, in the scenario language.
    options: Vec<(String, At)>,
    receive: Vec<(String, At)>,
}

#[derive(Default)]
pub(super) struct Consumers<'a> {
    all: Vec<Consumer<'a>>,
    /// The number of tokens that remain in the current listener.
    listener_tokens: usize,
    /// The number of tokens that remain in the current `catch` block.
    catch_tokens: usize,
    /// Whether the current input has mentioned a consumer.
    is_in_consumer: bool,
}

impl<'a> Consumers<'a> {
    pub(crate) fn start_input(&mut self) {
        (self.listener_tokens, self.catch_tokens, self.is_in_consumer) = (0, 0, false);
    }

    /// Returns the consumer that a variable names, or else the last one.
    fn current(&mut self, variable: Option<&str>, at: At) -> &mut Consumer<'a> {
        if self.all.is_empty() {
            self.all.push(Consumer::default());
        }
        self.is_in_consumer = true;
        let named = self
            .all
            .iter()
            .rposition(|consumer| variable.is_some() && consumer.variable == variable);
        let index = named.unwrap_or(self.all.len() - 1);
        self.all[index].first.get_or_insert(at);
        &mut self.all[index]
    }

    /// Starts a consumer. A listener class that came first belongs to it.
    fn create(&mut self, call: &Call<'_, 'a>, client: &'static str) -> &mut Consumer<'a> {
        if self.all.last().is_none_or(|last| last.created.is_some())
            && self.all.len() < MAX_CONSUMERS
        {
            self.all.push(Consumer::default());
        }
        let consumer = self.current(None, call.at);
        (consumer.created, consumer.client) = (Some(call.at), Some(client));
        consumer.variable = call.variable().filter(|_| call.is_constructor());
        consumer
    }

    pub(crate) fn word(&mut self, token: &Token<'a>) {
        self.listener_tokens = self.listener_tokens.saturating_sub(1);
        self.catch_tokens = self.catch_tokens.saturating_sub(1);
        let is = |names: [&str; 3]| names.iter().any(|name| token.is(name));
        let listener =
            if is(["MessageListenerOrderly", "ConsumeOrderlyStatus", "ConsumeOrderlyContext"]) {
                "orderly"
            } else if is([
                "MessageListenerConcurrently",
                "ConsumeConcurrentlyStatus",
                "ConsumeConcurrentlyContext",
            ]) {
                "concurrent"
            } else {
                return;
            };
        self.current(None, token.at).listener.get_or_insert((listener, token.at));
    }

    pub(crate) fn call<'t>(&mut self, call: &Call<'t, 'a>, scope: &mut Scope<'_, 't, 'a, '_>) {
        let (at, variable) = (call.at, call.variable());
        match (call.name, &call.arguments[..]) {
            ("DefaultMQPushConsumer", all) if call.is_constructor() => {
                // With two strings, the first is a namespace.
                let named = all.iter().take(2).rfind(|one| scope.variables.text(one).is_some());
                let group = named.or(all.first()).and_then(|name| scope.text(name));
                let strategy = all
                    .iter()
                    .filter_map(|one| scope.variables.setting(one))
                    .find(|class| class.starts_with("AllocateMessageQueue"));
                let consumer = self.create(call, CLASSIC);
                consumer.group = group.map(|name| (name, at));
                consumer.settings.extend(
                    strategy.map(|class| ("allocateMessageQueueStrategy".into(), class, at)),
                );
            }
            ("DefaultLitePullConsumer" | "DefaultMQPullConsumer", _) if call.is_constructor() => {
                scope.reader.left_out(at, scope.reader.text.pull_consumer(call.name));
                self.create(call, "");
            }
            ("newPushConsumerBuilder", []) => drop(self.create(call, GRPC_PUSH)),
            ("newSimpleConsumerBuilder", []) => drop(self.create(call, SIMPLE)),
            ("RocketMQMessageListener", _) => self.annotation(call, scope),
            ("setConsumerGroup", [name]) => {
                self.current(variable, at).group = scope.text(name).map(|name| (name, at))
            }
            ("subscribe", [topic, filter]) => {
                let read = (scope.text(topic), tag_expression(filter, scope), at);
                self.current(variable, at).reads.push(read);
            }
            ("setSubscriptionExpressions", [map]) => {
                let map = scope.variables.follow(map);
                let pairs = map
                    .iter()
                    .take(8)
                    .position(|token| token.is("("))
                    .map(|open| arguments(inside(&map[open..])));
                let pairs = pairs.unwrap_or_default();
                let (pairs, _) = pairs.as_chunks();
                let reads: Vec<_> = pairs
                    .iter()
                    .map(|[topic, filter]| (scope.text(topic), tag_expression(filter, scope), at))
                    .collect();
                self.current(None, at).reads.extend(reads);
            }
            ("registerMessageListener" | "setMessageListener", [_]) => {
                self.listener_tokens = call.after[0].length + 1
            }
            ("consumeMessage" | "onMessage" | "consume", _) => {
                // The body of a method, which may follow a `throws` clause.
                let rest = call.after.get(call.after[0].length + 2..).unwrap_or_default();
                let body = rest
                    .iter()
                    .take(4)
                    .take_while(|token| !token.is(";"))
                    .position(|token| token.is("{"));
                let end = body.map(|body| call.after[0].length + 2 + body + rest[body].length);
                self.listener_tokens = self.listener_tokens.max(end.unwrap_or(0));
            }
            ("catch", _) => {
                let head = call.after[0].length + 2;
                let body = call.after.get(head).filter(|token| token.is("{"));
                self.catch_tokens = self.catch_tokens.max(head + body.map_or(0, |b| b.length));
            }
            ("sleep", _) if self.listener_tokens > 0 && self.catch_tokens > 0 => {
                scope.reader.left_out(at, scope.reader.text.sleep_after_failure());
            }
            ("sleep", [time]) if self.listener_tokens > 0 => {
                let unit = if variable == Some("SECONDS") { "s" } else { "ms" };
                let words = scope.variables.range(time).or_else(|| scope.unknown(time)).map(
                    |(low, high)| match low == high {
                        true => format!("handles in {low}{unit}"),
                        false => format!("handles in {low}{unit}..{high}{unit}"),
                    },
                );
                self.current(None, at).options.extend(words.map(|words| (words, at)));
            }
            ("setAwaitDuration", [time]) => self.receive("await-duration", time, "ms", at, scope),
            ("receive", [count, time])
                if self.all.last().is_some_and(|last| last.client == Some(SIMPLE)) =>
            {
                self.receive("max-message-num", count, "", at, scope);
                self.receive("invisible-duration", time, "ms", at, scope);
            }
            (name, [value])
                if self.is_in_consumer
                    && name.starts_with("set")
                    && !UNREPORTED.contains(&&name[3..]) =>
            {
                // A listener's other calls belong to the application, except those on its context.
                let of_context = [
                    "setAutoCommit",
                    "setSuspendCurrentQueueTimeMillis",
                    "setDelayLevelWhenNextConsume",
                ];
                if self.listener_tokens == 0 || of_context.contains(&name) {
                    self.setting(&name[3..], value, variable, scope);
                }
            }
            _ => {}
        }
    }

    fn receive<'t>(
        &mut self,
        option: &str,
        value: Expression<'t, 'a>,
        unit: &str,
        at: At,
        scope: &mut Scope<'_, 't, 'a, '_>,
    ) {
        let number = scope.variables.number(value).or_else(|| scope.unknown(value));
        self.current(None, at)
            .receive
            .extend(number.map(|number| (format!("{option} {number}{unit}"), at)));
    }

    fn setting<'t>(
        &mut self,
        name: &str,
        value: Expression<'t, 'a>,
        variable: Option<&str>,
        scope: &mut Scope<'_, 't, 'a, '_>,
    ) {
        let Some(at) = value.first().map(|first| first.at) else { return };
        if PRIVATE.iter().any(|word| name.to_ascii_lowercase().contains(word)) {
            return scope.reader.left_out(at, scope.reader.text.private());
        }
        if let Some(value) = scope.setting(value) {
            self.current(variable, at).settings.push((name.to_owned(), value, at));
        }
    }

    fn annotation<'t>(&mut self, call: &Call<'t, 'a>, scope: &mut Scope<'_, 't, 'a, '_>) {
        let attributes = call.arguments.iter().filter_map(|attribute| match attribute {
            [name, sign, value @ ..] if sign.is("=") => Some((name.text, value, name.at)),
            _ => None,
        });
        let of_grpc = [
            "endpoints",
            "tag",
            "filterExpressionType",
            "consumptionThreadCount",
            "maxCachedMessageCount",
        ];
        let is_grpc = attributes.clone().any(|(name, ..)| of_grpc.contains(&name));
        self.create(call, if is_grpc { GRPC_PUSH } else { CLASSIC }).is_annotated = true;
        let (mut topic, mut filter, mut read_at) = (None, String::new(), call.at);
        for (name, value, at) in attributes {
            match name {
                "consumerGroup" => {
                    self.current(None, at).group = scope.text(value).map(|name| (name, at))
                }
                "topic" => (topic, read_at) = (scope.text(value), at),
                "selectorExpression" | "tag" => filter = scope.text(value).unwrap_or_default(),
                "selectorType" | "filterExpressionType" => {}
                "consumeMode" => {
                    let listener = scope.setting(value).map(|mode| {
                        if mode == "ORDERLY" {
                            "orderly"
                        } else {
                            "concurrent"
                        }
                    });
                    self.current(None, at).listener = listener.map(|listener| (listener, at));
                }
                "maxCachedMessageCount" => self.setting("maxCacheMessageCount", value, None, scope),
                // The container also lowers `consumeThreadMin` to this value.
                "consumeThreadMax"
                    if scope.variables.number(value).is_some_and(|threads| threads < 20) =>
                {
                    self.setting("consumeThreadMin", value, None, scope);
                }
                _ => self.setting(name, value, None, scope),
            }
        }
        self.current(None, call.at).reads.push((topic, filter, read_at));
    }

    pub(crate) fn finish(self, scope: &mut Scope<'_, '_, 'a, '_>) {
        for consumer in self.all.into_iter().filter(|consumer| consumer.client != Some("")) {
            consumer.finish(scope);
        }
    }
}

/// Returns the tag expression of a string, a `MessageSelector` or a `FilterExpression`.
fn tag_expression<'t, 'a>(filter: Expression<'t, 'a>, scope: &mut Scope<'_, 't, 'a, '_>) -> String {
    let filter = scope.variables.follow(filter);
    let open = filter.iter().take(8).position(|token| token.is("("));
    let inner = open.and_then(|open| arguments(inside(&filter[open..])).first().copied());
    match inner.unwrap_or(filter) {
        [.., last] if last.is("SUB_ALL") || last.is("null") => String::new(),
        expression => scope.text(expression).unwrap_or_default(),
    }
}

impl Consumer<'_> {
    fn finish(self, scope: &mut Scope<'_, '_, '_, '_>) -> Option<()> {
        let at = self.created.or(self.first)?;
        let group = match &self.group {
            Some((name, at)) => scope.reader.group(name, Some(*at)),
            None => scope.reader.unnamed_group(at),
        }?;
        let mut member = Member { client: self.client.unwrap_or(CLASSIC), ..Member::default() };
        for (topic, filter, at) in &self.reads {
            if let Some(topic) = scope.topic(topic.as_deref(), *at) {
                let tags = scope.reader.tags(filter, *at);
                scope.reader.subscribe(group, &mut member, (topic, tags), Some(*at));
            }
        }
        let (reader, owner) = (&mut *scope.reader, Owner::Group(group));
        if let Some((listener, at)) = self.listener {
            reader.set(owner, "listener", listener.into(), Some(at));
        }
        for (name, value, at) in &self.settings {
            if !reader.consumer_setting(group, &mut member, (name, value), *at) {
                reader.left_out(*at, reader.text.unknown_key(&excerpt(name)));
            }
        }
        self.options.into_iter().for_each(|(words, at)| reader.option(group, words, at));
        for (words, at) in self.receive.into_iter().filter(|_| self.client == Some(SIMPLE)) {
            reader.receive_option(group, &mut member, words, at);
        }
        if self.is_annotated && member.client == CLASSIC {
            reader.set(owner, "listener", "concurrent".into(), None);
            reader.set(owner, "await-termination", "await-termination 1s".into(), None);
        }
        reader.join(group, member, Some(at));
        Some(())
    }
}
