//! Parsing of the command line and dispatch to a command.

use std::ffi::OsString;

use clap::error::ErrorKind;
use lockstep_i18n::Locale;
use lockstep_i18n::cli::CliText;

use crate::console::Console;
use crate::{Outcome, commands, usage};

/// Runs the command that `arguments` describes. They exclude the program name.
pub(crate) fn run(mut arguments: Vec<OsString>, console: &mut Console) -> Outcome {
    let language = take_language(&mut arguments);
    console.locale = *language.as_ref().unwrap_or(&Locale::En);
    let text = console.text();
    let mut cli = commands::cli(text);
    let name = arguments.iter().filter_map(|word| word.to_str()).find(|w| !w.starts_with('-'));
    let name = name.filter(|name| cli.find_subcommand(name).is_some()).map(str::to_owned);
    let name = name.as_deref();

    if let Err(message) = language {
        return usage::report(&message, name, console);
    }
    // A request for help takes precedence over errors in the other arguments.
    if arguments[..end_of_options(&arguments)].iter().any(|word| word == "--help" || word == "-h") {
        console.verbatim(&commands::help_text(name, text));
        return Outcome::Good;
    }

    let words = std::iter::once("lockstep".into()).chain(arguments);
    let matches = match cli.try_get_matches_from_mut(words) {
        Ok(matches) => matches,
        Err(error) if error.kind() == ErrorKind::DisplayVersion => {
            console.verbatim(&cli.render_version());
            return Outcome::Good;
        }
        Err(error) => return usage::report(&usage::describe(&error, name, text), name, console),
    };
    match commands::run(&matches, console) {
        Some(Ok(outcome)) => outcome,
        Some(Err(message)) => usage::report(&message, name, console),
        None => usage::report_missing_command(console),
    }
}

/// Returns the index of `--`, or the number of arguments if there is none.
fn end_of_options(arguments: &[OsString]) -> usize {
    arguments.iter().position(|word| word == "--").unwrap_or(arguments.len())
}

/// Removes every `--lang` option from the arguments; the last one wins. It is parsed before the
/// others, because help and usage errors are localized.
fn take_language(arguments: &mut Vec<OsString>) -> Result<Locale, String> {
    let text = CliText(Locale::En);
    let is_language = |word: &OsString| {
        word.to_str().is_some_and(|word| word == "--lang" || word.starts_with("--lang="))
    };
    let mut locale = Locale::En;
    while let Some(index) = arguments[..end_of_options(arguments)].iter().position(is_language) {
        let option = arguments.remove(index);
        let value = match option.to_string_lossy().split_once('=') {
            Some((_, value)) => value.to_owned(),
            None if index < arguments.len() => arguments.remove(index).to_string_lossy().into(),
            None => return Err(text.needs_value("--lang")),
        };
        locale = match value.as_str() {
            "en" => Locale::En,
            "zh" | "zh-CN" => Locale::Zh,
            other => return Err(text.languages(other)),
        };
    }
    Ok(locale)
}
