//! `lockstep fmt`: the scenario formatter.

use lockstep_scenario::{format, parse};

use crate::console::Console;
use crate::{diagnostics, Outcome, WriteResult};

/// Formats each file in place or, with `only_check`, lists the unformatted ones. Lines that do not
/// parse are reported and left unchanged.
pub(crate) fn fmt(files: &[&str], only_check: bool, console: &mut Console<'_>) -> WriteResult {
    let texts = console.text();
    let mut worst = Outcome::Good;
    for file in files {
        let Some(text) = console.read(file)? else {
            worst = Outcome::Unable;
            continue;
        };
        let found = parse(&text).problems;
        if !found.is_empty() {
            diagnostics::write(file, &text, &found, console)?;
            worst = Outcome::Unable;
        }
        let canonical = format(&text);
        if canonical == text {
            continue;
        }
        if only_check {
            let differs = text.lines().zip(canonical.lines()).position(|(a, b)| a != b);
            let line = differs.map_or(text.lines().count(), |index| index + 1);
            writeln!(console.out, "{}", texts.not_canonical(file, line))?;
            worst = worst.max(Outcome::Found);
        } else if let Err(error) = std::fs::write(file, canonical) {
            console.error(&texts.cannot_write(file, &error.to_string()))?;
            worst = Outcome::Unable;
        } else {
            writeln!(console.out, "{}", texts.formatted(file))?;
        }
    }
    Ok(worst)
}
