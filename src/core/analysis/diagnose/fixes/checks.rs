//! Changes that remove an incident from the scenario, to confirm that it is the cause.

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, Ms};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::protocol::command::{Command, GroupSetting};
use lockstep_sim::protocol::fact::StopKind;
use lockstep_sim::protocol::pop::PopCommand;
use lockstep_sim::protocol::property::Property;

use super::Scope;
use crate::counterfactual::edit::without;
use crate::counterfactual::{self, Change};
use crate::diagnose::grouping::Bucket;
use crate::diagnose::rules::{Attribution, WITH_RENEWAL};
use crate::diagnose::{Cause, Held, RemedyKind, RootFactor};
use crate::measure::Observer;
use crate::problem::RootCause;
use crate::status::{Reason, Run, faults};

/// Maximum number of faults to try removing individually.
const MAX_FAULTS: usize = 3;

impl Scope<'_> {
    /// Returns the changes to try, the most specific first: the statements that a cause names, or
    /// else the injected faults.
    pub(super) fn checks(&self, cause: Cause) -> Vec<Change> {
        let remove = |is_incident: &dyn Fn(&Command) -> bool| {
            without(self.run, is_incident).into_iter().collect()
        };
        match cause {
            Cause::OffsetRewound { .. }
            | Cause::SkippedByReset { .. }
            | Cause::Broken { root_cause: RootCause::Reset { .. }, .. } => remove(
                &|c| matches!(c, Command::ResetOffset { group, .. } if self.has_group(group)),
            ),
            Cause::DiskLost { .. } => {
                let loses =
                    |c: &Command| matches!(c, Command::StopBroker { how, .. } if how.loses_files());
                [remove(&loses), self.without_faults()].concat()
            }
            Cause::ClockSkew { .. } => remove(&|c| matches!(c, Command::SetClock { .. })),
            Cause::DelayLevelsChanged | Cause::Stands { reason: Reason::Stranded { .. }, .. } => {
                remove(&|c| matches!(c, Command::SetDelayLevels { .. }))
            }
            Cause::Broken { root_cause: RootCause::QueuesChanged { .. }, .. } => {
                remove(&|c| matches!(c, Command::UpdateTopic { .. }))
            }
            Cause::AnswersEarly { .. } => {
                remove(&|c| matches!(c, Command::Pop(PopCommand::Ack { .. })))
            }
            Cause::Stands { reason: Reason::OfOtherReader { .. }, .. } => {
                remove(&|c| matches!(c, Command::Subscribe { .. }))
            }
            Cause::Status { reason: Reason::Paused, .. } => {
                remove(&|c| matches!(c, Command::SetGroup { setting: GroupSetting::Paused(_), .. }))
            }
            Cause::RetriesExhausted { .. }
            | Cause::KeepsFailing { .. }
            | Cause::RetriesBlockQueue { .. }
            | Cause::BroadcastNotRetried { .. }
            | Cause::Poison { .. }
            | Cause::GivenUp { .. }
            | Cause::GoesRound { .. }
            | Cause::RollsBack { .. }
            | Cause::Broken { root_cause: RootCause::ToRetryTopic { .. }, .. } => {
                self.without_failures()
            }
            Cause::Lost { .. } => {
                [self.without_faults(), remove(&|c| matches!(c, Command::SetDisk { .. }))].concat()
            }
            _ => self.without_faults(),
        }
    }

    /// Returns the member that has ended, if the check removes nothing but its stop.
    pub(super) fn stopped_consumer(&self, checks: &[Change]) -> Option<ClientId> {
        let [Change::Without(removed)] = checks else { return None };
        let [index] = removed[..] else { return None };
        let Command::StopConsumer { name, .. } = &self.run.journal[index as usize].1 else {
            return None;
        };

        let client = self.run.world.shared.names.client(name)?;
        let process = self.observer.process(client);
        let has_ended = matches!(process.status(), Status::Ended(_));
        (has_ended && self.groups.contains(&process.group())).then_some(client)
    }

    /// Removes the rules and failure rates that fail messages, or the restriction of a consumer to a key.
    fn without_failures(&self) -> Vec<Change> {
        let key =
            self.example.and_then(|one| counterfactual::other_key(self.run, one.msg, one.group?));
        let fails = |command: &Command| {
            matches!(command, Command::Handle(rule) if !matches!(rule.outcome, None | Some(Outcome::Success | Outcome::Commit))
                && rule.group.as_ref().is_none_or(|group| self.has_group(group)))
                || matches!(command, Command::Set(Property::FailureRate { group, .. }) if self.has_group(group))
        };
        key.into_iter().chain(without(self.run, fails)).collect()
    }

    /// Removes each of the latest faults before the example, and then all of them.
    fn without_faults(&self) -> Vec<Change> {
        let Some(one) = self.example else { return Vec::new() };
        let mut all = injected_faults(self.run);
        all.retain(|(from_ms, _)| *from_ms <= one.until_ms);
        all.order_by_key(|(from_ms, _)| -from_ms);
        let mut together: Vec<u32> =
            all.iter().flat_map(|(_, commands)| commands.clone()).collect();
        together.order();
        together.dedup();
        let together = (all.len() > 1).then_some(together);
        all.into_iter()
            .map(|(_, commands)| commands)
            .take(MAX_FAULTS)
            .chain(together)
            .map(Change::Without)
            .collect()
    }
}

/// Whether a cause blames a backlog on the pauses after failed calls.
pub(in crate::diagnose) fn is_limited_by_pauses(cause: &Attribution) -> bool {
    matches!(&cause.factor, Some(RootFactor::Limit(limit)) if limit.is_limited_by_pauses())
}

/// Returns the change that corrects the setting which a cause blames, and nothing else.
pub(in crate::diagnose) fn right_setting(
    observer: &Observer<'_>,
    bucket: &Bucket<'_>,
) -> Option<Change> {
    if is_limited_by_pauses(&bucket.examples[0]) {
        return Scope::new(observer, bucket).without_failures().pop();
    }

    let kind = match bucket.examples[0].cause {
        cause @ (Cause::SkippedByReset { .. }
        | Cause::OffsetRewound { .. }
        | Cause::RetriesBlockQueue { .. }
        | Cause::Poison { .. }) => return Scope::new(observer, bucket).checks(cause).pop(),
        Cause::NotRenewed { .. } => RemedyKind::ProxyInvisibleTime,
        Cause::ShutdownDidNotWait { .. } => RemedyKind::AwaitTermination,
        Cause::ConsumeTimeout { .. } => RemedyKind::ConsumeTimeout,
        Cause::SameClientId { .. } => RemedyKind::UniqueClientId,
        Cause::MixedStrategies { .. } => RemedyKind::SameStrategy,
        Cause::UnlockDelayed { .. } | Cause::UnlockAbandoned { .. } => RemedyKind::HandoverDelays,
        Cause::NotCommitted { .. } => RemedyKind::AutoCommit,
        cause => match cause {
            Cause::Broken { root_cause: RootCause::QueuesChanged { .. }, .. } => {
                return Scope::new(observer, bucket).checks(cause).pop();
            }
            Cause::Broken { root_cause: RootCause::BrokersChanged { .. }, .. } => {
                return without_outages(&observer.run);
            }
            Cause::Broken { root_cause: RootCause::RoundRobin { .. }, .. } => {
                RemedyKind::HashSelector
            }
            Cause::Broken { root_cause: RootCause::ConcurrentListener { .. }, .. } => {
                RemedyKind::OrderlyListener
            }
            Cause::Uncommitted { .. }
            | Cause::Stands { reason: Reason::Uncommitted { .. }, .. } => RemedyKind::AutoCommit,
            Cause::Subscriptions { .. } => RemedyKind::SameSubscription,
            Cause::MixedStacks { .. } => RemedyKind::OneClientType,
            Cause::WriteAboveRead { .. } => RemedyKind::ReadQueues,
            Cause::InvisibleTooShort { .. } => RemedyKind::InvisibleDuration,
            Cause::BatchFails { .. } => RemedyKind::SingleMessageBatches,
            Cause::Held { by: Held::Threads { .. }, .. } => RemedyKind::Threads,
            _ => return None,
        },
    };

    let candidates = Scope::new(observer, bucket).candidates(&bucket.examples);
    let mut variants = candidates.into_iter().find(|one| one.kind == kind)?.variants?.into_iter();

    // The further variants for a handover also shorten the rebalance interval.
    let variant =
        if kind == RemedyKind::HandoverDelays { variants.next() } else { variants.next_back() };
    variant.map(|(_, change)| change)
}

/// Returns the upgrade that removes a cause, if it lies in the release. It changes much else, so its
/// replay cannot refute the cause.
pub(in crate::diagnose) fn right_release(bucket: &Bucket<'_>) -> Option<Change> {
    let is_of_release = matches!(bucket.examples[0].cause, Cause::NotRenewed { .. });
    is_of_release.then_some(Change::Release(WITH_RENEWAL))
}

/// Removes the faults that stop a broker.
fn without_outages(run: &Run<'_>) -> Option<Change> {
    let outages = faults::faults(run).into_iter();
    let outages =
        outages.filter(|fault| matches!(fault.begin(run), Some(Command::StopBroker { .. })));

    let mut commands: Vec<u32> = outages.flat_map(|fault| fault.commands).collect();
    commands.order();
    (!commands.is_empty()).then_some(Change::Without(commands))
}

/// Returns the start of each fault of a run, with the commands that begin and end it.
pub(in crate::diagnose) fn injected_faults(run: &Run<'_>) -> Vec<(Ms, Vec<u32>)> {
    // An ordinary latency shifts every event, so its removal proves nothing.
    let is_ordinary = |fault: &faults::Fault| {
        fault.from_ms == 0
            && matches!(fault.begin(run), Some(Command::SetLatency { from: None, to: None, .. }))
    };
    let faults = faults::faults(run).into_iter().filter(|fault| !is_ordinary(fault));
    let mut all: Vec<_> = faults.map(|fault| (fault.from_ms, fault.commands)).collect();
    // The death of a consumer is a fault too, which its next start ends.
    let journal = || (0..).zip(run.journal);
    all.extend(journal().filter_map(|(index, (at_ms, command))| {
        let Command::StopConsumer { name, how: StopKind::Crash | StopKind::Silent } = command else { return None };
        let is_start = |c: &Command| matches!(c, Command::StartConsumer { name: of, .. } | Command::Pop(PopCommand::Start { name: of, .. }) if of == name);
        let restart = journal().filter(|(_, (ms, c))| ms > at_ms && is_start(c)).min_by_key(|(_, (ms, _))| *ms);
        Some((*at_ms, [index].into_iter().chain(restart.map(|(index, _)| index)).collect()))
    }));
    all
}
