//! Timeline ruler and grid lines, rendered once per sheet.

use lockstep_sim::base::ids::Ms;
use yew::prelude::*;

use super::geometry::{Px, View, label_px, tick_text};
use super::row::Sheet;
use crate::diagram::geometry::Rect;
use crate::diagram::svg::{Path, num};

/// Half-width of the divergence marker including its padding, in px.
const DIVERGENCE_PX: f64 = 12.0;

/// Properties of [`Ruler`] and [`Lines`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    /// The sheet to draw on.
    pub sheet: Sheet,
    /// Position of the divergence marker in a comparison.
    #[prop_or_default]
    pub divergence_x: Option<f64>,
}

fn view_of(Sheet { base_ms, span_ms, width_px }: Sheet) -> View {
    View { base_ms, span_ms, width_px, ..View::default() }
}

/// Tick labels, except those that the divergence marker would cover.
#[component]
pub(crate) fn Ruler(Props { sheet, divergence_x }: &Props) -> Html {
    let view = view_of(*sheet);
    let label = |at_ms: Ms| {
        let text = tick_text(at_ms, view.tick_ms());
        let (x, half) = (sheet.x(at_ms), label_px(&text) / 2.0);
        let is_free = divergence_x.is_none_or(|sign| (x - sign).abs() >= DIVERGENCE_PX + half);
        let style = format!("left:{}px;width:{}px", Px(x - half), Px(2.0 * half));
        is_free.then(|| html! {
            <span key={at_ms} class="tl-tick" data-x={format!("{} {}", Px(x), Px(half))} {style}>{ text }</span>
        })
    };
    html! { <div class="tl-sheet">{ for view.ticks().filter_map(label) }</div> }
}

/// Vertical grid lines through all rows, as one path.
#[component]
pub(crate) fn Lines(Props { sheet, .. }: &Props) -> Html {
    let line = |path: Path, at_ms| path.rect(Rect { x: sheet.x(at_ms), y: 0.0, w: 1.0, h: 1.0 });
    let (d, width) = (view_of(*sheet).ticks().fold(Path::default(), line).done(), num(sheet.end()));
    html! {
        <svg class="tl-lines" viewBox={format!("0 0 {width} 1")} width={width.clone()} preserveAspectRatio="none" aria-hidden="true"><path {d} /></svg>
    }
}
