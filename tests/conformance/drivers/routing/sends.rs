//! Queue selection and back-off, observed in the sends of a running producer.

use lockstep_sim::protocol::command::Selector;
use lockstep_sim::protocol::fact::{RequestKind, SendFailure};
use lockstep_sim::protocol::pop::{PopCommand, PopFact};
use lockstep_sim::protocol::pop_packet::GrpcCode;
use lockstep_sim::rules::message_type::TopicType;
use lockstep_sim::rules::routing::{SELECTOR_THREW, java_hash, modulo};

use super::per_count;
use crate::suite::support::answer::{Answer, Outcome};
use crate::suite::support::case::{Case, Trouble};
use crate::suite::support::sender::{PROXY, Sender, Sent};

/// Sends one message of each message group through the proxy.
fn through_proxy(groups: &[&str], n: u16) -> Result<Sent, Trouble> {
    let mut sender = Sender::grpc(TopicType::Fifo, n);
    groups.iter().for_each(|group| sender.send(Some(group)));
    sender.run()
}

/// The queue in which the proxy stores a message group, for several queue counts.
pub(super) fn proxy_stored(case: &Case) -> Outcome {
    let group = case.text("group")?;
    case.must_be("java_hash", java_hash(group))?;
    per_count(case, |n| Ok(through_proxy(&[group], n)?.queues().first().copied().into()))
}

/// The queues in which the proxy stores message groups. The client's own choice may differ.
pub(super) fn proxy_selects(case: &Case) -> Outcome {
    let groups = if case.has("groups") { case.texts("groups")? } else { vec![case.text("group")?] };
    let sent = through_proxy(&groups, case.number("n")?)?;
    case.must_be("client_queue_id", sent.candidates().first().copied())?;
    let queues = sent.queues();
    let different = (1..queues.len()).all(|index| !queues[..index].contains(&queues[index]));
    Ok(Answer::new()
        .with("queue", queues.first().copied())
        .with("different", different)
        .with("queues", queues))
}

/// The routing of repeated requests that each hold several messages of one message group.
pub(super) fn several_messages(case: &Case) -> Outcome {
    const QUEUES: u16 = 4;
    let (count, group): (u32, _) = (case.number("messages")?, case.text("group")?);
    let mut sender = Sender::grpc(TopicType::Fifo, QUEUES);
    (0..QUEUES).for_each(|_| sender.request(Some(group), count, |_| {}));
    let mut queues = sender.run()?.queues();
    queues.dedup();
    let consecutive = queues.windows(2).all(|pair| pair[1] == (pair[0] + 1) % QUEUES);
    let routing = match queues.len() {
        1 => "by group".to_owned(),
        len if len == usize::from(QUEUES) && consecutive => "round-robin, group ignored".to_owned(),
        _ => format!("queues {queues:?}"),
    };
    Ok(Answer::new().with("routing", routing))
}

/// The proxy's round robin over four messages without a message group.
pub(super) fn select_one(case: &Case) -> Outcome {
    let mut sender = Sender::grpc(TopicType::Normal, case.number("n")?);
    (0..4).for_each(|_| sender.send(None));
    match sender.run()?.queues()[..] {
        [first, second, _, fourth] if second != first => {
            Ok(Answer::new().with("fourth_equals_first", fourth == first))
        }
        ref queues => Err(Trouble::Wrong(format!("no round robin: {queues:?}"))),
    }
}

/// A selector that takes an id modulo the queue count.
pub(super) fn plain_modulo(case: &Case) -> Outcome {
    let n: u16 = case.number("n")?;
    let mut answer = Answer::new();
    let mut indexes = Vec::new();
    for id in case.ints("ids")? {
        let mut sender = Sender::new(TopicType::Normal, n, Selector::Modulo);
        sender.send(Some(&id.to_string()));
        let sent = sender.run()?;
        if sent.failure()? == Some(SendFailure::SelectorThrew) {
            // A run does not record the rejected index.
            indexes.push(modulo(id, n.into()));
            answer = answer.containing("error", SELECTOR_THREW);
        }
        indexes.extend(sent.queues().into_iter().map(i64::from));
    }
    Ok(answer.with("indexes", indexes))
}

/// The waits between the attempts of a send that the proxy keeps rejecting.
pub(super) fn throttled(case: &Case) -> Outcome {
    let code = match case.flag_or("throttled", false)? {
        true => GrpcCode::TooManyRequests,
        false => GrpcCode::InternalServerError,
    };
    let mut sender = Sender::grpc(TopicType::Normal, 1);
    sender.model().grpc_producer_max_attempts = case.int("maxAttempts")?;
    let (proxy, request) = (PROXY.to_owned(), RequestKind::Send);
    sender.plan.pop(0, PopCommand::FailRequests { proxy, request, code: Some(code) });
    sender.send(None);
    let attempts = sender.run()?.0.when(|fact| matches!(fact, PopFact::EndpointChosen { .. }));
    let waits: Vec<i64> = attempts.windows(2).map(|pair| pair[1] - pair[0]).collect();
    Ok(Answer::new().with("ms", waits))
}
