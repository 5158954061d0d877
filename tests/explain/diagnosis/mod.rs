//! Each symptom of the checklist, and the reports, by their causes; nothing about healthy runs.

mod healthy;
mod repairs;
mod silent;
mod traced;

use lockstep_analysis::diagnose::{diagnose, Finding, Problem};
use lockstep_analysis::index::FactIndex;
use lockstep_sim::session::Session;

/// The first word of a problem; of a broken order that of its guilt.
fn word(problem: &Problem) -> String {
    let debug = match problem {
        Problem::Broken { guilt, .. } => format!("{guilt:?}"),
        other => format!("{other:?}"),
    };
    debug.split([' ', '{']).next().unwrap().to_owned()
}

fn found(session: &Session, until_ms: lockstep_sim::base::ids::Ms) -> Vec<Finding> {
    let ledger = FactIndex::of(session.facts());
    diagnose(session, &ledger, until_ms)
}

/// The message that fails in a finding, and its group.
fn fails(
    finding: &Finding,
) -> Option<(lockstep_sim::base::ids::MsgId, lockstep_sim::base::ids::GroupId)> {
    match finding.problem {
        Problem::GivenUp { msg, group, .. } | Problem::Poison { msg, group, .. } => {
            Some((msg, group))
        }
        _ => None,
    }
}
