//! The documented command line of release ea6b0ea6: commands, flags, exit codes and JSON. Wording may
//! change, so no prose is compared. A recording changes only with an upgrade note.
#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

#[path = "compat/imports.rs"]
mod imports;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use serde_json::{Map, Value};

/// One line per call: the exit code, then the arguments.
const EXIT_CODES: &str = include_str!("compat/exit_codes.txt");
/// One line per scenario: name, number of records, digest without and with `--client-log`.
const JSON_DIGESTS: &str = include_str!("compat/json_digests.txt");
/// One line per call: its arguments and its JSON report, with [`PROSE`] for each text and with long
/// lists shortened.
const JSON_REPORTS: &str = include_str!("compat/json_reports.jsonl");
const PROSE: &str = "…";
/// One line per code of a diagnosis: its field, then the code.
const JSON_CODES: &str = include_str!("compat/json_codes.txt");

fn scenarios() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/data/compat/scenarios")
}

/// A folder with copies of the frozen scenarios and inputs, and with files that the commands reject.
fn workspace(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("compat").join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(folder.join("folder/nested")).unwrap();
    fs::create_dir_all(folder.join("empty")).unwrap();
    let inputs = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/compat/inputs");
    for source in [scenarios(), inputs] {
        for entry in fs::read_dir(source).unwrap().map(Result::unwrap) {
            fs::copy(entry.path(), folder.join(entry.file_name())).unwrap();
        }
    }
    for (file, text) in [
        ("healthy.scn", "topic    orders 1 queue\n"),
        ("unformatted.scn", "topic orders 1 queue\n"),
        ("failing.scn", "topic orders\nproducer p1\nat 1s p1 sends A1\nexpect A1 handled\n"),
        ("invalid.scn", "topik orders\n"),
        ("warning.scn", "topic orders\nset consumeTimeout 15\n"),
        (
            "unusual.scn",
            "topic orders\nseries A message-group order-1001;\nrun until\u{2028}1,500s\n",
        ),
        ("folder/healthy.scn", "topic    orders 1 queue\n"),
        ("folder/nested/unformatted.scn", "topic orders 1 queue\n"),
    ] {
        fs::write(folder.join(file), text).unwrap();
    }
    fs::create_dir_all(folder.join("project")).unwrap();
    for file in ["OrderProducer.java", "ConcurrentConsumer.java"] {
        fs::copy(folder.join(file), folder.join("project").join(file)).unwrap();
    }
    // The title is 订单 in GBK.
    fs::write(folder.join("gbk.scn"), b"title \xb6\xa9\xb5\xa5\ntopic orders\n").unwrap();
    folder
}

/// Runs the command. The arguments may end in `< FILE`.
fn lockstep(folder: &Path, arguments: &str) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_lockstep"));
    let (arguments, input) = arguments.split_once(" < ").unwrap_or((arguments, ""));
    if !input.is_empty() {
        command.stdin(fs::File::open(folder.join(input)).unwrap());
    }
    command.current_dir(folder).args(arguments.split_whitespace()).output().unwrap()
}

fn stdout(folder: &Path, arguments: &str) -> String {
    let output = lockstep(folder, arguments);
    assert!(matches!(output.status.code(), Some(0 | 1)), "lockstep {arguments}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}

/// The number of JSON records and their FNV-1a digest, with the prose left out.
fn digest(json_lines: &str) -> (usize, u64) {
    let mut hash = 0xcbf2_9ce4_8422_2325_u64;
    for line in json_lines.lines() {
        let mut record: Map<String, Value> = serde_json::from_str(line).unwrap();
        assert_eq!(serde_json::to_string(&record).unwrap(), line, "compact, with sorted keys");
        let text = record.remove("text");
        assert!(text.as_ref().and_then(Value::as_str).is_some_and(|t| !t.is_empty()), "{line}");
        if let Some(log) = record.get_mut("client_log") {
            // `c1: INFO RebalanceImpl - message`: the client, level and class count.
            let (source, message) = log.as_str().unwrap().split_once(" - ").unwrap();
            assert!(!message.is_empty(), "{line}");
            *log = source.into();
        }
        for byte in serde_json::to_vec(&record).unwrap() {
            hash = (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
        }
    }
    (json_lines.lines().count(), hash)
}

#[test]
fn commands_and_flags_keep_their_exit_codes() {
    let folder = workspace("exit_codes");
    for line in EXIT_CODES.lines().filter(|line| !line.is_empty()) {
        let (code, arguments) = line.split_at(1);
        let output = lockstep(&folder, arguments);
        assert_eq!(output.status.code(), code.parse().ok(), "lockstep{arguments}: {output:?}");
        if code == "2" {
            assert!(!output.stderr.is_empty(), "lockstep{arguments} reports on stderr");
        } else {
            // Only warnings and notices, each with its source excerpt, may accompany a result.
            // `import` prints its report there, because its result is the scenario.
            let stderr = String::from_utf8_lossy(&output.stderr);
            let is_warning = |line: &str| {
                line.contains(": warning: ") || line.contains(": note: ") || line.starts_with(' ')
            };
            let has_report = arguments.starts_with(" import") && !arguments.contains("--json");
            assert!(
                has_report || stderr.lines().all(is_warning),
                "lockstep{arguments}: {output:?}"
            );
            let may_be_silent = code == "0" && arguments.contains("fmt");
            assert!(may_be_silent || !output.stdout.is_empty(), "lockstep{arguments} prints");
        }
    }
}

#[test]
fn flags_take_effect() {
    let folder = workspace("flags");
    for (command, flag) in [
        ("trace lesson.scn", "--client-log"),
        ("explain lesson.scn A2", "--at 4s"),
        ("explain grpc.scn A2", "--in manual"),
        ("diagnose lesson.scn", "--guarantees"),
        ("diagnose reordered.scn", "--verbose"),
        ("check lesson.scn", "--lang zh"),
        ("explore lesson.scn --runs 2", "--runs 3"),
        ("explore reordered.scn --runs 1", "--all"),
        ("import project", "--review"),
        ("summary lesson.scn", "--markdown"),
        ("trace lesson.scn", "--mermaid"),
        ("trace lesson.scn --mermaid", "--of A2"),
        ("trace listener-retries.scn --mermaid --of A1", "--in strict"),
    ] {
        let with_flag = stdout(&folder, &format!("{command} {flag}"));
        assert_ne!(with_flag, stdout(&folder, command), "{command} {flag}");
    }
    for (a, b) in [
        ("check lesson.scn", "--lang zh check lesson.scn --lang en"),
        ("check lesson.scn --lang zh", "check --lang zh-CN lesson.scn"),
        ("trace --json lesson.scn", "trace lesson.scn --json --lang zh"),
    ] {
        assert_eq!(stdout(&folder, a), stdout(&folder, b), "{b}");
    }
}

#[test]
fn fmt_rewrites_a_file_unless_it_only_checks() {
    let folder = workspace("fmt");
    let text = || fs::read_to_string(folder.join("unformatted.scn")).unwrap();
    assert_eq!(lockstep(&folder, "fmt --check unformatted.scn").status.code(), Some(1));
    assert_eq!(text(), "topic orders 1 queue\n");
    assert_eq!(lockstep(&folder, "fmt unformatted.scn").status.code(), Some(0));
    assert_eq!(text(), "topic    orders 1 queue\n");
}

/// Between them, the scenarios produce every recorded kind of fact and of violation.
#[test]
fn json_traces_match_the_recorded_digests() {
    let folder = workspace("digests");
    for recorded in JSON_DIGESTS.lines() {
        let file = recorded.split(' ').next().unwrap();
        let trace = |flags| digest(&stdout(&folder, &format!("trace {flags} {file}")));
        let ((records, plain), (_, logged)) = (trace("--json"), trace("--json --client-log"));
        assert_eq!(format!("{file} {records} {plain:016x} {logged:016x}"), recorded);
    }
}

/// Asserts that `current` has every recorded field and item. It may have more.
fn assert_includes(current: Option<&Value>, recorded: &Value, path: &str) {
    match (current, recorded) {
        (Some(Value::Object(current)), Value::Object(recorded)) => {
            for (name, field) in recorded {
                assert_includes(current.get(name), field, &format!("{path}.{name}"));
            }
        }
        (Some(Value::Array(current)), Value::Array(recorded)) => {
            for (index, item) in recorded.iter().enumerate() {
                assert_includes(current.get(index), item, &format!("{path}[{index}]"));
            }
        }
        (Some(Value::String(text)), _) if recorded == PROSE => assert_ne!(text, "", "{path}"),
        _ => assert_eq!(current, Some(recorded), "{path}"),
    }
}

#[test]
fn json_reports_keep_their_fields_and_codes() {
    let folder = workspace("reports");
    for line in JSON_REPORTS.lines() {
        let (arguments, recorded): (String, Value) = serde_json::from_str(line).unwrap();
        let output = lockstep(&folder, &arguments);
        let mut current: Option<Value> = serde_json::from_slice(&output.stdout).ok();
        if let Some(current) = current.as_mut().filter(|_| arguments.starts_with("import")) {
            imports::align(current, &recorded);
        }
        assert_includes(current.as_ref(), &recorded, &format!("lockstep {arguments}: "));
    }
}

#[test]
fn the_codes_of_a_diagnosis_are_still_listed() {
    let reference = stdout(Path::new("."), "reference --codes");
    for line in JSON_CODES.lines() {
        let (field, code) = line.split_once(' ').unwrap();
        let table = reference.split("\n\n").find(|table| table.contains(&format!("| `{field}` |")));
        assert!(table.is_some_and(|table| table.contains(&format!("| `{code}` |"))), "{line}");
    }
}

#[test]
fn explore_saves_a_scenario_that_passes_its_check() {
    let folder = workspace("explore");
    let explore = "explore lesson.scn --guarantee no-duplicates --fault crash --out found.scn";
    assert_eq!(lockstep(&folder, explore).status.code(), Some(1));
    assert_eq!(lockstep(&folder, "check found.scn").status.code(), Some(0));
}

#[test]
fn import_saves_the_example_of_a_fault_under_its_condition() {
    let folder = workspace("examples");
    let import = lockstep(&folder, "import --review project --examples examples");
    assert_eq!(import.status.code(), Some(1));

    let check = lockstep(&folder, "check examples/1-orderly-listener.scn");
    assert_eq!(check.status.code(), Some(0), "{check:?}");
}
