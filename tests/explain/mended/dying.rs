//! Messages that are given up: later than their limit says, more than once, or with all that could have passed them;
//! and whose acknowledgement it was that failed.

use lockstep_analysis::diagnose::{Above, Problem};

use super::{find, findings};

const OWNERS: &str = "\
topic orders FIFO 2 queues
series A message-group order-1001
producer p1 to orders selects by hash
group billing reads orders orderly, handles in 100ms, max-reconsume-times 5, suspend 5s
consumer c1 in billing
at 2s A2 fails always
at 3s p1 sends A1..A6
at 20s c2 joins billing
at 45s c2 stops
at 60s c2 starts
at 80s c2 stops
run until 200s
";

const DOWN: &str = "\
topic orders FIFO 2 queues
series A message-group order-1001
producer p1 to orders selects by hash
group billing reads orders orderly, handles in 1s, max-reconsume-times 2
consumer c1 in billing
consumer c2 in billing
at 2s A3 fails always
at 3s p1 sends A1..A8
at 6s broker crashes
at 30s broker starts
run until 120s
";

const PROXY: &str = "\
topic orders FIFO 2 queues
series A message-group order-1001
producer p1 to orders
group billing reads orders fifo, handles in 1s, retry-max-times 1, retry-policy customized 2s
consumer c1 in billing grpc push
at 2s A2 fails always
at 3s p1 sends A1..A6
at 5s proxy stops
at 30s proxy starts
run until 150s
";

#[test]
fn attempts_above_the_limit_and_dead_letters_that_are_not_taken_have_a_reason() {
    let above = |text: &str| {
        let found = find(text, |f| matches!(f.problem, Problem::GivenUp { .. }));
        let Problem::GivenUp { attempts, above, .. } = found.problem else { panic!() };
        (attempts, above)
    };
    let (attempts, owners) = above(OWNERS);
    let counted =
        |above: Option<Above>| matches!(above, Some(Above::CountedAnew { times: 2.., limit: 6 }));
    assert!(attempts > 6 && counted(owners), "{attempts} {owners:?}");
    let (_, down) = above(DOWN);
    assert!(matches!(down, Some(Above::NotTaken { times: 10, limit: 3 })), "{down:?}");
    let (attempts, proxy) = above(PROXY);
    assert!(attempts == 2 && matches!(proxy, Some(Above::NotTaken { times: 20.., limit: 2 })));
    // One owner, and a broker that is there: the limit is all there is to it.
    let alone: Vec<&str> = OWNERS.lines().filter(|line| !line.contains("c2")).collect();
    assert_eq!(above(&(alone.join("\n") + "\n")), (6, None));
}

#[test]
fn what_dies_with_the_whole_batch_is_passed_by_nobody() {
    let text = "\
series A message-group order-1001
group billing reads orders orderly, batch 5, max-reconsume-times 2
consumer c1 in billing
at 1s A3 fails on attempt 1
at 1s A3 fails on attempt 2
at 1s A3 fails on attempt 3
at 1s p1 sends A1..A5
at 6s c1 crashes
at 7s c1 starts
run until 120s
";
    let all = findings(text);
    assert!(!all.iter().any(|f| matches!(f.problem, Problem::GivenUp { .. })), "{all:?}");
    find(text, |f| matches!(f.problem, Problem::DeadTwice { messages: 5, .. }));
    // A later message that is none of the batch passes them.
    let passed = text.replace("at 6s c1 crashes\nat 7s c1 starts", "at 6s p1 sends A6");
    let found = find(&passed, |f| matches!(f.problem, Problem::GivenUp { with: 4, .. }));
    assert_eq!(found.evidence.len(), 2);
    assert!(!findings(&passed).iter().any(|f| matches!(f.problem, Problem::DeadTwice { .. })));
}

#[test]
fn each_consumer_is_told_of_its_own_acknowledgements() {
    let text = "\
topic orders FIFO 2 queues
series A message-group order-1001
series B message-group order-1003
producer p1 to orders
group billing reads orders fifo, handles in 1500ms
consumer c1 in billing grpc push
consumer s1 in billing simple in a loop, max-message-num 2, invisible-duration 10s
at 3s p1 sends A1..A12 B1..B12 every 400ms
at 18s broker crashes
at 21s broker starts
run until 100s
";
    let session = super::played(text);
    for found in findings(text) {
        let Problem::AcksFail { client, msg, failures, .. } = found.problem else { continue };
        use lockstep_sim::protocol::fact::Fact;
        use lockstep_sim::protocol::pop::{ActKind, PopFact};
        let own = session.facts().iter().filter(|r| {
            matches!(r.fact,
            Fact::Pop(PopFact::ActFailed { client: by, act: ActKind::Ack, .. }) if by == client)
        });
        let own: Vec<_> = own.collect();
        assert!(own.len() >= failures as usize, "{found:?}");
        assert!(
            own.iter().any(|r| matches!(r.fact,
            Fact::Pop(PopFact::ActFailed { msg: of, .. }) if of == msg)),
            "{found:?}"
        );
    }
}
