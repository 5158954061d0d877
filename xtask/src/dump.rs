//! A dump of the command line's output for every scenario. Two dumps show what a change does.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::thread;

use serde_json::Value;

use crate::process::Process;
use crate::{Error, Result, paths};

/// The length above which an output is stored as its digest, in bytes.
const MAX_OUTPUT_BYTES: usize = 500_000;

/// The calls that are made for each scenario, besides its trace and its explanations.
const CALLS: [&str; 7] = [
    "check --json",
    "fmt --check --json",
    "trace --lang zh",
    "summary --json",
    "diagnose --guarantees --json",
    "diagnose --guarantees --verbose --lang zh",
    "compare --with blocking-message-group",
];

/// Writes one file for each scenario into `folder`. Without a `program`, it builds the command line.
pub(crate) fn dump(folder: &str, program: Option<&str>) -> Result {
    let program = match program {
        Some(program) => std::path::absolute(program)?,
        None => build()?,
    };
    let listing = Process::new("git")?.args(["ls-files", "*.scn"]).capture().text;
    let files = Mutex::new(listing.lines());
    let next_file = || files.lock().ok()?.next();

    let work = || -> Result {
        while let Some(file) = next_file() {
            let path = Path::new(folder).join(format!("{file}.txt"));
            fs::create_dir_all(path.with_file_name(""))?;
            fs::write(path, dump_scenario(&program, file)?)?;
        }
        Ok(())
    };

    let threads = thread::available_parallelism()?.get();
    thread::scope(|scope| {
        let workers: Vec<_> = (0..threads).map(|_| scope.spawn(work)).collect();
        workers.into_iter().try_for_each(|worker| worker.join().map_err(|_| "a thread panicked")?)
    })
}

/// Builds the command line as the native tests do, so that the two share their crates.
fn build() -> Result<PathBuf> {
    let cargo = Process::new("cargo")?.args(["build", "--profile", "test", "-p", "lockstep-cli"]);
    if !cargo.run_streaming()?.success {
        return Err(Error::from("the build failed; see its message above"));
    }
    Ok(paths::target().join("debug").join("lockstep"))
}

fn dump_scenario(program: &Path, file: &str) -> Result<String> {
    let mut dump = String::new();
    let mut run = |call: &str, subject: Option<&str>| -> Result<String> {
        let process = Process::new(program)?.args(call.split(' ').chain([file]).chain(subject));
        let output = process.output()?;
        let stdout = String::from_utf8_lossy(&output.stdout).into_owned();
        let stderr = String::from_utf8_lossy(&output.stderr);

        let subject = subject.unwrap_or_default();
        dump += &format!("$ {call} {subject}\n{}{stderr}{}\n", shortened(&stdout), output.status);
        Ok(stdout)
    };

    let trace = run("trace --json --client-log", None)?;
    for call in CALLS {
        run(call, None)?;
    }

    for (label, at_ms) in explained_messages(&trace) {
        run(&format!("explain --json --at {at_ms}ms"), Some(&label))?;
    }
    Ok(dump)
}

fn shortened(output: &str) -> String {
    if output.len() <= MAX_OUTPUT_BYTES {
        return output.to_owned();
    }
    format!("SHA-256 {:02x?}\n", hmac_sha256::Hash::hash(output.as_bytes()))
}

/// Selects the first and the last message of a trace, each in the middle and at the end of the run.
fn explained_messages(trace: &str) -> Vec<(String, u64)> {
    let facts: Vec<(String, u64)> = trace
        .lines()
        .filter_map(|line| {
            let fact: Value = serde_json::from_str(line).ok()?;
            Some((fact["message"].as_str()?.to_owned(), fact["at_ms"].as_u64()?))
        })
        .collect();
    let (Some((first, _)), Some((last, end_ms))) = (facts.first(), facts.last()) else {
        return Vec::new();
    };

    let middle_ms = facts[facts.len() / 2].1;
    let mut labels = vec![first, last];
    labels.dedup();
    labels
        .into_iter()
        .flat_map(|label| [middle_ms, *end_ms].map(|ms| (label.clone(), ms)))
        .collect()
}
