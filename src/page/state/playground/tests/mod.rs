//! Tests of the playground, and a player that applies its edits as the app does.

#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

mod agreement;
mod behaviours;
mod cards;
mod challenges;
mod claims;
mod clients;
mod controls;
mod experiments;
mod fixes;
mod headlines;
mod outcomes;
mod questions;
mod random;
mod recoveries;
mod revisions;
mod saved;
mod shop;

use std::rc::Rc;

use lockstep_analysis::index::FactIndex;
use lockstep_analysis::processed::Processed;
use lockstep_scenario::{with_injected_commands, SetupItem, SetupKey};
use lockstep_sim::base::ids::{ClientId, GroupId, Ms, MsgId};
use lockstep_sim::session::Session;

use super::{
    Behaviour, Control, Edit, Experiment, Observed, Present, Replay, Report, Why, STARTER,
    STARTER_READY_MS,
};
use crate::i18n::Locale;
use crate::state::lesson::scenario::Scenario;
pub(crate) use random::play_randomly;

pub(crate) struct Player {
    pub scenario: Scenario,
    pub session: Session,
    pub now_ms: Ms,
    pub locale: Locale,
    /// The time between two uses of controls.
    pause_ms: Ms,
    /// The source without the injected commands.
    source: String,
    generation: u32,
    experiment: Experiment,
}

fn start(text: &str, at_ms: Ms) -> (Scenario, Session) {
    let scenario = Scenario::read("", text).unwrap_or_else(|errors| panic!("{errors:?} in {text}"));
    let program = &scenario.program;
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    session.run_until(at_ms);
    (scenario, session)
}

impl Player {
    pub(crate) fn new(text: &str, now_ms: Ms) -> Self {
        let ((scenario, session), experiment) = (start(text, now_ms), Experiment::new(text));
        let (source, locale) = (text.to_owned(), Locale::En);
        Self { scenario, session, now_ms, locale, pause_ms: 300, source, generation: 0, experiment }
    }

    fn starter() -> Self {
        Self::new(STARTER, STARTER_READY_MS)
    }

    /// Returns the source that a link would carry.
    pub(crate) fn text(&self) -> String {
        with_injected_commands(&self.source, &self.session)
    }

    /// Continues with another source, and returns the run that it replaces.
    fn reopen(&mut self, source: String) -> Replay {
        let (scenario, session) = start(&source, self.now_ms);
        self.scenario = scenario;
        self.source = source;
        self.generation += 1;
        Replay::new(std::mem::replace(&mut self.session, session))
    }

    fn with_present<T>(&mut self, work: impl FnOnce(&mut Experiment, &Present<'_>) -> T) -> T {
        let (index, mut processed) = (FactIndex::of(self.session.facts()), Processed::default());
        processed.feed(&self.session);

        let present = Present {
            run: Observed::new(&self.session, &index, &processed, self.now_ms),
            generation: self.generation,
            scenario: &self.scenario,
            text: Rc::from(self.text()),
            group: GroupId(0),
            topic: None,
            locale: self.locale,
        };
        work(&mut self.experiment, &present)
    }

    pub(crate) fn report(&mut self) -> Report {
        self.with_present(|experiment, present| experiment.report(present, &|| false))
    }

    fn why(&mut self) -> Option<Why> {
        self.report();
        self.with_present(|experiment, present| experiment.why(present))
    }

    /// Uses a control, and returns whether it applied.
    fn try_use(&mut self, control: &Control) -> bool {
        match self.with_present(|experiment, present| experiment.edit(present, control)) {
            Ok(Edit::Rewrite(source)) => {
                let replaced = self.reopen(source);
                self.experiment.compare_with(replaced, &self.source, self.generation);
            }
            Ok(Edit::Act(commands)) => {
                let replace = |experiment: &mut Experiment, present: &Present<'_>| {
                    experiment.replace_future(present, &commands)
                };
                if let Some((source, at_ms)) = self.with_present(replace) {
                    self.now_ms = at_ms;
                    self.reopen(source);
                } else {
                    for command in commands {
                        self.now_ms = self.session.do_at(self.now_ms, command);
                    }
                    self.generation += 1;
                }
            }
            Err(_) => return false,
        }
        true
    }

    /// Uses a control, and waits until the user's next.
    #[track_caller]
    fn use_control(&mut self, control: &Control) {
        assert!(self.try_use(control), "{control:?} did not apply");
        self.wait(self.pause_ms);
    }

    /// Runs a command of a menu, and waits until the user's next action.
    fn run_command(&mut self, command: lockstep_sim::protocol::command::Command) {
        self.use_control(&Control::Do(command));
    }

    fn send(&mut self, series: &str) {
        self.use_control(&Control::Send { series: series.to_owned(), delay_level: 0 });
    }

    fn set(&mut self, key: SetupKey, value: &str) {
        self.use_control(&Control::Set(SetupItem::Group("billing".into()), key, value.to_owned()));
    }

    fn toggle(&mut self, label: &str, behaviour: Behaviour) {
        self.use_control(&Control::Toggle(self.message(label), behaviour));
    }

    fn send_delayed(&mut self, series: &str, delay_level: u8) {
        self.use_control(&Control::Send { series: series.to_owned(), delay_level });
    }

    fn wait(&mut self, ms: Ms) {
        let (text, until_ms) = (self.text(), self.scenario.program.until_ms);
        if let Some(longer) = self.experiment.extended(&text, until_ms, self.now_ms + ms) {
            self.reopen(longer);
        }
        self.now_ms += ms;
        self.session.seek_time(self.now_ms);
    }

    /// Skips the wait, and watches for a second.
    #[track_caller]
    fn skip(&mut self) {
        let until_ms = self.report().wait_until_ms.expect("there is a wait to skip");
        self.wait(until_ms - self.now_ms + 1_000);
    }

    fn client(&self, name: &str) -> ClientId {
        self.session.world().shared.names.client(name).unwrap()
    }

    fn message(&self, label: &str) -> MsgId {
        let shared = &self.session.world().shared;
        let mut all = (0..shared.messages.len() as u32).map(MsgId);
        all.find(|msg| shared.label(*msg).to_string() == label).unwrap()
    }

    /// Returns the lead and the sentence.
    fn says(&mut self) -> String {
        let report = self.report();
        format!("{} {}", report.lead, report.sentence.unwrap())
    }
}
