//! The playground at normal speed without traffic, where whatever happens plays as a passage.

use lockstep_sim::base::ids::Ms;

use super::passage::{End, Playing};
use super::{Pacing, Player};
use crate::base::clock::LONGEST_FRAME_MS;
use crate::base::slice::FIRST_SLICE_MS;
use crate::run::motion::{Interest, Moment, Playhead, Upcoming};

/// Without a passage, a skip stops this long before the change, so that the user sees it.
const LEAD_IN_MS: Ms = 400;

/// The time between two passages.
#[derive(Clone, Copy, Default)]
pub(super) struct Gap {
    /// The time up to which the clock runs before the next search for a passage.
    pub until_ms: Ms,
    /// Whether the trail animates it.
    pub is_busy: bool,
}

/// The picture at the time of a request.
pub(super) struct Interruption {
    moment: Moment,
    playhead: Option<Playhead>,
}

impl Player {
    /// Fast-forwards to a time, and plays on.
    pub(crate) fn skip_to(&mut self, until_ms: Ms) {
        let lead_in_ms = (until_ms - LEAD_IN_MS).max(self.now());
        let interruption = self.interrupt();
        if !self.play_on(interruption, until_ms) {
            self.seek_time(lead_in_ms);
        }

        self.resume();
    }

    /// Takes the current passage out of playback, for [`Self::play_on`].
    pub(super) fn interrupt(&mut self) -> Interruption {
        let playhead = self.passage.take().map(|playing| playing.playhead);
        Interruption { moment: self.moment(), playhead }
    }

    /// Plays from an interruption to at least `to_ms`. Returns false if no passage can show that.
    pub(super) fn play_on(&mut self, from: Interruption, to_ms: Ms) -> bool {
        self.resume();
        self.restart_frame_time();
        if self.pacing() == Pacing::Live {
            self.look_ahead(&from, Some(to_ms));
        }

        if self.passage.is_none() && from.playhead.is_some() {
            self.core.write().end_animation();
        }
        self.passage.is_some()
    }

    /// Pauses while a card or a menu is open.
    pub(crate) fn pause_at_rest(&mut self) {
        self.pause();
        self.settle();
    }

    /// Lets the playground's picture come to rest at the end of the clock's millisecond, even in a
    /// pause. That is the state that cards and explanations describe.
    fn settle(&mut self) {
        let moment = self.moment();
        let has_controls = self.has_controls();
        if let Some(playing) =
            self.passage.as_mut().filter(|playing| has_controls && playing.end == End::Continue)
        {
            *playing =
                Playing { playhead: playing.playhead.ending_at(moment), end: End::Destination };
            self.restart_frame_time();
        }
    }

    pub(super) fn is_settling(&self) -> bool {
        self.has_controls()
            && self.passage.as_ref().is_some_and(|playing| playing.end == End::Destination)
    }

    /// Advances the playground's passage by one frame, or starts the next. Returns true if the diagram has
    /// to be rendered.
    pub(super) fn animate_live(&mut self, passed_ms: f64) -> bool {
        if self.pacing() != Pacing::Live {
            self.settle();
        }

        let moment = self.moment();
        let is_playing = self.clock.playing() && self.pacing() == Pacing::Live;
        let Some(Playing { playhead, end }) = &mut self.passage else {
            if is_playing && !self.gap.is_busy && self.now() <= self.gap.until_ms {
                self.core.write().show_present();
            }
            if is_playing && self.now() >= self.gap.until_ms {
                self.look_ahead(&Interruption { moment, playhead: None }, None);
            }
            return self.passage.is_some();
        };

        if is_playing || *end == End::Destination {
            playhead.advance(passed_ms.min(LONGEST_FRAME_MS));
        }
        if playhead.share() < 1.0 {
            return self.show_passage();
        }

        self.show_passage();
        self.passage = None;
        self.core.write().show_present();
        true
    }

    fn look_ahead(&mut self, from: &Interruption, to_ms: Option<Ms>) {
        let slice = self.slice(FIRST_SLICE_MS);
        let run = self.core.read();
        let interest = Interest::live(run.trail().open_consumer.get());
        let upcoming =
            Upcoming::of(&run.session, from.moment, to_ms, &interest, &|| slice.is_over());
        drop(run);

        match upcoming {
            Upcoming::Quiet(until_ms) => self.gap = Gap { until_ms, is_busy: false },
            Upcoming::Busy(until_ms) => self.gap = Gap { until_ms, is_busy: true },
            Upcoming::Passage(passage)
                if passage.to.1
                    > self.excerpt_end_ms().map_or(self.until_ms(), |at_ms| at_ms - 1) =>
            {
                self.gap = Gap { until_ms: passage.to.1, is_busy: true };
            }
            Upcoming::Passage(passage) => {
                let playhead = Playhead::continuing(from.playhead.as_ref(), passage, self.now());
                self.passage = Some(Playing { playhead, end: End::Continue });
                self.gap = Gap::default();
                self.show_passage();
            }
        }
    }

    fn moment(&self) -> Moment {
        Moment::of(&self.core.read().session, self.now())
    }
}
