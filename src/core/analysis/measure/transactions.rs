//! Measures transactions whose message got the opposite result to the local transaction.

use std::collections::BTreeMap;

use lockstep_sim::base::ids::MsgId;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Decision, Fact};

use super::Measurement;

/// A message that was rolled back although its local transaction committed, or the reverse.
pub(crate) struct Mismatch {
    pub msg: MsgId,
    /// The result of the local transaction.
    pub local: Decision,
    /// The facts of the half message and of the broker's result.
    pub evidence: [u32; 2],
}

pub(crate) fn mismatched_transactions(measurement: &Measurement<'_>) -> Vec<Mismatch> {
    let Measurement { observer, scan, .. } = measurement;
    let shared = &observer.run.world.shared;

    let mut scripts: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (at_ms, command) in observer.run.journal {
        if let Command::SendTransaction { message, script, .. } = command {
            scripts.entry(&message.label).or_default().push((*at_ms, script));
        }
    }

    let mismatch = |msg: MsgId| {
        let message = Some(shared.message(msg)).filter(|message| message.transaction)?;
        let sends = scripts.get(&shared.label(msg))?.iter();
        let (_, script) = sends
            .filter(|(at_ms, _)| *at_ms <= message.built_ms)
            .max_by_key(|(at_ms, _)| *at_ms)?;

        // A producer runs the local transaction only if its send succeeds.
        let history = observer.history(msg, None);
        let sent = history.find(|fact| matches!(fact, Fact::SendCompleted { .. }))?;
        let opposite = match script.decision {
            _ if observer.at_ms(sent) + script.after_ms >= observer.until_ms => return None,
            Decision::Commit if scan.stored(msg).is_none() => Decision::Rollback,
            Decision::Rollback => Decision::Commit,
            _ => return None,
        };

        let ended =
            history.find(|fact| *fact == Fact::TransactionEnded { msg, decision: opposite })?;
        Some(Mismatch { msg, local: script.decision, evidence: [history.accepted()?, ended] })
    };
    scan.unusual_sends.iter().copied().filter_map(mismatch).collect()
}
