//! Message token: colour and letter show the message group, and shape shows the state.

use yew::prelude::*;

use super::draw::Draw;
use crate::diagram::geometry::Rect;
use crate::diagram::svg::Path;

/// Palette index from 0 to 7; any other value is the neutral colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Hue(pub u8);

impl Hue {
    /// No message group.
    pub const NONE: Self = Self(u8::MAX);

    /// The CSS class that sets `--fill`, `--edge` and `--on-fill`.
    pub fn class(self) -> &'static str {
        const CLASSES: [&str; 8] = ["g0", "g1", "g2", "g3", "g4", "g5", "g6", "g7"];
        CLASSES.get(usize::from(self.0)).copied().unwrap_or("gn")
    }

    /// Returns the inline style that fills a shape with this colour's stripes.
    fn stripes(self) -> &'static str {
        const STRIPES: [&str; 8] = [
            "fill:url(#stripes-g0)",
            "fill:url(#stripes-g1)",
            "fill:url(#stripes-g2)",
            "fill:url(#stripes-g3)",
            "fill:url(#stripes-g4)",
            "fill:url(#stripes-g5)",
            "fill:url(#stripes-g6)",
            "fill:url(#stripes-g7)",
        ];
        STRIPES.get(usize::from(self.0)).copied().unwrap_or("fill:url(#stripes-gn)")
    }
}

/// Message state, as shown by the token's shape.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TokenState {
    /// Created but not yet stored.
    Initialised,
    /// Ready for delivery.
    Ready,
    /// Delivered to a consumer. The band fills over the given time span in ms; with `None`, a fixed
    /// part is drawn.
    InFlight(Option<(i64, i64)>),
    /// Delivered but held by no consumer until its invisible time ends. The band drains over the
    /// given time span in ms; with `None`, a fixed part is drawn.
    Invisible(Option<(i64, i64)>),
    /// The queue slot of a message that a consumer currently holds.
    Away,
    /// Waiting for retry after this many failures.
    Retry(u32),
    /// Blocked by another message.
    Blocked,
    /// Waiting in a delay level.
    Scheduled,
    /// Consumed.
    Acknowledged,
    /// A dead letter.
    Dead,
    /// Skipped by the consumer offset and never delivered.
    Passed,
    /// A slot reserved for a message in transit.
    Arriving,
}

/// Appearance of a token.
#[derive(Clone, Debug, PartialEq)]
pub struct Look {
    /// Label, such as `A2`.
    pub label: AttrValue,
    /// Colour.
    pub hue: Hue,
    /// State.
    pub state: TokenState,
    /// Width and height.
    pub size: (f64, f64),
    /// Whether this is a redelivery after an earlier result was discarded.
    pub again: bool,
}

/// The texts of a large token, whose sizes are given instead of derived from its height.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Lettering {
    /// Font size of the label, and the width to which it is compressed if it is too wide.
    pub px: f64,
    pub width: Option<f64>,
    /// Font size of the event and the badge.
    pub small_px: f64,
    /// The business event, below the label.
    pub event: Option<String>,
    pub badge: Option<AttrValue>,
}

/// Standard token sizes, as width and height.
pub mod size {
    /// In a full lane.
    pub const STANDARD: (f64, f64) = (36.0, 30.0);
    /// In a compact lane.
    pub const COMPACT: (f64, f64) = (36.0, 24.0);
    /// On the shelf of delayed messages.
    pub const SHELF: (f64, f64) = (36.0, 26.0);
    /// In a producer.
    pub const SMALL: (f64, f64) = (28.0, 23.0);
    /// In the legend and the trays.
    pub const LEGEND: (f64, f64) = (22.0, 18.0);
    /// In the panel's heading.
    pub const HEAD: (f64, f64) = (46.0, 38.0);
}

/// Returns the corner radius for a token height.
pub fn radius(height: f64) -> f64 {
    (height * 0.24).min(7.0).max(height * 0.17)
}

/// Estimates the width of a label at 13 px and weight 650, scaled to the token's height.
fn label_width(label: &str, height: f64) -> f64 {
    label.chars().map(|c| if c.is_ascii() { 8.7 } else { 13.0 }).sum::<f64>() * font_px(height)
        / 13.0
}

/// Minimum font size.
const MIN_FONT_PX: f64 = 11.0;

/// Returns the label's font size: 13 at the standard height, never below 11.
fn font_px(height: f64) -> f64 {
    (13.0 * (height / 30.0)).clamp(11.0, 22.0).max(if height >= 23.0 {
        13.0_f64.min(height * 0.5)
    } else {
        11.0
    })
}

/// Adds a token with its top-left corner at the origin.
pub fn shape(draw: &mut Draw, look: &Look) {
    shape_at(draw, look, (0.0, 0.0));
}

/// Adds a token with its top-left corner at `at`. The position is built into the shapes, because
/// each `transform` costs time in every frame. Only striped and hatched tokens use one, to align
/// their pattern with the corner.
pub fn shape_at(draw: &mut Draw, look: &Look, at: (f64, f64)) {
    shape_lettered(draw, look, at, None);
}

/// Like [`shape_at`], with the texts of a large token if `lettering` is given.
pub(crate) fn shape_lettered(
    draw: &mut Draw,
    look: &Look,
    at: (f64, f64),
    lettering: Option<&Lettering>,
) {
    let patterned = matches!(look.state, TokenState::Retry(_) | TokenState::Blocked);
    let (group_at, at) = if patterned { (at, (0.0, 0.0)) } else { ((0.0, 0.0), at) };
    let (w, h) = look.size;
    let r = radius(h);
    let mut inner = Draw::new();
    let inset = half_line(look.state);
    let whole = Rect { x: at.0, y: at.1, w, h };
    let (body, rx) = (whole.grown(-inset), (r - inset).max(1.0));
    if has_ground(look.state) {
        inner.rect("ground", "token-ground", body, rx);
    }
    inside(&mut inner, look, &whole, lettering.is_some());
    // Use an inline style, because the style sheet would override a `fill` attribute.
    let stripes = matches!(look.state, TokenState::Retry(_)).then(|| look.hue.stripes());
    inner.styled_rect("body", "token-body", body, rx, stripes);
    if let Some(lettering) = lettering {
        large_texts(&mut inner, look, &whole, lettering);
    } else {
        plate(&mut inner, look, &whole);
        label(&mut inner, look, &whole);
        badge(&mut inner, look, at);
    }
    let class = format!("token {} {}", look.hue.class(), state_class(look.state));
    draw.group("token", class, group_at, inner);
}

/// Whether the token needs an opaque background. Solid tokens do not, and outline-only tokens are
/// meant to be transparent.
fn has_ground(state: TokenState) -> bool {
    !matches!(
        state,
        TokenState::Ready
            | TokenState::Away
            | TokenState::Acknowledged
            | TokenState::Passed
            | TokenState::Arriving
    )
}

/// Draws the label, shrinking and then compressing it if it is too wide.
fn label(draw: &mut Draw, look: &Look, whole: &Rect) {
    let (width, height) = look.size;
    if look.state == TokenState::Arriving {
        return;
    }
    let room = width - 6.0;
    let full = font_px(height);
    let wide = |px: f64| label_width(&look.label, height) * px / full > room;
    let px = if wide(full) { MIN_FONT_PX } else { full };
    let font = (px != 13.0).then_some(px);
    let middle = (whole.x + width / 2.0, whole.middle());
    draw.label("label", "token-label", middle, &look.label, font, wide(px).then_some(room));
}

/// Draws the label, event and badge of a large token.
fn large_texts(draw: &mut Draw, look: &Look, whole: &Rect, lettering: &Lettering) {
    let (x, small_px) = (whole.x + whole.w / 2.0, lettering.small_px);
    if matches!(look.state, TokenState::Retry(_) | TokenState::Blocked) {
        let mut plate = whole.grown(-whole.h * 0.09);
        if lettering.event.is_none() {
            // One line of text leaves more of the pattern visible.
            plate.h = plate.h.min(lettering.px * 1.2);
            plate.y = whole.middle() - plate.h / 2.0;
        }
        draw.rect("plate", "token-plate", plate, radius(whole.h) / 2.0);
    }
    let rise = lettering.event.as_ref().map_or(0.0, |_| small_px * 0.58);
    draw.label(
        "label",
        "token-label",
        (x, whole.middle() - rise),
        &look.label,
        Some(lettering.px),
        lettering.width,
    );
    if let Some(event) = &lettering.event {
        let at = (x, whole.middle() + lettering.px * 0.52);
        draw.label("event", "token-label token-event", at, event, Some(small_px), None);
    }
    let text = match (look.state, &lettering.badge) {
        (TokenState::Retry(failures @ 1..), _) => format!("×{failures}"),
        (_, Some(text)) => text.to_string(),
        _ => return,
    };
    let ems = text.chars().map(|c| if c.len_utf8() < 3 { 0.6 } else { 1.0 }).sum::<f64>();
    let (w, h) = (small_px * (ems + 0.6), small_px * 1.3);
    let pill = Rect { x: whole.right() + 3.0 - w, y: whole.y - h * 0.62, w, h };
    draw.rect("pill", "badge-pill", pill, h / 2.0);
    draw.label(
        "count",
        "badge-text",
        (pill.x + w / 2.0, pill.middle()),
        &text,
        Some(small_px),
        None,
    );
}

fn half_line(state: TokenState) -> f64 {
    match state {
        TokenState::Away | TokenState::Dead => 0.75,
        TokenState::Retry(_) | TokenState::Scheduled => 0.875,
        TokenState::Blocked | TokenState::Arriving => 0.625,
        _ => 0.5,
    }
}

fn state_class(state: TokenState) -> &'static str {
    match state {
        TokenState::Initialised => "is-initialised",
        TokenState::Ready => "is-ready",
        TokenState::InFlight(_) => "is-in-flight",
        TokenState::Invisible(_) => "is-invisible",
        TokenState::Away => "is-away",
        TokenState::Retry(_) => "is-retry",
        TokenState::Blocked => "is-blocked",
        TokenState::Scheduled => "is-scheduled",
        TokenState::Acknowledged => "is-acknowledged",
        TokenState::Dead => "is-dead",
        TokenState::Passed => "is-passed",
        TokenState::Arriving => "is-arriving",
    }
}

/// Draws the interior: progress band, hatching or cross.
fn inside(draw: &mut Draw, look: &Look, whole: &Rect, is_lettered: bool) {
    let height = whole.h;
    match look.state {
        TokenState::InFlight(span) | TokenState::Invisible(span) => {
            let drains = matches!(look.state, TokenState::Invisible(_));
            let scale = (height / 30.0).max(0.75);
            // A token with large text keeps its band at the edge.
            let (band, inset) = if is_lettered || height > 42.0 {
                ((height * 0.075).max(3.0), 0.5)
            } else {
                (3.2 * scale, 2.6 * scale)
            };
            let d = ring_path(whole, inset + band / 2.0);
            draw.stroke("track", "band-track", d.clone(), band);
            draw.band("band", "band", d, band, (span, drains));
        }
        TokenState::Blocked => {
            draw.rect("hatch", "token-hatch", whole.grown(-1.0), radius(height) - 1.0);
        }
        TokenState::Dead => {
            let (x, y) = (whole.x + 3.0, whole.y + 3.0);
            let (w, h) = (whole.w - 6.0, height - 6.0);
            let cross = Path::at(x, y).l(w, h).m(x + w, y).l(-w, h);
            draw.path("cross", "token-cross", cross.done());
        }
        _ => {}
    }
}

/// Returns a rounded rectangle path that starts at the top centre and runs clockwise.
fn ring_path(whole: &Rect, inset: f64) -> String {
    let r = (radius(whole.h) - inset).max(1.5);
    let (left, right) = (whole.x + inset + r, whole.right() - inset - r);
    let side = whole.h - 2.0 * (inset + r);
    let path = Path::at(whole.x + whole.w / 2.0, whole.y + inset).h(right);
    let path = path.arc(r, r, r).dv(side).arc(r, -r, r);
    path.h(left).arc(r, -r, -r).dv(-side).arc(r, r, -r).z()
}

/// Draws a backing plate for a label on stripes or hatching.
fn plate(draw: &mut Draw, look: &Look, whole: &Rect) {
    if !matches!(look.state, TokenState::Retry(_) | TokenState::Blocked) {
        return;
    }
    let h = 17.0 * (whole.h / 30.0).max(0.72);
    let w = (label_width(&look.label, whole.h) + 6.0).min(whole.w - 4.0);
    let (x, y) = (whole.x + (whole.w - w) / 2.0, whole.y + (whole.h - h) / 2.0);
    draw.rect("plate", "token-plate", Rect { x, y, w, h }, 4.0);
}

/// Draws the failure count or the "2nd" redelivery badge.
fn badge(draw: &mut Draw, look: &Look, at: (f64, f64)) {
    let (label, class) = match (look.state, look.again) {
        (TokenState::Retry(failures), _) if failures > 0 => (format!("×{failures}"), "badge"),
        (TokenState::InFlight(_), true) => ("2nd".to_owned(), "badge badge-again"),
        _ => return,
    };
    let w = label.chars().count() as f64 * 7.0 + 9.0;
    let right = look.size.0 * 1.26;
    let mut inner = Draw::new();
    inner.rect("pill", "badge-pill", Rect { x: 0.0, y: 0.0, w, h: 16.0 }, 8.0);
    inner.text("count", "badge-text", (w / 2.0, 12.0), label);
    draw.group("badge", class, (at.0 + right - w, at.1 - 8.0), inner);
}

/// Properties of [`Token`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct Props {
    /// Appearance.
    pub look: Look,
}

/// A standalone token for use in prose, lists and headings.
#[component]
pub fn Token(props: &Props) -> Html {
    let (width, height) = props.look.size;
    // Leave space for the badge and the outline.
    let badge = matches!(props.look.state, TokenState::Retry(1..)) || props.look.again;
    let (over, right) = if badge { (9.0, width * 0.26 + 2.0) } else { (1.0, 1.0) };
    let (w, h) = (width + 1.0 + right, height + 1.0 + over);
    html! {
        <svg class="token-svg" width={w.to_string()} height={h.to_string()} viewBox={format!("-1 -{over} {w} {h}")} aria-hidden="true" focusable="false">
            { token_html(&props.look) }
        </svg>
    }
}

fn token_html(look: &Look) -> Html {
    let mut draw = Draw::new();
    shape(&mut draw, look);
    draw.finish()
}

/// SVG patterns referenced by tokens and lanes. Mount it once.
#[component]
pub fn Patterns() -> Html {
    const HUES: [u8; 9] = [0, 1, 2, 3, 4, 5, 6, 7, u8::MAX];
    html! {
        <svg class="patterns" width="0" height="0" aria-hidden="true" focusable="false">
            <defs>
                { for HUES.into_iter().map(|hue| {
                    let class = Hue(hue).class();
                    html! {
                        <pattern key={class} id={format!("stripes-{class}")} {class} width="7.8" height="7.8"
                            patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                            <rect class="stripe" width="4.2" height="7.8" />
                        </pattern>
                    }
                }) }
                <pattern key="hatch" id="hatch" width="3.4" height="3.4" patternUnits="userSpaceOnUse" patternTransform="rotate(-45)">
                    <rect class="hatch-line" width="1.05" height="3.4" />
                </pattern>
                <pattern key="hatch-light" id="hatch-light" width="4" height="4" patternUnits="userSpaceOnUse" patternTransform="rotate(-45)">
                    <rect class="hatch-light-line" width="1.2" height="4" />
                </pattern>
                <pattern key="hatch-plot" id="hatch-plot" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(-45)">
                    <rect class="hatch-plot-line" width="1.4" height="5" />
                </pattern>
                <pattern key="hatch-lane" id="hatch-lane" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(-45)">
                    <rect class="hatch-lane-line" width="1" height="5" />
                </pattern>
            </defs>
        </svg>
    }
}
