//! A second browser window that this page renders into. It loads nothing of its own, so it also
//! works offline and from `file://`. It outlives a reload of the page, which could not open
//! another without a click.

use gloo_events::EventListener;
use web_sys::{Element, Window};

use super::paint::elements;

const NAME: &str = "lockstep-notes";
const FEATURES: &str = "popup,width=1100,height=700";

/// An open window, which closes when this value is dropped.
pub(crate) struct Popup {
    window: Window,
    /// The element to render into.
    pub host: Element,
    _listeners: [EventListener; 2],
}

impl Popup {
    /// Opens a window with the page's style sheets. `on_close` runs when the user closes or reloads
    /// it, and `placeholder` is its text once the page has gone. Returns `None` if the browser
    /// blocks it.
    pub(crate) fn open(placeholder: &'static str, on_close: impl Fn() + 'static) -> Option<Self> {
        let page = web_sys::window()?;
        let mut window = named_window()?;
        if !is_accessible(&window) {
            close(&window);
            window = named_window().filter(is_accessible)?;
        }

        let (own, document) = (page.document()?, window.document()?);
        let head = document.query_selector("head").ok()??;
        head.set_text_content(None);
        for sheet in elements(&own, "head style, head link[rel=stylesheet]") {
            let copy = sheet.clone_node_with_deep(true).ok()?;
            head.append_child(&copy).ok()?;
        }
        let host = own.create_element("div").ok()?;
        let body = document.body()?;
        body.set_class_name("popup");
        body.set_text_content(None);
        body.append_child(&host).ok()?;

        // Each load of a local file has a new origin, which could not use the window again.
        let is_file = page.location().protocol().is_ok_and(|protocol| protocol == "file:");
        let orphan = window.clone();
        let leave = move |_: &web_sys::Event| {
            if is_file {
                close(&orphan);
            } else {
                body.set_text_content(Some(placeholder));
            }
        };

        let listeners = [
            EventListener::new(&window, "pagehide", move |_| on_close()),
            EventListener::new(&page, "pagehide", leave),
        ];
        Some(Self { window, host, _listeners: listeners })
    }

    /// Brings the window to the front.
    pub(crate) fn focus(&self) {
        // Browsers may refuse, in which case the window stays where it is.
        let _ = self.window.focus();
    }
}

/// Finds this tab's second window or opens it.
fn named_window() -> Option<Window> {
    web_sys::window()?.open_with_url_and_target_and_features("", NAME, FEATURES).ok()?
}

/// Whether a window has this page's origin.
fn is_accessible(window: &Window) -> bool {
    js_sys::Reflect::get(window, &"document".into()).is_ok()
}

fn close(window: &Window) {
    // Closing a window that this page opened cannot fail.
    let _ = window.close();
}

impl Drop for Popup {
    fn drop(&mut self) {
        close(&self.window);
    }
}
