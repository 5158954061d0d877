//! The results on the course page's cards match the lessons' runs. `cargo xtask lessons` rewrites them.

use std::fmt::Write as _;
use std::{env, fs};

use lockstep_scenario::{Lang, Part, load, solution};
use lockstep_sim::base::ids::{Ms, MsgId};
use lockstep_sim::protocol::fact::Fact;
use lockstep_view::diagram::hue;

use super::{Fixture, LESSONS};
use crate::base::message::MessageState;
use crate::diagram::contrast::{Outcome, Outcomes};

const FILE: &str = "src/page/lesson/generated/results.in";
const HEADER: &str = "// Generated from www/lessons by `cargo xtask lessons`. Do not edit.";

/// The most tokens on a card, and the most of them before the harm.
const TOKENS: usize = 4;
const TOKENS_BEFORE: usize = 2;
/// A message that the solution moves by less than this is not what the goal is about.
const LEAST_SHIFT_MS: u64 = 1_000;

/// Returns the outcomes of all rows in the order of time. Each row keeps its own order, and a message
/// that still waits follows those that were sent before it.
fn in_sequence(outcomes: &Outcomes) -> Vec<Outcome> {
    let all = || outcomes.rows().flatten();
    let earlier_ms = |msg| all().filter(|one| one.msg < msg).filter_map(|one| one.at_ms).max();

    let mut timed = Vec::new();
    for row in outcomes.rows() {
        let mut last_ms = 0;
        for outcome in row {
            last_ms = last_ms.max(outcome.at_ms.or(earlier_ms(outcome.msg)).unwrap_or(0));
            timed.push(((last_ms, outcome.at_ms.is_none()), outcome.clone()));
        }
    }
    timed.sort_by_key(|(key, _)| *key);
    timed.into_iter().map(|(_, outcome)| outcome).collect()
}

impl Fixture {
    /// Returns the seconds from the send of a message to its first listener call.
    fn waited_s(&mut self, wanted: MsgId) -> u32 {
        self.session.run_until(self.scenario.program.until_ms);
        let is_call =
            |fact: &Fact| matches!(fact, Fact::HandlingStarted { msg, .. } if *msg == wanted);
        let call = self.session.facts().iter().find(|record| is_call(&record.fact)).unwrap();

        let waited_ms = call.at_ms - self.session.world().shared.message(wanted).built_ms;
        (waited_ms as f64 / 1_000.0).round() as u32
    }

    /// Returns the outcomes, and the index of the first harm. Without an anomaly, that is the first
    /// message whose time has to change for the goal.
    fn first_harm(&mut self) -> (Vec<Outcome>, usize) {
        let scenario = self.scenario.clone();
        let shows_repeats = |line| scenario.presentation().part(line, Part::Repeats) == Some(true);
        let mut outcomes = Outcomes::of(&scenario.program);
        if scenario.program.steps.iter().any(|step| shows_repeats(step.line)) {
            outcomes = outcomes.merged();
        }

        let mut all = in_sequence(&outcomes);
        if let Some(index) = all.iter().position(|outcome| outcome.state.look().is_harm()) {
            return (all, index);
        }

        let solved = Outcomes::of(&load(&solution(&scenario.text).unwrap()).unwrap());
        let is_moved = |outcome: &Outcome| {
            let other = solved.rows().flatten().find(|other| other.label == outcome.label).unwrap();
            other.at_ms.unwrap().abs_diff(outcome.at_ms.unwrap()) >= LEAST_SHIFT_MS
        };
        let index = all.iter().position(is_moved).unwrap();
        all[index].state = MessageState::BadlyTimed(self.waited_s(all[index].msg));
        (all, index)
    }

    /// Returns the step that shows a harm: the first after an anomaly, or the last during a wait.
    fn step_of(&self, harm: &Outcome) -> usize {
        let steps = &self.scenario.program.steps;
        let later = steps.partition_point(|step| step.at_ms < harm.at_ms.unwrap_or(Ms::MAX));
        let is_wait = matches!(harm.state, MessageState::BadlyTimed(_));
        (later - usize::from(is_wait)).min(steps.len() - 1)
    }

    /// Returns its entry in the file, as a Rust expression.
    fn results(&mut self) -> String {
        let (all, harm) = self.first_harm();
        let first = harm.saturating_sub(TOKENS_BEFORE).min(all.len().saturating_sub(TOKENS));
        let shared = &self.outline.world.shared;

        let mut tokens = String::new();
        for Outcome { msg, label, state, .. } in all.iter().skip(first).take(TOKENS) {
            let hue = hue(&shared.names, shared.message(*msg).series);
            let event = self.scenario.presentation().event(label).unwrap();
            let event = (event.get(Lang::En), event.get(Lang::Zh));
            let fields = format!("label: {label:?}, hue: {hue}, event: {event:?}");
            writeln!(tokens, "    Token {{ {fields}, state: MessageState::{state:?} }},").unwrap();
        }

        let lesson = &self.scenario.id;
        let step = self.step_of(&all[harm]);
        format!("Results {{ lesson: {lesson:?}, step: {step}, tokens: &[\n{tokens}] }},\n")
    }
}

#[test]
fn the_results_on_the_cards_are_current() {
    let core = LESSONS.iter().filter(|(id, _)| id.starts_with("core"));
    let entries: String = core.map(|(id, text)| Fixture::with_id(id, text).results()).collect();
    let expected = format!("{HEADER}\n&[\n{entries}]\n");

    if fs::read_to_string(FILE).unwrap() != expected {
        assert!(
            env::var_os("LOCKSTEP_BLESS").is_some(),
            "{FILE} is out of date: run `cargo xtask lessons`"
        );
        fs::write(FILE, expected).unwrap();
    }
}
