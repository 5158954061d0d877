//! The editor's check of its source: a separate run to the end and the evaluation of its
//! expectations, goals and warnings, in time slices.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use lockstep_scenario::{Evidence, Judged, Program, Verdict, Warning, achieved, evaluate};
use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;
use yew::prelude::*;

use super::expectations::{Checked, verdict_views};
use crate::base::progress::{Progress, Task};
use crate::base::slice::{EVENTS_PER_UNIT, FIRST_SLICE_MS, SLICE_MS, Slice, Status, percent};
use crate::i18n::{Locale, clock, number};
use crate::lesson::luck::{Doubt, GoalCheck, Standing};
use crate::lesson::scenario::Scenario;
use crate::web::platform::real_time;
use crate::web::widgets::progress::TaskProgress;
use crate::web::widgets::progress_text::ProgressText;

/// Debounce delay before the source is checked, in ms.
const DEBOUNCE_MS: u32 = 150;

/// The next unit of a check. Each one after the run reads the recorded facts.
#[derive(Clone, Copy)]
enum Phase {
    Run,
    Expectation(usize),
    Goal(usize),
    Luck,
    Refusals,
    Warnings,
}

/// The check of a valid source.
struct Check {
    text: Rc<str>,
    program: Program,
    /// The source of the lesson that `text` is an edit of.
    lesson: Option<Rc<str>>,
    locale: Locale,
    session: Session,
    phase: Phase,
    verdicts: Vec<Verdict>,
    /// The test for luck, once all goals are reached, and its result.
    luck: Option<GoalCheck>,
    standing: Option<Standing>,
    warnings: Rc<Vec<Warning>>,
}

impl Check {
    fn new(text: Rc<str>, program: Program, open: &Scenario, locale: Locale) -> Self {
        Self {
            lesson: Some(open.lesson_text()).filter(|lesson| *lesson != text),
            session: Session::new(program.seed, program.model.clone(), program.journal()),
            phase: Phase::Run,
            verdicts: Vec::new(),
            luck: None,
            standing: None,
            warnings: Rc::new(lockstep_scenario::warnings(&text, None)),
            text,
            program,
            locale,
        }
    }

    /// Does one unit of work.
    fn advance(&mut self) -> Status {
        let Self { program, session, .. } = self;
        if let Phase::Run = self.phase {
            let is_due = |at_ms| at_ms <= program.until_ms;
            let step = |_| session.next_event_at().is_some_and(is_due) && session.step();
            if !(0..EVENTS_PER_UNIT).all(step) {
                self.phase = Phase::Expectation(0);
            }
            return Status::Pending;
        }
        let has_ended = !session.is_cut_short(program.until_ms);
        let now_ms = if has_ended { program.until_ms } else { session.world().now_ms() };
        let evidence = Evidence::of(session, now_ms, has_ended);
        self.phase = match self.phase {
            Phase::Expectation(index) if index < program.expectations.len() => {
                let expectation = &program.expectations[index];
                let finding = evaluate(&expectation.condition, &evidence);
                let (line, judged) = (expectation.line, Judged::Expectation(index));
                self.verdicts.push(Verdict { line, judged, finding });
                Phase::Expectation(index + 1)
            }
            Phase::Run | Phase::Expectation(_) => Phase::Goal(0),
            Phase::Goal(index) => match program.goals.get(index) {
                Some(goal) if has_ended && achieved(goal, &evidence) => Phase::Goal(index + 1),
                None if index > 0 => {
                    let scenario = Scenario::read("", &self.text).ok();
                    self.luck = scenario.map(|own| GoalCheck::new(session, &own, &self.text));
                    Phase::Luck
                }
                _ => Phase::Refusals,
            },
            Phase::Luck => {
                if let Some(luck) = &mut self.luck {
                    let Some(standing) = luck.advance(&|| true) else { return Status::Pending };
                    self.standing = Some(standing.clone());
                }
                Phase::Refusals
            }
            Phase::Refusals => {
                self.verdicts.extend(lockstep_scenario::unexpected_refusals(program, &evidence));
                self.verdicts.order_by_key(|verdict| verdict.line);
                Phase::Warnings
            }
            Phase::Warnings => {
                if has_ended {
                    self.warnings =
                        Rc::new(lockstep_scenario::warnings(&self.text, Some(&evidence)));
                }
                lockstep_scenario::fail_untested(&mut self.verdicts, &self.warnings);
                return Status::Done;
            }
        };
        Status::Pending
    }

    /// Returns what is known after a slice.
    fn report(&self, status: Status) -> Report {
        let (session, until_ms) = (&self.session, self.program.until_ms);
        let now_ms = session.world().now_ms();
        let is_done = status == Status::Done;
        let verdicts = is_done.then(|| {
            let lesson = self.lesson.as_deref();
            Rc::new(verdict_views(
                &self.verdicts,
                (&self.text, &self.program),
                session,
                lesson,
                self.locale,
            ))
        });
        let checked = Checked {
            text: Rc::clone(&self.text),
            problems: Rc::default(),
            verdicts,
            reached: is_done && self.standing.is_some(),
            warnings: Rc::clone(&self.warnings),
            foreign: None,
        };
        let state = match status {
            Status::Pending => CheckState::Running(percent(0, now_ms, until_ms)),
            _ if session.is_cut_short(until_ms) => CheckState::CutShort(session.event(), now_ms),
            Status::Done => CheckState::Complete,
        };
        let doubt = match &self.standing {
            Some(Standing::Lucky(doubt)) => Some(doubt.clone()),
            _ => None,
        };
        Report { checked, doubt, state }
    }
}

#[derive(Clone, Copy, PartialEq)]
enum CheckState {
    /// The progress in percent.
    Running(u8),
    Cancelled,
    /// The run reached its limit at this event and time.
    CutShort(u32, Ms),
    Complete,
}

#[derive(Clone, PartialEq)]
struct Report {
    checked: Checked,
    doubt: Option<Doubt>,
    state: CheckState,
}

/// Runs one check at a time. Replacing or dropping the timer drops the check that it holds.
#[derive(Clone)]
struct Runner {
    timer: Rc<RefCell<Option<Timeout>>>,
    report: UseStateSetter<Option<Report>>,
}

impl Runner {
    fn later(&self, delay_ms: u32, work: impl FnOnce(Self) + 'static) {
        let runner = self.clone();
        *self.timer.borrow_mut() = Some(Timeout::new(delay_ms, move || work(runner)));
    }

    fn stop(&self) {
        self.timer.take();
    }

    fn start(self, text: Rc<str>, open: &Scenario, locale: Locale) {
        self.stop();
        match lockstep_scenario::load(&text) {
            Ok(program) => self.run(Check::new(text, program, open, locale), FIRST_SLICE_MS),
            Err(problems) => {
                let checked = Checked::invalid(text, problems);
                self.report.set(Some(Report { checked, doubt: None, state: CheckState::Complete }));
            }
        }
    }

    /// Runs a slice. The next one gets a task of its own, apart from the animation frames that
    /// playback and seeks use.
    fn run(self, mut check: Check, budget_ms: f64) {
        let status = Slice::new(real_time::now_ms, budget_ms).run(|| check.advance());
        let report = check.report(status);
        if status == Status::Pending {
            self.later(0, move |runner| runner.run(check, SLICE_MS));
        }
        self.report.set(Some(report));
    }
}

/// The editor's view of its check.
pub(super) struct SourceCheck {
    /// The latest result, which may be for an earlier source; `None` before the first.
    pub checked: Option<Checked>,
    /// The reason why the goals that it reaches do not count.
    pub doubt: Option<Doubt>,
    /// The progress indicator, or the reason why the result is incomplete.
    pub status: Html,
    /// Checks a source without the debounce delay.
    pub check_now: Callback<Rc<str>>,
}

/// Checks `text` shortly after each change, abandoning the check of the previous text. `open` is
/// the scenario on the diagram.
#[hook]
pub(super) fn use_source_check(text: &Rc<str>, open: &Rc<Scenario>, locale: Locale) -> SourceCheck {
    let report = use_state_eq(|| None::<Report>);
    let runner = Runner { timer: use_mut_ref(|| None), report: report.setter() };
    let check_now = {
        let (runner, open) = (runner.clone(), Rc::clone(open));
        Callback::from(move |text| runner.clone().start(text, &open, locale))
    };
    {
        let (runner, check_now) = (runner.clone(), check_now.clone());
        let delay_ms = if report.is_none() { 0 } else { DEBOUNCE_MS };
        use_effect_with((Rc::clone(text), locale), move |(text, _)| {
            let text = Rc::clone(text);
            runner.later(delay_ms, move |_| check_now.emit(text));
            move || runner.stop()
        });
    }
    let checked = report.as_ref().map(|report| report.checked.clone());
    let oncancel = {
        let checked = checked.clone();
        Callback::from(move |()| {
            runner.stop();
            let cancelled = |checked| Report { checked, doubt: None, state: CheckState::Cancelled };
            runner.report.set(checked.clone().map(cancelled));
        })
    };
    let texts = ProgressText(locale);
    let (progress, note) = match report.as_ref().map(|report| report.state) {
        Some(CheckState::Running(percent)) => (Some(Progress { task: Task::Check, percent }), None),
        Some(CheckState::Cancelled) => {
            let text = Rc::clone(text);
            let onclick = check_now.reform(move |_: MouseEvent| Rc::clone(&text));
            let again = html! { <button class="link small" {onclick} data-testid="check-again">{ texts.check_again() }</button> };
            (None, Some(html! { <>{ texts.check_cancelled() }{ " " }{ again }</> }))
        }
        Some(CheckState::CutShort(events, at_ms)) => {
            let note = texts.check_cut_short(&number(events.into()), &clock(at_ms));
            (None, Some(html! { { note } }))
        }
        Some(CheckState::Complete) | None => (None, None),
    };
    let status = html! {
        <div>
            <TaskProgress key="progress" {progress} {locale} {oncancel} />
            <p key="note" class="check-note small muted" hidden={note.is_none()}>{ note }</p>
        </div>
    };
    let doubt = report.as_ref().and_then(|report| report.doubt.clone());
    SourceCheck { checked, doubt, status, check_now }
}
