//! The link parameters for what the sender was looking at: `tab`, `select`, `group` and `inside`.

use super::Root;
use super::link::{Link, PLAYGROUND_PARAMETER, WORKBENCH_PARAMETER, decode};
use super::persistence::{subject, word};
use crate::app::msg::{Msg, Tab};
use crate::run::opened::Opened;
use crate::web::platform::embed::is_embedded;

/// The views of a tab that have a name of their own.
const SETUP: &str = "setup";
const REQUESTS: &str = "requests";

impl Root {
    /// Returns the parameters, each after an `&`.
    pub(super) fn panel_parameters(&self) -> String {
        let tab = match self.state.tab {
            _ if !self.shows_workbench() || self.state.shows_results => None,
            Tab::Lesson => None,
            Tab::Scenario if self.setup.shows_setup => Some(SETUP),
            Tab::Log if self.setup.shows_requests => Some(REQUESTS),
            tab => Some(tab.word()),
        };
        let parameters = [
            self.play.is_playground().then(|| PLAYGROUND_PARAMETER.to_owned()),
            tab.map(|tab| format!("&tab={tab}")),
            self.state
                .selection
                .map(|subject| format!("&select={}", word(subject).replace(' ', "."))),
            (self.state.group > 0).then(|| format!("&group={}", self.state.group + 1)),
        ];
        parameters.into_iter().flatten().collect()
    }

    /// Returns the parameters of the screen and the open node, which the address and embeds have too.
    pub(super) fn view_parameters(&self) -> String {
        let inside = match &self.focus.opened {
            Opened::Node(name) => format!("&inside={}", js_sys::encode_uri_component(name)),
            _ => String::new(),
        };

        // Without a screen, an open node and the playground ask for the focus view.
        let needs_screen = !inside.is_empty() || self.play.is_playground();
        let screen = if needs_screen && self.wants_workbench() { WORKBENCH_PARAMETER } else { "" };
        format!("{screen}{inside}")
    }

    /// Applies the parameters of the link that has just been opened.
    pub(super) fn show_linked_panel(&mut self) {
        let link = Link::written();
        let parameter =
            |name: &str| link.split(['#', '&']).find_map(|part| part.strip_prefix(name));
        let inside = parameter("inside=").and_then(decode);
        self.focus.opened = inside.map_or(Opened::ByStep, |name| Opened::Node(name.into()));
        if is_embedded() {
            return;
        }
        if let Some(group) =
            parameter("group=").and_then(|number| number.parse::<u16>().ok()?.checked_sub(1))
        {
            self.act(Msg::ChooseGroup(group.into()));
        }
        if let Some(selected) =
            parameter("select=").and_then(|word| subject(&word.replace('.', " ")))
        {
            self.act(Msg::Select(Some(selected)));
        }
        let name = parameter("tab=");
        let tab = match name {
            Some(SETUP) => Some(Tab::Scenario),
            Some(REQUESTS) => Some(Tab::Log),
            name => name.and_then(Tab::of_word),
        };
        if let Some(tab) = tab {
            (self.setup.shows_setup, self.setup.shows_requests) =
                (name == Some(SETUP), name == Some(REQUESTS));
            self.require_workbench();
            self.act(Msg::OpenTab(tab));
        }
    }
}
