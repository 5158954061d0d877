//! The switch between the 4.x and the 5.x clients, and the remedies for refused sends.

use lockstep_scenario::{Setup, SetupKey, parse_label};
use lockstep_sim::base::listener::ListenerKind;

use super::super::{Behaviour, Clients, Control, Conversion, Difference};
use super::Page;
use crate::fixtures::LESSONS;
use crate::sample::sample;

/// Switches, and returns what did not carry over.
fn switch(page: &mut Page, clients: Clients) -> Vec<Difference> {
    let conversion = Conversion::of(&page.text(), clients).unwrap();
    let differences = conversion.differences(&page.session().world().shared.names);

    page.use_control(&Control::Clients(clients));
    assert_eq!(page.report().board.clients, Some(clients));
    differences
}

fn apply_remedy(page: &mut Page) {
    let fix = page.fixes().remove(0);
    page.use_control(&Control::Fix(fix.into()));
    assert_eq!(page.report().counters.failed_sends, 0);
}

#[test]
fn the_actions_the_order_and_the_retry_limit_carry_over_both_ways() {
    let mut page = Page::starter();
    page.use_control(&Control::AddConsumer);
    page.press("c3", "crashes");
    page.use_control(&Control::Restart(page.client("c3")));
    page.choose("billing", SetupKey::MaxReconsumeTimes, "1");
    page.send_each("AA");
    page.toggle("A1", Behaviour::FailAlways);

    for clients in [Clients::Grpc, Clients::Remoting] {
        assert_eq!(switch(&mut page, clients), [Difference::RetryPauses(clients)]);
        page.expect_after(
            120,
            "A1 failed twice and A1 dead-lettered and A2 handled and order kept",
        );
    }
}

#[test]
fn a_concurrent_group_stays_concurrent() {
    let mut page = Page::with_grpc();
    page.set(SetupKey::Listener, "concurrent");
    page.send("A");
    page.toggle("A1", Behaviour::FailAlways);

    for clients in [Clients::Remoting, Clients::Grpc] {
        assert!(!switch(&mut page, clients).contains(&Difference::RetryPauses(clients)));
        assert_eq!(page.report().board.listener, Some(ListenerKind::Concurrent));
    }
}

#[test]
fn a_delay_is_reported_and_comes_back() {
    let mut page = Page::starter();
    page.send_delayed("A", 2);

    assert_eq!(switch(&mut page, Clients::Grpc), [Difference::Delay(parse_label("A1").unwrap())]);
    page.expect_after(10, "A1 not stored");

    switch(&mut page, Clients::Remoting);
    page.expect_after(0, "A1 handled after 7s");
}

#[test]
fn settings_and_faults_of_the_other_clients_are_reported() {
    let mut page = Page::starter();
    page.choose("p1", SetupKey::Selector, "by round-robin");
    page.choose("billing", SetupKey::Batch, "2");
    page.choose("billing", SetupKey::MaxReconsumeTimes, "-1");
    page.press("c1", "cut");

    let found = switch(&mut page, Clients::Grpc);
    assert!(
        matches!(
            &found[..],
            [
                Difference::Setting(SetupKey::Batch, _),
                Difference::UnlimitedRetries,
                Difference::Setting(SetupKey::Selector, _),
                Difference::Ineffective(_),
            ]
        ),
        "{found:?}"
    );
}

#[test]
fn the_calls_of_a_simple_consumer_are_reported() {
    let mut page = Page::with_grpc();
    page.choose("billing", SetupKey::Client, "simple by hand");
    page.press("c1", "receives");

    let found = switch(&mut page, Clients::Remoting);
    assert!(
        matches!(found.last(), Some(Difference::Ineffective(line)) if line.contains("receives")),
        "{found:?}"
    );
}

#[test]
fn a_statement_that_would_be_an_error_is_removed() {
    let mut page = Page::starter();
    page.choose("c1", SetupKey::Allocation, "circle");

    let removed = Difference::Removed("allocation of c1 is circle".into());
    assert_eq!(switch(&mut page, Clients::Grpc), [removed]);
}

#[test]
fn a_send_of_the_wrong_type_offers_the_topic_type() {
    let mut page = Page::starter();
    page.choose("p1", SetupKey::Selector, "by message-group");
    page.send("A");

    apply_remedy(&mut page);
    page.expect_after(5, "A1 handled");
}

#[test]
fn every_lesson_can_be_switched() {
    let mut failed = Vec::new();

    for (id, text) in sample(LESSONS) {
        for clients in [Clients::Grpc, Clients::Remoting] {
            let result = Conversion::of(text, clients)
                .map(|new| Clients::of(&Setup::read(&new.text).unwrap()));
            if result != Ok(Some(clients)) {
                failed.push(format!("{id}: {clients:?}: {result:?}"));
            }
        }
    }
    assert!(failed.is_empty(), "{}", failed.join("\n"));
}

#[test]
fn the_retry_limit_that_comes_and_goes_is_reported() {
    let mut page = Page::starter();
    page.choose("billing", SetupKey::MaxReconsumeTimes, "-1");
    assert_eq!(switch(&mut page, Clients::Grpc), [Difference::UnlimitedRetries]);
    assert_eq!(switch(&mut page, Clients::Remoting), [Difference::NoRetryLimit]);
}
