//! The theme, the language and the legend, with the browser's preferences as defaults.

use super::App;
use super::effect::Effect;
use super::host::{Host, Media};
use super::msg::SettingMsg;
use crate::base::preferences::{read, write};
use crate::i18n::Locale;

const THEME: &str = "lockstep.theme";
const LOCALE: &str = "lockstep.locale";
const LEGEND: &str = "lockstep.legend";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Settings {
    pub theme: Theme,
    pub locale: Locale,
    /// Whether the legend of the diagram is shown.
    pub legend: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
pub(crate) enum Theme {
    /// Follows the system preference.
    #[default]
    System,
    Light,
    Dark,
}

impl Theme {
    /// The value of `data-theme`, and of the stored setting.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::System => "system",
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }

    fn of_name(name: &str) -> Self {
        [Self::Light, Self::Dark].into_iter().find(|theme| theme.name() == name).unwrap_or_default()
    }
}

impl Settings {
    pub(super) fn load(host: &Host) -> Self {
        let setting = |key, name| host.option(name).map(str::to_owned).or_else(|| read(key));
        let theme = setting(THEME, "theme").map_or(Theme::System, |name| Theme::of_name(&name));
        let locale = Locale::of_tag(setting(LOCALE, "lang").as_deref().unwrap_or(&host.language));
        Self { theme, locale, legend: read(LEGEND).as_deref() != Some("off") }
    }

    pub(super) fn for_paper(locale: Locale) -> Self {
        Self { theme: Theme::Light, locale, legend: true }
    }

    pub(super) fn is_dark(self, host: &Host) -> bool {
        match self.theme {
            Theme::Light => false,
            Theme::Dark => true,
            Theme::System => (host.matches)(Media::Dark),
        }
    }
}

impl App {
    pub(super) fn change_setting(&mut self, msg: SettingMsg) {
        let settings = &mut self.settings;
        match msg {
            SettingMsg::SetLocale(locale) => settings.locale = locale,
            SettingMsg::SetTheme(theme) => settings.theme = theme,
            SettingMsg::ToggleLegend => settings.legend = !settings.legend,
        }

        write(THEME, settings.theme.name());
        write(LOCALE, settings.locale.tag());
        write(LEGEND, if settings.legend { "on" } else { "off" });
        self.effects.push(Effect::Apply(*settings));
    }
}
