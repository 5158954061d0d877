//! `lockstep explain` and `lockstep diagnose`: explain an entity's state and list a run's problems.

use lockstep_analysis::explain::{resolve_later_subject, resolve_subject, why, ResolveError, Run};
use lockstep_analysis::guarantee::verdicts_at;
use lockstep_analysis::index::FactIndex;
use lockstep_analysis::limits::rejected_polls;
use lockstep_i18n::explain::{unnamed, PageText};
use lockstep_i18n::limits::LimitsText;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::{parse_time, play, Program};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;

use crate::args::Args;
use crate::console::Console;
use crate::{Outcome, WriteResult};

/// Runs a file up to a given time and explains an entity.
pub(crate) fn explain(words: &[&str], console: &mut Console<'_>) -> WriteResult {
    let text = console.text();
    let args = match Args::read("explain", words, &["--at", "--in"], text) {
        Ok(args) => args,
        Err(message) => return console.usage(&message),
    };
    let Some((file, subject)) = args.words.split_first() else {
        return console.usage(text.explain_file());
    };
    if subject.is_empty() {
        return console.usage(text.explain_thing());
    }
    let at_ms = match args.at.map(|word| parse_time(word).ok_or(word)) {
        None => None,
        Some(Ok(at_ms)) => Some(at_ms),
        Some(Err(word)) => return console.usage(&text.time(word)),
    };
    let Some((text, program)) = console.open(file)? else { return Ok(Outcome::Unable) };
    print_report(
        (file, &text, &program),
        at_ms.unwrap_or(program.until_ms),
        (subject, args.group),
        console,
    )
}

fn print_report(
    (file, text, program): (&str, &str, &Program),
    at_ms: Ms,
    (subject, group): (&[&str], Option<&str>),
    console: &mut Console<'_>,
) -> WriteResult {
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    session.run_until(at_ms);
    if console.cut_short(file, &session, at_ms)? {
        return Ok(Outcome::Unable);
    }
    let fact_index = FactIndex::of(session.facts());
    let subjects = match resolve_subject(&Run::of(&session, &fact_index), subject, group) {
        Ok(subjects) => subjects,
        Err(why) => {
            let why =
                resolve_later(&mut session, program.until_ms, (subject, group)).unwrap_or(why);
            console.error(&unnamed(console.locale, &why))?;
            return Ok(Outcome::Unable);
        }
    };
    // Explain the state at the time of `--at`, not at the last event before it.
    let mut world = session.world().clone();
    world.wait_until(at_ms);
    let run = Run { world: &world, ..Run::of(&session, &fact_index) };
    let speaker = Speaker { world: &world, locale: console.locale };
    for (place, explanation) in subjects.into_iter().filter_map(|t| why(&run, t)).enumerate() {
        if place > 0 {
            writeln!(console.out)?;
        }
        let quoted = |index| program.quote(text, index);
        for line in speaker.explanation_of(&session, &run, &explanation, &quoted) {
            writeln!(console.out, "{line}")?;
        }
    }
    Ok(Outcome::Good)
}

/// Returns a more specific error if the entity appears only after the session's current time.
fn resolve_later(
    session: &mut Session,
    until_ms: Ms,
    (subject, group): (&[&str], Option<&str>),
) -> Option<ResolveError> {
    let present = session.event();
    session.run_until(until_ms);
    let fact_index = FactIndex::of(session.facts());
    session.seek_event(present);
    resolve_later_subject(session, &fact_index, subject, group)
}

/// Runs each file to its end and reports the problems found.
pub(crate) fn diagnose(words: &[&str], console: &mut Console<'_>) -> WriteResult {
    let args = match Args::read("diagnose", words, &["--guarantees"], console.text()) {
        Ok(args) => args,
        Err(message) => return console.usage(&message),
    };
    if args.words.is_empty() {
        return console.usage(&console.text().needs_file("diagnose"));
    }
    let mut worst = Outcome::Good;
    for file in &args.words {
        if args.words.len() > 1 {
            writeln!(console.out, "{file}")?;
        }
        worst = worst.max(diagnose_file(file, args.guarantees, console)?);
    }
    Ok(worst)
}

fn diagnose_file(file: &str, guarantees: bool, console: &mut Console<'_>) -> WriteResult {
    let Some((text, program)) = console.open(file)? else { return Ok(Outcome::Unable) };
    let (session, locale) = (play(&program), console.locale);
    if console.cut_short(file, &session, program.until_ms)? {
        return Ok(Outcome::Unable);
    }
    let fact_index = FactIndex::of(session.facts());
    let speaker = Speaker { world: session.world(), locale };
    let found = lockstep_analysis::diagnose::diagnose(&session, &fact_index, program.until_ms);
    let quoted = |index| program.quote(&text, index);
    let rejected = rejected_polls(&session);
    for polls in &rejected {
        writeln!(console.out, "{}", LimitsText(locale).rejected_polls(polls, session.world()))?;
    }
    if !found.is_empty() || rejected.is_empty() {
        for line in speaker.diagnosis(&session, &found, &quoted) {
            writeln!(console.out, "{line}")?;
        }
    }
    if guarantees {
        let page = PageText(locale);
        writeln!(console.out)?;
        for verdict in verdicts_at(&session, program.until_ms) {
            let name = speaker.guarantee(verdict.guarantee);
            let mut line = page.labelled(name, &speaker.verdict(&verdict));
            if let Some(group) = verdict.group {
                line = page.labelled(speaker.group(group), &line);
            }
            writeln!(console.out, "{line}")?;
        }
    }
    Ok(if found.is_empty() && rejected.is_empty() { Outcome::Good } else { Outcome::Found })
}
