//! The attributes of the root element, by which the style sheet follows the settings.

use web_sys::Element;

use crate::app::settings::{Settings, Theme};

fn root() -> Option<Element> {
    web_sys::window()?.document()?.document_element()
}

pub(crate) fn apply(settings: Settings) {
    let Some(root) = root() else { return };

    // These fail only for an invalid attribute name.
    let _ = root.set_attribute("lang", settings.locale.tag());
    let _ = root.toggle_attribute_with_force("data-no-legend", !settings.legend);
    let _ = match settings.theme {
        Theme::System => root.remove_attribute("data-theme"),
        theme => root.set_attribute("data-theme", theme.name()),
    };
}

/// Switches presentation mode, to which all sizes are relative.
pub(crate) fn present(is_on: bool) {
    if let Some(root) = root() {
        let _ = root.toggle_attribute_with_force("data-present", is_on);
    }
}
