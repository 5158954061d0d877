//! Returning to presentation mode after a reload.

use crate::app::App;
use crate::app::address::{Location, Source};
use crate::app::effect::Input;
use crate::app::host::Host;
use crate::app::teaching::context::Request;
use crate::base::preferences::{take_for_tab, write_for_tab};
use crate::teaching::position::Position;

/// Session storage key of the slide at which the page was left: its index, whether the track
/// reproduces it, and the address, by line.
const SLIDE: &str = "lockstep.slide";

/// The slide that the page showed before it was reloaded.
#[derive(Clone, Copy)]
pub(super) struct LeftSlide {
    index: usize,
    /// Whether it is the track's slide as planned. Otherwise the address restores its run.
    is_planned: bool,
}

/// Returns the page's link without its time or step, which may still change while the page reloads.
fn address(location: &Location) -> String {
    let is_position = |part: &str| part.starts_with("t=") || part.starts_with("b=");
    location.fragment.split('&').filter(|part| !is_position(part)).collect()
}

impl LeftSlide {
    /// Takes the slide that was saved for the page's address. Returns it only once.
    pub(super) fn take(host: &Host, location: &Location) -> Option<Self> {
        let saved = take_for_tab(SLIDE)?;
        let mut lines = saved.splitn(3, '\n');
        let (index, is_planned) = (lines.next()?.parse().ok()?, lines.next()?.parse().ok()?);
        (host.is_reload && lines.next()? == address(location)).then_some(Self { index, is_planned })
    }
}

impl App {
    /// Saves the current slide, because the page is being left.
    pub(in crate::app) fn save_slide(&self) {
        if !self.screen.is_presenting() {
            return;
        }
        let position = self.position();
        let is_planned = self.is_planned(&position);
        write_for_tab(
            SLIDE,
            &format!("{}\n{is_planned}\n{}", position.slide, address(&self.location)),
        );
    }

    /// Whether the track alone reproduces the screen.
    pub(super) fn is_planned(&self, position: &Position) -> bool {
        if self.play.is_playground() {
            return false;
        }

        let is_changed = position.scenario.changed.is_some()
            || self.play.edited().is_some()
            || self.comparison.is_some();
        position.interlude().is_some() || position.item().is_some() && !is_changed
    }

    /// Resumes a presentation whose run the address has just restored.
    pub(in crate::app) fn resume_lesson_slide(&mut self) {
        if let Some(left) = self.teaching.left.take_if(|left| !left.is_planned) {
            self.send_to_chunk(Input::Teaching(Request::Resume(left.index)));
        }
    }

    pub(super) fn resume_at(&mut self, slide: usize) {
        self.present(true);
        // The playground restores its own way back.
        if self.play.is_playground() {
            return;
        }

        let position = self.position();
        // Several slides can share a time. Between slides, the run stays where it was.
        let is_there = position.slides.get(slide).is_some_and(|own| own.at_ms == self.play.now());
        if is_there && position.slide != slide {
            self.show_slide(slide, false);
        }
    }

    /// Resumes the presentation of the track that has just been restored.
    pub(super) fn resume_track(&mut self) {
        let item = self.teaching.shared.course.as_ref().map(|(_, item)| *item);
        if let Some((left, item)) = self.teaching.left.take_if(|left| left.is_planned).zip(item) {
            // A link to a run names the unchanged lesson until its fix is shown.
            let is_fixed = match self.linked_slide() {
                Some(slide) => slide.is_fixed,
                None => {
                    !self.address.run().is_some_and(|link| matches!(link.source, Source::Lesson(_)))
                }
            };
            self.return_to_slide(item, left.index, is_fixed);
        }
    }
}
