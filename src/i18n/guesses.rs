//! Corrections for natural guesses at the scenario language.

use lockstep_scenario::{Diagnostic, DiagnosticKind, Expected, NameKind, parse_label};

use crate::Locale;

crate::catalogue! {
    GuessText;
    plain {
        comment = "A comment starts with `#`", "注释以 `#` 开头";
        fault_duration = "A fault has no duration. End it with a later statement, such as `at 30s c1 resumes`, `at 30s c1 starts` or `at 30s heal c1 and broker`", "故障不能指定时长。请另写一条语句结束它，例如 `at 30s c1 resumes`、`at 30s c1 starts` 或 `at 30s heal c1 and broker`";
        heal = "To end a partition, write `heal` and both parties, as in `heal c1 and broker`", "要恢复网络，请写 `heal` 和网络两端，例如 `heal c1 and broker`";
        pause = "A scenario has no pauses. Give the next statement a later time, or extend the run with `run until TIME`", "场景中没有等待语句。请为下一条语句指定更晚的时间，或用 `run until TIME` 延长运行时间";
        no_duplicates = "To rule out duplicates, write `expect every message handled once`", "要排除重复消费，请写 `expect every message handled once`";
        one_before_another = "To compare two messages, list them in the expected order, as in `expect A1 A2 handled in this order`", "要比较两条消息的先后，请按预期顺序列出，例如 `expect A1 A2 handled in this order`";
        guaranteed = "An expectation describes one run, as `expect order kept` does. To require a guarantee, run `lockstep diagnose --fail-on not-guaranteed`", "预期只描述一次运行，例如 `expect order kept`。若要求顺序有保证，请运行 `lockstep diagnose --fail-on not-guaranteed`";
    }
    with {
        message_as_consumer(label: &str) = "Unknown consumer `{label}`. If you mean a message whose listener call does not return, write `{label} takes 1h`", "未知的消费者 `{label}`。如果指的是监听器调用迟迟不返回的消息，请写 `{label} takes 1h`";
        message_as_group(label: &str) = "Unknown consumer group `{label}`. A share of failures applies to a consumer group; for a message, write `{label} fails once` or `{label} fails always`", "未知的消费组 `{label}`。失败比例只能用于消费组；对于单条消息，请写 `{label} fails once` 或 `{label} fails always`";
    }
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
        DiagnosticKind::VerbFirst { verb } if ["sleep", "wait"].contains(&&**verb) => text.pause(),
        DiagnosticKind::Expected { found: Some(word), expected, .. } => {
            let is_event =
                |one: &Expected| matches!(one, Expected::Value(row) if row.kind == "event");
            match &**word {
                "duplicate" | "duplicates" => text.no_duplicates(),
                "before" | "after" if expected.iter().any(is_event) => text.one_before_another(),
                "guaranteed" if expected.contains(&Expected::Word("kept")) => text.guaranteed(),
                _ => return None,
            }
        }
        _ => return None,
    };
    Some(correction.to_owned())
}

/// Explains an unknown name that is a message label. Unlike a [`correction`], it replaces the fix.
pub(super) fn misplaced_label(locale: Locale, problem: &Diagnostic) -> Option<String> {
    let DiagnosticKind::UnknownName { kind, name, instead: None } = &problem.kind else {
        return None;
    };
    let is_label =
        name.starts_with(|c: char| c.is_ascii_uppercase()) && parse_label(name).is_some();
    let fix = problem.fix.as_ref();
    if !is_label || fix.is_some_and(|fix| fix.replacement.eq_ignore_ascii_case(name)) {
        return None;
    }

    match kind {
        NameKind::Consumer => Some(GuessText(locale).message_as_consumer(name)),
        NameKind::Group => Some(GuessText(locale).message_as_group(name)),
        _ => None,
    }
}
