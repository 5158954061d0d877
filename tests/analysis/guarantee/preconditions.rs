//! Whether the configuration provides a guarantee, and the setting that would. Order is promised
//! within a topic.

use lockstep_analysis::guarantee::{Missing, Promise};
use lockstep_scenario::{load, play};
use lockstep_sim::monitor::guarantee::Guarantee;

use super::fixture::{of, played, written};

#[test]
fn missing_guarantee_names_the_required_setting() {
    let concurrent = of(&played("R49-concurrent"), Guarantee::OrderHandled);
    assert!(matches!(concurrent.promise, Promise::NotGiven(Missing::OrderlyListener(_))));
    assert!(concurrent.breaches > 0 && !concurrent.is_violated());
    let unordered = of(&played("R01-not-orderly"), Guarantee::OrderHandled);
    assert!(matches!(unordered.promise, Promise::NotGiven(Missing::OrderlyGroup(_))));
    let orderly = of(&played("R01-orderly"), Guarantee::OrderHandled);
    assert_eq!((orderly.promise, orderly.breaches), (Promise::Given, 0));
    let in_flight = of(&played("R10-in-flight"), Guarantee::OrderStored);
    assert!(matches!(in_flight.promise, Promise::NotGiven(Missing::SyncSends(_))));
    assert!(in_flight.breaches > 0);
    let awaited = of(&played("R10-awaited"), Guarantee::OrderStored);
    assert_eq!((awaited.promise, awaited.breaches), (Promise::Given, 0));
    let two = of(&played("R11"), Guarantee::OrderStored);
    assert!(matches!(two.promise, Promise::NotGiven(Missing::OneProducer(_))));
    let stopped = of(&played("R79-no-wait"), Guarantee::OneOwner);
    assert!(matches!(stopped.promise, Promise::NotGiven(Missing::AwaitTermination(_))));
    assert!(stopped.breaches > 0);
}

/// One message group in two topics, each with a producer and a thread of its own.
const EACH_ITS_TOPIC: &str = "\
topic orders FIFO 1 queue
topic payments FIFO 1 queue
series A message-group order-1001
group billing reads orders and payments orderly
producer p1 to orders, 2 threads
producer p2 to payments
consumer c1 in billing
at 3s p1 sends A1 A2
at 3s p2 sends A3 A4
at 4s p2 sends A5
run until 10s
";

#[test]
fn a_message_group_may_have_a_producer_and_a_thread_in_each_topic() {
    let promise = |text: &str| of(&play(&load(text).unwrap()), Guarantee::OrderStored).promise;
    assert_eq!(promise(EACH_ITS_TOPIC), Promise::Given);
    let threads =
        EACH_ITS_TOPIC.replace("p2 sends A3 A4", "p1 sends A3 A4 on thread 2 to payments");
    let threads = threads.replace("p2 sends A5", "p1 sends A5 on thread 2 to payments");
    assert_eq!(promise(&threads), Promise::Given);
    let mixed = EACH_ITS_TOPIC.replace("p2 sends A5", "p2 sends A5 to orders");
    assert!(matches!(promise(&mixed), Promise::NotGiven(Missing::OneProducer(_))));
    let mixed = threads.replace("A5 on thread 2 to payments", "A5 on thread 2 to orders");
    assert!(matches!(promise(&mixed), Promise::NotGiven(Missing::OneThread(_))));
}

#[test]
fn queue_order_is_not_promised_with_parallel_message_groups() {
    let rest = "topic orders FIFO 2 queues\ngroup billing reads orders orderly, handles in 200ms\n\
        producer p1\nconsumer c1 in billing\nat 3s p1 sends A1 A2 B1 B2\nat 3s A1 fails twice\n\
        run until 60s\n";
    for first in ["blocking message-group\n", "model documents\n"] {
        let session = written(&format!("{first}{rest}"));
        let order = of(&session, Guarantee::QueueOrder);
        assert_eq!(order.promise, Promise::NotGiven(Missing::QueueBlock), "{first}");
        assert!(order.breaches > 0 && !order.is_violated(), "{first}");
    }
    assert_eq!(of(&written(rest), Guarantee::QueueOrder).promise, Promise::Given);
    let fast = |on: &str| {
        written(&format!(
            "topic orders FIFO 4 queues\ngroup billing reads orders fifo, handles in 100ms{on}\n\
            producer p1\nconsumer c1 in billing grpc push\n\
            at 3s p1 sends 200 messages over 20 groups, 50 a second\nrun until 60s\n"
        ))
    };
    let order = of(&fast(", accelerator on"), Guarantee::QueueOrder);
    assert!(matches!(order.promise, Promise::NotGiven(Missing::NoAccelerator(_))));
    assert!(order.breaches > 0);
    let slow = of(&fast(""), Guarantee::QueueOrder);
    assert_eq!((slow.promise, slow.breaches), (Promise::Given, 0));
}

#[test]
fn refused_command_does_not_affect_a_guarantee() {
    let reset = |model: &str, place: &str| {
        written(&format!(
            "{model}topic orders FIFO 2 queues\ngroup billing reads orders orderly\nproducer p1\n\
            consumer c1 in billing\nat 3s p1 sends A1 A2 A3\nat 5s reset billing {place}\n\
            run until 60s\n"
        ))
    };
    let old = "model 4.9.7\nset useServerSideResetOffset 1\n";
    let refused = of(&reset(old, "in q0 to offset 0"), Guarantee::OrderHandled);
    assert_eq!(refused.promise, Promise::Given);
    let done = of(&reset("model 5.3.0\n", "in q0 to offset 0"), Guarantee::OrderHandled);
    assert!(matches!(done.promise, Promise::NotGiven(Missing::NoReset(_))));
}

#[test]
fn grpc_consumer_needs_no_classic_setting() {
    let owner = |kind: &str, way: &str| {
        let session = written(&format!(
            "topic orders FIFO 4 queues\ngroup billing reads orders {way}\nproducer p1\n\
            consumer c1 in billing{kind}\nconsumer c2 in billing{kind}\nat 3s p1 sends A1 A2\n\
            at 20s c2 stops\nrun until 60s\n"
        ));
        of(&session, Guarantee::OneOwner).promise
    };
    assert_eq!(owner(" grpc push", "fifo"), Promise::Given);
    assert!(matches!(owner("", "orderly"), Promise::NotGiven(Missing::AwaitTermination(_))));
}
