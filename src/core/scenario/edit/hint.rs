//! Applies the edit that a hint describes, in English or Chinese.
//!
//! A hint may use these instructions: ``in the line `Z`, replace `a` with `b` `` (`Z` is the start of
//! the line), ``replace the line `Z` with `b` ``, ``replace every `a` with `b` ``, ``add the line `b`
//! ``, ``delete the line `Z` ``, and ``in the line `Z`, delete `a` ``.

use std::fmt;

use super::format::format;
use crate::compile::load;
use crate::input::normalize;
use crate::syntax::ast::{LessonLine, Line, LineKind};
use crate::syntax::parse::{LINE_MAX, parse};
use crate::syntax::prose::{PROSE, first_word};

/// The reason why a hint does not describe an edit of the source. It is written for the lesson's
/// author, in English.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HintError(String);

impl fmt::Display for HintError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for HintError {}

/// Returns the source with the edit of its goal's last English hint applied; with several goals,
/// that of each. Returns `None` if there is no goal, if a goal has no such hint, or if the source or
/// the result is invalid.
pub fn solution(source: &str) -> Option<String> {
    let goals = Some(load(source).ok()?.goals).filter(|goals| !goals.is_empty())?;
    let solved = goals
        .iter()
        .try_fold(source.to_owned(), |text, goal| apply_hint(&text, &goal.hints.last()?.en).ok())?;
    load(&solved).is_ok().then_some(solved)
}

/// Like [`solution`] for the first goal, but `replacement` takes the place of the hint's last code
/// span: the new text of its edit. A `replacement` with code spans of its own replaces the whole hint.
pub fn solution_with(source: &str, replacement: &str) -> Option<String> {
    let program = load(source).ok()?;
    let (start, end) = program.goals.first()?.hints.last()?.en.rsplit_once('`')?;
    let (start, _) = start.rsplit_once('`')?;

    let hint = if replacement.contains('`') {
        replacement.to_owned()
    } else {
        format!("{start}`{replacement}`{end}")
    };
    let edited = apply_hint(source, &hint).ok()?;
    load(&edited).is_ok().then_some(edited)
}

/// Returns the source with the edit of a hint applied. A formatted source stays formatted. The
/// result is not validated.
///
/// # Errors
/// Returns an error if the hint has no instruction, or one that is ambiguous in this source.
pub fn apply_hint(source: &str, hint: &str) -> Result<String, HintError> {
    let scenario = parse(&normalize(source)).scenario;
    let lines = scenario.lines.iter().map(|line| (line.text.clone(), is_editable(line))).collect();
    let mut edit = Edit { lines, scope: None, place: None, old: None };
    let pieces: Vec<&str> = hint.split('`').collect();
    let mut last = None;
    for index in (1..pieces.len()).step_by(2) {
        let (before, code) = (pieces[index - 1], pieces[index]);
        let after = pieces.get(index + 1).copied().unwrap_or_default();
        let role = role(before, after, last).filter(|_| !code.is_empty());
        let role = role.ok_or_else(|| HintError(format!("no instruction for `{code}`")))?;
        edit.follow(role, code).map_err(HintError)?;
        last = Some(role);
    }
    if last.is_none() {
        return Err(HintError("the hint names no line".to_owned()));
    }
    let edited: String = edit.lines.iter().flat_map(|(line, _)| [line, "\n"]).collect();
    Ok(if scenario.format() == source { format(&edited) } else { edited })
}

/// Replaces a text in every statement that has it, however the statement is aligned. Returns `None`
/// if none has it, or if the result is invalid.
pub(crate) fn replace_in_statements(source: &str, old: &str, new: &str) -> Option<String> {
    let scenario = parse(&normalize(source)).scenario;
    let has_text = |line: &Line| is_editable(line) && bare(&line.text).contains(old);
    if old.is_empty() || !scenario.lines.iter().any(has_text) {
        return None;
    }

    let mut edited = String::new();
    for line in &scenario.lines {
        if has_text(line) {
            edited += &bare(&line.text).replace(old, new);
        } else {
            edited += &line.text;
        }
        edited.push('\n');
    }

    load(&edited).ok()?;
    Some(if scenario.format() == source { format(&edited) } else { edited })
}

/// Whether a line is scenario syntax rather than prose.
fn is_editable(line: &Line) -> bool {
    match line.kind {
        LineKind::Statement(_) => !PROSE.contains(&first_word(&line.text)),
        LineKind::Lesson(_) => matches!(line.lesson(), Some(LessonLine::Show(_))),
        LineKind::Blank | LineKind::Comment | LineKind::Continuation | LineKind::Unreadable => {
            false
        }
    }
}

/// The role of a code span in a hint.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Role {
    /// The line that the next edit applies to.
    In,
    /// A line below which something is added.
    Below,
    /// The text to replace: part of a line, every occurrence, or a whole line.
    Old(Extent),
    /// The replacement.
    New,
    /// A line to add.
    Add,
    /// A line, or a piece of one, to delete.
    Delete,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Extent {
    Piece,
    Every,
    Line,
}

/// Infers a code span's role from the surrounding words; `last` is the role of the previous span.
fn role(before: &str, after: &str, last: Option<Role>) -> Option<Role> {
    let (before, after) = (before.trim_end().to_lowercase(), after.trim_start());
    let ends = |word: &str| before.ends_with(word);
    Some(match () {
        () if ends("in the line") || (ends("在") && after.starts_with("这一行")) => Role::In,
        () if ends("below") || (ends("在") && after.starts_with("下面")) => Role::Below,
        () if ends("replace every") || ends("把每个") => Role::Old(Extent::Every),
        () if ends("replace the line") || (ends("把") && after.starts_with("这一行")) => {
            Role::Old(Extent::Line)
        }
        () if ends("replace") || ends("把") => Role::Old(Extent::Piece),
        () if ends("with") || ends("改成") => Role::New,
        () if ["add the line", "add the lines", "加上一行", "加上两行"]
            .map(ends)
            .contains(&true) =>
        {
            Role::Add
        }
        () if ["delete", "delete the line", "delete the lines", "删掉"]
            .map(ends)
            .contains(&true) =>
        {
            Role::Delete
        }
        () if ["and", "and the line", ",", "和", "、"].contains(&before.trim()) => last?,
        () => return None,
    })
}

/// A source that is being edited according to a hint.
struct Edit {
    /// Each line, and whether a hint can refer to it.
    lines: Vec<(String, bool)>,
    /// The line that the next replacement or deletion applies to.
    scope: Option<usize>,
    /// The line mentioned last; new lines are added below it.
    place: Option<usize>,
    old: Option<(Extent, String)>,
}

impl Edit {
    /// Returns the only editable line that starts with the given words.
    fn line(&self, words: &str) -> Result<usize, String> {
        let begins = |(line, is_editable): &(String, bool)| {
            let rest = bare(line).strip_prefix(words).map(str::to_owned);
            *is_editable && rest.is_some_and(|rest| rest.is_empty() || rest.starts_with([' ', ',']))
        };
        let found: Vec<usize> = (0..self.lines.len()).filter(|i| begins(&self.lines[*i])).collect();
        match found[..] {
            [only] => Ok(only),
            _ => Err(format!("{} lines begin with `{words}`", found.len())),
        }
    }

    /// Replaces text that occurs exactly once in a line.
    fn replace(&mut self, line: usize, old: &str, new: &str) -> Result<(), String> {
        let text = bare(&self.lines[line].0);
        if text.matches(old).count() != 1 {
            return Err(format!("`{old}` does not occur exactly once in: {text}"));
        }
        self.lines[line].0 = text.replacen(old, new, 1);
        Ok(())
    }

    /// Applies the edit of one code span.
    fn follow(&mut self, role: Role, code: &str) -> Result<(), String> {
        match role {
            Role::In => {
                self.place = Some(self.line(code)?);
                self.scope = self.place;
            }
            Role::Below => self.place = Some(self.line(code)?),
            Role::Old(extent) => self.old = Some((extent, code.to_owned())),
            Role::Add => {
                let place =
                    self.place.ok_or(format!("no line is named below which to add `{code}`"))?;
                self.lines.insert(place + 1, (code.to_owned(), true));
            }
            Role::New => {
                let (extent, old) =
                    self.old.take().ok_or(format!("no text is named that `{code}` replaces"))?;
                match (extent, self.scope.take()) {
                    (Extent::Piece, Some(line)) => self.replace(line, &old, code)?,
                    (Extent::Piece, None) => return Err(format!("no line is named for `{old}`")),
                    (Extent::Line, _) => {
                        let line = self.line(&old)?;
                        self.lines[line].0 = code.to_owned();
                        self.place = Some(line);
                    }
                    (Extent::Every, _) => {
                        let lines = self.lines.iter_mut().filter(|(_, is_editable)| *is_editable);
                        let lines = lines.map(|(line, _)| line).filter(|line| line.contains(&old));
                        let lines: Vec<_> = lines.collect();
                        if lines.len() < 2 {
                            return Err(format!("`{old}` is in {} lines", lines.len()));
                        }
                        for line in lines {
                            *line = line.replace(&old, code);
                            if line.len() > LINE_MAX {
                                return Err(format!("a line with `{code}` becomes too long"));
                            }
                        }
                    }
                }
            }
            Role::Delete => match self.scope.take() {
                Some(line) => self.replace(line, code, "")?,
                None => drop(self.lines.remove(self.line(code)?)),
            },
        }
        Ok(())
    }
}

/// Returns a line without its comment and alignment.
fn bare(line: &str) -> String {
    let code = line.split(" #").next().unwrap_or_default();
    code.split_whitespace().collect::<Vec<_>>().join(" ")
}
