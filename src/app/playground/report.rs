//! Keeping the playground's sentence and counters current, but never ahead of a passage.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use lockstep_sim::world::World;

use super::PlaygroundState;
use crate::app::Root;
use crate::diagram::motion::{MotionText, Narrator};
use crate::diagram::scene::PlaygroundCue;
use crate::platform::real_time;
use crate::state::motion::Playhead;
use crate::state::playground::context::MotionLine;
use crate::state::playground::{Counters, Observed, Present, Report};
use crate::state::slice::{Slice, SLICE_MS};

/// The time between two reports during playback, in real ms. While tokens travel, a report waits
/// for them for up to the longer time, unless fast playback would leave it far behind.
const REPORT_MS: f64 = 200.0;
const TRAVELLING_REPORT_MS: f64 = 700.0;
/// A sentence stands in for the next one only within this much simulated time.
const MAX_SENTENCE_AGE_MS: Ms = 2_500;

impl Root {
    /// Renews the report if it is due. Returns whether to render.
    pub(super) fn update_report(&mut self) -> bool {
        if !self.is_report_due() {
            return false;
        }

        let playhead = self.play.playhead().cloned();
        let shown = self.play.data().shown_world().clone();
        let next = self.with_present(|playground, present| {
            let mut report = playground.next_report(present);
            let motion =
                playhead.and_then(|at| playground.hold_back(&mut report, present, &at, shown));
            (report, motion)
        });

        let motion_ms = self.motion_ms();
        let Some(((report, motion), playground)) = next.zip(self.playground.as_deref_mut()) else {
            return false;
        };
        playground.reported_choice = (self.state.group, self.state.topic);
        playground.reported_real_ms = self.real_ms;
        playground.reported_motion_ms = motion_ms;
        self.play.set_traffic(report.board.traffic.is_some_and(|rate| rate > 0));
        if playground.reported.is_none() {
            self.frames.request();
        }

        let shared = &mut playground.shared;
        if shared.why.take().is_none() && report == *shared.report && motion == shared.motion {
            return false;
        }

        let has_same_diagram = PlaygroundCue::of(&report) == PlaygroundCue::of(&shared.report);
        shared.report = Rc::new(report);
        shared.motion = motion;
        if has_same_diagram && self.play.is_playing() {
            self.schedule.request_rest();
            return false;
        }
        true
    }

    fn is_report_due(&self) -> bool {
        let Some(playground) = &self.playground else { return false };
        let Some((generation, at_ms, locale)) = playground.reported else { return true };
        if generation != self.play.data().generation
            || locale != self.settings.locale
            || playground.reported_choice != (self.state.group, self.state.topic)
            || playground.reported_motion_ms != self.motion_ms() && playground.shared.why.is_none()
        {
            return true;
        }
        if self.play.playhead().is_some() {
            return false;
        }

        let can_wait = self.play.stage_ms().is_some() && self.play.speed() <= 1.0;
        let interval_ms = if can_wait { TRAVELLING_REPORT_MS } else { REPORT_MS };
        let is_outdated =
            !self.play.is_playing() || self.real_ms - playground.reported_real_ms >= interval_ms;
        at_ms != self.play.now() && is_outdated
            || (self.play.now() - at_ms).abs() > MAX_SENTENCE_AGE_MS
    }

    fn motion_ms(&self) -> Option<f64> {
        Some(self.play.motion()?.start_ms)
    }
}

impl PlaygroundState {
    /// Reports on the session's present, for at most one time slice.
    fn next_report(&mut self, present: &Present<'_>) -> Report {
        let slice = Slice::new(real_time::now_ms, SLICE_MS / 2.0);
        let mut report = self.experiment.report(present, &|| slice.is_over());
        let now_ms = present.run.world.now_ms();
        self.reported =
            report.sentence.is_some().then_some((present.generation, now_ms, present.locale));

        let last = &self.shared.report;
        let is_recent = (now_ms - self.sentence_ms).abs() <= MAX_SENTENCE_AGE_MS;
        if report.sentence.is_some() {
            self.sentence_ms = now_ms;
        } else if report.last_change == last.last_change
            && is_recent
            && self.shared.motion.is_none()
        {
            // The last sentence stays for the few frames in which the replays catch up.
            keep_sentence(&mut report, last);
        }
        report
    }

    /// Removes the outcomes that a passage has not yet shown from a report. Returns the line that
    /// takes the place of its sentence, if the passage has made that obsolete.
    fn hold_back(
        &self,
        report: &mut Report,
        present: &Present<'_>,
        playhead: &Playhead,
        shown: World,
    ) -> Option<MotionLine> {
        if playhead.motion()?.is_at_rest() && !playhead.is_catching_up() {
            return None;
        }

        let last = &self.shared.report;
        let counters = Counters::of(&Observed { world: shown, ..present.run });
        report.counters = Counters { failed_sends: last.counters.failed_sends, ..counters };

        // Once a token has arrived, the last sentence may contradict the picture.
        let has_arrival = playhead.played().nth(1).is_some_and(|motion| !motion.legs().is_empty());
        let is_outdated =
            has_arrival && (report.sentence != last.sentence || report.note != last.note);
        keep_sentence(report, last);
        report.has_why = last.has_why;
        report.goal.clone_from(&last.goal);
        report.distant_message = last.distant_message;
        report.held_lock.take_if(|_| last.held_lock.is_none());
        report.wait_until_ms = None;

        let text = MotionText(present.locale);
        let narrator = Narrator { scenario: present.scenario, world: &present.run.world, text };
        let line = narrator.sentence(playhead);
        let lead = if report.last_change != last.last_change {
            report.last_change.clone()
        } else if let Some(motion) = &self.shared.motion {
            motion.lead.clone()
        } else if line.is_some() || is_outdated {
            String::new()
        } else {
            return None;
        };
        Some(MotionLine { lead, line: line.unwrap_or_default() })
    }
}

fn keep_sentence(report: &mut Report, last: &Report) {
    report.lead.clone_from(&last.lead);
    report.sentence.clone_from(&last.sentence);
    report.note.clone_from(&last.note);
    report.kind = last.kind;
    report.board.concern = last.board.concern;
    report.unfixed = last.unfixed;
}
