//! Each broadcasting consumer has its own status and lag.

use lockstep_analysis::explain::own_lag;
use lockstep_sim::base::ids::ClientId;

use super::refinements::{assert_states, page};
use crate::analysis::helpers::run_to;

/// c1 processes everything, while c2 keeps failing on A2 and c3 is cut off.
const THREE_FATES: &str = "topic t 1 queue
group g reads t orderly, handles in 100ms
message-model of g is broadcasting
producer p selects by hash
consumer c1 in g
consumer c2 in g
consumer c3 in g
at 0 A2 fails always, at c2
at 4s cut c3 from broker
at 5s p sends A1..A4
run until 20s
";

#[test]
fn lag_is_counted_for_each_consumer() {
    let (session, _) = run_to(THREE_FATES, 10_000);
    let lags = [0, 1, 2].map(|id| own_lag(session.world(), ClientId(id)));
    assert_eq!(lags, [Some(0), Some(3), Some(4)]);
}

#[test]
fn consumer_is_explained_by_its_own_offsets() {
    assert_states(&page(THREE_FATES, 10_050, "c1"), &[], &["A1", "A2", "c2", "c3"]);
    assert_states(&page(THREE_FATES, 10_050, "c2"), &["A2", "lag is 3 messages"], &["c3"]);
    assert_states(&page(THREE_FATES, 10_050, "c3"), &["A1", "lag is 4 messages"], &["c2"]);
}

#[test]
fn message_has_a_status_for_each_consumer() {
    let page = page(THREE_FATES, 10_050, "A3");
    let of = |name: &str| page.lines().find(|line| line.contains(&format!("For {name}:"))).unwrap();
    assert_states(of("c1"), &["has processed"], &[]);
    assert_states(of("c2"), &["A2"], &[]);
    assert_states(of("c3"), &["broker"], &["A2"]);
}

#[test]
fn consumer_that_has_ended_keeps_its_lag() {
    let text = THREE_FATES.replace("at 4s cut c3 from broker", "at 4s c3 crashes");
    assert_states(&page(&text, 10_050, "c3"), &["lag is 4 messages"], &[]);
    assert_states(&page(&text, 10_050, "A1"), &["For c3: It is not running"], &[]);
}

#[test]
fn status_of_the_group_is_not_that_of_a_consumer_that_started_later() {
    let text = "topic t 1 queue
group g reads t concurrent, handles in 10s, threads 1
message-model of g is broadcasting
producer p selects by hash
consumer c1 in g
at 2s p sends A1..A4
at 15s c2 joins g
run until 40s
";
    assert_states(
        &page(text, 20_000, "A4"),
        &["For c2: It started at a later"],
        &["c2 is fetching"],
    );
}
