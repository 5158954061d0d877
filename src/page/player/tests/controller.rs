//! The playground's controller: Undo, Reset, and the effects on the address.

use lockstep_scenario::{SetupItem, SetupKey};
use lockstep_sim::base::ids::ClientId;

use crate::fixtures::Page;
use crate::player::Effect;
use crate::playground::{Addition, Control, NEW_SHOP, Notice, Question, STARTER_READY_MS};

fn shop() -> Page {
    Page::new(NEW_SHOP, STARTER_READY_MS)
}

fn send() -> Control {
    Control::Send { series: "A".into(), delay_level: 0 }
}

fn concurrent() -> Control {
    Control::Set(SetupItem::Group("billing".into()), SetupKey::Listener, "concurrent".into())
}

/// Takes the effects, and returns for each address whether it is a new entry in the history.
fn entries(page: &mut Page) -> Vec<bool> {
    let effects = page.player.take_effects().into_iter();
    effects
        .filter_map(|effect| match effect {
            Effect::Address { is_new_entry, .. } => Some(is_new_entry),
            _ => None,
        })
        .collect()
}

#[test]
fn undo_removes_actions_settings_questions_and_a_reset_in_turn() {
    let mut page = shop();
    let mut sources = Vec::new();
    for control in [send(), concurrent(), send(), Control::AddConsumer] {
        sources.push(page.text());
        page.use_control(&control);
    }

    sources.push(page.text());
    page.controller.ask(&mut page.player, Question::with_id("round-robin").unwrap());

    sources.push(page.text());
    page.controller.reset(&mut page.player);
    assert_eq!((page.text().as_str(), page.now_ms()), (NEW_SHOP, STARTER_READY_MS));

    for source in sources.iter().rev() {
        page.controller.undo(&mut page.player);
        assert_eq!(page.text(), *source);
    }
    assert!(!page.player.history().can_undo());
}

#[test]
fn an_action_in_the_past_replaces_the_later_ones_with_a_notice() {
    let mut page = shop();
    page.wait(5_000);
    page.use_control(&Control::Crash(ClientId(0)));

    page.wait_until(3_000);
    page.use_control(&send());

    assert!(!page.text().contains("crashes"), "{}", page.text());
    assert_eq!(page.controller.notice(&page.player), Some(&Notice::FutureReplaced));
}

#[test]
fn only_the_first_action_outside_the_playground_adds_an_entry_to_the_history() {
    for (is_playground, expected) in [(true, [false, false]), (false, [true, false])] {
        let mut page = shop();
        page.player.set_playground(is_playground);
        page.controller.use_control(&mut page.player, &send());
        page.controller.use_control(&mut page.player, &send());

        assert_eq!(entries(&mut page), expected);
    }
}

#[test]
fn a_new_consumer_group_is_shown() {
    let mut page = shop();
    page.controller.use_control(&mut page.player, &Control::Add(Addition::Group));

    let effects = page.player.take_effects();
    assert!(effects.ends_with(&[Effect::ShowGroup(1), Effect::Uncover]), "{effects:?}");
}
