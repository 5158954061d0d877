//! Draggable splitters for the panel's width and the timeline's height. Both sizes are persisted.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::web::platform::viewport;

/// Identifies a splitter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Line {
    /// Left edge of the panel.
    Panel,
    /// Upper edge of the timeline.
    Timeline,
}

impl Line {
    /// Returns the CSS custom property and the storage key for this size.
    fn names(self) -> (&'static str, &'static str) {
        match self {
            Self::Panel => ("--panel-chosen", "lockstep.panel"),
            Self::Timeline => ("--timeline-chosen", "lockstep.timeline"),
        }
    }

    fn min_px(self) -> f64 {
        match self {
            Self::Panel => 320.0,
            Self::Timeline => 96.0,
        }
    }

    /// Clamps a size to what fits in the window.
    fn within(self, px: f64) -> u32 {
        let all = page().map_or(f64::MAX, |page| match self {
            Self::Panel => page.0,
            Self::Timeline => page.1,
        });
        px.clamp(self.min_px(), (all * 0.6).max(self.min_px())).round() as u32
    }
}

/// Applies the persisted sizes.
pub(crate) fn restore() {
    for line in [Line::Panel, Line::Timeline] {
        let size = crate::base::preferences::read(line.names().1)
            .and_then(|size| size.parse::<u32>().ok());
        set(line, size);
    }
}

fn set(line: Line, px: Option<u32>) {
    let root = web_sys::window()
        .and_then(|w| w.document()?.document_element()?.dyn_into::<HtmlElement>().ok());
    let Some(style) = root.map(|root| root.style()) else { return };
    let name = line.names().0;
    // This fails only for an invalid property name.
    let _ = match px {
        Some(px) => style.set_property(name, &format!("{px}px")),
        None => style.remove_property(name).map(|_| ()),
    };
}

/// Returns the page size in CSS pixels, excluding the zoom applied on wide screens.
fn page() -> Option<(f64, f64)> {
    let body: HtmlElement = web_sys::window()?.document()?.body()?;
    Some((f64::from(body.client_width()), f64::from(body.client_height())))
}

/// Returns the region's size for the pointer position, in the page's CSS pixels.
fn size_at(line: Line, event: &PointerEvent) -> Option<u32> {
    let region = viewport::client_rect(&event.target_dyn_into::<HtmlElement>()?.parent_element()?);
    let px = match line {
        Line::Panel => region.right() - f64::from(event.client_x()),
        Line::Timeline => region.bottom() - f64::from(event.client_y()),
    };

    let body: HtmlElement = web_sys::window()?.document()?.body()?;
    Some(line.within(px / viewport::zoom(&body)))
}

/// Properties of [`Splitter`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct Props {
    /// The splitter to render.
    pub line: Line,
    /// Accessible name and tooltip.
    pub label: &'static str,
}

/// A splitter, moved by dragging or with the arrow keys. Double-click or Home restores the default
/// size.
#[component]
pub(crate) fn Splitter(props: &Props) -> Html {
    let Props { line, label } = *props;
    let node = use_node_ref();
    let effect_node = node.clone();
    // The region's size is known only after layout.
    use_effect_with((), move |()| update_aria_value(line, &effect_node));
    let down = use_callback((), |event: PointerEvent, ()| {
        if let Some(element) = event.target_dyn_into::<HtmlElement>() {
            // Without capture, the drag merely ends when the pointer leaves the splitter.
            let _ = element.set_pointer_capture(event.pointer_id());
        }
    });
    let moved = use_callback(line, |event: PointerEvent, line| {
        let held = event
            .target_dyn_into::<HtmlElement>()
            .is_some_and(|e| e.has_pointer_capture(event.pointer_id()));
        if held {
            set(*line, size_at(*line, &event));
        }
    });
    let up = use_callback((line, node.clone()), |event: PointerEvent, (line, node)| {
        if let Some(px) = size_at(*line, &event) {
            crate::base::preferences::write(line.names().1, &px.to_string());
            update_aria_value(*line, node);
        }
    });
    let reset = use_callback((line, node.clone()), |_: MouseEvent, (line, node)| {
        choose(*line, None);
        update_aria_value(*line, node);
    });
    let key = use_callback((line, node.clone()), |event: KeyboardEvent, (line, node)| {
        let by = match (line, event.key().as_str()) {
            (Line::Panel, "ArrowLeft") | (Line::Timeline, "ArrowUp") => STEP_PX,
            (Line::Panel, "ArrowRight") | (Line::Timeline, "ArrowDown") => -STEP_PX,
            (_, "Home") => 0.0,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        let next = region_px(*line, node).filter(|_| by != 0.0).map(|px| line.within(px + by));
        choose(*line, next);
        update_aria_value(*line, node);
    });
    let (class, orientation) = match line {
        Line::Panel => ("splitter is-panel", "vertical"),
        Line::Timeline => ("splitter is-timeline", "horizontal"),
    };
    html! {
        <div ref={node} {class} title={label} role="separator" tabindex="0" aria-label={label} aria-orientation={orientation}
            aria-valuemin={line.min_px().to_string()} onpointerdown={down} onpointermove={moved} onpointerup={up} ondblclick={reset} onkeydown={key}></div>
    }
}

/// Distance moved per arrow key press.
const STEP_PX: f64 = 16.0;

/// Sets and persists a region's size; `None` restores the default.
fn choose(line: Line, px: Option<u32>) {
    crate::base::preferences::write(
        line.names().1,
        &px.map(|px| px.to_string()).unwrap_or_default(),
    );
    set(line, px);
}

/// Returns the current size of the splitter's region.
fn region_px(line: Line, node: &NodeRef) -> Option<f64> {
    let region = node.cast::<HtmlElement>()?.parent_element()?;
    Some(f64::from(match line {
        Line::Panel => region.client_width(),
        Line::Timeline => region.client_height(),
    }))
}

/// Reports the region's size to screen readers through `aria-valuenow`.
fn update_aria_value(line: Line, node: &NodeRef) {
    if let Some((px, element)) = region_px(line, node).zip(node.cast::<HtmlElement>()) {
        // This fails only for an invalid attribute name.
        let _ = element.set_attribute("aria-valuenow", &px.round().to_string());
    }
}
