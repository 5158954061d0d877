//! The code behind Spring Cloud Stream's bindings.

use std::collections::BTreeMap;

use super::code::In;
use super::key_origin::Tracer;
use super::listener::Listener;
use super::outline::File;
use super::producers::{delay, read_context, tag};
use super::span::{Call, Span};
use super::{Scope, selector};
use crate::client_settings::Consumer;
use crate::key::Stability;
use crate::reader::{Name, relaxed};
use crate::spring::{Bindings, Declarations};
use crate::system::{Api, Client, Filter, Known, Member, Routing, Send, Tag};

/// Finds the bindings that the code of each module declares.
pub(super) fn declarations<'a>(
    files: &'a [File<'a>],
    scope: &mut Scope<'_, 'a, '_>,
) -> BTreeMap<&'a str, Declarations> {
    let mut modules: BTreeMap<&str, Declarations> = BTreeMap::new();
    for file in files.iter().filter(|file| !file.is_support) {
        let (own, whole) =
            (modules.entry(file.module).or_default(), file.span(0..file.tokens.len()));
        own.is_complete |= !file.package.is_empty() && !file.module.is_empty();
        own.has_partition_header |= whole.has("PARTITION_HEADER");
        own.has_delay_header |= whole.has("PROPERTY_DELAY_TIME_LEVEL");
        for (interfaces, name, is_input) in
            [(["Sink", "Processor"], "input", true), (["Source", "Processor"], "output", false)]
        {
            own.names.extend(
                (whole.has("EnableBinding") && whole.has_any(&interfaces))
                    .then(|| (name.to_owned(), is_input)),
            );
        }
        for method in file.methods.iter().map(|item| In { file, item }) {
            for (annotation, is_input) in [("Input", true), ("Output", false)] {
                let Some(call) = method.head().annotation(annotation) else { continue };
                let name = call
                    .attributes()
                    .next()
                    .map_or(Some(relaxed(method.item.name)), |(_, value)| {
                        binding_name(value, scope)
                    });
                own.is_uncertain |= name.is_none();
                own.names.extend(name.map(|name| (name, is_input)));
            }
        }
    }
    modules
}

/// Reads a call on a `StreamBridge`.
pub(super) fn send<'a>(call: Call<'a>, bindings: &mut Bindings<'_>, scope: &mut Scope<'_, 'a, '_>) {
    let (at, module) = (call.position(), call.list.file.module);
    let ("send", [name, .., message]) = (call.name, &call.arguments()[..]) else {
        return scope.skip(call);
    };
    scope.claim(call);
    let name = scope.text(*name);
    if name.get().is_some_and(|name| bindings.foreign.contains(&relaxed(name))) {
        return scope.skip(call);
    }
    let is_named = |own: &str| name.get().is_some_and(|name| relaxed(name) == own);
    let named = bindings.outputs.iter_mut().filter(|output| is_named(&output.name));
    let (topic, mut send) = match named.min_by_key(|output| output.module != module) {
        Some(output) => {
            output.value.is_called = true;
            (output.value.topic.clone(), Send { at: Some(at), ..output.value.send.clone() })
        }
        // The binding's configuration may be missing, so its name need not be the topic's.
        None => {
            scope.reader.missing(at, scope.reader.text.no_binding());
            let (routing, is_async) =
                (Known::assumed(Routing::RoundRobin, Some(at)), Known::assumed(false, Some(at)));
            (
                name.name(),
                Send { routing, is_async, tag: Tag::Unknown, ..Send::new(Api::Stream, at) },
            )
        }
    };
    read_context(&mut send, call.head(), scope);
    let calls = scope.code.follow(*message).chain().map(|chain| chain.calls).unwrap_or_default();
    if calls.iter().any(|call| call.name == "withPayload") {
        send.delay = None;
    }
    for header in calls {
        let ("setHeader", [key, value]) = (header.name, &header.arguments()[..]) else { continue };
        scope.claim(header);
        let is =
            |names: [&str; 2]| key.tokens().last().is_some_and(|last| names.contains(&last.text));
        if is(["PROPERTY_TAGS", "TAGS"]) {
            send.tag = tag(*value, scope);
        } else if is(["PROPERTY_DELAY_TIME_LEVEL", "DELAY"]) {
            send.delay = delay(*value, None, scope);
            if send.is_async.certain() != Some(false) {
                scope.reader.left_out(header.position(), scope.reader.text.delay_needs_sync());
            }
        } else if is_partition_key(*key, &send, scope) {
            selector::by_key(&mut send, Routing::Hash, *value, header.position(), scope);
            scope.reader.skip(&format!("setHeader({})", key.shown()), header.position());
        } else {
            scope.reader.skip(&format!("setHeader({})", key.shown()), header.position());
        }
    }
    scope.reader.send(topic, send, at);
}

/// Whether a header is the one that the binding's partition key expression names.
fn is_partition_key<'a>(header: Span<'a>, send: &Send, scope: &Scope<'_, 'a, '_>) -> bool {
    let (name, _) = scope.evaluate(header, |evaluator| evaluator.text(header));
    send.routing.certain() == Some(Routing::Hash)
        && name.get().is_some_and(|name| send.key.names.contains(&relaxed(name)))
}

/// Reports a header that sets a delay or an unstable key, unless a send has read it.
pub(super) fn unread_header<'a>(
    call: Call<'a>,
    bindings: &Bindings<'_>,
    scope: &mut Scope<'_, 'a, '_>,
) {
    if let ("setHeader" | "put", [name, value]) = (call.name, &call.arguments()[..]) {
        let is_key = bindings
            .outputs
            .iter()
            .any(|output| is_partition_key(*name, &output.value.send, scope));
        if is_key && !scope.is_claimed(call) && Tracer::new(scope).key(*value) != Stability::Stable
        {
            scope.reader.unread(call.position(), scope.reader.text.unread_call(call.name));
        }
    }

    if call.name == "setHeader" && call.list.has("PROPERTY_DELAY_TIME_LEVEL") && scope.claim(call) {
        scope
            .reader
            .left_out(call.position(), scope.reader.text.by_hand("PROPERTY_DELAY_TIME_LEVEL"));
    }
}

/// Adds the consumer of a `@StreamListener` whose binding was not read as an input.
fn unbound<'a>(
    name: &str,
    listener: &Listener<'a>,
    bindings: &Bindings<'_>,
    scope: &mut Scope<'_, 'a, '_>,
) {
    let Some(at) = listener.bodies.first().map(|body| body.at()) else { return };
    scope.reader.missing(at, scope.reader.text.no_input_binding());
    let Some(group) = scope.reader.group(Name::unknown_at(at), at) else { return };
    let mut consumer =
        Consumer { group, member: Member::new(Known::read(Client::Classic, at), Api::Stream) };
    consumer.member.retry_limit.is_certain = false;
    let output = bindings.outputs.iter().find(|output| output.name == name);
    let topic = output.map_or(Name::unknown_at(at), |output| output.value.topic.clone());
    scope.reader.subscribe(group, &mut consumer.member, topic, Filter::Unknown, at);
    listener.read(&mut consumer, scope);
    scope.reader.join(group, consumer.member, at);
}

/// Reads the function or the `@StreamListener` of each input binding.
pub(super) fn listeners<'a>(
    files: &'a [File<'a>],
    bindings: &mut Bindings<'_>,
    scope: &mut Scope<'_, 'a, '_>,
) {
    // The code for each module and relaxed binding name.
    let mut found: Vec<(&str, String, Listener<'a>)> = Vec::new();
    for method in
        files.iter().flat_map(|file| file.methods.iter().map(move |item| In { file, item }))
    {
        let Some(body) = method.body() else { continue };
        if method.parameters().has("ErrorMessage") {
            continue;
        }
        if let Some(annotation) = method.head().annotation("StreamListener") {
            let name = annotation.attributes().find(|(name, _)| ["value", "target"].contains(name));
            let name = name.and_then(|(_, value)| binding_name(value, scope));
            let bodies = vec![method.file.span(method.item.head.start..body.end)];
            let (name, listener) =
                (name.unwrap_or_default(), Listener { bodies, ..Listener::default() });
            if bindings.inputs.iter().any(|input| input.name == name) {
                found.push((method.file.module, name, listener));
            } else if !method.file.is_support && !bindings.foreign.contains(&name) {
                unbound(&name, &listener, bindings, scope);
            }
        } else if method.head().has("Bean") && method.head().has_any(&["Consumer", "Function"]) {
            let listener = method.results().last().map(|result| Listener::of(result, scope.code));
            found.extend(
                listener.map(|listener| {
                    (method.file.module, relaxed(method.item.name) + "in0", listener)
                }),
            );
        }
    }
    for input in &mut bindings.inputs {
        let named = found.iter().filter(|(module, name, _)| {
            *name == input.name
                && (*module == input.module || module.is_empty() || input.module.is_empty())
        });
        let listeners: Vec<_> = named.map(|(.., listener)| listener).collect();
        if listeners.iter().all(|listener| !listener.bodies.is_empty()) {
            let bodies = listeners.iter().flat_map(|listener| &listener.bodies).copied().collect();
            Listener { bodies, ..Listener::default() }.read(&mut input.value, scope);
        }
    }
}

fn binding_name<'a>(value: Span<'a>, scope: &mut Scope<'_, 'a, '_>) -> Option<String> {
    let is_built_in =
        value.has_any(&["Sink", "Processor"]) && value.has("INPUT") && !scope.is_constant(value);
    if is_built_in {
        return Some("input".into());
    }
    scope.text(value).get().map(relaxed)
}
