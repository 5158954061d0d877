//! The verdict on each choice of an exercise, and the variation that breaks a lucky one.

use std::rc::Rc;

use super::super::{Exercise, Player};
use crate::diagram::tests::LESSONS;
use crate::lesson::luck::{OrderMarks, RowMark};
use crate::lesson::scenario::Scenario;
use crate::lesson::slider::{Slider, Timing};
use crate::lesson::verdict::{Choice, ExerciseState, Verdict};

const CHOICES: [Choice; 3] = [Choice::Solution, Choice::Option(0), Choice::Option(1)];

/// The verdicts on [`CHOICES`], by core lesson. In lessons 2 and 4, an option also works, at a cost.
const VERDICTS: [[&str; 3]; 12] = [
    ["guaranteed", "missed", "lucky"],
    ["guaranteed", "missed", "guaranteed"],
    ["guaranteed", "missed", "lucky"],
    ["reached", "reached", "reached"],
    ["reached", "missed", "lucky"],
    ["reached", "missed", "missed"],
    ["reached", "missed", "missed"],
    ["reached", "missed", "missed"],
    ["reached", "missed", "missed"],
    ["reached", "missed", "lucky"],
    ["reached", "missed", "lucky"],
    ["reached", "lucky", "missed"],
];

struct Learner {
    lesson: Rc<Scenario>,
    player: Player,
    exercise: Exercise,
}

impl Learner {
    fn of(id: &str, source: &str) -> Self {
        let lesson = Rc::new(Scenario::read(id, source).unwrap());
        let player = Player::new(Rc::clone(&lesson), || 0.0);
        Self { exercise: Exercise::new(source.into()), lesson, player }
    }

    fn of_core(number: usize) -> Self {
        let (id, source) = core_lesson(number);
        Self::of(id, source)
    }

    fn choose(&mut self, choice: Choice) -> ExerciseState {
        let source = self.exercise.choose(&self.lesson, choice).unwrap();
        self.watch(&source)
    }

    /// Moves the slider. The player stays at the start.
    fn slide(&mut self, seconds: u32) -> (ExerciseState, Timing) {
        let source = self.exercise.choose(&self.lesson, Choice::Slider(seconds)).unwrap();
        self.player.open(Rc::new(Scenario::of_own(&source, &self.lesson).unwrap()));
        (self.exercise.judge(&self.player).unwrap(), Timing::of(&source).unwrap())
    }

    fn vary(&mut self) -> ExerciseState {
        let source = self.exercise.vary().expect("a variation is offered");
        self.watch(&source)
    }

    fn watch(&mut self, source: &str) -> ExerciseState {
        self.player.open(Rc::new(Scenario::of_own(source, &self.lesson).unwrap()));
        self.player.jump_to(self.player.until_ms());
        self.exercise.judge(&self.player).expect("no time slice ends")
    }
}

fn core_lesson(number: usize) -> (&'static str, &'static str) {
    let prefix = format!("core-{number:02}-");
    *LESSONS.iter().find(|(id, _)| id.starts_with(&prefix)).unwrap()
}

fn name(state: &ExerciseState) -> &'static str {
    match state.verdict {
        Verdict::Open => "open",
        Verdict::Missed => "missed",
        Verdict::Broken(_) => "broken",
        Verdict::Lucky(_) => "lucky",
        Verdict::Reached => "reached",
        Verdict::Guaranteed => "guaranteed",
    }
}

fn lucky_choices() -> impl Iterator<Item = (usize, Choice)> {
    (1..).zip(VERDICTS).filter_map(|(number, verdicts)| {
        let index = verdicts.iter().position(|verdict| *verdict == "lucky")?;
        Some((number, CHOICES[index]))
    })
}

#[test]
fn each_core_choice_has_its_verdict() {
    let verdicts = |number| CHOICES.map(|choice| name(&Learner::of_core(number).choose(choice)));
    assert_eq!(Vec::from_iter((1..=VERDICTS.len()).map(verdicts)), VERDICTS);
}

#[test]
fn the_variation_breaks_a_lucky_choice_and_the_solution_survives_it() {
    for (number, choice) in lucky_choices() {
        let mut learner = Learner::of_core(number);
        assert!(!learner.choose(choice).verdict.is_solved(), "{number}");
        assert_eq!(name(&learner.vary()), "broken", "{number}");

        let solution = learner.choose(Choice::Solution);
        assert!(solution.verdict.is_solved() && solution.varied.is_some(), "{number}");
        assert_eq!(name(&learner.choose(choice)), "broken", "{number}");
    }
}

#[test]
fn only_a_solution_gets_ticks() {
    for number in 1..=VERDICTS.len() {
        for choice in CHOICES {
            let state = Learner::of_core(number).choose(choice);
            let has_ticks = state.marks.rows == RowMark::Tick;

            assert_eq!(has_ticks, state.verdict.is_solved(), "{number}: {choice:?}");
            assert!(!has_ticks || state.marks == OrderMarks::default());
        }
    }
}

#[test]
fn a_sleep_in_the_editor_does_not_solve_lesson_3() {
    let (_, source) = core_lesson(3);

    for start in ["at 6s p1", "at 9s p1"] {
        let lines = source.lines().map(|line| match line.starts_with("at 3.5s") {
            true => format!("{start} sends A3, on thread 2"),
            false => line.to_owned(),
        });

        let state = Learner::of_core(3).watch(&Vec::from_iter(lines).join("\n"));
        assert_eq!((name(&state), state.choice), ("lucky", None), "{start}");
        assert!(state.verdict.offer().is_some());
    }
}

#[test]
fn a_lesson_of_a_teacher_gets_the_variation_without_an_edit() {
    let source = "\
title    Parcels
topic    parcels 2 queues
group    tracking reads parcels concurrent, handles in 1s
producer scanner selects by hash
consumer worker in tracking
at 2s    P1 takes 4s
at 3s    scanner sends P1 P2, every 1s
run      until 30s
goal     Keep the order.  when P1 P2 handled in this order
hint     In the line `group tracking`, replace `concurrent` with `orderly`.
option   \"concurrent, threads 1\": One thread | They take turns.
";
    let mut learner = Learner::of("", source);

    assert_eq!(name(&learner.choose(Choice::Option(0))), "lucky");
    assert_eq!(name(&learner.vary()), "broken");
    assert_eq!(name(&learner.choose(Choice::Solution)), "guaranteed");
}

#[test]
fn each_position_of_the_slider_has_its_verdict() {
    let mut learner = Learner::of_core(11);
    let range = Slider::of(&learner.lesson).unwrap().seconds;
    assert_eq!(range, 10..=45);

    for seconds in range {
        let (state, timing) = learner.slide(seconds);
        let expected = match seconds {
            ..=16 => ("missed", true),
            17..=20 => ("lucky", false),
            21..=38 => ("reached", false),
            _ => ("missed", false),
        };

        assert_eq!((name(&state), timing.is_too_short()), expected, "{seconds} s");
        assert_eq!(timing.invisible_ms, i64::from(seconds) * 1_000);
        assert_eq!((&*timing.work.message, timing.work.ms), ("A1", 16_000));
    }

    let wait = learner.slide(45).1.wait.unwrap();
    assert_eq!((&*wait.message, &*wait.consumer, wait.ms), ("A3", "c2", 45_100));
}

#[test]
fn the_slider_goes_on_under_the_slower_call() {
    let mut learner = Learner::of_core(11);
    learner.slide(18);
    assert_eq!(name(&learner.vary()), "broken");

    let (state, timing) = learner.slide(20);
    assert_eq!((name(&state), timing.work.ms, timing.is_too_short()), ("broken", 20_000, true));
    assert_eq!(name(&learner.slide(21).0), "reached");
}

#[test]
fn a_link_to_a_position_of_the_slider_restores_it() {
    let mut learner = Learner::of_core(11);
    let source = learner.exercise.choose(&learner.lesson, Choice::Slider(41)).unwrap();

    assert_eq!(Learner::of_core(11).watch(&source).choice, Some(Choice::Slider(41)));
}
