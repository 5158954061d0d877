//! Standard output and standard error. All output passes through here, which escapes it.

use std::io::{self, BufWriter, IsTerminal, Stdout, Write};

use lockstep_i18n::Locale;
use lockstep_i18n::cli::CliText;
use serde_json::Value;

use crate::{Outcome, escape, progress};

/// The output streams and the language of all messages.
///
/// A write error does not interrupt a command, so its outcome covers all of its inputs.
/// [`Console::finish`] reports the error.
pub(crate) struct Console {
    out: BufWriter<Stdout>,
    /// The first error from standard output. Later output is discarded.
    write_error: Option<io::Error>,
    /// The language.
    pub(crate) locale: Locale,
}

impl Console {
    pub(crate) fn new() -> Self {
        Self { out: BufWriter::new(io::stdout()), write_error: None, locale: Locale::En }
    }

    /// Returns the message catalogue.
    pub(crate) fn text(&self) -> CliText {
        CliText(self.locale)
    }

    /// Writes a line to standard output, with control characters escaped.
    pub(crate) fn out(&mut self, line: &str) {
        self.write(|out| writeln!(out, "{}", escape::line(line)));
    }

    /// Writes a JSON value to standard output as one line.
    pub(crate) fn json(&mut self, value: &Value) {
        self.write(|out| writeln!(out, "{}", escape::json(&value.to_string())));
    }

    /// Writes text that contains no user input to standard output.
    pub(crate) fn verbatim(&mut self, text: &str) {
        self.write(|out| out.write_all(text.as_bytes()));
    }

    /// Writes scenario source to standard output. It is escaped only for a terminal, because a
    /// file or an editor must receive it unchanged.
    pub(crate) fn source(&mut self, source: &str) {
        if io::stdout().is_terminal() {
            source.lines().for_each(|line| self.out(line));
        } else {
            self.verbatim(source);
        }
    }

    /// Whether standard output has failed, so that further output is discarded.
    pub(crate) fn is_closed(&self) -> bool {
        self.write_error.is_some()
    }

    /// Writes a line to standard error, with control characters escaped.
    pub(crate) fn err(&mut self, line: &str) {
        self.flush();
        // A failure of standard error cannot be reported anywhere.
        let _ = io::stderr().write_all(format!("{}\n", escape::line(line)).as_bytes());
    }

    /// Writes an error message to standard error.
    pub(crate) fn error(&mut self, message: &str) {
        self.err(&self.text().error(message));
    }

    /// Runs `work`. If it takes long and standard error is a terminal, shows `label` meanwhile.
    pub(crate) fn progress<T>(&mut self, label: &str, work: impl FnOnce() -> T) -> T {
        self.flush();
        progress::on_terminal(&escape::line(label), work)
    }

    /// Flushes standard output and returns the final outcome of a command.
    pub(crate) fn finish(mut self, outcome: Outcome) -> Outcome {
        self.flush();
        match &self.write_error {
            // A reader that stops early (`lockstep trace x | head`) is not an error.
            Some(error) if error.kind() != io::ErrorKind::BrokenPipe => {
                let message = self.text().cannot_write_stdout(&error.to_string());
                self.error(&message);
                Outcome::Unable
            }
            _ => outcome,
        }
    }

    fn flush(&mut self) {
        self.write(Write::flush);
    }

    fn write(&mut self, write: impl FnOnce(&mut BufWriter<Stdout>) -> io::Result<()>) {
        if self.write_error.is_none() {
            self.write_error = write(&mut self.out).err();
        }
    }
}
