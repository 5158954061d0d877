//! Reads the recordings that `cargo xtask real-broker` writes.

use std::collections::BTreeMap;
use std::fs;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use lockstep_scenario::Program;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::model::Model;

use super::plan::Plan;
use crate::support;

/// A recorded event.
#[derive(Clone)]
pub(super) struct Recorded {
    pub text: String,
    /// The earliest and latest time among the runs that have the same sequence of events.
    pub times: RangeInclusive<Ms>,
}

/// The events of one run, by stream.
pub(super) type Run = BTreeMap<String, Vec<Recorded>>;

/// The runs of one scenario on one release.
pub(super) struct Recording {
    /// Path of the scenario, relative to the repository.
    pub file: String,
    pub release: String,
    /// The fingerprint of the plan that was run.
    pub commands: String,
    pub until_ms: Ms,
    pub runs: Vec<Run>,
}

/// All recordings, sorted by release and name.
pub(super) static RECORDINGS: LazyLock<Vec<Recording>> = LazyLock::new(|| {
    let read = |path: &PathBuf| {
        Recording::parse(&fs::read_to_string(path).unwrap())
            .unwrap_or_else(|| panic!("{} is not a recording", path.display()))
    };
    support::files_below(&path("tests/data/real_broker/recordings"), "txt")
        .iter()
        .map(read)
        .collect()
});

/// Resolves a path that is relative to the repository.
pub(super) fn path(relative: &str) -> PathBuf {
    Path::new(env!("LOCKSTEP_ROOT")).join(relative)
}

/// Returns the recording of a scenario on a release.
pub(super) fn find(name: &str, release: &str) -> &'static Recording {
    let found = RECORDINGS.iter().find(|r| r.name() == name && r.release == release);
    found.unwrap_or_else(|| panic!("{name} has no recording on {release}"))
}

/// Returns the recordings that are not stale, each with its scenario.
pub(super) fn current() -> impl Iterator<Item = (&'static Recording, Program)> {
    RECORDINGS.iter().filter_map(|recording| {
        let program = recording.program().filter(|program| recording.is_of(program))?;
        Some((recording, program))
    })
}

impl Recording {
    pub(super) fn parse(text: &str) -> Option<Self> {
        let mut sections = text.trim_end().split("\n\n");
        let header: BTreeMap<_, _> =
            sections.next()?.lines().filter_map(|line| line.split_once(' ')).collect();
        let mut runs = vec![Run::new(); header.get("runs")?.parse().ok()?];
        for section in sections {
            let mut lines = section.lines();
            let (stream, numbers) = lines.next()?.strip_prefix('[')?.split_once("] runs ")?;
            let events: Vec<Recorded> = lines.map(parse_event).collect::<Option<_>>()?;
            for number in numbers.split(' ') {
                let index = number.parse::<usize>().ok()?.checked_sub(1)?;
                runs.get_mut(index)?.insert(stream.to_owned(), events.clone());
            }
        }
        Some(Self {
            file: (*header.get("scenario")?).to_owned(),
            release: (*header.get("release")?).to_owned(),
            commands: (*header.get("commands")?).to_owned(),
            until_ms: header.get("until")?.parse().ok()?,
            runs,
        })
    }

    /// The scenario's file name without its extension.
    pub(super) fn name(&self) -> &str {
        self.file.rsplit('/').next().unwrap().trim_end_matches(".scn")
    }

    pub(super) fn is_lesson(&self) -> bool {
        self.file.starts_with("www/lessons/")
    }

    pub(super) fn is_drawn(&self) -> bool {
        self.file.starts_with("tests/data/scenarios/drawn/")
    }

    /// The scenario as it is in the repository; `None` if it is missing or invalid.
    pub(super) fn program(&self) -> Option<Program> {
        lockstep_scenario::load(&fs::read_to_string(path(&self.file)).ok()?).ok()
    }

    /// Whether a program has the commands that were recorded.
    pub(super) fn is_of(&self, program: &Program) -> bool {
        Plan::of(program).fingerprint() == self.commands
    }

    /// Returns a program with the model of this recording's release.
    pub(super) fn on_release(&self, program: &Program) -> Program {
        Program { model: Model::named(&self.release).unwrap(), ..program.clone() }
    }
}

fn parse_event(line: &str) -> Option<Recorded> {
    let (text, times) = line.rsplit_once(" @ ")?;
    let (earliest, latest) = times.split_once("..")?;
    Some(Recorded { text: text.to_owned(), times: earliest.parse().ok()?..=latest.parse().ok()? })
}
