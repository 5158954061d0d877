//! A check for a goal covers only the order that the goal asks for.

use lockstep_analysis::order::{GroupOrder, OrderCheck};
use lockstep_scenario::load;

use super::run;

/// A is sent from two threads and B correctly. Only `audit` has a concurrent listener.
const SYSTEM: &str = "topic orders 1 queue
group billing reads orders orderly, handles in 100ms
group audit reads orders concurrent, handles in 100ms
producer p1 selects by hash, 2 threads
consumer c1 in billing
consumer c2 in audit
at 3s p1 sends A1 B1
at 4s p1 sends A2 B2
at 5s p1 sends A3, on thread 2
";

/// Returns the consumer groups in which a goal is reached by luck.
fn lucky_groups(condition: &str) -> Vec<String> {
    let source = format!("{SYSTEM}goal Do it.  when {condition}\n");
    let goal = load(&source).unwrap().goals.remove(0);

    let verdicts = OrderCheck::for_goal(&run(&source), &source, &goal.when).finish();
    verdicts.into_iter().filter(GroupOrder::is_lucky).map(|order| order.group).collect()
}

#[test]
fn only_the_messages_and_consumer_groups_of_a_goal_count() {
    let cases: [(&str, &[&str]); 10] = [
        ("A1..A3 handled in this order in billing", &["billing"]),
        ("A1 A3 handled in this order in billing", &["billing"]),
        ("A2 handled before A3 handled", &["billing", "audit"]),
        ("A1 A2 handled in this order in billing", &[]),
        ("order kept in B", &["audit"]),
        ("order kept in B in billing", &[]),
        ("B1 B2 stored in this order", &[]),
        ("A2 A3 stored in this order", &["billing", "audit"]),
        ("A3 handled and not A2 A3 handled in this order", &[]),
        ("every message handled before 9s", &[]),
    ];

    for (condition, expected) in cases {
        assert_eq!(lucky_groups(condition), expected, "{condition}");
    }
}
