//! The remedies for failing messages. A retry limit treats a poison message like an outage of the
//! listener, so a lasting limit outlasts [`OUTAGE_MS`]. A low one is only for a poison message, for now.

use lockstep_sim::base::ids::{GroupId, Ms, MsgId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::protocol::command::{Command, GroupSetting};
use lockstep_sim::protocol::pop::{GrpcKind, SimpleMode};
use lockstep_sim::rules::retry::{limit_makes_dead_letters, suspend_ms};
use lockstep_sim::world::World;

use super::{Candidate, Scope};
use crate::counterfactual::safety::{PoisonMessages, SET_ASIDE_RETRIES};
use crate::counterfactual::Change;
use crate::diagnose::{RemedyKind as Kind, RetryLimit, SymptomKind};
use crate::measure::{Occurrence, LONG_STALL_MS};
use crate::status::{config_history, ownership, Run};

/// The outage that a suggested limit outlasts. Core lesson 9 advises the same.
const OUTAGE_MS: Ms = 600_000;
/// The number of retries that outlast it with the shortest pause that a client allows.
const MAX_RETRIES: u32 = 60_000;
/// The factor by which a limit is raised if the run has a longer outage.
const LONGER_OUTAGE: u32 = 10;
/// A higher limit than this is rounded up to a multiple of it.
const LIMIT_STEP: u32 = 10;
/// The delay level of a concurrent listener's first retry.
const FIRST_RETRY_LEVEL: i32 = 3;

/// Returns an orderly listener's pause after a failure. A setting of -1 selects the default.
fn present_pause_ms(world: &World, setting_ms: Ms) -> Ms {
    suspend_ms(&world.shared.model, setting_ms, world.shared.model.suspend_current_queue_time_ms)
}

/// Returns the wait before a retry, counted from 1; `None` if the application decides it.
fn wait_ms(world: &World, id: GroupId, retry: u32) -> Option<Ms> {
    let group = world.shared.group(id);
    let consumer = world.clients.iter().rfind(|process| process.group() == id)?;

    match consumer.grpc().map(|client| client.kind) {
        Some(GrpcKind::Push) => Some(group.pop.backoff.policy().next_attempt_delay_ms(retry)),
        Some(GrpcKind::Simple(SimpleMode::Loops { invisible_ms, .. })) => Some(invisible_ms),
        Some(GrpcKind::Simple(SimpleMode::Scripted)) => None,
        None if group.listener == ListenerKind::Orderly => {
            Some(present_pause_ms(world, group.suspend_ms))
        }
        None => {
            let level = match world.shared.names.listener_options(id).next_delay_level {
                0 => FIRST_RETRY_LEVEL + retry as i32 - 1,
                level => level.into(),
            };
            let table = &world.brokers.first()?.delay.table;
            table.delay_ms(table.clamp(level)?)
        }
    }
}

/// Returns the earliest time of a retry after the first attempt, given that of the previous one.
///
/// An ordered gRPC push consumer keeps the message between retries. Unless the proxy renews its
/// invisible time, the broker delivers it again meanwhile, and each delivery counts as an attempt.
fn retry_at_ms(world: &World, group: GroupId, retry: u32, previous_ms: Ms) -> Option<Ms> {
    let model = &world.shared.model;
    let at_ms = previous_ms + wait_ms(world, group, retry)?;

    let consumer = world.clients.iter().rfind(|process| process.group() == group)?;
    let is_push = consumer.grpc().is_some_and(|client| client.kind == GrpcKind::Push);
    if is_push && world.shared.group(group).pop.orderly && !model.proxy_renews() {
        return Some(at_ms.min(Ms::from(retry).saturating_mul(model.default_invisible_time_ms)));
    }
    Some(at_ms)
}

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

/// Whether a lower limit would let the messages behind a failing one go on sooner.
fn can_set_aside(run: &Run<'_>, id: GroupId) -> bool {
    let model = &run.world.shared.model;
    let group = run.world.shared.group(id);

    let is_grpc = ownership::is_grpc(run.world, id);
    let present = if is_grpc {
        group.pop.retry_max_times
    } else {
        group.effective_max_reconsume_times(model)
    };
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
        };
        if self.occurrences.iter().all(has_recovered) {
            return vec![Kind::KeepRetrying.as_advice()];
        }

        let poison = PoisonMessages::of(self.run.world);
        if self.groups.iter().any(|group| poison.contains(msg, *group)) {
            self.for_poison_message()
        } else {
            vec![Kind::FixListener.as_advice()]
        }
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

    /// Shortens the pause after a failure, which only a classic orderly listener has. A retry limit
    /// would then be reached sooner, so it is raised too.
    pub(super) fn shorter_pause(&self, pause_ms: Ms) -> Option<Change> {
        if self.groups.iter().any(|group| ownership::is_grpc(self.run.world, *group)) {
            return None;
        }

        let mut change = self.set(GroupSetting::SuspendMs(pause_ms))?;
        if let (Change::From { commands, .. }, Some(limit)) =
            (&mut change, self.limit_with_pause(pause_ms))
        {
            let setting = GroupSetting::MaxReconsumeTimes(i32::try_from(limit.retries).ok()?);
            for group in &self.groups {
                let group = self.run.world.shared.group(*group).name.clone();
                commands.push(Command::SetGroup { group, setting: setting.clone() });
            }
        }
        Some(change)
    }

    /// Returns the limit that goes with another pause; `None` if the groups have no limit.
    fn limit_with_pause(&self, pause_ms: Ms) -> Option<RetryLimit> {
        let groups = self.groups.iter().map(|group| self.run.world.shared.group(*group));
        let present_ms = groups
            .filter(|group| group.max_reconsume_times >= 0)
            .map(|group| {
                Ms::from(group.max_reconsume_times)
                    .saturating_mul(present_pause_ms(self.run.world, group.suspend_ms))
            })
            .max()?;

        let outage_ms = present_ms.max(OUTAGE_MS);
        let retries = u32::try_from(outage_ms / pause_ms).ok()?;
        Some(RetryLimit { retries, outage_ms, is_temporary: false })
    }

    /// Returns the retry limit that a remedy with this value sets.
    pub(super) fn retry_limit_of(&self, kind: Kind, value: i64) -> Option<RetryLimit> {
        match kind {
            Kind::ShorterPause => self.limit_with_pause(value),
            Kind::RetryLimit => {
                let retries = u32::try_from(value).ok()?;
                let outage_ms = |group: &GroupId| -> Option<Ms> {
                    (1..=retries).try_fold(0, |at_ms, retry| {
                        retry_at_ms(self.run.world, *group, retry, at_ms)
                    })
                };
                let outage_ms = self.groups.iter().filter_map(outage_ms).min()?;
                let is_temporary = retries == SET_ASIDE_RETRIES && outage_ms < OUTAGE_MS;
                Some(RetryLimit { retries, outage_ms, is_temporary })
            }
            _ => None,
        }
    }
}
