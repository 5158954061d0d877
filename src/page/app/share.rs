//! Share: copies the link to the current run and shows the result with the embed code.

use std::cell::Cell;
use std::rc::Rc;

use yew::prelude::*;

use super::{Root, results};
use crate::app::msg::Msg;
use crate::base::storage::title_of;
use crate::i18n::Locale;
use crate::i18n::panel::new_scenario;
use crate::web::platform::clipboard::copy_then;
use crate::web::platform::embed::page_url;
use crate::web::widgets::lazy::{Part, lazy};
use crate::web::widgets::share::Shared;

/// State of sharing.
#[derive(Default)]
pub(super) struct Sharing {
    /// A result that the clipboard has reported and the app has not handled yet.
    arrived: Rc<Cell<Option<Shared>>>,
    shown: Option<Rc<Shared>>,
    /// Number of results so far. It is the card's key, so that each result opens a new card.
    count: u32,
}

impl Root {
    /// Handles [`Msg::Share`], which arrives twice: for the click, and when the clipboard has
    /// responded.
    pub(super) fn share(&mut self) {
        let sharing = &mut self.state.sharing;
        if let Some(shared) = sharing.arrived.take() {
            sharing.shown = Some(Rc::new(shared));
            sharing.count += 1;
            return;
        }
        let (arrived, on) = (Rc::clone(&sharing.arrived), self.on.clone());
        let Some(mut link) = self.link(Some(self.play.now())).address() else { return };
        link.push_str(&self.view_parameters());
        let embed_code = self.embed_code(&link).into();
        if self.state.shows_results {
            link.extend(["&", results::LINK_PARAMETER]);
        }
        link.push_str(&self.panel_parameters());
        let (link, title) = (AttrValue::from(link), self.own_title());
        copy_then(&link.clone(), move |is_copied| {
            arrived.set(Some(Shared {
                link,
                embed_code,
                title,
                is_copied,
                was_shown: Cell::new(false),
            }));
            on.emit(Msg::Share);
        });
    }

    /// Returns the title of the user's own scenario, which is empty if it is the starter's.
    fn own_title(&self) -> Option<AttrValue> {
        let scenario = self.play.scenario();
        let is_starter = scenario.title(Locale::En) == title_of(new_scenario(Locale::En));
        let title = if is_starter { "" } else { scenario.title(self.settings.locale) };
        (scenario.lesson_id().is_none() && !self.is_welcoming()).then(|| title.to_owned().into())
    }

    /// Renders the card of the last result.
    pub(super) fn share_view(&self) -> Html {
        let sharing = &self.state.sharing;
        let card = |shared| lazy(Part::Share { key: sharing.count, shared }, &self.frame, &self.on);
        html! { <key="share">{ for sharing.shown.clone().map(card) }</> }
    }

    /// Returns the HTML of an iframe that shows `link` in embed mode, in the current language.
    fn embed_code(&self, link: &str) -> String {
        let (locale, fragment) = (self.settings.locale, link.split_once('#').unwrap_or_default().1);
        let src = format!("{}?embed&lang={}#{fragment}", page_url(), locale.tag());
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
