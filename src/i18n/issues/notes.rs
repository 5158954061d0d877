//! The notes of a diagnosis: waits and risks that no issue describes.

use lockstep_analysis::diagnose::{
    waits_for, Backlog, Diagnosis, RootFactor, SymptomKind, WaitKind, Waits,
};
use lockstep_analysis::explain::{Explanation, Run};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::monitor::tracker::Breach;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::session::Session;

use super::IssueText;
use crate::sentence::Speaker;
use crate::sweep::rate;
use crate::{left, number};

/// A longer stall without an issue of its own belongs to another symptom.
const NORMAL_RECOVERY_MS: Ms = 30_000;
/// The smallest part of the waiting that is worth stating.
const MIN_PERCENT: u32 = 5;

impl Speaker<'_> {
    /// Describes what the figures or the guarantees show although no issue has it.
    pub fn reservations(&self, session: &Session, diagnosis: &Diagnosis) -> Vec<String> {
        self.notes_of_run(session, diagnosis, true)
    }

    /// Like [`Self::reservations`], without the backlog that follows from a reported stall.
    pub(super) fn short_notes(&self, session: &Session, diagnosis: &Diagnosis) -> Vec<String> {
        let is_explained = !diagnosis.issues.is_empty() && diagnosis.summary.total().is_stalled;
        self.notes_of_run(session, diagnosis, !is_explained)
    }

    fn notes_of_run(
        &self,
        session: &Session,
        diagnosis: &Diagnosis,
        with_backlog: bool,
    ) -> Vec<String> {
        let text = IssueText(self.locale);
        let figures = diagnosis.summary.total();
        let has = |kind| diagnosis.symptoms().any(|one| one.kind == kind);
        let circumstances = diagnosis.notes.iter();
        let mut notes: Vec<String> =
            circumstances.filter_map(|(msg, note)| self.refinement(*msg, *note)).collect();

        if figures.is_stalled && !has(SymptomKind::Stalled) {
            let time = left(figures.longest_stall_ms);
            let mut note = if figures.longest_stall_ms < NORMAL_RECOVERY_MS {
                text.short_stall(&time)
            } else {
                text.longest_stall(&time)
            };
            if let Some(cause) = &diagnosis.pause {
                note = self.two(note, self.cause(cause));
            }
            notes.push(note);
        }

        let is_unreported = |backlog: &&Backlog| {
            !diagnosis
                .symptoms()
                .any(|one| one.kind == SymptomKind::GrowingLag && one.group == Some(backlog.group))
        };
        let largest =
            diagnosis.backlogs.iter().filter(is_unreported).max_by_key(|one| one.peak_lag);
        let largest = largest.filter(|_| with_backlog);
        notes
            .extend(largest.map(|backlog| self.backlog(backlog, diagnosis.summary.held_sends > 0)));

        // If no message was stored late, the two are in different queues.
        if !has(SymptomKind::Reordered) {
            let mut breaches = session.watch().breaches(Guarantee::OrderStored, None);
            notes.extend(breaches.find_map(|breach| {
                // A resend follows later messages, or has the label of the other one.
                let earlier = self.msg(breach.earlier.filter(|earlier| *earlier < breach.msg)?);
                let later = self.msg(breach.msg);
                let remedy = || against_moved_keys(session, breach, text).to_owned();
                (earlier != later).then(|| self.two(text.split(&earlier, &later), remedy()))
            }));
        }

        for (group, limit) in &diagnosis.overloads {
            let mut note = text.overloaded(self.group(*group));
            if largest.is_none_or(|backlog| backlog.group != *group || backlog.limit.is_none()) {
                note = self.two(note, text.capacity(&rate(limit.capacity), &rate(limit.rate)));
            }
            notes.push(note);
        }
        notes.extend(diagnosis.has_untried_changes.then(|| text.untried_changes().to_owned()));
        notes
    }

    /// Describes where the wait of the message behind an explanation has gone.
    pub(crate) fn wait_note(&self, run: &Run<'_>, explanation: &Explanation) -> Option<String> {
        let (msg, waits) = waits_for(run, explanation)?;
        Some(IssueText(self.locale).has_waited(
            &self.msg(msg),
            &left(waits.total_ms()),
            &self.parts(waits),
        ))
    }

    fn parts(&self, waits: Waits) -> String {
        let text = IssueText(self.locale);
        let mut parts = Vec::new();
        for kind in waits.largest_first() {
            let percent = (100.0 * waits.share(kind)).round() as u32;
            parts.push(match kind {
                _ if percent < MIN_PERCENT => break,
                WaitKind::Work => text.behind_work(percent),
                WaitKind::Failures => text.behind_failures(percent),
                WaitKind::Unavailable => text.unavailable(percent),
                _ => text.without_owner(percent),
            });
        }

        parts.join(self.comma())
    }

    fn backlog(&self, backlog: &Backlog, has_held_sends: bool) -> String {
        let note = IssueText(self.locale).backlog(
            &number(backlog.peak_lag.into()),
            self.group(backlog.group),
            &left(backlog.longest_wait_ms),
            &self.parts(backlog.waits),
        );

        // The burst with which a producer catches up says nothing about the traffic.
        let Some(limit) = backlog.limit.clone().filter(|_| !has_held_sends) else { return note };
        let is_slowdown = limit.usual_call_ms().is_some();
        let note = self.two(note, self.root_factor(&RootFactor::Limit(limit)));
        if is_slowdown {
            return note;
        }
        self.two(note, IssueText(self.locale).try_sizing().to_owned())
    }
}

/// Returns the remedy for the latest change before a breach that can move a key to another queue.
fn against_moved_keys(session: &Session, breach: &Breach, text: IssueText) -> &'static str {
    let has_masters = session.world().masters().count() > 1;
    let past = session.journal().iter().filter(|(at_ms, _)| (1..=breach.at_ms).contains(at_ms));

    let remedy = past.rev().find_map(|(_, command)| match command {
        Command::UpdateTopic { .. } => Some(text.move_by_resize()),
        Command::AddBroker { .. } | Command::StopBroker { .. } | Command::StartBroker { .. } => {
            has_masters.then(|| text.move_by_broker())
        }
        _ => None,
    });
    remedy.unwrap_or(text.move_by_selector())
}
