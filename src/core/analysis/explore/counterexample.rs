//! Writes a shrunk schedule as a scenario, and verifies it by replaying the text.

use lockstep_scenario::{
    Evidence, LineKind, MARGIN_MS, State, Statement, check, format, load, normalize, parse, play,
    quote, say_behind, write_time,
};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::MAX_TIME_MS;
use lockstep_sim::protocol::fact::Fact;

use super::fault::commands;
use super::run::Runner;
use super::{Found, Goal, Violation};

/// Maximum length of a title, in characters.
const TITLE_MAX: usize = 300;

/// A minimal set of faults that breaks a guarantee, and the scenario that shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterexample {
    at_ms: Ms,
    violation: Violation,
    faults: Vec<String>,
    /// The scenario without a title.
    body: String,
    verified: bool,
}

impl Counterexample {
    pub(super) fn new(source: &str, runner: &Runner, found: Found) -> Self {
        let mut journal = runner.journal.clone();
        let mut faults = Vec::new();
        for (at_ms, command, _) in commands(&found.faults) {
            faults.push(say_behind(&journal, at_ms, command));
            journal.push((at_ms, command.clone()));
        }
        let until = write_time(end_ms(runner, &found));
        let run = format!("{}\n{}\n\nrun until {until}\n", setup(source), faults.join("\n"));
        let conditions = conditions(&found.hit.violation);
        let verified = verify(&run, &conditions);
        let expectations =
            verified.clone().unwrap_or_else(|| format!("expect {}\n", conditions[0]));
        Self {
            at_ms: found.hit.at_ms,
            violation: found.hit.violation,
            faults,
            body: without_repeated_blanks(&(run + &expectations)),
            verified: verified.is_some(),
        }
    }

    /// Returns the broken guarantee.
    pub fn goal(&self) -> Goal {
        self.violation.goal()
    }

    /// Returns the simulation time of the violation, in ms.
    pub fn at_ms(&self) -> Ms {
        self.at_ms
    }

    /// Returns the messages or consumers involved.
    pub fn violation(&self) -> &Violation {
        &self.violation
    }

    /// Returns the added scenario lines, in time order. There are none if the scenario breaks the
    /// guarantee by itself.
    pub fn faults(&self) -> &[String] {
        &self.faults
    }

    /// Whether a replay of [`Self::source`] met its expectations. It does not if the scenario
    /// exceeds a limit of the language or the simulation, such as the number of lines or events.
    pub fn is_verified(&self) -> bool {
        self.verified
    }

    /// Returns a formatted scenario: the original settings, declarations, actions and comments, the
    /// faults, the end of the run, and an expectation of the violation. An empty title is omitted.
    pub fn source(&self, title: &str) -> String {
        let words = title.split(|c: char| c.is_whitespace() || c.is_control());
        // A `#` before a space would start a comment.
        let words = words.map(|word| word.trim_end_matches(['#', '＃'])).filter(|w| !w.is_empty());
        let title: String = words.collect::<Vec<_>>().join(" ").chars().take(TITLE_MAX).collect();
        match title.is_empty() {
            true => format(&self.body),
            false => format(&format!("title {title}\n\n{}", self.body)),
        }
    }
}

/// Returns the end of the scenario that shows a violation.
pub(super) fn end_ms(runner: &Runner, found: &Found) -> Ms {
    let times = commands(&found.faults).into_iter().map(|(at_ms, ..)| at_ms);
    let last_ms = times.fold(found.hit.at_ms, Ms::max);
    let end_ms = ((last_ms + MARGIN_MS) / 1_000 * 1_000).min(found.horizon_ms);
    end_ms.max(runner.until_ms).min(MAX_TIME_MS)
}

/// Returns the lines that define the run, and the comments.
fn setup(source: &str) -> String {
    use Statement::{Blocking, Do, Model, Seed, Set};
    let lines = parse(&normalize(source)).scenario.lines;
    let kept = lines.iter().filter(|line| match &line.kind {
        LineKind::Statement(statement) => {
            matches!(**statement, Seed(_) | Model(_) | Blocking(_) | Set(..) | Do(..))
        }
        LineKind::Comment => line.text.trim_start().starts_with('#'),
        LineKind::Blank => true,
        LineKind::Lesson(_) | LineKind::Continuation | LineKind::Unreadable => false,
    });
    kept.flat_map(|line| [line.text.trim(), "\n"]).collect()
}

fn without_repeated_blanks(text: &str) -> String {
    let mut lines: Vec<&str> = text.trim_start().lines().collect();
    lines.dedup_by(|a, b| a.is_empty() && b.is_empty());
    lines.join("\n") + "\n"
}

/// Returns conditions that may state a violation, the most specific first. Which one holds depends
/// on how a message was destroyed, and on whether its label or message group is shared.
fn conditions(violation: &Violation) -> Vec<String> {
    match violation {
        Violation::Order { group, later, .. } => {
            let (series, group) = (quote(&later.series), quote(group));
            vec![
                format!("order broken in {series} at {later} in {group}"),
                format!("order broken in {group}"),
                "order broken".to_owned(),
            ]
        }
        Violation::TwoOwners { group, .. } => {
            vec![format!("not one owner per queue in {}", quote(group))]
        }
        Violation::Lost { group, message } => {
            let destroyed =
                ["lost", "sent-nowhere", "deleted"].map(|how| format!("{message} {how}"));
            let unhandled = format!("{message} not handled in {}", quote(group));
            let both = destroyed.clone().map(|destroyed| format!("{destroyed} and {unhandled}"));
            [both, destroyed].concat()
        }
        Violation::Duplicate { group, message } => {
            vec![format!("{message} handled at least 2 times in {}", quote(group))]
        }
    }
}

/// Replays `run` and returns the `expect` lines with which it passes `check`: the first condition
/// that holds, and the statements that are rejected, such as a receive by a crashed consumer.
fn verify(run: &str, conditions: &[String]) -> Option<String> {
    let program = load(run).ok()?;
    let session = play(&program);
    if session.is_cut_short(program.until_ms) {
        return None;
    }
    let refused = session.facts().iter().filter(|r| matches!(r.fact, Fact::CommandRefused { .. }));
    let mut refusals: Vec<String> = refused
        .map(|record| format!("expect statement at {} refused\n", write_time(record.at_ms)))
        .collect();
    refusals.dedup();
    let evidence = Evidence::of(&session, program.until_ms, true);
    let mut candidates = conditions.iter().map(|c| format!("expect {c}\n{}", refusals.concat()));
    candidates.find(|expectations| {
        load(&format!("{run}{expectations}")).is_ok_and(|program| {
            check(&program, &evidence).iter().all(|verdict| verdict.finding.state == State::Holds)
        })
    })
}
