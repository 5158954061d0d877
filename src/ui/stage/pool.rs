//! Thread pools: work that is still running at a consumer after its message was acknowledged.

use lockstep_sim::base::ids::GroupId;
use lockstep_sim::world::subject::Subject;
use lockstep_view::pool::{pools, Pool, Task};

use super::layout::{Layout, Rect};
use super::svg::Path;
use super::text_width;
use crate::i18n::stage::StageText;
use crate::state::frame::Frame;
use crate::ui::draw::{classes, Draw, Timed};
use crate::ui::token::{shape, size, Hue, Look, TokenState};

/// Height of a pool's heading and note.
const HEAD_H: f64 = 42.0;
/// Row spacing.
const PITCH: f64 = 30.0;
/// Spacing between pools.
const GAP: f64 = 8.0;
/// Maximum number of tasks drawn per pool.
const MAX_TASKS: usize = 4;
/// Left edge of a task's text and progress bar.
const TEXT_X: f64 = 36.0;

/// Returns the pools of the shown consumer group.
fn shown(frame: &Frame) -> Vec<Pool> {
    let Some(group) = frame.stage.group.as_ref() else { return Vec::new() };
    let run = frame.core.read();
    pools(run.session.facts(), run.shown_world(), GroupId(group.index as u16), frame.now_ms)
}

/// Returns the height of a pool and the gap above it.
fn height(pool: &Pool) -> f64 {
    GAP + HEAD_H + PITCH * pool.tasks.len().min(MAX_TASKS) as f64 + 2.0
}

/// Makes room for the frame's pools in its layout.
pub fn with_room(layout: Layout, frame: &Frame) -> Layout {
    layout.with_inset(shown(frame).iter().map(height).sum())
}

/// Draws the pools in the room that [`with_room`] has made.
pub fn draw(draw: &mut Draw, frame: &Frame, layout: &Layout, text: StageText) {
    let Some(Rect { x, mut y, w, .. }) = layout.inset() else { return };
    for pool in shown(frame) {
        let mut inner = Draw::new();
        inner.rect("frame", "card-frame", Rect { x: 0.0, y: 0.0, w, h: height(&pool) - GAP }, 10.0);
        let room = w - 28.0 - text_width::width_at(text.thread_pool(), 6.6);
        let name = ("heading-note", text_width::cut(&pool.name, room, 7.0));
        inner.text_with_note("name", "heading", (10.0, 19.0), text.thread_pool(), name);
        let note = match pool.tasks.len().saturating_sub(MAX_TASKS) {
            0 => text.already_acked().to_owned(),
            more => text.joined(text.already_acked(), &format!("+{more}")),
        };
        inner.text("note", "row-note", (10.0, 34.0), note);
        for (index, task) in pool.tasks.iter().take(MAX_TASKS).enumerate() {
            let class = classes("pool-task", &[(task.stopped_ms.is_none(), "is-running")]);
            let (at, subject) =
                ((10.0, HEAD_H + PITCH * index as f64), Subject::Message(task.name.msg));
            inner.thing(index, class, at, Some(subject), row(task, w - 20.0, text));
        }
        let subject = Some(Subject::Client(pool.client));
        draw.thing(format!("c{}", pool.client.0), "pool", (x, y + GAP), subject, inner);
        y += height(&pool);
    }
}

/// Draws a task: its token, its status and a progress bar.
fn row(task: &Task, width: f64, text: StageText) -> Draw {
    let mut draw = Draw::new();
    let span = (task.from_ms, task.until_ms);
    let state = match task.stopped_ms {
        Some(_) => TokenState::Acknowledged,
        None => TokenState::InFlight(Some(span)),
    };
    let (label, hue) = (task.name.label.clone().into(), Hue(task.name.hue));
    shape(&mut draw, &Look { label, hue, state, size: size::SMALL, again: false });
    let bar = |share: f64| Path::at(TEXT_X, 20.0).dh((width - TEXT_X) * share).done();
    draw.path("track", "bar-track", bar(1.0));
    let (at, is_wide) = ((TEXT_X, 12.0), width >= 150.0);
    if let Some(stopped_ms) = task.stopped_ms {
        let share = (stopped_ms - span.0) as f64 / (span.1 - span.0) as f64;
        draw.path("reached", "bar-left", bar(share));
        let status = match is_wide {
            true => text.stopped_at((share * 100.0) as u32),
            false => text.stopped().to_owned(),
        };
        draw.text("stopped", "row-word", at, status);
    } else {
        draw.band("progress", "bar-left", bar(1.0), 3.0, (Some(span), false));
        let before = if is_wide { text.running_before() } else { "" };
        let left = Timed { before: before.into(), until_ms: span.1, ..Timed::default() };
        draw.timed("left", "row-word", at, left);
    }
    draw
}
