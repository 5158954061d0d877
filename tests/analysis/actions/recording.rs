//! Every action that a menu offers is accepted, prints as a line that parses to the same command,
//! and gives the same run as the text with that line. Undoing it restores the previous run.
//!
//! By default this checks a sample of the scenarios at one time each. `LOCKSTEP_WHOLE=1` checks all
//! of them at three times.

use std::collections::BTreeSet;

use lockstep_analysis::explain::Run;
use lockstep_analysis::index::FactIndex;
use lockstep_scenario::{Program, load, parse, with_injected_commands};
use lockstep_sim::base::ids::{Ms, SeriesId};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::{Draft, available_actions, behind, next_of};

use super::fixture::{at, history, small, things, world_at};
use crate::analysis::helpers::{LESSONS, REGRESSIONS, REPORTS};
use crate::support::sample::is_whole;
use crate::support::texts;

/// The distinct commands of all actions currently offered.
fn offered(run: &Run<'_>) -> Vec<Command> {
    let mut found: Vec<Command> = Vec::new();
    for (on, group) in things(run) {
        let around = [on].into_iter().chain(behind(run, on, group));
        let all =
            around.flat_map(|on| available_actions(run, on, group)).map(|action| action.command);
        for command in all {
            if !found.contains(&command) {
                found.push(command);
            }
        }
    }
    let forms = [None, Some(Subject::MessageGroup(SeriesId(0)))];
    for form in forms.into_iter().filter_map(|about| Draft::new(run, about)) {
        found.extend(form.commands(run).unwrap_or_else(|wrong| panic!("{form:?}: {wrong:?}")));
    }
    found
}

/// Checks one action and returns the failures.
fn faults(
    text: &str,
    program: &Program,
    at_ms: Ms,
    command: &Command,
    follow: bool,
) -> Vec<String> {
    let mut session = at(program, at_ms);
    let index = session.journal().len() as u32;
    let done_ms = session.do_at(at_ms, command.clone());
    let mut faults = Vec::new();
    if let Some(refusal) = session.world().shared.refusals.get(&index) {
        faults.push(format!("{command:?} is refused: {refusal:?}"));
    }
    let formatted = with_injected_commands(text, &session);
    let again = match load(&formatted) {
        Ok(again) => again,
        Err(problems) => return vec![format!("{command:?} cannot be read: {problems:?}")],
    };
    if parse(&formatted).scenario.print() != formatted {
        faults.push(format!("{command:?} is not printed back"));
    }
    if !again.journal().contains(&(done_ms, command.clone())) {
        faults.push(format!("{command:?} at {done_ms} is read as something else"));
    }
    if follow {
        let until_ms = done_ms + 5_000;
        session.run_until(until_ms);
        let other = at(&again, until_ms);
        if let Some((a, b)) = history(&session).iter().zip(&history(&other)).find(|(a, b)| a != b) {
            faults.push(format!("{command:?} at {done_ms}: by hand {a}, by the text {b}"));
        }
        // Undo restores the original run.
        assert!(session.undo());
        session.run_until(until_ms);
        if session.hash() != at(program, until_ms).hash() {
            faults.push(format!("{command:?} at {done_ms} is not taken back"));
        }
    }
    faults
}

/// The command's variant name, used to check that every kind is offered somewhere.
fn kind(command: &Command) -> String {
    let all = format!("{command:?}");
    let end = all.find([' ', '{', '(']).unwrap_or(all.len());
    let inner = all.strip_prefix("Pop(").map(|rest| &rest[..rest.find([' ', '{']).unwrap_or(0)]);
    inner.unwrap_or(&all[..end]).to_owned()
}

#[test]
#[ignore = "slow"]
fn every_action_can_be_recorded_as_a_scenario_line() {
    let folders = [LESSONS, REPORTS, REGRESSIONS];
    let all: Vec<_> = folders.into_iter().flat_map(texts).collect();
    let (mut found, mut kinds, mut count) = (Vec::new(), BTreeSet::new(), 0_usize);
    // The default sample is a fifth of the scenarios, plus those with a broker outage or a
    // transaction. It is chosen by file name, so adding a scenario does not change the choice for
    // the others.
    let step = if is_whole() { 1 } else { 5 };
    for (name, text) in &all {
        let place = name.bytes().fold(0, |sum, byte| (sum * 31 + usize::from(byte)) % 1_009);
        let program = load(text).unwrap_or_else(|problems| panic!("{name}: {problems:?}"));
        let until_ms = program.until_ms;
        let parts: &[Ms] = if is_whole() { &[1, 2, 3] } else { &[1 + place as Ms % 3] };
        for part in parts {
            let at_ms = (until_ms * part / 4 + place as Ms * 7).min(until_ms - 10);
            let session = at(&program, at_ms);
            let reported = session.world().brokers.iter().any(|broker| !broker.up)
                || text.contains(" in a transaction");
            if place % step != 0 && !reported {
                continue;
            }
            let (fact_index, world) = (FactIndex::of(session.facts()), world_at(&session, at_ms));
            let run = Run { world: &world, ..Run::of(&session, &fact_index) };
            for command in offered(&run) {
                count += 1;
                kinds.insert(kind(&command));
                let follow = count.is_multiple_of(9);
                let wrong = faults(text, &program, at_ms, &command, follow);
                found.extend(wrong.into_iter().map(|fault| format!("{name} at {at_ms}: {fault}")));
            }
        }
    }
    assert!(
        found.is_empty(),
        "{} of {count}:\n{}",
        found.len(),
        found[..found.len().min(20)].join("\n")
    );
    assert!(count > 1_000, "{count} actions");
    for kind in [
        "Send",
        "SendTransaction",
        "StartConsumer",
        "StopConsumer",
        "Handle",
        "Cut",
        "Heal",
        "DropNext",
        "StopBroker",
        "StartBroker",
        "SetDisk",
        "SetClock",
        "ResetOffset",
        "UpdateTopic",
        "SetGroup",
        "Start",
        "Receive",
        "Ack",
        "RunProxy",
        "FailRequests",
    ] {
        assert!(kinds.contains(kind), "{kind} is offered nowhere: {kinds:?}");
    }
}

#[test]
fn manual_send_avoids_numbers_that_the_scenario_sends_later() {
    let series = SeriesId(0);
    let next = small(2_000, &[], |run| next_of(run, series).unwrap());
    let Command::Send { messages, .. } = &next else { panic!("{next:?}") };
    assert_eq!(messages[0].label.to_string(), "A8");
    let again = small(2_000, std::slice::from_ref(&next), |run| next_of(run, series).unwrap());
    let Command::Send { messages, .. } = &again else { panic!("{again:?}") };
    assert_eq!(messages[0].label.to_string(), "A9");
}
