//! Resize diagram: each listed message group in its queue before and after, joined by a link that
//! is bold if the group moves.

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_view::routing::{Landing, Row};
use yew::prelude::*;

use super::super::views;
use super::View;
use crate::diagram::geometry::Rect;
use crate::diagram::svg::wire;
use crate::state::message::MessageState;
use crate::ui::draw::{Draw, classes};
use crate::ui::token::{Hue, Look, shape};

/// Up to this count all queues are drawn; above it, only those that hold a listed group.
const MAX_BOXES: u32 = 16;
/// Token size, row height and gap between queues, in pixels.
const TOKEN: (f64, f64) = (30.0, 24.0);
const ROW: f64 = 30.0;
const GAP: f64 = 8.0;

/// A box for one queue, or for the groups on which the selector throws.
struct QueueRow<'a> {
    landing: Landing,
    rows: Vec<&'a Row>,
    y: f64,
}

impl QueueRow<'_> {
    fn height(&self) -> f64 {
        ROW * self.rows.len().max(1) as f64 + 4.0
    }
}

/// Lays out the boxes of one side from top to bottom.
fn queues<'a>(rows: &'a [Row], n: u32, of: fn(&Row) -> Landing) -> Vec<QueueRow<'a>> {
    let mut landings: Vec<Landing> = match n {
        0..=MAX_BOXES => (0..n).map(Landing::Queue).collect(),
        _ => Vec::new(),
    };
    for row in rows {
        // All invalid indices share one box, because nothing is stored for any of them.
        let landing = match of(row) {
            Landing::Throws(_) => Landing::Throws(-1),
            landing => landing,
        };
        if !landings.contains(&landing) {
            landings.push(landing);
        }
    }
    landings.order_by_key(|landing| landing.queue().unwrap_or(u32::MAX));
    let same = |a: Landing, b: Landing| match (a, b) {
        (Landing::Throws(_), Landing::Throws(_)) => true,
        (a, b) => a == b,
    };
    let mut y = 22.0;
    let mut queues = Vec::new();
    for landing in landings {
        let queue = QueueRow {
            landing,
            rows: rows.iter().filter(|row| same(of(row), landing)).collect(),
            y,
        };
        y += queue.height() + GAP;
        queues.push(queue);
    }
    queues
}

/// Renders the resize diagram card.
pub(crate) fn card(view: &View<'_>) -> Html {
    let (results, texts) = (view.results, view.texts);
    let width = f64::from(view.inner());
    let sides = [
        queues(&results.rows, results.from, |row| row.from),
        queues(&results.rows, results.to, |row| row.to),
    ];
    let end = |queues: &[QueueRow<'_>]| queues.last().map_or(0.0, |queue| queue.y + queue.height());
    let height = sides.iter().map(|queues| end(queues)).fold(40.0, f64::max) + 4.0;
    let box_w = (width * 0.34).clamp(84.0, 150.0);
    let mut draw = Draw::new();
    draw.text("from", "routing-count", (0.0, 13.0), texts.n_only(results.from));
    draw.text("to", "routing-count end", (width, 13.0), texts.n_only(results.to));
    let ends = [box_w - 10.0, width - box_w + 10.0];
    for (side, queues) in sides.iter().enumerate() {
        let mut inner = Draw::new();
        for (place, queue) in queues.iter().enumerate() {
            let mut shapes = Draw::new();
            queue_box(&mut shapes, view, side, queue, (width, box_w));
            inner.group(place, "", (0.0, 0.0), shapes);
        }
        draw.group(side, "", (0.0, 0.0), inner);
    }
    let y_of = |side: usize, row: &Row| {
        sides[side].iter().find_map(|queue| {
            let place = queue.rows.iter().position(|other| other.place == row.place)?;
            Some(queue.y + 2.0 + ROW * (place as f64 + 0.5))
        })
    };
    let mut inner = Draw::new();
    // Draw moving groups last, so that they are on top.
    let mut rows: Vec<&Row> = results.rows.iter().collect();
    rows.order_by_key(|row| row.moves());
    for row in rows {
        if let (Some(from), Some(to)) = (y_of(0, row), y_of(1, row)) {
            let class = classes("routing-link", &[(row.moves(), "moves")]);
            let mut link = Draw::new();
            link.path("link", class, wire((ends[0], from), (ends[1], to)));
            inner.group(row.place as usize, "", (0.0, 0.0), link);
        }
    }
    draw.group("links", "", (0.0, 0.0), inner);
    let moved = results.rows.iter().filter(|row| row.moves()).count() as u32;
    let alt = texts.row_alt(moved, results.rows.len(), results.from, results.to);
    let side = html! { <span class="small muted">{ texts.moves_bold() }</span> };
    let hidden = |queues: &[QueueRow<'_>], n: u32| {
        n - queues.iter().filter(|queue| queue.landing.queue().is_some()).count() as u32
    };
    let empty = hidden(&sides[0], results.from).max(hidden(&sides[1], results.to));
    let body = html! {<>
        <svg key="drawing" class="routing-svg" role="img" aria-label={alt} width={width.to_string()} height={height.to_string()}
            viewBox={format!("0 0 {width} {height}")}>{ draw.finish() }</svg>
        <p key="empty" class="small muted" hidden={empty == 0}>{ texts.empty(empty) }</p>
    </>};
    views::card("links", &texts.change_of(results.from, results.to), "", side, body)
}

fn queue_box(
    draw: &mut Draw,
    view: &View<'_>,
    side: usize,
    queue_row: &QueueRow<'_>,
    (width, box_w): (f64, f64),
) {
    let x = if side == 0 { 0.0 } else { width - box_w };
    let rect = Rect { x, y: queue_row.y, w: box_w, h: queue_row.height() };
    draw.rect("box", "routing-box", rect, 8.0);
    let name = match queue_row.landing {
        Landing::Queue(queue) => format!("q{queue}"),
        Landing::Throws(_) => view.texts.nowhere().to_owned(),
        Landing::Platform => "–".to_owned(),
    };
    let (at, class) = if side == 0 {
        ((x + 10.0, queue_row.y + 21.0), "routing-queue")
    } else {
        ((x + box_w - 10.0, queue_row.y + 21.0), "routing-queue end")
    };
    draw.text("name", class, at, name);
    for (place, row) in queue_row.rows.iter().enumerate() {
        let Some((letter, hue)) = view.results.looks.get(row.place as usize) else { continue };
        let look = Look {
            label: AttrValue::from(letter.clone()),
            hue: Hue(*hue),
            state: MessageState::Ready,
            size: TOKEN,
        };
        let mut inner = Draw::new();
        shape(&mut inner, &look);
        let x = if side == 0 { x + box_w - TOKEN.0 - 10.0 } else { x + 10.0 };
        let y = queue_row.y + 2.0 + ROW * place as f64 + (ROW - TOKEN.1) / 2.0;
        draw.group(place, "", (x, y), inner);
    }
}
