//! User settings persisted in local storage, with browser preferences as defaults.

use web_sys::window;

use super::msg::Theme;
use crate::i18n::Locale;
use crate::web::platform::embed::option;
use crate::web::platform::media::prefers;
use crate::web::platform::storage::{read, write};

const THEME: &str = "lockstep.theme";
const LOCALE: &str = "lockstep.locale";
const LEGEND: &str = "lockstep.legend";

/// Theme, language and legend settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Settings {
    /// Chosen theme.
    pub theme: Theme,
    /// Chosen language, or the browser's.
    pub locale: Locale,
    /// Whether the legend of the diagram is shown.
    pub legend: bool,
}

impl Settings {
    /// Loads the settings, using defaults for those that are not stored.
    pub(crate) fn load() -> Self {
        let setting = |key, parameter| option(parameter).or_else(|| read(key));
        let theme = setting(THEME, "theme").map_or(Theme::System, |name| Theme::of_name(&name));
        let tag = setting(LOCALE, "lang")
            .or_else(|| window()?.navigator().language())
            .unwrap_or_default();
        let legend = read(LEGEND).as_deref() != Some("off");
        Self { theme, locale: Locale::of_tag(&tag), legend }
    }

    /// Applies the settings to the root element and, if `remember` is set, persists them. Returns
    /// whether the effective theme is dark.
    pub(crate) fn apply(self, remember: bool) -> bool {
        if remember {
            write(THEME, self.theme.name());
            write(LOCALE, self.locale.tag());
            write(LEGEND, if self.legend { "on" } else { "off" });
        }
        if let Some(root) = window().and_then(|window| window.document()?.document_element()) {
            // Fails only for an invalid attribute name.
            let _ = root.set_attribute("lang", self.locale.tag());
            let _ = root.toggle_attribute_with_force("data-no-legend", !self.legend);
            let _ = match self.theme {
                Theme::System => root.remove_attribute("data-theme"),
                theme => root.set_attribute("data-theme", theme.name()),
            };
        }
        match self.theme {
            Theme::Light => false,
            Theme::Dark => true,
            Theme::System => prefers("(prefers-color-scheme: dark)"),
        }
    }
}

/// Toggles presentation mode in the style sheet. The attribute is on the root element, because all
/// sizes are relative to it.
pub(crate) fn present(on: bool) {
    if let Some(root) = window().and_then(|window| window.document()?.document_element()) {
        // Fails only for an invalid attribute name.
        let _ = root.toggle_attribute_with_force("data-present", on);
    }
}
