//! Column headings and broker names.

use lockstep_sim::base::ids::GroupId;
use lockstep_view::stage::{GroupView, LockView, StageView};

use super::layout::{Layout, GUTTER};
use crate::i18n::sentence::Speaker;
use crate::i18n::stage::StageText;
use crate::state::frame::Frame;
use crate::ui::draw::Draw;

/// Width of the consumer column's heading, in px.
const ROOM_OF_NAME: f64 = 72.0;

/// Estimates the width of a note, in px.
fn wide(text: &str) -> f64 {
    text.chars().map(|c| if c.is_ascii() { 6.1 } else { 12.0 }).sum()
}

/// Draws the column headings.
pub fn headings(draw: &mut Draw, frame: &Frame, layout: &Layout, text: StageText) {
    let view = &*frame.stage;
    let mut heading = |key: &'static str, x: f64, name: &'static str, note: String| {
        draw.text_with_note(key, "heading", (x, 28.0), name, ("heading-note", note));
    };
    let lane_x = layout.lanes.first().map_or(layout.port_exit + 50.0, |r| r.x);
    let topic = topic(view, layout, lane_x, text);
    // With several groups, the group selector takes this place.
    let alone = view.group.as_ref().filter(|_| view.other_groups.is_empty());
    let room = layout.cards.w - ROOM_OF_NAME;
    let group = alone.map(|group| {
        let deployment = deployment(frame, group);
        let whole =
            deployment.map_or_else(|| text.group(group), |how| format!("{}, {how}", group.name));
        // Show the consumption mode only if it fits; the Inspect tab always has it.
        if wide(&whole) <= room {
            whole
        } else {
            deployment.unwrap_or(&group.name).to_owned()
        }
    });
    if !view.producers.is_empty() {
        heading("producers", GUTTER, text.producers(), String::new());
    }
    if let Some(&(x, _)) = layout.ports.first().filter(|_| layout.port_texts) {
        // The short form omits the queue count, which every port also shows.
        let room = lane_x - x - wide(text.routing()) - 36.0;
        let rule = text.rule(view);
        let rule = if wide(&rule) <= room { rule } else { text.short_rule(view) };
        heading("routing", x, text.routing(), rule);
    }
    heading("consumers", layout.cards.x, text.consumers(), group.unwrap_or_default());
    let mut inner = Draw::new();
    let note = ("heading-note", topic.unwrap_or_default());
    inner.text_with_note("name", "heading", (lane_x, 28.0), text.broker(), note);
    draw.machine("broker", "broker-heading", ('b', 0), inner);
    let pop = view.group.as_ref().is_some_and(|group| group.pop);
    let gates = if pop { text.block() } else { text.lock() };
    if view.lanes.iter().any(|lane| lane.lock != LockView::None) {
        draw.text("lock", "heading middle", (layout.gate_x, 28.0), gates);
    }
}

/// Names what is unusual about a consumer group's deployment, such as broadcasting.
fn deployment(frame: &Frame, group: &GroupView) -> Option<&'static str> {
    let core = frame.core.read();
    let speaker = Speaker { world: core.session.world(), locale: frame.locale };
    speaker.deployment(GroupId(group.index as u16))
}

/// Describes the shown topic, and the shown consumer group if there are several.
fn topic(view: &StageView, layout: &Layout, lane_x: f64, text: StageText) -> Option<String> {
    let topic = view.topic.as_ref()?;
    let kind = super::type_name(topic.kind);
    let label = format!("{} · {kind} · {}", topic.name, text.queues(topic.write_queues));
    let group = view.group.as_ref().filter(|_| !view.other_groups.is_empty());
    let with_group = group.map(|group| text.joined(&label, &text.of_group(&group.name)));
    let room = layout.gate_x - 30.0 - lane_x - wide(text.broker());
    Some(with_group.filter(|label| wide(label) <= room).unwrap_or(label))
}

/// Draws each broker's name above its lanes, and each slave's with its state.
pub fn brokers(draw: &mut Draw, frame: &Frame, layout: &Layout, text: StageText) {
    let core = frame.core.read();
    let speaker = Speaker { world: core.session.world(), locale: frame.locale };
    let names = &speaker.world.shared.names;
    for (broker, at) in frame.stage.brokers.iter().zip(&layout.broker_names) {
        let Some(id) = names.broker(&broker.name) else { continue };
        let note = match (names.is_slave(id), broker.up) {
            (true, _) => {
                let master = &names.brokers[names.master_of(id).index()];
                let role = text.slave_of(master);
                text.joined(&role, &speaker.slave_state(id))
            }
            (false, true) => String::new(),
            (false, false) => text.down().to_owned(),
        };
        let mut inner = Draw::new();
        inner.text_with_note("name", "heading", *at, &broker.name, ("heading-note", note));
        draw.machine(id.index(), "broker-name", ('b', id.index()), inner);
    }
}
