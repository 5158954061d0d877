//! Phone drawing: full-width lanes with the lock in the header, and the routing and producer lists
//! below them.

use lockstep_sim::base::ids::MsgId;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::world::subject::Subject;
use lockstep_view::stage::{
    ConsumerView, HoldState, HoldView, LaneView, LockView, PortView, RowState, StageView,
    StallCause,
};

use super::consumer::{idle_text, relock, resumes};
use super::lane::{class, hatch, marker, others, rails, reset, slots, Columns};
use super::layout::{LaneStyle, Layout, Rect, ROUTING_HEAD_H, ROUTING_PITCH};
use super::producer::{self, rule_text, PORT};
use super::svg::subject_id;
use super::text_width;
use crate::i18n::stage::StageText;
use crate::state::frame::Frame;
use crate::ui::draw::{classes, lock, Draw, Timed};
use crate::ui::token::{shape, Hue, Look, TokenState};

/// Draws a lane in the phone layout.
pub fn lane(
    draw: &mut Draw,
    lane: &LaneView,
    rect: &Rect,
    style: &LaneStyle,
    (selected, marked): (bool, Option<MsgId>),
    frame: &Frame,
    text: StageText,
) {
    let columns = Columns::of(lane, style);
    let empty = lane.max == lane.min && lane.arriving == 0;
    // Header baseline; centred in an empty lane, which has only a header.
    let head = if empty { 25.0 } else { 22.0 };
    let name = text.lane(lane);
    let lag_x = 26.0 + text_width::width_at(name, 9.0);
    let outline = Rect { x: 0.0, y: 0.0, ..*rect };
    let mut inner = Draw::new();
    inner.rect("frame", "lane-frame", outline, style.radius);
    inner.text("name", "lane-name", (12.0, head), name.to_owned());
    inner.text("lag", "small", (lag_x, head), text.lag(&crate::i18n::number(lane.lag())));
    if empty {
        inner.text("empty", "small", (lag_x + 58.0, head), text.nothing_stored());
    }
    let mut owned = Draw::new();
    owner(&mut owned, lane, rect, frame, text);
    inner.group("owner", "", (0.0, head), owned);
    if !empty {
        hatch(&mut inner, lane, style, &columns);
        rails(&mut inner, lane, rect, style, &columns);
        slots(&mut inner, lane, style, &columns, false, marked);
        marker(&mut inner, lane, style, &columns);
        reset(&mut inner, lane, style, &columns);
        others(&mut inner, lane, style, &columns);
    }
    inner.rect("ring", "ring", outline.grown(3.0), style.radius + 3.0);
    let subject = Subject::Queue(lane.queue);
    draw.thing(subject_id(subject), class(lane, selected), (rect.x, rect.y), Some(subject), inner);
}

/// Draws the lock and its owner at the right end of the header, with the owner's status to the
/// left.
fn owner(draw: &mut Draw, lane: &LaneView, rect: &Rect, frame: &Frame, text: StageText) {
    let consumers = &frame.stage.consumers;
    let holder = lane.rows.first().map(|row| row.client).or_else(|| {
        let holds = |c: &&ConsumerView| holds_of(c, lane).next().is_some();
        consumers.iter().find(holds).map(|c| c.id)
    });
    let reader = holder.and_then(|id| consumers.iter().find(|c| c.id == id));
    let reader = reader.map(|consumer| consumer.name.to_string()).unwrap_or_default();
    let (name, span, gone) = match &lane.lock {
        LockView::Held { name, from_ms, until_ms, gone, .. } => {
            (name.to_string(), Some((*from_ms, *until_ms)), *gone)
        }
        LockView::Free => (text.nobody().to_owned(), None, false),
        LockView::Block { from_ms, until_ms, .. } => {
            (reader.clone(), Some((*from_ms, *until_ms)), false)
        }
        LockView::None | LockView::Open => (reader.clone(), None, false),
    };
    let right = rect.w - 14.0;
    let ring = (right - 17.0 - 7.5 * name.chars().count() as f64, -5.0);
    let status = StatusInput { consumers, reader: &reader, refused: refused(frame, lane) };
    state(draw, lane, &status, (ring.0 - 18.0, 0.0), text);
    if let LockView::Block { name: label, .. } = &lane.lock {
        draw.label("label", "gate-label", ring, &label.label, None, Some(13.0));
    }
    draw.circle("track", "ring-track", ring, 8.5);
    if let Some(span) = span {
        draw.ring("left", "ring-left", ring, 8.5, span);
    }
    if !matches!(lane.lock, LockView::Block { .. } | LockView::Open) {
        let mut glyph = Draw::new();
        lock(&mut glyph, (0.0, 0.0), span.is_none(), "lock is-small");
        draw.group("lock", "", ring, glyph);
    }
    draw.text("name", classes("phone-owner", &[(gone, "is-gone")]), (right, 0.0), name);
}

/// Returns a consumer's holds that contain messages of a lane.
fn holds_of<'a>(
    consumer: &'a ConsumerView,
    lane: &'a LaneView,
) -> impl Iterator<Item = &'a HoldView> {
    let of = |hold: &&HoldView| hold.messages.iter().any(|m| m.queue == lane.queue);
    consumer.holds.iter().filter(of)
}

/// Inputs for the status text in a lane header.
struct StatusInput<'a> {
    consumers: &'a [ConsumerView],
    /// Name of the consumer that reads the queue.
    reader: &'a str,
    /// Name of the consumer that was refused the queue's lock.
    refused: Option<&'a str>,
}

fn state(
    draw: &mut Draw,
    lane: &LaneView,
    status: &StatusInput<'_>,
    at: (f64, f64),
    text: StageText,
) {
    let StatusInput { consumers, reader, refused } = *status;
    match &lane.stands {
        _ if lane.max > lane.min && matches!(&lane.rows[..], [row] if row.cut) => {
            return draw.text("cut", "phone-note", at, text.cut_off())
        }
        Some(StallCause::Suspended { until_ms, .. } | StallCause::BackOff { until_ms, .. }) => {
            return draw.timed("again", "phone-note", at, resumes(*until_ms, text));
        }
        Some(StallCause::Unacknowledged { until_ms, .. }) => {
            let before = text.invisible_before().into();
            let left = Timed { before, until_ms: *until_ms, ..Timed::default() };
            return draw.timed("invisible", "phone-note", at, left);
        }
        _ => {}
    }
    for hold in consumers.iter().flat_map(|consumer| holds_of(consumer, lane)) {
        let (Some(first), HoldState::Handling { until_ms, .. }) =
            (hold.messages.first(), hold.state)
        else {
            continue;
        };
        let before = text.handled_by(&first.name.label, reader).into();
        let left = Timed { before, until_ms, ..Timed::default() };
        return draw.timed("handled", "phone-note", at, left);
    }
    match lane.rows.first().map(|row| &row.state) {
        Some(RowState::Handling { names, until_ms, .. }) => {
            let label = names.first().map(|name| name.label.to_string()).unwrap_or_default();
            let before = text.handled_by(&label, reader).into();
            draw.timed(
                "handled",
                "phone-note",
                at,
                Timed { before, until_ms: *until_ms, ..Timed::default() },
            );
        }
        Some(RowState::Relock { at_ms }) => {
            draw.timed("relock", "phone-note", at, relock(*at_ms, text))
        }
        Some(RowState::Idle(idle)) if lane.lag() > 0 => {
            draw.text("idle", "phone-note", at, idle_text(*idle, false, text));
        }
        _ => lease(draw, lane, refused, at, text),
    }
}

/// Draws the remaining lease, after the name of the consumer that was refused the lock.
fn lease(draw: &mut Draw, lane: &LaneView, refused: Option<&str>, at: (f64, f64), text: StageText) {
    // The header of an empty lane has no room.
    let (LockView::Held { until_ms, .. }, true) = (&lane.lock, lane.max > lane.min) else { return };
    let before = match refused.map(|name| text_width::cut(name, 42.0, 7.0)) {
        Some(name) => text.joined(&text.lock_refused(&name), text.lease_before()).into(),
        None => text.lease_before().into(),
    };
    let left = Timed { before, until_ms: *until_ms, seconds: true, ..Timed::default() };
    draw.timed("lease", "phone-note", at, left);
}

/// Number of recent facts that are searched for a refused lock request.
const REFUSAL_SEARCH_LIMIT: usize = 4_096;

/// Returns the name of the live consumer that was last refused the lock of a terminated owner.
fn refused<'a>(frame: &'a Frame, lane: &LaneView) -> Option<&'a str> {
    let LockView::Held { owner: holder, gone: true, from_ms, .. } = lane.lock else { return None };
    let run = frame.core.read();
    let (facts, event) = (run.session.facts(), run.shown_world().event());
    let shown = &facts[..facts.partition_point(|record| record.event <= event)];
    let recent = shown.iter().rev().take(REFUSAL_SEARCH_LIMIT);
    recent.take_while(|record| record.at_ms >= from_ms).find_map(|record| match record.fact {
        Fact::LockRefused { client, queue, owner, .. }
            if (queue, owner) == (lane.queue, holder) =>
        {
            frame.stage.consumers.iter().find(|c| c.id == client).map(|c| &*c.name)
        }
        _ => None,
    })
}

/// Draws each message group's queue and selection rule, in two columns.
pub fn routing(draw: &mut Draw, view: &StageView, layout: &Layout, text: StageText) {
    let Some(rect) = layout.routing else { return };
    let note = ("heading-note", text.short_rule(view));
    draw.text_with_note("routing", "heading", (rect.x, rect.y + 14.0), text.routing(), note);
    let width = rect.w / 2.0;
    for (index, port) in view.ports.iter().enumerate() {
        let mut inner = Draw::new();
        let key = producer::whole_key(port, producer::is_twice(view, port), text);
        route(&mut inner, port, (key, width - 8.0), text);
        let subject = port.group.map(Subject::MessageGroup);
        draw.thing(
            format!("port-{}{index}", port.letter),
            "port",
            cell(&rect, index),
            subject,
            inner,
        );
    }
}

/// Draws each producer with its sent and failed counts, in two columns.
pub fn senders(draw: &mut Draw, view: &StageView, layout: &Layout, text: StageText) {
    let Some(rect) = layout.senders else { return };
    draw.text("heading", "heading", (rect.x, rect.y + 14.0), text.producers());
    for (index, producer) in view.producers.iter().enumerate() {
        let mut counts = text.sent(&crate::i18n::number(producer.sent.into()));
        if producer.failed > 0 {
            counts =
                text.joined(&counts, &text.failed(&crate::i18n::number(producer.failed.into())));
        }
        let mut inner = Draw::new();
        inner.text(
            "name",
            "port-key",
            (0.0, 11.0),
            text_width::cut(&producer.name, rect.w / 2.0 - 8.0, 7.6),
        );
        let class = classes("tick-left", &[(producer.failed > 0, "refused")]);
        inner.text("counts", class, (0.0, 25.0), counts);
        let subject = Some(Subject::Producer(producer.id));
        draw.thing(index, "producer", cell(&rect, index), subject, inner);
    }
}

/// Returns the top-left corner of an entry in a two-column list.
fn cell(list: &Rect, index: usize) -> (f64, f64) {
    let (column, row) = ((index % 2) as f64, (index / 2) as f64);
    (list.x + list.w / 2.0 * column, list.y + ROUTING_HEAD_H + ROUTING_PITCH * row)
}

/// Draws a message group with its key and selection rule.
fn route(draw: &mut Draw, port: &PortView, (key, width): (String, f64), text: StageText) {
    let (letter, hue) = (port.letter.clone().into(), Hue(port.hue));
    let look = Look { label: letter, hue, state: TokenState::Ready, size: PORT, again: false };
    shape(draw, &look);
    let left = PORT.0 + 8.0;
    draw.text("key", "port-key", (left, 11.0), text_width::cut(&key, width - left, 7.6));
    draw.text("rule", "tick-left", (left, 25.0), rule_text(port.rule, port, text));
}
