//! A fix that removes a fault removes all of its commands, such as a stop with its restart, and no
//! others.

use lockstep_analysis::counterfactual::Change;
use lockstep_analysis::diagnose::Cause;
use lockstep_analysis::diagnose::Diagnosis;
use lockstep_analysis::index::FactIndex;
use lockstep_sim::protocol::command::{Command, Refusal};
use lockstep_sim::protocol::fact::Fact;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{
    Scenario, at, changed, find, left_out, map_corpus, offered, played,
};

/// A send is lost in one partition; the other partitions are unrelated.
const CUTS: &str = "\
series A message-group order-1
group billing reads orders fifo, handles in 100ms
consumer c1 in billing grpc push
at 2s cut p1 from proxy
at 3s p1 sends A1
at 20s heal p1 and proxy
at 30s cut c1 from proxy
at 31s heal c1 and proxy
at 40s cut p1 from proxy
at 41s heal p1 and proxy
run until 60s
";

#[test]
fn only_the_partition_that_failed_the_send_is_removed() {
    let one = find(CUTS, |f| matches!(f.cause, Cause::SendsFailed { .. }));
    let session = played(CUTS);
    let [change @ Change::Without(gone)] = &one.repairs()[..] else {
        panic!("{:?}", one.repairs())
    };
    assert_eq!(left_out(&session, change).len(), 2);
    let instants: Vec<_> = gone.iter().map(|i| session.journal()[*i as usize].0).collect();
    assert_eq!(instants, [2_000, 20_000]);
    let offers = offered(&at(CUTS, 50_000, "A1"));
    assert_eq!(offers.len(), 1, "{offers:?}");
}

/// A running node cannot be started, so such a fix would leave a refused command.
#[test]
fn no_fix_leaves_a_start_without_its_stop() {
    let all = map_corpus(|scenario| {
        let Scenario { name, program, .. } = scenario;
        let session = scenario.session();
        let refused = |facts: &[lockstep_sim::protocol::fact::FactRecord],
                       world: &lockstep_sim::world::World| {
            let all = facts.iter().filter(|r| match r.fact {
                Fact::CommandRefused { index } => {
                    matches!(world.refusal(index), Some(Refusal::WrongState { .. }))
                }
                _ => false,
            });
            all.count()
        };
        let before = refused(session.facts(), session.world());
        let (mut seen, mut faults) = (0, Vec::new());
        for change in scenario.findings().iter().flat_map(|f| f.repairs()) {
            if let Change::Without(_) = change {
                let after = changed(program, &change);
                seen += 1;
                if refused(after.facts(), after.world()) > before {
                    faults.push(format!("{name}: {change:?}"));
                }
            }
        }
        (seen, faults)
    });
    let seen: usize = all.iter().map(|(seen, _)| seen).sum();
    let faults: Vec<String> = all.into_iter().flat_map(|(_, faults)| faults).collect();
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
    assert!(seen > 10, "only {seen} repairs leave something out");
}

#[test]
fn power_loss_is_removed_with_its_restart() {
    // The flush prevents a loss, but nothing prevents the outage.
    let text = "\
set flushDiskType SYNC_FLUSH
series A message-group order-1
group billing reads orders orderly, handles in 100ms
at 3s p1 sends A1 A2
at 3.1s broker loses power
at 9s c1 joins billing
at 90s broker starts
run until 3m
";
    let session = played(text);
    let diagnosis = Diagnosis::of(&session, &FactIndex::of(session.facts()), 180_000);
    let gone = left_out(&session, &diagnosis.findings[0].checks[0]);
    assert!(
        matches!(gone[..], [Command::StopBroker { .. }, Command::StartBroker { .. }]),
        "{gone:?}"
    );
}
