//! The shop's sample data teaches nothing by accident.

use lockstep_scenario::SetupKey;

use super::super::{Addition, Behaviour, Control, NEW_SHOP, STARTER, STARTER_READY_MS};
use super::Player;

#[test]
fn the_first_orders_spread_and_one_pair_shares_a_queue() {
    for (brokers, queues) in [(1, 2), (1, 4), (2, 2), (2, 4)] {
        for mut player in [Player::starter(), Player::with_grpc()] {
            if brokers > 1 {
                player.add(Addition::Broker);
            }
            player.use_control(&Control::Queues(queues));
            player.send_each("ABC");

            let messages = ["A1", "B1", "C1"].map(|label| player.message(label));
            let [a, b, c] = player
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
    let mut player = Player::starter();
    player.use_control(&Control::Queues(3));
    player.use_control(&Control::AddConsumer);
    player.expect_after(0, "q2 locked by c3");

    player.add(Addition::Group);
    assert_eq!(player.report().marks, []);
}

#[test]
fn under_traffic_a_concurrent_listener_costs_order() {
    let mut player = Player::starter();
    player.use_control(&Control::Traffic(5));
    player.set(SetupKey::Listener, "concurrent");
    player.wait(20_000);
    assert!(player.report().counters.out_of_order > 0);

    player.set(SetupKey::HandlingTime, "100ms");
    assert_eq!(player.report().counters.out_of_order, 0);
}

#[test]
fn a_payment_is_not_slow_and_keeps_its_time_until_the_usual_time_is_set() {
    let mut player = Player::new(NEW_SHOP, STARTER_READY_MS);
    player.send_each("AAA");
    player.wait(2_000);
    assert_eq!(player.report().board.concern, None);

    player.toggle("A2", Behaviour::Slow);
    player.toggle("A2", Behaviour::Slow);
    player.expect_after(10, "A2 handled after 7.2s");

    player.set(SetupKey::HandlingTime, "100ms");
    player.expect_after(0, "A2 handled before 3s");
}

#[test]
fn the_third_consumer_of_a_new_shop_is_c3() {
    let mut player = Player::new(NEW_SHOP, STARTER_READY_MS);
    player.use_control(&Control::AddConsumer);
    assert!(player.text().contains("consumer c3 in billing"), "{}", player.text());
}

#[test]
fn the_capacity_counts_the_keys_of_the_traffic() {
    let source = STARTER.replace("2 queues", "16 queues")
        + "consumer c3 in billing\nconsumer c4 in billing\n";
    let mut player = Player::new(&source, STARTER_READY_MS);
    assert_eq!(player.report().board.capacity, Some(4.0));

    player.use_control(&Control::Traffic(10));
    player.expect_after(60, "220 to 250 messages handled");
}
