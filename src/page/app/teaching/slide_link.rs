//! Links to the slides of a track, and keeping the page's URL at the presented one.

use std::rc::Rc;

use crate::app::App;
use crate::app::address::{Address, Entry, Location, MAX_FRAGMENT_LEN};
use crate::app::effect::FocusTarget;
use crate::lesson::slides::SlideKind;
use crate::teaching::position::Position;
use crate::teaching::track::Track;
use crate::teaching::track::link as track_link;
use crate::teaching::track::link::LinkedSlide;

/// The `track` parameter of the current track, which is slow to compute.
#[derive(Default)]
pub(super) struct TrackValues {
    whole: Rc<str>,
    /// Without the notes.
    public: Rc<str>,
}

impl TrackValues {
    pub(super) fn of(track: &Track) -> Self {
        let public = track_link::value(&track.without_notes()).into();
        Self { whole: track_link::value(track).into(), public }
    }
}

impl App {
    /// Returns the slide that the address names.
    pub(super) fn linked_slide(&self) -> Option<LinkedSlide> {
        self.linked_track()?.1
    }

    /// Whether a track is being downloaded for a link or a reload, and not from its dialog.
    pub(in crate::app) fn awaits_slide(&self) -> bool {
        self.teaching.shared.is_loading && self.teaching.shared.dialog.is_none()
    }

    /// Writes the presented slide to the URL. A detour gets the link to its run instead.
    pub(super) fn update_slide_link(&mut self) {
        let shown = self.planned_slide().map(|slide| (self.play.run_number(), slide));
        // Without a change, another URL is a link that is about to open.
        if self.teaching.linked == shown {
            return;
        }
        self.teaching.linked = shown;

        let TrackValues { whole, public } = &self.teaching.values;
        let addresses = shown.map(|(_, slide)| {
            [whole, public]
                .map(|value| Address::Track { value: Rc::clone(value), slide: Some(slide) })
        });
        match addresses.filter(|[_, public]| public.print().len() <= MAX_FRAGMENT_LEN) {
            Some([whole, public]) => {
                self.write_location(Entry::Same, Location::of(&whole, &public))
            }
            None if self.linked_slide().is_some() => {
                self.update_url(Entry::Same, Some(self.play.now()))
            }
            None => {}
        }
    }

    fn planned_slide(&self) -> Option<LinkedSlide> {
        if !self.screen.is_presenting() {
            return None;
        }

        let position = self.position();
        let is_fix = position.interlude().is_none() && position.kind() == SlideKind::Fix;
        self.is_planned(&position).then(|| LinkedSlide {
            number: position.number(),
            is_fixed: is_fix && !position.awaits_fix,
        })
    }

    /// Presents a slide of the current track. A number past its end gives the last slide.
    pub(super) fn open_linked_slide(&mut self, linked: LinkedSlide) {
        let target = self.position().all().into_iter().take(linked.number).next_back();
        if let Some(Position { course: Some((_, item)), slide, .. }) = target {
            self.return_to_slide(item, slide, linked.is_fixed);
        }
    }

    /// Presents a slide of the current track, within the current history entry.
    pub(super) fn return_to_slide(&mut self, item: usize, slide: usize, is_fixed: bool) {
        let Some((course, _)) = &self.teaching.shared.course else { return };
        let course = Rc::clone(course);

        // A lesson that is being fetched must not arrive later and replace the slide.
        self.request.forget();
        self.close_playground();
        self.present(true);
        self.teaching.keeps_history_entry = true;

        // Leaving the presentation at a text slide uncovers a lesson of the track.
        if course.scenario(item).is_none() && self.linked_slide().is_some() {
            let lessons = course.track.lessons().map(|(index, _)| index);
            if let Some(nearest) = lessons.min_by_key(|index| index.abs_diff(item)) {
                self.open_item(nearest);
            }
        }
        self.jump(item, slide);
        if is_fixed && self.position().awaits_fix {
            self.turn_to(slide, false);
        }

        self.teaching.keeps_history_entry = false;
        self.teaching.linked = None;
        self.move_focus(FocusTarget::Diagram);
    }
}
