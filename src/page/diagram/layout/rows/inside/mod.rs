//! The layout with one open node. The other columns narrow; in a narrow diagram they follow below it.

mod broker;
mod cache;
mod consumer;
mod index;
mod neighbours;
mod path;
mod producer;
mod proxy;
mod queue;
mod sequence;
mod table;
mod travel;

use super::sizes::SECTION_GAP;
use super::{brokers, processed, producers, wires};
use crate::diagram::geometry::Rect;
use crate::diagram::layout::host::BUTTON_EM;
use crate::diagram::layout::{
    Align, Anchor, Area as _, Context, Metrics, Picture, Shape, Spacing, Style,
};
use crate::diagram::scene::Status;
use crate::diagram::scene::inside::{Inside, InsideText, Timer};

/// A narrower diagram has only the open node at its top.
const COLUMNS_EM: f64 = 70.0;
/// In a narrower diagram, the neighbours that are furthest from the open node are left out.
const ALL_COLUMNS_EM: f64 = 84.0;
/// A lower diagram packs its lines tightly.
const TALL_EM: f64 = 35.0;

const PRODUCERS_EM: f64 = 6.0;
const PRODUCERS_WITH_BUTTONS_EM: f64 = 9.8;
const BROKERS_EM: f64 = 24.0;
const BROKERS_FRACTION: f64 = 0.45;
const CONSUMERS_EM: f64 = 7.0;
const PROCESSED_TOKENS: usize = 3;
const PROCESSED_FRACTION: f64 = 0.135;
/// Width of the gap between two columns.
const CHANNEL: f64 = 18.0;
const MARGIN: f64 = 14.0;

/// The least sizes of a lesson's diagram that have larger text and tokens than rows.
const LARGE_AREA: (f64, f64) = (1_400.0, 560.0);
const MEDIUM_AREA: (f64, f64) = (1_200.0, 380.0);
const LARGE: (f64, (f64, f64)) = (18.0, (52.0, 48.0));
const MEDIUM: (f64, (f64, f64)) = (16.0, (48.0, 44.0));
/// A broker with delay queues needs the width for their entries.
const DENSE: (f64, (f64, f64)) = (15.0, (40.0, 32.0));

pub(super) fn place(
    context: &Context<'_>,
    picture: &mut Picture,
    inside: &Inside,
    event_token: Option<(f64, f64)>,
) {
    // This column has the same place beside every kind of node.
    let processed_w = picture
        .metrics
        .strip_width(PROCESSED_TOKENS)
        .max(PROCESSED_FRACTION * picture.metrics.width);

    if context.cue.playground.is_none() {
        enlarge(&mut picture.metrics, inside);
    }
    if matches!(inside, Inside::Broker(_)) && !is_short(inside) && !picture.metrics.is_tall() {
        picture.metrics.spacing = Spacing::Tight;
    }

    // The records of a broker and the sends of a producer have their texts beside their tokens.
    let has_room =
        matches!(inside, Inside::Consumer(_)) && (is_short(inside) || picture.metrics.is_tall());
    if let Some(token) = event_token.filter(|_| has_room) {
        picture.metrics.token = token;
    }

    picture.inner_path = Some(travel::path);

    let bottom = if picture.metrics.has_columns() {
        in_columns(context, picture, inside, processed_w)
    } else {
        stacked(context, picture, inside)
    };
    picture.start_decoration();
    if bottom > picture.metrics.height {
        picture.metrics.height = (bottom + SECTION_GAP).ceil();
    }
}

/// Whether the content of an open node needs only about half of the height.
fn is_short(inside: &Inside) -> bool {
    match inside {
        Inside::Consumer(own) => own.queues.len() == 1,
        Inside::Broker(own) => own.waiting.is_empty(),
        Inside::Producer(_) => false,
    }
}

fn enlarge(metrics: &mut Metrics, inside: &Inside) {
    let fits = |(w, h): (f64, f64)| metrics.width >= w && metrics.height >= h;
    let (px, token) = match inside {
        Inside::Consumer(_) if fits(LARGE_AREA) && is_short(inside) => LARGE,
        Inside::Broker(_) if fits(LARGE_AREA) && !is_short(inside) => DENSE,
        _ if fits(LARGE_AREA) || fits(MEDIUM_AREA) && is_short(inside) => MEDIUM,
        _ => return,
    };

    if px > metrics.px {
        metrics.px = px;
        metrics.token = token;
    }
}

fn in_columns(
    context: &Context<'_>,
    picture: &mut Picture,
    inside: &Inside,
    processed_w: f64,
) -> f64 {
    let metrics = picture.metrics;
    let is_playground = context.cue.playground.is_some();
    let has_all = metrics.width >= ALL_COLUMNS_EM * metrics.px;
    let is_producer = matches!(inside, Inside::Producer(_));
    let mut rest = metrics.whole().inner(MARGIN, metrics.pad());
    let mut bottom: f64 = 0.0;

    if is_playground || has_all && !is_producer {
        let em = if is_playground { PRODUCERS_WITH_BUTTONS_EM } else { PRODUCERS_EM };
        let column = rest.take_left(em * metrics.px);
        bottom = producers::place(context, picture, column);

        let gap = rest.take_left(if is_producer { CHANNEL } else { metrics.token.0 });
        picture.forget(|anchor| matches!(anchor, Anchor::Route(..)));
        if is_producer {
            // Only the open producer has a wire.
            picture.forget(|anchor| matches!(anchor, Anchor::Producer(_)));
        } else {
            neighbours::send_wires(context, picture, gap);
        }
    }

    let column = rest.take_right(processed_w);
    rest.take_right(CHANNEL);
    bottom = bottom.max(processed::place_below(context, picture, column));

    let has_consumers = matches!(inside, Inside::Broker(_)) || is_producer && has_all;
    let consumers = has_consumers
        .then(|| (rest.take_right(CONSUMERS_EM * metrics.px), rest.take_right(CHANNEL)));

    if is_producer {
        let column = rest.take_right((BROKERS_EM * metrics.px).min(rest.w * BROKERS_FRACTION));
        let gap = rest.take_right(metrics.token.0 + metrics.pad());
        bottom = bottom.max(open_node(context, picture, inside, rest));
        bottom = bottom.max(brokers::place(context, picture, column).bottom);
        picture.start_decoration();
        picture.anchor(Anchor::Transit, Rect { h: 2.0 * metrics.two_lines(), ..gap });
        if context.has_separate_proxies() {
            proxy::sends(context, picture, gap);
        } else {
            wires::sends(context, picture, gap.centre().0);
        }
    } else {
        bottom = bottom.max(open_node(context, picture, inside, rest));
    }

    if let Some((column, gap)) = consumers {
        bottom = bottom.max(neighbours::consumers_beside(context, picture, column, gap));
    }
    bottom
}

fn stacked(context: &Context<'_>, picture: &mut Picture, inside: &Inside) -> f64 {
    let metrics = picture.metrics;
    let whole = metrics.whole().inner(SECTION_GAP, SECTION_GAP);
    let mut bottom = open_node(context, picture, inside, whole);

    match inside {
        Inside::Producer(_) => {
            let gap = whole.below(bottom).take_top(metrics.token.1 + metrics.pad());
            picture.anchor(Anchor::Transit, gap);
            bottom = brokers::place(context, picture, whole.below(gap.bottom())).bottom;
            if context.has_separate_proxies() {
                proxy::forwards(context, picture);
            }
        }
        Inside::Broker(_) => {
            bottom = neighbours::consumers_below(context, picture, whole.below(bottom), None)
        }
        Inside::Consumer(_) => {}
    }
    processed::place_below(context, picture, whole.below(bottom + SECTION_GAP))
}

/// Places the open node from the top of an area, and returns its lower edge.
fn open_node(context: &Context<'_>, picture: &mut Picture, inside: &Inside, area: Rect) -> f64 {
    picture.start_decoration();
    match inside {
        Inside::Producer(own) => {
            let h = area.h - neighbours::producers_height(context, picture.metrics);
            let bottom = producer::place(context, picture, own, Rect { h, ..area });
            neighbours::producers_below(context, picture, area.below(bottom), own.id)
        }
        Inside::Broker(own) => broker::place(context, picture, own, area),
        Inside::Consumer(own) => consumer::place(context, picture, own, area),
    }
}

impl Metrics {
    fn has_columns(&self) -> bool {
        self.width >= COLUMNS_EM * self.px
    }

    fn is_tall(&self) -> bool {
        self.has_columns() && self.height >= TALL_EM * self.px
    }

    /// Height of the title line of an open node.
    fn open_title(&self) -> f64 {
        self.control() + self.pad()
    }
}

impl Context<'_> {
    fn inside_text(&self) -> InsideText {
        InsideText(self.text.0)
    }
}

/// A panel that is drawn before its content, and so before its height is known.
struct Growing(usize);

impl Growing {
    fn start(picture: &mut Picture, shape: Shape, area: Rect) -> Self {
        picture.add(shape, area);
        Self(picture.items.len() - 1)
    }

    /// Like [`Self::end_at`], but a panel in a column keeps at least the height of its area.
    fn fill_to(self, picture: &mut Picture, bottom: f64) -> Rect {
        let floor = if picture.metrics.has_columns() {
            picture.items[self.0].rect.bottom()
        } else {
            bottom
        };
        self.end_at(picture, bottom.max(floor))
    }

    fn end_at(self, picture: &mut Picture, bottom: f64) -> Rect {
        let rect = &mut picture.items[self.0].rect;
        rect.h = bottom - rect.y;
        *rect
    }
}

impl Picture {
    fn card(&mut self, rect: Rect) {
        self.add(Shape::Panel("card", self.metrics.px * 0.7), rect);
    }

    /// Takes the place of a button from the end of a title line.
    fn button_place(&self, line: &mut Rect) -> Rect {
        let metrics = self.metrics;
        let w = if metrics.is_vertical { metrics.control() } else { BUTTON_EM * metrics.px };
        line.take_right(metrics.gap());
        line.take_right(w).centred(w, metrics.control())
    }

    /// Draws the title of an open node.
    fn open_title(&mut self, line: Rect, title: &str, status: &Status) {
        let mut line = line.inner(self.metrics.pad() + self.metrics.gap(), 0.0);
        self.lead(&mut line, Style::Title, title);
        self.status(line, Align::Start, status);
    }

    /// Draws a plain label, followed by RocketMQ's name if that fits.
    fn heading(&mut self, line: &mut Rect, label: &str, class: &str) {
        self.lead(line, Style::Strong, label);
        let used = self.remark(*line, Align::Start, class);
        line.take_left(used + self.metrics.px);
    }

    /// Draws a note if it fits, and returns its width.
    fn remark(&mut self, line: Rect, align: Align, text: &str) -> f64 {
        self.optional_text(line, Style::Note, align, &[text.into()])
    }

    /// Draws a timer at the end of a line, in at most the fraction `share` of it.
    fn timer(&mut self, line: &mut Rect, timer: &Timer, share: f64) {
        let side = self.metrics.line();
        let mut whole = *line;
        let used = self.status(whole.take_right(line.w * share - side), Align::End, &timer.left);

        line.take_right(used + self.metrics.pad());
        self.add(Shape::Ring(Some(timer.span)), line.take_right(side).centred(side, side));
        line.take_right(self.metrics.gap());
    }
}
