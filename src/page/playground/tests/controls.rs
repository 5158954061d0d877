//! The send buttons, the traffic's capacity, Add and the cards.

use lockstep_scenario::{SetupKey, print_command};
use lockstep_sim::base::ids::ProducerId;

use super::super::{Addition, Control, SendStyle, setting_values};
use super::Page;

fn buttons(page: &mut Page) -> Vec<String> {
    page.report().board.orders.iter().map(|order| order.next.to_string()).collect()
}

#[test]
fn a_scenario_with_only_traffic_has_a_send_button() {
    let source = "topic t 2 queues\ngroup g reads t orderly\nproducer p selects by hash\n\
                  consumer c in g\nat 1s p sends 50 messages over 4 groups, 2 a second\n";
    let mut page = Page::new(source, 5_000);
    assert_eq!(buttons(&mut page), ["a-1"]);

    page.send("a-");
    page.expect_after(2, "a-1 handled");
    assert_eq!(page.report().board.new_order.as_deref(), Some("b-"));
}

#[test]
fn an_order_that_loses_its_button_stays_in_the_card() {
    let mut page = Page::starter();
    page.send_each("ABCD");
    assert_eq!(buttons(&mut page), ["B2", "C2", "D2"]);

    page.press_send("p1", SendStyle::Level(0));
    assert_eq!(buttons(&mut page), ["A3", "C2", "D2"]);
}

#[test]
fn new_order_never_continues_one_that_was_shown() {
    let mut page = Page::starter();
    for expected in ["D", "E", "F", "G"] {
        assert_eq!(page.report().board.new_order.as_deref(), Some(expected));
        page.send(expected);
    }
}

#[test]
fn two_producers_continue_the_same_order() {
    let mut page = Page::starter();
    page.send("A");
    page.add(Addition::Producer);
    assert_eq!(buttons(&mut page), ["A2", "B1", "C1", "A2"]);

    let producer = ProducerId(1);
    page.use_control(&Control::SendFrom {
        producer,
        series: "A".into(),
        style: SendStyle::Level(0),
    });
    assert_eq!(page.world().shared.message(page.message("A2")).producer, producer);
    assert_eq!(buttons(&mut page), ["A3", "B1", "C1", "A3"]);
}

#[test]
fn the_marked_capacity_is_what_overloaded_consumers_process() {
    for mut page in [Page::starter(), Page::with_grpc()] {
        assert_eq!(page.report().board.capacity, Some(1.0));
        page.use_control(&Control::Traffic(10));
        page.expect_after(60, "56 to 60 messages handled");
    }
}

#[test]
fn everything_can_be_added_twice_with_either_client() {
    for mut page in [Page::starter(), Page::with_grpc()] {
        let clients = page.report().board.clients;
        for _ in 0..2 {
            Addition::ALL.into_iter().for_each(|addition| page.add(addition));
            page.wait(40_000);
            page.send("A");
        }

        let shared = &page.world().shared;
        let names = &shared.names;
        assert_eq!((names.producers.len(), names.master_count(), names.groups.len()), (3, 3, 3));
        assert!(shared.refusals.is_empty());
        assert_eq!(page.report().board.clients, clients);
        page.expect_after(60, "A2 handled in audit and A2 handled in shipping");
    }
}

#[test]
fn a_fault_puts_its_recovery_first_in_the_same_card() {
    let cases = [
        ("c1", "hangs", "resumes"),
        ("c1", "crashes", "billing"),
        ("c1", "cut", "heal"),
        ("c1", "ahead", "right"),
        ("c1", "takes 5s", "takes 2s"),
        ("c1", "pauses", "resumes"),
        ("p1", "cut", "heal"),
        ("broker", "loses power", "starts"),
        ("broker", "92%", "50%"),
    ];

    for (node, fault, recovery) in cases {
        let mut page = Page::starter();
        page.press(node, fault);
        let Control::Do(first) = page.card(node).common.actions.remove(0) else { panic!() };
        assert!(print_command(0, &first).contains(recovery), "{fault}: {first:?}");
    }
}

#[test]
fn every_value_in_a_card_can_be_chosen() {
    let mut refused = Vec::new();

    for mut page in [Page::starter(), Page::with_grpc()] {
        page.add(Addition::Slave);
        page.send("A");

        for card in ["p1", "q0", "broker", "c1"].map(|name| page.card(name)) {
            for (item, field) in card.common.settings.into_iter().chain(card.more.settings) {
                assert_ne!(field.key, SetupKey::Listener, "the diagram has this switch");
                for value in setting_values(&field) {
                    let control = Control::Set(item.clone(), field.key, value);
                    if page.with_present(|own, present| own.edit(present, &control)).is_err() {
                        refused.push(control);
                    }
                }
            }
        }
    }
    assert_eq!(refused, []);
}

#[test]
fn a_changed_setting_does_not_simulate_the_earlier_run_again() {
    let mut page = Page::starter();
    page.send("A");
    page.send("A");
    page.wait(300_000);
    page.set(SetupKey::Listener, "concurrent");

    let at_once = page.with_present(|experiment, present| experiment.report(present, &|| true));
    assert!(at_once.sentence.is_some());

    // Reopening discards the earlier run, so this report simulates it from its source.
    page.player.reopen(&page.player.version());
    assert_eq!(at_once, page.report());
}
