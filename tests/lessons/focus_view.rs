//! Every lesson works in the focus view: it marks what its steps describe, its fixed run has a
//! caption, and its captions do not rely on the workbench's panels.

use lockstep_i18n::Locale;
use lockstep_i18n::panel::PanelText;
use lockstep_scenario::{Lang, Presentation, Program, Subject, Text, load, play};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::session::Session;

use crate::support;

/// Applies `faults` to every lesson and reports all failures.
fn each(faults: impl Fn(&Program, &Presentation) -> Vec<String>) {
    support::each("www/lessons", 30, |name, text| match support::program(name, text) {
        Ok(program) => {
            let found = faults(&program, &load(text).unwrap().presentation);
            found.into_iter().map(|fault| format!("{name}: {fault}")).collect()
        }
        Err(problems) => problems,
    });
}

/// Returns the line, time and text of each step and question.
fn stops(program: &Program) -> impl Iterator<Item = (u32, Ms, &Text)> {
    let steps = program.steps.iter().map(|step| (step.line, step.at_ms, &step.text));
    steps.chain(program.asks.iter().map(|ask| (ask.line, ask.at_ms, &ask.question)))
}

#[test]
fn every_exercise_has_a_named_switch_and_a_caption_for_the_fixed_run() {
    each(|program, presentation| {
        let parts = [
            ("no `control`", presentation.control().is_none()),
            ("no `solved`", presentation.solved().is_none()),
        ];
        let missing = parts.iter().filter(|(_, is_missing)| *is_missing);
        missing.filter(|_| !program.goals.is_empty()).map(|part| part.0.to_owned()).collect()
    });
}

#[test]
fn at_least_half_of_the_steps_of_a_lesson_have_a_callout() {
    each(|program, presentation| {
        let steps = program.steps.len();
        let marked =
            program.steps.iter().filter_map(|step| presentation.callout(step.line)).count();
        Vec::from_iter((2 * marked < steps).then(|| format!("{marked} of {steps} steps")))
    });
}

/// Whether the first message with this label has been sent by `at_ms`, and has not been rejected.
fn exists(session: &Session, label: &str, at_ms: Ms) -> bool {
    let shared = &session.world().shared;
    let facts = || session.facts().iter().take_while(|record| record.at_ms <= at_ms);
    let first = facts().find_map(|record| match record.fact {
        Fact::SendStarted { msg, .. } if shared.label(msg).to_string() == label => Some(msg),
        _ => None,
    });
    first.is_some_and(|first| {
        !facts().any(|record| matches!(record.fact, Fact::SendFailed { msg, .. } if msg == first))
    })
}

/// The diagram omits a callout whose message it cannot find.
#[test]
fn a_callout_points_at_a_message_that_exists_at_its_step() {
    each(|program, presentation| {
        let session = play(program);
        let fault = |(line, at_ms, _)| match &presentation.callout(line)?.subject {
            Subject::Message(label) | Subject::Processed(label) => {
                (!exists(&session, label, at_ms)).then(|| format!("no {label} at {at_ms} ms"))
            }
            _ => None,
        };
        stops(program).filter_map(fault).collect()
    });
}

/// Whether a text refers to a tab of the workbench without saying that it is in the workbench.
fn relies_on_a_tab(text: &Text) -> bool {
    let (en, zh) = (text.get(Lang::En), text.get(Lang::Zh));
    let panel = PanelText(Locale::Zh);
    let tabs = [panel.why(), panel.inspect(), panel.log(), panel.charts(), panel.scenario()];
    let mut words = en.split(|c: char| !c.is_alphanumeric());
    let in_en = words.any(|word| ["tab", "tabs", "panel", "panels"].contains(&word));
    let in_zh = zh.contains("标签页") || tabs.iter().any(|tab| zh.contains(&format!("“{tab}”")));
    (in_en && !en.contains("workbench")) || (in_zh && !zh.contains("工作台"))
}

#[test]
fn a_caption_that_names_a_tab_says_that_it_is_in_the_workbench() {
    each(|program, presentation| {
        let framing = [&program.about, &program.framing.question, &program.framing.watch];
        let goals = program.goals.iter().map(|goal| &goal.text).chain(presentation.solved());
        let captions = stops(program).map(|stop| stop.2).chain(framing).chain(goals);
        captions.filter(|text| relies_on_a_tab(text)).map(|text| text.en.clone()).collect()
    });
}
