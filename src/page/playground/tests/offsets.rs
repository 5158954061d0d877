//! Offsets: the preview of a reset, retention, and the keys that a resize moves.

use std::collections::BTreeSet;

use fastrand::Rng;
use lockstep_sim::base::ids::{GroupId, MessageQueue, MsgId};
use lockstep_sim::protocol::fact::Fact;
use lockstep_view::lifecycle::{Lifecycle, State};

use super::super::offsets::Offsets;
use super::super::{Behaviour, Clients, Control, STARTER, STARTER_READY_MS};
use crate::fixtures::Page;
use crate::i18n::Locale;

impl Page {
    /// Reads the offsets of the queue that has a message.
    fn offsets<T>(&mut self, label: &str, read: impl FnOnce(&Offsets<'_>) -> T) -> T {
        let msg = self.message(label);
        self.with_present(|_, now| {
            let queue: MessageQueue = now.run.queue_of(msg).unwrap();
            read(&Offsets::of(&now.run, queue, Some(GroupId(0)), Locale::En))
        })
    }

    fn range(&mut self, label: &str) -> (i64, Option<i64>, i64) {
        self.offsets(label, |offsets| (offsets.min, offsets.consumer, offsets.max))
    }

    fn states(&mut self, label: &str) -> Vec<State> {
        let msg = self.message(label);
        let visits = self.with_present(|_, now| Lifecycle::of(&now.run.run(), msg, None).visits);
        visits.iter().map(|visit| visit.state).collect()
    }

    fn stop_consumers(&mut self) {
        for _ in 0..2 {
            self.use_control(&Control::RemoveConsumer);
        }
    }

    /// Returns the messages whose listener calls have started since a time.
    fn started_since(&self, since_ms: i64) -> BTreeSet<MsgId> {
        let session = self.session();
        let later = session.facts().iter().filter(|record| record.at_ms > since_ms);
        let started = later.filter_map(|record| match record.fact {
            Fact::HandlingStarted { msg, .. } => Some(msg),
            _ => None,
        });
        started.collect()
    }
}

#[test]
fn a_reset_repeats_and_skips_the_messages_that_its_preview_names() {
    let mut previews = BTreeSet::new();
    for seed in 0..24 {
        let mut rng = Rng::with_seed(seed);
        let mut page = Page::starter();
        if seed % 2 == 1 {
            page.use_control(&Control::Clients(Clients::Grpc));
        }

        let (processed, waiting) = (rng.u32(1..4), rng.u32(0..3));
        (0..processed).for_each(|_| page.send("A"));
        page.wait(30_000);
        if waiting > 0 {
            page.stop_consumers();
            page.wait(30_000);
            (0..waiting).for_each(|_| page.send("A"));
        }
        let all = processed + waiting;
        assert_eq!(page.range("A1"), (0, Some(processed.into()), all.into()), "seed {seed}");

        let target = rng.u32(0..=all);
        let Some(reset) = page.offsets("A1", |offsets| offsets.reset(target.into())) else {
            assert_eq!(target, processed);
            continue;
        };
        let reset_ms = page.now_ms();
        page.run_command(reset.command);
        if waiting > 0 {
            page.use_control(&Control::AddConsumer);
        }
        page.wait(90_000);

        let started = page.started_since(reset_ms);
        let repeated = (0..processed).map(MsgId).filter(|msg| started.contains(msg));
        let skipped = (processed..all).map(MsgId).filter(|msg| !started.contains(msg));
        assert_eq!(
            (reset.repeated, reset.skipped),
            (repeated.collect(), skipped.collect()),
            "seed {seed}"
        );
        previews.insert(reset.preview);
    }

    assert!(previews.contains("A reset to offset 0 repeats A1, A2 and A3."), "{previews:?}");
    assert!(previews.iter().any(|preview| preview.contains("skips A")), "{previews:?}");
}

#[test]
fn a_broker_without_the_server_side_reset_has_a_fixed_flag() {
    let mut page = Page::new(&STARTER.replace("model    5.5", "model    4.9"), STARTER_READY_MS);
    page.send("A");

    let (can_reset, note) =
        page.offsets("A1", |offsets| (offsets.can_reset(), offsets.note(false)));
    assert!(!can_reset && note.contains("cannot reset one queue"), "{note}");
}

#[test]
fn the_window_follows_the_flag_as_little_as_it_can() {
    let mut page = Page::starter();
    (0..20).for_each(|_| page.send("A"));

    let moves = [(None, 10), (Some(8), 12), (Some(8), 13), (Some(8), 7), (Some(19), 20), (None, 0)];
    let firsts = page
        .offsets("A1", |offsets| moves.map(|(first, flag)| offsets.window(first, flag, 5).start));
    assert_eq!(firsts, [8, 8, 9, 7, 16, 0]);
}

#[test]
fn retention_deletes_all_but_the_newest_file_in_one_action() {
    let mut page = Page::starter();
    assert!(!page.report().board.can_expire);
    ["A", "A", "A"].into_iter().for_each(|series| page.send(series));
    page.wait(15_000);
    let before = page.text();

    page.use_control(&Control::LetRetentionPass);
    assert_eq!(page.range("A1"), (2, Some(3), 3));
    let headline = page.report().headline;
    assert_eq!(
        [headline.lead, headline.outcome],
        [
            "Retention passed, set to 1 h with small files.",
            "The broker deleted the files with A1 and A2."
        ]
    );
    assert_eq!(
        page.states("A1"),
        [State::Initialized, State::Ready, State::InFlight, State::Acknowledged, State::Deleted]
    );
    let note = page.offsets("A1", |offsets| offsets.reset(2).unwrap().note);
    assert!(note.contains("earlier messages are deleted"), "{note}");

    page.controller.undo(&mut page.player);
    assert_eq!(page.text(), before);
    assert_eq!(page.range("A1").0, 0);
}

#[test]
fn retention_can_pass_again_and_keeps_the_past() {
    let mut page = Page::starter();
    page.send("A");
    page.use_control(&Control::LetRetentionPass);
    assert!(page.says().contains("always keeps its newest file"), "{}", page.says());

    for (count, min) in [(2, 2), (25, 27)] {
        (0..count).for_each(|_| page.send("A"));
        page.wait(70_000);
        page.use_control(&Control::LetRetentionPass);
        assert_eq!((page.range("A1").0, page.report().counters.missing), (min, 0));
    }
}

#[test]
fn retention_leaves_the_offset_of_a_stopped_group_below_the_minimum() {
    let mut page = Page::starter();
    page.send("A");
    page.wait(10_000);
    page.stop_consumers();
    ["A", "A", "A"].into_iter().for_each(|series| page.send(series));

    page.use_control(&Control::LetRetentionPass);
    assert_eq!(page.range("A1"), (3, Some(1), 4));
    assert!(page.offsets("A1", |offsets| offsets.note(true)).contains("below the minimum"));
    assert!(page.says().contains("deleted"), "{}", page.says());

    page.use_control(&Control::AddConsumer);
    page.wait(40_000);
    assert_eq!((page.range("A1"), page.report().counters.missing), ((3, Some(4), 4), 2));
}

#[test]
fn a_resize_says_how_many_keys_have_moved() {
    let mut page = Page::starter();
    ["A", "B", "C"].into_iter().for_each(|series| page.send(series));
    page.wait(10_000);

    page.use_control(&Control::Queues(3));
    assert!(!page.says().contains("moved"), "the producer still has its old route");
    page.wait(30_000);
    let shown = |page: &mut Page| page.report().headline.texts().join(" ");
    assert!(shown(&mut page).contains("3 of 3 keys moved."), "{}", shown(&mut page));

    page.send("A");
    page.wait(30_000);
    assert!(shown(&mut page).contains("3 of 3 keys moved."), "{}", shown(&mut page));

    // Only A has a message under the route in between.
    page.use_control(&Control::Queues(2));
    page.wait(30_000);
    assert!(shown(&mut page).contains("1 of 3 keys moved."), "{}", shown(&mut page));
}

#[test]
fn one_choice_replaces_the_behaviours_of_a_message() {
    use Behaviour::{FailAlways, FailOnce, Slow};

    assert_eq!(Behaviour::toggles(&[FailOnce], Some(FailAlways)), [FailAlways]);
    assert_eq!(Behaviour::toggles(&[FailOnce], Some(Slow)), [FailOnce, Slow]);
    assert_eq!(Behaviour::toggles(&[FailAlways, Slow], Some(Slow)), [FailAlways]);
    assert_eq!(Behaviour::toggles(&[FailAlways, Slow], None), [FailAlways, Slow]);
}
