//! Forms of arguments, and usage errors.

use crate::common::{Folder, GOOD, POISON, assert_contains};

#[test]
fn a_value_may_follow_an_equals_sign() {
    let folder = Folder::new(&[("a.scn", POISON)]);
    for (option, command) in [
        ("--at 6s", "explain a.scn B1"),
        ("--in nobody", "explain a.scn B1"),
        ("--with concurrent", "compare a.scn"),
        ("--lang zh", "check a.scn"),
    ] {
        let separate = folder.run(&format!("{command} {option}"));
        assert_eq!(folder.run(&format!("{command} {}", option.replace(' ', "="))), separate);
        assert_ne!(folder.run(command), separate, "{option}");
    }
}

#[test]
fn everything_after_two_dashes_is_a_file() {
    let folder = Folder::new(&[("--help", GOOD), ("--lang", GOOD), ("--strict", GOOD)]);
    let call = folder.run("check -- --help --lang --strict").exits(0);
    let files: Vec<_> = call.out.lines().map(|line| line.split(':').next().unwrap()).collect();
    assert_eq!(files, ["ok    --help", "ok    --lang", "ok    --strict"]);
}

#[test]
fn options_may_come_between_the_words_of_a_subject() {
    let folder = Folder::new(&[("a.scn", POISON)]);
    let expected = folder.run("explain a.scn lock q0 --at 6s").exits(0);
    assert_eq!(folder.run("explain a.scn lock --at 6s q0"), expected);
}

#[test]
fn every_report_is_available_as_json() {
    let folder = Folder::new(&[("a.scn", GOOD)]);
    for command in ["check", "trace", "diagnose", "fmt", "explain a.scn A1", "compare a.scn a.scn"]
    {
        let file = if command.contains(' ') { "" } else { "a.scn" };
        let run = |options| folder.run(&format!("{command} {file} {options}")).exits(0);
        assert!(run("--json").out.starts_with('{'), "{command}");
        assert!(!run("").out.starts_with('{'), "{command}");
    }
}

#[test]
fn a_usage_error_has_a_message_a_synopsis_and_a_pointer_to_the_help() {
    assert_eq!(
        Folder::new(&[]).run("check").exits(2).err,
        "error: `check` requires a scenario file\n\
         Usage: lockstep check [OPTIONS] <PATH>...\n\
         For more information, run `lockstep check --help`.\n"
    );
}

/// Invalid command lines and a part of their English message.
pub(crate) const USAGE_ERRORS: &[(&str, &str)] = &[
    ("chek a.scn", "unknown command `chek`; did you mean `check`?"),
    ("nonsense", "unknown command `nonsense`"),
    ("help chek", "unknown command `chek`; did you mean `check`?"),
    ("help check more", "unexpected argument `more`"),
    ("--nonsense", "unknown option `--nonsense` for `lockstep`"),
    ("--json trace a.scn", "`--json` must come after `trace`"),
    ("check a.scn --strict=yes", "`--strict` does not take a value"),
    ("check - -", "standard input (`-`) can be given only once"),
    (
        "trace --jsn a.scn",
        "available options: `--client-log`, `--mermaid`, `--of`, `--in`, `--json`",
    ),
    ("trace a.scn b.scn", "`trace` accepts only one file"),
    ("reference a.scn", "`reference` does not accept a file"),
    ("explain", "`explain` requires a file and a subject"),
    ("explain a.scn", "`explain` requires an item to explain"),
    ("explain a.scn A1 --at", "`--at` requires a value"),
    ("explain a.scn A1 --at soon", "invalid value `soon` for `--at`; use a time such as 400ms"),
    ("diagnose", "`diagnose` requires a scenario file"),
    ("diagnose --at 3s a.scn", "unknown option `--at` for `diagnose`"),
    ("compare", "`compare` requires two files"),
    ("compare a.scn", "`compare` requires two files"),
    ("compare a.scn b.scn c.scn", "`compare` requires two files"),
    ("compare a.scn --with none", "`none` for `--with`; possible values: concurrent, orderly"),
    ("completions", "the argument `SHELL` is required"),
    ("completions cmd", "invalid value `cmd` for `SHELL`; possible values: bash"),
];

#[test]
fn usage_errors_say_what_is_wrong_in_three_lines() {
    let folder = Folder::new(&[]);
    let languages = [
        ("check --lang fr", "invalid value `fr` for `--lang`; possible values: en, zh"),
        ("check --lang", "`--lang` requires a value"),
    ];
    for (arguments, message) in USAGE_ERRORS.iter().chain(&languages) {
        let call = folder.run(arguments).exits(2);
        assert_contains(call.err.lines().next().unwrap(), message);
        assert_eq!((call.out.as_str(), call.err.lines().count()), ("", 3), "{arguments}");
    }
}
