//! A fix that replaces a line quotes it as written, keeps everything else that the line says, and
//! works when substituted.

use lockstep_analysis::counterfactual::Change;
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::{Evidence, Program, State, load, play};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::session::Session;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{
    LESSONS, REGRESSIONS, REPORTS, applied, at, fifo, findings, handled_at, offered, played, with,
};
use crate::support::files;

/// Formats a change with the scenario's own lines.
fn formatted(text: &str, program: &Program, change: &Change) -> String {
    let journal = program.journal();
    let session = Session::new(program.seed, program.model.clone(), journal.clone());
    let speaker = Speaker { world: session.world(), locale: Locale::ALL[0] };
    speaker.change_of(change, &journal, &|index| program.quote(text, index))
}

/// The spans between backticks.
fn ticked(formatted: &str) -> Vec<&str> {
    formatted.split('`').skip(1).step_by(2).collect()
}

/// Applies the described replacements and removals to the text.
fn substituted(text: &str, formatted: &str) -> String {
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    let place = |lines: &[String], wanted: &str| {
        let words = |line: &str| line.split_whitespace().collect::<Vec<_>>().join(" ");
        let predicate = |line: &String| {
            words(line) == wanted || words(line).starts_with(&format!("{wanted} #"))
        };
        lines.iter().position(predicate).unwrap_or_else(|| panic!("{wanted} is no line of\n{text}"))
    };
    let (instead, gone) = match formatted.split_once("; Remove ") {
        Some((instead, gone)) => (instead, gone),
        None if formatted.starts_with("Remove ") => ("", formatted),
        None => (formatted, ""),
    };
    if let Some((after, before)) = instead.split_once(" instead of ") {
        let first = place(&lines, ticked(before)[0]);
        for line in ticked(before) {
            let at = place(&lines, line);
            lines[at] = String::new();
        }
        lines.splice(first..=first, ticked(after).into_iter().map(str::to_owned));
    }
    for line in ticked(gone) {
        let at = place(&lines, line);
        lines[at] = String::new();
    }
    lines.join("\n") + "\n"
}

/// The journal in a canonical order, for comparison.
fn sorted(mut journal: Vec<(Ms, Command)>) -> Vec<String> {
    journal.sort_by_key(|(at_ms, _)| *at_ms);
    let mut all: Vec<String> = journal.iter().map(|one| format!("{one:?}")).collect();
    all.sort_unstable();
    all
}

#[test]
fn replacement_line_drops_only_the_removed_command() {
    let mut tried = 0;
    for path in [LESSONS, REPORTS, REGRESSIONS].into_iter().flat_map(files) {
        let text = std::fs::read_to_string(&path).unwrap();
        let program = load(&text).unwrap();
        for (index, planned) in (0..).zip(&program.commands) {
            let is_part = matches!(
                planned.command,
                Command::Subscribe { .. }
                    | Command::OwnKey { .. }
                    | Command::Handle(_)
                    | Command::SetGroup { .. }
            );
            if !is_part {
                continue;
            }
            let change = Change::Without(vec![index]);
            let formatted = formatted(&text, &program, &change);
            let healed = substituted(&text, &formatted);
            let new =
                load(&healed).unwrap_or_else(|found| panic!("{path:?}: {formatted}: {}", found[0]));
            assert_eq!(
                sorted(new.journal()),
                sorted(applied(&change, &program).0),
                "{path:?}: {formatted}"
            );
            tried += 1;
        }
    }
    assert!(tried > 300, "{tried}");
}

/// c1 overrides its group's tag on the line that starts it. Lines have trailing comments.
const TAGS: &str = "\
topic orders NORMAL 1 queue
series A without message-group
group billing reads orders tagged x concurrent, handles in 1s # as in the example
producer p1
at 1s c1 joins billing reads orders tagged y   # another one
at 3s p1 sends A1 A2 tag x
run until 50s
";

#[test]
fn fix_quotes_the_original_lines_and_its_replacements_work() {
    let program = load(TAGS).unwrap();
    let reported = at(TAGS, 40_000, "A1");
    let offer = offered(&reported).into_iter().find(|one| matches!(one.change, Change::Instead(_)));
    let change = offer.expect("another subscription").change;
    let formatted = formatted(TAGS, &program, &change);
    assert!(formatted.contains("`at 1s c1 joins billing reads orders tagged y`"), "{formatted}");
    let healed = substituted(TAGS, &formatted);
    let run = with(TAGS, &change);
    assert_eq!(
        sorted(load(&healed).unwrap().journal()),
        sorted(run.journal().to_vec()),
        "{healed}"
    );
    assert_eq!(handled_at(&played(&healed), "A1"), Some(3_000));
}

#[test]
fn fix_for_conflicting_tag_filters_can_be_substituted() {
    let text = std::fs::read_to_string(
        files("www/lessons")
            .into_iter()
            .find(|path| path.ends_with("03-7-two-tag-filters.scn"))
            .unwrap(),
    )
    .unwrap();
    let program = load(&text).unwrap();
    let found = findings(&text);
    let repair = found.iter().flat_map(|f| f.repairs()).next().unwrap();
    let healed = substituted(&text, &formatted(&text, &program, &repair));
    let run = played(&healed);
    for label in ["A1", "A4", "B1", "B4"] {
        assert!(handled_at(&run, label).is_some(), "{label}: {healed}");
    }
}

#[test]
fn replacement_keeps_the_other_settings_of_its_line() {
    let text = "\
topic    orders FIFO 2 queues
group    billing reads orders concurrent, handles in 100ms, max-reconsume-times 3
producer p1 selects by round-robin, sdk go
consumer c1 in billing
at 3s    p1 sends A1 A2 A3
at 2s    A2 fails once
run      until 60s
";
    let program = load(text).unwrap();
    let session = play(&program);
    let mut lines = Vec::new();
    for finding in findings(text) {
        for change in finding.repairs() {
            let speaker = Speaker { world: session.world(), locale: Locale::ALL[0] };
            let formatted = speaker.change(&change, session.journal());
            lines.extend(formatted.split('`').skip(1).step_by(2).map(str::to_owned));
        }
    }
    let groups: Vec<&String> = lines.iter().filter(|l| l.starts_with("group ")).collect();
    assert!(!groups.is_empty(), "{lines:?}");
    for line in groups {
        assert!(line.ends_with("handles in 100ms, max-reconsume-times 3"), "{line}");
    }
    let producers: Vec<&String> = lines.iter().filter(|l| l.starts_with("producer ")).collect();
    assert!(producers.iter().all(|line| line.ends_with("sdk go")), "{producers:?}");
    // Substituting the line gives the run that the fix promised.
    let healed = text.lines().map(|line| match line.starts_with("group ") {
        true => lines.iter().find(|l| l.contains(" orderly")).cloned().unwrap_or_default(),
        false => line.to_owned(),
    });
    let healed = healed.collect::<Vec<_>>().join("\n") + "\nexpect A2 handled before 20s\n";
    let program = load(&healed).unwrap_or_else(|found| panic!("{healed}{}", found[0]));
    let run = play(&program);
    let evidence = Evidence::of(&run, program.until_ms, true);
    let verdicts = lockstep_scenario::check(&program, &evidence);
    assert!(verdicts.iter().all(|v| v.finding.state == State::Holds));
    assert!(!fifo(text).is_empty());
}
