//! Timeline input handling: clicking and dragging seek, and the wheel zooms and pans.

use std::cell::Cell;
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use lockstep_sim::base::ids::MsgId;
use lockstep_sim::world::subject::Subject;
use lockstep_view::compare::Side;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::SharedView;
use crate::app::msg::{Msg, Tab};
use crate::app::msg::{PanelMsg, PlaybackMsg, RunMsg};
use crate::diagram::svg::subject_of;
use crate::web::platform::viewport;
use crate::web::screens::actions;

/// Pointer movement below this distance counts as a click.
const CLICK_PX: i32 = 4;

/// Wheel distance per zoom step. A mouse wheel covers it in one notch, a trackpad pinch in many
/// small events.
const ZOOM_STEP_PX: f64 = 50.0;

/// A bar's message, and whether it belongs to the second run of a comparison.
type Bar = (MsgId, bool);

/// Drag state: whether the button is down, and the bar pressed if the pointer has not moved since.
#[derive(Clone, Copy, Default)]
struct Drag {
    active: bool,
    on_bar: Option<Bar>,
    from_x: i32,
}

/// State shared by the handlers.
#[derive(Clone)]
struct HandlerState {
    root: NodeRef,
    tracks: NodeRef,
    view: SharedView,
    again: Callback<()>,
    on: Callback<Msg>,
    on_second: Callback<Msg>,
    drag: Rc<Cell<Drag>>,
    /// The bar that was pressed last.
    pressed: Rc<Cell<Option<Bar>>>,
    hovered: Rc<Cell<Option<Bar>>>,
    /// Whether the minimap's viewport is being dragged.
    on_map: Rc<Cell<bool>>,
    /// Signed wheel distance since the last zoom step.
    wheel_px: Rc<Cell<f64>>,
}

/// Event handlers of the timeline, created once.
#[derive(Clone)]
pub(crate) struct Handlers {
    /// Begins a drag.
    pub down: Callback<PointerEvent>,
    /// Continues a drag.
    pub go: Callback<PointerEvent>,
    /// Ends a drag; a click on a bar selects its message.
    pub up: Callback<PointerEvent>,
    /// Updates the hovered bar.
    pub over: Callback<PointerEvent>,
    /// Clears the hovered bar.
    pub leave: Callback<PointerEvent>,
    /// Zooms to the double-clicked entity.
    pub twice: Callback<MouseEvent>,
    /// Opens the context menu.
    pub menu: Callback<MouseEvent>,
    /// Zooms with plus and minus, and pans with Page Up and Page Down.
    pub key: Callback<KeyboardEvent>,
    /// Zooms in (`true`) or out.
    pub zoom: Callback<bool>,
    /// Shows the focus ring.
    pub focus: Callback<FocusEvent>,
    /// Hides the focus ring.
    pub blur: Callback<FocusEvent>,
    /// Pans a focused mark into view.
    pub reveal: Callback<FocusEvent>,
    /// Handlers of the minimap.
    pub map: MinimapHandlers,
}

/// Event handlers of the minimap, where clicking or dragging moves the window.
#[derive(Clone)]
pub(crate) struct MinimapHandlers {
    /// Begins a drag.
    pub down: Callback<PointerEvent>,
    /// Continues a drag.
    pub go: Callback<PointerEvent>,
    /// Ends a drag.
    pub up: Callback<PointerEvent>,
}

/// Creates the timeline's handlers. The wheel listener is attached directly, because Yew's passive
/// listeners cannot prevent the browser's own zoom.
#[hook]
pub fn use_handlers(
    root: &NodeRef,
    tracks: &NodeRef,
    view: &SharedView,
    again: &Callback<()>,
    ons: (&Callback<Msg>, &Callback<Msg>),
) -> Rc<Handlers> {
    let state = HandlerState {
        root: root.clone(),
        tracks: tracks.clone(),
        view: view.clone(),
        again: again.clone(),
        on: ons.0.clone(),
        on_second: ons.1.clone(),
        drag: Rc::default(),
        pressed: Rc::default(),
        hovered: Rc::default(),
        on_map: Rc::default(),
        wheel_px: Rc::default(),
    };
    {
        let (root, state) = (root.clone(), state.clone());
        use_effect_with((), move |()| {
            let listener = root.cast::<Element>().map(|root| {
                let options = EventListenerOptions::enable_prevent_default();
                EventListener::new_with_options(&root, "wheel", options, move |event| {
                    state.wheel(event.unchecked_ref());
                })
            });
            move || drop(listener)
        });
    }
    use_memo((), move |()| Handlers::of(&state))
}

impl Handlers {
    fn of(state: &HandlerState) -> Self {
        /// Binds a handler to the shared state.
        fn bound<E: 'static>(
            state: &HandlerState,
            f: impl Fn(&HandlerState, E) + 'static,
        ) -> Callback<E> {
            let state = state.clone();
            Callback::from(move |event: E| f(&state, event))
        }
        Self {
            down: bound(state, HandlerState::down),
            go: bound(state, HandlerState::go),
            up: bound(state, HandlerState::up),
            over: bound(state, HandlerState::over),
            leave: bound(state, |state, _: PointerEvent| state.hover(None)),
            twice: bound(state, HandlerState::twice),
            menu: bound(state, HandlerState::menu),
            key: bound(state, HandlerState::key),
            zoom: bound(state, |state, closer: bool| state.zoom(closer, None)),
            map: MinimapHandlers {
                down: bound(state, HandlerState::map_down),
                go: bound(state, HandlerState::map_go),
                up: bound(state, |state, _: PointerEvent| state.on_map.set(false)),
            },
            reveal: bound(state, HandlerState::reveal),
            focus: bound(state, |state, _: FocusEvent| state.show_focus(true)),
            blur: bound(state, |state, _: FocusEvent| state.show_focus(false)),
        }
    }
}

/// Returns the bar that an event targets.
fn bar_of(event: &PointerEvent) -> Option<Bar> {
    let target: Element = event.target()?.dyn_into().ok()?;
    let bar = target.closest("[data-msg]").ok()??;
    let second = bar.closest(".tl-row[data-run]").ok()?.is_some();
    Some((MsgId(bar.get_attribute("data-msg")?.parse().ok()?), second))
}

/// Returns the subject of the row label that an event targets, and whether it is in the second run.
fn name_of(event: &MouseEvent) -> Option<(Subject, bool)> {
    let name = event.target_dyn_into::<Element>()?.closest(".tl-name").ok()??;
    let subject = subject_of(&name.get_attribute("data-subject")?)?;
    Some((subject, name.has_attribute("data-run")))
}

/// Returns the minimap element that an event targets.
fn strip_of(event: &PointerEvent) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest(".tl-map").ok()?
}

impl HandlerState {
    /// Converts a client x coordinate to a fraction of the tracks' width.
    fn share(&self, client_x: i32) -> Option<f64> {
        let tracks = self.tracks.cast::<Element>()?;
        Some(viewport::fraction_of_width(&tracks, client_x).clamp(0.0, 1.0))
    }

    fn seek(&self, client_x: i32) {
        if let Some(share) = self.share(client_x) {
            let at_ms = self.view.borrow_mut().point_at(share);
            self.on.emit(Msg::Playback(PlaybackMsg::Scrub(at_ms)));
        }
    }

    /// Sets `data-focused` on the root, because the focus ring is drawn outside the scroll
    /// container.
    fn show_focus(&self, has_focus: bool) {
        let (Some(root), Some(tracks)) =
            (self.root.cast::<Element>(), self.tracks.cast::<Element>())
        else {
            return;
        };
        // These calls fail only for an invalid attribute name.
        let _ = match has_focus && tracks.matches(":focus-visible").unwrap_or(false) {
            true => root.set_attribute("data-focused", ""),
            false => root.remove_attribute("data-focused"),
        };
    }

    fn down(&self, event: PointerEvent) {
        if event.button() != 0 {
            return;
        }
        let on_bar = bar_of(&event);
        self.pressed.set(on_bar);
        self.drag.set(Drag { active: true, on_bar, from_x: event.client_x() });
        if let Some(tracks) = self.tracks.cast::<HtmlElement>() {
            // Capture fails only if the pointer is already gone, which is harmless.
            let _ = tracks.set_pointer_capture(event.pointer_id());
        }
        if on_bar.is_none() {
            self.seek(event.client_x());
        }
    }

    fn go(&self, event: PointerEvent) {
        let mut drag = self.drag.get();
        if !drag.active {
            return;
        }
        if drag.on_bar.is_some() {
            if (event.client_x() - drag.from_x).abs() < CLICK_PX {
                return;
            }
            drag.on_bar = None;
            self.drag.set(drag);
        }
        self.seek(event.client_x());
    }

    fn up(&self, event: PointerEvent) {
        let drag = self.drag.replace(Drag::default());
        if let (true, Some((msg, second))) =
            (drag.active && event.type_() == "pointerup", drag.on_bar)
        {
            self.on_run(second).emit(Msg::Run(RunMsg::Select(Some(Subject::Message(msg)))));
            self.on.emit(Msg::Panel(PanelMsg::OpenTab(Tab::Why)));
        }
    }

    /// Handles a double-click. The tracks capture the pointer, so the event's target is never a
    /// bar.
    fn twice(&self, event: MouseEvent) {
        let bar = || self.pressed.get().map(|(msg, second)| (Subject::Message(msg), second));
        if let Some((subject, second)) = name_of(&event).or_else(bar) {
            self.on_run(second).emit(Msg::Run(RunMsg::Zoom(subject)));
        }
    }

    fn menu(&self, event: MouseEvent) {
        // The release after a long press must not count as a click.
        self.drag.take();
        let target = event.target_dyn_into::<Element>();
        let second = target.is_some_and(|target| actions::run_of(&target) == Side::Second);
        actions::asked(&event, self.on_run(second));
    }

    fn over(&self, event: PointerEvent) {
        if !self.drag.get().active {
            self.hover(bar_of(&event));
        }
    }

    /// Returns the message callback of the first or second run.
    fn on_run(&self, second: bool) -> &Callback<Msg> {
        if second { &self.on_second } else { &self.on }
    }

    fn hover(&self, bar: Option<Bar>) {
        let before = self.hovered.replace(bar);
        if before == bar {
            return;
        }
        if let Some((_, second)) = before {
            self.on_run(second).emit(Msg::Run(RunMsg::Hover(None)));
        }
        if let Some((msg, second)) = bar {
            self.on_run(second).emit(Msg::Run(RunMsg::Hover(Some(Subject::Message(msg)))));
        }
    }

    fn wheel(&self, event: &web_sys::WheelEvent) {
        let (dx, dy) = (event.delta_x(), event.delta_y());
        if event.ctrl_key() || event.meta_key() {
            event.prevent_default();
            // A wheel that reports lines or pages sends one event per notch.
            let is_pixels = event.delta_mode() == web_sys::WheelEvent::DOM_DELTA_PIXEL;
            if self.completes_zoom_step(if is_pixels { dy } else { dy * ZOOM_STEP_PX }) {
                self.zoom(dy < 0.0, self.share(event.client_x()));
            }
        } else if event.shift_key() || dx.abs() > dy.abs() {
            event.prevent_default();
            let by = if dx == 0.0 { dy } else { dx };
            let width_px = self.view.borrow().width_px;
            self.pan(by / width_px.max(1.0));
        }
    }

    /// Accumulates wheel distance and returns whether it amounts to a zoom step. Reversing the
    /// direction discards the distance so far.
    fn completes_zoom_step(&self, px: f64) -> bool {
        let before = self.wheel_px.get();
        let total = if before * px < 0.0 { px } else { before + px };
        let is_step = total.abs() >= ZOOM_STEP_PX;
        self.wheel_px.set(if is_step { 0.0 } else { total });
        is_step
    }

    fn key(&self, event: KeyboardEvent) {
        match event.key().as_str() {
            "+" | "=" => self.zoom(true, None),
            "-" | "_" => self.zoom(false, None),
            "PageDown" => self.pan(0.8),
            "PageUp" => self.pan(-0.8),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    }

    fn map_down(&self, event: PointerEvent) {
        let Some(strip) = strip_of(&event) else { return };
        if event.button() == 0 {
            self.on_map.set(true);
            // Capture fails only if the pointer is already gone, which is harmless.
            let _ = strip.set_pointer_capture(event.pointer_id());
            self.map_go(event);
        }
    }

    /// Centres the window on the time under the pointer.
    fn map_go(&self, event: PointerEvent) {
        let Some(strip) = strip_of(&event).filter(|_| self.on_map.get()) else { return };
        let Some(end_ms) = strip.get_attribute("data-end").and_then(|end| end.parse::<f64>().ok())
        else {
            return;
        };
        let share = viewport::fraction_of_width(&strip, event.client_x());
        self.view.borrow_mut().centre(share.clamp(0.0, 1.0) * end_ms);
        self.again.emit(());
    }

    /// Centres the window on the focused mark if it is out of view.
    fn reveal(&self, event: FocusEvent) {
        let mark = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let at_ms = mark.and_then(|mark| mark.get_attribute("data-at")?.parse::<f64>().ok());
        let Some(at_ms) = at_ms else { return };
        let mut view = self.view.borrow_mut();
        if (0.0..=view.width_px).contains(&view.screen_x(at_ms)) {
            return;
        }
        view.centre(at_ms);
        drop(view);
        self.again.emit(());
    }

    fn pan(&self, share: f64) {
        self.view.borrow_mut().pan(share);
        self.again.emit(());
    }

    /// Zooms around a fraction of the width, or around the playhead.
    fn zoom(&self, closer: bool, share: Option<f64>) {
        let mut view = self.view.borrow_mut();
        let keep_ms = match share {
            Some(share) => view.from_ms + share * view.span_ms,
            None => view.playhead_ms,
        };
        let span_ms = view.next_span(closer);
        view.zoom(span_ms, keep_ms);
        drop(view);
        self.again.emit(());
    }
}
