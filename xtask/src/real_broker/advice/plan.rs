//! Lists the checks that the lessons, the remedies and the faulty blocks need.

use std::fs;
use std::path::PathBuf;

use super::block::{self, NAME_SERVER, SHELL, Section, Target};
use super::{labels, lesson};
use crate::real_broker::entries;
use crate::{Error, Result, paths};

/// Returns the path of a file in the folder of the promises, the faulty blocks and the record.
pub(super) fn data_file(name: &str) -> PathBuf {
    paths::root().join("tests/data/real_broker/advice").join(name)
}

/// The input of the driver. Lessons with the same block share a job.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Job {
    /// The place where the code belongs.
    pub target: &'static Target,
    /// The RocketMQ release or gRPC client version.
    pub release: &'static str,
    /// The section.
    pub code: String,
    /// The effect that a shell section must have.
    pub promise: String,
    /// The `namesrv.conf` section that a shell section relies on.
    pub name_server: String,
}

/// One section of one block on one release.
#[derive(Debug)]
pub(super) struct Check {
    /// The name of the lesson file, without its extension.
    pub lesson: String,
    /// The task that the Java driver runs for this check.
    pub job: Job,
    /// For a faulty block, text that the failure must contain.
    pub rejection: Option<String>,
    digest: u64,
}

impl Check {
    /// Returns the line that the record has once the check gave the required result.
    pub(super) fn record_line(&self) -> String {
        let Self { lesson, digest, job, .. } = self;
        let result = match &self.rejection {
            Some(text) => format!("rejected: {text}"),
            None => "passed".to_owned(),
        };
        format!("{lesson} {digest:016x} {} {} {result}", job.target.name, job.release)
    }

    /// Returns whether the driver's result, which is empty for a pass, is the required one.
    pub(super) fn accepts(&self, failure: &str) -> bool {
        self.rejection.as_ref().map_or(failure.is_empty(), |text| failure.contains(text))
    }
}

/// Returns every check, or all faults in the form of the blocks.
pub(super) fn checks() -> Result<Vec<Check>> {
    let promises = fs::read_to_string(data_file("promises.txt"))?;
    let mut files = entries(&paths::root().join("www/lessons"))?;
    files.retain(|file| file.extension().is_some_and(|extension| extension == "scn"));
    files.sort();
    let (mut checks, mut faults) = (Vec::new(), Vec::new());
    let mut add = |name: &str, found: Checks| match found {
        Ok(found) => checks.extend(found),
        Err(fault) => faults.push(format!("{name}: {fault}")),
    };
    for file in files {
        let name = file.file_stem().unwrap_or_default().to_string_lossy();
        add(&name, of_lesson(&name, &fs::read_to_string(&file)?, &promises));
    }
    for entry in fs::read_to_string(data_file("faulty.txt"))?.split("\n== ").skip(1) {
        add("faulty.txt", of_faulty(entry, &promises));
    }
    for entry in fs::read_to_string(data_file("remedies.txt"))?.split("\n== ").skip(1) {
        add("remedies.txt", of_remedy(entry, &promises));
    }
    if faults.is_empty() {
        return Ok(checks);
    }
    Err(Error(format!("{}\nSee docs/writing-lessons.md#in-practice.", faults.join("\n"))))
}

pub(super) type Checks = std::result::Result<Vec<Check>, String>;

/// Returns the checks of a lesson file.
pub(super) fn of_lesson(name: &str, text: &str, promises: &str) -> Checks {
    let code = lesson::code(text);
    let sections = block::sections(&code)?;
    match &labels::faults(&sections, lesson::advice(text))[..] {
        [] => of_sections(name, &sections, promises),
        faults => Err(faults.join("; ")),
    }
}

/// Returns the checks of a block that starts with its name.
pub(super) fn of_remedy(entry: &str, promises: &str) -> Checks {
    let (name, code) = entry.split_once('\n').ok_or("expected code after `== NAME`")?;
    of_sections(name, &block::sections(code.trim_end())?, promises)
}

/// A faulty block need not be labelled: the cluster has to show its fault.
fn of_faulty(entry: &str, promises: &str) -> Checks {
    let (title, code) = entry.split_once('\n').unwrap_or((entry, ""));
    let (name, rejection) = title.split_once(": ").ok_or("expected `== LESSON: TEXT`")?;
    let sections = block::sections(code.trim_end())?;
    let last = sections.last().map(|section| section.lines.join("\n"));
    let mut checks = of_sections(name, &sections, promises)?;
    checks.retain(|check| Some(&check.job.code) == last.as_ref());
    checks.iter_mut().for_each(|check| check.rejection = Some(rejection.to_owned()));
    Ok(checks)
}

fn of_sections(name: &str, sections: &[Section<'_>], promises: &str) -> Checks {
    let text = |section: &Section<'_>| section.lines.join("\n");
    let find = |target: &Target| sections.iter().find(|section| section.target == target);
    let promise = promises.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
    if promise.is_some() != find(&SHELL).is_some() {
        return Err("promises.txt needs a line if and only if there is a shell section".to_owned());
    }
    let promise = promise.unwrap_or_default();
    let name_server = find(&NAME_SERVER).map(text).unwrap_or_default();
    let whole: Vec<String> = sections.iter().map(text).chain([promise.to_owned()]).collect();
    let digest = fnv1a(&whole.join("\n"));
    let check = |section: &Section<'_>, release| {
        let (promise, name_server) = (promise.to_owned(), name_server.clone());
        let job =
            Job { target: section.target, release, code: text(section), promise, name_server };
        Check { lesson: name.to_owned(), job, rejection: None, digest }
    };
    Ok(sections.iter().flat_map(|s| s.releases.iter().map(|release| check(s, *release))).collect())
}

/// The standard library's hashers may change between Rust releases.
fn fnv1a(text: &str) -> u64 {
    let step = |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
    text.bytes().fold(0xcbf2_9ce4_8422_2325, step)
}
