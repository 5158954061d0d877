//! Renaming in place.

use lockstep_scenario::{Lang, NameError, NameKind, Renamable, SetupEdit, SetupError, load};

use super::super::{Addition, Control, NEW_SHOP, STARTER_READY_MS, is_shop};
use super::{Page, run_until};
use crate::fixtures::LESSONS;
use crate::i18n::Locale;
use crate::sample::sample;

fn shop() -> String {
    format!(
        "{NEW_SHOP}at 3s p1 sends A1 B1\nat 4s c1 crashes\nat 5s billing max-reconsume-times 3\n"
    )
}

fn target(source: &str, shown: &str) -> Renamable {
    let mut all = Renamable::all(source, Lang::En).into_iter();
    all.find(|(_, name)| name == shown).unwrap_or_else(|| panic!("no {shown} in {source}")).0
}

fn rename(source: &str, shown: &str, name: &str) -> Result<String, SetupError> {
    SetupEdit::Rename(target(source, shown), name.to_owned()).apply(source)
}

fn facts(source: &str) -> Vec<lockstep_sim::protocol::fact::FactRecord> {
    let until_ms = load(source).unwrap().until_ms.min(90_000);
    run_until(source, until_ms).facts().to_vec()
}

impl Page {
    #[track_caller]
    pub(super) fn rename(&mut self, shown: &str, name: &str) {
        let target = target(&self.text(), shown);
        assert!(self.try_use(&Control::Rename(target, name.to_owned())), "{shown} to {name}");
    }
}

#[test]
fn a_name_that_rocketmq_accepts_replaces_every_use_and_the_label() {
    let mut source = shop();
    for (old, new) in [("Shop", "Checkout"), ("orders", "order-events"), ("billing", "ledger")] {
        source = rename(&source, old, new).unwrap();
    }

    assert!(["p1", "Shop", "商城", "orders", "billing"].iter().all(|old| !source.contains(old)));
    assert!(source.contains("at 3s Checkout sends A1 B1\n"), "{source}");
    assert!(source.contains("group    ledger reads order-events orderly,"), "{source}");
    assert!(is_shop(&source));
}

#[test]
fn any_other_name_is_a_label_and_the_run_stays_the_same() {
    let names = [
        "Order service",
        "订单服务",
        "say \"hi\"",
        "#7",
        "<b>x</b>",
        "100%",
        "%DLQ%billing",
        "a: b | c",
        "sends",
        "At",
        "and",
        "5s",
        "G1",
        "TBW102",
        "ａ，ｂ",
    ];
    let (source, expected) = (shop(), facts(&shop()));

    for old in ["Shop", "orders", "billing", "c1", "Order 1064"] {
        for name in names {
            let renamed =
                rename(&source, old, name).unwrap_or_else(|error| panic!("{name}: {error:?}"));
            let Renamable::Item(_, identifier) = target(&renamed, name) else { panic!("{name}") };

            assert!(
                identifier.chars().all(|c| c.is_ascii_alphanumeric() || c == '-'),
                "{identifier}"
            );
            assert_ne!(identifier, name);
            assert!(Renamable::all(&renamed, Lang::Zh).iter().any(|(_, shown)| shown == name));
            assert!(facts(&renamed) == expected, "{old} to {name}");
        }
    }
}

#[test]
fn the_identifier_of_a_label_is_no_ordinary_word() {
    for (old, name, identifier) in [
        ("orders", "Order events", "order-events"),
        ("orders", "订单事件", "topic-1"),
        ("billing", "Ledger!", "ledger-1"),
        ("Shop", "收银台", "p1"),
    ] {
        let source = rename(&shop(), old, name).unwrap();
        assert!(source.contains(&format!("label    {identifier}: {name}\n")), "{source}");
    }
}

#[test]
fn a_name_that_cannot_be_given_has_a_reason() {
    let long = "a long name ".repeat(2_000);
    for (old, name, error) in [
        ("Shop", " \t", NameError::Empty),
        ("Shop", "billing", NameError::Taken),
        ("Shop", "broker", NameError::Taken),
        ("Shop", "Order 1064", NameError::Taken),
        ("c1", "商城", NameError::Taken),
        ("c1", "p1", NameError::Taken),
        ("c1", "A2", NameError::Taken),
        ("c1", "q0", NameError::Taken),
        ("paid", "shipped", NameError::Taken),
        ("orders", &long, NameError::TooLong(24)),
        ("paid", "已经完成了支付", NameError::TooLong(12)),
        ("Shop", "a # b", NameError::Unwritable),
        ("paid", "`a`", NameError::Unwritable),
        ("Shop", "a\u{7}", NameError::Unwritable),
    ] {
        assert_eq!(rename(&shop(), old, name), Err(SetupError::Name(error)), "{old} to {name}");
    }
}

#[test]
fn an_event_is_renamed_for_all_its_messages_in_both_languages() {
    let program = load(&rename(&shop(), "paid", "approved").unwrap()).unwrap();
    let event = |label, lang| program.presentation.event(label).unwrap().get(lang);

    assert_eq!([event("A2", Lang::En), event("F2", Lang::Zh)], ["approved"; 2]);
    assert_eq!(event("A3", Lang::Zh), "发货");
}

#[test]
fn a_consumer_has_a_label_while_its_name_would_give_it_other_queues() {
    let first = rename(&shop(), "c1", "ledger-1").unwrap();
    assert_eq!(target(&first, "ledger-1"), Renamable::Item(NameKind::Consumer, "c1".to_owned()));

    let both = rename(&first, "c2", "ledger-2").unwrap();
    assert!(both.contains("at 4s ledger-1 crashes") && !both.contains("c1"), "{both}");
    assert!(facts(&both) == facts(&shop()));
}

#[test]
fn a_word_that_only_looks_like_the_name_stays() {
    let source = "topic a 1 queue\ngroup a reads a concurrent\ngroup b reads %DLQ%a concurrent\n\
        producer p\nat 1s p sends A1 tag a  # a\ngoal Let a work when A1 handled in a\n";
    let group = Renamable::Item(NameKind::Group, "a".to_owned());

    assert_eq!(
        SetupEdit::Rename(group, "g".to_owned()).apply(source).unwrap(),
        "topic a 1 queue\ngroup g reads a concurrent\ngroup b reads %DLQ%g concurrent\n\
        producer p\nat 1s p sends A1 tag a  # a\ngoal Let a work when A1 handled in g\n"
    );
}

#[test]
fn every_lesson_has_the_same_run_with_other_names() {
    let mut changed = Vec::new();

    for (id, source) in sample(LESSONS) {
        let mut renamed = (*source).to_owned();
        for (target, _) in Renamable::all(source, Lang::En) {
            let Renamable::Item(_, old) = &target else { continue };
            let edit = SetupEdit::Rename(target.clone(), format!("{old}-own"));
            match edit.apply(&renamed) {
                Ok(text) => renamed = text,
                Err(error) => changed.push(format!("{id}: {old}: {error:?}")),
            }
        }
        if facts(&renamed) != facts(source) {
            changed.push((*id).to_owned());
        }
    }
    assert_eq!(changed, [""; 0]);
}

#[test]
fn a_rename_keeps_the_clock_and_the_sentence_and_can_be_undone() {
    let mut page = Page::new(NEW_SHOP, STARTER_READY_MS);
    page.send("A");
    page.use_control(&Control::Crash(page.client("c1")));
    page.wait(25_000);
    page.player.pause();
    let (before, now_ms, sentence) = (page.text(), page.now_ms(), page.says());

    page.rename("c1", "Ledger west");
    assert_eq!((page.now_ms(), page.player.is_playing()), (now_ms, false));
    assert!(sentence.contains("c1"), "{sentence}");
    assert_eq!(page.says(), sentence.replace("c1", "Ledger west"));

    page.controller.undo(&mut page.player);
    assert_eq!(page.text(), before);
}

#[test]
fn a_renamed_shop_is_still_built_from_the_start() {
    let mut page = Page::new(NEW_SHOP, STARTER_READY_MS);
    page.rename("Shop", "Checkout");
    page.rename("billing", "总账");
    for control in [Control::Add(Addition::Producer), Control::AddConsumer, Control::Queues(3)] {
        page.use_control(&control);
    }

    assert!(page.report().marks.is_empty(), "{}", page.text());
    assert!(matches!(target(&page.text(), "App"), Renamable::Item(NameKind::Producer, _)));
    assert_eq!(page.player.scenario().with_labels("In group-1:", Locale::En), "In 总账:");
}
