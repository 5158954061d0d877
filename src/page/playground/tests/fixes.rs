//! "Fix it".

use super::super::fix::{Figure, Fix, FixText, find, preview};
use super::super::{Behaviour, Clients, Concern, Control, Question, STARTER};
use super::questions::{WATCHED_MS, asked};
use super::{Page, play_randomly, run_until};
use crate::i18n::Locale;
use crate::sample::share;

const SEEDED_RUNS: usize = 100;

fn titles(fixes: &[Fix]) -> Vec<&str> {
    fixes.iter().map(|fix| fix.title.as_str()).collect()
}

impl Page {
    pub(super) fn fixes(&mut self) -> Vec<Fix> {
        let concern = self.report().board.concern.expect("the sentence reports a problem");
        find(&self.text(), concern, self.now_ms(), self.locale()).unwrap()
    }

    /// Tries and undoes each fix, and returns their number.
    fn try_each_fix(&mut self) -> usize {
        let mut fixes = self.fixes();
        assert!((1..=3).contains(&fixes.len()), "{}", self.text());
        assert!(fixes.iter().all(|fix| !fix.setting.is_empty()), "{fixes:?}");
        fixes.retain(|fix| !fix.is_advice());

        let hash = self.session().hash();
        let unfixed = self.text();
        for fix in &fixes {
            assert!(self.try_use(&Control::Fix(fix.clone().into())));
            assert_eq!(self.report().fix.as_deref(), Some(fix));

            self.player.jump_to(fix.until_ms);
            let before = run_until(&unfixed, fix.until_ms);
            assert_eq!(
                Figure::all([&before, &self.session()], fix.until_ms, FixText(self.locale())),
                fix.figures
            );
            assert!(!fix.cost.is_empty() && fix.from_ms < fix.until_ms, "{fix:?}");

            self.controller.undo(&mut self.player);
            assert_eq!(self.session().hash(), hash, "{}", self.text());
        }
        fixes.len()
    }
}

#[test]
fn a_crash_gets_a_graceful_stop_a_shorter_lease_and_idempotence() {
    let mut page = Page::starter();
    page.send_each("AA");
    page.wait(2_000);
    page.use_control(&Control::Crash(page.client("c1")));

    let fixes = page.fixes();
    assert_eq!(
        titles(&fixes),
        ["Shut down gracefully", "Let the lock expire sooner", "Ignore repeated messages"]
    );
    assert!(fixes[1].setting.starts_with("A trade-off"), "{:?}", fixes[1]);
    assert!(fixes[0].code.contains("setAwaitTerminationMillisWhenShutdown(10000)"));
    assert!((3_500..3_700).contains(&fixes[0].from_ms), "a second before the crash");

    page.use_control(&Control::Fix(fixes[0].clone().into()));
    page.expect_after(10, "A1 A2 handled once");
}

#[test]
fn a_poison_message_is_repaired_or_set_aside_with_or_without_a_limit() {
    let mut unlimited = asked(Question::with_id("poison-message").unwrap(), Clients::Remoting);
    unlimited.wait(WATCHED_MS);

    let mut shop = Page::starter();
    shop.send_each("A");
    shop.toggle("A1", Behaviour::FailAlways);
    shop.send_each("C");
    shop.wait(4_000);

    for page in [&mut unlimited, &mut shop] {
        assert_eq!(
            titles(&page.fixes()),
            ["Repair the listener", "Set the message aside", "Catch permanent errors"]
        );
        assert_eq!(page.try_each_fix(), 2);
    }

    let text = FixText(unlimited.locale());
    let limit = &unlimited.fixes()[1];
    assert!(text.main_figure(limit).contains("longest stall ongoing → "), "{limit:?}");
    assert_eq!(text.shortcomings(limit), "Side effects: dead letters 0 → 1.");
}

#[test]
fn a_concurrent_listener_under_traffic_gets_order_alone_and_then_capacity() {
    let traffic = "at 3s p1 sends 2000 messages over 400 groups, 5 a second\nat 4s billing handles in 1s..3s\n";
    let page = Page::new(&(STARTER.replace("orderly", "concurrent") + traffic), 200_000);

    let fixes = find(&page.text(), Concern::Disorder, page.now_ms(), page.locale()).unwrap();
    assert_eq!(titles(&fixes), ["Consume in order", "Consume in order + Add queues"]);
    assert!(fixes[0].cost.starts_with("The capacity falls from about"), "{:?}", fixes[0]);
    assert_eq!(fixes[0].release, "5.5.0");
}

#[test]
fn each_question_starts_with_its_expected_fix() {
    let mut missed = Vec::new();
    for question in Question::all() {
        let mut lines = include_str!("first-fixes.txt").lines();
        let wanted = lines.find_map(|line| line.strip_prefix(question.id)?.strip_prefix(' '));

        for clients in [Clients::Remoting, Clients::Grpc] {
            let mut page = asked(*question, clients);
            let mut last = None;
            while page.now_ms() < WATCHED_MS {
                page.wait(2_000);
                last = page.report().board.concern.map(|concern| (concern, page.now_ms())).or(last);
            }

            let fixes = last
                .map(|(concern, at_ms)| find(&page.text(), concern, at_ms, page.locale()).unwrap());
            let first = fixes.as_ref().map_or("none", |fixes| &fixes[0].title);
            if Some(first) != wanted {
                missed.push(format!(
                    "{} {clients:?} {last:?}: {:?}",
                    question.id,
                    fixes.as_deref().map(titles)
                ));
            }
        }
    }
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}

#[test]
fn every_question_that_ends_in_harm_has_a_fix_or_advice() {
    for question in Question::all() {
        for clients in [Clients::Remoting, Clients::Grpc] {
            let mut page = asked(*question, clients);
            page.wait(WATCHED_MS);

            let report = page.report();
            let counters = report.counters;
            let harm = counters.out_of_order
                + counters.duplicates
                + counters.dead_letters
                + counters.missing
                + counters.failed_sends
                + counters.waiting;
            if harm > 0 || report.board.concern.is_some() {
                page.try_each_fix();
            }
        }
    }
}

#[test]
fn in_seeded_runs_a_fix_has_the_figures_of_its_card_and_can_be_undone() {
    let has_fix = |seed: &u64| {
        let mut tried = None;
        play_randomly(*seed, |page| {
            let report = page.report();
            if tried.is_none() && report.board.concern.is_some() {
                tried = Some(page.try_each_fix());
            }
        });
        tried > Some(0)
    };
    let runs = share(SEEDED_RUNS);
    assert_eq!((0..1_000).filter(has_fix).take(runs).count(), runs);
}

#[test]
fn a_slow_call_is_found_and_bounded() {
    let mut page = Page::starter();
    page.send_each("A");
    page.toggle("A1", Behaviour::Slow);
    page.send_each("A");
    page.wait(3_000);

    assert_eq!(titles(&page.fixes()), ["Find and bound the slow call"]);
    assert_eq!(page.try_each_fix(), 1);
}

#[test]
fn a_tried_fix_is_described_until_its_replay_rests_and_then_gives_one_figure() {
    let mut page = asked(Question::with_id("more-queues").unwrap(), Clients::Remoting);
    page.wait(WATCHED_MS);
    let fix = page.fixes().remove(0);
    assert!(page.try_use(&Control::Fix(fix.clone().into())));

    page.wait_until(fix.from_ms);
    let headline = page.report().headline;
    assert_eq!(headline.lead, "Same actions, replayed with “Drain before resizing”.");
    assert!(headline.outcome.starts_with("Sending now pauses"), "{headline:?}");

    page.wait(WATCHED_MS);
    assert_eq!(page.report().headline.outcome, "Result: out of order 1 → 0.");
}

#[test]
fn a_wait_that_a_setting_brings_back_has_no_fix() {
    let mut page = Page::starter();
    page.set(lockstep_scenario::SetupKey::Listener, "concurrent");
    page.send_each("AAA");
    page.wait(10_000);
    page.set(lockstep_scenario::SetupKey::Listener, "orderly");

    let report = page.report();
    assert_eq!((report.kind, report.board.concern), ("later", None));
}

#[test]
fn the_whole_run_has_fixes_before_its_problem_appears() {
    let source = format!("{STARTER}at 3s p1 sends A1 A2\nat 4s c1 crashes\n");
    let fixes = find(&source, Concern::Any, 0, crate::i18n::Locale::En).unwrap();
    assert_eq!(titles(&fixes)[0], "Shut down gracefully");
}

#[test]
fn a_loss_without_a_remedy_does_not_get_the_advice_for_a_failed_send() {
    let source = format!(
        "{STARTER}message-model of billing is broadcasting\nat 3s p1 sends A1 A2 A3\n\
         at 5.5s c1 crashes\nat 15s c1 starts\n"
    );
    let fixes = find(&source, Concern::Loss, 60_000, crate::i18n::Locale::En).unwrap();
    assert_eq!(titles(&fixes), ["Keep a copy of each message"]);
}

#[test]
fn a_processed_message_whose_offset_stands_is_not_said_to_wait() {
    let source = STARTER.replace("handles in 2s", "handles in 2s, autocommit off");
    let mut page = Page::starter_with(&source);
    page.send("A");
    page.player.jump_to(60_000);

    let sentence = page.says();
    assert!(sentence.contains("offset was not committed"), "{sentence}");
}

#[test]
fn disorder_after_a_resize_gets_no_recovery() {
    let mut page = Page::starter();
    page.send("A");
    page.use_control(&Control::Traffic(2));
    page.wait_until(15_500);
    page.send("B");
    page.wait_until(18_150);
    page.use_control(&Control::Queues(3));
    page.wait_until(54_000);

    let fixes = page.fixes();
    assert_eq!(titles(&fixes)[0], "Drain before resizing", "{}\n{fixes:?}", page.says());
}

#[test]
fn a_stall_that_ends_is_better_than_one_that_does_not() {
    let mut page = Page::starter();
    page.use_control(&Control::RemoveConsumer);
    page.use_control(&Control::RemoveConsumer);
    page.send("A");

    let fixes = page.fixes();
    assert!(!fixes[0].is_advice(), "{fixes:?}");
    assert_eq!(FixText(page.locale()).worse_figures(&fixes[0]), None, "{fixes:?}");
}

#[test]
fn under_traffic_the_first_remedy_is_known_before_any_replay() {
    let traffic = "at 3s p1 sends 2400 messages over 8 groups, 20 a second\n";
    let source = STARTER.replace("until 10m", "until 2m").replace("in 2s", "in 50ms") + traffic;
    let concurrent = source.replace("orderly", "concurrent").replace("in 50ms", "in 50ms..2s");

    for (source, concern) in
        [(source + "at 20s c1 crashes\n", Concern::Stall), (concurrent, Concern::Disorder)]
    {
        let first = preview(&source, concern, 25_000, Locale::En).unwrap();
        let fixes = find(&source, concern, 25_000, Locale::En).unwrap();
        assert!(
            first.is_advice() && fixes[0].title.starts_with(&first.title),
            "{first:?} {fixes:?}"
        );
    }
    assert_eq!(preview(STARTER, Concern::Any, 25_000, Locale::En), None);
}
