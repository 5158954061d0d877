//! Explanations of queue locks after lease expiry and broker restarts.

use lockstep_analysis::explain::{Headline, LockState, Rule, ValueName};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;

use crate::analysis::helpers::{at, commands, has_cause, scenario};

/// c1 crashes while holding the lock, and no other consumer requests it.
const DIES: &str = "\
series A message-group order-1
group billing reads orders orderly, handles in 1s
consumer c1 in billing
at 5s c1 crashes
run until 200s
";

#[test]
fn expired_lock_has_no_owner() {
    let held = |at_ms| {
        let (_, one) = at(DIES, at_ms, "lock q0");
        let reported = one.values.iter().any(|value| value.name == ValueName::LockOwner);
        let left = one.values.iter().any(|value| value.name == ValueName::LockLeft);
        let expired =
            matches!(one.headline, Headline::Lock { state: LockState::Expired { .. }, .. });
        assert_eq!((reported, left), (!expired, !expired), "{:?}", one.headline);
        reported
    };
    assert!(held(20_000));
    assert!(!held(150_000));
}

#[test]
fn locks_lost_in_a_broker_outage_report_the_outage() {
    let text = scenario("www/lessons/04-9-broker-restart.scn");
    let down = at(&text, 22_000, "lock q0");
    assert!(matches!(down.1.headline, Headline::Lock { state: LockState::Down { .. }, .. }));
    assert_eq!(down.1.rule, Rule::BrokerRuns);
    let free = at(&text, 24_000, "lock q0");
    assert!(matches!(free.1.headline, Headline::Lock { state: LockState::Free, .. }));
    for one in [&down, &free] {
        assert!(has_cause(one, |f| matches!(f, Fact::BrokerStopped { .. })));
        assert!(commands(one).iter().any(|c| matches!(c, Command::StopBroker { .. })));
        assert_eq!(one.1.counterfactuals, [], "c1 works on without the lock");
    }
    assert!(has_cause(&free, |f| matches!(f, Fact::BrokerStarted { .. })));
    let before = at(&text, 10_000, "lock q0");
    assert!(!has_cause(&before, |f| matches!(f, Fact::BrokerStopped { .. })));
}
