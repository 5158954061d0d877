//! Arguments and options that several commands share.

use std::path::PathBuf;

use clap::{Arg, ArgAction, ArgMatches, ValueHint, value_parser};
use lockstep_i18n::cli::CliText;

use crate::input::Input;

/// Declares an option without a value.
pub(crate) fn flag(name: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).action(ArgAction::SetTrue).help(help)
}

/// Declares an option with a value.
pub(crate) fn valued(name: &'static str, value: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).value_name(value).help(help)
}

/// Returns the value of an option declared with [`valued`].
pub(crate) fn value<'m>(matches: &'m ArgMatches, name: &str) -> Option<&'m str> {
    matches.get_one::<String>(name).map(String::as_str)
}

/// Declares the argument of a command that reads one file.
pub(crate) fn file(text: CliText) -> Arg {
    Arg::new("file")
        .value_name("FILE")
        .required(true)
        .value_parser(value_parser!(PathBuf))
        .value_hint(ValueHint::FilePath)
        .help(text.argument_file())
}

/// Declares the argument of a command that reads any number of files and directories.
pub(crate) fn paths(text: CliText) -> Arg {
    file(text)
        .value_name("PATH")
        .action(ArgAction::Append)
        .value_hint(ValueHint::AnyPath)
        .help(text.argument_paths())
}

/// Returns the inputs given for [`file()`] or [`paths`], or the message of a usage error.
pub(crate) fn inputs(matches: &ArgMatches, text: CliText) -> Result<Vec<Input>, String> {
    let paths = matches.get_many::<PathBuf>("file").into_iter().flatten();
    let inputs: Vec<Input> = paths.map(|path| Input::from_argument(path)).collect();
    if inputs.iter().filter(|input| matches!(input, Input::Stdin)).count() > 1 {
        return Err(text.stdin_twice().to_owned());
    }
    Ok(inputs)
}

/// Returns the input given for [`file`].
pub(crate) fn input(matches: &ArgMatches, text: CliText) -> Result<Input, String> {
    inputs(matches, text)?.pop().ok_or_else(|| text.missing_argument("FILE"))
}

/// Declares `--json`.
pub(crate) fn json(text: CliText) -> Arg {
    flag("json", text.option_json())
}

/// Whether the output is JSON.
pub(crate) fn is_json(matches: &ArgMatches) -> bool {
    matches.get_flag("json")
}
