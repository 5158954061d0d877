//! Generates the lesson catalogue from the headers of the lesson files, so that the page can list
//! lessons without fetching them and each title is defined only once.

use std::collections::BTreeSet;
use std::error::Error;
use std::fmt::Write as _;
use std::path::Path;
use std::{env, fs};

use lockstep_scenario::{Lang, Program};

const LESSONS: &str = "www/lessons";
/// Base time for a lesson and additional time per beat, question and goal, in seconds.
const BASE_S: usize = 30;
const BEAT_S: usize = 20;
/// A beat of the core course also introduces terms.
const CORE_BEAT_S: usize = 25;
const ASK_S: usize = 30;
const GOAL_S: usize = 60;

/// Estimates the time to complete a lesson, in minutes.
fn minutes(id: &str, program: &Program) -> usize {
    let beats = program.beats.len() * if id.starts_with("core-") { CORE_BEAT_S } else { BEAT_S };
    let seconds = BASE_S + beats + program.asks.len() * ASK_S + program.goals.len() * GOAL_S;
    (seconds + 30) / 60
}

/// Returns a lesson's keywords, one per line, and the names in its code and references.
fn search_terms(text: &str, program: &Program) -> (String, String) {
    let found = lockstep_scenario::annotations(&lockstep_scenario::parse(text).scenario);
    let classes = program.framing.see.iter().filter(|see| !see.starts_with("https://"));
    let names = classes
        .chain([&found.code])
        .flat_map(|text| text.split(|c: char| !c.is_alphanumeric() && c != '_'));
    // Only camelCase and PascalCase names: other words of code would match too much.
    let names: BTreeSet<&str> =
        names.filter(|name| name.chars().skip(1).any(char::is_uppercase)).collect();
    (found.keywords.join("\n").to_lowercase(), Vec::from_iter(names).join(" ").to_lowercase())
}

fn main() -> Result<(), Box<dyn Error>> {
    // `cargo fuzz` sets it.
    println!("cargo::rustc-check-cfg=cfg(fuzzing)");
    println!("cargo::rerun-if-changed={LESSONS}");
    if env::var_os("CARGO_FEATURE_SPLIT").is_some() && env::var("TARGET")?.starts_with("wasm32") {
        // The splitter finds the references between functions and data in the relocations.
        println!("cargo::rustc-link-arg-bins=--emit-relocs");
    }
    let mut files: Vec<_> =
        fs::read_dir(LESSONS)?.map(|e| e.map(|e| e.path())).collect::<Result<_, _>>()?;
    files.retain(|path| path.extension().is_some_and(|e| e == "scn"));
    files.sort();
    let mut table = String::from("&[\n");
    let mut texts = String::from("&[\n");
    let mut terms = String::from("&[\n");
    for path in &files {
        println!("cargo::rerun-if-changed={}", path.display());
        let text = fs::read_to_string(path)?;
        let id = path.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default();
        writeln!(texts, "({id:?}, {text:?}),")?;
        match lockstep_scenario::load(&text) {
            Ok(program) => {
                let both = |text: &lockstep_scenario::Text| {
                    format!("({:?}, {:?})", text.get(Lang::En), text.get(Lang::Zh))
                };
                writeln!(
                    table,
                    "Lesson {{ id: {id:?}, title: {}, about: {}, question: {}, until_ms: {}, beats: {}, minutes: {} }},",
                    both(&program.title),
                    both(&program.about),
                    both(&program.framing.question),
                    program.until_ms,
                    program.beats.len(),
                    minutes(id, &program),
                )?;
                writeln!(terms, "{:?},", search_terms(&text, &program))?;
            }
            // Build without the invalid lesson; a test reports the failing line.
            Err(_) => println!("cargo::warning={} cannot be read", path.display()),
        }
    }
    table.push_str("]\n");
    let out = env::var("OUT_DIR")?;
    texts.push_str("]\n");
    fs::write(Path::new(&out).join("lessons.rs"), table)?;
    fs::write(Path::new(&out).join("lesson_terms.rs"), terms + "]\n")?;
    // Full sources, for tests that run without a file system.
    fs::write(Path::new(&out).join("lesson_texts.rs"), texts)?;
    Ok(())
}
