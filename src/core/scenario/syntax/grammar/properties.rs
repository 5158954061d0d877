//! Grammar of the properties of consumers.

use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::property::{Property, Strategy};

use super::{form, Make, Section};
use crate::syntax::action::Action;
use crate::syntax::captures::Captures;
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
            Make::Action(client_id),
        ),
        form(
            "allocation of <consumer> is (average | circle)",
            "allocateMessageQueueStrategy. `average`: a contiguous range of queues for each member. `circle`: the queues are dealt out in turn. The consistent-hash, configured and machine-room strategies are not modelled.",
            "average",
            "allocation of c1 is circle",
            Make::Action(strategy),
        ),
        form(
            "message-model of <group> is (broadcasting | clustering)",
            "messageModel. In broadcasting mode, every consumer reads every queue without a lock and keeps its offsets in a local file. A failed concurrent call is not retried.",
            "clustering",
            "message-model of billing is broadcasting",
            Make::Action(message_model),
        ),
        form(
            "listener of <group> is idempotent",
            "The listener recognises a message that the consumer group has already processed. The repeat is delivered and acknowledged, but has no second effect and does not count as `handled`. This is application code, not a RocketMQ setting. It applies at once, also to gRPC consumers.",
            "every successful call has an effect",
            "listener of billing is idempotent",
            Make::Action(idempotent),
        ),
    ],
};

/// Returns the action for a property, with the span of its owner's name.
fn set(owner: &Name, property: &Property) -> Option<Action> {
    let Command::SetConstant { name, value } = property.command() else { return None };
    let span = owner.span;
    Some(Action::Set { constant: Spanned { value: name, span }, value: Spanned { value, span } })
}

fn client_id(c: &Captures) -> Option<Action> {
    let owner = c.name("consumer")?;
    set(&owner, &Property::ClientId { consumer: owner.value.clone(), id: c.text("client-id")? })
}

fn strategy(c: &Captures) -> Option<Action> {
    let owner = c.name("consumer")?;
    let strategy = if c.has("circle") { Strategy::Circle } else { Strategy::Average };
    set(&owner, &Property::Strategy { consumer: owner.value.clone(), strategy })
}

fn message_model(c: &Captures) -> Option<Action> {
    let owner = c.name("group")?;
    let broadcasting = c.has("broadcasting");
    set(&owner, &Property::MessageModel { group: owner.value.clone(), broadcasting })
}

fn idempotent(c: &Captures) -> Option<Action> {
    let owner = c.name("group")?;
    set(&owner, &Property::Idempotent { group: owner.value.clone() })
}
