//! `lockstep diagnose`: lists the symptoms of a run, with their causes, evidence and fixes.

use clap::{ArgAction, ArgMatches, Command};
use lockstep_analysis::diagnose::{Diagnosis, RunOrder};
use lockstep_analysis::guarantee::verdicts_at;
use lockstep_analysis::index::FactIndex;
use lockstep_analysis::order::OrderVerdict;
use lockstep_api::json::diagnosis::diagnosis_json;
use lockstep_api::json::order::{add_limit_sources, add_order};
use lockstep_i18n::cli::CliText;
use lockstep_i18n::explain::PageText;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::{Evidence, has_open_outcome};

use crate::commands::CommandResult;
use crate::console::Console;
use crate::input::{self, Input, Simulate};
use crate::report::{Report, each_file};
use crate::verdict::Negative;
use crate::{Outcome, options};

/// The values of `--fail-on`.
const CANNOT_TELL: &str = "cannot-tell";
const NOT_GUARANTEED: &str = "not-guaranteed";

pub(crate) fn define(command: Command, text: CliText) -> Command {
    command.about(text.about_diagnose()).after_help(text.details_diagnose()).args([
        options::paths(text),
        options::flag("verbose", text.option_verbose()),
        options::flag("guarantees", text.option_guarantees()),
        options::flag("cross-limits", text.option_cross_limits()).requires("json"),
        options::valued("fail-on", "VERDICT", text.option_fail_on())
            .value_parser([CANNOT_TELL, NOT_GUARANTEED])
            .action(ArgAction::Append)
            .value_delimiter(',')
            .hide_possible_values(true),
        Negative::option(Negative::OF_RUN, text.option_allow()),
        options::json(text),
    ])
}

/// Runs each file to its end and reports the problems found.
pub(crate) fn run(matches: &ArgMatches, console: &mut Console) -> CommandResult {
    let inputs = options::inputs(matches, console.text())?;
    let json = options::is_json(matches);
    let several = inputs.len() > 1 || inputs.iter().any(Input::is_directory);
    Ok(each_file(inputs, json, console, |input, report, console| {
        if several && !json {
            console.out(&report.file);
        }
        diagnose_file(input, matches, report, console)
    }))
}

fn diagnose_file(
    input: &Input,
    matches: &ArgMatches,
    report: &mut Report,
    console: &mut Console,
) -> Option<Outcome> {
    let guarantees = matches.get_flag("guarantees");
    let scenario = input::open(input, report, console)?;
    let until_ms = scenario.program.until_ms;
    let session = scenario.simulate(until_ms, report, console).ok()?;
    let (diagnosis, order, verdicts) =
        console.progress(&console.text().analysing(&report.file), || {
            let diagnosis = Diagnosis::of(&session, &FactIndex::of(session.facts()), until_ms);
            let order = RunOrder::of(&diagnosis, &session, &scenario.source);
            (diagnosis, order, guarantees.then(|| verdicts_at(&session, until_ms)))
        });
    let run = Evidence::of(&session, until_ms, true);
    scenario.warn_about_run(&run, report, console);

    // The diagnosis states its own doubts.
    let is_conclusive = diagnosis.summary.sent > 0 && diagnosis.summary.is_conclusive();
    let doubt = if report.is_untested() {
        Some(console.text().untested_scenario())
    } else {
        let is_open = is_conclusive && has_open_outcome(&scenario.program, &run);
        is_open.then(|| console.text().open_outcome())
    };
    let cannot_tell = !is_conclusive || doubt.is_some();
    let of_order = order.groups.iter().filter_map(Negative::of_order);
    let mut negatives = of_order.chain(cannot_tell.then_some(Negative::CannotTell));
    let allowed = Negative::allowed(matches);

    let is_guaranteed = !order.groups.is_empty()
        && order.groups.iter().all(|group| group.verdict == OrderVerdict::Guaranteed);
    let fails_on =
        |value| matches.get_many::<String>("fail-on").into_iter().flatten().any(|one| one == value);
    let fails = !diagnosis.findings.is_empty()
        || negatives.any(|verdict| !allowed.contains(&verdict))
        || cannot_tell && fails_on(CANNOT_TELL)
        || !is_guaranteed && fails_on(NOT_GUARANTEED);
    let outcome = if fails { Outcome::Found } else { Outcome::Good };
    if options::is_json(matches) {
        report.result = diagnosis_json(&diagnosis, verdicts.as_deref(), &session, &scenario);
        add_order(&mut report.result, &order);
        if matches.get_flag("cross-limits") {
            add_limit_sources(&mut report.result, &order, &session, &scenario.source);
        }
        return Some(outcome);
    }

    if let Some(doubt) = doubt.filter(|_| diagnosis.findings.is_empty()) {
        console.out(doubt);
        return Some(outcome);
    }

    let speaker = Speaker { world: session.world(), locale: console.locale };
    let quoted = |index| scenario.program.quote(&scenario.source, index);
    let lines = if matches.get_flag("verbose") {
        speaker.report_with_order(&session, &diagnosis, &order, &quoted)
    } else {
        speaker.answer_with_order(&session, &diagnosis, &order)
    };
    for line in lines {
        console.out(&line);
    }
    if let Some(verdicts) = verdicts {
        let page = PageText(console.locale);
        console.out("");
        for verdict in &verdicts {
            let name = speaker.guarantee(verdict.guarantee);
            let result = speaker.diagnosed_verdict(verdict, &verdicts, &diagnosis);
            let mut line = page.labelled(name, &result);
            if let Some(group) = verdict.group {
                line = page.labelled(speaker.group(group), &line);
            }
            console.out(&line);
        }
    }
    Some(outcome)
}
