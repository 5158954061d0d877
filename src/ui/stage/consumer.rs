//! Classic consumers: one card per range of adjacent lanes, with a status row beside each lane.

use lockstep_sim::world::subject::Subject;
use lockstep_view::stage::{
    ConsumerKind, ConsumerState, ConsumerView, Idle, LaneView, RowState, RowView, StageView,
};

use super::layout::{Density, Layout, Rect, WAITING_PITCH};
use super::route::IN_ROW;
use super::svg::Path;
use super::text_width;
use crate::i18n::stage::StageText;
use crate::ui::draw::{classes, Draw, Timed};

/// Returns the rectangle of a consumer's row. Consumers that hold the same queue at once share the
/// lane's height.
pub fn row_rect(
    layout: &Layout,
    view: &StageView,
    lane: usize,
    client: lockstep_sim::base::ids::ClientId,
) -> Option<Rect> {
    if layout.cards.w == 0.0 {
        return None;
    }
    let rect = layout.lanes.get(lane)?;
    let rows = &view.lanes.get(lane)?.rows;
    let nth = rows.iter().position(|row| row.client == client)? as f64;
    let (x, w) = (layout.cards.x + 10.0, layout.cards.w - 20.0);
    if rows.len() > 1 {
        let h = ((rect.h - 4.0) / rows.len() as f64).min(40.0) - 2.0;
        return Some(Rect { x, y: rect.y + 3.0 + (h + 2.0) * nth, w, h });
    }
    Some(match layout.density {
        Density::Full => Rect { x, y: rect.y + layout.style.read_y - 20.0, w, h: 40.0 },
        _ => Rect { x, y: rect.y + 6.0, w, h: 32.0 },
    })
}

/// Draws the cards of all classic consumers, with their rows.
pub fn cards(draw: &mut Draw, view: &StageView, layout: &Layout, text: StageText) {
    let mut waiting = 0;
    for consumer in view.consumers.iter().filter(|c| c.kind == ConsumerKind::Classic) {
        let key = format!("c{}", consumer.id.0);
        let subject = Some(Subject::Client(consumer.id));
        let mut inner = Draw::new();
        if !consumer.lanes.is_empty() {
            card(&mut inner, consumer, view, layout, text);
            draw.thing(key, class("card", consumer), (0.0, 0.0), subject, inner);
        } else if consumer.state != ConsumerState::Gone {
            let at = (layout.cards.x, free_y(view, layout, waiting));
            waiting += 1;
            waiting_card(&mut inner, consumer, layout, text);
            draw.thing(key, class("card is-waiting", consumer), at, subject, inner);
        }
    }
}

fn class(base: &'static str, consumer: &ConsumerView) -> std::borrow::Cow<'static, str> {
    let (hangs, gone) =
        (consumer.state == ConsumerState::Hanging, consumer.state == ConsumerState::Gone);
    classes(base, &[(hangs, "is-hanging"), (gone, "is-gone")])
}

fn card(
    draw: &mut Draw,
    consumer: &ConsumerView,
    view: &StageView,
    layout: &Layout,
    text: StageText,
) {
    let mut runs: Vec<(usize, usize)> = Vec::new();
    for &lane in &consumer.lanes {
        match runs.last_mut() {
            Some((_, last)) if *last + 1 == lane => *last = lane,
            _ => runs.push((lane, lane)),
        }
    }
    for &(first, last) in runs.iter().filter(|_| !layout.narrow) {
        let (Some(top), Some(end)) = (layout.lanes.get(first), layout.lanes.get(last)) else {
            continue;
        };
        // On a shared lane, the card covers only its own row.
        let own = |lane: usize| {
            let shared = view.lanes.get(lane).is_some_and(|lane| lane.rows.len() > 1);
            shared.then(|| row_rect(layout, view, lane, consumer.id)).flatten()
        };
        let y = own(first).map_or(top.y, |row| row.y - 1.0);
        let bottom = own(last).map_or(end.bottom(), |row| row.bottom() + 1.0);
        let rect = Rect { x: layout.cards.x, y, w: layout.cards.w, h: bottom - y };
        let mut run = Draw::new();
        run.rect("frame", "card-frame", rect, 10.0);
        // On a shared first lane, the rows replace the card header and each shows its consumer's
        // name.
        let shared = view.lanes.get(first).is_some_and(|lane| lane.rows.len() > 1);
        if layout.density == Density::Full && !shared {
            head(&mut run, consumer, &rect, view, text);
        }
        draw.group(format!("run{first}"), "", (0.0, 0.0), run);
    }
    for &index in &consumer.lanes {
        let Some(lane) = view.lanes.get(index) else { continue };
        let Some(row) = lane.rows.iter().find(|row| row.client == consumer.id) else { continue };
        let Some(rect) = row_rect(layout, view, index, consumer.id) else { continue };
        let first = runs.iter().any(|(first, _)| *first == index);
        let mut inner = Draw::new();
        let words = Detail::of(layout, lane);
        captions(&mut inner, consumer, lane, row, &rect, (words, first), text);
        let owner = (words == Detail::Compact && (first || lane.rows.len() > 1))
            .then(|| text_width::width(&consumer.name) + 8.0);
        let room = rect.w - 21.0 - owner.unwrap_or(0.0);
        row_state(&mut inner, lane, row, &rect, (words, room), text);
        let of = Subject::Queue(lane.queue);
        draw.part(format!("row{index}"), row_class(row), (rect.x, rect.y), of, inner);
    }
}

fn row_class(row: &RowView) -> &'static str {
    match row.state {
        RowState::Idle(_) | RowState::Relock { .. } => "row is-idle",
        _ => "row",
    }
}

fn head(draw: &mut Draw, consumer: &ConsumerView, rect: &Rect, view: &StageView, text: StageText) {
    draw.text("name", "card-name", (rect.x + 12.0, rect.y + 21.0), consumer.name.to_string());
    let at = (rect.right() - 10.0, rect.y + 21.0);
    let timed = |before: &'static str, until_ms| Timed {
        before: before.into(),
        until_ms,
        ..Timed::default()
    };
    // The local lock expiry could reveal the answer to an open question.
    match (consumer.state, consumer.trusts_ms.filter(|_| !view.withheld), consumer.renews_ms) {
        (ConsumerState::Hanging, ..) => draw.text("hangs", "card-note", at, text.hanging()),
        (ConsumerState::Gone, ..) => draw.text("gone", "card-note", at, text.gone()),
        (_, Some(until_ms), _) if until_ms < view.now_ms => {
            draw.text("expired", "card-note is-urgent", at, text.trusts_no_more());
        }
        (_, Some(until_ms), _) => {
            draw.timed("trusts", "card-note is-urgent", at, timed(text.trusts(), until_ms))
        }
        _ if consumer.cut => draw.text("cut", "card-note is-urgent", at, text.cut_off()),
        (_, _, Some(until_ms)) => {
            draw.timed("renews", "card-note", at, timed(text.renews(), until_ms))
        }
        _ => {}
    }
}

/// Returns the y coordinate of the nth consumer without a queue: beside an unassigned lane, or
/// below the lanes.
fn free_y(view: &StageView, layout: &Layout, nth: usize) -> f64 {
    let free = view.lanes.iter().zip(&layout.lanes).filter(|(lane, _)| lane.rows.is_empty());
    let free: Vec<f64> = free.map(|(_, rect)| rect.y + (rect.h - 32.0) / 2.0).collect();
    let below = || {
        let behind = nth.saturating_sub(free.len()) as f64;
        layout.cards.bottom() + 8.0 + WAITING_PITCH * behind
    };
    free.get(nth).copied().unwrap_or_else(below)
}

fn waiting_card(draw: &mut Draw, consumer: &ConsumerView, layout: &Layout, text: StageText) {
    let hangs = consumer.state == ConsumerState::Hanging;
    let rect = Rect { x: 0.0, y: 0.0, w: layout.cards.w, h: 32.0 };
    draw.rect("frame", "card-frame", rect, 10.0);
    draw.text("name", "card-name", (12.0, 21.0), consumer.name.to_string());
    let notes = match hangs {
        true => [text.hanging(), text.hanging()],
        false if consumer.cut => [text.cut_off(), text.cut_off()],
        false => [text.no_queue(), text.no_queue_brief()],
    };
    // The name uses a larger font than the notes.
    let room = rect.w - 30.0 - 1.3 * text_width::width(&consumer.name);
    let note = text_width::fitting(&notes, room).unwrap_or_default();
    draw.text("note", "card-note", (rect.w - 10.0, 21.0), note);
}

/// Level of detail of a row's text.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Detail {
    /// Two lines.
    Full,
    /// One line, plus the consumer's name in the first row of a card.
    Compact,
    /// A short line under the consumer's name.
    Narrow,
}

impl Detail {
    fn of(layout: &Layout, lane: &LaneView) -> Self {
        match layout.density {
            Density::Full if layout.narrow => Self::Narrow,
            Density::Full if lane.rows.len() == 1 => Self::Full,
            _ => Self::Compact,
        }
    }
}

/// Draws a row's frame, captions and network partition mark.
fn captions(
    draw: &mut Draw,
    consumer: &ConsumerView,
    lane: &LaneView,
    row: &RowView,
    rect: &Rect,
    (words, first): (Detail, bool),
    text: StageText,
) {
    draw.rect("frame", "row-frame", Rect { x: 0.0, y: 0.0, ..*rect }, 8.0);
    if row.cut && words != Detail::Narrow {
        // Two slashes across the connecting line.
        let (x, y) = (-24.0, rect.h / 2.0 + 7.0);
        draw.path(
            "cut",
            "cut-mark",
            Path::at(x, y).l(5.0, -14.0).m(x + 5.0, y).l(5.0, -14.0).done(),
        );
    } else if row.cut {
        draw.text("cut", "card-note is-urgent", (rect.w - 2.0, -10.0), text.cut_off());
    }
    let name = || consumer.name.to_string();
    match words {
        Detail::Full if !first => {
            let cached = text.cached(text.lane(lane), &crate::i18n::number(i64::from(row.cached)));
            draw.text("cached", "row-caption", (2.0, -10.0), cached);
        }
        Detail::Narrow => draw.text("name", "row-name", (2.0, -10.0), name()),
        Detail::Compact if first || lane.rows.len() > 1 => {
            draw.text("name", "row-owner", (rect.w - 9.0, rect.h / 2.0 + 4.5), name());
        }
        _ => {}
    }
}

/// Width of a bare countdown plus the consumer's name, in px.
const ROOM_FOR_TIME: f64 = 56.0;

/// Minimum width of a compact row that fits a label beside its countdown, in px.
const ROOM_FOR_NAME: f64 = 150.0;

fn row_state(
    draw: &mut Draw,
    lane: &LaneView,
    row: &RowView,
    rect: &Rect,
    (words, room): (Detail, f64),
    text: StageText,
) {
    let middle = rect.h / 2.0 + 4.0;
    match &row.state {
        RowState::Handling { names, until_ms, .. } => {
            let shown = names.len().clamp(1, IN_ROW);
            let x = 54.0 + 40.0 * (shown as f64 - 1.0);
            let left = match (names.len().saturating_sub(IN_ROW), words) {
                // Show only the time and the number of further messages.
                (more @ 1.., Detail::Full) => Timed {
                    until_ms: *until_ms,
                    after: format!(" · +{more}").into(),
                    ..Timed::default()
                },
                _ => {
                    let alone = shown == 1 && words == Detail::Full;
                    let of = alone.then(|| format!(" · {}", text.lane(lane)));
                    let after = text.left_after().to_owned() + &of.unwrap_or_default();
                    Timed {
                        before: text.left_before().into(),
                        until_ms: *until_ms,
                        after: after.into(),
                        ..Timed::default()
                    }
                }
            };
            match words {
                Detail::Full => {
                    draw.text("word", "row-word", (x, 17.0), text.handling());
                    draw.timed("left", "row-note", (x, 32.0), left);
                }
                // The consumer's name takes the rest of the row, so show at most the bare time.
                Detail::Compact if rect.w < ROOM_FOR_NAME => {
                    if x + ROOM_FOR_TIME <= rect.w {
                        let bare = Timed { until_ms: *until_ms, ..Timed::default() };
                        draw.timed("left", "row-note", (x, middle), bare);
                    }
                }
                Detail::Compact | Detail::Narrow => {
                    draw.timed("left", "row-note", (x, middle), left)
                }
            }
        }
        RowState::Suspended { from_ms, until_ms, .. } => {
            let ring = (26.0, rect.h / 2.0);
            draw.circle("track", "ring-track", ring, 11.0);
            draw.ring("ring", "ring-left", ring, 11.0, (*from_ms, *until_ms));
            let mut bars = Draw::new();
            bars.path("bars", "ring-bars", "M-2.5 -4v8M2.5 -4v8");
            draw.group("bars", "", ring, bars);
            let again = resumes(*until_ms, text);
            match words {
                Detail::Full => {
                    draw.text("word", "row-word", (54.0, 17.0), text.suspended());
                    draw.timed("again", "row-note", (54.0, 32.0), again);
                }
                Detail::Compact if rect.w < ROOM_FOR_NAME => {
                    draw.timed("again", "row-note", (46.0, middle), short_countdown(again, text));
                }
                Detail::Compact => draw.timed("again", "row-note", (46.0, middle), again),
                Detail::Narrow => {
                    draw.text("word", "row-word", (46.0, 17.0), text.resumes());
                    draw.timed("again", "row-note", (46.0, 32.0), short_countdown(again, text));
                }
            }
        }
        RowState::Relock { at_ms } => {
            let whole = relock(*at_ms, text);
            let words = format!("{}00.0 s{}", whole.before, whole.after);
            let timed = match text_width::width(&words) <= room {
                true => whole,
                false => short_countdown(whole, text),
            };
            draw.timed("relock", "row-idle", (12.0, middle), timed);
        }
        RowState::Idle(idle) => {
            let ways = [idle_text(*idle, words == Detail::Full, text), idle_brief(*idle, text)];
            let label = text_width::fitting(&ways, room).unwrap_or_default();
            draw.text("idle", "row-idle", (12.0, middle), label);
        }
    }
}

/// Shortens a countdown to "in …", without its label.
fn short_countdown(again: Timed, text: StageText) -> Timed {
    Timed { before: text.in_before().into(), after: text.in_after().into(), ..again }
}

/// Returns the countdown to the end of a suspension. It does not name the next message, which
/// could reveal the answer to a question.
pub fn resumes(until_ms: i64, text: StageText) -> Timed {
    Timed {
        before: text.resumes_before().into(),
        until_ms,
        after: text.resumes_after().into(),
        ..Timed::default()
    }
}

/// Returns the countdown to the next lock request.
pub fn relock(until_ms: i64, text: StageText) -> Timed {
    Timed {
        before: text.relock_before().into(),
        until_ms,
        after: text.relock_after().into(),
        ..Timed::default()
    }
}

/// Returns the shortest form of [`idle_text`], for rows that also show a name.
fn idle_brief(idle: Idle, text: StageText) -> &'static str {
    match idle {
        Idle::NothingToPull => text.idle_short(),
        Idle::NotPulledYet => text.not_pulled_brief(),
        Idle::NotCommitted => text.not_committed_brief(),
        Idle::NoLock => text.waits_lock_brief(),
        Idle::NoThread => text.no_thread_brief(),
        Idle::Leaving => text.leaving_brief(),
        Idle::Paused => text.paused(),
        Idle::Still => text.still(),
    }
}

/// Returns the reason a row is idle, shortened unless `full` is set.
pub fn idle_text(idle: Idle, full: bool, text: StageText) -> &'static str {
    match idle {
        Idle::NothingToPull if full => text.idle(),
        Idle::NothingToPull => text.idle_short(),
        Idle::NotPulledYet => text.not_pulled(),
        Idle::NotCommitted if full => text.not_committed(),
        Idle::NotCommitted => text.not_committed_short(),
        Idle::NoLock => text.waits_lock(),
        Idle::NoThread => text.no_thread(),
        Idle::Leaving => text.leaving(),
        Idle::Paused => text.paused(),
        Idle::Still => text.still(),
    }
}
