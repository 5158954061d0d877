//! Drawing of producers, ports (the routing of each message group) and their wires to the lanes.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::SendMode;
use lockstep_sim::world::subject::Subject;
use lockstep_view::stage::{LoadView, NextSend, PortView, ProducerView, Rule, StageView};
use yew::AttrValue;

use super::delay_shelf::put_back_past_bar;
use super::layout::{Layout, Rect};
use super::svg::{wire, Path};
use super::{bus, text_width};
use crate::i18n::stage::StageText;
use crate::ui::draw::{classes, Draw, Timed};
use crate::ui::token::{shape, size, Hue, Look, TokenState};

/// Size of a port's token.
pub const PORT: (f64, f64) = (30.0, 26.0);

/// Approximate character widths of a producer name, a port key and a port rule.
const NAME_W: f64 = 9.4;
const KEY_W: f64 = 7.6;
const RULE_W: f64 = 6.4;
/// Left edge of a port's labels, relative to the port.
const TEXT_X: f64 = 38.0;
/// Minimum wire length between a port's labels and its lane.
const WIRE_W: f64 = 32.0;

/// Returns the x coordinate at which a port's wires start, right of its labels.
fn exit(port: &PortView, is_twice: bool, layout: &Layout, text: StageText) -> f64 {
    if !layout.port_texts {
        return layout.port_exit;
    }
    let (key, rule) = (port_key(port, is_twice, layout, text), rule_text(port.rule, port, text));
    let words = text_width::width_at(&key, KEY_W).max(text_width::width_at(&rule, RULE_W));
    let end = layout.ports.first().map_or(0.0, |(x, _)| x + TEXT_X + words + 4.0);
    end.clamp(layout.port_exit, last_exit(layout))
}

/// Returns the rightmost x coordinate at which a wire to the lanes may start.
fn last_exit(layout: &Layout) -> f64 {
    let lane_x = layout.lanes.first().map_or(f64::MAX, |lane| lane.x);
    (lane_x - WIRE_W).max(layout.port_exit)
}

/// Draws the wires from producers to ports and from ports to lanes. Active wires come last, so that
/// they are on top.
pub fn wires(draw: &mut Draw, view: &StageView, layout: &Layout, text: StageText) {
    bus::before_lanes(draw, view, layout);
    for lit in [false, true] {
        for (p, producer) in view.producers.iter().enumerate() {
            let Some(rect) = layout.producers.get(p) else { continue };
            for &(port, _) in producer.wires.iter().filter(|(_, on)| *on == lit) {
                let Some(&(x, y)) = layout.ports.get(port) else { continue };
                let end = (x - 6.0, y + PORT.1 / 2.0);
                let mut inner = Draw::new();
                inner.path("line", "", wire((rect.right(), rect.middle()), end));
                inner.circle("end", "", end, 2.5);
                draw.group(format!("p{p}.{port}"), wire_class(lit), (0.0, 0.0), inner);
            }
        }
        let own = || view.ports.iter().enumerate().filter(|(_, port)| port.lit == lit);
        let starts: Vec<(usize, (f64, f64))> = own()
            .filter_map(|(i, port)| Some((i, start(i, port, (view, layout), text)?)))
            .collect();
        bus::wires(draw, (view, layout), &starts);
        for (i, port) in own() {
            to_lanes(draw, (i, port), (view, layout), text);
        }
    }
}

fn wire_class(lit: bool) -> &'static str {
    if lit {
        "wire is-lit"
    } else {
        "wire"
    }
}

/// Returns the start point of a port's wire to the lanes.
fn start(
    index: usize,
    port: &PortView,
    (view, layout): (&StageView, &Layout),
    text: StageText,
) -> Option<(f64, f64)> {
    let &(_, y) = layout.ports.get(index)?;
    Some((exit(port, is_twice(view, port), layout, text), y + PORT.1 / 2.0))
}

/// Draws a port's wires to its current lane and to its previous one.
fn to_lanes(
    draw: &mut Draw,
    (index, port): (usize, &PortView),
    (view, layout): (&StageView, &Layout),
    text: StageText,
) {
    let Some(start) = start(index, port, (view, layout), text) else { return };
    let bar = layout.proxies[0].filter(|_| port.proxied);
    let to = |lane: usize| {
        let rect = layout.lanes.get(lane)?;
        let y = rect.y + layout.style.write_y;
        // If another line bypasses the proxy here, end this wire at the proxy bar.
        let due = put_back_past_bar(view, layout).is_some_and(|(own, _)| own == lane);
        let into = bar.filter(|_| due || passes_by(view, layout, lane).is_some());
        Some(into.map_or((rect.x, y), |bar| (bar.x, y + BESIDE_PX)))
    };
    let ends = [
        (port.lane.and_then(to), "l", wire_class(port.lit)),
        (port.former.and_then(to), "f", "wire is-former"),
    ];
    for (end, kind, class) in ends {
        let Some(end) = end else { continue };
        let mut inner = Draw::new();
        inner.path("line", "", wire(start, end));
        draw.group(format!("{kind}{index}"), class, (0.0, 0.0), inner);
    }
}

/// Vertical offset of a wire into the proxy from a line that bypasses it.
const BESIDE_PX: f64 = 10.0;

/// Returns the gap where a 4.x producer's wire to a lane crosses the proxy bar, and whether that
/// wire is active.
pub fn passes_by(view: &StageView, layout: &Layout, lane: usize) -> Option<(Rect, bool)> {
    let bar = layout.proxies[0]?;
    let own = |port: &&PortView| !port.proxied && (port.lane == Some(lane) || bus::is_direct(port));
    let mut direct = view.ports.iter().filter(own).peekable();
    direct.peek()?;
    let y = layout.lanes.get(lane)?.y + layout.style.write_y;
    let lit = direct.any(|port| port.lit);
    Some((Rect { x: bar.x - 1.0, y: y - 4.0, w: bar.w + 2.0, h: 8.0 }, lit))
}

/// Height of the client type label above a card.
const KIND_H: f64 = 12.0;

/// Draws all producers.
pub fn producers(draw: &mut Draw, view: &StageView, layout: &Layout, text: StageText) {
    let is_mixed = view.producers.iter().any(|p| p.grpc) && view.producers.iter().any(|p| !p.grpc);
    for (index, (producer, rect)) in view.producers.iter().zip(&layout.producers).enumerate() {
        let mut inner = Draw::new();
        // Label the client type only if both gRPC and 4.x producers exist.
        let above = index.checked_sub(1).and_then(|last| layout.producers.get(last));
        if is_mixed && above.is_none_or(|above| rect.y - above.bottom() >= KIND_H) {
            let kind = if producer.grpc { "gRPC" } else { "4.x" };
            inner.text("kind", "tick-left end", (rect.w - 10.0, -3.0), kind);
        }
        card(&mut inner, producer, rect, (layout.wide_producers, view.now_ms), text);
        let subject = Some(Subject::Producer(producer.id));
        draw.thing(format!("p{}", producer.id.0), "producer", (rect.x, rect.y), subject, inner);
    }
}

fn card(
    draw: &mut Draw,
    producer: &ProducerView,
    rect: &Rect,
    (wide, now_ms): (bool, Ms),
    text: StageText,
) {
    let sent = text.sent(&crate::i18n::number(i64::from(producer.sent)));
    draw.rect("frame", "producer-frame", Rect { x: 0.0, y: 0.0, ..*rect }, 10.0);
    let room = rect.w - 24.0;
    // Try a smaller font before truncating the name.
    let fits = text_width::width_at(&producer.name, NAME_W) <= room;
    let (class, room_of_name, letter_w) = match fits {
        true => ("card-name", room, NAME_W),
        false => ("port-key", rect.w - 14.0, KEY_W),
    };
    let name = text_width::cut(&producer.name, room_of_name, letter_w);
    // If the count does not fit beside the name, it goes below, as in narrow cards.
    let beside =
        wide && text_width::width_at(&name, letter_w) + 8.0 + text_width::width(&sent) <= room;
    draw.text("name", class, (if fits { 12.0 } else { 10.0 }, 24.0), name);
    let failed = (producer.failed > 0)
        .then(|| text.failed(&crate::i18n::number(i64::from(producer.failed))));
    // Sends that a proxy rejected are marked at the proxy.
    let here = producer.failed > producer.refused;
    match (beside, wide) {
        (true, _) => {
            draw.text("sent", "small end", (rect.w - 12.0, 24.0), sent);
            match failed {
                // Failures take priority over the send mode.
                Some(failed) => refused(draw, (12.0, 43.0), failed, here),
                None => draw.text("mode", "small", (12.0, 43.0), mode(producer, text)),
            }
        }
        (_, _) if failed.is_some() => {
            let failed = failed.unwrap_or_default();
            match wide {
                true => refused(draw, (12.0, 43.0), failed, here),
                false => refused_in_brief(draw, rect.w, failed, here),
            }
        }
        (false, true) => draw.text("sent", "small", (12.0, 43.0), sent),
        (false, false) => draw.text("sent", "tick-left", (12.0, 42.0), sent),
    }
    let free = producer.threads.iter().position(|thread| thread.next.is_none());
    for (i, thread) in producer.threads.iter().enumerate() {
        let at = if wide { (12.0, 56.0) } else { (5.0, 54.0) };
        let mut inner = Draw::new();
        match (&thread.next, &producer.load) {
            (Some(send), _) => next(&mut inner, send, now_ms, wide, text),
            (None, Some(load)) if free == Some(i) => to_come(&mut inner, *load, wide, text),
            (None, None) if wide => {
                inner.text("none", "small", (0.0, 16.0), text.nothing_planned())
            }
            (None, _) => inner.text("none", "small", (4.0, 16.0), "–"),
        }
        draw.group(i, "", (at.0, at.1 + 28.0 * i as f64), inner);
    }
    if producer.wires.is_empty() && !producer.portless {
        return;
    }
    let lit = producer.wires.iter().any(|(_, lit)| *lit);
    draw.circle("exit", classes("exit", &[(lit, "is-lit")]), (rect.w, rect.h / 2.0), 3.0);
}

/// Draws the number of failed sends, with a cross if any failed in the client or at the broker.
fn refused(draw: &mut Draw, (x, y): (f64, f64), failed: String, here: bool) {
    if here {
        draw.path("cross", "refused-mark", cross(x, y));
    }
    draw.text("failed", "small refused", (if here { x + 12.0 } else { x }, y), failed);
}

/// Like [`refused`], for a narrow card: the cross is dropped if the text needs the room.
fn refused_in_brief(draw: &mut Draw, w: f64, failed: String, here: bool) {
    let words = text_width::width_at(&failed, RULE_W);
    let marked = here && words + 24.0 <= w;
    if marked {
        draw.path("cross", "refused-mark", cross(8.0, 42.0));
    }
    draw.text("failed", "tick-left refused", (if marked { 19.0 } else { 8.0 }, 42.0), failed);
}

/// Returns the path of a cross on the text baseline `y`.
pub fn cross(x: f64, y: f64) -> String {
    Path::at(x, y - 8.0).l(7.0, 7.0).m(x + 7.0, y - 8.0).l(-7.0, 7.0).done()
}

fn mode(producer: &ProducerView, text: StageText) -> String {
    match (producer.threads.len(), producer.mode) {
        (0 | 1, SendMode::Sync) => text.one_thread_serial().to_owned(),
        (0 | 1, SendMode::Async) => text.one_thread_async().to_owned(),
        (n, SendMode::Sync) => text.threads_serial(n),
        (n, SendMode::Async) => text.threads_async(n),
    }
}

/// Draws the remaining message count of a load, or the countdown to the next load.
fn to_come(draw: &mut Draw, load: LoadView, wide: bool, text: StageText) {
    let left = crate::i18n::number(i64::from(load.left));
    match load.at_ms {
        Some(until_ms) if wide => {
            let (before, after) = (text.load_before(&left).into(), text.in_after().into());
            let timed = Timed { before, until_ms, after, ..Timed::default() };
            draw.timed("load", "small", (0.0, 16.0), timed);
        }
        None if wide => draw.text("load", "small", (0.0, 16.0), text.to_come(&left)),
        _ => draw.text("load", "small", (4.0, 16.0), format!("+{left}")),
    }
}

fn next(draw: &mut Draw, next: &NextSend, now_ms: Ms, wide: bool, text: StageText) {
    let look = Look {
        label: AttrValue::from(next.label.clone()),
        hue: Hue(next.hue),
        state: TokenState::Initialised,
        size: size::SMALL,
        again: false,
    };
    shape(draw, &look);
    match next.at_ms {
        Some(until_ms) if wide => {
            // A countdown in minutes leaves no room for words.
            let timed = match until_ms - now_ms < 60_000 {
                true => Timed {
                    before: text.in_before().into(),
                    until_ms,
                    after: text.in_after().into(),
                    ..Timed::default()
                },
                false => Timed { until_ms, ..Timed::default() },
            };
            draw.timed("in", "small", (36.0, 16.0), timed);
        }
        // A narrow card fits only whole minutes.
        Some(until_ms) if until_ms - now_ms >= 60_000 => {
            let minutes = (until_ms - now_ms + 59_999) / 60_000;
            draw.text("in-minutes", "tick-left", (30.0, 15.0), format!("{minutes} m"));
        }
        Some(until_ms) => {
            draw.timed("in", "tick-left", (30.0, 15.0), Timed { until_ms, ..Timed::default() });
        }
        None if wide => draw.text("waits", "small", (36.0, 16.0), text.after_answer()),
        None => {}
    }
}

/// Draws all ports.
pub fn ports(draw: &mut Draw, view: &StageView, layout: &Layout, text: StageText) {
    // Several producers may send a message group by different rules.
    for (index, (port, &at)) in view.ports.iter().zip(&layout.ports).enumerate() {
        let look = Look {
            label: AttrValue::from(port.letter.clone()),
            hue: Hue(port.hue),
            state: TokenState::Ready,
            size: PORT,
            again: false,
        };
        let mut inner = Draw::new();
        shape(&mut inner, &look);
        if layout.port_texts {
            let key = port_key(port, is_twice(view, port), layout, text);
            inner.text("key", "port-key", (TEXT_X, 11.0), key);
            inner.text("rule", "tick-left", (TEXT_X, 25.0), rule_text(port.rule, port, text));
        } else if !layout.narrow && has_room_below(layout, index) {
            // Make the key label part of the port's click target.
            let hit = Rect { x: 0.0, y: 0.0, w: PORT_KEY_W, h: PORT.1 + 14.0 };
            inner.rect("hit", "level-hit", hit, 0.0);
            let key = match is_twice(view, port) {
                true => port.senders.join(", "),
                false => key_of(port, text).to_owned(),
            };
            inner.text(
                "key",
                "tick-left on-wires",
                (0.0, 37.0),
                text_width::cut(&key, PORT_KEY_W, RULE_W),
            );
        }
        let subject = port.group.map(Subject::MessageGroup);
        draw.thing(format!("{}{index}", port.letter), "port", at, subject, inner);
    }
}

/// Whether a port's key fits between it and the next port.
fn has_room_below(layout: &Layout, index: usize) -> bool {
    let y = |index: usize| layout.ports.get(index).map(|(_, y)| *y);
    y(index).zip(y(index + 1)).is_none_or(|(own, next)| next - own >= PORT.1 + 14.0)
}

/// Width available for a key below its port.
const PORT_KEY_W: f64 = 74.0;

/// Returns a port's key, truncated to fit.
fn port_key(port: &PortView, is_twice: bool, layout: &Layout, text: StageText) -> String {
    let port_x = layout.ports.first().map_or(0.0, |(x, _)| *x);
    let room = last_exit(layout) - 4.0 - port_x - TEXT_X;
    text_width::cut(&whole_key(port, is_twice, text), room, KEY_W)
}

/// Returns a port's key, prefixed with its producers if the message group has several ports.
pub fn whole_key(port: &PortView, is_twice: bool, text: StageText) -> String {
    let key = key_of(port, text);
    match is_twice {
        true => format!("{}: {key}", port.senders.join(", ")),
        false => key.to_owned(),
    }
}

/// Whether other producers send the same message group through a different port.
pub fn is_twice(view: &StageView, port: &PortView) -> bool {
    view.ports.iter().any(|other| other.letter == port.letter && other.senders != port.senders)
}

/// Returns a port's message group key, or a placeholder if it has none.
fn key_of(port: &PortView, text: StageText) -> &str {
    if port.key.is_empty() {
        text.no_group()
    } else {
        &port.key
    }
}

/// Formats the queue selection rule, as in `…869 mod 4 = 1`.
pub fn rule_text(rule: Rule, port: &PortView, text: StageText) -> String {
    let queue = port.index.map_or_else(|| "–".to_owned(), |index| index.to_string());
    match rule {
        Rule::Remainder { of, n } => format!("{} mod {n} = {queue}", tail(of)),
        Rule::Consistent { of, n } => text.consistent(&tail(of), n, &queue),
        Rule::RoundRobin => text.round_robin().to_owned(),
        Rule::Fixed => text.fixed(&queue),
    }
}

/// Abbreviates a number to its last three digits.
fn tail(value: i64) -> String {
    let digits = value.unsigned_abs();
    let sign = if value < 0 { "\u{2212}" } else { "" };
    if digits < 1_000 {
        format!("{sign}{digits}")
    } else {
        format!("{sign}…{:03}", digits % 1_000)
    }
}
