//! Loading and checking scenario files, shared by the test binaries.
#![allow(dead_code, reason = "each test takes what it needs")]

pub(crate) mod sample;

use std::path::{Path, PathBuf};

use lockstep_i18n::Locale;
use lockstep_i18n::expectations::happened;
use lockstep_scenario::{Evidence, Program, State, check, format, load, parse, play};

/// The scenario files in a repository folder and its subfolders, sorted by file name.
pub(crate) fn files(folder: &str) -> Vec<PathBuf> {
    let folder = Path::new(env!("LOCKSTEP_ROOT")).join(folder);
    let mut files = files_below(&folder, "scn");
    files.sort_by(|a, b| a.file_name().cmp(&b.file_name()));
    files
}

/// Files with `extension` at or below `path`, sorted by path. Skips build output and npm packages.
pub(crate) fn files_below(path: &Path, extension: &str) -> Vec<PathBuf> {
    if path.ends_with("target") || path.ends_with("node_modules") {
        return Vec::new();
    }
    if path.is_file() {
        let matches = path.extension().is_some_and(|e| e == extension);
        return matches.then(|| path.to_owned()).into_iter().collect();
    }
    let entries = std::fs::read_dir(path).unwrap_or_else(|e| panic!("{}: {e}", path.display()));
    let mut files: Vec<PathBuf> =
        entries.flat_map(|entry| files_below(&entry.unwrap().path(), extension)).collect();
    files.sort();
    files
}

/// File name and text of each scenario of a folder, by name.
pub(crate) fn texts(folder: &str) -> Vec<(String, String)> {
    let name = |path: &Path| path.file_name().unwrap().to_string_lossy().into_owned();
    files(folder).iter().map(|path| (name(path), std::fs::read_to_string(path).unwrap())).collect()
}

/// Compiles a scenario, or returns its errors with their positions.
pub(crate) fn program(name: &str, text: &str) -> Result<Program, Vec<String>> {
    load(text).map_err(|problems| {
        problems.iter().map(|p| format!("{name}:{}:{}: {p}", p.span.line, p.span.column)).collect()
    })
}

/// Failures if the text does not print back unchanged or is not formatted as by `lockstep fmt`.
pub(crate) fn ill_formed(name: &str, text: &str) -> Vec<String> {
    let mut faults = Vec::new();
    if parse(text).scenario.print() != text {
        faults.push(format!("{name}: printing loses something"));
    }
    if format(text) != text {
        faults.push(format!("{name}: not canonical, run `lockstep fmt`"));
    }
    faults
}

/// Plays the program and describes the expectations that fail.
pub(crate) fn broken_expectations(name: &str, program: &Program) -> Vec<String> {
    let session = play(program);
    let evidence = Evidence::of(&session, program.until_ms, true);
    check(program, &evidence)
        .iter()
        .filter(|verdict| verdict.finding.state != State::Holds)
        .map(|v| format!("{name}:{}: {}", v.line, happened(v, &evidence, Locale::En)))
        .collect()
}

/// Applies `test` to every scenario in a folder, which must hold at least `least`, and reports all
/// failures.
pub(crate) fn each(folder: &str, least: usize, mut test: impl FnMut(&str, &str) -> Vec<String>) {
    let texts = texts(folder);
    assert!(texts.len() >= least, "{folder}: only {} scenarios", texts.len());
    let faults: Vec<String> = texts.iter().flat_map(|(name, text)| test(name, text)).collect();
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}
