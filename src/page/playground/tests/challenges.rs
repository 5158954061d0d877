//! The built-in challenges: their solutions, and attempts that must not count.

use lockstep_scenario::{
    PlaygroundControl, SetupItem, SetupKey, format, missing_translations, parse, warnings,
};
use lockstep_sim::base::ids::{BrokerId, Ms};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::{ActionTarget, available_actions};

use super::super::{Behaviour, Challenge, Control, GoalState, Outlook, setting_control};
use super::Page;
use Step::{
    AddConsumer, Crash, Delayed, Queues, RemoveConsumer, Restart, Rewind, Selector, Send, Set,
    SkipUntil, StartBroker, SyncFlush, Toggle, WaitUntil,
};

#[derive(Clone, Copy, Debug)]
enum Step {
    Send(&'static str),
    /// Sends a message of series A with a delay level.
    Delayed(u8),
    Toggle(&'static str, Behaviour),
    Set(SetupKey, &'static str),
    Selector(&'static str),
    Crash(&'static str),
    RemoveConsumer,
    Restart(&'static str),
    SyncFlush,
    StartBroker,
    /// Resets the offset to a message, from its menu.
    Rewind(&'static str),
    Queues(u16),
    /// Skips waits until so many messages have been processed.
    SkipUntil(usize),
    WaitUntil(Ms),
    AddConsumer,
}

const FAIL_A2: Step = Toggle("A2", Behaviour::FailAlways);
const CONCURRENT: Step = Set(SetupKey::Listener, "concurrent");
const ORDERLY: Step = Set(SetupKey::Listener, "orderly");
const PUSH: Step = Set(SetupKey::Client, "grpc push");
const IDEMPOTENT: Step = Set(SetupKey::Idempotent, "idempotent");

const fn limit(count: &'static str) -> Step {
    Set(SetupKey::MaxReconsumeTimes, count)
}

/// The steps of each challenge's last hint.
const SOLUTIONS: [&[Step]; Challenge::COUNT] = [
    &[Send("A"), FAIL_A2, Send("C")],
    &[Send("A"), Send("A"), FAIL_A2, limit("1")],
    &[Crash("c1")],
    &[Send("A"), Send("A"), FAIL_A2, Selector("by round-robin")],
    &[FAIL_A2, CONCURRENT],
    &[ORDERLY, Selector("by hash")],
    &[limit("5")],
    &[IDEMPOTENT],
    &[SkipUntil(2), Send("A")],
    &[Delayed(5)],
    &[ORDERLY, PUSH],
    &[SyncFlush, StartBroker, SkipUntil(2), Send("A")],
    &[IDEMPOTENT, Rewind("A2"), SkipUntil(4), Send("A")],
];

/// Plausible attempts that miss the point, by challenge.
const DETOURS: &[(usize, &[Step])] = &[
    (1, &[Send("B"), Toggle("B2", Behaviour::FailAlways), Send("C")]),
    (1, &[Send("C"), Toggle("C2", Behaviour::FailAlways)]),
    (2, &[Send("A"), Send("A"), FAIL_A2]),
    (2, &[Send("A"), Send("A"), limit("0")]),
    (3, &[RemoveConsumer, RemoveConsumer]),
    (3, &[Crash("c2")]),
    (4, &[Send("A"), Send("A"), FAIL_A2]),
    (5, &[FAIL_A2]),
    (5, &[CONCURRENT]),
    (6, &[ORDERLY]),
    (6, &[Selector("by hash")]),
    (7, &[limit("3")]),
    (7, &[CONCURRENT]),
    (8, &[CONCURRENT]),
    (8, &[limit("0")]),
    (9, &[Send("A")]),
    (9, &[Queues(2), Send("A")]),
    (10, &[Delayed(4)]),
    (10, &[Delayed(6)]),
    (11, &[ORDERLY]),
    (11, &[PUSH]),
    (11, &[ORDERLY, IDEMPOTENT]),
    (11, &[ORDERLY, Toggle("A2", Behaviour::Slow)]),
    (12, &[StartBroker, Send("A")]),
    (12, &[SyncFlush, StartBroker, Send("A")]),
    (13, &[Crash("c1"), Restart("c1"), Send("A")]),
    (13, &[Rewind("A2"), SkipUntil(4), Send("A")]),
];

/// Attempts that satisfy the goal's condition, but only in this run.
const LUCKY: &[(usize, &[Step])] = &[
    (6, &[WaitUntil(5_000), RemoveConsumer, RemoveConsumer, WaitUntil(11_000), AddConsumer]),
    (8, &[IDEMPOTENT, CONCURRENT]),
    (10, &[WaitUntil(41_000), Delayed(2)]),
    (11, &[PUSH, Toggle("A3", Behaviour::FailOnce)]),
    (12, &[SyncFlush, CONCURRENT, StartBroker, SkipUntil(2), Send("A")]),
    (13, &[IDEMPOTENT, CONCURRENT, Rewind("A2"), SkipUntil(4), Send("A")]),
];

/// Takes a step with a control that the challenge allows.
fn take(page: &mut Page, step: Step) {
    let control = match step {
        Send(series) => {
            page.send(series);
            PlaygroundControl::Send
        }
        Delayed(level) => {
            page.send_delayed("A", level);
            PlaygroundControl::Delay
        }
        Toggle(label, behaviour) => {
            page.toggle(label, behaviour);
            behaviour.control()
        }
        Set(key, value) => {
            page.set(key, value);
            setting_control(key).unwrap()
        }
        Selector(value) => {
            let producer = SetupItem::Producer("p1".into());
            page.use_control(&Control::Set(producer, SetupKey::Selector, value.into()));
            PlaygroundControl::Selector
        }
        Crash(name) => {
            page.use_control(&Control::Crash(page.client(name)));
            PlaygroundControl::Crash
        }
        RemoveConsumer => {
            page.use_control(&Control::RemoveConsumer);
            PlaygroundControl::Consumers
        }
        AddConsumer => {
            page.use_control(&Control::AddConsumer);
            PlaygroundControl::Consumers
        }
        WaitUntil(at_ms) => return page.wait_until(at_ms),
        Queues(count) => {
            page.use_control(&Control::Queues(count));
            PlaygroundControl::Queues
        }
        Restart(name) => {
            page.use_control(&Control::Restart(page.client(name)));
            PlaygroundControl::Restart
        }
        StartBroker => {
            page.use_control(&Control::StartHost(ActionTarget::Broker(BrokerId(0))));
            PlaygroundControl::Restart
        }
        SyncFlush => {
            page.use_control(&Control::Set(
                SetupItem::Run,
                SetupKey::FlushDiskType,
                "SYNC_FLUSH".into(),
            ));
            return assert!(page.report().board.allowed.is_all());
        }
        Rewind(label) => {
            let target = ActionTarget::Subject(Subject::Message(page.message(label)));
            let menu = page
                .with_present(|_, now| available_actions(&now.run.run(), target, Some(now.group)));
            let reset =
                menu.into_iter().find(|one| matches!(one.command, Command::ResetOffset { .. }));
            page.run_command(reset.unwrap().command);
            return assert!(page.report().board.allowed.is_all());
        }
        SkipUntil(count) => {
            while page.report().counters.processed < count {
                assert!(page.now_ms() < 900_000, "{count} messages are never processed");
                if page.report().wait_until_ms.is_some() {
                    page.skip();
                }
                page.wait(1_000);
            }
            return;
        }
    };
    assert!(page.report().board.allowed.has(control), "{step:?} is not allowed");
}

fn attempt(challenge: &Challenge, steps: &[Step], pause_ms: Ms) -> Page {
    let mut page = Page { pause_ms, ..Page::new(&challenge.source, challenge.start_ms) };
    steps.iter().for_each(|step| take(&mut page, *step));
    assert!(Challenge::is_attempt_at(&challenge.source, &page.text()), "{steps:?}");
    page
}

/// Takes the steps, and returns whether the goal is reached at any time in the next `watch_ms`.
fn reaches_goal(number: usize, steps: &[Step], pause_ms: Ms, watch_ms: Ms) -> bool {
    watch(attempt(&Challenge::built_in(number).unwrap(), steps, pause_ms), watch_ms)
}

fn watch(mut page: Page, watch_ms: Ms) -> bool {
    outcome(&mut page, watch_ms).is_some() && page.report().is_solved()
}

/// Returns the page's verdict as soon as the goal's condition holds.
fn outcome(page: &mut Page, watch_ms: Ms) -> Option<GoalState> {
    let end_ms = page.now_ms() + watch_ms;
    while page.with_present(|_, now| GoalState::of(now.scenario, &now.run))
        != Some(GoalState::Reached)
    {
        let next_ms = page.session().next_event_at().filter(|at_ms| *at_ms <= end_ms)?;
        page.wait_until(next_ms);
    }
    page.report().goal
}

#[test]
fn the_last_hint_solves_each_challenge_for_a_quick_and_a_slow_hand() {
    for (number, steps) in (1..).zip(SOLUTIONS) {
        for pause_ms in [300, 5_000, 45_000] {
            assert!(reaches_goal(number, steps, pause_ms, 180_000), "{number} at {pause_ms} ms");
        }
    }
}

#[test]
fn waiting_solves_no_challenge() {
    for number in 1..=Challenge::COUNT {
        assert!(!reaches_goal(number, &[], 0, 900_000), "{number}");
    }
}

#[test]
fn a_detour_does_not_count() {
    let counted =
        DETOURS.iter().filter(|(number, steps)| reaches_goal(*number, steps, 300, 180_000));
    assert_eq!(format!("{:?}", counted.collect::<Vec<_>>()), "[]");
}

#[test]
fn luck_solves_no_challenge() {
    for (number, steps) in LUCKY {
        let mut page = attempt(&Challenge::built_in(*number).unwrap(), steps, 300);
        assert_eq!(outcome(&mut page, 180_000), Some(GoalState::Lucky), "{number}");

        let says = page.says();
        assert!(says.starts_with("Works only this time.") || says.starts_with("Not guaranteed."));
        assert!(!matches!(page.report().outlook, Some(Outlook::Succeeds(_))), "{number}");
    }
}

#[test]
fn a_lucky_attempt_is_not_on_track_and_its_counterexample_is_no_help() {
    let mut page = attempt(&Challenge::built_in(8).unwrap(), &[IDEMPOTENT, CONCURRENT], 300);
    assert_eq!(page.report().outlook, Some(Outlook::Lucky));

    outcome(&mut page, 180_000);
    let variation = page.report().offer().cloned().unwrap();
    page.use_control(&Control::Vary(variation));
    assert!(page.report().is_aided);

    // The slow call that the counterexample has left behind would reach the goal.
    take(&mut page, ORDERLY);
    take(&mut page, Set(SetupKey::Idempotent, ""));
    assert!(!watch(page, 180_000));
}

#[test]
fn a_change_from_elsewhere_does_not_count_until_it_is_gone() {
    let challenge = Challenge::built_in(7).unwrap();
    let mut page = attempt(&challenge, &[], 300);

    // Results, the editor and a link all replace the source.
    let repaired = challenge.source.replace("B1 fails always", "B1 fails once");
    page.player.continue_with(repaired.into());
    take(&mut page, AddConsumer);
    assert_eq!(outcome(&mut page, 180_000), Some(GoalState::Reached));
    assert!(!page.report().is_solved());

    let saved = page.controller.saved_run(&page.player, None);
    assert!(saved.aided.contains(&0));

    page.controller.reset(&mut page.player);
    take(&mut page, limit("5"));
    assert!(watch(page, 180_000));
}

#[test]
fn another_solution_counts() {
    let steps = [Send("A"), FAIL_A2, Queues(3), Send("A")];
    assert!(reaches_goal(4, &steps, 45_000, 10_000));
}

#[test]
fn a_goal_that_the_run_contradicts_is_missed() {
    let challenge = Challenge::built_in(1).unwrap();
    let mut page = Page::new(&challenge.source, challenge.start_ms);
    assert_eq!(page.report().goal, Some(GoalState::Open));
    page.send("C");
    page.wait(3_000);
    assert_eq!(page.report().goal, Some(GoalState::Missed));
    assert_eq!(Page::starter().report().goal, None);
}

#[test]
fn a_challenge_lacks_the_controls_that_it_does_not_allow() {
    let challenge = Challenge::built_in(8).unwrap();
    let board = Page::new(&challenge.source, challenge.start_ms).report().board;
    assert!(board.orders.is_empty() && board.delays_ms.is_empty() && board.traffic.is_none());
    assert!(board.listener.is_some());
}

#[test]
fn every_file_is_a_complete_challenge_in_both_languages() {
    assert_eq!(std::fs::read_dir("www/challenges").unwrap().count(), Challenge::COUNT);
    for number in 1..=Challenge::COUNT {
        let Challenge { source, hints, takeaway, .. } = Challenge::built_in(number).unwrap();
        assert_eq!((hints.len(), takeaway.en.is_empty()), (3, false), "{number}");
        assert_eq!(missing_translations(&parse(&source).scenario), [], "{number}");
        assert_eq!(warnings(&source, None), [], "{number}");
        assert_eq!(format(&source), *source, "{number}");
        assert_eq!(Challenge::original_of(&format!("{source}at 9m c1 crashes\n")), Some(&*source));
    }
}

#[test]
fn the_example_in_the_manual_has_a_solution() {
    let manual = std::fs::read_to_string("docs/challenges.md").unwrap();
    let (_, rest) = manual.split_once("```scenario\n").unwrap();
    let challenge = Challenge::read(rest.split_once("```").unwrap().0).unwrap();

    let mut untouched = attempt(&challenge, &[], 300);
    assert_eq!(untouched.report().counters.processed, 1);
    assert!(!watch(untouched, 60_000));

    let steps = [Toggle("A1", Behaviour::FailAlways), Send("A")];
    assert!(watch(attempt(&challenge, &steps, 300), 60_000));
}

#[test]
fn an_attempt_is_judged_before_its_outcome() {
    let outlook = |number, steps: &[Step]| {
        attempt(&Challenge::built_in(number).unwrap(), steps, 300).report().outlook
    };
    assert_eq!(outlook(6, &[]), None);
    assert_eq!(outlook(6, &[ORDERLY]), Some(Outlook::NeedsSetting));
    assert_eq!(outlook(6, &[ORDERLY, Selector("by message-group")]), Some(Outlook::Insufficient));
    assert_eq!(outlook(8, &[limit("0")]), Some(Outlook::Fails));
    assert_eq!(outlook(9, &[Send("A")]), Some(Outlook::Fails));
    assert_eq!(outlook(3, &[Crash("c2")]), Some(Outlook::Insufficient));
    assert_eq!(outlook(11, &[ORDERLY]), Some(Outlook::NeedsSetting));
    assert_eq!(outlook(12, &[SyncFlush]), Some(Outlook::Closer));
    assert!(matches!(outlook(3, &[Crash("c1")]), Some(Outlook::Succeeds(_))));
}

#[test]
fn the_same_title_with_other_content_is_another_challenge() {
    let source = Challenge::built_in(3).unwrap().source;
    for (old, new) in [
        ("1 queue", "3 queues"),
        ("at least 2 times", "at least 3 times"),
        ("at 21.5s", "at 20s"),
        ("send, consumers", "consumers"),
    ] {
        let other = source.replace(old, new);
        assert!(Challenge::read(&other).is_some());
        assert_eq!(Challenge::original_of(&other), None, "{new}");
    }
}

#[test]
fn the_opening_sentence_gives_way_when_the_run_goes_on() {
    let challenge = Challenge::built_in(9).unwrap();
    assert!(attempt(&challenge, &[], 300).says().contains("A2 waits for the lock"));

    let mut later = attempt(&challenge, &[SkipUntil(2)], 300);
    assert_eq!(later.says().trim(), "Messages processed so far: 2. Unfinished: 0.");
}

#[test]
fn a_reloaded_attempt_does_not_get_the_opening_sentence() {
    let challenge = Challenge::built_in(6).unwrap();
    assert_eq!(attempt(&challenge, &[], 0).report().kind, "invitation");

    for steps in [&[ORDERLY][..], &[ORDERLY, Selector("by hash")]] {
        let text = attempt(&challenge, steps, 0).text();
        let mut reloaded = Page::with_script(&challenge.source, &text, challenge.start_ms);
        assert_ne!(reloaded.report().kind, "invitation", "{}", reloaded.says());
    }
}
