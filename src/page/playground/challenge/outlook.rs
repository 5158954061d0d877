//! Judges an attempt at a challenge by simulating how it goes on.

use std::rc::Rc;

use lockstep_scenario::{Condition, Evidence, Setup, SetupEdit, State, achieved, evaluate};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;

use super::Allowed;
use super::identity::changed_settings;
use crate::lesson::luck::{GoalCheck, Standing};
use crate::lesson::scenario::Scenario;
use crate::playground::{Present, setting_control, setting_values};

/// An attempt is followed for this long after its last command, unless it needs more events.
const HORIZON_MS: Ms = 300_000;
const MAX_EVENTS: u32 = 30_000;
/// The time between two tests of the goal, which may hold only for a while.
const STEP_MS: Ms = 1_000;

/// The result of an attempt if the user does nothing more.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outlook {
    /// It reaches the goal by this time.
    Succeeds(Ms),
    /// It meets the goal's condition only by luck.
    Lucky,
    /// One more setting would reach the goal or end its contradiction, and alone does less.
    NeedsSetting,
    /// It contradicts the goal.
    Fails,
    /// It meets more of the goal's conditions than the unchanged challenge.
    Closer,
    Insufficient,
}

/// A challenge's source, and the outlook of the last attempt at it.
pub(crate) struct Attempts {
    original: String,
    last: Option<(Rc<str>, Option<Outlook>)>,
}

impl Attempts {
    pub(crate) fn new(original: &str) -> Self {
        Self { original: original.to_owned(), last: None }
    }

    /// Returns `None` outside a challenge, and before the user has changed it.
    pub(crate) fn outlook(&mut self, present: &Present<'_>, has_actions: bool) -> Option<Outlook> {
        present.scenario.presentation().allowed_controls()?;
        self.last.take_if(|(text, _)| *text != present.text);
        let (_, outlook) = self.last.get_or_insert_with(|| {
            (Rc::clone(&present.text), judge(&self.original, present, has_actions))
        });
        outlook.filter(
            |outlook| !matches!(outlook, Outlook::Succeeds(ms) if *ms < present.run.now_ms()),
        )
    }
}

fn judge(original: &str, present: &Present<'_>, has_actions: bool) -> Option<Outlook> {
    let text = &*present.text;
    let has_settings = !changed_settings(original, text).is_empty();
    if !has_actions && !has_settings {
        return None;
    }

    let forecast = Forecast::of(text, STEP_MS)?;
    if let Some(at_ms) = forecast.reached_ms {
        return Some(Outlook::Succeeds(at_ms));
    }

    if forecast.is_lucky {
        return Some(Outlook::Lucky);
    }

    let allowed = Allowed::of(present.scenario);
    Some(
        if (has_settings || forecast.is_contradicted)
            && needs_one_setting(original, text, &allowed, forecast.is_contradicted)
        {
            Outlook::NeedsSetting
        } else if forecast.is_contradicted {
            Outlook::Fails
        } else if forecast.conditions_met > Forecast::of(original, HORIZON_MS)?.conditions_met {
            Outlook::Closer
        } else {
            Outlook::Insufficient
        },
    )
}

fn needs_one_setting(original: &str, text: &str, allowed: &Allowed, is_contradicted: bool) -> bool {
    let Some(setup) = Setup::read(text) else { return false };

    // A setting that has to be changed again has not helped.
    let changed = changed_settings(original, text);
    let mut edits = Vec::new();
    for section in &setup.sections {
        for field in section.fields.iter().filter(|field| !changed.contains(&field.key)) {
            if setting_control(field.key).is_some_and(|control| allowed.has(control)) {
                let others =
                    setting_values(field).into_iter().filter(|value| *value != field.value);
                edits.extend(
                    others.map(|value| SetupEdit::Set(section.item.clone(), field.key, value)),
                );
            }
        }
    }

    let progress = |edit: &SetupEdit, source| {
        let forecast = Forecast::of(&edit.apply(source).ok()?, HORIZON_MS)?;
        (!forecast.is_contradicted && !forecast.is_lucky)
            .then_some((forecast.reached_ms.is_some(), forecast.conditions_met))
    };
    edits.iter().any(|edit| {
        let own = progress(edit, text);
        own.is_some_and(|(is_reached, _)| is_reached || is_contradicted)
            && own > progress(edit, original)
    })
}

#[derive(Default)]
struct Forecast {
    reached_ms: Option<Ms>,
    is_lucky: bool,
    is_contradicted: bool,
    conditions_met: usize,
}

impl Forecast {
    /// Runs a source, and tests its goal every `step_ms` from its last command on.
    fn of(text: &str, step_ms: Ms) -> Option<Self> {
        let scenario = Scenario::read("", text).ok()?;
        let program = &scenario.program;
        let goal = program.goals.first()?;
        let mut session = Session::new(program.seed, program.model.clone(), program.journal())
            .with_event_limit(MAX_EVENTS);
        let last_ms = program.commands.iter().map(|planned| planned.at_ms).max()?;
        let end_ms = last_ms + HORIZON_MS;

        for at_ms in (last_ms..=end_ms).step_by(step_ms as usize) {
            session.run_until(at_ms);
            if session.is_cut_short(at_ms) {
                return None;
            }

            let evidence = Evidence::of(&session, at_ms, false);
            if achieved(goal, &evidence) {
                let mut check = GoalCheck::new(&session, &scenario, text);
                let is_lucky = matches!(check.advance(&|| false), Some(Standing::Lucky(_)));
                let reached_ms = (!is_lucky).then_some(at_ms);
                return Some(Self { reached_ms, is_lucky, ..Self::default() });
            }
            if evaluate(&goal.when, &evidence).state == State::Fails {
                return Some(Self {
                    is_contradicted: true,
                    conditions_met: conditions_met(&goal.when, &session, at_ms),
                    ..Self::default()
                });
            }
        }
        Some(Self {
            conditions_met: conditions_met(&goal.when, &session, end_ms),
            ..Self::default()
        })
    }
}

fn conditions_met(goal: &Condition, session: &Session, at_ms: Ms) -> usize {
    let Condition::All(conditions) = goal else { return 0 };
    let evidence = Evidence::of(session, at_ms, true);
    conditions.iter().filter(|one| evaluate(one, &evidence).state == State::Holds).count()
}
