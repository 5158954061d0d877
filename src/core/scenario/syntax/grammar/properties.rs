//! Grammar of the properties of consumers and brokers.

use lockstep_sim::protocol::property::{Owner, Property, PropertyKind, Values};

use super::{Make, Section, form};
use crate::syntax::action::Action;
use crate::syntax::captures::{Capture, Captures, Value};
use crate::syntax::span::{Name, Spanned};

/// Declarations, which may also follow `at <time>`.
pub(super) const PROPERTIES: Section = Section {
    name: "properties",
    title: "Client IDs, allocation, broadcasting and idempotence",
    intro: "The first three statements configure 4.x consumers. After `at`, they apply to processes that start afterwards.",
    forms: &[
        form(
            "client-id of <consumer> is <word:client-id>",
            "The client ID, clientIP@instanceName. The broker cannot tell consumers with the same ID apart, and a broadcasting consumer finds its offset file by its ID.",
            "unique to each process; the consumer's name when broadcasting",
            "client-id of c1 is 10.0.0.7@app",
            Make::Action(property),
        ),
        form(
            "allocation of <consumer> is (average | circle)",
            "allocateMessageQueueStrategy. `average`: a contiguous range of queues for each member. `circle`: the queues are dealt out in turn. The consistent-hash, configured and machine-room strategies are not modelled.",
            "average",
            "allocation of c1 is circle",
            Make::Action(property),
        ),
        form(
            "message-model of <group> is (broadcasting | clustering)",
            "messageModel. In broadcasting mode, every consumer reads every queue without a lock and keeps its offsets in a local file. A failed concurrent call is not retried.",
            "clustering",
            "message-model of billing is broadcasting",
            Make::Action(property),
        ),
        form(
            "listener of <group> is idempotent",
            "The listener recognises a message that the consumer group has already processed. The repeat is delivered and acknowledged, but has no second effect and does not count as `handled`. This is application code, not a RocketMQ setting. It applies at once, also to gRPC consumers.",
            "every successful call has an effect",
            "listener of billing is idempotent",
            Make::Action(property),
        ),
        form(
            "on-interrupt of <group> is (continue | fail)",
            "What a running listener call of a 4.x consumer does when shutdown() interrupts its thread, which happens once `await-termination` has passed. `fail`: the call throws at once, as blocking code such as Thread.sleep() does, and makes no further attempt of `max-attempts`. This is application code, not a RocketMQ setting. It applies at once.",
            "continue",
            "on-interrupt of billing is fail",
            Make::Action(property),
        ),
    ],
};

/// Returns the action for the property that a statement sets, with the span of its owner's name.
fn property(c: &Captures) -> Option<Action> {
    let kind = *PropertyKind::ALL.iter().find(|kind| c.has(kind.descriptor().keyword))?;
    let descriptor = kind.descriptor();
    let owner = c.name(if descriptor.owner == Owner::Group { "group" } else { "consumer" })?;
    let number = match descriptor.values {
        Values::Choice(words) => words.iter().position(|word| c.has(word))? as i64,
        _ => c.number(descriptor.keyword).unwrap_or(0),
    };
    let word = c.text(descriptor.keyword).unwrap_or_default();
    let value = Property::new(kind, &owner.value, number, &word)?;
    Some(Action::SetProperty(Spanned { value, span: owner.span }))
}

/// Returns the options of a consumer group that are properties, each with the span of its keyword and
/// value.
pub(super) fn options(c: &Captures, group: &Name) -> Vec<Spanned<Property>> {
    let property = |[keyword, value]: &[Capture; 2]| {
        let Value::Number(number) = value.value else { return None };
        let kind = PropertyKind::ALL
            .iter()
            .find(|kind| kind.descriptor().is_option && kind.descriptor().keyword == value.name)?;

        let span = keyword.span.to(value.span);
        Some(Spanned { value: Property::new(*kind, &group.value, number, "")?, span })
    };
    c.list.array_windows().filter_map(property).collect()
}

pub(super) fn slave(c: &Captures) -> Option<Action> {
    let lag_ms = c.ms("duration").unwrap_or(0);
    Some(Action::AddSlave { name: c.name("new-broker")?, master: c.name("broker")?, lag_ms })
}
