//! Per-frame DOM updates that bypass Yew: countdowns, rings, clocks and callbacks registered by
//! components. Only changed values are written.
//!
//! Yew owns the DOM structure. An element with a `data-timed` attribute gets its text or dash
//! pattern from this module and must have no Yew children. [`Timed`] builds the attribute value.
//!
//! These elements are collected again after every render, so collection must be cheap: it uses one
//! selector and one attribute, and finds an element's cached output through an index stored on the
//! element.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, Node};
use yew::prelude::*;

/// Minimum real time between ring updates.
const RINGS_MS: f64 = 30.0;
/// With more timed elements than this, the rings are small, and move only as often as the countdowns.
const MANY_TIMERS: usize = 40;
const MANY_RINGS_MS: f64 = 100.0;

/// Timing information for one paint.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Instant {
    /// Virtual time in fractional ms.
    pub now_ms: f64,
    /// Real time of the frame, with the same origin as `performance.now()`.
    pub real_ms: f64,
    /// Whether playback is running.
    pub playing: bool,
    /// Playback speed, in virtual ms per real ms.
    pub speed: f64,
    /// Revision of the displayed frame.
    pub revision: u64,
}

/// A paint callback. Returns true to request another animation frame even while paused.
pub(crate) type Paint = Box<dyn FnMut(&Instant) -> bool>;

/// Registry of paint callbacks and timed elements. Clones share it.
#[derive(Clone, Default)]
pub(crate) struct Painter {
    shared: Rc<Shared>,
}

#[derive(Default)]
struct Shared {
    next_id: Cell<u32>,
    paints: RefCell<Vec<(u32, Paint)>>,
    timers: RefCell<Vec<Timer>>,
    stale: Cell<bool>,
    waker: RefCell<Option<Box<dyn Fn()>>>,
    last: Cell<Option<Instant>>,
    rings_ms: Cell<f64>,
    /// Virtual time of the diagram while it is behind the clock.
    diagram_ms: Cell<Option<Ms>>,
    /// The virtual time that countdowns show, in tenths of a second.
    tenth: Cell<Ms>,
}

impl PartialEq for Painter {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.shared, &other.shared)
    }
}

/// Guard that unregisters a paint callback when dropped.
pub(crate) struct Handle {
    painter: Painter,
    id: u32,
}

impl Drop for Handle {
    fn drop(&mut self) {
        // If a paint callback drops a handle, the list is borrowed and the entry is not removed.
        if let Ok(mut paints) = self.painter.shared.paints.try_borrow_mut() {
            paints.retain(|(id, _)| *id != self.id);
        }
    }
}

impl Painter {
    /// Sets the virtual time that countdowns on the diagram show; None follows the clock.
    pub(crate) fn set_diagram_ms(&self, diagram_ms: Option<Ms>) {
        self.shared.diagram_ms.set(diagram_ms);
    }

    /// Registers a callback that runs once per animation frame and after each page render.
    pub(crate) fn add(&self, paint: impl FnMut(&Instant) -> bool + 'static) -> Handle {
        let id = self.shared.next_id.get();
        self.shared.next_id.set(id + 1);
        self.shared.paints.borrow_mut().push((id, Box::new(paint)));
        Handle { painter: self.clone(), id }
    }

    /// Marks the list of timed elements as stale. A page render does this automatically; a
    /// component that re-renders from its own state must call it.
    pub(crate) fn renew(&self) {
        self.shared.stale.set(true);
    }

    /// Requests an animation frame for a callback that has work to do while paused.
    pub(crate) fn wake(&self) {
        if let Some(waker) = &*self.shared.waker.borrow() {
            waker();
        }
    }

    /// Sets the function that requests an animation frame.
    pub(crate) fn set_waker(&self, waker: impl Fn() + 'static) {
        *self.shared.waker.borrow_mut() = Some(Box::new(waker));
    }

    /// Paints everything. Returns whether another frame is needed.
    pub(crate) fn paint(&self, at: &Instant) -> bool {
        self.shared.last.set(Some(*at));
        self.paint_timers(at);

        let mut again = false;
        for (_, paint) in self.shared.paints.borrow_mut().iter_mut() {
            again |= paint(at);
        }
        again
    }

    /// Paints the timed elements that a component has rendered after this frame's paint.
    pub(crate) fn repaint_timers(&self) {
        self.renew();
        if let Some(at) = self.shared.last.get() {
            self.paint_timers(&at);
        }
    }

    fn paint_timers(&self, at: &Instant) {
        let stale = self.shared.stale.replace(false);
        if stale {
            let mut timers = self.shared.timers.borrow_mut();
            *timers = collect(std::mem::take(&mut *timers));
        }
        let has_many = self.shared.timers.borrow().len() > MANY_TIMERS;
        let interval_ms = if has_many { MANY_RINGS_MS } else { RINGS_MS };

        // Update all rings together, so that the frames in between have nothing to repaint.
        let rings = stale || !at.playing || at.real_ms - self.shared.rings_ms.get() >= interval_ms;
        if rings {
            self.shared.rings_ms.set(at.real_ms);
        }
        let tenth = at.now_ms as Ms / 100;
        let is_new_tenth = self.shared.tenth.replace(tenth) != tenth;
        let figures = if has_many { rings } else { is_new_tenth || stale || !at.playing };
        for timer in self.shared.timers.borrow_mut().iter_mut() {
            let is_due = match timer.cadence {
                Cadence::Frame => true,
                Cadence::Rings => rings,
                Cadence::Tenth => figures,
            };
            if is_due {
                let diagram_ms = self.shared.diagram_ms.get().filter(|_| timer.is_in_diagram);
                timer.paint(diagram_ms.map_or(at.now_ms, |ms| ms as f64));
            }
        }
    }
}

/// Returns the page's painter from the Yew context.
#[hook]
pub fn use_painter() -> Painter {
    use_context::<Painter>().unwrap_or_default()
}

/// A time-dependent display, encoded in an element's `data-timed` attribute.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Timed<'a> {
    /// Remaining time, as text.
    Left {
        /// The deadline.
        until_ms: Ms,
        /// Whether to show whole seconds only.
        seconds: bool,
        /// Text to show after the deadline.
        past: Option<&'a str>,
    },
    /// Elapsed time, as text.
    Since {
        /// Start time.
        from_ms: Ms,
    },
    /// Remaining fraction of an interval, as the dash of a path with `pathLength="100"`.
    Drains {
        /// Start time.
        from_ms: Ms,
        /// End time.
        until_ms: Ms,
    },
    /// Elapsed fraction of an interval, drawn like [`Self::Drains`].
    Fills {
        /// Start time.
        from_ms: Ms,
        /// End time.
        until_ms: Ms,
    },
    /// The current virtual time, as text.
    Clock,
}

impl Timed<'_> {
    /// The attribute name.
    pub(crate) const ATTRIBUTE: &'static str = "data-timed";

    /// Encodes the attribute value.
    pub(crate) fn value(self) -> String {
        match self {
            Self::Left { until_ms, seconds, past } => {
                let unit = if seconds { 's' } else { '-' };
                format!("left {until_ms} {unit} {}", past.unwrap_or_default())
            }
            Self::Since { from_ms } => format!("since {from_ms}"),
            Self::Drains { from_ms, until_ms } => format!("drains {from_ms} {until_ms}"),
            Self::Fills { from_ms, until_ms } => format!("fills {from_ms} {until_ms}"),
            Self::Clock => "clock".to_owned(),
        }
    }

    fn of(value: &str) -> Option<Timed<'_>> {
        let mut words = value.splitn(4, ' ');
        let kind = words.next()?;
        let mut instant = || words.next()?.parse().ok();
        Some(match kind {
            "left" => {
                let until_ms = instant()?;
                let seconds = words.next()? == "s";
                Timed::Left { until_ms, seconds, past: words.next().filter(|p| !p.is_empty()) }
            }
            "since" => Timed::Since { from_ms: instant()? },
            "drains" => Timed::Drains { from_ms: instant()?, until_ms: instant()? },
            "fills" => Timed::Fills { from_ms: instant()?, until_ms: instant()? },
            _ => Timed::Clock,
        })
    }

    fn cadence(self) -> Cadence {
        match self {
            Self::Clock => Cadence::Frame,
            Self::Drains { .. } | Self::Fills { .. } => Cadence::Rings,
            Self::Left { .. } | Self::Since { .. } => Cadence::Tenth,
        }
    }

    /// Returns the text or dash pattern at virtual time `exact`.
    fn shown(self, exact: f64) -> String {
        let now = exact as i64;
        // Quantize the time, so that all countdowns change in the same frame.
        let tenth = now - now.rem_euclid(100);
        match self {
            Self::Left { until_ms, past: Some(past), .. } if until_ms <= now => past.to_owned(),
            Self::Left { until_ms, seconds: true, .. } => crate::i18n::left_seconds(until_ms - now),
            // Round up from the value at the end of the current tenth.
            Self::Left { until_ms, .. } => crate::i18n::left(until_ms - tenth - 99),
            Self::Since { from_ms } => crate::i18n::left(tenth - from_ms),
            Self::Clock => crate::i18n::clock(now),
            Self::Drains { from_ms, until_ms } => dash(1.0 - share((from_ms, until_ms), exact)),
            Self::Fills { from_ms, until_ms } => dash(share((from_ms, until_ms), exact)),
        }
    }
}

fn share((from_ms, until_ms): (Ms, Ms), exact: f64) -> f64 {
    let (from, until) = (from_ms as f64, until_ms as f64);
    ((exact - from) / (until - from).max(1.0)).clamp(0.0, 1.0)
}

/// Formats a dash pattern in steps of 0.5%, which is less than a pixel on the longest ring. A
/// one-minute lease then needs about three DOM writes per second.
fn dash(share: f64) -> String {
    let halves = (share * 200.0).round() as u32;
    format!("{}.{} 200", halves / 2, halves % 2 * 5)
}

/// Update frequency of a timed element during playback.
#[derive(Clone, Copy, PartialEq)]
enum Cadence {
    Frame,
    Rings,
    Tenth,
}

struct Timer {
    cadence: Cadence,
    element: Element,
    is_in_diagram: bool,
    /// The element's text node. It is reused, because a new node would need a full layout.
    text: Option<Node>,
    value: String,
    last: String,
}

impl Timer {
    fn paint(&mut self, exact: f64) {
        let Some(timed) = Timed::of(&self.value) else { return };
        let shown = timed.shown(exact);
        if shown == self.last {
            return;
        }
        if self.cadence == Cadence::Rings {
            // Fails only for an invalid attribute name.
            let _ = self.element.set_attribute("stroke-dasharray", &shown);
        } else {
            self.write(&shown);
        }
        self.last = shown;
    }

    fn write(&mut self, shown: &str) {
        match &self.text {
            Some(text) => text.set_node_value(Some(shown)),
            None => {
                self.element.set_text_content(Some(shown));
                self.text = self.element.first_child();
            }
        }
    }
}

/// Name of the JavaScript property that holds an element's index in the timer list.
const NUMBER: &str = "__timed";

/// Collects the timed elements after a render. Cached output carries over from `before`, so that it
/// is not read back from the DOM.
fn collect(before: Vec<Timer>) -> Vec<Timer> {
    let Some(document) = web_sys::window().and_then(|window| window.document()) else {
        return Vec::new();
    };
    let name = JsValue::from_str(NUMBER);
    let mut before: Vec<Option<Timer>> = before.into_iter().map(Some).collect();
    let mut list = Vec::with_capacity(before.len());
    for element in elements(&document, "[data-timed]") {
        let Some(value) = element.get_attribute(Timed::ATTRIBUTE) else { continue };
        let Some(cadence) = Timed::of(&value).map(Timed::cadence) else { continue };
        let number = js_sys::Reflect::get(&element, &name).ok().and_then(|n| n.as_f64());
        // An element that was absent for a while has a stale index, so check its identity.
        let known =
            number.and_then(|n| before.get_mut(n as usize)?.take_if(|t| t.element == element));
        let place = list.len() as f64;
        if number != Some(place) {
            // Setting a property on an element cannot fail.
            let _ = js_sys::Reflect::set(&element, &name, &place.into());
        }
        let is_in_diagram = match &known {
            Some(timer) => timer.is_in_diagram,
            None => matches!(element.closest(".stage-canvas"), Ok(Some(_))),
        };
        let (text, last) = known.map(|timer| (timer.text, timer.last)).unwrap_or_default();
        list.push(Timer { cadence, element, is_in_diagram, text, value, last });
    }
    list
}

/// Paints the timed elements below `root` for a time of their own, and stops them from following the
/// clock.
pub(crate) fn paint_still(root: &Element, now_ms: Ms) {
    while let Ok(Some(element)) = root.query_selector("[data-timed]") {
        let value = element.get_attribute(Timed::ATTRIBUTE).unwrap_or_default();
        if element.remove_attribute(Timed::ATTRIBUTE).is_err() {
            return;
        }
        if let Some(cadence) = Timed::of(&value).map(Timed::cadence) {
            Timer { cadence, element, is_in_diagram: true, text: None, value, last: String::new() }
                .paint(now_ms as f64);
        }
    }
}

/// Returns the elements that match a selector.
pub(crate) fn elements(document: &Document, selector: &str) -> impl Iterator<Item = Element> {
    let list = document.query_selector_all(selector).ok();
    let count = list.as_ref().map_or(0, web_sys::NodeList::length);
    (0..count).filter_map(move |index| Some(list.as_ref()?.item(index)?.unchecked_into()))
}
