//! People paste commands, so whatever must be done or known first stands above the command.

use super::answers::answer;
use super::incidents::incident;
use super::reported_cases::diagnosed;

/// Checks the short answer and the full report. A prerequisite is part of the change itself, which
/// every report puts first, and not of its trade-off.
#[track_caller]
fn assert_precedes(name: &str, prerequisite: &str, command: &str) {
    let source = incident(name);
    let (_, report) = diagnosed(&source);

    for text in [answer(&source), report] {
        let (above, _) = text.split_once(command).expect(&text);
        let line = above.lines().find(|line| line.contains(prerequisite)).expect(&text);
        assert!(!line.contains("Trade-off:"), "{text}");
    }
}

#[test]
fn a_resize_follows_the_drain() {
    assert_precedes("overload", "stop sending and wait until the lag is 0", "updateTopic");
}

#[test]
fn a_new_sharding_key_follows_the_drain() {
    let answer = answer(&incident("skewed-keys"));
    let line = answer.lines().find(|line| line.contains("finer sharding key")).expect(&answer);

    assert!(line.contains("First stop sending and wait until the lag is 0"), "{answer}");
    assert!(line.ends_with("Resume once every producer is updated."), "{answer}");
}

#[test]
fn a_reset_follows_the_removal_of_its_cause() {
    assert_precedes("other-tags", "First make the subscriptions agree.", "resetOffsetByTime");
}

#[test]
fn a_rewind_needs_an_idempotent_listener() {
    assert_precedes("power-loss-skips", "must be idempotent", "resetOffsetByTime");
}

#[test]
fn an_update_of_a_group_needs_its_other_options() {
    assert_precedes("backoff", "resets every option that you omit", "mqadmin updateSubGroup");
}

#[test]
fn a_trade_off_stands_above_its_code() {
    let answer = answer(&incident("silent-host"));
    let (above, _) = answer.split_once("channelExpiredTimeout=").unwrap();
    assert!(above.contains("its messages can be repeated"), "{answer}");
}
