//! The list of lessons and challenges that a participants' address opens.

use super::linked_track;
use crate::app::Root;
use crate::app::fetch::fetch_text;
use crate::app::teaching::context::{Dialog, Request};
use crate::teaching::joined::JoinedTrack;
use crate::teaching::track::Track;
use crate::teaching::track::participants::{is_file, parse_list};
use crate::web::screens::track::ParticipantsText;

impl Root {
    /// Whether the URL names a list that is open. That address stays, because participants bookmark
    /// it and go back to it.
    pub(in crate::app) fn shows_linked_list(&self) -> bool {
        let Some(value) = linked_track() else { return false };
        match self.teaching.shared.dialog {
            Some(Dialog::List(_)) => true,
            Some(Dialog::Tracks(_)) => !value.contains(['.', '&']),
            _ => false,
        }
    }

    /// Opens the list that a `track` parameter holds or names. Returns false for any other value.
    pub(super) fn open_list(&mut self, value: &str) -> bool {
        let locale = self.settings.locale;
        let text = ParticipantsText(locale);

        if let Some(track) = parse_list(value) {
            self.show_list(track.map_err(|_| text.damaged().to_owned()));
            return true;
        }
        if !is_file(value) {
            return false;
        }

        self.teaching.shared.dialog = Some(Dialog::List(None));
        let send = self.teaching.shared.send.clone();
        let file = value.to_owned();
        yew::platform::spawn_local(async move {
            // Some servers answer with a web page for any file that they lack.
            let source =
                fetch_text(&file).await.filter(|source| !source.trim_start().starts_with('<'));
            let track = match source {
                Some(source) => Track::parse(&source)
                    .map_err(|error| text.unreadable(&file, &error.message(locale))),
                None => Err(text.missing(&file)),
            };
            send.emit(Request::Listed(file, track));
        });
        true
    }

    /// Shows a downloaded list, unless the participant has gone elsewhere.
    pub(super) fn show_listed(&mut self, file: &str, track: Result<Track, String>) {
        if self.shows_linked_list() && linked_track().as_deref() == Some(file) {
            self.show_list(track);
        }
    }

    fn show_list(&mut self, track: Result<Track, String>) {
        if let (Ok(track), Some(value)) = (&track, linked_track()) {
            JoinedTrack::save(&value, &track.title);
        }
        self.teaching.shared.dialog = Some(Dialog::List(Some(track)));
    }
}
