//! A legacy offset reset that never took effect is diagnosed as lost.

use lockstep_analysis::counterfactual::Change;
use lockstep_analysis::diagnose::{Cause, Finding};
use lockstep_analysis::explain::{Reason, Run, reason};
use lockstep_analysis::index::FactIndex;
use lockstep_scenario::load;
use lockstep_sim::base::ids::MsgId;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::session::Session;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{changed, diagnosed};

/// A legacy reset to the start; the only consumer crashes during the reset's pause.
const RESET: &str = "\
model    4.9
topic    orders FIFO 1 queue
group    billing reads orders orderly
producer p1
consumer c1 in billing

at 3s    p1 sends A1..A5
at 20s   reset billing to time 0
at 25s   c1 crashes
at 40s   c2 joins billing
run      until 2m
";

#[test]
fn lost_legacy_reset_is_diagnosed_and_fixed_by_repeating_it() {
    let stopped = RESET.replace("c1 crashes", "c1 stops");
    let again = RESET.replace("c2 joins billing", "c1 starts");
    let unheard = RESET.replace("at 25s   c1 crashes", "at 19s   cut c1 from broker");
    let unheard = unheard.replace("at 40s   c2 joins billing", "at 100s  heal c1 and broker");
    for (text, in_pause) in [(RESET, true), (&stopped, true), (&again, true), (&unheard, false)] {
        let program = load(text).unwrap();
        let (session, findings) = diagnosed(&program);
        let lost = |f: &&Finding| matches!(f.cause, Cause::ResetLost { in_pause: of, .. } if of == in_pause);
        let one = findings.iter().find(lost).unwrap_or_else(|| panic!("{text}{findings:?}"));
        let wrong = |f: &Finding| matches!(f.cause, Cause::BeginsBehind { .. });
        assert!(!findings.iter().any(wrong), "{findings:?}");
        let first = session.facts()[one.evidence[0] as usize].fact;
        assert!(matches!(first, Fact::OffsetReset { .. }), "{first:?}");
        // The message stays consumed, and repeating the reset has it handled again.
        let fact_index = FactIndex::of(session.facts());
        let group = session.world().shared.names.group("billing");
        assert_eq!(reason(&Run::of(&session, &fact_index), MsgId(0), group), Reason::Done);
        let [change @ Change::Now(_)] = &one.repairs()[..] else { panic!("{:?}", one.repairs()) };
        let handled = |session: &Session| {
            let predicate = |r: &Fact| matches!(r, Fact::HandlingStarted { msg: MsgId(0), .. });
            session.facts().iter().filter(|r| predicate(&r.fact)).count()
        };
        assert_eq!((handled(&session), handled(&changed(&program, change))), (1, 2), "{text}");
    }
}

#[test]
fn completed_legacy_reset_is_not_reported_as_lost() {
    let done = RESET.replace("at 25s   c1 crashes", "at 31s   c1 crashes");
    let second = RESET.replace(
        "at 40s   c2 joins billing",
        "at 40s   c2 joins billing\nat 110s  reset billing to time 0",
    );
    for text in [done, second.replace("until 2m", "until 3m")] {
        let (_, findings) = diagnosed(&load(&text).unwrap());
        let lost = |f: &Finding| matches!(f.cause, Cause::ResetLost { .. });
        assert!(!findings.iter().any(lost), "{text}{findings:?}");
    }
}
