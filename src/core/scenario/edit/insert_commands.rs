//! Writes the commands injected during a run back into the scenario source.

use crate::input::normalize;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;

use crate::compile::MARGIN_MS;
use crate::print::say_behind;
use crate::syntax::ast::{Line, LineKind, Statement};
use crate::syntax::parse::parse;
use crate::syntax::value::write_time;

/// Returns `text` with the session's injected commands inserted, in order, after the last
/// declaration or action. A command injected after an event with the same timestamp is written 1 ms
/// later, because on replay it would otherwise run before that event.
pub fn with_injected_commands(text: &str, session: &Session) -> String {
    let journal = session.journal();
    let given = session.injected().iter().filter_map(|i| Some((i, journal.get(i.index as usize)?)));
    let (mut lines, mut last_ms) = (Vec::new(), 0);
    for (injected, (at_ms, command)) in given {
        let after_same_time_event =
            session.event_at(injected.after_event).is_some_and(|ms| ms >= *at_ms);
        let at_ms = at_ms + Ms::from(after_same_time_event);
        last_ms = at_ms.max(last_ms);
        lines.push(say_behind(&journal[..injected.index as usize], at_ms, command));
    }
    match lines.is_empty() {
        true => text.to_owned(),
        false => insert_lines(text, &lines, last_ms),
    }
}

/// Inserts `lines` after the last declaration or action. A `run until` that does not extend past
/// `last_ms` is moved to [`MARGIN_MS`] after it.
fn insert_lines(text: &str, lines: &[String], last_ms: Ms) -> String {
    let parsed = parse(&normalize(text)).scenario;
    let statement = |kind: &LineKind, is_it: fn(&Statement, Ms) -> bool| match kind {
        LineKind::Statement(statement) => is_it(statement, last_ms),
        _ => false,
    };
    let does = |line: &Line| statement(&line.kind, |s, _| matches!(s, Statement::Do(..)));
    let ends = |line: &Line| {
        statement(&line.kind, |s, last_ms| matches!(s, Statement::RunUntil(ms) if *ms <= last_ms))
    };
    let place = parsed.lines.iter().rposition(does).map_or(0, |index| index + 1);
    let mut out = String::new();
    let add = |out: &mut String| {
        if !out.is_empty() && !out.ends_with('\n') {
            out.push('\n');
        }
        out.extend(lines.iter().flat_map(|line| [line.as_str(), "\n"]));
    };
    for (index, line) in parsed.lines.iter().enumerate() {
        if index == place {
            add(&mut out);
        }
        match ends(line) {
            true => out.push_str(&format!("run until {}", write_time(last_ms + MARGIN_MS))),
            false => out.push_str(&line.text),
        }
        out.push_str(line.eol.text());
    }
    if place >= parsed.lines.len() {
        add(&mut out);
    }
    out
}

#[cfg(test)]
mod tests {
    use lockstep_sim::protocol::command::Command;
    use lockstep_sim::protocol::fact::StopKind;

    use super::*;
    use crate::load;

    /// Returns `text` with a crash of c1 injected at `at_ms`.
    fn crashed(text: &str, at_ms: Ms) -> String {
        let program = load(text).unwrap_or_else(|problems| panic!("{problems:?}"));
        let mut run = Session::new(program.seed, program.model.clone(), program.journal());
        run.run_until(at_ms);
        assert_eq!(with_injected_commands(text, &run), text, "nothing was done");
        run.do_at(at_ms, Command::StopConsumer { name: "c1".into(), how: StopKind::Crash });
        with_injected_commands(text, &run)
    }

    const HEAD: &str = "topic orders FIFO 1 queue\ngroup billing reads orders orderly\nproducer p1\n\
                        consumer c1 in billing\n";

    #[test]
    fn injected_command_is_inserted_after_the_last_action() {
        let text = format!("{HEAD}at 2s p1 sends A1\n\nexpect every message stored\n");
        let updated = format!(
            "{HEAD}at 2s p1 sends A1\nat 1.337s c1 crashes\n\nexpect every message stored\n"
        );
        assert_eq!(crashed(&text, 1_337), updated);
        // A missing final line ending is added.
        let text = format!("{HEAD}at 2s p1 sends A1");
        assert_eq!(crashed(&text, 1_337), format!("{text}\nat 1.337s c1 crashes\n"));
    }

    #[test]
    fn command_after_a_simultaneous_event_is_delayed_by_one_ms() {
        let text = format!("{HEAD}at 2s p1 sends A1\n");
        assert_eq!(crashed(&text, 2_000), format!("{text}at 2.001s c1 crashes\n"));
    }

    #[test]
    fn run_end_is_extended_past_the_injected_command() {
        let text = format!("run until 3s\n{HEAD}at 2s p1 sends A1\n");
        let updated = crashed(&text, 3_000);
        assert!(
            updated.starts_with("run until 13s\n") && updated.ends_with("at 3s c1 crashes\n"),
            "{updated}"
        );
        assert!(load(&updated).is_ok());
    }
}
