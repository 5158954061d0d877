//! The SVG shapes of a token, in the look that `diagram::look` gives its state.

use yew::prelude::*;

use super::{Hue, radius};
use crate::base::message::{Commits, MessageState};
use crate::diagram::geometry::Rect;
use crate::diagram::layout::{Area as _, label_px, truncated, width};
use crate::diagram::look::{Body, Look, MARK_FONT, Mark, Proportions, Sign};
use crate::diagram::svg::{Path, num, translate};
use crate::web::widgets::draw::{Draw, classes};
use crate::web::widgets::icon::Icon;

/// The font size of a small token outside the diagram, and the least of any label.
const SMALL_PX: f64 = 13.0;
const LEAST_PX: f64 = 11.0;
/// The corner radius of a scheduled token, as a part of its height.
const ROUNDED: f64 = 0.38;
/// The inset and the thickness of the progress bar, as parts of the token's height.
const BAR_INSET: f64 = 0.17;
const BAR_THICKNESS: f64 = 0.055;
const TICK_KEYS: [&str; Commits::MAX_GROUPS] = ["tick-0", "tick-1", "tick-2", "tick-3"];

/// The content of a token.
pub(crate) struct Face<'a> {
    pub label: &'a str,
    pub hue: Hue,
    pub state: MessageState,
    /// The business event below the label, with its font size.
    pub event: Option<(&'a str, f64)>,
    /// The font size of the text around it.
    pub px: f64,
}

impl<'a> Face<'a> {
    pub(crate) fn new(label: &'a str, hue: Hue, state: MessageState) -> Self {
        Self { label, hue, state, event: None, px: SMALL_PX }
    }

    /// Renders it as an element of its own. Its mark and its ring reach into the space around that.
    pub(crate) fn standalone(&self, (w, h): (f64, f64)) -> Html {
        let mut draw = Draw::new();
        self.paint(&mut draw, Rect { x: 0.0, y: 0.0, w, h });
        html! {
            <svg class="token-svg" width={num(w)} height={num(h)} aria-hidden="true" focusable="false">{ draw.finish() }</svg>
        }
    }

    pub(crate) fn paint(&self, draw: &mut Draw, whole: Rect) {
        let look = self.state.look();
        let proportions = Proportions::of(whole.h);
        let mut parts = Draw::new();

        self.body(&mut parts, look.body, whole, proportions);
        self.texts(&mut parts, look, whole);
        if let MessageState::Processing { from_ms, until_ms, .. } = self.state {
            bar(&mut parts, whole, (from_ms < until_ms).then_some((from_ms, until_ms)));
        }
        for (key, (is_ticked, place)) in TICK_KEYS.into_iter().zip(look.ticks(whole)) {
            tick(&mut parts, key, is_ticked, place);
        }
        if let Some((mark, place)) = look.placed_mark(whole) {
            paint_mark(&mut parts, mark, place);
        }

        let class = [self.hue.class(), proportions.class, body_class(look.body), look.class];
        draw.group("token", format!("token {}", class.join(" ")), (0.0, 0.0), parts);
    }

    fn body(&self, draw: &mut Draw, body: Body, whole: Rect, proportions: Proportions) {
        let Proportions { edge, behind, .. } = proportions;
        let rect = whole.grown(-edge / 2.0);
        let outer_radius = if body == Body::Rounded { ROUNDED * whole.h } else { radius(whole.h) };
        let corner = outer_radius - edge / 2.0;

        if body == Body::Ringed {
            draw.rect("behind", "token-ring", rect.grown(behind), corner + behind);
        } else if body == Body::Doubled {
            let card = Rect { x: rect.x - behind, y: rect.y + behind, ..rect };
            draw.rect("behind", "token-copy", card, corner);
        }

        // An inline style, because the style sheet would override a `fill` attribute.
        let stripes = (body == Body::Striped).then(|| self.hue.stripes());
        draw.styled_rect("body", "token-body", rect, corner, stripes);
    }

    fn texts(&self, draw: &mut Draw, look: Look, whole: Rect) {
        let px = label_px(self.label, whole, self.px.min(whole.h * 0.7).max(LEAST_PX));
        let room = whole.w - 6.0;
        let label_w = width(self.label, px);

        // The bar and the circles take the lower edge.
        let (x, mut y) = whole.centre();
        if look.body == Body::Solid || !look.ticks(whole).is_empty() {
            y -= whole.h * BAR_THICKNESS;
        }

        let label_y = y - self.event.map_or(0.0, |(_, event_px)| event_px * 0.58);
        let compressed = (label_w > room).then_some(room);
        draw.label("label", "token-label", (x, label_y), self.label, Some(px), compressed);
        if matches!(look.body, Body::Struck | Body::Dotted) {
            let length = label_w.min(room);
            draw.path(
                "strike",
                "token-strike",
                Path::at(x - length / 2.0, label_y).dh(length).done(),
            );
        }

        if let Some((event, event_px)) = self.event {
            let text = truncated(event, event_px, room);
            let at = (x, y + px * 0.5);
            draw.label("event", "token-label token-event", at, &text, Some(event_px), None);
        }
    }
}

fn body_class(body: Body) -> &'static str {
    match body {
        Body::Solid => "is-solid-body",
        Body::Outlined | Body::Striped | Body::Rounded => "is-outlined",
        Body::Ringed => "is-ringed",
        Body::Dashed => "is-dashed",
        Body::Thin(_) => "is-thin",
        Body::Tinted => "is-tinted",
        Body::Edged | Body::Doubled => "is-tinted is-edged",
        Body::Grey => "is-grey",
        Body::Struck => "is-grey is-edged",
        Body::Dotted => "is-dotted",
    }
}

/// Draws the progress of a listener call. Without a time span, it has a fixed length.
fn bar(draw: &mut Draw, whole: Rect, span: Option<(i64, i64)>) {
    let thickness = (whole.h * BAR_THICKNESS).max(2.0);
    let inset = whole.h * BAR_INSET;
    let y = whole.bottom() - 2.0 * thickness;

    let line = Path::at(whole.x + inset, y).h(whole.right() - inset).done();
    draw.stroke("track", "band-track", line.clone(), thickness);
    draw.band("band", "band", line, thickness, (span, false));
}

/// Draws the circle of one consumer group, which is ticked if that has committed.
pub(crate) fn tick(draw: &mut Draw, key: &'static str, is_ticked: bool, place: Rect) {
    let mut parts = Draw::new();
    parts.circle("circle", "tick-circle", place.centre(), place.w / 2.0 - 0.75);
    if is_ticked {
        let unit = place.w / 16.0;
        let start = Path::at(place.x + 4.5 * unit, place.y + 8.4 * unit);
        parts.path(
            "check",
            "tick-check",
            start.l(2.4 * unit, 2.4 * unit).l(4.6 * unit, -5.4 * unit).done(),
        );
    }
    draw.group(key, classes("tick", &[(is_ticked, "is-ticked")]), (0.0, 0.0), parts);
}

fn paint_mark(draw: &mut Draw, mark: Mark, place: Rect) {
    let mut parts = Draw::new();
    parts.rect("pill", "badge-pill", place.grown(1.0), place.h / 2.0 + 1.0);

    match mark {
        Mark::Reason(sign) | Mark::Harm(sign) => {
            let side = MARK_FONT * place.h;
            let corner = place.centred(side, side);
            let transform =
                format!("{} scale({})", translate(corner.x, corner.y), num(side / 16.0));
            parts
                .node(html! { <path key="sign" class="token-sign" {transform} d={lines(sign)} /> });
        }
        Mark::Failures(_) | Mark::Seconds(_) => {
            let text = mark.text().unwrap_or_default();
            let px = (MARK_FONT * place.h).max(LEAST_PX);
            parts.label("count", "badge-text", place.centre(), &text, Some(px), None);
        }
    }
    draw.group("mark", classes("token-mark", &[(mark.is_harm(), "is-harm")]), (0.0, 0.0), parts);
}

/// Returns the strokes of a sign, on a grid of 16 units.
fn lines(sign: Sign) -> &'static str {
    match sign {
        Sign::Send => "M2.5 8h10M8.5 3.6L13 8l-4.5 4.4",
        Sign::Clock => "M7 2.8V9l4.6 2.6",
        Sign::Pause => Icon::Pause.paths().0,
        Sign::Hourglass => "M4 2.4h8l-8 11.2h8z",
        Sign::Check => Icon::Check.paths().0,
        Sign::Swap => "M14 5H2.5l3-3M2 11h11.5l-3 3",
        Sign::Copy => "M6 6h7.5v7.5H6zM2.5 10V2.5H10",
        Sign::Cross => Icon::Cross.paths().0,
        Sign::Exclamation => "M8 2.8v6.4M8 13v.2",
    }
}
