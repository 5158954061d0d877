//! Measures messages that one broadcasting consumer misses, whatever the others receive.

use lockstep_sim::base::ids::{ClientId, GroupId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::nodes::consumer::classic::Client;
use lockstep_sim::protocol::fact::Fact;

use super::{Detail, History, Observer, Occurrence, SymptomKind};
use crate::explain::ownership;

/// Returns the occurrence if a consumer dropped the message after a failure, or restarted past it.
pub(super) fn missed(
    observer: &Observer<'_>,
    history: &History,
    group: GroupId,
) -> Option<Occurrence> {
    if !observer.run.world.shared.names.group_broadcasts(group) {
        return None;
    }
    let (kind, client, evidence) = dropped(observer, history, group)
        .map(|(client, facts)| (SymptomKind::Lost, client, facts))
        .or_else(|| {
            let (client, facts) = skipped(observer, history, group)?;
            Some((SymptomKind::NeverDelivered, client, facts))
        })?;
    Some(Occurrence {
        kind,
        group: Some(group),
        msg: history.msg,
        from_ms: observer.at_ms(evidence[0]),
        until_ms: observer.at_ms(evidence[1]),
        is_ongoing: false,
        evidence: evidence.into(),
        detail: Detail::Missed { client },
    })
}

/// Returns the consumer whose concurrent call failed, with the start and the end of the call.
fn dropped(
    observer: &Observer<'_>,
    history: &History,
    group: GroupId,
) -> Option<(ClientId, [u32; 2])> {
    history.find(|fact| matches!(*fact, Fact::SentNowhere { group: of, .. } if of == group))?;
    let drops =
        |c: &Client| c.group == group && c.broadcasts() && c.listener == ListenerKind::Concurrent;
    let mut failed = history.calls.iter().filter(|call| !call.succeeded);
    failed.find_map(|call| {
        observer.process(call.client).classic().filter(|client| drops(client))?;
        Some((call.client, [call.start, call.end?]))
    })
}

/// Returns a restarted consumer that has read past the message although none of its processes
/// received it, with the facts of the message's storing and of the restart.
fn skipped(
    observer: &Observer<'_>,
    history: &History,
    group: GroupId,
) -> Option<(ClientId, [u32; 2])> {
    let world = observer.run.world;
    let name = |client: ClientId| &world.shared.names.clients[client.index()];
    let (stored, queue, offset) = history.facts.iter().find_map(|(index, fact)| match *fact {
        Fact::MessageStored { queue, offset, .. } => Some((*index, queue, i64::from(offset))),
        _ => None,
    })?;
    let started = |(index, fact): (u32, Fact)| match fact {
        Fact::ConsumerStarted { client } if observer.group_of(client) == group => {
            Some((index, client))
        }
        _ => None,
    };
    let (restart, client) =
        observer.incidents(stored, u32::MAX).filter_map(started).find(|(_, client)| {
            let entry =
                observer.process(*client).classic().and_then(|own| own.process_queue(queue));
            entry.is_some_and(|entry| entry.next_offset > offset && !entry.contains(offset))
                && history.calls.iter().all(|call| name(call.client) != name(*client))
                && observer
                    .incidents(0, stored)
                    .filter_map(started)
                    .any(|(_, c)| name(c) == name(*client))
        })?;
    ownership::wants(world, group, queue, history.msg).then_some((client, [stored, restart]))
}
