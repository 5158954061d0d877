//! The table of remedies. Each cause lists its own in the order in which an operator would act: recover
//! now, then prevent. A replay drops those that do not help, but does not rank the others. A setting
//! is listed only if the modelled release has it.

use std::mem::discriminant;

use lockstep_sim::base::ids::{Ms, MsgId, Party};
use lockstep_sim::model::Version;
use lockstep_sim::protocol::command::{Command, FromWhere, GroupSetting};
use lockstep_sim::protocol::fact::{Decision, DeleteReason, Fact, SendFailure};
use lockstep_sim::protocol::pop::PopSetting;
use lockstep_sim::protocol::property::Property;

use super::broker_changes::{slave_reads, sync_flush};
use super::{Candidate, Scope};
use crate::counterfactual::edit::{instead, scripted, without, WITH_DEAD_LETTERS};
use crate::counterfactual::safety::PoisonMessages;
use crate::counterfactual::{self, Change, SHORT_IDLE_MS};
use crate::diagnose::rules::{Attribution, WITH_RENEWAL};
use crate::diagnose::{Cause, Held, Problem, RemedyKind as Kind, RootFactor, SymptomKind};
use crate::guarantee::{can_await_termination, Missing};
use crate::problem::RootCause;
use crate::status::calls::succeeds_at;
use crate::status::{ownership, FailoverObstacle, Reason};

/// Suggested duration of a listener call that is too slow.
const SHORT_CALL_MS: Ms = 1_000;
/// Suggested values of `awaitTerminationMillisWhenShutdown`.
const AWAIT_MS: [Ms; 3] = [10_000, 60_000, 600_000];
/// Suggested lease of a broker's queue lock.
const SHORT_LEASE_MS: Ms = 15_000;
/// Suggested numbers of attempts inside a listener.
const LISTENER_ATTEMPTS: [u8; 2] = [3, 10];
/// RocketMQ's default `retryMaxTimes`.
const DEFAULT_RETRIES: u32 = 16;
/// A release whose broadcasting consumers need no queue lock.
const WITH_ORDERLY_BROADCASTING: Version = Version(5, 3, 3);
/// A release that corrects the progress of delay levels at startup.
const WITH_DELAY_CORRECTION: Version = Version(4, 9, 7);
/// The first release that corrects an offset beyond the end of a queue to that end.
const WITH_CORRECTION_TO_END: Version = Version(4, 9, 4);
/// A release with a timer wheel that its proxy uses.
const WITH_TIMERS: Version = Version(5, 3, 3);

/// Returns a change that sets constants from the start of the run.
fn constants(values: &[(&str, i64)]) -> Option<Change> {
    let set = |(name, value): &(&str, i64)| Command::SetConstant {
        name: (*name).to_owned(),
        value: *value,
    };
    (!values.is_empty())
        .then(|| Change::From { at_ms: 0, commands: values.iter().map(set).collect() })
}

fn constant(kind: Kind, name: &str, value: i64) -> Candidate {
    kind.with([(value, constants(&[(name, value)]))])
}

/// Keeps the proportions of the defaults, so that a consumer gives up its lock before the broker does.
fn shorter_lease() -> Candidate {
    let change = constants(&[
        ("rocketmq.client.rebalance.lockInterval", SHORT_LEASE_MS / 3),
        ("rocketmq.client.rebalance.lockMaxLiveTime", SHORT_LEASE_MS / 2),
        ("rocketmq.broker.rebalance.lockMaxLiveTime", SHORT_LEASE_MS),
    ]);
    Kind::ShorterLease.with([(SHORT_LEASE_MS, change)])
}

fn upgrade(version: Version) -> Candidate {
    Kind::Upgrade.by([Some(Change::Release(version))])
}

/// Rounds twice a duration up to whole minutes.
fn with_margin(ms: Ms) -> Ms {
    (2 * ms / 60_000 + 1) * 60_000
}

fn is_same_setting(first: &Command, second: &Command) -> bool {
    match (first, second) {
        (Command::SetConstant { name, .. }, Command::SetConstant { name: other, .. })
        | (Command::SetOrderConf { topic: name, .. }, Command::SetOrderConf { topic: other, .. }) => {
            name == other
        }
        (
            Command::SetGroup { group, setting },
            Command::SetGroup { group: other_group, setting: other },
        ) if group == other_group => match (setting, other) {
            (GroupSetting::Pop(setting), GroupSetting::Pop(other)) => {
                discriminant(setting) == discriminant(other)
            }
            _ => discriminant(setting) == discriminant(other),
        },
        _ => false,
    }
}

impl Scope<'_> {
    /// Returns the candidates without the changes whose setting the run has changed since.
    pub(super) fn open_candidates(&self, examples: &[Attribution]) -> Vec<Candidate> {
        self.candidates_where(examples, |change| !self.is_superseded(change))
    }

    /// Returns the candidates with only those changes. They no longer help, but confirm the cause.
    pub(super) fn superseded_candidates(&self, examples: &[Attribution]) -> Vec<Candidate> {
        self.candidates_where(examples, |change| self.is_superseded(change))
    }

    fn candidates_where(
        &self,
        examples: &[Attribution],
        is_wanted: impl Fn(&Change) -> bool,
    ) -> Vec<Candidate> {
        let mut all = self.candidates(examples);
        for variants in all.iter_mut().filter_map(|one| one.variants.as_mut()) {
            variants.retain(|(_, change)| is_wanted(change));
        }
        all
    }

    fn is_superseded(&self, change: &Change) -> bool {
        let Change::From { at_ms, commands } = change else { return false };
        let period = at_ms + 1..=self.observer.until_ms;

        let mut later = self.run.journal.iter().filter(|(ms, _)| period.contains(ms));
        later.any(|(_, other)| commands.iter().any(|own| is_same_setting(own, other)))
    }

    /// Returns the candidates for the examples of an issue, one of each kind.
    pub(super) fn candidates(&self, examples: &[Attribution]) -> Vec<Candidate> {
        let mut all = Vec::new();
        if matches!(self.factor, Some(RootFactor::Resize { .. })) {
            all.push(self.drain_before_resize());
        }
        // An invariant that was violated for a more specific reason has that reason's remedies.
        for example in examples.iter().filter(|example| example.rank >= 0 || examples.len() == 1) {
            all.extend(self.for_cause(example.cause));
            all.extend(self.for_advice(example.advice));
        }
        all.extend(self.idempotence());

        let mut kinds = Vec::new();
        all.retain(|candidate| {
            !kinds.contains(&candidate.kind) && {
                kinds.push(candidate.kind);
                true
            }
        });
        all
    }

    fn idempotence(&self) -> Option<Candidate> {
        let change = || self.for_groups(|group| Property::Idempotent { group }.command());
        self.has_symptom(SymptomKind::Duplicated).then(|| Kind::Idempotence.by([change()]))
    }

    /// Returns the remedies for an incident that no setting rules out, so that the listener must
    /// first of all tolerate its duplicates.
    fn idempotence_and(&self, then: Candidate) -> Vec<Candidate> {
        self.idempotence().into_iter().chain([then]).collect()
    }

    /// Returns the settings that order needs, if the issue is about order. One mistake can hide
    /// another, so a combination tries them all.
    pub(super) fn order_settings(&self) -> Vec<Candidate> {
        if self.example.is_none_or(|one| one.kind != SymptomKind::Reordered) {
            return Vec::new();
        }
        let listener = if self.groups.iter().any(|group| ownership::is_grpc(self.run.world, *group))
        {
            Kind::OrderedGroup.by([self.set(GroupSetting::Pop(PopSetting::Orderly(true)))])
        } else {
            Kind::OrderlyListener.by([self.orderly_listeners()])
        };
        vec![self.keyed_selector(), Kind::SyncSends.by([self.sync_sends()]), listener]
    }

    /// Returns the wait that a graceful shutdown needs for the calls in progress. It has no effect on
    /// a consumer that is killed, so only a combination tries it.
    pub(super) fn shutdown_wait(&self) -> Option<Candidate> {
        let world = self.run.world;
        let is_classic = self.groups.iter().all(|group| !ownership::is_grpc(world, *group));
        if !is_classic || !can_await_termination(world.shared.model.version) {
            return None;
        }

        let mut wait = self.await_termination(self.longest_call_ms().max(self.usual_call_ms()));
        wait.variants.as_mut()?.truncate(1);
        Some(wait)
    }

    fn await_termination(&self, above_ms: Ms) -> Candidate {
        let longer = AWAIT_MS.into_iter().filter(|ms| *ms > above_ms);
        Kind::AwaitTermination
            .with(longer.map(|ms| (ms, self.set(GroupSetting::AwaitTerminationMs(ms)))))
    }

    /// Returns the longest listener call for the example, in ms.
    pub(super) fn longest_call_ms(&self) -> Ms {
        let history = self.example.map(|one| self.observer.history(one.msg, one.group));
        let calls = history.iter().flat_map(|history| &history.calls);
        calls.map(|call| self.observer.duration_ms(call)).max().unwrap_or(0)
    }

    pub(super) fn shorter(&self, limits_ms: &[Ms]) -> Candidate {
        Kind::ShorterCalls.with(limits_ms.iter().map(|ms| (*ms, self.shorter_calls(*ms))))
    }

    pub(super) fn bounded(&self, limits_ms: [Ms; 2]) -> Candidate {
        Kind::BoundedCalls.with(limits_ms.map(|ms| (ms, self.shorter_calls(ms)))).or_advice()
    }

    /// Returns the longest time that the groups' listeners normally take, in ms.
    pub(super) fn usual_call_ms(&self) -> Ms {
        let groups = self.groups.iter().map(|group| self.run.world.shared.group(*group));
        groups.map(|group| group.handle_ms.1).max().unwrap_or(0)
    }

    fn for_stuck_call(&self) -> Candidate {
        self.bounded([self.usual_call_ms().max(SHORT_CALL_MS), SHORT_CALL_MS])
    }

    fn for_advice(&self, advice: Option<Missing>) -> Option<Candidate> {
        Some(match advice? {
            Missing::OrderlyListener(_) => Kind::OrderlyListener.by([self.orderly_listeners()]),
            Missing::OrderlyGroup(_) => {
                Kind::OrderedGroup.by([self.set(GroupSetting::Pop(PopSetting::Orderly(true)))])
            }
            Missing::KeyedSelector(_) => self.keyed_selector(),
            Missing::SyncSends(_) => Kind::SyncSends.by([self.sync_sends()]),
            Missing::OneProducer(_) | Missing::OneThread(_) => {
                Kind::OneSender.by(self.one_sender())
            }
            Missing::OneMessageRequests(_) => {
                Kind::SingleMessageSends.by([self.single_message_sends()])
            }
            Missing::FixedQueues(_) => self.drain_before_resize(),
            Missing::FinerGroup(series) => Kind::FinerMessageGroups.by([self.finer_groups(series)]),
            Missing::NoDelay(_) => Kind::NoDelay.by([self.no_delays()]),
            Missing::SyncFlush => sync_flush(),
            Missing::Retention => {
                let hours = 2 * self
                    .run
                    .world
                    .shared
                    .model
                    .file_reserved_time_h
                    .max(self.observer.until_ms / 3_600_000 + 1);
                constant(Kind::Retention, "fileReservedTime", hours)
            }
            Missing::Room => Kind::DiskSpace.as_advice(),
            Missing::RetryQueues(_) => {
                // A retry topic keeps the queue count with which it was created.
                let change = instead(self.run, |command| match command {
                    Command::SetGroup {
                        group,
                        setting: GroupSetting::RetryQueueNums(count @ 0),
                    } if self.has_group(group) => {
                        *count = 1;
                        true
                    }
                    _ => false,
                });
                Kind::RetryQueue.by([change])
            }
            _ => return None,
        })
    }

    fn for_cause(&self, cause: Cause) -> Vec<Candidate> {
        let (run, model) = (self.run, &self.run.world.shared.model);
        match cause {
            Cause::Problem { problem, .. } => self.for_problem(problem),
            Cause::RejectedPolls(polls) => {
                vec![constant(Kind::PollingSize, "popPollingSize", 2 * i64::from(polls.polls))]
            }
            Cause::ShutdownDidNotWait { await_ms, .. } if can_await_termination(model.version) => {
                vec![self.await_termination(await_ms)]
            }
            Cause::ConsumerCrashed { .. } => self.idempotence_and(self.graceful_shutdown()),
            Cause::QueueReassigned { .. } => self.idempotence_and(self.shorter(&[SHORT_CALL_MS])),
            Cause::SkippedByReset { .. } => vec![Kind::CheckResetTarget.as_advice()],
            Cause::NotCommitted { .. } => {
                vec![Kind::AutoCommit.by([self.set(GroupSetting::AutoCommit(true))])]
            }
            Cause::NotRenewed { invisible_ms, .. } => {
                let longer_ms = with_margin(self.longest_call_ms().max(invisible_ms));
                let longer =
                    constant(Kind::ProxyInvisibleTime, "defaultInvisibleTimeMills", longer_ms);
                vec![
                    upgrade(WITH_RENEWAL),
                    longer,
                    self.shorter(&[invisible_ms / 2, SHORT_CALL_MS]),
                ]
            }
            Cause::AckMissed { .. } => vec![self.longer_invisible()],
            Cause::BroadcastNotRetried { .. } => {
                let attempts = |attempts: u8| {
                    let property = |group| Property::MaxAttempts { group, attempts }.command();
                    (attempts.into(), self.for_groups(property))
                };
                vec![
                    Kind::ListenerRetries.with(LISTENER_ATTEMPTS.map(attempts)),
                    Kind::OrderlyListener.by([self.orderly_listeners()]),
                ]
            }
            Cause::BroadcastLockRefused { .. } | Cause::BroadcastNeverLocked => {
                vec![upgrade(WITH_ORDERLY_BROADCASTING)]
            }
            Cause::DelayProgressAhead { .. } => vec![upgrade(WITH_DELAY_CORRECTION), sync_flush()],
            Cause::NoFailover { obstacle: FailoverObstacle::NoPulls, .. } => vec![slave_reads()],
            Cause::NoFailover { master, obstacle: FailoverObstacle::NoLocks, .. } => {
                vec![self.acting_master(master), Kind::AutomaticFailover.as_advice()]
            }
            Cause::MasterHasOldOffsets { master, .. } => vec![self.acting_master(master)],
            Cause::NoFailover { obstacle: FailoverObstacle::NoQuorum, .. }
            | Cause::LocksNotShared { .. } => vec![self.strict_locks()],
            Cause::StoredDespiteFailure { .. } | Cause::TimedOutAtSyncMaster { .. } => {
                let longer = match self.factor {
                    Some(RootFactor::SendTimeout { wait_ms, .. }) => {
                        Some(constant(Kind::SendTimeout, "sendMsgTimeout", wait_ms + 1_000))
                    }
                    _ => None,
                };
                longer.into_iter().chain([Kind::Resend.as_advice()]).collect()
            }
            Cause::OffsetBeyondEnd { .. } => {
                let is_old = model.version < WITH_CORRECTION_TO_END;
                [sync_flush()]
                    .into_iter()
                    .chain(is_old.then(|| upgrade(WITH_CORRECTION_TO_END)))
                    .collect()
            }
            Cause::DiskLost { broker, on_restart: false }
                if run.world.shared.names.has_slaves() =>
            {
                vec![self.sync_master(broker)]
            }
            Cause::NoLockQuorum { master } => vec![self.acting_master(master)],
            Cause::RetryToOtherListener { .. } => vec![Kind::GroupPerListener.as_advice()],
            Cause::NotReplicated { .. } => vec![Kind::CheckSendStatus.as_advice()],
            Cause::NoAttempts { .. } => vec![self.higher_retry_limit(DEFAULT_RETRIES)],
            Cause::RetriesExhausted { msg, attempts, .. } => self.for_dead_letter(msg, attempts),
            Cause::RetriesBlockQueue { .. } => {
                self.example.map(|one| self.for_failures(one.msg)).unwrap_or_default()
            }
            Cause::KeepsFailing { msg, .. } => self.for_failures(msg),
            Cause::TransactionMismatch { msg, local } => {
                vec![Kind::AnswerChecks
                    .by([scripted(run, msg, |script| script.checks = vec![local])])]
            }
            Cause::ConsumeTimeout { .. } => {
                vec![
                    self.for_stuck_call(),
                    constant(
                        Kind::ConsumeTimeout,
                        "consumeTimeout",
                        with_margin(self.longest_call_ms()),
                    ),
                ]
            }
            Cause::CallHoldsOffset { .. } | Cause::CallBlocksQueue { .. } => {
                vec![self.for_stuck_call()]
            }
            Cause::LockExpired { .. } | Cause::BroadcastConsumerStuck { .. } => {
                vec![self.shorter(&[SHORT_CALL_MS])]
            }
            Cause::UnlockDelayed { client, delay_ms }
            | Cause::UnlockAbandoned { client, delay_ms } => {
                let mut all = self.for_stall(Held::HandOver { client, delayed_ms: delay_ms });
                if matches!(cause, Cause::UnlockAbandoned { .. }) {
                    all.insert(0, Kind::SpacedRestarts.as_advice());
                }
                all
            }
            Cause::ConsumersBusy { .. } => vec![self.more_threads(0)],
            Cause::ReceiveOnOtherBroker { .. } => vec![
                self.more_threads(0),
                Kind::AwaitDuration.with([(5_000, self.shorter_await(5_000))]),
            ],
            Cause::CommittedTwice => {
                self.longer_transaction_timeout(self.messages()).into_iter().collect()
            }
            Cause::CommittedAfterRollback { msg } => {
                self.longer_transaction_timeout([msg].into_iter()).into_iter().collect()
            }
            Cause::DelayIgnored => {
                vec![Kind::DelayLevels.by([self.delay_levels()]), upgrade(WITH_TIMERS)]
            }
            Cause::DelayInBatch => vec![Kind::SingleMessageSends.by([self.single_message_sends()])],
            Cause::DelayRounded => vec![upgrade(WITH_TIMERS)],
            Cause::DelayAboveLimit { by_proxy, limit_ms } => {
                let delay_ms = self
                    .messages()
                    .map(|msg| run.world.shared.message(msg).timer_delay_ms)
                    .max()
                    .unwrap_or(0);
                // The model holds both limits in milliseconds.
                let limits = [
                    ("maxDelayTimeMills", by_proxy),
                    ("timerMaxDelaySec", delay_ms > model.timer_max_delay_ms),
                ];
                let exceeded: Vec<_> = limits
                    .into_iter()
                    .filter(|limit| limit.1)
                    .map(|(name, _)| (name, delay_ms))
                    .collect();
                vec![
                    Kind::ShorterDelay.with([(limit_ms, self.shorter_delays(limit_ms))]),
                    Kind::DelayLimit.with([(delay_ms, constants(&exceeded))]),
                ]
            }
            Cause::SameClientId { second, .. } => {
                vec![Kind::UniqueClientId.by(self.without_client_ids(second))]
            }
            Cause::NoOffsetFile { client } => {
                vec![Kind::StableClientId.by(self.without_client_ids(client))]
            }
            Cause::MixedStrategies { .. } => {
                vec![Kind::SameStrategy.by([without(run, |c| {
                    matches!(Property::of(c), Some(Property::Strategy { .. }))
                })])]
            }
            _ => Vec::new(),
        }
    }

    fn for_problem(&self, problem: Problem) -> Vec<Candidate> {
        let run = self.run;
        match problem {
            Problem::Broken { guilt, .. } => self.for_root_cause(guilt),
            Problem::SentLate { .. } => vec![Kind::OneSender.by(self
                .sent_in_time()
                .into_iter()
                .map(Some)
                .chain(self.one_sender()))],
            Problem::CommittedLate { msg } => {
                let at_once = scripted(run, msg, |script| {
                    (script.decision, script.after_ms) = (Decision::Commit, 0)
                });
                vec![Kind::CommitBeforeNextSend.by([at_once, self.next_send_after_commit()])]
            }
            Problem::TwoOwners { .. } => vec![self.shorter(&[SHORT_CALL_MS])],
            Problem::Slow { .. } => vec![self.for_stuck_call()],
            Problem::Hung { .. }
            | Problem::Returned { .. }
            | Problem::Stands { reason: Reason::Hangs { .. }, .. } => {
                self.idempotence_and(Kind::InvestigateHang.as_advice())
            }
            Problem::AnswersEarly { .. } => vec![Kind::Acknowledge.as_advice()],
            Problem::NeverAcknowledged { .. } => vec![Kind::Acknowledge.by([self.acknowledge()])],
            Problem::GivenUp { msg, attempts, .. } => self.for_dead_letter(msg, attempts),
            Problem::DeadTwice { .. } => {
                vec![Kind::DeadLetterHandling.as_advice(), self.single_message_batches()]
            }
            Problem::Poison { msg, .. } => self.for_failures(msg),
            Problem::Lost { .. } => {
                let deletes = |(_, fact): (u32, Fact)| {
                    matches!(
                        fact,
                        Fact::SegmentDeleted {
                            reason: DeleteReason::DiskFull | DeleteReason::DiskFilling,
                            ..
                        }
                    )
                };
                let is_full = self.observer.facts(0, u32::MAX).any(deletes);
                is_full.then(|| Kind::DiskSpace.as_advice()).into_iter().collect()
            }
            Problem::GoesRound { .. } => vec![upgrade(WITH_DEAD_LETTERS)],
            Problem::BatchFails { .. } => {
                vec![Kind::SingleMessageBatches.by([self.set(GroupSetting::BatchMax(1))])]
            }
            Problem::Uncommitted { .. }
            | Problem::Stands { reason: Reason::Uncommitted { .. }, .. } => {
                vec![Kind::AutoCommit.by([self.set(GroupSetting::AutoCommit(true))])]
            }
            Problem::InvisibleTooShort { .. } => vec![
                self.longer_invisible(),
                Kind::SingleMessageReceives.by([self.single_message_receives()]),
            ],
            Problem::DeadOwner { .. }
            | Problem::Stands { reason: Reason::LockHeld { gone: true, .. }, .. } => {
                vec![self.graceful_shutdown(), shorter_lease()]
            }
            Problem::Held { by, .. } => self.for_stall(by),
            Problem::OneQueue { queues, .. } | Problem::FewQueues { queues, .. } => {
                let conf = without(
                    run,
                    |c| matches!(c, Command::SetOrderConf { topic, .. } if Some(&**topic) == self.topic_name()),
                );

                let mut all = vec![Kind::UnpinnedQueues.by([conf])];
                // A resize needs a drained topic, and frees nothing that waits behind a poison message.
                if self.example.is_some() || !self.has_poison_message() {
                    all.push(self.spread_keys(queues));
                }
                all.push(self.keyed_selector());
                all
            }
            Problem::FallsBehind { came, handled, .. } => self.for_lag(came, handled),
            // Its rates are those of the limit.
            Problem::HotGroup { .. } if self.factor.is_some() => self.for_lag(0, 0),
            Problem::Subscriptions { .. } => vec![
                Kind::SameSubscription.by([self.same_subscription()]),
                Kind::GroupPerListener.as_advice(),
            ],
            Problem::MixedStacks { .. } => vec![Kind::OneClientType.by(self.one_client_type())],
            Problem::WriteAboveRead { removed: true, .. } => self.for_shrinking(),
            Problem::WriteAboveRead { .. } => vec![self.readable_queues()],
            Problem::BeginsBehind { group, .. } => {
                // The proxy always starts at the maximum offset.
                let from_first = self
                    .set(GroupSetting::FromWhere(FromWhere::First))
                    .filter(|_| !ownership::is_grpc(run.world, group));
                match from_first {
                    Some(_) => vec![Kind::ConsumeFromFirst.by([from_first])],
                    None => vec![Kind::ResetOffset.by([self.reset_to_start()])],
                }
            }
            Problem::ResetLost { .. } => vec![Kind::ResetOffset.by([self.repeated_reset()])],
            Problem::TypeMismatch { .. } => vec![Kind::MatchingTopicType
                .by([self.example.and_then(|one| counterfactual::fitting_type(run, one.msg))])],
            Problem::NegativeKey { .. } => vec![self.keyed_selector()],
            Problem::SendsFailed { failure: SendFailure::GroupWithDelay, .. } => {
                vec![Kind::NoDelay.by([self.no_delays()])]
            }
            Problem::SendsFailed { failure: SendFailure::IllegalQueueId, .. }
                if self.has_shrunk() =>
            {
                self.for_shrinking()
            }
            Problem::SendsFailed { full: Some(_), .. } | Problem::NotPutBack { .. } => {
                vec![Kind::DiskSpace.as_advice()]
            }
            Problem::SendsFailed { .. } => match self.factor {
                Some(RootFactor::SendPath { by, is_ongoing, .. }) => {
                    let is_master = matches!(by, Held::Down { party: Party::Broker(_) });
                    let is_proxy = matches!(by, Held::Down { party: Party::Proxy(_) });
                    // Sending again is of no use while the obstacle remains.
                    let kinds = [
                        (*is_ongoing && (is_master || is_proxy)).then_some(Kind::StartServer),
                        (!is_ongoing).then_some(Kind::Resend),
                        is_master.then_some(Kind::AutomaticFailover),
                        is_proxy.then_some(Kind::MoreProxies),
                    ];
                    kinds.into_iter().flatten().map(Kind::as_advice).collect()
                }
                _ => vec![Kind::Resend.as_advice()],
            },
            Problem::Undecided { msg, .. } => {
                let decision = |own| if own == Decision::Unknown { Decision::Commit } else { own };
                vec![Kind::AnswerChecks.by([scripted(run, msg, |script| {
                    script.checks = vec![decision(script.decision)]
                })])]
            }
            _ => Vec::new(),
        }
    }

    fn for_root_cause(&self, root_cause: RootCause) -> Vec<Candidate> {
        match root_cause {
            RootCause::BrokersChanged { .. } => vec![Kind::PinnedQueues.by([self.pinned_queues()])],
            RootCause::ToRetryTopic { msg, .. } => {
                let retries = self
                    .retries_until_success(msg, 1)
                    .map(|retries| self.higher_retry_limit(retries));
                retries.into_iter().chain([upgrade(WITH_DEAD_LETTERS)]).collect()
            }
            RootCause::TakenOver { .. } => vec![self.shorter(&[SHORT_CALL_MS])],
            RootCause::QueuesChanged { .. } if self.has_shrunk() => self.for_shrinking(),
            RootCause::Reset { .. } => vec![Kind::CheckResetTarget.as_advice()],
            RootCause::Application { .. } => vec![Kind::Acknowledge.as_advice()],
            _ => Vec::new(),
        }
    }

    fn has_poison_message(&self) -> bool {
        let Some(topic) = self.topic else { return false };
        let world = self.run.world;
        let poison = PoisonMessages::of(world);
        let readers = ownership::readers(world, topic);

        (0..world.shared.messages.len() as u32)
            .map(MsgId)
            .filter(|msg| world.shared.message(*msg).topic == topic)
            .any(|msg| readers.iter().any(|group| poison.contains(msg, *group)))
    }

    fn for_stall(&self, by: Held) -> Vec<Candidate> {
        match by {
            Held::Dead { .. } => vec![self.graceful_shutdown(), self.shorter_invisible()],
            Held::HandOver { delayed_ms, .. } => {
                let both = [
                    ("rocketmq.client.rebalance.waitInterval", 1_000),
                    ("rocketmq.client.unlockDelayTimeMills", 0),
                ];
                let variants =
                    if delayed_ms > 0 { vec![&both[1..], &both[..]] } else { vec![&both[..1]] };
                vec![
                    Kind::HandoverDelays.by(variants.into_iter().map(constants)),
                    self.shorter(&[SHORT_CALL_MS]),
                ]
            }
            Held::Returned { .. } => vec![
                constant(
                    Kind::PullMaxIdleTime,
                    "rocketmq.client.pull.pullMaxIdleTime",
                    SHORT_IDLE_MS,
                ),
                self.shorter(&[SHORT_CALL_MS]),
            ],
            Held::Threads { .. } => vec![self.more_threads(0)],
            _ => Vec::new(),
        }
    }

    /// Returns the retry limit that lets a message succeed, if an attempt after `attempts` does.
    fn retries_until_success(&self, msg: MsgId, attempts: u32) -> Option<u32> {
        self.groups
            .iter()
            .filter_map(|group| Some(succeeds_at(self.run, msg, *group, attempts)? - 1))
            .max()
    }

    fn single_message_batches(&self) -> Candidate {
        let is_batched =
            self.groups.iter().any(|group| self.run.world.shared.group(*group).batch_max > 1);
        Kind::SingleMessageBatches.by([self.set(GroupSetting::BatchMax(1)).filter(|_| is_batched)])
    }

    fn for_dead_letter(&self, msg: MsgId, attempts: u32) -> Vec<Candidate> {
        // A message that never succeeds in this run may still be the victim of a long outage.
        let poison = PoisonMessages::of(self.run.world);
        let is_poison = self
            .occurrences
            .iter()
            .all(|one| one.group.is_some_and(|group| poison.contains(one.msg, group)));
        if is_poison {
            return self.for_poison_message();
        }

        let retries = self.retries_until_success(msg, attempts).unwrap_or(attempts);
        let skips_retries = |command: &Command| matches!(Property::of(command), Some(Property::NextDelayLevel { group, level: ..0 }) if self.has_group(&group));
        let retried = Kind::BrokerRetries.by([without(self.run, skips_retries)]);
        vec![
            self.repair(),
            retried,
            self.single_message_batches(),
            self.higher_retry_limit(retries),
        ]
    }

    fn longer_transaction_timeout(
        &self,
        messages: impl Iterator<Item = MsgId>,
    ) -> Option<Candidate> {
        let labels: Vec<_> = messages.map(|msg| self.run.world.shared.label(msg)).collect();
        let durations = self.run.journal.iter().filter_map(|(_, command)| match command {
            Command::SendTransaction { message, script, .. } if labels.contains(&message.label) => {
                Some(script.after_ms)
            }
            _ => None,
        });
        Some(constant(
            Kind::TransactionTimeout,
            "transactionTimeOut",
            with_margin(durations.max()?),
        ))
    }
}
