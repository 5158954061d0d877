//! Evaluation and display of a scenario's expectations and a lesson's goals.

use std::rc::Rc;

use lockstep_scenario::{Diagnostic, Evidence, InputError, Judged, Program, State, Warning};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;
use yew::prelude::*;

use crate::i18n::panel::EditorText;
use crate::i18n::sentence::Speaker;
use crate::i18n::{clock, expectations, Locale};
use crate::state::frame::Frame;
use crate::state::lesson::scenario::Scenario;
use crate::ui::icon::{sized, Icon};

/// Event limit for the background check that runs while the user types.
const MAX_EVENTS: usize = 60_000;
/// Maximum number of facts listed below an expectation.
const MAX_FACTS: usize = 4;

/// Result of compiling and running a source in the background.
#[derive(Clone, Debug, PartialEq)]
pub struct Checked {
    /// The checked source.
    pub text: Rc<str>,
    /// Compile errors.
    pub problems: Rc<Vec<Diagnostic>>,
    /// Results of the expectations; `None` if the source has errors or exceeds the event limit.
    pub verdicts: Option<Rc<Vec<VerdictView>>>,
    /// Whether every goal is reached at the end of the run.
    pub reached: bool,
    /// Warnings about a source without errors.
    pub warnings: Rc<Vec<Warning>>,
    /// The one message that replaces `problems` if the source is not a scenario at all.
    pub foreign: Option<InputError>,
}

/// An expectation and its result.
#[derive(Clone, Debug, PartialEq)]
pub struct VerdictView {
    /// Source line.
    pub line: u32,
    /// Source text of the expectation.
    pub text: String,
    /// Whether it holds; None when the run could not decide.
    pub holds: Option<bool>,
    /// Whether it fails and was inherited from the original lesson, which the user has edited.
    pub was: bool,
    /// Description of the actual outcome.
    pub instead: Option<String>,
    /// Times and descriptions of the supporting facts, or of the closest ones.
    pub facts: Vec<(Ms, String)>,
}

/// Compiles a source, runs it in a separate session and evaluates its expectations. `open` is the
/// scenario on the stage.
pub fn check(text: Rc<str>, open: &Scenario, locale: Locale) -> Checked {
    match lockstep_scenario::load(&text) {
        Err(mut problems) => {
            let foreign = lockstep_scenario::recognize(&text).err();
            if foreign.is_some() {
                problems.truncate(1);
            }
            let (problems, warnings) = (Rc::new(problems), Rc::default());
            Checked { text, problems, verdicts: None, reached: false, warnings, foreign }
        }
        Ok(program) => {
            let lesson = open.lesson_text().filter(|lesson| *lesson != text);
            let session = play(&program);
            let evidence = session.as_ref().map(|run| Evidence::of(run, program.until_ms, true));
            let warnings = Rc::new(lockstep_scenario::warnings(&text, evidence.as_ref()));
            let ran = match &session {
                Some(run) => Some(judge(&program, run, &expected(lesson.as_deref()), locale)),
                None if program.expectations.is_empty() => Some((Vec::new(), false)),
                None => None,
            };
            let reached = ran.as_ref().is_some_and(|ran| ran.1);
            let verdicts = ran.map(|(verdicts, _)| Rc::new(verdicts));
            Checked { text, problems: Rc::default(), verdicts, reached, warnings, foreign: None }
        }
    }
}

/// Returns the source text of a lesson's expectations.
fn expected(lesson: Option<&str>) -> Vec<String> {
    let lesson = lesson.and_then(|text| lockstep_scenario::load(text).ok());
    let expectations = lesson.map(|lesson| lesson.expectations).unwrap_or_default();
    expectations.into_iter().map(|expectation| expectation.text).collect()
}

/// Runs a program to its end, unless that takes more than [`MAX_EVENTS`].
fn play(program: &Program) -> Option<Session> {
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    let mut budget = MAX_EVENTS;
    while session.next_event_at().is_some_and(|at_ms| at_ms <= program.until_ms) {
        budget = budget.checked_sub(1)?;
        session.step();
    }
    Some(session)
}

/// Returns the results of the expectations and whether all goals are reached. `before` holds the
/// expectations of the unedited lesson.
fn judge(
    program: &Program,
    session: &Session,
    before: &[String],
    locale: Locale,
) -> (Vec<VerdictView>, bool) {
    let evidence = Evidence::of(session, program.until_ms, true);
    let speaker = Speaker { world: session.world(), locale };
    let views = lockstep_scenario::check(program, &evidence).into_iter().map(|verdict| {
        let finding = &verdict.finding;
        let facts = finding.facts.iter().filter_map(|index| session.facts().get(*index));
        let text = match &verdict.judged {
            Judged::Expectation(index) => program.expectations[*index].text.clone(),
            Judged::Refusal(_, refusal) => speaker.refusal(refusal),
        };
        VerdictView {
            line: verdict.line,
            was: finding.state == State::Fails && before.contains(&text),
            text,
            holds: match finding.state {
                State::Holds => Some(true),
                State::Fails => Some(false),
                State::Open => None,
            },
            instead: expectations::instead(
                &speaker,
                &finding.instead,
                finding.facts.len(),
                session.violations(),
            ),
            facts: facts.map(|r| (r.at_ms, speaker.fact(&r.fact, None))).take(MAX_FACTS).collect(),
        }
    });
    let reached = !program.goals.is_empty()
        && program.goals.iter().all(|goal| lockstep_scenario::achieved(goal, &evidence));
    (views.collect(), reached)
}

/// State of a goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GoalState {
    /// The condition holds.
    Reached,
    /// The condition does not hold, or not yet.
    Open,
}

/// Evaluates the scenario's goals at the current time.
pub fn goal_states(frame: &Frame) -> Vec<GoalState> {
    let core = frame.core.read();
    let program = &frame.scenario.program;
    let evidence = Evidence::of(&core.session, frame.now_ms, frame.now_ms >= program.until_ms);
    let state = |goal: &lockstep_scenario::Goal| match lockstep_scenario::achieved(goal, &evidence)
    {
        true => GoalState::Reached,
        false => GoalState::Open,
    };
    program.goals.iter().map(state).collect()
}

/// Renders the list of expectations. `checked` is `None` before the first check; `onseek` is `None`
/// while the checked source is not the running one.
pub fn verdict_list(
    checked: Option<&Checked>,
    locale: Locale,
    online: &Callback<u32>,
    onseek: Option<&Callback<Ms>>,
) -> Html {
    let texts = EditorText(locale);
    let verdicts = checked.as_ref().and_then(|c| c.verdicts.clone());
    let count = verdicts.as_ref().map(|all| {
        let holding = all.iter().filter(|v| v.holds == Some(true)).count();
        match all.iter().filter(|v| v.was).count() {
            0 => texts.hold(holding, all.len()),
            before => texts.hold_changed(holding, all.len(), before),
        }
    });
    let empty = verdicts.as_ref().is_some_and(|all| all.is_empty());
    let too_long = checked.as_ref().is_some_and(|c| c.problems.is_empty() && c.verdicts.is_none());
    html! {
        <section class="verdict-list" hidden={checked.is_none()} aria-label={texts.expectations()}>
            <header key="head">
                <h3>{ texts.expectations() }</h3>
                <span class="chip waiting" hidden={count.is_none() || empty}>{ count }</span>
                <span class="small muted">{ if too_long { texts.too_long() } else { texts.checked() } }</span>
            </header>
            <p key="none" class="small muted" hidden={!empty}>
                { texts.no_expectations() }{ " " }<code>{ "expect order kept in A" }</code>{ " " }{ texts.checks_it() }
            </p>
            <ul key="list">
                { for verdicts.iter().flat_map(|all| all.iter()).enumerate().map(|(index, verdict)| html! {
                    <li key={index}>{ verdict_item(verdict, texts, online, onseek) }</li>
                }) }
            </ul>
        </section>
    }
}

fn verdict_item(
    verdict: &VerdictView,
    texts: EditorText,
    online: &Callback<u32>,
    onseek: Option<&Callback<Ms>>,
) -> Html {
    let (icon, word, class) = match verdict.holds {
        Some(false) if verdict.was => (Icon::Clock, texts.was_so(), "was"),
        Some(true) => (Icon::Check, texts.holds(), "holds"),
        Some(false) => (Icon::Cross, texts.fails(), "fails"),
        None => (Icon::Hourglass, texts.open_state(), "open"),
    };
    let (online, line) = (online.clone(), verdict.line);
    let failed = verdict.holds == Some(false) && !verdict.was;
    html! {
        <div class={classes!("verdict", class)} data-holds={verdict.holds.map(|h| h.to_string())}>
            <span key="icon" role="img" aria-label={word}>{ sized(icon, 14) }</span>
            <span key="text"><code>{ verdict.text.clone() }</code>{ verdict.was.then(|| html! { <span class="beat-before">{ texts.was_so() }</span> }) }</span>
            <button key="line" class="link small" onclick={Callback::from(move |_: MouseEvent| online.emit(line))}>{ texts.line(line) }</button>
            <div key="happened" class="verdict-happened" hidden={!failed}>
                <p key="instead" class="small" hidden={verdict.instead.is_none()}>{ verdict.instead.clone() }</p>
                <ul key="facts">
                    { for verdict.facts.iter().enumerate().map(|(index, (at_ms, sentence))| {
                        let at_ms = *at_ms;
                        let seek = onseek.cloned().map(|on| Callback::from(move |_: MouseEvent| on.emit(at_ms)));
                        html! {
                            <li key={index}>
                                { match seek {
                                    Some(onclick) => html! { <button class="link tick-link" {onclick}>{ clock(at_ms) }</button> },
                                    None => html! { <span class="tick-link">{ clock(at_ms) }</span> },
                                } }
                                <span>{ sentence.clone() }</span>
                            </li>
                        }
                    }) }
                </ul>
            </div>
        </div>
    }
}
