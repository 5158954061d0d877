//! Usage errors: localized messages for clap's errors, followed by the command's synopsis.

use clap::error::{ContextKind, ContextValue, ErrorKind};
use lockstep_i18n::cli::CliText;

use crate::console::Console;
use crate::{Outcome, commands};

/// Writes a usage error of the command `name`, or of the command line as a whole.
pub(crate) fn report(message: &str, name: Option<&str>, console: &mut Console) -> Outcome {
    let text = console.text();
    let mut cli = commands::cli(text);
    let (synopsis, help) = match name.and_then(|name| cli.find_subcommand_mut(name)) {
        Some(command) => {
            (command.render_usage().to_string(), format!("lockstep {} --help", command.get_name()))
        }
        None => ("lockstep <COMMAND> [OPTIONS]".to_owned(), "lockstep --help".to_owned()),
    };
    console.error(message);
    console.err(&text.usage(synopsis.trim_start_matches("Usage: ")));
    console.err(&text.see_help(&help));
    Outcome::Unable
}

/// Writes the error for a command line without a command, followed by the general help.
pub(crate) fn report_missing_command(console: &mut Console) -> Outcome {
    let text = console.text();
    console.error(text.empty());
    console.err("");
    text.help().lines().for_each(|line| console.err(line));
    Outcome::Unable
}

/// Describes an unknown command, with the most similar known one.
pub(crate) fn unknown_command(word: &str, text: CliText) -> String {
    match lockstep_scenario::nearest(word, commands::names()) {
        Some(near) => text.no_command_near(word, near),
        None => text.no_command(word),
    }
}

/// Describes a parse error in the arguments of the command `name`.
pub(crate) fn describe(error: &clap::Error, name: Option<&str>, text: CliText) -> String {
    let context = |kind| error.get(kind).map(ContextValue::to_string).unwrap_or_default();
    let (argument, value) = (context(ContextKind::InvalidArg), context(ContextKind::InvalidValue));
    // clap names an option with its value: `--at <TIME>`.
    let option = argument.split([' ', ',']).next().unwrap_or_default();
    let option = option.trim_matches(['<', '>', '.']);
    match (error.kind(), name.unwrap_or("lockstep")) {
        (ErrorKind::InvalidSubcommand, _) => {
            unknown_command(&context(ContextKind::InvalidSubcommand), text)
        }
        (ErrorKind::UnknownArgument, _) if argument.len() > 1 && argument.starts_with('-') => {
            unknown_option(&argument, name, text)
        }
        (ErrorKind::UnknownArgument, name @ "trace") => text.one_file(name),
        (ErrorKind::UnknownArgument, name @ "reference") => text.no_file(name),
        (ErrorKind::UnknownArgument, _) => text.unexpected_argument(&argument),
        (ErrorKind::MissingRequiredArgument, "compare") => text.compare_files().to_owned(),
        (ErrorKind::MissingRequiredArgument, name) => match option {
            "FILE" if name == "explain" => text.explain_file().to_owned(),
            "FILE" | "PATH" => text.needs_file(name),
            "SUBJECT" => text.explain_thing().to_owned(),
            _ => text.missing_argument(option),
        },
        (ErrorKind::InvalidValue, _) if value.is_empty() => text.needs_value(option),
        (ErrorKind::InvalidValue, _) if option == "--with" => {
            text.variants(&value, &context(ContextKind::ValidValue))
        }
        (ErrorKind::InvalidValue, _) => {
            text.invalid_value(option, &value, &context(ContextKind::ValidValue))
        }
        (ErrorKind::TooManyValues, _) => text.takes_no_value(option),
        (ErrorKind::InvalidUtf8, _) => text.argument_not_utf8().to_owned(),
        _ => text.invalid_arguments().to_owned(),
    }
}

/// Describes an unknown option, listing the options of the command.
fn unknown_option(option: &str, name: Option<&str>, text: CliText) -> String {
    let cli = commands::cli(text);
    let Some(command) = name.and_then(|name| cli.find_subcommand(name)) else {
        return text.no_option("lockstep", option);
    };
    let name = command.get_name();
    let known: Vec<String> = command
        .get_arguments()
        .filter_map(|arg| arg.get_long())
        .filter(|long| !["help", "lang"].contains(long))
        .map(|long| format!("`--{long}`"))
        .collect();
    let has = |option: &str| known.contains(&format!("`{option}`"));
    if has(option) {
        text.option_before_command(option, name)
    } else if known.is_empty() {
        text.no_option(name, option)
    } else {
        text.no_option_of(name, option, &known.join(", "))
    }
}
