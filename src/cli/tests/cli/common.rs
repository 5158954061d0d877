//! Fixtures and helpers shared by the command-line tests.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use serde_json::Value;

/// A scenario that meets its expectation.
pub(crate) const GOOD: &str = "\
title    One message
topic    orders FIFO 1 queue
group    billing reads orders orderly
producer p1
consumer c1 in billing

at 3s    p1 sends A1

expect   A1 handled at 3s
";

/// A scenario in which A2 blocks its queue.
pub(crate) const POISON: &str = "\
title    One message fails
topic    orders FIFO 1 queue
series   A message-group order-1
series   B message-group order-2
group    billing reads orders orderly
producer p1
consumer c1 in billing

at 2s    A2 fails always
at 3s    p1 sends A1 A2 B1
run      until 20s
";

/// [`GOOD`] with a false expectation in line 9.
pub(crate) fn failing() -> String {
    GOOD.replace("handled at 3s", "dead-lettered before 4s")
}

/// [`GOOD`] with a statement in line 9 that the simulation rejects.
pub(crate) fn rejected() -> String {
    GOOD.replace("expect ", "at 5s    c1 starts\nexpect ")
}

/// [`GOOD`] with a misaligned line 2.
pub(crate) fn unformatted() -> String {
    GOOD.replace("topic    ", "topic ")
}

/// The working directory of one test.
pub(crate) struct Folder(pub PathBuf);

impl Folder {
    /// Creates an empty directory named after the running test and writes `files` into it.
    pub(crate) fn new(files: &[(&str, &str)]) -> Self {
        let test = std::thread::current().name().unwrap().replace("::", "-");
        let folder = Self(Path::new(env!("CARGO_TARGET_TMPDIR")).join("cli").join(test));
        let _ = std::fs::remove_dir_all(&folder.0);
        std::fs::create_dir_all(&folder.0).unwrap();
        for (file, text) in files {
            folder.write(file, text);
        }
        folder
    }

    pub(crate) fn write(&self, file: &str, contents: impl AsRef<[u8]>) {
        let path = self.0.join(file);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, contents).unwrap();
    }

    pub(crate) fn read(&self, file: &str) -> String {
        std::fs::read_to_string(self.0.join(file)).unwrap()
    }

    /// Prepares a call. `arguments` are separated by spaces.
    pub(crate) fn command(&self, arguments: &str) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_lockstep"));
        command.args(arguments.split(' ').filter(|word| !word.is_empty())).current_dir(&self.0);
        command
    }

    pub(crate) fn run(&self, arguments: &str) -> Call {
        self.command(arguments).output().unwrap().into()
    }

    /// Runs a call with `input` on standard input.
    pub(crate) fn pipe(&self, input: &str, arguments: &str) -> Call {
        let mut command = self.command(arguments);
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().unwrap();
        child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
        child.wait_with_output().unwrap().into()
    }
}

/// The result of a call.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Call {
    pub code: i32,
    pub out: String,
    pub err: String,
}

impl From<Output> for Call {
    fn from(output: Output) -> Self {
        let text = |bytes| String::from_utf8(bytes).unwrap();
        Self {
            code: output.status.code().unwrap(),
            out: text(output.stdout),
            err: text(output.stderr),
        }
    }
}

impl Call {
    /// Asserts the exit code.
    #[track_caller]
    pub(crate) fn exits(self, code: i32) -> Self {
        assert_eq!(self.code, code, "{self:#?}");
        self
    }

    /// Parses standard output as one JSON document.
    pub(crate) fn json(&self) -> Value {
        serde_json::from_str(&self.out).unwrap()
    }

    /// Returns the JSON result of the first file.
    pub(crate) fn result(&self) -> Value {
        self.json()["files"][0]["result"].take()
    }
}

/// Returns one field of each object in an array.
pub(crate) fn column(array: &Value, field: &str) -> Value {
    array.as_array().unwrap().iter().map(|object| object[field].clone()).collect()
}

/// Asserts that `text` contains `part`.
#[track_caller]
pub(crate) fn assert_contains(text: &str, part: &str) {
    assert!(text.contains(part), "{part:?} is not in:\n{text}");
}
