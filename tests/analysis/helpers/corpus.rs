//! The scenario corpus. Tests share one played run and one diagnosis of each scenario.
//!
//! Programs, sessions and findings contain `Rc`s and cannot leave their thread. Each scenario
//! therefore belongs to one worker thread, and [`map_scenarios`] sends the checks to the workers.

use std::cell::OnceCell;
use std::collections::HashMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Sender, channel};
use std::sync::{Arc, LazyLock};

use lockstep_analysis::diagnose::{Diagnosis, Finding};
use lockstep_analysis::index::FactIndex;
use lockstep_scenario::{Program, play};
use lockstep_sim::session::Session;

use crate::support;
use crate::support::sample::sample;

/// Folder of the public reports.
pub(crate) const REPORTS: &str = "tests/data/scenarios/reports";
/// Folder of the lessons.
pub(crate) const LESSONS: &str = "www/lessons";
/// Folder with one scenario for each symptom of the troubleshooting checklist.
pub(crate) const SYMPTOMS: &str = "tests/data/scenarios/symptoms";
/// Folder of the regression scenarios.
pub(crate) const REGRESSIONS: &str = "tests/data/scenarios/regressions";

const CORPUS: [&str; 4] = [REPORTS, LESSONS, REGRESSIONS, SYMPTOMS];

/// A scenario file of the corpus.
pub(crate) struct Scenario {
    /// File name without its extension.
    pub name: String,
    pub program: Program,
    session: OnceCell<Session>,
    diagnosis: OnceCell<Diagnosis>,
}

impl Scenario {
    fn read(path: &Path) -> Self {
        let name = path.file_stem().unwrap().to_string_lossy().into_owned();
        let program = support::program(&name, &std::fs::read_to_string(path).unwrap())
            .unwrap_or_else(|errors| panic!("{}", errors.join("\n")));
        Self { name, program, session: OnceCell::new(), diagnosis: OnceCell::new() }
    }

    /// The run, played to its end.
    pub(crate) fn session(&self) -> &Session {
        self.session.get_or_init(|| play(&self.program))
    }

    /// The diagnosis of the whole run.
    pub(crate) fn diagnosis(&self) -> &Diagnosis {
        let (session, until_ms) = (self.session(), self.program.until_ms);
        self.diagnosis
            .get_or_init(|| Diagnosis::of(session, &FactIndex::of(session.facts()), until_ms))
    }

    /// The problems of that diagnosis.
    pub(crate) fn findings(&self) -> Vec<Finding> {
        self.diagnosis().findings.clone()
    }
}

/// Loads a private copy of the scenario called `name`.
pub(crate) fn load_scenario(folder: &str, name: &str) -> Scenario {
    Scenario::read(&Path::new(env!("LOCKSTEP_ROOT")).join(folder).join(format!("{name}.scn")))
}

/// Loads private copies of the scenarios of a folder, sorted by name.
pub(crate) fn load_scenarios(folder: &str) -> Vec<Scenario> {
    support::files(folder).iter().map(|path| Scenario::read(path)).collect()
}

type Job = Box<dyn FnOnce(&mut HashMap<PathBuf, Scenario>) + Send>;

/// One worker for each processor. A worker keeps the scenarios that it has loaded.
static WORKERS: LazyLock<Vec<Sender<Job>>> = LazyLock::new(|| {
    let spawn = |_| {
        let (sender, jobs) = channel::<Job>();
        std::thread::spawn(move || {
            let mut loaded = HashMap::new();
            jobs.into_iter().for_each(|job| job(&mut loaded));
        });
        sender
    };
    (0..std::thread::available_parallelism().map_or(1, usize::from)).map(spawn).collect()
});

/// Applies `check` to every scenario of `folders` in parallel and returns the results in file order.
///
/// # Panics
/// If `check` panics. The message names every scenario that failed.
pub(crate) fn map_scenarios<T: Send + 'static>(
    folders: &[&str],
    check: impl Fn(&Scenario) -> T + Send + Sync + 'static,
) -> Vec<T> {
    map_assigned(assign(folders), check)
}

/// The index within its folder assigns a scenario to the same worker in every call.
fn assign(folders: &[&str]) -> impl Iterator<Item = (PathBuf, &'static Sender<Job>)> {
    folders.iter().flat_map(|folder| {
        let files = support::files(folder);
        assert!(!files.is_empty(), "{folder} has no scenarios");
        files.into_iter().zip(WORKERS.iter().cycle())
    })
}

fn map_assigned<T: Send + 'static>(
    files: impl Iterator<Item = (PathBuf, &'static Sender<Job>)>,
    check: impl Fn(&Scenario) -> T + Send + Sync + 'static,
) -> Vec<T> {
    let check = Arc::new(check);
    let mut pending = Vec::new();
    for (path, worker) in files {
        let (check, (sender, result)) = (Arc::clone(&check), channel());
        pending.push((path.clone(), result));
        let job: Job = Box::new(move |loaded| {
            let run = || check(loaded.entry(path).or_insert_with_key(|p| Scenario::read(p)));
            sender.send(catch_unwind(AssertUnwindSafe(run))).unwrap();
        });
        worker.send(job).unwrap();
    }

    let (mut results, mut failures) = (Vec::new(), Vec::new());
    for (path, result) in pending {
        match result.recv().unwrap() {
            Ok(value) => results.push(value),
            Err(panic) => {
                let message = panic.downcast_ref::<String>().map(String::as_str);
                let message = message.or(panic.downcast_ref::<&str>().copied());
                failures.push(format!("{}: {}", path.display(), message.unwrap_or("panicked")));
            }
        }
    }
    assert!(failures.is_empty(), "\n{}", failures.join("\n"));
    results
}

/// [`map_scenarios`] over the lessons and reports.
pub(crate) fn map_lessons_and_reports<T: Send + 'static>(
    check: impl Fn(&Scenario) -> T + Send + Sync + 'static,
) -> Vec<T> {
    let results = map_scenarios(&[LESSONS, REPORTS], check);
    assert!(results.len() > 100, "the scenarios are missing");
    results
}

/// [`map_scenarios`] over the whole corpus.
pub(crate) fn map_corpus<T: Send + 'static>(
    check: impl Fn(&Scenario) -> T + Send + Sync + 'static,
) -> Vec<T> {
    let results = map_scenarios(&CORPUS, check);
    assert!(results.len() > 200, "the scenarios are missing");
    results
}

/// Like [`map_corpus`], for a sample of it.
pub(crate) fn map_sample<T: Send + 'static>(
    check: impl Fn(&Scenario) -> T + Send + Sync + 'static,
) -> Vec<T> {
    map_assigned(sample(assign(&CORPUS)), check)
}

#[test]
#[should_panic(expected = "2-hand-off.scn: deliberate failure")]
fn failed_check_names_its_scenario() {
    map_scenarios(&[SYMPTOMS], |s| assert!(s.name != "2-hand-off", "deliberate failure"));
}
