//! Closed and failing output streams, and escaping of control characters.

use crate::common::{Call, Folder, GOOD, POISON, assert_contains, failing, unformatted};

/// Runs a call whose standard output is a pipe that has no reader.
fn with_closed_pipe(folder: &Folder, arguments: &str) -> Call {
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    folder.command(arguments).stdout(writer).output().unwrap().into()
}

#[test]
fn a_closed_pipe_does_not_change_the_exit_code() {
    let folder = Folder::new(&[
        ("good.scn", GOOD),
        ("bad.scn", &failing()),
        ("poison.scn", POISON),
        ("unformatted.scn", &unformatted()),
    ]);
    for (arguments, code) in [
        ("check good.scn", 0),
        ("check bad.scn good.scn", 1),
        (&format!("check {}bad.scn", "good.scn ".repeat(300)), 1),
        ("check --json bad.scn", 1),
        ("diagnose good.scn poison.scn", 1),
        ("compare poison.scn --with concurrent", 1),
        ("fmt --check unformatted.scn", 1),
        ("trace poison.scn", 0),
        ("completions zsh", 0),
    ] {
        assert_eq!(with_closed_pipe(&folder, arguments).exits(code).err, "", "{arguments}");
    }
    with_closed_pipe(&folder, "check good.scn missing.scn").exits(2);
}

#[test]
fn a_closed_standard_error_does_not_change_the_exit_code() {
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    let output = Folder::new(&[]).command("check missing.scn").stderr(writer).output().unwrap();
    Call::from(output).exits(2);
}

#[cfg(target_os = "linux")]
#[test]
fn a_write_error_is_reported_once() {
    let folder = Folder::new(&[("a.scn", GOOD)]);
    for arguments in ["check a.scn a.scn", "trace --json a.scn", "completions bash", "--help"] {
        let full = std::fs::OpenOptions::new().write(true).open("/dev/full").unwrap();
        let call = Call::from(folder.command(arguments).stdout(full).output().unwrap()).exits(2);
        assert!(call.err.starts_with("error: cannot write to standard output: "), "{call:?}");
        assert_eq!(call.err.lines().count(), 1, "{call:?}");
    }
}

#[track_caller]
fn assert_escaped(call: &Call, escaped: &str) {
    let all = format!("{}{}", call.out, call.err);
    assert!(!all.contains(|c: char| c.is_control() && c != '\n' || c == '\u{202e}'), "{all:?}");
    assert_contains(&all, escaped);
}

#[test]
fn control_characters_in_source_are_escaped() {
    let comment = GOOD.replace("sends A1", "sends A1 # \x1b[2J\u{9b}\u{202e}");
    let folder = Folder::new(&[("title.scn", "title a\x1b[2Jb\n"), ("comment.scn", &comment)]);
    let call = folder.run("check title.scn").exits(2);
    assert_escaped(&call, " 1 | title a\\u{1b}[2Jb\n   |        ^^^^^^\n");
    assert_escaped(&folder.run("trace comment.scn").exits(0), "# \\u{1b}[2J\\u{9b}\\u{202e}");
}

#[test]
fn control_characters_in_arguments_are_escaped() {
    let folder = Folder::new(&[("a.scn", GOOD)]);
    for arguments in [
        "X",
        "check X",
        "check --X",
        "check --lang X",
        "explain a.scn X",
        "explain a.scn A1 --at X",
        "explain a.scn A1 --in X",
        "compare a.scn --with X",
    ] {
        let call = folder.run(&arguments.replace('X', "x\x1b[2J\x07y")).exits(2);
        assert_escaped(&call, "x\\u{1b}[2J\\u{7}y");
    }
}

#[cfg(unix)]
#[test]
fn control_characters_in_file_names_are_escaped_and_json_keeps_the_name() {
    let name = "d/a\x1b\n\u{9b}.scn";
    let folder = Folder::new(&[(name, &unformatted())]);
    for command in ["check d", "diagnose d", "fmt d"] {
        assert_escaped(&folder.run(command).exits(0), "d/a\\u{1b}\\n\\u{9b}.scn");
    }
    let call = folder.run("check --json d").exits(0);
    assert_escaped(&call, "\\u009b");
    assert_eq!(call.json()["files"][0]["file"], name);
}
