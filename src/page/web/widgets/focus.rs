//! Keyboard focus management. When the focused element is removed, hidden or disabled, the browser
//! drops the focus and keyboard users restart at the top of the page; these helpers move it to a
//! nearby element.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlElement};
use yew::Callback;

use crate::web::platform::viewport;

/// Delay that lets the page re-render after a click, in ms.
const DRAWN_AFTER_MS: u32 = 60;

/// Focuses the first visible element among those matching `selectors`.
pub(crate) fn first_seen(selectors: &[&str]) {
    let Some(document) = document() else { return };
    let find = |selector: &&str| document.query_selector(selector).ok().flatten();
    // A hidden element refuses the focus, so try the next.
    let _ = selectors.iter().filter_map(find).any(|element| is_seen(&element) && focus(&element));
}

/// Like [`first_seen`], but only if nothing has the focus.
pub(crate) fn if_nowhere(selectors: &[&str]) {
    let active = document().and_then(|document| document.active_element());
    if active.is_none_or(|element| element.tag_name() == "BODY") {
        first_seen(selectors);
    }
}

/// Focuses the panel's content, or the diagram if the panel is closed.
pub(crate) fn panel() {
    first_seen(&["#panel-body", "#stage"]);
}

/// Moves the focus to the diagram if it is inside the panel, which is about to close.
pub(crate) fn leave_panel() {
    let active = document().and_then(|document| document.active_element());
    if active.is_some_and(|element| matches!(element.closest(".panel"), Ok(Some(_)))) {
        first_seen(&["#stage"]);
    }
}

/// Focuses an element and returns whether it accepted the focus.
pub(crate) fn focus(element: &Element) -> bool {
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        // Success is checked below.
        let _ = element.focus();
    }
    document().and_then(|document| document.active_element()).as_ref() == Some(element)
}

/// Returns a handler that sends a request, and then moves the focus to an element that it shows.
pub(crate) fn after_sending<E: 'static, T: Clone + 'static>(
    selector: &'static str,
    send: &Callback<T>,
    request: T,
) -> Callback<E> {
    send.reform(move |_| {
        when_drawn(selector);
        request.clone()
    })
}

/// Moves the focus with the left and right arrow keys, among the items of the list that has it.
pub(crate) fn along(event: &web_sys::KeyboardEvent, items: &str) -> Option<()> {
    let step = match &*event.key() {
        "ArrowLeft" => -1,
        "ArrowRight" => 1,
        _ => return None,
    };
    // The page would step through the run.
    event.prevent_default();

    let own: Element = event.target()?.dyn_into().ok()?;
    let all = own.closest("ol").ok()??.query_selector_all(items).ok()?;
    let index: u32 = (0..all.length()).find(|index| own.is_same_node(all.item(*index).as_ref()))?;
    let next = all.item(index.checked_add_signed(step)?)?;
    focus(next.dyn_ref()?).then_some(())
}

/// Focuses an element after the next render, even if it is scrolled out of view.
pub(crate) fn when_drawn(selector: &'static str) {
    let look = move || {
        let found = document().and_then(|document| document.query_selector(selector).ok()?);
        // If the element is missing or not focusable, the focus stays where it is.
        found.is_some_and(|element| focus(&element))
    };
    Timeout::new(DRAWN_AFTER_MS, move || {
        look();
    })
    .forget();
}

/// Clicks a button after the next render.
pub(crate) fn press_when_drawn(selector: &'static str) {
    let press = move || {
        let found = document().and_then(|document| document.query_selector(selector).ok()?);
        if let Some(button) = found.and_then(|found| found.dyn_into::<HtmlElement>().ok()) {
            button.click();
        }
    };
    Timeout::new(DRAWN_AFTER_MS, press).forget();
}

fn document() -> Option<Document> {
    web_sys::window()?.document()
}

/// Whether an element is visible, inside the viewport and not scrolled out of its panel.
pub(crate) fn is_in_view(element: &Element) -> bool {
    // The selector is valid, so this cannot fail.
    let body = element.closest(".panel-body").ok().flatten();
    let shown = body.is_none_or(|body| {
        let (body, own) = (viewport::client_rect(&body), viewport::client_rect(element));
        (body.top..=body.bottom()).contains(&(own.top + own.height / 2.0))
    });
    shown && is_seen(element) && is_visible(element)
}

/// Whether an element's `visibility` is `visible`. A closed panel keeps its content but hides it.
fn is_visible(element: &Element) -> bool {
    let style = web_sys::window().and_then(|window| window.get_computed_style(element).ok()?);
    style.is_none_or(|style| style.get_property_value("visibility").is_ok_and(|v| v == "visible"))
}

/// Whether at least one text line's height of an element is inside the viewport.
fn is_seen(element: &Element) -> bool {
    const LINE_PX: f64 = 20.0;
    let Some((width, height)) = viewport::size() else { return false };
    let rect = viewport::client_rect(element);
    let seen_px = rect.bottom().min(height) - rect.top.max(0.0);
    seen_px >= LINE_PX && rect.right() > 0.0 && rect.left < width && rect.width > 0.0
}

/// Whether an element is detached, hidden or disabled.
fn is_lost(element: &Element) -> bool {
    // The selector is valid, so this cannot fail.
    let hidden = element.closest("[hidden], :disabled").is_ok_and(|found| found.is_some());
    !element.is_connected() || hidden
}

/// Restores the focus to a nearby element when the focused one disappears.
#[derive(Clone, Default)]
pub(crate) struct FocusKeeper(Rc<RefCell<Last>>);

/// The last focused element and its focusable ancestors, innermost first.
#[derive(Default)]
struct Last {
    element: Option<Element>,
    around: Vec<Element>,
    listeners: Vec<EventListener>,
    check: Option<Timeout>,
}

impl FocusKeeper {
    /// Installs the document listeners. Call once per page.
    pub(crate) fn watch(&self) {
        let Some(document) = document() else { return };
        let options = EventListenerOptions::run_in_capture_phase();
        let (seen, left, pressed) = (self.clone(), self.clone(), self.clone());
        let focused =
            EventListener::new_with_options(&document, "focusin", options, move |event| {
                let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
                seen.remember(element);
            });
        // A click on the background clears the focus on purpose; otherwise `focusin` follows.
        let aside = EventListener::new_with_options(&document, "pointerdown", options, move |_| {
            left.remember(None);
        });
        let clicked = EventListener::new_with_options(&document, "click", options, move |_| {
            pressed.soon();
        });
        self.0.borrow_mut().listeners = vec![focused, aside, clicked];
    }

    fn remember(&self, element: Option<Element>) {
        let mut last = self.0.borrow_mut();
        let parent = |element: &Element| element.parent_element();
        let around = std::iter::successors(element.as_ref().and_then(parent), parent);
        last.around = around.filter(|element| element.has_attribute("tabindex")).collect();
        last.element = element;
    }

    /// Schedules a focus check after the next render.
    pub(crate) fn soon(&self) {
        let keeper = self.clone();
        let check = Timeout::new(DRAWN_AFTER_MS, move || keeper.keep());
        self.0.borrow_mut().check = Some(check);
    }

    /// Focuses the nearest focusable ancestor, or the panel, if the last focused element is lost.
    fn keep(&self) {
        let around = {
            let mut last = self.0.borrow_mut();
            if !last.element.as_ref().is_some_and(is_lost) {
                return;
            }
            last.element = None;
            std::mem::take(&mut last.around)
        };
        let takes =
            |element: &Element| element.is_connected() && is_seen(element) && focus(element);
        if !around.iter().any(takes) {
            panel();
        }
    }
}
