//! Evaluation and display of a scenario's expectations and a lesson's goals.

use std::rc::Rc;

use lockstep_scenario::{
    Diagnostic, Evidence, InputError, Judged, Program, State, Verdict, Warning,
};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::i18n::panel::EditorText;
use crate::i18n::sentence::Speaker;
use crate::i18n::{Locale, clock, expectations};
use crate::web::widgets::icon::{Icon, sized};

/// Maximum number of facts listed below an expectation.
const MAX_FACTS: usize = 4;

/// Result of compiling and running a source in the background.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Checked {
    /// The checked source.
    pub text: Rc<str>,
    /// Compile errors.
    pub problems: Rc<Vec<Diagnostic>>,
    /// Results of the expectations; `None` if the source has errors or the check is unfinished.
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
pub(crate) struct VerdictView {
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

impl Checked {
    /// Creates the result for a source with compile errors.
    pub(crate) fn invalid(text: Rc<str>, mut problems: Vec<Diagnostic>) -> Self {
        let foreign = lockstep_scenario::recognize(&text).err();
        if foreign.is_some() {
            problems.truncate(1);
        }
        let (problems, warnings) = (Rc::new(problems), Rc::default());
        Self { text, problems, verdicts: None, reached: false, warnings, foreign }
    }
}

/// Returns the source text of a lesson's expectations.
fn expected(lesson: Option<&str>) -> Vec<String> {
    let lesson = lesson.and_then(|text| lockstep_scenario::load(text).ok());
    let expectations = lesson.map(|lesson| lesson.expectations).unwrap_or_default();
    expectations.into_iter().map(|expectation| expectation.text).collect()
}

/// Describes the verdicts of a run. `lesson` is the source of the unedited lesson, if any.
pub(crate) fn verdict_views(
    verdicts: &[Verdict],
    (source, program): (&str, &Program),
    session: &Session,
    lesson: Option<&str>,
    locale: Locale,
) -> Vec<VerdictView> {
    let before = expected(lesson);
    let speaker = Speaker { world: session.world(), locale };
    let views = verdicts.iter().map(|verdict| {
        let finding = &verdict.finding;
        let facts = finding.facts.iter().filter_map(|index| session.facts().get(*index));
        let observed = || expectations::instead(&speaker, &finding.instead, finding.facts.len());
        let (text, instead) = match &verdict.judged {
            Judged::Expectation(index) => (program.expectations[*index].text.clone(), observed()),
            Judged::Refusal(_, refusal) => (speaker.refusal(refusal), observed()),
            Judged::Untested(warning) => {
                let written = source.get(warning.span.start..warning.span.end).unwrap_or_default();
                (written.to_owned(), Some(EditorText(locale).not_tested().to_owned()))
            }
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
            instead,
            facts: facts.map(|r| (r.at_ms, speaker.record(r, None))).take(MAX_FACTS).collect(),
        }
    });
    views.collect()
}

/// State of a goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum GoalState {
    /// The condition holds.
    Reached,
    /// The condition does not hold, or not yet.
    Open,
}

/// Evaluates the scenario's goals at the current time.
pub(crate) fn goal_states(frame: &Frame) -> Vec<GoalState> {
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
pub(crate) fn verdict_list(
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
    html! {
        <section class="verdict-list" hidden={checked.is_none()} aria-label={texts.expectations()}>
            <header key="head">
                <h3>{ texts.expectations() }</h3>
                <span class="chip waiting" hidden={count.is_none() || empty}>{ count }</span>
                <span class="small muted">{ texts.checked() }</span>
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
