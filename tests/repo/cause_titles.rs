//! Titles are looked up by a cause's code, so the compiler does not notice a missing one.

use std::collections::BTreeSet;

use lockstep_i18n::Locale;
use lockstep_i18n::findings::cause_titles;

const CAUSES: &str = include_str!("../../src/core/analysis/cause.rs");

#[test]
fn the_titles_are_those_of_the_codes_of_all_causes() {
    let (_, table) = CAUSES.split_once("fn code(").unwrap();
    let codes: BTreeSet<&str> = table.split('"').skip(1).step_by(2).collect();
    let titled: BTreeSet<&str> = cause_titles(Locale::En).map(|(code, _)| code).collect();

    assert_eq!(codes, titled);
}
