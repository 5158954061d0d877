//! Finds the code that may send or consume, and that no reader has understood.

use super::clients::{Kind, of_type};
use super::outline::{File, Storage};
use super::site::{Form, Site};
use super::span::Span;
use super::{Scope, library, template};
use crate::report::excerpt;
use crate::words::Words;

/// Calls that change where or when a message arrives, or who gets it.
const ORDER_SETTERS: Words = Words(
    "setDelayTimeLevel setDelayTimeMs setDelayTimeSec setDeliverTimeMs setDeliveryTimestamp \
     setMessageGroup registerMessageListener setConsumeMode",
);

const ORDER_PROPERTIES: Words = Words(
    "delayTimeLevel delayTimeMs delayTimeSec deliverTimeMs messageModel messageQueueSelector",
);

/// Whether a span lies in a private method that nothing refers to.
pub(super) fn is_unused(span: Span<'_>) -> bool {
    let file = span.file;
    let Some(method) = file.method_around(span.start) else { return false };

    // A pasted method may have callers that were not pasted, and a framework calls an annotated one.
    let head = file.span(method.head.clone());
    head.has("private")
        && !file.imports.is_empty()
        && !head.tokens().iter().any(|token| token.is("@"))
        && file.positions(method.name, &(0..file.tokens.len())).len() == 1
        && !file.span(0..file.tokens.len()).has("getDeclaredMethod")
}

pub(super) fn report<'a>(file: &'a File<'a>, scope: &mut Scope<'_, 'a, '_>) {
    // Kotlin calls a setter by assigning to its property.
    for name in ORDER_PROPERTIES.iter().filter(|_| !file.is_support) {
        for index in file.positions(name, &(0..file.tokens.len())).iter().copied() {
            let is_declared = file
                .variable(name, index, false)
                .is_some_and(|one| one.storage != Storage::Undeclared);
            let is_attribute = file.is_before(index, &["(", ","]);
            if file.is_at(index + 1, &["="])
                && !is_declared
                && !is_attribute
                && file.method_around(index).is_some()
            {
                scope
                    .reader
                    .unread(file.span(index..index + 1).at(), scope.reader.text.unread_call(name));
            }
        }
    }

    for site in file.span(0..file.tokens.len()).sites() {
        if scope.reader.is_full() {
            return;
        }
        if site.call.is_some_and(|call| scope.is_claimed(call)) || !may_affect_order(site, scope) {
            continue;
        }

        let call = excerpt(&site.shown());
        if is_unused(site.head) {
            scope.reader.ignored(site.head.at(), scope.reader.text.never_called(&call));
        } else {
            scope.reader.unread(site.head.at(), scope.reader.text.unread_call(&call));
        }
    }
}

fn is_sender<'a>(expression: Span<'a>, scope: &Scope<'_, 'a, '_>) -> bool {
    scope.code.type_of(expression).is_some_and(|(name, file)| {
        let mut kinds =
            scope.code.type_names(name, file).into_iter().map(|name| of_type(name, file));
        kinds.any(|kind| matches!(kind, Some(Kind::Producer | Kind::Template | Kind::Bridge)))
    })
}

fn may_affect_order<'a>(site: Site<'a>, scope: &Scope<'_, 'a, '_>) -> bool {
    let code = scope.code;
    let is_support = site.head.file.is_support;
    let may_send =
        Words("send publish emit produce dispatch").any_in(&site.name.to_ascii_lowercase());
    if is_support && !may_send {
        return false;
    }
    if site.targets(code).iter().any(|method| method.body().is_some()) {
        return false;
    }
    if site.class(code).is_some()
        && (site.form == Form::Constructor || site.name.starts_with("set"))
    {
        return false;
    }

    let receiver = code.type_of(site.receiver).map(|(name, _)| name);
    let is_message_setter =
        receiver == Some("Message") && ["setTopic", "setTags"].contains(&site.name);
    if ORDER_SETTERS.has(site.name) || is_message_setter {
        return true;
    }

    if template::is_send(site.name) || Words("sendOneway sendAsync sendAndReceive").has(site.name) {
        // A channel of Spring Cloud Stream is read from its binding.
        let is_unknown = receiver.is_none() && !site.receiver.has("output");
        if is_sender(site.receiver, scope) || is_unknown && (!is_support || site.name != "send") {
            return true;
        }
    }

    // Code that was not read is given a client, or is told to send to one of the topics.
    let is_topic = |argument: Span<'a>| {
        let (text, _) = scope.evaluate(argument, |evaluator| evaluator.text(argument));
        let name = text.split(':').next().unwrap_or_default();
        scope.reader.system.topics.iter().any(|topic| Some(&*topic.name) == name.get())
    };
    let is_harmless = library::is_value_method(site.name)
        || ["this", "super"].contains(&site.name)
        || receiver.is_some_and(|name| Words("Kafka Rabbit Redis Jms Logger Assert").any_in(name));
    !is_harmless
        && site
            .arguments()
            .into_iter()
            .any(|one| is_sender(one, scope) || may_send && is_topic(one))
}
