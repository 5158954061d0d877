//! [`Simulation`]: the operations of the JavaScript API, independent of JavaScript.

use lockstep_analysis::diagnose::{Diagnosis, RunOrder};
use lockstep_analysis::explain::Run;
use lockstep_analysis::guarantee::verdicts_at;
use lockstep_analysis::index::FactIndex;
use lockstep_i18n::input;
use lockstep_scenario::spelling::unify_line_breaks;
use lockstep_scenario::{Evidence, load, recognize};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;
use serde_json::Value;

use crate::json::check::check_json;
use crate::json::diagnosis::diagnosis_json;
use crate::json::explanation::explanations_json;
use crate::json::order::add_order;
use crate::json::state::state_json;
use crate::json::summary::summary_json;
use crate::{Issue, Scenario, json, statement};

/// A run of a scenario and a position in it. An operation that fails changes neither.
pub struct Simulation {
    scenario: Scenario,
    session: Session,
    /// The current time. After a seek it may be later than the session's last event.
    now_ms: Ms,
}

impl Simulation {
    /// Compiles a scenario and positions its run before the first event.
    ///
    /// # Errors
    /// Returns the errors in the source, in source order.
    pub fn load(source: &str) -> Result<Self, Vec<Issue>> {
        // The same text as the command line gets from decoding a file.
        let source =
            source.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
        let source = unify_line_breaks(&source).into_owned();
        recognize(&source).map_err(|error| {
            vec![Issue::new(error.code(), |text| input::error(text.0, error)).at_line(error.line())]
        })?;
        let program = load(&source)
            .map_err(|errors| errors.iter().map(Issue::from_diagnostic).collect::<Vec<_>>())?;
        Ok(Self::start(Scenario { source, program }))
    }

    fn start(scenario: Scenario) -> Self {
        Self { session: scenario.session(), scenario, now_ms: 0 }
    }

    /// Returns the scenario source, including the applied statements.
    pub fn source(&self) -> &str {
        &self.scenario.source
    }

    /// Runs the next event. Returns `false` if none is left before the end of the run.
    ///
    /// # Errors
    /// Returns `event-limit` if the run has reached one of its limits.
    pub fn step(&mut self) -> Result<bool, Issue> {
        let until_ms = self.until_ms();
        if let Some(issue) = Issue::event_limit(&self.session, until_ms) {
            return Err(issue);
        }
        let is_due = self.session.next_event_at().is_some_and(|at_ms| at_ms <= until_ms);
        let has_stepped = is_due && self.session.step();
        self.now_ms = self.now_ms.max(self.session.world().now_ms());
        Ok(has_stepped)
    }

    /// Moves to a time, after all of its events. A time outside the run is the nearest one inside.
    ///
    /// # Errors
    /// Returns `event-limit` if the run reaches one of its limits first.
    pub fn seek(&mut self, at_ms: Ms) -> Result<(), Issue> {
        let (present, at_ms) = (self.session.event(), at_ms.clamp(0, self.until_ms()));
        self.session.seek_time(at_ms);
        if let Some(issue) = Issue::event_limit(&self.session, at_ms) {
            self.session.seek_event(present);
            return Err(issue);
        }
        self.now_ms = at_ms;
        Ok(())
    }

    /// Adds a statement such as `c1 crashes` to the source at the current time, and moves to that
    /// time. Statements run first in their millisecond, so if an event has already run in the
    /// current one, the time is the next one.
    ///
    /// # Errors
    /// Returns the errors in the statement, `statement-rejected` or `event-limit`.
    pub fn apply(&mut self, statement: &str) -> Result<(), Vec<Issue>> {
        let at_ms = self.now_ms.max(self.session.world().line_ms());
        let added = statement::append(&self.scenario, statement, at_ms)?;
        let mut changed = Self::start(added.scenario);
        changed.seek(at_ms).map_err(|issue| vec![issue])?;
        let (program, world) = (&changed.scenario.program, changed.session.world());
        match statement::rejection(program, world, added.line) {
            Some(issue) => return Err(vec![issue]),
            None => *self = changed,
        }
        Ok(())
    }

    /// Returns the position, the queues, the consumers and the violations so far.
    pub fn state(&self) -> Value {
        state_json(&self.session, self.now_ms, self.until_ms())
    }

    /// Returns the facts of the events after `after_event`, up to the current one.
    pub fn facts(&self, after_event: u32) -> impl Iterator<Item = Value> + '_ {
        let all = self.session.facts();
        let facts = &all[all.partition_point(|record| record.event <= after_event)..];
        facts.iter().map(|record| json::json(record, &self.session, &self.scenario.program))
    }

    /// Checks the expectations against the whole run. The result includes the `warnings`.
    ///
    /// # Errors
    /// Returns `event-limit` if the run reaches one of its limits before its end.
    pub fn check(&mut self) -> Result<Value, Issue> {
        self.at_end(|session, scenario| {
            let evidence = Evidence::of(session, scenario.program.until_ms, true);
            let (failures, warnings) = scenario.check(&evidence);
            let mut result =
                check_json(failures.is_empty(), &failures, &evidence, session, scenario);
            result["warnings"] = warnings.iter().map(Issue::to_json).collect();
            result
        })
    }

    /// Returns the verdict and the figures of the whole run.
    ///
    /// # Errors
    /// Returns `event-limit` if the run reaches one of its limits before its end.
    pub fn summary(&mut self) -> Result<Value, Issue> {
        self.at_end(|session, scenario| summary_json(session, scenario.program.until_ms))
    }

    /// Diagnoses the whole run, including its guarantees.
    ///
    /// # Errors
    /// Returns `event-limit` if the run reaches one of its limits before its end.
    pub fn diagnose(&mut self) -> Result<Value, Issue> {
        self.at_end(|session, scenario| {
            let (index, until_ms) = (FactIndex::of(session.facts()), scenario.program.until_ms);
            let verdicts = verdicts_at(session, until_ms);
            let diagnosis = Diagnosis::of(session, &index, until_ms);
            let mut json = diagnosis_json(&diagnosis, Some(&verdicts), session, scenario);
            add_order(&mut json, &RunOrder::of(&diagnosis, session, &scenario.source));
            json
        })
    }

    /// Explains a subject such as `B2` or `lock q1` at the current time, for one consumer group or
    /// for all.
    ///
    /// # Errors
    /// Returns `unknown-subject` if the subject or the group does not exist at this time.
    pub fn explain(&mut self, subject: &str, group: Option<&str>) -> Result<Value, Issue> {
        let words: Vec<&str> = subject.split_whitespace().collect();
        let index = FactIndex::of(self.session.facts());
        let subjects = self.scenario.resolve(&mut self.session, &index, &words, group)?;
        let mut world = self.session.world().clone();
        world.wait_until(self.now_ms);
        let run = Run { world: &world, ..Run::of(&self.session, &index) };
        Ok(explanations_json(subjects, self.now_ms, &run, &self.session, &self.scenario))
    }

    fn until_ms(&self) -> Ms {
        self.scenario.program.until_ms
    }

    /// Calls `read` at the end of the run and returns to the current position.
    fn at_end(&mut self, read: impl FnOnce(&Session, &Scenario) -> Value) -> Result<Value, Issue> {
        let (event, now_ms) = (self.session.event(), self.now_ms);
        self.seek(self.until_ms())?;
        let result = read(&self.session, &self.scenario);
        self.session.seek_event(event);
        self.now_ms = now_ms;
        Ok(result)
    }
}
