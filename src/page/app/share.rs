//! Share: the link to the current run, and the code that embeds it.

use std::cell::Cell;
use std::rc::Rc;

use super::App;
use super::address::{Address, LinkedTab, LinkedView, RunLink};
use super::effect::Effect;
use super::msg::Tab;
use super::screen::View;
use crate::base::storage::title_of;
use crate::i18n::Locale;
use crate::i18n::panel::new_scenario;

/// The result of one click on Share.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Shared {
    /// It counts the clicks, so that each result opens a new card.
    pub number: u32,
    pub link: Rc<str>,
    pub embed_code: Rc<str>,
    /// The link with the scenario's speaker notes and comments, if it has any.
    pub teachers_link: Option<Rc<str>>,
    /// The title, if the user may change it.
    pub title: Option<Rc<str>>,
    /// Whether the link is in the clipboard.
    pub is_copied: bool,
    /// Another screen mounts the card again, and must not reopen it.
    pub was_shown: Cell<bool>,
}

#[derive(Default)]
pub(super) struct Sharing {
    /// The result, until the clipboard has responded.
    copying: Option<Shared>,
    shown: Option<Rc<Shared>>,
}

impl Sharing {
    pub(super) fn show(&mut self, is_copied: bool) {
        if let Some(shared) = self.copying.take() {
            self.shown = Some(Rc::new(Shared { is_copied, ..shared }));
        }
    }
}

impl App {
    pub(crate) fn shared(&self) -> Option<&Rc<Shared>> {
        self.sharing.shown.as_ref()
    }

    pub(super) fn share(&mut self) {
        let whole = RunLink { view: self.shared_view(), ..self.link(Some(self.play.now())) };
        let public = whole.clone().without_notes();
        let url = |link: &RunLink| -> Rc<str> {
            format!("{}#{}", self.host.url, Address::Run(link.clone()).print()).into()
        };

        let shared = Shared {
            number: self.shared().map_or(0, |last| last.number + 1),
            link: url(&public),
            teachers_link: (whole != public).then(|| url(&whole)),
            embed_code: self.embed_code(public).into(),
            title: self.own_title(),
            is_copied: false,
            was_shown: Cell::new(false),
        };
        self.effects.push(Effect::Copy(Rc::clone(&shared.link)));
        self.sharing.copying = Some(shared);
    }

    /// Returns all that the user is looking at.
    fn shared_view(&self) -> LinkedView {
        let shows_results = self.screen.shows_results();
        let tab = match self.state.tab {
            _ if !self.shows_workbench() || shows_results => None,
            Tab::Lesson => None,
            Tab::Scenario if self.setup.shows_setup => Some(LinkedTab::Setup),
            Tab::Log if self.setup.shows_requests => Some(LinkedTab::Requests),
            tab => Some(LinkedTab::Tab(tab)),
        };

        let own = self.view();
        LinkedView {
            view: shows_results.then_some(View::Results).or(own.view),
            tab,
            selection: self.run_view.selection,
            group: Some(self.run_view.group).filter(|index| *index > 0),
            ..own
        }
    }

    /// Returns the title of the user's own scenario, which is empty if it is the starter's.
    fn own_title(&self) -> Option<Rc<str>> {
        let scenario = self.play.scenario();
        // The lesson form renames a lesson, also in its tracks.
        let is_lesson = !scenario.program.steps.is_empty() && !self.play.is_playground();
        let is_starter = scenario.title(Locale::En) == title_of(new_scenario(Locale::En));
        let title = if is_starter { "" } else { scenario.title(self.settings.locale) };
        (scenario.lesson_id().is_none() && !self.is_welcoming() && !is_lesson).then(|| title.into())
    }

    /// Returns the HTML of an iframe that shows a run in embed mode, in the current language.
    fn embed_code(&self, link: RunLink) -> String {
        let locale = self.settings.locale;
        let view = LinkedView { is_playground: false, ..self.view() };
        let fragment = Address::Run(RunLink { view, ..link }).print();
        let src = format!("{}?embed&lang={}#{fragment}", self.host.page_url(), locale.tag());

        let title = match self.play.scenario().title(locale) {
            "" => "Lockstep".to_owned(),
            title => format!("Lockstep: {title}"),
        };
        format!(
            "<iframe src=\"{}\" title=\"{}\" width=\"600\" height=\"340\" loading=\"lazy\" \
             allow=\"fullscreen\" style=\"border:0;max-width:100%\"></iframe>",
            escape_attribute(&src),
            escape_attribute(&title),
        )
    }
}

fn escape_attribute(text: &str) -> String {
    text.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;").replace('>', "&gt;")
}
