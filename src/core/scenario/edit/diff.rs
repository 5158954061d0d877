//! The statements in which two scenario sources differ.

use std::collections::BTreeMap;

use crate::input::normalize;
use crate::syntax::ast::Statement;
use crate::syntax::lex::trailing_comment;
use crate::syntax::parse::parse;

/// A statement that was changed, added or removed. A changed one omits the options that stayed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StatementChange {
    /// The statement in the first source; `None` if it was added.
    pub before: Option<String>,
    /// The statement in the second source; `None` if it was removed.
    pub after: Option<String>,
}

/// Lists the differences between the statements that define two runs. Lesson text, expectations,
/// comments, spacing and the order of the lines are ignored.
pub fn changed_statements(first: &str, second: &str) -> Vec<StatementChange> {
    let (first, second) = (statements(first), statements(second));
    let (removed, added) = (without(&first, &second), without(&second, &first));
    let mut candidates: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (index, statement) in added.iter().enumerate().rev() {
        candidates.entry(subject(statement)).or_default().push(index);
    }
    let mut added: Vec<Option<&str>> = added.into_iter().map(Some).collect();
    let mut changes = Vec::new();
    for before in removed {
        let index = candidates.get_mut(subject(before)).and_then(Vec::pop);
        let after = index.and_then(|index| added[index].take());
        changes.push(StatementChange {
            before: Some(without_shared_options(before, after.unwrap_or_default())),
            after: after.map(|after| without_shared_options(after, before)),
        });
    }
    let added = added.into_iter().flatten();
    changes.extend(added.map(|after| StatementChange { before: None, after: Some(after.into()) }));
    changes
}

/// Returns the statements that affect the run, in canonical spelling and with single spaces.
fn statements(source: &str) -> Vec<String> {
    let scenario = parse(&normalize(source)).scenario;
    let affect_run = scenario.statements().filter(|(_, statement)| affects_run(statement));
    let code = |text: &str| {
        let end = text.len() - trailing_comment(text).map_or(0, str::len);
        text[..end].split_whitespace().collect::<Vec<_>>().join(" ")
    };
    affect_run.map(|(line, _)| code(&line.text)).collect()
}

pub(super) fn affects_run(statement: &Statement) -> bool {
    matches!(
        statement,
        Statement::Seed(_)
            | Statement::Model(_)
            | Statement::Blocking(_)
            | Statement::Set(..)
            | Statement::RunUntil(_)
            | Statement::Do(..)
    )
}

/// Returns `statements` less one occurrence for each of `others`.
fn without<'a>(statements: &'a [String], others: &[String]) -> Vec<&'a str> {
    let mut counts: BTreeMap<&str, u32> = BTreeMap::new();
    for other in others {
        *counts.entry(other).or_default() += 1;
    }
    let is_left = |statement: &&str| {
        counts.get_mut(*statement).filter(|count| **count > 0).map(|count| *count -= 1).is_none()
    };
    statements.iter().map(String::as_str).filter(is_left).collect()
}

/// Returns the first words of a statement, which two versions of it share: `group billing`,
/// `at 3s` or `model`.
fn subject(statement: &str) -> &str {
    let mut spaces = statement.match_indices(' ').map(|(index, _)| index);
    let first = spaces.next();
    &statement[..spaces.next().or(first).unwrap_or(statement.len())]
}

/// Drops the comma-separated options of `statement` that `other` has too.
fn without_shared_options(statement: &str, other: &str) -> String {
    // A quoted value may contain a comma.
    if statement.contains('"') {
        return statement.to_owned();
    }
    let shared: Vec<&str> = other.split(", ").collect();
    let parts = statement.split(", ").enumerate();
    let parts = parts.filter(|(index, part)| *index == 0 || !shared.contains(part));
    parts.map(|(_, part)| part).collect::<Vec<_>>().join(", ")
}
