//! The counts to the right of the strips. They change with every message, so they are an HTML
//! overlay: browsers lay out a column of text lines much faster than as many SVG text elements.

use lockstep_view::stage::{LaneView, StageView};
use yew::prelude::*;

use super::{rows, LAG_END, STORED_END};
use crate::ui::stage::layout::{Layout, Rect};
use crate::ui::stage::svg::num;

/// Width of a number, in px.
const WIDTH: f64 = 52.0;

/// Renders each queue's stored message count and lag.
pub fn figures(view: &StageView, layout: &Layout) -> Html {
    let mut blocks = Vec::new();
    for column in &layout.strips {
        let rows: Vec<(&LaneView, &Rect)> = rows(view, column).collect();
        let alike = rows.chunk_by(|(upper, above), (lower, below)| {
            upper.stands.is_some() == lower.stands.is_some() && below.y - above.y == column.pitch
        });
        for rows in alike {
            let (lane, strip) = rows[0];
            let mut block = |end: f64, value: fn(&LaneView) -> i64| {
                let x = strip.right() + column.stored_w + end - WIDTH;
                let line =
                    Rect { x, y: strip.middle() - column.pitch / 2.0, w: WIDTH, h: column.pitch };
                let values: Vec<i64> = rows.iter().map(|(lane, _)| value(lane)).collect();
                blocks.push(html! { <Block {line} {values} still={lane.stands.is_some()} /> });
            };
            if column.stored_w > 0.0 {
                block(STORED_END, |lane| lane.max - lane.min);
            }
            block(LAG_END, LaneView::lag);
        }
    }
    Html::from_iter(blocks)
}

/// Properties of [`Block`].
#[derive(Clone, PartialEq, Properties)]
struct Props {
    /// Rectangle of the first line.
    line: Rect,
    values: Vec<i64>,
    still: bool,
}

/// The numbers of adjacent strips, one per line.
#[component]
fn Block(Props { line, values, still }: &Props) -> Html {
    let [x, y, w, h, all] = [line.x, line.y, line.w, line.h, line.h * values.len() as f64].map(num);
    let style = format!("left:{x}px;top:{y}px;width:{w}px;height:{all}px;line-height:{h}px");
    let lines: Vec<String> = values.iter().copied().map(crate::i18n::number).collect();
    html! { <div class={classes!("strip-figures", still.then_some("is-still"))} {style}>{ lines.join("\n") }</div> }
}
