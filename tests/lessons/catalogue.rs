//! The committed catalogue matches the lesson files. It lets the page list and search the lessons
//! without fetching them. `cargo xtask lessons` rewrites it.

use std::collections::BTreeSet;
use std::path::Path;
use std::{env, fs};

use lockstep_scenario::{Annotations, Lang, Program, Text, load};

use crate::support::{program, texts};

const FOLDER: &str = "src/page/lesson/generated";
const HEADER: &str = "// Generated from www/lessons by `cargo xtask lessons`. Do not edit.";

/// Base time for a lesson and additional time per step, question and goal, in seconds.
const BASE_S: usize = 30;
const STEP_S: usize = 20;
/// A step of the core course also introduces terms.
const CORE_STEP_S: usize = 25;
const ASK_S: usize = 30;
const GOAL_S: usize = 60;

/// Estimates the time to complete a lesson, in minutes.
fn minutes(id: &str, program: &Program) -> usize {
    let steps = program.steps.len() * if id.starts_with("core-") { CORE_STEP_S } else { STEP_S };
    let seconds = BASE_S + steps + program.asks.len() * ASK_S + program.goals.len() * GOAL_S;
    (seconds + 30) / 60
}

/// Returns a lesson's entry in the catalogue, as a Rust expression.
fn entry(id: &str, program: &Program) -> String {
    let both = |text: &Text| format!("({:?}, {:?})", text.get(Lang::En), text.get(Lang::Zh));
    format!(
        "Lesson {{ id: {id:?}, title: {}, about: {}, question: {}, until_ms: {}, steps: {}, minutes: {} }}",
        both(&program.title),
        both(&program.about),
        both(&program.framing.question),
        program.until_ms,
        program.steps.len(),
        minutes(id, program),
    )
}

/// Returns the names in a lesson's code and references, and its advice in both languages.
fn search_text(found: &Annotations, program: &Program) -> [String; 3] {
    let classes = program.framing.see.iter().filter(|see| !see.starts_with("https://"));
    let names = classes
        .chain([&found.code])
        .flat_map(|text| text.split(|c: char| !c.is_alphanumeric() && c != '_'));
    // Only camelCase and PascalCase names: other words of code would match too much.
    let names: BTreeSet<&str> =
        names.filter(|name| name.chars().skip(1).any(char::is_uppercase)).collect();

    let advice = |lang| found.practice.iter().map(|text| text.get(lang)).collect();
    [Vec::from_iter(names).join(" "), advice(Lang::En), advice(Lang::Zh)]
}

#[test]
fn the_catalogue_is_current() {
    let mut entries = String::new();
    let mut keywords = String::new();
    let mut search = String::new();
    for (name, text) in texts("www/lessons") {
        let program =
            program(&name, &text).unwrap_or_else(|errors| panic!("{}", errors.join("\n")));
        entries += &format!("{},\n", entry(name.trim_end_matches(".scn"), &program));

        // The search does not list repaired versions.
        let mut found = load(&text).unwrap().annotations;
        if name.contains("-repaired") {
            found.practice.clear();
        }
        keywords += &format!("{:?},\n", found.keywords.join("\n"));
        search += &format!("{:?},\n", search_text(&found, &program));
    }
    for (name, rows) in
        [("lessons.in", entries), ("keywords.in", keywords), ("search_text.in", search)]
    {
        let file = Path::new(env!("LOCKSTEP_ROOT")).join(FOLDER).join(name);
        let expected = format!("{HEADER}\n&[\n{rows}]\n");
        if fs::read_to_string(&file).unwrap() == expected {
            continue;
        }
        let may_rewrite = env::var_os("LOCKSTEP_BLESS").is_some();
        assert!(may_rewrite, "{FOLDER}/{name} is out of date: run `cargo xtask lessons`");
        fs::write(file, expected).unwrap();
    }
}
