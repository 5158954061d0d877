//! Explains invariant violations: the messages involved, the root cause, and the causal chain of
//! each message.

mod report;
mod root_cause;
pub(crate) mod storage_order;

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, MsgId, Party};
use lockstep_sim::monitor::invariants::{Violation, ViolationKind, second_call};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopFact;
pub use report::{ViolationReport, violation_report};
use root_cause::find_root_cause;

use crate::index::Category;
pub use crate::problem::RootCause;
use crate::status::causes::Chain;
use crate::status::{CausalFact, Rule, Run};

/// An explained violation of message group order or of single queue ownership.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ViolationExplanation {
    /// The violation.
    pub violation: Violation,
    /// The message that should have finished first; `None` for two owners.
    pub earlier: Option<MsgId>,
    /// The message that was started too early.
    pub later: MsgId,
    /// The root cause.
    pub root_cause: RootCause,
    /// Index of the fact at which the root cause took effect.
    pub step: u32,
    /// The rule involved.
    pub rule: Rule,
    /// Causal chain of the earlier message being unfinished, newest first.
    pub earlier_causes: Vec<CausalFact>,
    /// Causal chain of the later message being started, newest first.
    pub later_causes: Vec<CausalFact>,
}

/// Explains a violation of a run. Returns `None` if the facts show no root cause.
pub fn explain(run: &Run<'_>, violation: &Violation) -> Option<ViolationExplanation> {
    let group = violation.group;
    match violation.broken {
        ViolationKind::Order { earlier, later, .. } => {
            let (root_cause, step) = find_root_cause(run, violation, group, earlier, later)?;
            Some(explanation(run, violation, Some(earlier), later, root_cause, step))
        }
        ViolationKind::TwoOwners { queue, first, second } => {
            let (call, msg) = second_call(run.facts, violation)?;
            let started = started(run, violation).unwrap_or(call);
            let added = added(run, second, queue, started);
            let root_cause = RootCause::TakenOver { from: first, by: second };
            Some(explanation(run, violation, None, msg, root_cause, added.unwrap_or(started)))
        }
    }
}

/// Returns the root cause that [`explain`] reports, without building the causal chains.
pub(crate) fn root_cause_of(run: &Run<'_>, violation: &Violation) -> Option<RootCause> {
    match violation.broken {
        ViolationKind::Order { earlier, later, .. } => {
            find_root_cause(run, violation, violation.group, earlier, later).map(|(cause, _)| cause)
        }
        ViolationKind::TwoOwners { first, second, .. } => second_call(run.facts, violation)
            .map(|_| RootCause::TakenOver { from: first, by: second }),
    }
}

fn explanation(
    run: &Run<'_>,
    violation: &Violation,
    earlier: Option<MsgId>,
    later: MsgId,
    root_cause: RootCause,
    step: u32,
) -> ViolationExplanation {
    let group = violation.group;
    let end = until(run, violation);
    let before = Run { facts: &run.facts[..end], ..*run };
    // Ignore what happened to the message after its premature start.
    let too_early = started(run, violation).map_or(end, |begun| begun as usize + 1);
    let begun = Run { facts: &run.facts[..too_early], ..*run };
    let mut later_chain = chain(&begun, later, group, step);
    // For a call started before a hang, the overlap begins when the consumer resumes.
    let joins = started(run, violation).filter(|fact| later_chain.iter().all(|c| c.fact != *fact));
    later_chain.extend(joins.map(|fact| CausalFact { fact, command: None }));
    ViolationExplanation {
        violation: *violation,
        earlier,
        later,
        root_cause,
        step,
        rule: root_cause.rule(),
        earlier_causes: earlier.map(|msg| chain(&before, msg, group, step)).unwrap_or_default(),
        later_causes: with_root(&before, later_chain, &root_cause),
    }
}

/// Returns the number of facts up to the end of the violation's event.
fn until(run: &Run<'_>, violation: &Violation) -> usize {
    run.facts.partition_point(|r| r.event <= violation.event)
}

/// Returns the fact in which a consumer group first started a message.
fn first_begun(run: &Run<'_>, msg: MsgId, group: GroupId) -> Option<u32> {
    let mine = |c: ClientId| run.world.clients.get(c.index()).is_some_and(|p| p.group() == group);
    let list = run.fact_index.message(msg, run.facts.len());
    list.into_iter().find(|i| {
        let record = run.facts.get(*i as usize);
        record
            .is_some_and(|r| matches!(r.fact, Fact::HandlingStarted { client, .. } if mine(client)))
    })
}

/// Returns the fact that started the later message too early. It precedes the violation if that was
/// detected only when the earlier message started. For two owners it may instead be the second
/// owner's resume from a hang.
fn started(run: &Run<'_>, violation: &Violation) -> Option<u32> {
    let from = run.facts.partition_point(|r| r.event < violation.event);
    let in_event = |of: Option<MsgId>| {
        let mut event = run.facts[from..until(run, violation)].iter();
        let found = event.position(|r| match r.fact {
            Fact::HandlingStarted { msg, .. } => of.is_none_or(|of| of == msg),
            _ => false,
        });
        found.map(|place| (from + place) as u32)
    };
    match violation.broken {
        ViolationKind::TwoOwners { second, .. } => in_event(None).or_else(|| {
            let mut event = (from..until(run, violation)).map(|fact| fact as u32);
            event.find(|fact| matches!(run.facts[*fact as usize].fact, Fact::ConsumerResumed { client } if client == second))
        }),
        ViolationKind::Order { later, .. } => in_event(Some(later)).or_else(|| {
            let first = first_begun(run, later, violation.group);
            first.filter(|first| (*first as usize) < from).or_else(|| in_event(None))
        }),
    }
}

/// Returns the facts that demonstrate a violation: the stores of both messages if their queues
/// differ, the premature start of the later one, and the earlier one's last call before that (or
/// else its first call after). For two owners, it returns the two overlapping calls.
pub(crate) fn evidence(run: &Run<'_>, explanation: &ViolationExplanation) -> Vec<u32> {
    let violation = &explanation.violation;
    let Some(begun) = started(run, violation) else { return vec![explanation.step] };
    let mut evidence = vec![explanation.step, begun];
    if let ViolationKind::TwoOwners { queue, first, .. } = violation.broken {
        evidence.extend(second_call(run.facts, violation).map(|(call, _)| call));
        evidence.extend(open_call(run, (first, queue), begun));
        return evidence;
    }
    let Some(earlier) = explanation.earlier else { return evidence };
    let end = until(run, violation);
    let mine = |c: ClientId| {
        run.world.clients.get(c.index()).is_some_and(|p| p.group() == violation.group)
    };
    let is_call = |f: &Fact| matches!(f, Fact::HandlingStarted { client, .. } if mine(*client));
    let calls = run.fact_index.message(earlier, end);
    let before = calls.iter().rev().find(|i| **i < begun && is_call(&run.facts[**i as usize].fact));
    let after = || calls.iter().find(|i| **i > begun && is_call(&run.facts[**i as usize].fact));
    evidence.extend(before.or_else(after));
    let (first, second) = (stored(run, earlier, end), stored(run, explanation.later, end));
    if let (Some((first, of_first)), Some((second, of_second))) = (first, second)
        && (of_first != of_second || before.or_else(after).is_none())
    {
        evidence.extend([first, second]);
    }
    evidence
}

/// Returns the start fact of a consumer's call on a queue that was running at fact `before`.
fn open_call(run: &Run<'_>, (client, queue): (ClientId, MessageQueue), before: u32) -> Option<u32> {
    let mut open: Vec<(u32, MsgId)> = Vec::new();
    for &index in run.fact_index.calls_of(client, before as usize) {
        match run.facts[index as usize].fact {
            Fact::HandlingStarted { queue: of, msg, .. } if of == queue => {
                open.push((index, msg));
            }
            Fact::HandlingEnded { msg, .. } => {
                open.retain(|(_, call)| *call != msg);
            }
            _ => {}
        }
    }
    open.first().map(|(index, _)| *index)
}

/// Returns the last fact before `before` in which a consumer took a queue.
fn added(run: &Run<'_>, client: ClientId, queue: MessageQueue, before: u32) -> Option<u32> {
    run.fact_index.newest_in(Category::Position(queue), before as usize).find(|index| {
        matches!(run.facts[*index as usize].fact, Fact::QueueAdded { client: of, .. } if of == client)
    })
}

fn last(run: &Run<'_>, list: &[u32], is_it: impl Fn(&Fact) -> bool) -> Option<u32> {
    list.iter().rev().copied().find(|i| run.facts.get(*i as usize).is_some_and(|r| is_it(&r.fact)))
}

/// Returns the fact and queue of a message's first store in its own topic.
pub(crate) fn stored(run: &Run<'_>, msg: MsgId, count: usize) -> Option<(u32, MessageQueue)> {
    let topic = run.world.shared.message(msg).topic;
    run.fact_index.message(msg, count).iter().find_map(|i| match run.facts.get(*i as usize)?.fact {
        Fact::MessageStored { queue, .. } if queue.topic == topic => Some((*i, queue)),
        _ => None,
    })
}

/// Returns the offset recorded in a `MessageStored` fact.
fn place_in_queue(run: &Run<'_>, stored: u32) -> u32 {
    match run.facts.get(stored as usize).map(|r| r.fact) {
        Some(Fact::MessageStored { offset, .. }) => offset,
        _ => 0,
    }
}

/// Returns the causal chain of one message in a violation.
fn chain(run: &Run<'_>, msg: MsgId, group: GroupId, step: u32) -> Vec<CausalFact> {
    let mut chain = Chain { run, facts: Vec::new() };
    let mine = |c: ClientId| run.world.clients.get(c.index()).is_some_and(|p| p.group() == group);
    chain.last_of_message(msg, |f| match f {
        Fact::HandlingStarted { client, .. } | Fact::HandlingEnded { client, .. } => mine(*client),
        _ => false,
    });
    chain.last_of_message(msg, |f| {
        matches!(
            f,
            Fact::SentBack { .. }
                | Fact::QueueSuspended { .. }
                | Fact::Pop(PopFact::Popped { .. } | PopFact::Revived { .. })
        )
    });
    if let Some((_, queue)) = stored(run, msg, run.facts.len()) {
        chain.last_of_queue(
            queue,
            |f| matches!(f, Fact::QueueAdded { client, .. } if mine(*client)),
        );
    }
    // Include the producer's last route change before the message was stored.
    let producer = Party::Producer(run.world.shared.message(msg).producer);
    let sent = stored(run, msg, run.facts.len()).map_or(0, |(fact, _)| fact as usize);
    let route = Category::Route(producer, run.world.shared.message(msg).topic);
    chain.facts.extend(run.fact_index.newest_in(route, sent).next());
    chain.origin(msg, Some(group));
    chain.facts.push(step);
    chain.finish()
}

/// Extends a chain with the command behind the root cause, if there is one.
fn with_root(run: &Run<'_>, causes: Vec<CausalFact>, root_cause: &RootCause) -> Vec<CausalFact> {
    let mut chain = Chain { run, facts: causes.iter().map(|cause| cause.fact).collect() };
    let names = &run.world.shared.names;
    match *root_cause {
        RootCause::QueuesChanged { topic } => {
            let of = &names.topics[topic.index()].name;
            chain.last_command(|c| matches!(c, Command::UpdateTopic { name, .. } if name == of));
        }
        RootCause::BrokersChanged { .. } => {
            chain.last_command(|c| {
                matches!(c, Command::StartBroker { .. } | Command::AddBroker { .. })
                    || crate::status::faults::stopped(run.world, c).is_some()
            });
        }
        RootCause::Reset { group } => {
            let of = &run.world.shared.group(group).name;
            chain.last_command(
                |c| matches!(c, Command::ResetOffset { group: name, .. } if name == of),
            );
        }
        RootCause::TakenOver { from, by } => {
            let (from, by) = (&names.clients[from.index()], &names.clients[by.index()]);
            chain.last_command(|c| matches!(c, Command::StopConsumer { name, .. } if name == from));
            chain.last_command(|c| crate::status::causes::starts(c, by));
        }
        _ => {}
    }
    chain.finish()
}
