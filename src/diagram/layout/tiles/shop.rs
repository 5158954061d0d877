//! The playground's only producer, with its send buttons and their routing cells.

use lockstep_scenario::PlaygroundControl;
use lockstep_sim::world::subject::Subject;

use crate::diagram::geometry::Rect;
use crate::diagram::layout::{
    Align, Anchor, Area as _, Context, Glyph, Metrics, Picture, Shape, Slot, Style,
};
use crate::diagram::scene::{Host, RoutingCell, RoutingStep, Tone, Words};
use crate::i18n::live::LiveText;

/// In a narrower diagram, a routing cell is one line below its button.
const WIDE_DIAGRAM_EM: f64 = 80.0;
/// The width of the tile without cells, and those of its two columns with them.
const NARROW_EM: f64 = 11.0;
const BUTTONS_EM: f64 = 9.1;
const CELLS_EM: f64 = 10.3;

const MAX_PITCH_EM: f64 = 6.0;
/// A button needs this height for its two lines.
const LEAST_BUTTON_EM: f64 = 2.5;
/// With less height for the buttons, the line above them is left out.
const HINT_FROM_EM: f64 = 14.0;
const CELL_LINES: usize = 3;

impl Context<'_> {
    /// Returns the width of the routing cells, or 0 if they are not beside their buttons.
    pub(super) fn cells_width(&self, metrics: Metrics) -> f64 {
        if metrics.width >= WIDE_DIAGRAM_EM * metrics.px && !self.scene.routing_cells.is_empty() {
            CELLS_EM * metrics.px
        } else {
            0.0
        }
    }

    pub(super) fn shop_width(&self, metrics: Metrics) -> f64 {
        (BUTTONS_EM * metrics.px + self.cells_width(metrics)).max(NARROW_EM * metrics.px)
    }

    /// Returns the proxy if it holds the routing cells, because it selects the queues.
    pub(super) fn routing_proxy(&self, metrics: Metrics) -> Option<&Host> {
        let has_proxy = self.scene.producers.first()?.proxy.is_some();
        self.scene.proxies.first().filter(|_| has_proxy && self.cells_width(metrics) > 0.0)
    }

    pub(super) fn shop(&self, picture: &mut Picture, whole: Rect) {
        let metrics = picture.metrics;
        let gap = metrics.gap();
        let Some(producer) = self.scene.producers.first() else { return };

        let mut buttons = whole;
        let cells = buttons.take_right(self.cells_width(metrics));
        let mut card = whole;
        if let Some(proxy) = self.routing_proxy(metrics) {
            self.proxy_tile(picture, proxy, cells);
            card.w = buttons.w - super::PROXY_GAP;
        }

        self.panel(picture, "card", card, Some(Subject::Producer(producer.id)), producer.rank);
        picture.anchor(Anchor::Producer(producer.id), card);
        let mut rest = card.inner(gap, gap);
        let mut title = rest.take_top(metrics.title());
        let sign = title.take_left(metrics.title()).centred(metrics.px * 1.2, metrics.px * 1.2);
        picture.add(Shape::Glyph(Glyph::Producer, Tone::Quiet), sign);
        picture.label(title, Style::Title, Align::Start, &producer.name);

        // In a wide card, New order and the delay share a line.
        let mut sending_h = self.sending_height(metrics);
        let has_both =
            self.allows(PlaygroundControl::NewOrder) && self.allows(PlaygroundControl::Delay);
        if has_both && card.w > buttons.w {
            sending_h -= metrics.control();
        }
        if sending_h > 0.0 {
            picture.anchor(Anchor::Control(Slot::Sending), rest.take_bottom(sending_h));
        }

        let all = &self.scene.routing_cells;
        if producer.status.tone == Tone::Alert {
            picture.status(rest.take_top(metrics.line()), Align::Start, &producer.status);
        } else if rest.h >= HINT_FROM_EM * metrics.px && !all.is_empty() {
            let hint = LiveText(self.text.0).click_to_send();
            picture.label(rest.take_top(metrics.line()), Style::Note, Align::Start, hint);
        }

        let pitch = (rest.h / all.len().max(1) as f64).min(MAX_PITCH_EM * metrics.px);
        for cell in all {
            let mut button = rest.take_top(pitch).inner(0.0, gap / 2.0);
            if cells.w > 0.0 {
                button.w = buttons.w - 2.0 * gap;
                routing_cell(
                    picture,
                    cell,
                    Rect { x: cells.x, w: cells.w, ..button }.inner(gap / 2.0, 0.0),
                );
            } else if button.h - metrics.line() >= LEAST_BUTTON_EM * metrics.px {
                summary(picture, cell, button.take_bottom(metrics.line()));
            }
            picture.anchor(Anchor::Control(Slot::Order(cell.series.clone(), producer.id)), button);
        }
    }

    /// Draws the proxy behind the routing cells, with its button level with the producer's controls.
    fn proxy_tile(&self, picture: &mut Picture, proxy: &Host, mut rect: Rect) {
        let metrics = picture.metrics;
        self.host_panel(picture, proxy, rect);
        self.host_line(picture, proxy, rect.take_top(metrics.title() + 2.0 * metrics.gap()));

        if self.has_host_buttons(metrics) {
            let button = rect.grown(-metrics.gap()).take_bottom(metrics.control());
            picture.anchor(Anchor::Control(Slot::of_host(proxy)), button);
        }
    }
}

fn routing_cell(picture: &mut Picture, cell: &RoutingCell, rect: Rect) {
    let metrics = picture.metrics;
    picture.start_decoration();
    picture.add(Shape::Panel("routing-cell", metrics.gap()), rect);
    picture.anchor(Anchor::RoutingCell(cell.series.clone()), rect);

    let lines = ((rect.h / metrics.line()) as usize).clamp(1, CELL_LINES);
    let steps = &cell.steps[cell.steps.len().saturating_sub(lines)..];
    let mut rest = rect.centred(rect.w - metrics.pad(), lines as f64 * metrics.line());
    for (index, RoutingStep { name, value }) in steps.iter().enumerate() {
        let is_result = index + 1 == steps.len() && !cell.summaries.is_empty();
        let style = if is_result { Style::Strong } else { Style::Note };

        let mut line = rest.take_top(metrics.line());
        line.w -= picture.label(line, style, Align::End, value);
        picture.optional_text(line, Style::Note, Align::Start, &[name.as_str().into()]);
    }
}

fn summary(picture: &mut Picture, cell: &RoutingCell, line: Rect) {
    let forms: Vec<Words> = cell.summaries.iter().map(|form| form.as_str().into()).collect();
    picture.optional_text(line, Style::Note, Align::Middle, &forms);
}
