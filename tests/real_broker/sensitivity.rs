//! The comparison notices an engine that has a wrong constant or a wrong hash.

use lockstep_scenario::Program;
use lockstep_sim::protocol::command::Command;

use super::compare::compare;
use super::recording::find;

fn assert_detected(name: &str, change: impl Fn(&mut Program)) {
    let recording = find(name, "5.3.3");
    let mut program = recording.on_release(&recording.program().unwrap());
    assert_ne!(compare(&program, recording).matching_runs, 0, "{name} must match unchanged");
    change(&mut program);
    assert_eq!(compare(&program, recording).matching_runs, 0, "{name} still matches");
}

#[test]
fn a_wrong_lock_lease_is_detected() {
    for lease_ms in [55_000, 65_000] {
        assert_detected("04-1-kill-minus-nine", |program| {
            program.model.rebalance_lock_max_live_time_ms = lease_ms;
        });
    }
}

#[test]
fn a_wrong_suspend_time_is_detected() {
    for suspend_ms in [900, 1_100] {
        assert_detected("05-2-max-reconsume", |program| {
            program.model.suspend_current_queue_time_ms = suspend_ms;
        });
    }
}

/// The hash is not a constant of the model. Appending `1` to every message group has the effect
/// of an engine that hashes to `31 * hashCode + 49`.
#[test]
fn a_wrong_hash_is_detected() {
    // SelectMessageQueueByHash, and the proxy's consistent hash.
    for name in ["01-1-orders-on-four-queues", "05-6-dead-letter-again"] {
        assert_detected(name, |program| {
            for planned in &mut program.commands {
                if let Command::NameMessageGroup { key: Some(key), .. } = &mut planned.command {
                    key.push('1');
                }
            }
        });
    }
}

/// The scenario leaves `slaveReadEnable` unset, so setting it has the effect of another default.
#[test]
fn a_wrong_default_of_slave_reads_is_detected() {
    let set = lockstep_scenario::load("set slaveReadEnable true").unwrap();
    assert_detected("failover-pulls", |program| {
        program.commands.splice(0..0, set.commands.iter().cloned());
    });
}
