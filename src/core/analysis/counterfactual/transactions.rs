//! Candidate changes that get a half message committed.

use lockstep_sim::base::ids::MsgId;
use lockstep_sim::protocol::command::{Command, TransactionScript};
use lockstep_sim::protocol::fact::{Decision, RequestKind};
use lockstep_sim::protocol::pop::PopCommand;

use super::CandidateBuilder;
use crate::status::faults::{self, Fault};
use crate::status::{Undone, transactions};

impl CandidateBuilder<'_, '_> {
    /// Suggests removing whatever blocked the transaction's decision, or committing it immediately
    /// or at the broker's check.
    pub(super) fn undecided(&mut self, msg: MsgId, undone: Option<Undone>) {
        let run = self.run;
        let way = faults::send_path_of(run, msg);
        match undone {
            Some(Undone::Full { broker }) => self.room(broker),
            Some(_) => {
                let ineffective_decision = transactions::ineffective_decision(run, msg);
                let at_ms = ineffective_decision.and_then(|f| run.facts.get(f.fact as usize));
                let at_ms = at_ms.map_or(run.now_ms(), |record| record.at_ms);
                let lasts = |fault: &Fault| fault.until_ms.is_none_or(|ms| ms > run.now_ms());
                let all = faults::between(run, &way, RequestKind::Send, (at_ms, at_ms));
                for fault in all.iter().filter(|fault| lasts(fault)) {
                    let recovery = fault.begin(run).and_then(recovery_command);
                    recovery.into_iter().for_each(|command| self.now(command));
                }
                self.leave_out(all);
            }
            None => {}
        }
        let commits = |script: &mut TransactionScript| script.decision = Decision::Commit;
        let at_once = |script: &mut TransactionScript| {
            (script.decision, script.after_ms) = (Decision::Commit, 0);
        };
        let asked = |script: &mut TransactionScript| script.checks = vec![Decision::Commit];
        let ways = [
            crate::counterfactual::edit::scripted(run, msg, asked),
            crate::counterfactual::edit::scripted(run, msg, commits),
            crate::counterfactual::edit::scripted(run, msg, at_once),
        ];
        ways.into_iter().flatten().for_each(|change| self.add(change));
    }

    /// Suggests that the local transaction occupying a sending thread take no time.
    pub(super) fn shorter_transaction(&mut self, of: MsgId) {
        let at_once = |script: &mut TransactionScript| script.after_ms = 0;
        let change = crate::counterfactual::edit::scripted(self.run, of, at_once);
        change.into_iter().for_each(|change| self.add(change));
    }
}

/// Returns the command that ends the fault started by `begin`, if there is one.
fn recovery_command(begin: &Command) -> Option<Command> {
    Some(match begin {
        Command::Cut { a, b } => Command::Heal { a: a.clone(), b: b.clone() },
        Command::StopBroker { broker, .. } => Command::StartBroker { broker: broker.clone() },
        Command::Pop(PopCommand::RunProxy { proxy, .. }) => {
            Command::Pop(PopCommand::RunProxy { proxy: proxy.clone(), up: true })
        }
        Command::Pop(PopCommand::FailRequests { proxy, request, .. }) => {
            let (proxy, request) = (proxy.clone(), *request);
            Command::Pop(PopCommand::FailRequests { proxy, request, code: None })
        }
        _ => return None,
    })
}
