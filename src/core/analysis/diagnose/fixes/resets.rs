//! The offset resets that bring skipped messages back.

use lockstep_sim::base::ids::{GroupId, Ms};
use lockstep_sim::protocol::command::{Command, ResetTarget};

use super::{Candidate, Scope};
use crate::counterfactual::{Change, AFTERMATH_MS};
use crate::diagnose::RemedyKind as Kind;
use crate::measure::{is_destroyed, Call, Detail, Occurrence};
use crate::status::calls::succeeds_at;
use crate::status::{config_history, Reason, SkippedBy};

impl Scope<'_> {
    /// Returns the time to which a reset must go back for a skipped message that is still stored.
    fn reset_time_ms(&self, one: &Occurrence) -> Option<Ms> {
        let Detail::Unprocessed(Reason::Passed { by }) = one.detail else { return None };
        let history = self.observer.history(one.msg, one.group);
        let (stored, queue, offset) = history.first_copy()?;
        let stored_ms = self.observer.at_ms(stored);

        let is_own = Some(queue.topic) == self.topic && self.groups.contains(&one.group?);
        if !is_own || stored_ms > self.now_ms || history.find(is_destroyed).is_some() {
            return None;
        }
        if by == SkippedBy::Start && offset == 0 {
            return Some(0);
        }

        // The search for a time can end at any message of that millisecond, so go to the second before.
        Some((stored_ms - 1) / 1_000 * 1_000)
    }

    /// Whether a message failed before it was skipped, and the listener has not been repaired since.
    fn would_fail_again(&self, one: &Occurrence) -> bool {
        let has_failed =
            self.observer.history(one.msg, one.group).calls.iter().any(Call::has_failed);
        has_failed
            && one.group.is_some_and(|group| succeeds_at(self.run, one.msg, group, 0).is_none())
    }

    /// Whether the members of a group still subscribe differently, and would skip messages again.
    pub(super) fn subscriptions_differ(&self) -> bool {
        self.groups.iter().any(|group| config_history::differ_now(self.run, *group))
    }

    /// Returns the reset that recovers the skipped messages, and those of other issues too.
    pub(super) fn recovering_reset(&self) -> Option<Candidate> {
        let skipped = self.occurrences.iter().filter(|one| self.reset_time_ms(one).is_some());
        let (failing, good): (Vec<&Occurrence>, Vec<&Occurrence>) =
            skipped.partition(|one| self.would_fail_again(one));
        if good.is_empty() {
            return None;
        }

        let at_ms = self.run_occurrences.iter().filter_map(|one| self.reset_time_ms(one)).min()?;
        let topic = self.topic_name()?;
        let reset = |group: &GroupId| Command::ResetOffset {
            group: self.run.world.shared.group(*group).name.clone(),
            topic: topic.to_owned(),
            broker: None,
            queue: None,
            target: ResetTarget::Time(at_ms),
            force: true,
        };
        let change = Change::Now(self.groups.iter().map(reset).collect());
        let candidate = Kind::ResetOffset.with([(at_ms, Some(change))]);

        // A replay shows neither a reset after another change, nor more work than its aftermath holds.
        let work_ms = self.usual_call_ms().saturating_mul(good.len() as Ms);
        if self.subscriptions_differ() || !failing.is_empty() || work_ms > AFTERMATH_MS {
            return Some(candidate.without_replay());
        }
        Some(candidate)
    }

    pub(super) fn repeated_reset(&self) -> Option<Change> {
        let is_own = |command: &Command| matches!(command, Command::ResetOffset { group, .. } if self.has_group(group));
        let past = self.run.journal.iter().filter(|(at_ms, _)| *at_ms <= self.observer.until_ms);
        let reset = past.map(|(_, command)| command).rfind(|command| is_own(command))?;
        Some(Change::Now(vec![reset.clone()]))
    }
}
