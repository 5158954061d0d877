//! The sends through `RocketMQTemplate` and the 5.x starter's `RocketMQClientTemplate`.

use super::producers::{begin, claim_payload, delay, is_awaited};
use super::span::{Chain, Span};
use super::{Scope, selector};
use crate::system::{Api, Delay, Known, Routing, Send, Tag};

/// The positions of a method's arguments after the destination and the payload.
#[derive(Clone, Copy, Default)]
struct Signature {
    is_grpc: bool,
    is_async: bool,
    key: Option<usize>,
    /// The position of a delay, with its unit in ms; a delay level has none.
    delay: Option<(usize, Option<i64>)>,
}

fn signature(name: &str) -> Option<Signature> {
    let classic = Signature {
        is_async: name.starts_with("async") || name.starts_with("sendOneWay"),
        ..Signature::default()
    };
    let grpc = Signature { is_grpc: true, ..classic };
    let level = |position| Some((position, None));
    Some(match name {
        "send"
        | "convertAndSend"
        | "sendOneWay"
        | "sendMessageInTransaction"
        | "syncSendDeliverTimeMills" => classic,
        "syncSend" => Signature { delay: level(3), ..classic },
        "asyncSend" => Signature { delay: level(4), ..classic },
        "sendOneWayOrderly" => Signature { key: Some(2), ..classic },
        "syncSendOrderly" => Signature { key: Some(2), delay: level(4), ..classic },
        "asyncSendOrderly" => Signature { key: Some(2), delay: level(5), ..classic },
        "syncSendDelayTimeSeconds" => Signature { delay: Some((2, Some(1_000))), ..classic },
        "syncSendDelayTimeMills" => Signature { delay: Some((2, Some(1))), ..classic },
        "syncSendNormalMessage" | "asyncSendNormalMessage" | "sendTransactionMessage" => grpc,
        "syncSendFifoMessage" | "asyncSendFifoMessage" => Signature { key: Some(2), ..grpc },
        "syncSendDelayMessage" | "asyncSendDelayMessage" => {
            Signature { delay: Some((2, Some(1))), ..grpc }
        }
        _ => return None,
    })
}

pub(super) fn is_send(name: &str) -> bool {
    signature(name).is_some()
}

/// Tells the overloads of `sendAndReceive` apart by their arguments.
fn request<'a>(name: &str, arguments: &[Span<'a>], scope: &Scope<'_, 'a, '_>) -> Option<Signature> {
    let reply = arguments.get(2).filter(|_| name == "sendAndReceive")?;
    let has_type = |one: &Span<'a>, part: &str| {
        scope.code.types_of(*one).is_some_and(|names| names.iter().any(|name| name.contains(part)))
    };
    let is_async = has_type(reply, "Callback");
    (is_async || reply.has_any(&["class", "getType"])).then_some(())?;
    let has_key = match arguments.get(3) {
        Some(fourth) if scope.range(*fourth).is_none() => {
            (scope.is_constant(*fourth) || has_type(fourth, "String")).then_some(true)?
        }
        _ => false,
    };
    Some(Signature {
        is_grpc: false,
        is_async,
        key: has_key.then_some(3),
        delay: Some((4 + usize::from(has_key), None)),
    })
}

/// Reads a call on a template.
pub(super) fn call<'a>(chain: &Chain<'a>, index: usize, scope: &mut Scope<'_, 'a, '_>) {
    let (call, at) = (chain.calls[index], chain.calls[index].position());
    let mut arguments = call.arguments();
    if is_send(call.name) && arguments.len() < 2 {
        scope.claim(call);
        return scope.reader.unread(at, scope.reader.text.unread_call(call.name));
    }
    if !call.name.to_ascii_lowercase().contains("send") || arguments.len() < 2 {
        return scope.skip(call);
    }
    scope.claim(call);
    let mut send = begin(chain, index, Api::Starter, scope);
    send.is_transaction = call.name.contains("Transaction");
    // Before 2.1.0, a transactional send starts with its producer group.
    if send.is_transaction && arguments.len() == 4 {
        arguments.remove(0);
    }
    match signature(call.name).or_else(|| request(call.name, &arguments, scope)) {
        Some(signature) => {
            let is_v5 = scope
                .code
                .types_of(chain.receiver(index))
                .is_some_and(|names| names.contains(&"RocketMQClientTemplate"));
            send.is_grpc = signature.is_grpc || is_v5;
            if signature.is_async && !is_awaited(chain, index) {
                send.is_async = Known::read(true, at);
            }
            if let Some(key) = signature.key.and_then(|position| arguments.get(position)) {
                match scope
                    .template_selectors
                    .get(call.list.file.module)
                    // A library module may configure the template of the others.
                    .or(scope
                        .template_selectors
                        .values()
                        .find(|one| !scope.spring.has(one.file.module, "rocketmq.name-server")))
                    .copied()
                    .filter(|_| !send.is_grpc)
                {
                    Some(own) => selector::by_selector(&mut send, own, *key, at, scope),
                    None => {
                        let routing =
                            if send.is_grpc { Routing::MessageGroup } else { Routing::Hash };
                        selector::by_key(&mut send, routing, *key, at, scope);
                    }
                }
            }
            send.delay = signature
                .delay
                .and_then(|(position, unit_ms)| delay(*arguments.get(position)?, unit_ms, scope));
            if call.name == "syncSendDeliverTimeMills" {
                send.delay = Some(Delay::Unknown);
                scope.reader.left_out(at, scope.reader.text.by_hand(call.name));
            }
        }
        None => {
            scope.reader.missing(at, scope.reader.text.unknown_send(call.name));
            (send.routing.is_certain, send.is_async.is_certain) = (false, false);
        }
    }
    add(arguments[0], send, scope);
    claim_payload(arguments[1], scope);
}

/// Adds a send to a destination such as `topic:tag`.
fn add<'a>(destination: Span<'a>, mut send: Send, scope: &mut Scope<'_, 'a, '_>) {
    let (text, Some(at)) = (scope.text(destination), send.at) else { return };
    let mut parts = text.split(':');
    let topic = parts.next().unwrap_or_default();
    send.tag = match parts.next() {
        Some(tag) => tag.get().map_or(Tag::Unknown, |tag| scope.reader.tag(tag, at)),
        None if topic.get().is_some() => Tag::None,
        None => Tag::Unknown,
    };
    scope.reader.send(topic.name(), send, at);
}
