//! The layer of HTML controls over a diagram.

use yew::prelude::*;

use crate::app::frame::Frame;
use crate::diagram::geometry::Rect;
use crate::diagram::layout::Metrics;
use crate::diagram::svg::num;

/// Renders controls, each with its key and its place in the picture.
pub(crate) fn control_layer(
    frame: &Frame,
    metrics: Metrics,
    controls: impl Iterator<Item = (String, Rect, Html)>,
) -> Html {
    let scale = f64::from(frame.size.0) / metrics.width;
    let style = format!(
        "font-size:{}px;--control:{}px;scale:{scale}",
        num(metrics.px),
        num(metrics.control())
    );
    let placed = |(key, rect, control): (String, Rect, Html)| {
        let [x, y, w, h] = [rect.x, rect.y, rect.w, rect.h].map(num);
        let class = (rect.w <= metrics.control()).then_some("is-icon");
        html! { <div {key} {class} style={format!("left:{x}px;top:{y}px;width:{w}px;height:{h}px")}>{ control }</div> }
    };

    // The diagram would move its selection with the arrow keys.
    let onkeydown = |event: KeyboardEvent| {
        if event.key().starts_with("Arrow") {
            event.stop_propagation();
        }
    };
    html! { <div class="playground-controls" {style} {onkeydown}>{ for controls.map(placed) }</div> }
}
