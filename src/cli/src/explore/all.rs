//! `lockstep explore --all`: lists the distinct causes of violations.

use lockstep_analysis::explore::{Causes, DistinctCause, Search};
use lockstep_i18n::explore::ExploreText;
use lockstep_i18n::{Locale, number};
use serde_json::{Value, json};

use super::{Request, parallel, result_json, save, violation_json, warn, write_nothing_found};
use crate::console::Console;
use crate::report::Report;
use crate::{Outcome, progress};

/// Tries `runs` schedules and reports their causes. `--out` saves the first one.
pub(super) fn explore(
    search: &Search,
    source: &str,
    request: &Request,
    (runs, threads): (u32, usize),
    doubt: Option<&str>,
    report: &mut Report,
    console: &mut Console,
) -> Outcome {
    let text = console.text();
    let (violations, is_cut_short) = progress::counted(text.exploring(), runs, |tried| {
        parallel::scan_all(source, &request.options, (runs, threads), tried)
    });
    let mut causes = Causes::default();
    console.progress(text.shrinking(), || {
        for violation in &violations {
            causes.add(search, violation);
        }
    });
    let causes = causes.list();
    let is_verified = causes.iter().all(|cause| cause.counterexample().is_verified());
    warn(search, (is_cut_short, is_verified), source, report, console);
    let out = causes.first().zip(request.out.as_deref());
    let saved =
        out.map(|(first, path)| (path, save(path, first.counterexample(), report, console)));
    if request.json {
        let first = causes.first().map(|one| violation_json(one.index(), one.counterexample()));
        report.result = result_json(&request.options, runs, first);
        report.result["causes"] = causes.iter().map(cause_json).collect();
        let not_tested = search.not_tested().iter();
        report.result["not_tested"] = not_tested
            .map(|(goal, group)| json!({ "code": goal.name(), "group": group }))
            .collect();
    } else {
        write_causes(search, causes, runs, doubt, &report.file, console);
        if let Some((path, true)) = saved {
            console.out(&ExploreText(console.locale).saved(&path.display().to_string()));
        }
    }
    match (causes, saved) {
        ([], _) => Outcome::Good,
        (_, Some((_, false))) => Outcome::Unable,
        _ => Outcome::Found,
    }
}

fn write_causes(
    search: &Search,
    causes: &[DistinctCause],
    runs: u32,
    doubt: Option<&str>,
    file: &str,
    console: &mut Console,
) {
    let words = ExploreText(console.locale);
    match causes.len() {
        0 => write_nothing_found(doubt, runs, file, console),
        found => {
            console.out(&format!("{file}: {}", words.causes_found(found, &number(runs.into()))));
        }
    }
    words.not_tested(search.not_tested()).iter().for_each(|line| console.out(line));

    for (position, cause) in (1..).zip(causes) {
        console.out("");
        console.out(&format!("{position}. {}", words.heading(cause)));
        console.out(&format!("   {}", words.describe(cause.counterexample())));
        console.out(&format!("   {}", words.why(cause)));
        cause
            .counterexample()
            .faults()
            .iter()
            .for_each(|line| console.out(&format!("       {line}")));
    }
}

fn cause_json(cause: &DistinctCause) -> Value {
    let mut value = violation_json(cause.index(), cause.counterexample());
    value["cause"] = json!({ "code": cause.code(), "text": ExploreText(Locale::En).why(cause) });
    value["fault_count"] = cause.fault_count().into();
    value["schedules"] = cause.schedules().into();
    value
}
