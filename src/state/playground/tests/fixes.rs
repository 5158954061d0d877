//! "Fix it".

use super::super::fix::{find, Figure, Fix, FixText, Rating};
use super::super::{Clients, Control, ManualRun, Question};
use super::questions::{asked, WATCHED_MS};
use super::{play_randomly, start, Player};

const SEEDED_RUNS: usize = 100;

impl Player {
    pub(super) fn fixes(&mut self) -> Vec<Fix> {
        let concern = self.report().board.concern.expect("the sentence reports a problem");
        find(&self.text(), concern, self.now_ms, self.locale).unwrap()
    }

    /// Tries and undoes each fix, and returns their number.
    fn try_each_fix(&mut self) -> usize {
        let mut fixes = self.fixes();
        assert!((1..=3).contains(&fixes.len()), "{}", self.text());
        assert!(fixes.iter().all(|fix| !fix.setting.is_empty()), "{fixes:?}");
        fixes.retain(|fix| fix.rating != Rating::Advice);

        let hash = self.session.hash();
        for fix in &fixes {
            let unfixed =
                ManualRun::of(self.source.as_str().into(), self.text().into(), &self.session);
            assert!(self.try_use(&Control::Fix(fix.clone().into())));
            assert_eq!(self.report().fix.as_deref(), Some(fix));

            self.session.seek_time(fix.until_ms);
            let (_, before) = start(&unfixed.text, fix.until_ms);
            assert_eq!(
                Figure::all([&before, &self.session], fix.until_ms, FixText(self.locale)),
                fix.figures
            );
            assert!(!fix.cost.is_empty() && fix.from_ms < fix.until_ms, "{fix:?}");

            self.reopen(unfixed.source.to_string());
            self.session = unfixed.session;
            self.session.seek_time(self.now_ms);
            assert_eq!(self.session.hash(), hash, "{}", self.text());
        }
        fixes.len()
    }
}

#[test]
fn a_crash_gets_a_graceful_stop_a_shorter_lease_and_idempotence() {
    let mut player = Player::starter();
    player.send_each("AA");
    player.wait(2_000);
    player.use_control(&Control::Crash(player.client("c1")));

    let fixes = player.fixes();
    let cards: Vec<_> = fixes.iter().map(|fix| (fix.title.as_str(), fix.rating)).collect();
    assert_eq!(
        cards,
        [
            ("Shut down gracefully", Rating::Recommended),
            ("Let the lock expire sooner", Rating::TradeOff),
            ("Ignore repeated messages", Rating::Partial)
        ]
    );
    assert!(fixes[0].code.contains("setAwaitTerminationMillisWhenShutdown(10000)"));
    assert!((3_500..3_700).contains(&fixes[0].from_ms), "a second before the crash");

    player.use_control(&Control::Fix(fixes[0].clone().into()));
    player.expect_after(10, "A1 A2 handled once");
}

#[test]
fn a_stall_that_outlasts_the_run_has_no_length() {
    let mut player = asked(Question::with_id("poison-message").unwrap(), Clients::Remoting);
    player.wait(WATCHED_MS);

    let text = FixText(player.locale);
    let limit = &player.fixes()[0];
    assert!(text.improvements(limit).contains("longest stall ongoing → "), "{limit:?}");
    assert_eq!(text.shortcomings(limit), "Side effects: dead letters 0 → 1.");
}

#[test]
fn every_question_that_ends_in_harm_has_a_fix_or_advice() {
    for question in Question::all() {
        for clients in [Clients::Remoting, Clients::Grpc] {
            let mut player = asked(*question, clients);
            player.wait(WATCHED_MS);

            let report = player.report();
            let counters = report.counters;
            let harm = counters.out_of_order
                + counters.duplicates
                + counters.dead_letters
                + counters.missing
                + counters.failed_sends
                + counters.waiting;
            if harm > 0 || report.board.concern.is_some() {
                player.try_each_fix();
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn in_seeded_runs_a_fix_has_the_figures_of_its_card_and_can_be_undone() {
    let has_fix = |seed: &u64| {
        let mut tried = None;
        play_randomly(*seed, |player| {
            let report = player.report();
            if tried.is_none() && report.board.concern.is_some() {
                tried = Some(player.try_each_fix());
            }
        });
        tried > Some(0)
    };
    assert_eq!((0..1_000).filter(has_fix).take(SEEDED_RUNS).count(), SEEDED_RUNS);
}
