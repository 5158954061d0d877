//! Tests of the importer. The inputs are those of the fuzz corpus, `tests/data/fuzz/import`, and those
//! in `cases`.

mod accounting;
mod broker;
mod clients;
mod commands;
mod input;
mod java;
mod paths;
mod project;
mod recorded_spring;
mod review;
mod review_cases;
#[path = "../../../tests/support/sample.rs"]
mod sample;
mod spring;
mod understood;

use std::path::{Path, PathBuf};

use lockstep_i18n::Locale;

use crate::{Condition, Import, Source, Status, Verdict, import, import_sources};

macro_rules! fixtures {
    ($($name:ident $file:literal)*) => {
        $(const $name: &str = include_str!(concat!("../../../tests/data/fuzz/import/", $file));)*
        const ALL: &[&str] = &[$($name),*];
    };
}

fixtures! {
    ANNOTATION "annotation.md"
    BROKER_CONF "broker.conf"
    CLASSIC "classic.java"
    COMMANDS "commands.txt"
    GROUPS "groups.txt"
    GRPC "grpc.java"
    PROGRESS "progress.txt"
    STREAM "stream.yml"
    TOPICS "topics.json"
}

fn read(inputs: &[&str]) -> Import {
    import(inputs, &[], Locale::En)
}

fn answered(inputs: &[&str], id: &str, answer: &str) -> Import {
    import(inputs, &[(id.to_owned(), answer.to_owned())], Locale::En)
}

/// Returns a file, or the files of a directory, as the user would choose them.
fn files(path: &Path) -> Vec<Source> {
    let listed =
        path.read_dir().map(|entries| entries.map(|entry| entry.unwrap().path()).collect());
    let mut paths: Vec<_> = listed.unwrap_or_else(|_| vec![path.to_owned()]);
    paths.sort();
    let source = |path: &PathBuf| {
        Source::new(
            &path.file_name().unwrap().to_string_lossy(),
            &std::fs::read_to_string(path).unwrap(),
        )
    };
    paths.iter().map(source).collect()
}

/// Imports an input of `cases`. The answers are written as `id=answer`.
fn case(name: &str, answers: &[&str]) -> Import {
    let answers = answers.iter().map(|word| word.split_once('=').unwrap());
    let answers: Vec<_> = answers.map(|(id, answer)| (id.to_owned(), answer.to_owned())).collect();
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cases").join(name);
    import_sources(&files(&path), &answers, Locale::En)
}

impl Import {
    /// Returns the worst verdict on a condition; `None` if it was not checked.
    fn verdict(&self, condition: Condition) -> Option<Verdict> {
        let checks = self.reviews.iter().flat_map(|review| &review.checks);
        checks.filter(|check| check.condition == condition).map(|check| check.verdict).min()
    }

    /// Asserts that no line of the scenario and no entry under Read has a text.
    #[track_caller]
    fn lacks(&self, part: &str) -> &Self {
        let read = self.entries.iter().filter(|entry| entry.status == Status::Read);
        let mut texts = self.lines().into_iter().chain(read.map(|entry| entry.text.clone()));
        assert_eq!(texts.find(|text| text.contains(part)), None);
        self
    }

    /// Returns the scenario's lines with single spaces.
    fn lines(&self) -> Vec<String> {
        let lines = self.scenario.as_deref().expect("a scenario").lines();
        lines.map(|line| Vec::from_iter(line.split_whitespace()).join(" ")).collect()
    }

    /// Asserts that one line of the scenario has all the parts.
    #[track_caller]
    fn has_line(&self, parts: &[&str]) -> &Self {
        let has_all = |line: &String| parts.iter().all(|part| line.contains(part));
        assert!(self.lines().iter().any(has_all), "{parts:?} in {:#?}", self.lines());
        self
    }

    /// Asserts that an entry has this status, line and text.
    #[track_caller]
    fn has_entry(&self, status: Status, line: Option<u32>, part: &str) -> &Self {
        let mut all = self.entries.iter().filter(|e| (e.status, e.line) == (status, line));
        assert!(all.any(|entry| entry.text.contains(part)), "{part} in {:#?}", self.entries);
        self
    }

    fn count(&self, keyword: &str) -> usize {
        self.lines().iter().filter(|line| line.starts_with(keyword)).count()
    }

    fn asks(&self, id: &str) -> bool {
        self.questions.iter().any(|question| question.id == id)
    }
}
