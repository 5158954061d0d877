//! Writes a change into scenario source.

use std::collections::BTreeMap;

use lockstep_scenario::{LineKind, Statement, load, normalize, parse, say_behind, write_time};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::model::Blocking;
use lockstep_sim::protocol::command::{Command, GroupSetting};

use super::Change;
use super::lines::Lines;

/// Time for which a run continues after the commands that a change adds at its end, in ms. It
/// covers a lock's lease and the rebalance after it.
pub(crate) const AFTERMATH_MS: Ms = 90_000;
/// The same for a setting of a gRPC consumer group, which takes effect only after the proxy has
/// refreshed its cache and the invisible times have expired.
const PROXY_AFTERMATH_MS: Ms = 180_000;

impl Change {
    /// Returns the end that a run needs if the change is made at its old end; `None` for a change
    /// that replays the run.
    pub fn end_after(&self, until_ms: Ms) -> Option<Ms> {
        Some(until_ms + 1 + self.aftermath_ms()?)
    }

    /// Returns the time for which a run continues after an immediate change.
    pub(crate) fn aftermath_ms(&self) -> Option<Ms> {
        let Self::Now(commands) = self else { return None };
        let is_cached = |command: &Command| {
            matches!(command, Command::SetGroup { setting: GroupSetting::Pop(_), .. })
        };
        Some(if commands.iter().any(is_cached) { PROXY_AFTERMATH_MS } else { AFTERMATH_MS })
    }
}

/// Returns the source of the run with a change applied. Immediate commands are given at `now_ms`.
/// All other lines and the comments are kept; a check that becomes invalid is commented out.
/// Returns `None` if the source or the result is invalid, or if the change has no effect.
pub fn source_with_change(text: &str, change: &Change, now_ms: Ms) -> Option<String> {
    let text = normalize(text);
    let program = load(&text).ok()?;
    let journal = program.journal();
    let tree = parse(&text).scenario;
    let line_of = |is_it: fn(&Statement) -> bool| {
        tree.statements().filter(|(_, s)| is_it(s)).map(|(line, _)| line.number).last()
    };
    let mut replaced = match change.of_commands(&journal) {
        Some(changed) => Lines::of(&journal, &changed, &|i| program.quote(&text, i)).replaced,
        None => BTreeMap::new(),
    };
    let mut added = Vec::new();
    let mut set = |line: Option<u32>, new: String| match line {
        Some(line) => drop(replaced.insert(line, vec![new])),
        None => added.push(new),
    };
    match change {
        Change::Now(commands) => {
            // The run has already processed the events of `now_ms`.
            let at_ms = now_ms + 1;
            commands.iter().for_each(|command| set(None, say_behind(&journal, at_ms, command)));
            let until = write_time(program.until_ms.max(change.end_after(now_ms)?));
            set(line_of(|s| matches!(s, Statement::RunUntil(_))), format!("run until {until}"));
        }
        Change::From { at_ms, commands } => {
            commands.iter().for_each(|command| set(None, say_behind(&journal, *at_ms, command)));
        }
        Change::Blocking(blocking) => {
            let word = if *blocking == Blocking::Queue { "queue" } else { "message-group" };
            set(line_of(|s| matches!(s, Statement::Blocking(_))), format!("blocking {word}"));
        }
        Change::Release(version) => {
            set(line_of(|s| matches!(s, Statement::Model(_))), format!("model {version}"));
        }
        Change::Instead(_) | Change::Without(_) | Change::Moved(_) => {}
    }
    let last_action = line_of(|s| matches!(s, Statement::Do(..)))?;
    let mut lines = Vec::new();
    for line in &tree.lines {
        match (replaced.remove(&line.number), &line.kind) {
            (Some(mut new), LineKind::Statement(_)) => {
                let comment = lockstep_scenario::trailing_comment(&line.text);
                match (new.first_mut(), comment) {
                    (Some(first), Some(comment)) => first.extend(["  ", comment]),
                    (None, Some(comment)) => new.push(comment.to_owned()),
                    (_, None) => {}
                }
                lines.extend(new);
            }
            _ => lines.push(line.text.clone()),
        }
        if line.number == last_action {
            lines.append(&mut added);
        }
    }
    comment_out_invalid_checks(&mut lines);
    let mut changed = lines.join("\n") + "\n";
    if lockstep_scenario::format(&text) == text {
        changed = lockstep_scenario::format(&changed);
    }
    let result = load(&changed).ok()?;
    (result.journal() != journal || result.model != program.model).then_some(changed)
}

/// Comments out each expectation, goal, `show`, `event`, `label` and `callout` line that names
/// something which no longer exists, together with the lines that belong to it.
fn comment_out_invalid_checks(lines: &mut [String]) {
    let starts_with = |line: &str, words: &[&str]| {
        line.split_whitespace().next().is_some_and(|word| words.contains(&word))
    };
    for error in load(&lines.join("\n")).err().unwrap_or_default() {
        let Some([first, rest @ ..]) = lines.get_mut(error.span.line as usize - 1..) else {
            continue;
        };
        let attached: &[&str] = match first.split_whitespace().next() {
            Some("goal") => {
                &["zh", "hint", "note", "control", "option", "solved", "variation", "allow"]
            }
            Some("event" | "label" | "callout") => &["zh"],
            Some("expect" | "show") => &[],
            _ => continue,
        };
        let attached = rest.iter_mut().take_while(|line| starts_with(line, attached));
        attached.chain([first]).for_each(|line| line.insert_str(0, "# "));
    }
}
