//! The workbench's marks on a picture: hovered, overtaken and differing messages, and dense traffic.

use lockstep_sim::world::subject::Subject;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::diagram::layout::{Anchor, Area as _, Picture, Shape};
use crate::diagram::svg::{Path, num};
use crate::run::flow::Flow;
use crate::web::widgets::draw::Draw;
use crate::web::widgets::token::radius;

/// Space between a shape and its mark.
const GAP: f64 = 2.0;
/// Speed of the dashes of traffic in px per real ms, and their period in the style sheet.
const DASH_SPEED: f64 = 0.09;
const DASH_PERIOD: f64 = 16.0;
const MAX_FLOW_WIDTH: f64 = 6.0;

pub(crate) fn marks(frame: &Frame, picture: &Picture) -> Html {
    let broken = frame.broken_pair();
    let mut all = Draw::new();
    let mut count = 0_usize;
    let mut add = |class: &'static str, subject, mark| {
        all.part(count, class, (0.0, 0.0), subject, mark);
        count += 1;
    };

    for item in &picture.items {
        let (Shape::Token(chip) | Shape::Sending(chip)) = &item.shape else { continue };
        let subject = Subject::Message(chip.name.msg);
        let around = item.rect.grown(GAP);
        let ring = || {
            let mut draw = Draw::new();
            draw.rect("ring", "ring", around, radius(item.rect.h) + GAP);
            draw
        };

        if broken.contains(&Some(chip.name.msg)) {
            add("is-broken", subject, ring());
        }
        if frame.hover == Some(subject) {
            add("is-hovered", subject, ring());
        }
        if frame.differs(chip.name.msg) {
            let line =
                Path::at(item.rect.x + GAP, around.bottom() + 1.0).h(item.rect.right() - GAP);
            add("is-different", subject, difference(line));
        }
    }

    for (anchor, rect) in picture.anchors() {
        let Anchor::QueueRow(queue) = anchor else { continue };
        if frame.parting.contains(queue) {
            let line = Path::at(rect.x - GAP, rect.y + GAP).v(rect.bottom() - GAP);
            add("is-different", Subject::Queue(*queue), difference(line));
        }
    }

    all.node(traffic(frame.core.read().trail().flow(), picture));
    all.finish()
}

fn difference(line: Path) -> Draw {
    let mut draw = Draw::new();
    draw.path("line", "differs", line.done());
    draw
}

/// Draws the recent traffic as moving dashes: into a queue along its top, and out of it along its bottom.
fn traffic(flow: &Flow, picture: &Picture) -> Html {
    let mut wires = Vec::new();
    for (anchor, rect) in picture.anchors() {
        let Anchor::QueueRow(queue) = anchor else { continue };
        let traffic = flow.of(*queue);
        let (middle, _) = rect.centre();

        let halves = [(traffic.stored, rect.x, rect.y), (traffic.delivered, middle, rect.bottom())];
        for (count, x, y) in halves.into_iter().filter(|(count, ..)| *count > 0.0) {
            // Whole pixels, so that the attribute rarely changes.
            let width = (2.0 + count.max(1.0).log2() / 2.0).min(MAX_FLOW_WIDTH).round();
            let path = Path::at(x, y).dh(rect.w / 2.0);
            wires.push(html! { <path d={path.done()} stroke-width={num(width)} /> });
        }
    }

    let offset = -(flow.age_ms() * DASH_SPEED % DASH_PERIOD);
    html! { <g key="flow" class="flow" stroke-dashoffset={num(offset)}>{ for wires }</g> }
}
