//! The report on one input, and the output of a command's reports as a JSON document.

use lockstep_api::Issue;
use lockstep_scenario::Diagnostic;
use serde_json::{Value, json};

use crate::Outcome;
use crate::console::Console;
use crate::diagnostics::{excerpt, location};
use crate::input::{self, Input};

/// Version of the JSON documents. It changes only if a field is removed or changes its meaning.
const SCHEMA: u32 = 1;

/// The errors, warnings and result of one input. Errors and warnings are written to standard error
/// as they are added, in every output format.
pub(crate) struct Report {
    /// Name of the input.
    pub(crate) file: String,
    errors: Vec<Issue>,
    warnings: Vec<Issue>,
    notices: Vec<Issue>,
    /// The command's own JSON for this input.
    pub(crate) result: Value,
}

impl Report {
    pub(crate) fn new(input: &Input) -> Self {
        let (errors, warnings, notices) = Default::default();
        Self { file: input.name(), errors, warnings, notices, result: Value::Null }
    }

    /// Adds an error that has no position in the source.
    pub(crate) fn error(&mut self, issue: Issue, console: &mut Console) {
        console.error(issue.message(console.locale));
        self.errors.push(issue);
    }

    /// Adds the errors in `source`, followed on standard error by their number.
    pub(crate) fn source_errors(
        &mut self,
        source: &str,
        found: &[Diagnostic],
        console: &mut Console,
    ) {
        let text = console.text();
        for issue in found.iter().map(Issue::from_diagnostic) {
            self.write(&issue, &text.error(issue.message(text.0)), source, console);
            self.errors.push(issue);
        }
        console.err(&text.mistakes(&self.file, found.len()));
    }

    /// Adds a warning about `source`.
    pub(crate) fn warning(&mut self, issue: Issue, source: &str, console: &mut Console) {
        let text = console.text();
        self.write(&issue, &text.warning(issue.message(text.0)), source, console);
        self.warnings.push(issue);
    }

    /// Adds a notice about how `source` was read. Unlike a warning, it never fails a check.
    pub(crate) fn notice(&mut self, issue: Issue, source: &str, console: &mut Console) {
        let text = console.text();
        self.write(&issue, &text.notice(issue.message(text.0)), source, console);
        self.notices.push(issue);
    }

    /// Whether a warning says that the run may differ from its scenario.
    pub(crate) fn is_untested(&self) -> bool {
        self.warnings.iter().any(Issue::leaves_untested)
    }

    pub(crate) fn warning_count(&self) -> usize {
        self.warnings.len()
    }

    fn write(&self, issue: &Issue, message: &str, source: &str, console: &mut Console) {
        console.err(&format!("{}{message}", location(issue, &self.file)));
        excerpt(issue, source).iter().flatten().for_each(|line| console.err(line));
    }

    fn into_json(self) -> Value {
        let list = |issues: &[Issue]| issues.iter().map(Issue::to_json).collect::<Value>();
        let mut entry = json!({
            "file": self.file,
            "errors": list(&self.errors),
            "warnings": list(&self.warnings),
        });
        if !self.notices.is_empty() {
            entry["notices"] = list(&self.notices);
        }
        entry["result"] = self.result;
        entry
    }
}

/// Writes the JSON document of a command. `fields` is an object with further top-level fields.
pub(crate) fn write_json(reports: Vec<Report>, mut fields: Value, console: &mut Console) {
    fields["schema"] = SCHEMA.into();
    fields["files"] = reports.into_iter().map(Report::into_json).collect();
    console.json(&fields);
}

/// Calls `process` for each input, with directories expanded, and returns the worst outcome.
/// `process` returns `None` after adding an error. With `json`, writes the reports at the end.
pub(crate) fn each_file(
    inputs: Vec<Input>,
    json: bool,
    console: &mut Console,
    mut process: impl FnMut(&Input, &mut Report, &mut Console) -> Option<Outcome>,
) -> Outcome {
    let (mut worst, mut reports) = (Outcome::Good, Vec::new());
    for (input, error) in inputs.into_iter().flat_map(input::expand) {
        let mut report = Report::new(&input);
        let outcome = match error {
            Some(error) => {
                report.error(error, console);
                None
            }
            None => process(&input, &mut report, console),
        };
        worst = worst.max(outcome.unwrap_or(Outcome::Unable));
        reports.push(report);
    }
    if json {
        write_json(reports, json!({}), console);
    }
    worst
}
