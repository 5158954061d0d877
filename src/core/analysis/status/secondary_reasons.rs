//! Secondary reasons: conditions that affect a subject in addition to its main reason.

use lockstep_sim::base::ids::{ClientId, GroupId, MsgId};
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::pop_packet::Act;

use super::{
    Constant, Core, Headline, Reason, Rule, Run, calls, classic, grpc, message, ownership,
    rule_selection,
};

/// An additional reason, with its rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SecondaryReason {
    /// The message concerned: the waiting message or the one blocking it.
    pub msg: MsgId,
    /// The reason.
    pub reason: Reason,
    /// The rule behind it.
    pub rule: Rule,
    /// The constants of that rule.
    pub constants: Vec<Constant>,
}

/// Returns the secondary reasons for a subject.
pub(crate) fn of(run: &Run<'_>, headline: &Headline, core: Core) -> Vec<SecondaryReason> {
    let Some((msg, Some(group))) = core else { return Vec::new() };
    let reason = headline.reason().unwrap_or_else(|| message::reason(run, msg, Some(group)));
    if reason.is_over() {
        return Vec::new();
    }
    let head = match reason {
        Reason::Behind { head, .. } => head,
        _ => msg,
    };
    let of_head = match head == msg {
        true => reason,
        false => message::reason(run, head, Some(group)),
    };
    let mut found: Vec<(MsgId, Reason)> = Vec::new();
    found.extend(reset_over(run, group, (msg, &reason)).map(|reason| (msg, reason)));
    if let Reason::Acting { client, act, .. } = of_head {
        found.extend(in_the_way(run, group, (head, client, act)).map(|reason| (head, reason)));
    }
    if let Reason::ThreadWaits { client, thread } = of_head {
        let client = run.world.clients.get(client.index()).and_then(Process::classic);
        let unanswered = client.and_then(|c| classic::unanswered(run.world, c, thread));
        found.extend(unanswered.map(|reason| (head, reason)));
    }
    // A lock or thread state has no reason of its own, so add that of its message.
    if headline.reason().is_none() && reason.is_result_discarded() {
        found.push((msg, reason));
    }
    let void = calls::void(run, group, head).into_iter();
    let reported =
        |void: &Reason| of_head.is_result_discarded() && void.client() == of_head.client();
    found.extend(void.filter(|void| !reported(void)).map(|reason| (head, reason)));
    let reported = found.into_iter().map(|(msg, reason)| {
        let rule = rule_selection::rule_of(run, &reason, Some(group));
        let constants = rule.constants(run, Some(group), None);
        SecondaryReason { msg, reason, rule, constants }
    });
    reported.collect()
}

/// Returns the reason if an offset reset is pending on the queue of a message.
fn reset_over(run: &Run<'_>, group: GroupId, (msg, reason): (MsgId, &Reason)) -> Option<Reason> {
    if let Reason::ResetPending { .. } = reason {
        return None;
    }
    let (queue, at) = message::lies_at(run, msg, group)?;
    let broker = run.world.brokers.get(queue.broker.index())?;
    let offset = *broker.pending_resets.get(&(group, queue))?;
    let holder = ownership::holding(run.world, group, (msg, queue, at));
    let drops = holder.and_then(Process::classic).map(|client| client.id);
    Some(Reason::ResetPending { offset, drops })
}

/// Returns why a consumer's repeated request about a message cannot be served.
fn in_the_way(
    run: &Run<'_>,
    group: GroupId,
    (msg, client, act): (MsgId, ClientId, Act),
) -> Option<Reason> {
    let (queue, offset) = message::lies_at(run, msg, group)?;
    let broker = run.world.brokers.get(queue.broker.index())?;
    let client = run.world.clients.get(client.index()).and_then(Process::grpc)?;
    if let Some(reason) = grpc::unreachable(run.world, client, queue.broker) {
        return Some(reason);
    }
    if !broker.up {
        return Some(Reason::BrokerDown { broker: queue.broker, due_ms: None });
    }
    // To dead-letter a message, the broker must still find it at its offset.
    let gone = offset < broker.store.range(queue).0;
    (act == Act::Dead && gone).then_some(Reason::Deleted)
}
