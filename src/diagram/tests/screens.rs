//! The diagram and the projection that the workbench's panels read agree on the state of every message.

use lockstep_view::history::History;
use lockstep_view::stage::{project, Options, SlotState, TokenState};

use super::super::scene::Face;
use super::{Player, LESSONS};
use crate::i18n::Locale;
use crate::state::lesson::stops::stops;
use crate::ui::workbench::stage::layout::{Layout, MAX_LANES};

/// Returns the state that a chip in a queue shows.
fn state(face: Face) -> Option<SlotState> {
    Some(match face {
        Face::Slot(state) => state,
        Face::Failed => SlotState::Passed,
        Face::Token(TokenState::Ready) => SlotState::Ready,
        Face::Token(TokenState::Blocked) => SlotState::Blocked,
        Face::Token(TokenState::Retry(failures)) => SlotState::Retry(failures),
        Face::Token(TokenState::Invisible { from_ms, until_ms }) => {
            SlotState::Invisible { from_ms, until_ms }
        }
        Face::Token(_) => return None,
    })
}

#[test]
fn both_screens_give_each_message_the_same_state_at_every_step() {
    let (mut found, mut compared) = (Vec::new(), 0);
    for (id, text) in LESSONS {
        let mut player = Player::with_id(id, text);
        for stop in stops(&player.scenario.program, true) {
            let (scene, _) = player.scene(stop, Locale::En);
            let (session, mut history) = (&player.session, History::default());
            let world = session.world();
            history.update(session.facts(), 0, &|id| Some(world.clients.get(id.index())?.group()));
            for lane in scene.lanes.iter().filter(|lane| lane.strip.len > 0) {
                let options = Options {
                    group: lane.group.map_or(usize::MAX, |group| group.index()),
                    topic: Some(lane.queue.topic),
                    journal: session.journal(),
                    columns: &|lanes| Layout::columns(1_064.0, 528.0, lanes),
                    most_lanes: MAX_LANES,
                    clock_ms: stop.1,
                    opened: Some(lane.queue),
                    history: &history,
                };
                let workbench = project(world, &options);
                let place = format!("{id} {:?} {}", stop.0, lane.title);
                let Some(own) = workbench.lanes.iter().find(|own| own.queue == lane.queue) else {
                    found.push(format!("{place}: not in the workbench"));
                    continue;
                };
                if (own.stands.is_some() || !own.up) != lane.is_stalled {
                    found.push(format!("{place}: the workbench's stall is {:?}", own.stands));
                }
                if own.next as usize != lane.next {
                    found.push(format!("{place}: the workbench's offset is {}", own.next));
                }
                for slot in &own.slots {
                    let index = (slot.offset as usize).checked_sub(lane.strip.first);
                    let Some(chip) = index.and_then(|index| lane.strip.chips.get(index)) else {
                        continue;
                    };
                    compared += 1;
                    if (&chip.name, state(chip.face)) != (&slot.name, Some(slot.state)) {
                        found.push(format!("{place}: {slot:?}, but {:?}", chip.face));
                    }
                }
            }
        }
    }
    assert!(compared > 3_000, "{compared}");
    assert!(found.is_empty(), "{} differences:\n{}", found.len(), found.join("\n"));
}
