//! Selection of the most relevant queue. When not all queues fit, the diagram and timeline scroll to
//! it whenever it may have changed; in between, the user's scroll position is kept.

use std::rc::Rc;

use lockstep_scenario::Lang;
use lockstep_sim::base::ids::{MessageQueue, MsgId};
use lockstep_sim::monitor::invariants::ViolationKind;
use lockstep_sim::world::subject::Subject;
use lockstep_view::diagram::{QueueView, TokenLocation, TokenView};
use web_sys::Element;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::lesson::focus::subjects;
use crate::web::widgets::labels;

/// Inputs that determine the relevant queue: the run, lesson step, open question, violations,
/// selection and diagram size.
type Cause = (
    (usize, u32, Option<usize>, Option<usize>, usize),
    (Option<Subject>, (u32, u32), Option<usize>, Option<MessageQueue>, bool),
);

/// Calls `show` with the most relevant queue whenever its inputs change.
#[hook]
pub fn use_concern(frame: &Rc<Frame>, show: impl FnOnce(MessageQueue) + 'static) {
    let group = frame.diagram.group.as_ref().map(|group| group.index);
    let cause: Cause = (
        (
            Rc::as_ptr(&frame.scenario) as usize,
            frame.generation,
            frame.step,
            frame.asked,
            frame.violations.len(),
        ),
        (frame.selection, frame.size, group, filled(frame), is_awaited(frame)),
    );
    let frame = Rc::clone(frame);
    use_effect_with(cause, move |_| {
        if let Some(queue) = queue(&frame) {
            show(queue);
        }
    });
}

/// Whether the step declares a message that is in no queue yet, for example while it travels.
fn is_awaited(frame: &Frame) -> bool {
    let focus = frame.scenario.focus(frame.step, frame.asked);
    focus.and_then(|focus| focus.message.as_ref()).is_some_and(|label| {
        let label = label.value.to_string();
        let mut slots = frame.diagram.queues.iter().flat_map(|queue| &queue.slots);
        !slots.any(|slot| *slot.name.label == *label)
    })
}

/// Scrolls `host` so that the range from `top` to `bottom`, in px, is visible with a margin `above`
/// it. Does nothing if it is already visible.
pub(crate) fn bring(host: &Element, (top, bottom): (f64, f64), above: f64) {
    let (from, height) = (f64::from(host.scroll_top()), f64::from(host.client_height()));
    if top < from || bottom > from + height {
        host.set_scroll_top((top - above).max(0.0) as i32);
    }
}

/// Returns the queue of the selection, or else of the current violation, the open question or the
/// lesson step, in that order. A declared subject takes precedence over the English text.
fn queue(frame: &Frame) -> Option<MessageQueue> {
    let of_text = |text: &str| of_subject(frame, labels::subject(frame, text)?);
    let declared = |step, ask| {
        let (focus, core) = (frame.scenario.focus(step, ask)?, frame.core.read());
        let mut subjects = subjects(focus, core.session.world());
        subjects.find_map(|subject| of_subject(frame, subject))
    };
    let program = &frame.scenario.program;
    let ask = || program.asks.get(frame.asked?);
    let step = || program.steps.get(frame.step?);
    frame
        .selection
        .and_then(|subject| of_subject(frame, subject))
        .or_else(|| match frame.violation_now()?.broken {
            ViolationKind::Order { later, .. } => of_message(frame, later),
            ViolationKind::TwoOwners { queue, .. } => Some(queue),
        })
        .or_else(|| declared(None, frame.asked))
        .or_else(|| of_text(ask()?.question.get(Lang::En)))
        .or_else(|| declared(frame.step, None))
        .or_else(|| of_text(step()?.heading(Lang::En)))
        .or_else(|| of_text(step()?.rest(Lang::En)))
        .or_else(|| filled(frame))
}

/// Returns the first non-empty queue, for scenarios without lesson steps.
fn filled(frame: &Frame) -> Option<MessageQueue> {
    let mut queues =
        frame.diagram.queues.iter().filter(|_| frame.scenario.program.steps.is_empty());
    queues.find(|queue| queue.max > queue.min).map(|queue| queue.queue)
}

fn of_subject(frame: &Frame, subject: Subject) -> Option<MessageQueue> {
    let queues = &frame.diagram.queues;
    match subject {
        Subject::Queue(queue) | Subject::Lock(queue) => Some(queue),
        Subject::Message(msg) => of_message(frame, msg),
        Subject::Client(client) => {
            let its =
                |queue_row: &&QueueView| queue_row.rows.iter().any(|row| row.client == client);
            // Ambiguous if the client has several queues.
            let mut its = queues.iter().filter(its);
            its.next().filter(|_| its.next().is_none()).map(|queue_row| queue_row.queue)
        }
        _ => None,
    }
}

/// Returns the queue that stores a message or that it was delivered from.
fn of_message(frame: &Frame, msg: MsgId) -> Option<MessageQueue> {
    let diagram = &frame.diagram;
    let lies = |queue: &&QueueView| queue.slots.iter().any(|slot| slot.name.msg == msg);
    let taken = |token: &TokenView| match token.place {
        TokenLocation::Slot { queue, .. } | TokenLocation::Row { queue, .. }
            if token.name.msg == msg =>
        {
            diagram.queues.get(queue)
        }
        _ => None,
    };
    let queue = diagram.tokens.iter().find_map(taken).or_else(|| diagram.queues.iter().find(lies));
    queue.map(|queue| queue.queue)
}
