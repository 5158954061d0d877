//! Help, version, reference and shell completions.

use crate::common::{Folder, assert_contains};

/// The names of all commands, taken from a generated completion script.
pub(crate) fn commands(folder: &Folder) -> Vec<String> {
    let script = folder.run("completions bash").exits(0).out;
    let cases = script.lines().filter_map(|line| line.trim().strip_prefix("lockstep,"));
    let names: Vec<String> = cases.map(|case| case.trim_end_matches(')').to_owned()).collect();
    assert!(names.len() >= 9, "{names:?}");
    names
}

#[test]
fn version_is_that_of_the_package() {
    for option in ["--version", "-V"] {
        let call = Folder::new(&[]).run(option).exits(0);
        assert_eq!(call.out, format!("lockstep {}\n", env!("CARGO_PKG_VERSION")));
    }
}

#[test]
fn every_command_has_its_own_help_and_a_line_in_the_general_help() {
    let folder = Folder::new(&[]);
    for lang in ["en", "zh"] {
        let general = folder.run(&format!("--help --lang {lang}")).exits(0).out;
        for name in commands(&folder) {
            let help = folder.run(&format!("{name} --help --lang {lang}")).exits(0);
            assert_eq!(folder.run(&format!("--lang {lang} help {name}")), help);
            assert_contains(&help.out, &format!(": lockstep {name} "));
            let summary = help.out.lines().next().unwrap();
            assert_contains(&general, &format!("\n  {name:11}  {summary}\n"));
        }
    }
}

#[test]
fn help_takes_precedence_over_invalid_arguments() {
    let folder = Folder::new(&[]);
    assert_eq!(folder.run("check --nonsense -h"), folder.run("help check").exits(0));
    assert_eq!(folder.run("nonsense --help"), folder.run("help").exits(0));
}

#[test]
fn without_a_command_the_help_goes_to_standard_error() {
    let folder = Folder::new(&[]);
    let help = folder.run("help").out;
    assert_eq!(folder.run("").exits(2).err, format!("error: no command given\n\n{help}"));
}

#[test]
fn reference_prints_the_language_reference() {
    assert_eq!(Folder::new(&[]).run("reference").exits(0).out, lockstep_scenario::reference());
}

#[test]
fn completion_scripts_name_commands_and_options() {
    let folder = Folder::new(&[]);
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        let script = folder.run(&format!("completions {shell}")).exits(0).out;
        for word in ["diagnose", "guarantees", "strict", "lang"] {
            assert_contains(&script, word);
        }
    }
    assert_contains(&folder.run("completions bash").out, "blocking-message-group");
}
