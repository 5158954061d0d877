//! Reports on a violation of any guarantee: the messages, the time, and the steps that led to it.

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{GroupId, MsgId};
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::monitor::invariants::{Violation, ViolationKind};
use lockstep_sim::monitor::tracker::Breach;
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::session::Session;

use super::{RootCause, chain, explain, find_root_cause, first_begun, stored};
use crate::cause::Cause;
use crate::index::FactIndex;
use crate::status::{CausalFact, Rule, Run, ownership, rule_selection};

/// A guarantee violation with its causes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ViolationReport {
    /// The violated guarantee, the time and the messages.
    pub breach: Breach,
    /// Index of the fact at which the root cause took effect.
    pub step: u32,
    /// The underlying problem, if known.
    pub cause: Option<Cause>,
    /// The rule involved.
    pub rule: Rule,
    /// Causal chain of the affected message, newest first.
    pub later: Vec<CausalFact>,
    /// Causal chain of the message that should have come first, newest first. Empty if only one
    /// message is involved.
    pub earlier: Vec<CausalFact>,
}

/// Builds the report for a breach. The session must be at or after the breach, and `fact_index` must be
/// up to date with its facts.
pub fn violation_report(
    session: &Session,
    fact_index: &FactIndex,
    breach: &Breach,
) -> Option<ViolationReport> {
    let run = Run::of(session, fact_index);
    let checked = session.violations().iter().find(|violation| is_of(violation, breach));
    if let Some(explanation) = checked.and_then(|violation| explain(&run, violation)) {
        let problem = match explanation.violation.broken {
            ViolationKind::Order { series, .. } => {
                Cause::Broken { root_cause: explanation.root_cause, series }
            }
            ViolationKind::TwoOwners { first, second, .. } => {
                Cause::TwoOwners { from: first, by: second }
            }
        };
        return Some(ViolationReport {
            breach: *breach,
            step: explanation.step,
            cause: Some(problem),
            rule: explanation.rule,
            later: explanation.later_causes,
            earlier: explanation.earlier_causes,
        });
    }
    let until = run.facts.partition_point(|r| r.event <= breach.event);
    let before = Run { facts: &run.facts[..until], ..run };
    let moment = moment(&before, breach)?;
    let (problem, rule, step) = blame(session, &before, breach, moment)?;
    let step = step.unwrap_or(moment);
    let chain_of = |msg: MsgId| {
        // A breach on the send path involves no consumer.
        let mut facts = match breach.group {
            Some(group) => chain(&before, msg, group, step),
            None => sent(&before, msg),
        };
        if msg == breach.msg && !facts.iter().any(|cause| cause.fact == moment) {
            facts.push(CausalFact { fact: moment, command: None });
            facts.order_by_key(|cause| std::cmp::Reverse(cause.fact));
        }
        facts
    };
    Some(ViolationReport {
        breach: *breach,
        step,
        cause: problem,
        rule,
        later: chain_of(breach.msg),
        earlier: breach.earlier.map(chain_of).unwrap_or_default(),
    })
}

/// Whether an invariant violation corresponds to this breach.
fn is_of(violation: &Violation, breach: &Breach) -> bool {
    let same = match violation.broken {
        ViolationKind::Order { earlier, later, .. } => {
            breach.guarantee == Guarantee::OrderHandled
                && (breach.earlier, breach.msg) == (Some(earlier), later)
        }
        ViolationKind::TwoOwners { .. } => breach.guarantee == Guarantee::OneOwner,
    };
    same && violation.event == breach.event && Some(violation.group) == breach.group
}

/// Returns the fact of a breach: the last one in its event that has the right kind and concerns one
/// of its messages.
fn moment(run: &Run<'_>, breach: &Breach) -> Option<u32> {
    let from = run.facts.partition_point(|r| r.event < breach.event);
    let about = |record: &FactRecord| {
        let msg = participants(&record.fact).msg;
        msg == Some(breach.msg) || msg.is_some() && msg == breach.earlier
    };
    let fits = |record: &FactRecord| match breach.guarantee {
        Guarantee::OrderStored => matches!(record.fact, Fact::MessageStored { .. }),
        Guarantee::OrderAcknowledged => {
            matches!(record.fact, Fact::MessageAcknowledged { .. } | Fact::DeadLettered { .. })
        }
        Guarantee::NothingLost => matches!(
            record.fact,
            Fact::MessageLost { .. }
                | Fact::MessageDeleted { .. }
                | Fact::WheelGaveUp { .. }
                | Fact::SentNowhere { .. }
                | Fact::BroadcastDropped { .. }
        ),
        _ => matches!(record.fact, Fact::HandlingStarted { .. }),
    };
    let own = run.facts[from..].iter().rposition(|r| about(r) && fits(r))?;
    Some((from + own) as u32)
}

/// Returns the underlying problem of a breach, the rule involved, and the root cause's fact index.
fn blame(
    session: &Session,
    run: &Run<'_>,
    breach: &Breach,
    moment: u32,
) -> Option<(Option<Cause>, Rule, Option<u32>)> {
    Some(match (breach.guarantee, breach.group, breach.earlier) {
        (Guarantee::OrderStored, _, Some(earlier)) => {
            let (problem, rule) = super::storage_order::problem(run, earlier, breach.msg);
            (problem, rule, None)
        }
        (Guarantee::NothingLost, Some(group), _) => {
            let rule = match run.facts[moment as usize].fact {
                Fact::MessageLost { loss, .. } => Rule::of_loss(loss),
                Fact::BroadcastDropped { .. } => Rule::Broadcasting,
                Fact::SentNowhere { .. } => Rule::RetryQueues,
                Fact::WheelGaveUp { .. } => Rule::TimerWheel,
                Fact::MessageDeleted { .. } => Rule::Retention,
                _ => return None,
            };
            let all = session.watch().breaches(Guarantee::NothingLost, Some(group));
            (Some(Cause::Lost { group, messages: all.count() as u32 }), rule, None)
        }
        (Guarantee::Attempts, ..) => (None, Rule::Attempts, None),
        (_, Some(group), Some(earlier)) => match overtaken(run, breach, group, earlier) {
            Some((root_cause, step)) => {
                let series = run.world.shared.message(earlier).series;
                (Some(Cause::Broken { root_cause, series }), root_cause.rule(), Some(step))
            }
            None => (None, ordering_rule(run, group, [earlier, breach.msg]), None),
        },
        _ => return None,
    })
}

/// Returns the rule that should have kept two messages in order.
fn ordering_rule(run: &Run<'_>, group: GroupId, pair: [MsgId; 2]) -> Rule {
    let [first, second] = pair.map(|msg| stored(run, msg, run.facts.len()).map(|(_, queue)| queue));
    if first != second {
        Rule::Routing
    } else if ownership::is_grpc(run.world, group) {
        rule_selection::pop_rule(run)
    } else {
        Rule::OneAtATime
    }
}

/// Returns the root cause of the later message overtaking the earlier one, as of the later one's
/// first call.
fn overtaken(
    run: &Run<'_>,
    breach: &Breach,
    group: GroupId,
    earlier: MsgId,
) -> Option<(RootCause, u32)> {
    let begun = run.facts.get(first_begun(run, breach.msg, group)? as usize)?;
    let series = run.world.shared.message(earlier).series;
    let broken = ViolationKind::Order { series, earlier, later: breach.msg };
    let violation = Violation { at_ms: begun.at_ms, event: begun.event, group, broken };
    find_root_cause(run, &violation, group, earlier, breach.msg)
}

/// Returns the causal chain of a message's send path.
fn sent(run: &Run<'_>, msg: MsgId) -> Vec<CausalFact> {
    let mut chain = super::Chain { run, facts: Vec::new() };
    chain.last_of_message(msg, |f| matches!(f, Fact::SendStarted { .. }));
    chain.last_of_message(msg, |f| matches!(f, Fact::MessageStored { .. }));
    chain.origin(msg, None);
    chain.finish()
}
