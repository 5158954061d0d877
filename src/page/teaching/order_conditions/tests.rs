//! Each piece of the summary's advice repairs a scenario that breaks without it.

use lockstep_i18n::Locale;
use lockstep_i18n::expectations::happened;
use lockstep_scenario::{Evidence, State, check, load, play, unexpected_refusals};

use super::CONDITIONS;

/// The file's first lines describe its format.
const CASES: &str = "src/page/teaching/order_conditions/cases.txt";

struct Case {
    /// The condition's number and the client, such as `6 4.x`.
    row: String,
    advice: String,
    diff: String,
}

impl Case {
    fn parse(section: &str) -> Self {
        let (heading, diff) = section.split_once('\n').unwrap();
        let (row, advice) = heading.split_once(": ").unwrap();
        Self { row: row.to_owned(), advice: advice.to_owned(), diff: diff.to_owned() }
    }

    /// Plays the scenario without the lines that start with `omitted`, and asserts that every
    /// expectation ends in the state `expected`.
    fn assert_outcome(&self, omitted: char, expected: State) {
        let lines = self.diff.lines().filter(|line| !line.starts_with(omitted));
        let lines: Vec<_> = lines.map(|line| line.trim_start_matches(['+', '-', ' '])).collect();
        let source = lines.join("\n");

        let program = load(&source).unwrap_or_else(|errors| panic!("{source}\n{errors:?}"));
        let session = play(&program);
        let evidence = Evidence::of(&session, program.until_ms, true);
        assert!(!program.expectations.is_empty(), "{source}");
        assert!(unexpected_refusals(&program, &evidence).is_empty(), "{source}");

        for verdict in check(&program, &evidence) {
            let outcome = happened(&verdict, &evidence, Locale::En);
            assert_eq!(verdict.finding.state, expected, "{source}\n{outcome}");
        }
    }
}

fn cases() -> Vec<Case> {
    let text = std::fs::read_to_string(CASES).unwrap();
    text.split("\n== ").skip(1).map(Case::parse).collect()
}

#[test]
fn every_row_has_a_scenario_and_gives_the_advice_that_it_applies() {
    let mut remaining = cases();

    for (number, condition) in (1..).zip(&CONDITIONS) {
        for (client, [english, chinese]) in [("4.x", condition.remoting), ("5.x", condition.grpc)] {
            let row = format!("{number} {client}");
            let own: Vec<_> = remaining.extract_if(.., |case| case.row == row).collect();
            assert!(!own.is_empty(), "{row} has no scenario");

            for case in own {
                assert!(english.contains(&case.advice), "{row} lacks: {}", case.advice);
            }
            for code in english.split('`').skip(1).step_by(2) {
                assert!(chinese.contains(code), "{row} lacks `{code}` in Chinese");
            }
        }
    }

    assert!(remaining.is_empty(), "there is no row {}", remaining[0].row);
}

#[test]
fn every_scenario_breaks_without_its_advice_and_holds_with_it() {
    for case in cases() {
        case.assert_outcome('+', State::Fails);
        case.assert_outcome('-', State::Holds);
    }
}
