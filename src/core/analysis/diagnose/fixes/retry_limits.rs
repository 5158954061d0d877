//! The remedies for failing messages. A retry limit treats a poison message like an outage of the
//! listener, so a lasting limit outlasts [`OUTAGE_MS`]. A low one is only for a poison message, for now.

use lockstep_sim::base::ids::{GroupId, Ms, MsgId};
use lockstep_sim::protocol::command::GroupSetting;
use lockstep_sim::protocol::pop::{Backoff, GrpcKind, PopSetting};
use lockstep_sim::rules::retry::limit_makes_dead_letters;
use lockstep_sim::world::World;

use super::{Candidate, Scope};
use crate::counterfactual::Change;
use crate::counterfactual::safety::{PoisonMessages, SET_ASIDE_RETRIES};
use crate::diagnose::grouping::was_skipped_in_outage;
use crate::diagnose::retry_schedule::{last_retry_ms, present_pause_ms, retry_at_ms};
use crate::diagnose::{RemedyKind as Kind, RetryLimit, RootFactor, SymptomKind};
use crate::measure::{LONG_STALL_MS, Occurrence};
use crate::status::{Run, config_history, ownership};

/// The outage that a suggested limit outlasts. Core lesson 9 advises the same.
const OUTAGE_MS: Ms = 600_000;
/// The number of retries that outlast it with the shortest pause that a client allows.
const MAX_RETRIES: u32 = 60_000;
/// The factor by which a limit is raised if the run has a longer outage.
const LONGER_OUTAGE: u32 = 10;
/// A higher limit than this is rounded up to a multiple of it.
const LIMIT_STEP: u32 = 10;
/// The suggested pause of an orderly listener, which is RocketMQ's default.
const CLASSIC_PAUSE_MS: Ms = 1_000;
/// The suggested pause of a gRPC push consumer.
const GRPC_PAUSE_MS: Ms = 5_000;

/// Returns the lowest limit that outlasts [`OUTAGE_MS`].
fn outlasting_limit(world: &World, group: GroupId) -> Option<u32> {
    let mut total_ms = 0;
    for retry in 1..=MAX_RETRIES {
        total_ms = retry_at_ms(world, group, retry, total_ms)?;
        if total_ms >= OUTAGE_MS {
            return Some(retry);
        }
    }
    None
}

/// Returns the outage that an ordered group's retry limit outlasts; `None` if it has no limit.
fn present_outage_ms(world: &World, id: GroupId) -> Option<Ms> {
    let group = world.shared.group(id);
    if ownership::is_grpc(world, id) {
        let default = world.shared.model.retry_max_times as u32;
        let retries = u32::try_from(group.pop.retry_max_times).unwrap_or(default);
        return last_retry_ms(world, id, retries.min(MAX_RETRIES));
    }

    let retries = u32::try_from(group.max_reconsume_times).ok()?;
    Some(Ms::from(retries).saturating_mul(present_pause_ms(world, group.suspend_ms)))
}

/// Whether a lower limit would let the messages behind a failing one go on sooner.
fn can_set_aside(run: &Run<'_>, id: GroupId) -> bool {
    let model = &run.world.shared.model;
    let group = run.world.shared.group(id);

    let is_grpc = ownership::is_grpc(run.world, id);
    let present =
        if is_grpc { group.pop.retry_max_times } else { group.effective_max_reconsume_times() };
    config_history::is_ordered_at(run, id, run.facts.len())
        && (is_grpc || limit_makes_dead_letters(model.version))
        && !(0..=SET_ASIDE_RETRIES as i32).contains(&present)
}

impl Scope<'_> {
    fn outlasting_limit(&self) -> Option<u32> {
        self.groups.iter().filter_map(|group| outlasting_limit(self.run.world, *group)).max()
    }

    fn retry_limits(&self, limits: &[u32]) -> Candidate {
        let variant = |limit: &u32| (i64::from(*limit), self.set_retry_limit(*limit));
        Kind::RetryLimit.with(limits.iter().map(variant))
    }

    /// Returns limits of at least `retries`, for messages that were given up too early.
    pub(super) fn higher_retry_limit(&self, retries: u32) -> Candidate {
        let least = retries.max(self.outlasting_limit().unwrap_or(0));
        let limit = if least > LIMIT_STEP { least.next_multiple_of(LIMIT_STEP) } else { least };
        self.retry_limits(&[limit, limit.saturating_mul(LONGER_OUTAGE)])
    }

    /// Returns the remedies for messages that are retried for a long time. `msg` is one of them.
    pub(super) fn for_failures(&self, msg: MsgId) -> Vec<Candidate> {
        let has_recovered = |one: &&Occurrence| {
            self.observer.history(one.msg, one.group).calls.iter().any(|call| call.succeeded)
                || was_skipped_in_outage(self.run, one)
        };
        if self.occurrences.iter().all(has_recovered) {
            return self
                .earlier_retry()
                .into_iter()
                .chain([Kind::KeepRetrying.as_advice()])
                .collect();
        }

        let poison = PoisonMessages::of(self.run.world);
        if self.groups.iter().any(|group| poison.contains(msg, *group)) {
            self.for_poison_message()
        } else {
            vec![Kind::FixListener.as_advice()]
        }
    }

    /// Shortens the pause after which the example succeeded, if that prolonged its stall.
    fn earlier_retry(&self) -> Option<Candidate> {
        let Some(&RootFactor::RetryPause { client, .. }) = self.factor else { return None };

        Some(match self.observer.process(client).grpc().map(|client| client.kind) {
            None => {
                Kind::ShorterPause.with([(CLASSIC_PAUSE_MS, self.shorter_pause(CLASSIC_PAUSE_MS))])
            }
            Some(GrpcKind::Push) => {
                let policy = PopSetting::Backoff(Backoff::Customized([GRPC_PAUSE_MS].into()));
                let change = self.with_pause(GroupSetting::Pop(policy), GRPC_PAUSE_MS);
                Kind::ShorterPause.with([(GRPC_PAUSE_MS, change)])
            }
            Some(GrpcKind::Simple(_)) => self.shorter_invisible(),
        })
    }

    pub(super) fn for_poison_message(&self) -> Vec<Candidate> {
        let mut all = vec![self.repair()];

        // Once the message is a dead letter, only a long stall is worth the risk of a low limit.
        let was_long = |one: &&Occurrence| one.duration_ms() >= Some(LONG_STALL_MS);
        let is_worthwhile = !self.has_dead_letter() || self.occurrences.iter().any(was_long);
        if is_worthwhile && self.groups.iter().all(|group| can_set_aside(self.run, *group)) {
            all.push(self.retry_limits(&[SET_ASIDE_RETRIES]));
        }

        all.push(Kind::CatchErrors.as_advice());
        all
    }

    /// Returns the first step against failures, which depends on whether they have made dead letters yet.
    pub(super) fn repair(&self) -> Candidate {
        if self.has_dead_letter() {
            Kind::DeadLetterHandling.as_advice()
        } else {
            Kind::FixListener.as_advice()
        }
    }

    fn has_dead_letter(&self) -> bool {
        let mut dead = self.occurrences.iter().filter(|one| one.kind == SymptomKind::DeadLettered);
        dead.any(|one| one.until_ms <= self.now_ms)
    }

    /// Sets the pause after a failure, if the groups have classic consumers.
    pub(super) fn shorter_pause(&self, pause_ms: Ms) -> Option<Change> {
        if self.groups.iter().any(|group| ownership::is_grpc(self.run.world, *group)) {
            return None;
        }
        self.with_pause(GroupSetting::SuspendMs(pause_ms), pause_ms)
    }

    /// Applies a setting that shortens the pause after a failure. A retry limit would then be reached
    /// sooner, so it is raised too.
    fn with_pause(&self, setting: GroupSetting, pause_ms: Ms) -> Option<Change> {
        let mut change = self.set(setting)?;
        let limit = self.limit_with_pause(pause_ms);
        let raised = limit.and_then(|limit| self.set_retry_limit(limit.retries));

        if let (Change::From { commands, .. }, Some(Change::From { commands: more, .. })) =
            (&mut change, raised)
        {
            commands.extend(more);
        }
        Some(change)
    }

    /// Returns the limit that lasts as long with another pause; `None` if the groups have no limit.
    fn limit_with_pause(&self, pause_ms: Ms) -> Option<RetryLimit> {
        let outages =
            self.groups.iter().filter_map(|group| present_outage_ms(self.run.world, *group));
        let least = u32::try_from(outages.max()?.max(OUTAGE_MS) / pause_ms).ok()?;

        let retries = least.checked_next_multiple_of(LIMIT_STEP)?;
        Some(RetryLimit { retries, outage_ms: Ms::from(retries) * pause_ms, is_temporary: false })
    }

    /// Returns the retry limit that a remedy with this value sets.
    pub(super) fn retry_limit_of(&self, kind: Kind, value: i64) -> Option<RetryLimit> {
        match kind {
            Kind::ShorterPause => self.limit_with_pause(value),
            Kind::RetryLimit => {
                let retries = u32::try_from(value).ok()?;
                let outage_ms = |group: &GroupId| last_retry_ms(self.run.world, *group, retries);
                let outage_ms = self.groups.iter().filter_map(outage_ms).min()?;
                let is_temporary = retries == SET_ASIDE_RETRIES && outage_ms < OUTAGE_MS;
                Some(RetryLimit { retries, outage_ms, is_temporary })
            }
            _ => None,
        }
    }
}
