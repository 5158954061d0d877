//! Output streams, locale, and file loading with error reporting.

use std::io::{self, Write};
use std::path::Path;

use lockstep_analysis::limits::limit_report;
use lockstep_i18n::cli::CliText;
use lockstep_i18n::limits::LimitsText;
use lockstep_i18n::Locale;
use lockstep_scenario::{load, Program};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;

use crate::{diagnostics, Outcome, WriteResult};

/// The output streams and the language of all messages.
pub(crate) struct Console<'w> {
    /// Standard output.
    pub(crate) out: &'w mut dyn Write,
    /// Standard error.
    pub(crate) err: &'w mut dyn Write,
    /// The language.
    pub(crate) locale: Locale,
}

impl Console<'_> {
    /// Returns the message catalogue.
    pub(crate) fn text(&self) -> CliText {
        CliText(self.locale)
    }

    /// Writes an error message.
    pub(crate) fn error(&mut self, what: &str) -> WriteResult<()> {
        let line = self.text().error(what);
        writeln!(self.err, "{line}")
    }

    /// Writes a usage error followed by the help text.
    pub(crate) fn usage(&mut self, what: &str) -> WriteResult {
        self.error(what)?;
        let help = self.text().help();
        writeln!(self.err, "\n{help}")?;
        Ok(Outcome::Unable)
    }

    /// Reads a UTF-8 file. On failure, reports the error and returns `None`.
    pub(crate) fn read(&mut self, file: &str) -> WriteResult<Option<String>> {
        let text = self.text();
        let why = match std::fs::read(Path::new(file)) {
            Ok(bytes) => match String::from_utf8(bytes) {
                Ok(text) => return Ok(Some(text)),
                Err(_) => text.not_text().to_owned(),
            },
            Err(error) if error.kind() == io::ErrorKind::NotFound => text.no_such_file().to_owned(),
            Err(error) => error.to_string(),
        };
        self.error(&text.cannot_read(file, &why))?;
        Ok(None)
    }

    /// Reports an error and returns `true` if a run hit a limit before `until_ms`.
    pub(crate) fn cut_short(
        &mut self,
        file: &str,
        session: &Session,
        until_ms: Ms,
    ) -> WriteResult<bool> {
        let Some(report) = limit_report(session).filter(|_| session.is_cut_short(until_ms)) else {
            return Ok(false);
        };
        let what = LimitsText(self.locale).report(&report, session.world());
        self.error(&format!("{file}: {what}"))?;
        Ok(true)
    }

    /// Loads a scenario file. On failure, reports the errors and returns `None`.
    pub(crate) fn open(&mut self, file: &str) -> WriteResult<Option<(String, Program)>> {
        let Some(text) = self.read(file)? else { return Ok(None) };
        match load(&text) {
            Ok(program) => Ok(Some((text, program))),
            Err(found) => {
                diagnostics::write(file, &text, &found, self)?;
                Ok(None)
            }
        }
    }
}
