//! The app in embed mode: how it starts and what it renders.

use std::rc::Rc;

use yew::prelude::*;

use super::link::Link;
use super::playback::Playback;
use super::Root;
use crate::i18n::Locale;
use crate::platform::embed::{is_embedded, page_url};
use crate::platform::paint::Painter;
use crate::state::frame::Frame;
use crate::state::msg::StopAt;
use crate::ui::embed::Player;
use crate::ui::token::Patterns;

impl Playback {
    /// In embed mode, waits for the linked scenario. The player has no panel for questions and
    /// violation reports, so it does not pause at them.
    pub(super) fn prepare_embedding(&mut self) {
        if is_embedded() {
            self.clock.set_playing(false);
            self.stop = StopAt::Never;
        }
    }
}

impl Root {
    /// Renders the player, or returns `None` outside embed mode.
    pub(super) fn embed_view(&self, calm: &Rc<Frame>) -> Option<Html> {
        if !is_embedded() {
            return None;
        }
        // The first run is the default lesson, which the link has not replaced yet.
        let run = Some(self.play.run).filter(|run| *run > 1);
        let page = format!("{}{}", page_url(), Link::written());
        Some(html! {
            <ContextProvider<Locale> context={calm.locale}>
            <ContextProvider<Painter> context={self.painter.clone()}>
                <Patterns />
                <Player frame={self.frame.clone()} calm={calm.clone()} {run} {page} on={self.on.clone()} on_second={self.on_second.clone()} />
                <>{ self.progress_view() }</>
            </ContextProvider<Painter>>
            </ContextProvider<Locale>>
        })
    }
}
