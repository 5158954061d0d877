//! The changes in the released `would_keep` fields. Lockstep itself shows none of them: its remedies
//! are in `diagnose/fixes/table/`.

mod two_owners;

use lockstep_sim::base::ids::{BrokerId, GroupId, MessageGroupId, Ms, MsgId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::monitor::invariants::{Violation, ViolationKind};
use lockstep_sim::protocol::command::{Command, GroupSetting, Selector};
use lockstep_sim::protocol::message::Message;
use lockstep_sim::protocol::pop::{PopCommand, PopSetting};

use super::{first_begun, RootCause};
use crate::counterfactual::edit::{at_creation, instead, without, WITH_DEAD_LETTERS};
use crate::counterfactual::{Change, Counterfactual, Effect};
use crate::status::calls::succeeds_at;
use crate::status::{faults, Run};

/// Returns unverified counterfactuals that might have preserved the order.
pub(super) fn keeps(
    run: &Run<'_>,
    violation: &Violation,
    root_cause: &RootCause,
) -> Vec<Counterfactual> {
    let ViolationKind::Order { series, .. } = violation.broken else { return Vec::new() };
    let effect = Effect::OrderKept { series, group: violation.group };
    repairs(run, root_cause, series)
        .into_iter()
        .map(|change| Counterfactual { change, effect })
        .collect()
}

/// Returns the changes that remove a root cause.
fn repairs(run: &Run<'_>, root_cause: &RootCause, series: MessageGroupId) -> Vec<Change> {
    let names = &run.world.shared.names;
    let group_name = |group: GroupId| run.world.shared.group(group).name.clone();
    match *root_cause {
        RootCause::RoundRobin { .. } | RootCause::DifferentChoice { .. } => {
            let senders = senders(run, series);
            vec![instead(run, |c| match c {
                Command::CreateProducer { name, selector, .. } if senders.contains(&&**name) => {
                    *selector = Selector::MessageGroup;
                    true
                }
                _ => false,
            })]
        }
        RootCause::ManyInRequest { producer } => {
            let by = &names.producers[producer.index()];
            let single = |c: &mut Command| {
                let Command::Pop(PopCommand::SendTogether { producer, topic, thread, messages }) =
                    c
                else {
                    return false;
                };
                if producer != by {
                    return false;
                }
                let (producer, topic, messages) =
                    (producer.clone(), topic.clone(), messages.clone());
                *c = Command::Send { producer, topic, thread: *thread, messages, every_ms: 0 };
                true
            };
            vec![instead(run, single)]
        }
        RootCause::QueuesChanged { topic } => {
            let of = &names.topics[topic.index()].name;
            vec![without(run, |c| matches!(c, Command::UpdateTopic { name, .. } if name == of))]
        }
        RootCause::BrokersChanged { broker } => vec![always_there(run, broker)],
        RootCause::ConcurrentListener { group } | RootCause::SentBack { group } => {
            vec![orderly_listener(run, group)]
        }
        RootCause::ToRetryTopic { group, msg } => {
            vec![enough_repeats(run, group, msg), Some(Change::Release(WITH_DEAD_LETTERS))]
        }
        RootCause::UnorderedGroup { group } | RootCause::CameBack { group } => {
            let setting = GroupSetting::Pop(PopSetting::Orderly(true));
            vec![at_creation(run, group, setting)]
        }
        RootCause::Reset { group } => {
            let of = group_name(group);
            vec![without(run, |c| matches!(c, Command::ResetOffset { group, .. } if *group == of))]
        }
        RootCause::TakenOver { from, by } => vec![two_owners::apart(run, from, by).1],
        RootCause::Application { .. } => Vec::new(),
    }
    .into_iter()
    .flatten()
    .collect()
}

/// Returns a change that raises the retry limit enough for a message to succeed, or removes the
/// limit if its listener rules changed later. Returns `None` if it never succeeds: no limit is high
/// enough, and without one it blocks the queue.
fn enough_repeats(run: &Run<'_>, group: GroupId, msg: MsgId) -> Option<Change> {
    let of = run.world.shared.group(group);
    // The failure may come from another message in its batch.
    if of.batch_max > 1 {
        return None;
    }
    let limit = of.effective_max_reconsume_times(&run.world.shared.model);
    let attempt = succeeds_at(run, msg, group, u32::try_from(limit).ok()? + 1)?;
    let begun = run.facts.get(first_begun(run, msg, group)? as usize)?.at_ms;
    let later = |(at_ms, c): &(Ms, Command)| *at_ms > begun && matches!(c, Command::Handle(_));
    let repeats = match run.journal.iter().any(later) {
        true => -1,
        false => i32::try_from(attempt - 1).ok()?,
    };
    at_creation(run, group, GroupSetting::MaxReconsumeTimes(repeats))
}

/// Returns a change that makes a consumer group use `MessageListenerOrderly`.
fn orderly_listener(run: &Run<'_>, group: GroupId) -> Option<Change> {
    let of = &run.world.shared.group(group).name;
    instead(run, |c| match c {
        Command::CreateGroup { name, listener, .. } if name == of => {
            *listener = ListenerKind::Orderly;
            true
        }
        _ => false,
    })
}

/// Returns the names of the producers that sent messages of a message group.
fn senders<'a>(run: &Run<'a>, series: MessageGroupId) -> Vec<&'a str> {
    let shared = &run.world.shared;
    let mut found: Vec<&str> = Vec::new();
    let of = |m: &&Message| shared.names.order_of(m.series) == shared.names.order_of(series);
    for message in shared.messages.iter().filter(of) {
        let name = shared.names.producers[message.producer.index()].as_str();
        if !found.contains(&name) {
            found.push(name);
        }
    }
    found
}

/// Returns a change that removes a broker's stops and starts, or else its addition.
fn always_there(run: &Run<'_>, broker: BrokerId) -> Option<Change> {
    let stops = without(run, |c| match c {
        Command::StartBroker { broker: of } => faults::is_of_broker(run, of, broker),
        _ => faults::stopped(run.world, c) == Some(broker),
    });
    let of = &run.world.shared.names.brokers[broker.index()];
    stops.or_else(|| without(run, |c| matches!(c, Command::AddBroker { name } if name == of)))
}
