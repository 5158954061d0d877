//! Files, directories, standard input, and errors in them.

use serde_json::json;

use crate::common::{Folder, GOOD, POISON, assert_contains, column, failing, unformatted};

/// Every command that reads a scenario, with `FILE` in place of the file.
const READERS: [&str; 6] = [
    "check FILE",
    "trace FILE",
    "explain FILE A1",
    "diagnose FILE",
    "compare FILE --with concurrent",
    "fmt --check FILE",
];

#[test]
fn a_dash_is_standard_input() {
    let source = POISON.replace("topic    ", "topic ");
    let folder = Folder::new(&[("a.scn", &source)]);
    for command in READERS {
        let mut expected = folder.run(&command.replace("FILE", "a.scn"));
        assert!(expected.code < 2 && !expected.out.is_empty(), "{expected:?}");
        expected.out = expected.out.replace("a.scn", "<stdin>");
        assert_eq!(folder.pipe(&source, &command.replace("FILE", "-")), expected);
    }
}

#[test]
fn a_directory_stands_for_its_scenario_files_recursively_and_sorted() {
    let folder = Folder::new(&[
        ("d/z.scn", GOOD),
        ("d/m/b.scn", &failing()),
        ("d/m/a.scn", &unformatted()),
        ("d/notes.txt", "not a scenario"),
        ("d/n.scn/c.scn", GOOD),
        ("d/a.scn", GOOD),
    ]);
    let expected = ["d/a.scn", "d/m/a.scn", "d/m/b.scn", "d/n.scn/c.scn", "d/z.scn"];
    let expected = expected.map(|path| path.replace('/', std::path::MAIN_SEPARATOR_STR));
    for (command, code) in [("check", 1), ("diagnose", 0), ("fmt --check", 1)] {
        let document = folder.run(&format!("{command} --json d")).exits(code).json();
        assert_eq!(column(&document["files"], "file"), json!(expected), "{command}");
    }
    assert_eq!(folder.run("diagnose d").out.lines().next(), Some(expected[0].as_str()));
}

#[cfg(unix)]
#[test]
fn links_to_files_are_followed_and_links_to_directories_are_not() {
    let folder = Folder::new(&[("d/a.scn", GOOD)]);
    for (target, link) in [("a.scn", "d/b.scn"), ("missing", "d/c.scn"), (".", "d/loop")] {
        std::os::unix::fs::symlink(target, folder.0.join(link)).unwrap();
    }
    let call = folder.run("check --json d").exits(2);
    assert_eq!(column(&call.json()["files"], "file"), json!(["d/a.scn", "d/b.scn", "d/c.scn"]));
    assert_eq!(call.err, "error: cannot read d/c.scn: file not found\n");
}

#[test]
fn a_directory_without_scenarios_is_an_error() {
    let folder = Folder::new(&[("d/notes.txt", "")]);
    assert_eq!(folder.run("check d").exits(2).err, "error: no .scn files found in d\n");
    assert_contains(&folder.run("trace d").exits(2).err, "cannot read d: it is a directory");
}

#[test]
fn unreadable_files_are_named_and_have_a_code() {
    let folder = Folder::new(&[]);
    folder.write("bytes.scn", [0xff, 0xfe, 0x00]);
    let call = folder.run("check --json none.scn bytes.scn").exits(2);
    assert!(call.err.starts_with("error: cannot read none.scn: file not found\n"), "{call:?}");
    assert_contains(&call.err, "\nerror: cannot read bytes.scn: ");
    let errors = column(&call.json()["files"], "errors");
    assert_eq!([&errors[0][0]["code"], &errors[1][0]["code"]], ["unreadable", "encoding"]);
}

#[test]
fn every_command_shows_errors_at_their_position() {
    let source = "title x\nat 3s billing max-reconsume-tries 3\nexpect A1 handeld\n";
    let folder = Folder::new(&[("a.scn", source)]);
    for command in READERS.map(|command| command.replace("FILE", "a.scn")) {
        let call = folder.run(&command).exits(2);
        assert!(call.out.is_empty() && call.err.starts_with("a.scn:2:15: error: "), "{call:?}");
        assert_contains(
            &call.err,
            " 2 | at 3s billing max-reconsume-tries 3\n   |               ^^^^^^^^^^^^^^^^^^^\n",
        );
        assert_contains(&call.err, "`handled`");
        assert!(call.err.ends_with("a.scn: 2 errors\n"), "{call:?}");
        if command.starts_with("trace") {
            continue;
        }
        let document = folder.run(&format!("{command} --json")).exits(2).json();
        let (file, error) = (&document["files"][0], &document["files"][0]["errors"][0]);
        let fields = json!([error["code"], error["line"], error["column"], error["width"]]);
        assert_eq!(fields, json!(["expected", 2, 15, 19]), "{command}");
        assert!(file["result"].is_null(), "{command}");
    }
}

#[test]
fn carets_line_up_under_wide_characters_and_tabs() {
    let call = Folder::new(&[("a.scn", "topic\t订单 错误\n")]).run("check a.scn").exits(2);
    assert_contains(&call.err, " 1 | topic\t订单 错误\n   |      \t     ^^^^\n");
}
