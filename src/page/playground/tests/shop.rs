//! The shop's sample data teaches nothing by accident.

use lockstep_scenario::SetupKey;

use super::super::{Addition, Behaviour, Control, NEW_SHOP, STARTER, STARTER_READY_MS};
use super::Page;

#[test]
fn the_first_orders_spread_and_one_pair_shares_a_queue() {
    for (brokers, queues) in [(1, 2), (1, 4), (2, 2), (2, 4)] {
        for mut page in [Page::starter(), Page::with_grpc()] {
            if brokers > 1 {
                page.add(Addition::Broker);
            }
            page.use_control(&Control::Queues(queues));
            page.send_each("ABC");

            let messages = ["A1", "B1", "C1"].map(|label| page.message(label));
            let [a, b, c] = page
                .with_present(|_, present| messages.map(|msg| present.run.queue_of(msg).unwrap()));
            assert!(
                a == c && a != b && (a.broker != b.broker) == (brokers > 1),
                "{a:?} {b:?} {c:?}"
            );
        }
    }
}

#[test]
fn nodes_that_are_added_before_the_first_send_exist_from_the_start() {
    let mut page = Page::starter();
    page.use_control(&Control::Queues(3));
    page.use_control(&Control::AddConsumer);
    page.expect_after(0, "q2 locked by c3");

    page.add(Addition::Group);
    assert_eq!(page.report().marks, []);
}

#[test]
fn under_traffic_a_concurrent_listener_costs_order() {
    let mut page = Page::starter();
    page.use_control(&Control::Traffic(5));
    page.set(SetupKey::Listener, "concurrent");
    page.wait(20_000);
    assert!(page.report().counters.out_of_order > 0);

    page.set(SetupKey::HandlingTime, "100ms");
    assert_eq!(page.report().counters.out_of_order, 0);
}

#[test]
fn a_payment_is_not_slow_and_keeps_its_time_until_the_usual_time_is_set() {
    let mut page = Page::new(NEW_SHOP, STARTER_READY_MS);
    page.send_each("AAA");
    page.wait(2_000);
    assert_eq!(page.report().board.concern, None);

    page.toggle("A2", Behaviour::Slow);
    page.toggle("A2", Behaviour::Slow);
    page.expect_after(10, "A2 handled after 7.2s");

    page.set(SetupKey::HandlingTime, "100ms");
    page.expect_after(0, "A2 handled before 3s");
}

#[test]
fn the_third_consumer_of_a_new_shop_is_c3() {
    let mut page = Page::new(NEW_SHOP, STARTER_READY_MS);
    page.use_control(&Control::AddConsumer);
    assert!(page.text().contains("consumer c3 in billing"), "{}", page.text());
}

#[test]
fn the_capacity_counts_the_keys_of_the_traffic() {
    let source = STARTER.replace("2 queues", "16 queues")
        + "consumer c3 in billing\nconsumer c4 in billing\n";
    let mut page = Page::new(&source, STARTER_READY_MS);
    assert_eq!(page.report().board.capacity, Some(4.0));

    page.use_control(&Control::Traffic(10));
    page.expect_after(60, "220 to 250 messages handled");
}

#[test]
fn traffic_keeps_its_keys_when_its_rate_changes() {
    let mut page = Page::starter();
    let mut counts = Vec::new();
    for per_second in [1, 2, 0, 5] {
        page.use_control(&Control::Traffic(per_second));
        page.wait(10_000);
        counts.push(page.world().shared.names.series.len());
    }
    assert_eq!(counts, [counts[0]; 4]);

    // The numbers go on, so no message looks like a duplicate or a late one.
    let counters = page.report().counters;
    assert_eq!((counters.duplicates, counters.out_of_order), (0, 0));
}

#[test]
fn why_says_that_the_retry_limit_is_the_shops() {
    let mut page = Page::starter();
    page.send("A");
    page.toggle("A1", Behaviour::FailAlways);
    page.wait(30_000);

    let cause = page.why().unwrap().cause;
    assert!(cause.contains("sets the retry limit to 5. By default"), "{cause}");
}
