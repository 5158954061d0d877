//! Arrow-key navigation on the diagram: up and down between queues, left and right between the
//! records of a queue.

use lockstep_sim::world::subject::Subject;
use lockstep_view::diagram::{DiagramView, QueueView};

/// An arrow key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Arrow {
    /// To the queue above.
    Up,
    /// To the queue below.
    Down,
    /// To the previous record.
    Left,
    /// To the next record.
    Right,
}

impl Arrow {
    /// Parses a `KeyboardEvent.key` value.
    pub(crate) fn of_key(key: &str) -> Option<Self> {
        Some(match key {
            "ArrowUp" => Self::Up,
            "ArrowDown" => Self::Down,
            "ArrowLeft" => Self::Left,
            "ArrowRight" => Self::Right,
            _ => return None,
        })
    }
}

/// Returns the selection after an arrow key. Without a selection in a queue, returns the first
/// queue.
pub(crate) fn moved(
    view: &DiagramView,
    selection: Option<Subject>,
    arrow: Arrow,
) -> Option<Subject> {
    let queues = &view.queues;
    let queue = |row: Option<&QueueView>| row.map(|row| Subject::Queue(row.queue));
    let Some((row, slot)) = place(view, selection) else { return queue(queues.first()) };
    match arrow {
        Arrow::Up => queue(queues.get(row.checked_sub(1)?)),
        Arrow::Down => queue(queues.get(row + 1)),
        Arrow::Left if slot == Some(0) => queue(queues.get(row)),
        Arrow::Left | Arrow::Right => {
            let slots = &queues.get(row)?.slots;
            let next = match (slot, arrow) {
                (Some(slot), Arrow::Left) => slot.checked_sub(1)?,
                (Some(slot), _) => slot + 1,
                // From the queue itself, go to the first unconsumed record.
                (None, _) => slots.iter().position(|s| s.offset >= queues[row].next).unwrap_or(0),
            };
            slots.get(next).map(|slot| Subject::Message(slot.name.msg))
        }
    }
}

/// Returns the queue index of a selection and, for a message, its slot index.
fn place(view: &DiagramView, selection: Option<Subject>) -> Option<(usize, Option<usize>)> {
    view.queues.iter().enumerate().find_map(|(i, row)| match selection? {
        Subject::Queue(queue) | Subject::Lock(queue) => (row.queue == queue).then_some((i, None)),
        Subject::Message(msg) => {
            let slot = row.slots.iter().position(|slot| slot.name.msg == msg)?;
            Some((i, Some(slot)))
        }
        _ => None,
    })
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use lockstep_sim::session::Session;
    use lockstep_view::diagram::{Options, project};
    use lockstep_view::history::History;

    use super::*;

    fn view() -> DiagramView {
        let text = "\
topic orders FIFO 2 queues
group billing reads orders orderly, handles in 10s
producer p1 selects by hash
consumer c1 in billing
at 3s p1 sends A1 A2 B1
run until 9s
";
        let program = lockstep_scenario::load(text).expect("the text is right");
        let mut session = Session::new(program.seed, program.model.clone(), program.journal());
        session.run_until(4_000);
        let history = History::default();
        let journal = session.journal();
        let options = Options {
            group: 0,
            topic: None,
            journal,
            columns: &|_| 10,
            clock_ms: session.world().now_ms(),
            most_queues: usize::MAX,
            opened: None,
            history: &history,
        };
        project(session.world(), &options)
    }

    #[test]
    fn arrows_walk_through_queues_and_records_and_back() {
        let view = view();
        let q = |i: usize| Some(Subject::Queue(view.queues[i].queue));
        let full = view
            .queues
            .iter()
            .position(|queue| queue.slots.len() > 1)
            .expect("A1 and A2 are in one queue");
        assert_eq!(moved(&view, None, Arrow::Down), q(0));
        assert_eq!(moved(&view, q(0), Arrow::Down), q(1));
        assert_eq!(moved(&view, q(1), Arrow::Down), None);
        assert_eq!(moved(&view, q(1), Arrow::Up), q(0));
        let first = moved(&view, q(full), Arrow::Right);
        assert!(matches!(first, Some(Subject::Message(_))));
        let second = moved(&view, first, Arrow::Right);
        assert_ne!(first, second);
        assert_eq!(moved(&view, second, Arrow::Left), first);
        assert_eq!(moved(&view, first, Arrow::Left), q(full));
    }
}
