//! The consumer's side of a queue: the cache, the locks, the listener and the local offset.

use lockstep_sim::base::ids::ClientId;

use super::queue::{Bands, Lines};
use super::sequence;
use crate::base::message::MessageState;
use crate::diagram::geometry::Rect;
use crate::diagram::layout::{
    Align, Anchor, Area as _, Context, Glyph, Picture, Shape, Style, wire,
};
use crate::diagram::scene::inside::Cache;
use crate::diagram::scene::{Link, QueueRow, Tone, Words};
use crate::diagram::svg::Path;
use crate::run::system::Gate;

/// The parts of a card that the listener and the gate before it take.
const LISTENER_FRACTION: f64 = 0.27;
const PARALLEL_FRACTION: f64 = 0.38;
const GATE_FRACTION: f64 = 0.3;
const NARROW_GATE_FRACTION: f64 = 0.21;
const WIRE_FRACTION: f64 = 0.06;
/// A narrower card has a narrow gate, without its class name.
const WIDE_CARD_EM: f64 = 33.0;
/// The greatest part of the footer that its timer takes.
const TIMER_FRACTION: f64 = 0.6;

pub(super) fn draw(
    context: &Context<'_>,
    picture: &mut Picture,
    (id, queue): (ClientId, &QueueRow),
    cache: &Cache,
    card: Rect,
    lines: Lines,
) {
    let metrics = picture.metrics;
    let text = context.inside_text();
    let bands = lines.bands(metrics, card);
    let has_gate = context.cue.parts.local_locks && cache.gate != Gate::Application;
    let is_parallel =
        !matches!(cache.gate, Gate::Lock { .. } | Gate::ByReceive) || cache.calls.range.end > 1;

    let gate_fraction = if !has_gate {
        WIRE_FRACTION
    } else if is_parallel || card.w < WIDE_CARD_EM * metrics.px {
        NARROW_GATE_FRACTION
    } else {
        GATE_FRACTION
    };
    let mut stored = bands.tokens;
    let listener = stored.take_right(
        bands.tokens.w * if is_parallel { PARALLEL_FRACTION } else { LISTENER_FRACTION },
    );
    stored.take_right(metrics.gap());
    let gate = stored.take_right(bands.tokens.w * gate_fraction);

    if cache.is_scripted {
        stored = bands.tokens;
    }

    let names: Vec<Words> = if cache.is_scripted {
        vec![text.with_application().into(), text.received().into()]
    } else if cache.is_grpc() {
        vec![text.received().into()]
    } else {
        queue
            .names
            .iter()
            .map(|name| text.cache_of(&name.text).into())
            .chain([text.cache().into()])
            .collect()
    };
    // The number of failures above a token takes the place of the class name.
    let has_badge = cache
        .messages
        .items
        .iter()
        .any(|(_, chip)| matches!(chip.state, MessageState::WaitingForRetry(1..)));
    let class = if has_badge || cache.gate == Gate::Application { "" } else { "ProcessQueue" };
    let note = heading(picture, &bands, stored, Align::Start, &names, class);
    picture.status(note, Align::Start, &cache.status);

    let tray = stored.inner(0.0, 2.0);
    picture.add(Shape::Panel("vacancy", metrics.pad()), tray);
    if !cache.is_grpc() {
        picture.anchor(Anchor::PullsInto(id, queue.queue), tray);
    }
    for (chip, rect) in
        sequence::tokens(context, picture, &cache.messages, tray.inner(metrics.gap(), 0.0))
    {
        picture.anchor(Anchor::Cached(id, chip.name.msg), rect);
        picture.anchor(Anchor::Held(id, chip.name.msg), rect);
    }

    if !cache.is_scripted {
        let link = if cache.calls.range.is_empty() { Link::Idle } else { Link::Active };
        let end = (listener.x, listener.middle());
        picture.path(wire::class(link), Path::at(tray.right(), end.1).h(end.0 - 2.0));
        picture.arrow(link, end, false);
        if has_gate {
            draw_gate(context, picture, &bands, cache.gate, gate);
        }

        draw_listener(context, picture, &bands, id, cache, listener);
    }

    remark(context, picture, cache, bands.below.below(note.bottom()));
    if lines.has_footer {
        picture.add(Shape::Panel("rule", 0.0), Rect { y: bands.footer.y, h: 1.0, ..card });
        footer(context, picture, (id, queue), cache, bands.footer);
    }
}

/// Draws a column's plain name with the class name below it, and returns the line for its state.
fn heading(
    picture: &mut Picture,
    bands: &Bands,
    column: Rect,
    align: Align,
    names: &[Words],
    class: &str,
) -> Rect {
    let line_h = picture.metrics.line();
    let mut above = Rect { x: column.x, w: column.w, ..bands.above };

    picture.text(above.take_top(line_h), Style::Strong, align, names);
    if above.h >= line_h {
        picture.remark(above, align, class);
    }
    Rect { y: bands.below.y, h: line_h, ..column }
}

fn draw_gate(
    context: &Context<'_>,
    picture: &mut Picture,
    bands: &Bands,
    gate: Gate,
    column: Rect,
) {
    let text = context.inside_text();
    let (name, class, glyph, state) = match gate {
        Gate::Lock { is_held: true } => {
            (text.local_lock(), "MessageQueueLock", Some(Glyph::Locked), text.held())
        }
        Gate::Lock { is_held: false } => {
            (text.local_lock(), "MessageQueueLock", Some(Glyph::Unlocked), text.free())
        }
        Gate::NoLock => (text.local_lock(), "", None, text.no_lock()),
        Gate::ByReceive => (text.order(), "", Some(Glyph::Hourglass), text.by_receive()),
        Gate::ByMessageGroup => (text.order(), "", Some(Glyph::Hourglass), text.by_message_group()),
        Gate::Unordered | Gate::Application => (text.order(), "", None, text.no_lock()),
    };

    let short = if name == text.local_lock() { text.lock() } else { name };
    let note = heading(
        picture,
        bands,
        column.inner(2.0, 0.0),
        Align::Middle,
        &[name.into(), short.into()],
        class,
    );
    picture.label(note, Style::Note, Align::Middle, state);

    if let Some(glyph) = glyph {
        let side = picture.metrics.token.1 * 0.85;
        let class = if glyph == Glyph::Locked { "card is-stalled" } else { "card" };
        picture.add(Shape::Panel(class, side / 4.0), column.centred(side, side));
        picture.add(Shape::Glyph(glyph, Tone::Waiting), column.centred(side / 2.0, side / 2.0));
    }
}

fn draw_listener(
    context: &Context<'_>,
    picture: &mut Picture,
    bands: &Bands,
    id: ClientId,
    cache: &Cache,
    mut column: Rect,
) {
    let metrics = picture.metrics;
    let text = context.inside_text();
    let (name, class) = match cache.gate {
        Gate::Application => (text.application(), "SimpleConsumer"),
        _ if cache.is_grpc() => (text.listener(), "ConsumeTask"),
        _ => (text.listener(), "ConsumeRequest"),
    };
    let note = heading(picture, bands, column, Align::Start, &[name.into()], class);
    picture.status(note, Align::Start, &cache.call_status);

    let (w, h) = metrics.token;
    column.take_left(metrics.gap() / 2.0);
    if cache.calls.range.is_empty() {
        picture.add(Shape::Panel("vacancy", h * 0.17), column.take_left(w).centred(w, h));
    }

    if context.cue.parts.local_locks && cache.holds_consume_lock() {
        let calls_w = cache.calls.range.end as f64 * (w + metrics.gap());
        column.w = column.w.min(calls_w + metrics.title());
        picture.add(
            Shape::Panel("card is-stalled", metrics.pad()),
            column.inner(-metrics.gap() / 2.0, metrics.gap() / 2.0),
        );
        let sign = column.take_right(metrics.title()).centred(metrics.px, metrics.px);
        picture.add(Shape::Glyph(Glyph::Locked, Tone::Waiting), sign);
    }
    for (chip, rect) in sequence::tokens(context, picture, &cache.calls, column) {
        picture.anchor(Anchor::Held(id, chip.name.msg), rect);
    }
}

fn remark(context: &Context<'_>, picture: &mut Picture, cache: &Cache, line: Rect) {
    if context.cue.parts.local_locks
        && cache.holds_consume_lock()
        && cache.remark.tone == Tone::Quiet
    {
        picture.label(line, Style::Note, Align::End, context.inside_text().consume_lock_held());
    } else {
        picture.status(line, Align::End, &cache.remark);
    }
}

fn footer(
    context: &Context<'_>,
    picture: &mut Picture,
    (id, queue): (ClientId, &QueueRow),
    cache: &Cache,
    mut line: Rect,
) {
    if let Some((label, timer)) = &cache.invisible {
        picture.timer(&mut line, timer, TIMER_FRACTION);
        picture.heading(&mut line, label, "ReceiptHandle");
    }

    if cache.is_grpc() || !context.cue.parts.offsets {
        return;
    }
    let Some(offset) = cache.local_offset else {
        picture.remark(line, Align::Start, context.inside_text().no_local_offset());
        return;
    };

    picture.anchor(Anchor::LocalOffset(id, queue.queue, offset), Rect { w: 0.0, ..line });
    if let Some(timer) = &cache.commit {
        picture.timer(&mut line, timer, TIMER_FRACTION);
    }
    picture.heading(&mut line, &context.inside_text().local_offset(offset), "OffsetStore");
}
