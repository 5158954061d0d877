//! A second browser window that this page renders into. It loads nothing of its own, so it also
//! works offline and from `file://`.

use gloo_events::EventListener;
use web_sys::{Element, Window};

use super::paint::elements;

/// An open window, which closes when this value is dropped.
pub struct Popup {
    window: Window,
    /// The element to render into.
    pub host: Element,
    _listeners: [EventListener; 2],
}

impl Popup {
    /// Opens a window with the page's style sheets. `on_close` runs when the user closes or reloads
    /// it. Returns `None` if the browser blocks it.
    pub fn open(on_close: impl Fn() + 'static) -> Option<Self> {
        let page = web_sys::window()?;
        let features = "popup,width=1100,height=700";
        let window = page.open_with_url_and_target_and_features("", "_blank", features).ok()??;
        let (own, document) = (page.document()?, window.document()?);
        let head = document.query_selector("head").ok()??;
        for sheet in elements(&own, "head style, head link[rel=stylesheet]") {
            let copy = sheet.clone_node_with_deep(true).ok()?;
            head.append_child(&copy).ok()?;
        }
        let host = own.create_element("div").ok()?;
        document.body()?.append_child(&host).ok()?;
        let orphan = window.clone();
        let listeners = [
            EventListener::new(&window, "pagehide", move |_| on_close()),
            EventListener::new(&page, "pagehide", move |_| close(&orphan)),
        ];
        Some(Self { window, host, _listeners: listeners })
    }

    /// Brings the window to the front.
    pub fn focus(&self) {
        // Browsers may refuse, in which case the window stays where it is.
        let _ = self.window.focus();
    }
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
