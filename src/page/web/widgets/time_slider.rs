//! The slider and the clock of a play bar.

use lockstep_sim::base::ids::Ms;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::base::time_axis::TimeAxis;
use crate::i18n::clock;
use crate::web::platform::paint::use_painter;

/// Returns the clock text with all digits set to 0, for reserving its width.
pub(crate) fn room(now_ms: Ms) -> String {
    clock(now_ms).replace(|c: char| c.is_ascii_digit(), "0")
}

/// Lets a slider follow the clock in every animation frame.
#[hook]
pub(crate) fn use_slider(axis: TimeAxis) -> NodeRef {
    let node = use_node_ref();
    let painter = use_painter();
    let slider = node.clone();
    use_effect_with(axis, move |axis| {
        let axis = axis.clone();
        let mut written = -1;
        let handle = painter.add(move |at| {
            let now_ms = at.now_ms.round() as Ms;
            let thousandths = axis.permille(now_ms).clamp(0, 1_000);
            if let Some(slider) =
                slider.cast::<HtmlInputElement>().filter(|_| written != thousandths)
            {
                written = thousandths;
                slider.set_value(&axis.position(now_ms).to_string());
                let done = format!("{}.{}%", thousandths / 10, thousandths % 10);
                // Setting a custom property on an inline style cannot fail.
                let _ = slider.style().set_property("--done", &done);
            }
            false
        });
        move || drop(handle)
    });
    node
}
