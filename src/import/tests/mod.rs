//! Tests of the importer. The inputs are those of the fuzz corpus, `tests/fuzz/import`.

mod broker;
mod clients;
mod input;

use lockstep_i18n::Locale;

use crate::{import, Import, Status};

macro_rules! fixtures {
    ($($name:ident $file:literal)*) => {
        $(const $name: &str = include_str!(concat!("../../../tests/fuzz/import/", $file));)*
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

impl Import {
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
