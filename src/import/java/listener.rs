//! The type and the code of a listener.

use super::code::{ClassRef, Code};
use super::span::{Call, Root, Span};
use super::{Scope, failures, hand_off};
use crate::client_settings::{Consumer, Key};
use crate::setting::Setting;
use crate::system::Owner;

const ORDERLY: [&str; 3] =
    ["MessageListenerOrderly", "ConsumeOrderlyStatus", "ConsumeOrderlyContext"];
const CONCURRENT: [&str; 3] =
    ["MessageListenerConcurrently", "ConsumeConcurrentlyStatus", "ConsumeConcurrentlyContext"];
/// The methods that RocketMQ and Spring call with messages.
pub(super) const ENTRIES: [&str; 4] = ["consumeMessage", "onMessage", "consume", "accept"];
/// The setters of a listener's context.
const OF_CONTEXT: [&str; 3] =
    ["setAutoCommit", "setSuspendCurrentQueueTimeMillis", "setDelayLevelWhenNextConsume"];
const UNITS_MS: [(&str, i64); 5] = [
    ("Thread", 1),
    ("MILLISECONDS", 1),
    ("SECONDS", 1_000),
    ("MINUTES", 60_000),
    ("HOURS", 3_600_000),
];

#[derive(Default)]
pub(super) struct Listener<'a> {
    pub is_orderly: Option<bool>,
    /// The code that gets the messages, each part with its annotations.
    pub bodies: Vec<Span<'a>>,
    /// The class that it is an instance of, whose overriding methods apply.
    pub class: Option<ClassRef<'a>>,
}

/// Returns the type that some words show, unless they show both.
fn orderly_by(has: impl Fn(&str) -> bool) -> Option<bool> {
    let (is_orderly, is_concurrent) =
        (ORDERLY.into_iter().any(&has), CONCURRENT.into_iter().any(&has));
    (is_orderly != is_concurrent).then_some(is_orderly)
}

impl<'a> Listener<'a> {
    pub(super) fn of_class(class: ClassRef<'a>, is_exact: bool, code: &Code<'a>) -> Self {
        let names = code.type_names(class.item.name, class.file);
        let methods = ENTRIES.iter().flat_map(|name| code.methods(class, name, !is_exact));
        let bodies = methods.filter_map(|method| {
            Some(method.file.span(method.item.head.start..method.body()?.end))
        });
        Self {
            is_orderly: orderly_by(|word| names.contains(&word)),
            bodies: bodies.collect(),
            class: is_exact.then_some(class),
        }
    }

    /// Reads the argument that registers a listener.
    pub(super) fn of(written: Span<'a>, code: &Code<'a>) -> Self {
        let declared =
            code.types_of(written).and_then(|names| orderly_by(|word| names.contains(&word)));
        let listener = Self::of_value(code.follow(written), code, 2);
        Self { is_orderly: declared.or(listener.is_orderly), ..listener }
    }

    fn of_value(value: Span<'a>, code: &Code<'a>, depth: u32) -> Self {
        let inline = |bodies: Vec<Span<'a>>| Self {
            is_orderly: orderly_by(|word| bodies.iter().any(|body| body.has(word))),
            bodies,
            class: None,
        };
        if let [owner, name] = value.split("::")[..] {
            let class = code.type_of(owner).and_then(|(name, file)| code.class(name, file));
            let methods = class
                .zip(name.tokens().first())
                .map(|(class, name)| code.methods(class, name.text, true));
            let bodies = methods.into_iter().flatten().filter_map(|method| {
                Some(method.file.span(method.item.head.start..method.body()?.end))
            });
            return inline(bodies.collect());
        }
        let chain = value.chain();
        let is_anonymous =
            matches!(chain.as_ref().map(|chain| chain.root), Some(Root::New { body: Some(_), .. }));
        // Kotlin writes `Type { … }` or `object : Type { … }`.
        if value.lambda().is_some()
            || is_anonymous
            || value.tokens().last().is_some_and(|last| last.is("}"))
        {
            return inline(vec![value]);
        }
        if let ([method], 1..) = (&code.targets(value)[..], depth)
            && let [result] = method.results().collect::<Vec<_>>()[..]
        {
            return Self::of_value(code.follow(result), code, depth - 1);
        }
        let is_exact = matches!(chain.map(|chain| chain.root), Some(Root::New { .. }));
        let class = code.type_of(value).and_then(|(name, file)| code.class(name, file));
        class.map(|class| Self::of_class(class, is_exact, code)).unwrap_or_default()
    }

    /// Reads what its code shows: hand-offs, the processing time and the settings of its context.
    pub(super) fn read(&self, consumer: &mut Consumer, scope: &mut Scope<'_, 'a, '_>) {
        let (hand_off, reached) = hand_off::find(self, scope);
        consumer.member.hand_off = hand_off;
        consumer.member.skips =
            failures::skips(self, &reached, consumer.member.client.value, scope.code);
        consumer.member.code = reached.iter().map(|body| (body.file.input, body.range())).collect();

        for body in &self.bodies {
            let names = OF_CONTEXT.iter().chain(&["sleep"]);
            let positions =
                names.flat_map(|name| body.file.positions(name, &body.range()).iter().take(16));
            for call in positions.filter_map(|index| Call::at(body.file, *index)) {
                scope.claim(call);
                if let Some(key) = call.name.strip_prefix("set").and_then(Key::of_consumer) {
                    let value = scope.setting(call.list);
                    consumer.set(key, call.name, value.get(), call.position(), scope.reader);
                } else {
                    sleep(call, *body, consumer.group, scope);
                }
            }
        }
    }
}

fn sleep<'a>(call: Call<'a>, body: Span<'a>, group: usize, scope: &mut Scope<'_, 'a, '_>) {
    let (file, at, index) = (call.list.file, call.position(), call.head().start);
    if failures::is_after_failure(call.head()) {
        return scope.reader.left_out(at, scope.reader.text.sleep_after_failure());
    }
    if call.head().is_conditional_for(body) {
        return scope.reader.left_out(at, scope.reader.text.conditional(call.name));
    }
    let unit =
        UNITS_MS.into_iter().find(|(name, _)| index > 0 && file.is_before(index - 1, &[name]));
    let times = scope
        .range(call.list)
        .zip(unit)
        .and_then(|((low, high), (_, ms))| low.checked_mul(ms).zip(high.checked_mul(ms)));
    match times {
        Some((low_ms, high_ms)) => {
            scope.reader.set(Owner::Group(group), Setting::Handles { low_ms, high_ms }, at)
        }
        None => scope
            .reader
            .missing(at, scope.reader.text.no_value(&format!("sleep({})", call.list.shown()))),
    }
}
