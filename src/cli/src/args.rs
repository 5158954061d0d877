//! Parser of the command-line options of `explain`, `diagnose` and `compare`.

use lockstep_i18n::cli::CliText;

/// Parsed arguments of a command.
#[derive(Default)]
pub(crate) struct Args<'a> {
    /// `--at`
    pub(crate) at: Option<&'a str>,
    /// `--in`
    pub(crate) group: Option<&'a str>,
    /// `--with`
    pub(crate) with: Option<&'a str>,
    /// `--guarantees`
    pub(crate) guarantees: bool,
    /// Positional arguments; the first one is the file.
    pub(crate) words: Vec<&'a str>,
}

impl<'a> Args<'a> {
    /// Parses the arguments after the command name.
    ///
    /// # Errors
    /// Returns a message for an option that `command` does not have or that lacks its value.
    pub(crate) fn read(
        command: &str,
        words: &[&'a str],
        known: &[&str],
        text: CliText,
    ) -> Result<Self, String> {
        let mut args = Self::default();
        let mut words = words.iter();
        while let Some(word) = words.next() {
            if !word.starts_with("--") {
                args.words.push(word);
                continue;
            }
            if !known.contains(word) {
                return Err(no_option(text, command, word, known));
            }
            if *word == "--guarantees" {
                args.guarantees = true;
                continue;
            }
            let Some(value) = words.next() else { return Err(text.needs_value(word)) };
            match *word {
                "--at" => args.at = Some(value),
                "--in" => args.group = Some(value),
                _ => args.with = Some(value),
            }
        }
        Ok(args)
    }
}

/// Formats the error for an unknown option, listing the valid ones.
pub(crate) fn no_option(text: CliText, command: &str, option: &str, known: &[&str]) -> String {
    let known: Vec<String> = known.iter().map(|option| format!("`{option}`")).collect();
    match known.is_empty() {
        true => text.no_option(command, option),
        false => text.no_option_of(command, option, &known.join(", ")),
    }
}
