//! The table of commands, and the commands that only print a document.

use clap::{Arg, ArgAction, ArgMatches, Command, value_parser};
use clap_complete::Shell;
use lockstep_i18n::cli::CliText;

use crate::console::Console;
use crate::{
    Outcome, check, compare, diagnose, explain, explore, fmt, import, summary, sweep, trace, usage,
};

/// Result of a command. `Err` is the message of a usage error.
pub(crate) type CommandResult = Result<Outcome, String>;

/// Adds a command's description and arguments.
type Define = fn(Command, CliText) -> Command;
/// Runs a command.
type Run = fn(&ArgMatches, &mut Console) -> CommandResult;

/// All commands. A new one needs a row here and a line in [`CliText::help`].
const COMMANDS: &[(&str, Define, Run)] = &[
    ("check", check::define, check::run),
    ("trace", trace::define, trace::run),
    ("explain", explain::define, explain::run),
    ("summary", summary::define, summary::run),
    ("diagnose", diagnose::define, diagnose::run),
    ("compare", compare::define, compare::run),
    ("explore", explore::define, explore::run),
    ("sweep", sweep::define, sweep::run),
    ("import", import::define, import::run),
    ("fmt", fmt::define, fmt::run),
    ("reference", define_reference, reference),
    ("completions", define_completions, completions),
    ("help", define_help, help),
];

/// Returns the names of all commands.
pub(crate) fn names() -> impl Iterator<Item = &'static str> + Clone {
    COMMANDS.iter().map(|(name, ..)| *name)
}

/// Builds the definition of the command line, with its help in the language of `text`.
pub(crate) fn cli(text: CliText) -> Command {
    let template = format!("{{about}}\n\n{}\n\n{{all-args}}{{after-help}}", text.usage("{usage}"));
    let subcommands = COMMANDS.iter().map(|(name, define, _)| {
        let command = Command::new(name).help_template(&template);
        define(command, text).args(common_options(text)).mut_args(|arg| {
            let heading = if arg.is_positional() { text.arguments() } else { text.options() };
            // clap's own notes on values are in English only.
            let takes_values = arg.get_action().takes_values();
            arg.help_heading(heading).hide_possible_values(takes_values)
        })
    });
    let version = Arg::new("version").short('V').long("version").action(ArgAction::Version);
    let mut cli = Command::new("lockstep")
        .bin_name("lockstep")
        .version(env!("CARGO_PKG_VERSION"))
        .args_override_self(true)
        .disable_help_flag(true)
        .disable_help_subcommand(true)
        .disable_version_flag(true)
        .term_width(0)
        .args(common_options(text))
        .arg(version.help(text.option_version()))
        .subcommands(subcommands);
    cli.build();
    cli
}

/// Declares `--lang` and `--help` for help and completion. [`crate::args`] handles them itself.
fn common_options(text: CliText) -> [Arg; 2] {
    let lang = Arg::new("lang").long("lang").value_name("LANG").value_parser(["en", "zh"]);
    let help = Arg::new("help").short('h').long("help").action(ArgAction::SetTrue);
    [lang.help(text.option_lang()), help.help(text.option_help())]
}

/// Runs the command in `matches`, or returns `None` if there is none.
pub(crate) fn run(matches: &ArgMatches, console: &mut Console) -> Option<CommandResult> {
    let (name, matches) = matches.subcommand()?;
    let (_, _, run) = COMMANDS.iter().find(|(known, ..)| *known == name)?;
    Some(run(matches, console))
}

/// Returns the help of a command, or the general help.
pub(crate) fn help_text(name: Option<&str>, text: CliText) -> String {
    let mut cli = cli(text);
    match name.and_then(|name| cli.find_subcommand_mut(name)) {
        Some(command) => command.render_help().to_string(),
        None => text.help().to_owned(),
    }
}

fn define_help(command: Command, text: CliText) -> Command {
    let name = Arg::new("command").value_name("COMMAND").help(text.argument_command());
    command.about(text.about_help()).arg(name)
}

fn help(matches: &ArgMatches, console: &mut Console) -> CommandResult {
    let name = matches.get_one::<String>("command").map(String::as_str);
    if let Some(unknown) = name.filter(|name| !names().any(|known| known == *name)) {
        return Err(usage::unknown_command(unknown, console.text()));
    }
    console.verbatim(&help_text(name, console.text()));
    Ok(Outcome::Good)
}

fn define_reference(command: Command, text: CliText) -> Command {
    command.about(text.about_reference()).arg(crate::options::flag("codes", text.option_codes()))
}

fn reference(matches: &ArgMatches, console: &mut Console) -> CommandResult {
    let page = if matches.get_flag("codes") {
        lockstep_api::json::codes::codes_reference
    } else {
        lockstep_scenario::reference
    };
    console.verbatim(&page());
    Ok(Outcome::Good)
}

fn define_completions(command: Command, text: CliText) -> Command {
    let shell = Arg::new("shell").value_name("SHELL").required(true);
    let shell = shell.value_parser(value_parser!(Shell)).help(text.argument_shell());
    command.about(text.about_completions()).arg(shell)
}

fn completions(matches: &ArgMatches, console: &mut Console) -> CommandResult {
    let text = console.text();
    let shell = matches.get_one::<Shell>("shell").ok_or_else(|| text.missing_argument("SHELL"))?;
    // The generators panic on a write error, so they write to memory.
    let mut script = Vec::new();
    clap_complete::generate(*shell, &mut cli(text), "lockstep", &mut script);
    console.verbatim(&String::from_utf8_lossy(&script));
    Ok(Outcome::Good)
}
