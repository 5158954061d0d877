//! Corrections for natural guesses at the scenario language.

use lockstep_scenario::{Diagnostic, DiagnosticKind, Expected};

use crate::Locale;

crate::catalogue! {
    GuessText;
    plain {
        comment = "A comment starts with `#`", "注释以 `#` 开头";
        fault_duration = "A fault has no duration. End it with a later statement, such as `at 30s c1 resumes`, `at 30s c1 starts` or `at 30s heal c1 and broker`", "故障不能指定时长。请另写一条语句结束它，例如 `at 30s c1 resumes`、`at 30s c1 starts` 或 `at 30s heal c1 and broker`";
        heal = "To end a partition, write `heal` and both parties, as in `heal c1 and broker`", "要恢复网络，请写 `heal` 和网络两端，例如 `heal c1 and broker`";
    }
    with {}
}

pub(super) fn correction(locale: Locale, problem: &Diagnostic) -> Option<String> {
    let text = GuessText(locale);
    let correction = match &problem.kind {
        _ if problem.fix.is_some() => return None,
        DiagnosticKind::Expected { found: Some(word), .. } if word.starts_with("//") => {
            text.comment()
        }
        DiagnosticKind::Expected { found: Some(word), expected, .. }
            if word == "for" && expected.contains(&Expected::End) =>
        {
            text.fault_duration()
        }
        DiagnosticKind::VerbFirst { verb }
            if ["reconnect", "connect", "uncut"].contains(&&**verb) =>
        {
            text.heal()
        }
        _ => return None,
    };
    Some(correction.to_owned())
}
