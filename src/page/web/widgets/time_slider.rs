//! The slider and the clock of a play bar.

use lockstep_sim::base::ids::Ms;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::i18n::clock;
use crate::web::platform::paint::use_painter;

/// Returns the clock text with all digits set to 0, for reserving its width.
pub(crate) fn room(now_ms: Ms) -> String {
    clock(now_ms).replace(|c: char| c.is_ascii_digit(), "0")
}

/// Lets a slider follow the clock in every animation frame.
#[hook]
pub(crate) fn use_slider(until_ms: Ms) -> NodeRef {
    let node = use_node_ref();
    let painter = use_painter();
    let slider = node.clone();
    use_effect_with(until_ms, move |_| {
        let until_ms = until_ms.max(1) as f64;
        let mut written = -1;
        let handle = painter.add(move |at| {
            let thousandths = (at.now_ms / until_ms * 1_000.0).round().clamp(0.0, 1_000.0) as i32;
            if let Some(slider) =
                slider.cast::<HtmlInputElement>().filter(|_| written != thousandths)
            {
                written = thousandths;
                slider.set_value(&at.now_ms.round().to_string());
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
