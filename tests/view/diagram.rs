//! For every lesson and report, at many times, for each consumer group: the
//! diagram view is consistent.

use std::path::Path;

use lockstep_sim::session::Session;
use lockstep_view::diagram::{DiagramView, Options, SlotState, TokenLocation, project};
use lockstep_view::history::History;

use crate::support;

/// Number of sampled times per run.
const LOOKS: i64 = 24;

/// Inconsistencies in a view.
fn faults(view: &DiagramView) -> Vec<String> {
    let mut faults = Vec::new();
    for queue in &view.queues {
        let name = &queue.name;
        if !queue.slots.windows(2).all(|pair| pair[0].offset < pair[1].offset) {
            faults.push(format!("{name}: offsets do not rise"));
        }
        let range = queue.min..queue.max;
        if !queue.slots.iter().all(|slot| range.contains(&slot.offset)) {
            faults.push(format!("{name}: a slot outside of what is stored"));
        }
        let gap = i64::from(queue.hidden > 0);
        if !queue.slots.is_empty() && queue.shown() + queue.hidden + gap != queue.max - queue.first
        {
            faults.push(format!("{name}: some offsets are neither seen nor counted"));
        }
        // A record that is marked as having a token in its slot has one.
        for slot in &queue.slots {
            let of = |place: &TokenLocation| matches!(place, TokenLocation::Slot { offset, .. } if *offset == slot.offset);
            let mut tokens = view.tokens.iter().filter(|t| t.name.msg == slot.name.msg);
            let there = tokens.any(|token| of(&token.place));
            let wanted = slot.state != SlotState::Away && !slot.state.is_over();
            if wanted && !there {
                faults.push(format!("{name}: {} has no token in its slot", slot.name.label));
            }
        }
    }
    for consumer in &view.consumers {
        if consumer.holds.iter().any(|hold| hold.messages.is_empty()) {
            faults.push(format!("{}: it holds nothing", consumer.name));
        }
    }
    faults
}

fn look(path: &Path) -> Vec<String> {
    let text = std::fs::read_to_string(path).unwrap();
    let Ok(program) = lockstep_scenario::load(&text) else {
        return vec!["it cannot be read".to_owned()];
    };
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    let mut history = History::default();
    let mut found = Vec::new();
    for step in 0..=LOOKS {
        let at_ms = program.until_ms * step / LOOKS;
        session.run_until(at_ms);
        let clients = &session.world().clients;
        let group_of = |client: lockstep_sim::base::ids::ClientId| {
            clients.get(client.index()).map(|c| c.group())
        };
        history.update(session.recorded_facts(), 1, &group_of);
        let groups = session.world().shared.names.groups.len().max(1);
        for group in 0..groups {
            let journal = session.journal();
            let options = Options {
                group,
                topic: None,
                journal,
                columns: &|_| 8,
                clock_ms: at_ms,
                most_queues: 12,
                opened: None,
                history: &history,
            };
            let view = project(session.world(), &options);
            let wrong = faults(&view);
            let place = format!("{} at {at_ms} ms, group {group}", path.display());
            found.extend(wrong.into_iter().map(|what| format!("{place}: {what}")));
        }
    }
    found
}

#[test]
fn diagram_is_consistent() {
    let mut all = support::files("www/lessons");
    all.extend(support::files("tests/data/scenarios/reports"));
    assert!(all.len() > 50, "the scenarios are missing");
    let found: Vec<String> = all.iter().flat_map(|path| look(path)).collect();
    let first: Vec<&str> = found.iter().take(20).map(String::as_str).collect();
    assert!(found.is_empty(), "{} faults, the first of them:\n{}", found.len(), first.join("\n"));
}
