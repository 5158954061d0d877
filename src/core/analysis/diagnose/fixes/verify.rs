//! Replays the run with each candidate change, and keeps those that help.
//!
//! A change helps if it at least halves the issue or shortens its stalls by a quarter, and the
//! symptoms do not just get another cause. Order needs several settings at once, so a change that
//! removes one cause of reordering helps even if another remains.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::rc::Rc;

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{GroupId, Ms, MsgId};
use lockstep_sim::protocol::command::{Command, GroupSetting, Label};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::session::Session;

use super::bad_consumers::{suspects, Suspect};
use super::follow_up::MAX_FOLLOW_UPS;
use super::outcome::Outcome;
use super::plan::Options;
use super::{Candidate, Scope};
use crate::counterfactual::branch::new_violations;
use crate::counterfactual::safety::PoisonMessages;
use crate::counterfactual::{verified_fixes, with_change, Change, AFTERMATH_MS};
use crate::diagnose::cause::Key;
use crate::diagnose::grouping::{self, Bucket};
use crate::diagnose::replay::{ChangedRun, Matcher};
use crate::diagnose::rules::LATE_CAUSE_MS;
use crate::diagnose::{Cause, Issue, Remedy, RemedyKind, RootFactor, SymptomKind};
use crate::explain::{why, About};
use crate::guarantee::Missing;
use crate::measure::{Detail, Measurement, Proof, Throughput};
use crate::processed::{Mark, Processed, Tally};
use crate::summary::Summary;

/// The part of a finding's stalls that may remain without the consumer that it names, in percent.
const MAX_REMAINING_STALLS: i64 = 10;

/// Maximum number of ways to end an ongoing incident.
const MAX_RECOVERIES: usize = 2;

/// Replays changes to one run.
pub(in crate::diagnose) struct Verifier<'a> {
    pub(super) measurement: &'a Measurement<'a>,
    pub(super) before: Rc<Outcome>,
    /// The index of each issue's example among the occurrences.
    examples: Vec<(Key, usize)>,
    suspects: Vec<Suspect>,
    /// The consumer groups that have enough capacity, which no change may take from them.
    pub(super) keeping_up: BTreeSet<GroupId>,
    /// Those of them that also have some to spare.
    with_headroom: Vec<GroupId>,
    /// The number of changes that may still be tried on top of a plan.
    pub(super) follow_ups_left: usize,
    /// The sets of changes replayed so far, each with its result if it could run.
    replays: Vec<(Vec<Change>, Option<Rc<Outcome>>)>,
}

impl<'a> Verifier<'a> {
    /// Prepares the verification of the first `count` buckets.
    pub(in crate::diagnose) fn new(
        measurement: &'a Measurement<'a>,
        buckets: &[Bucket<'_>],
        count: usize,
        summary: &Summary,
    ) -> Self {
        let example = |bucket: &Bucket<'_>| {
            let own = bucket.example()?;
            Some((
                bucket.key,
                measurement.occurrences.iter().position(|one| std::ptr::eq(one, own))?,
            ))
        };
        let examples = buckets[..count].iter().filter_map(example).collect();
        let before = Rc::new(Outcome::of(measurement, buckets, summary.clone()));

        let mut keeping_up: BTreeSet<GroupId> =
            measurement.tallies.iter().map(|tally| tally.group).collect();
        keeping_up.retain(|group| {
            Throughput::tightest(measurement, *group).is_none_or(|limit| !limit.is_overloaded())
        });

        Self {
            with_headroom: keeping_up
                .iter()
                .copied()
                .filter(|group| !lacks_headroom(measurement, *group))
                .collect(),
            keeping_up,
            measurement,
            before,
            examples,
            suspects: suspects(measurement),
            follow_ups_left: MAX_FOLLOW_UPS,
            replays: Vec::new(),
        }
    }

    /// Returns the run with changes, unless they get a statement rejected.
    pub(super) fn play(&self, changes: &[Change]) -> Option<ChangedRun> {
        let rejected = |session: &Session| session.world().shared.refusals.len();
        ChangedRun::play(self.measurement, changes)
            .filter(|after| rejected(&after.session) <= rejected(self.measurement.session))
    }

    /// Diagnoses the run with changes.
    fn run(&self, changes: &[Change]) -> Option<Outcome> {
        let after = self.play(changes)?;
        let measurement = after.measure().with_overloads(&self.keeping_up, Proof::Overload);
        let mut outcome = Outcome::of(
            &measurement,
            &grouping::by_cause(&measurement),
            Summary::measured(&measurement),
        );

        let matcher = Matcher::new(self.measurement, &measurement);
        let same = self.examples.iter().filter(|(_, index)| !matcher.shrinks(*index));
        outcome.same_examples = same.map(|(key, _)| *key).collect();
        outcome.has_new_violation = new_violations(self.measurement.session, &after.session)
            .iter()
            .any(|(is_order, group)| !is_order || !self.has_less_disorder(group, &outcome));
        outcome.has_lost_headroom =
            self.with_headroom.iter().any(|group| lacks_headroom(&measurement, *group));
        outcome.has_other_release = changes.iter().any(|one| matches!(one, Change::Release(_)));
        outcome.is_overloaded = self.remains_overloaded(&measurement);
        Some(outcome)
    }

    /// Whether fewer messages of a consumer group are out of order in `after`. A message that is never
    /// processed is overtaken without a violation.
    fn has_less_disorder(&self, group: &str, after: &Outcome) -> bool {
        let count = |outcome: &Outcome| -> u32 {
            let own = outcome.summary.groups.iter().filter(|one| one.group == group);
            own.map(|one| one.figures.out_of_order).sum()
        };
        count(after) < count(&self.before)
    }

    /// Whether a consumer group with a backlog still gets more than it can process in a replay, over
    /// the period in which that backlog grew.
    fn remains_overloaded(&self, after: &Measurement<'_>) -> bool {
        let mut backlogs = BTreeSet::new();
        for one in &self.measurement.occurrences {
            if let (Detail::Backlog(lag), Some(group)) = (&one.detail, one.group) {
                let period = lag.limit.as_ref().and_then(|limit| limit.period.clone());
                backlogs.insert((group, period.map(RangeInclusive::into_inner)));
            }
        }
        let mut limits = backlogs.into_iter().filter_map(|(group, period)| {
            let Some((from_ms, until_ms)) = period else { return Throughput::of(after, group) };
            Throughput::during(after, after.first_tally(group)?, from_ms..=until_ms)
        });
        limits.any(|limit| limit.is_overloaded())
    }

    /// Like [`Self::run`], but replays each set of changes only once.
    pub(super) fn replay(&mut self, changes: &[Change]) -> Option<Rc<Outcome>> {
        if let Some((_, outcome)) = self.replays.iter().find(|(known, _)| known == changes) {
            return outcome.clone();
        }
        let outcome = self.run(changes).map(Rc::new);
        self.replays.push((changes.to_vec(), outcome.clone()));
        outcome
    }

    /// Returns the first variant that removes an issue, or else the one that helps most. `kind` is
    /// `None` for checks.
    fn best(
        &mut self,
        key: Key,
        variants: Vec<(i64, Change)>,
        kind: Option<RemedyKind>,
    ) -> Option<(i64, Change, Rc<Outcome>)> {
        let mut best: Option<(i64, _)> = None;
        for (value, change) in variants {
            let Some(after) = self.replay(std::slice::from_ref(&change)) else { continue };
            let Ok(left) = self.before.verdict(key, &after, kind) else { continue };
            if best.as_ref().is_none_or(|(least, _)| left < *least) {
                best = Some((left, (value, change, after)));
            }
            if left == 0 {
                break;
            }
        }
        best.map(|(_, variant)| variant)
    }

    /// Adds the remedies and checks of an issue, and returns its options for the plan.
    pub(in crate::diagnose) fn complete(
        &mut self,
        issue: &mut Issue,
        bucket: &Bucket<'_>,
    ) -> Options {
        let scope = Scope::new(&self.measurement.observer, bucket);
        let (mut verified, mut ineffective, mut parts) = (Vec::new(), Vec::new(), Vec::new());
        let mut candidates = scope.candidates(&bucket.examples);
        if let Some(repair) = self.repair_of_consumer(&scope, issue) {
            // Settings that make up for a bad consumer only hide it.
            candidates.retain(|one| {
                !repair.is_complete
                    || matches!(
                        one.kind,
                        RemedyKind::DeadLetterHandling | RemedyKind::DrainBeforeResize
                    )
            });
            verified.push((repair, None));
        }
        for candidate in candidates {
            let (kind, part) = (candidate.kind, scope.strongest(&candidate));
            let remedy = self.verify(&scope, bucket.key, candidate);
            if remedy.is_none() && part.is_some() {
                ineffective.push(kind);
            }
            let own = remedy.as_ref().map(|(remedy, _)| remedy.clone());
            parts.extend(own.filter(|remedy| remedy.change.is_some()).or(part));
            verified.extend(remedy);
        }
        parts.extend(scope.order_settings().iter().filter_map(|one| scope.strongest(one)));
        if parts.iter().any(|part| part.kind == RemedyKind::GracefulShutdown) {
            parts.extend(scope.shutdown_wait().and_then(|wait| scope.strongest(&wait)));
        }
        issue.ineffective = Some(ineffective);
        // A change that restores the order outranks all that only improve it.
        if verified.iter().any(|(remedy, pair)| remedy.change.is_some() && pair.is_none()) {
            verified.retain(|(_, pair)| pair.is_none());
        }
        issue.still_out_of_order =
            verified.iter().find_map(|(_, pair)| self.find_pair(pair.as_ref()?));
        issue.remedies = verified.into_iter().map(|(remedy, _)| remedy).collect();
        drop_needless_consumers(&mut issue.remedies);
        issue.remedies.order_by_key(|one| {
            (
                one.consumer.is_none(),
                one.is_harmful || one.kind.is_trade_off(),
                one.change.is_none(),
                one.kind == RemedyKind::Idempotence,
                !one.is_complete,
            )
        });
        let is_prevented = issue.remedies.iter().any(|one| {
            one.is_complete
                && one.side_effects.is_empty()
                && one.kind != RemedyKind::Idempotence
                && !one.kind.is_trade_off()
        });
        // More capacity does not say what overloaded the consumers for a while.
        let is_temporary =
            matches!(&issue.factor, Some(RootFactor::Limit(limit)) if limit.period.is_some());
        if !is_prevented || is_temporary {
            let checks = scope.checks(issue.cause).into_iter().map(|change| (0, change)).collect();
            let check = self.best(bucket.key, checks, None).filter(|(.., after)| {
                issue.still_out_of_order.is_some() || after.left_pair(&scope).is_none()
            });
            issue.checks.extend(check.map(|(_, change, _)| change));
        }
        if !is_prevented {
            issue.remedies.extend(self.recoveries(&scope));
        }
        if issue.cause == Cause::Unknown {
            blame_checked_fault(&scope, bucket, issue);
        }
        issue.fixes = issue.remedies.iter().filter_map(|remedy| remedy.change.clone()).collect();
        let mut singles = issue.remedies.clone();
        singles.retain(|remedy| {
            issue.still_out_of_order.is_none()
                && remedy.change.is_some()
                && remedy.resumes_at_ms.is_none()
        });
        Options::new(issue, singles, parts)
    }

    /// Names the bad consumer behind an issue, if its repair helps, and returns that repair.
    fn repair_of_consumer(&mut self, scope: &Scope<'_>, issue: &mut Issue) -> Option<Remedy> {
        // A faster consumer escapes a power failure only by chance.
        if issue.advice == Some(Missing::SyncFlush) {
            return None;
        }

        for Suspect { group, consumer, repair } in self.suspects.clone() {
            let check = scope.groups.contains(&group).then(|| vec![(0, repair.clone())]);
            let check = check.and_then(|variants| self.best(issue.key, variants, None));

            // A backlog that merely counts as a stall in the replay is not the consumer's.
            let is_backlog = issue.symptoms.iter().all(|one| one.kind == SymptomKind::GrowingLag);
            let are_stalls = issue.symptoms.iter().all(|one| one.kind == SymptomKind::Stalled);
            let is_cause = check.is_some_and(|(.., after)| {
                let peaks = self.before.effect(SymptomKind::GrowingLag, &after).peak_lags;
                let remaining = self.before.remaining(issue.key, &after, false);
                if are_stalls {
                    remaining.is_some_and(|percent| percent <= MAX_REMAINING_STALLS)
                } else {
                    !is_backlog || peaks.is_none_or(|[before, after]| 4 * after <= 3 * before)
                }
            });
            if is_cause {
                let (remedy, _) =
                    self.verify(scope, issue.key, RemedyKind::RepairConsumer.by([Some(repair)]))?;
                issue.bad_consumer = Some(consumer);
                return Some(Remedy { consumer: Some(consumer.client()), ..remedy });
            }
        }
        None
    }

    /// Returns the remedy if it helps, with a pair that it leaves out of order.
    fn verify(
        &mut self,
        scope: &Scope<'_>,
        key: Key,
        candidate: Candidate,
    ) -> Option<(Remedy, Option<[Label; 2]>)> {
        let kind = candidate.kind;
        let Some(variants) = candidate.variants else { return Some((scope.remedy(kind), None)) };
        let (first_value, first_change) = variants.first()?.clone();
        let Some((value, change, after)) = self.best(key, variants, Some(kind)) else {
            let remedy = scope.variant(kind, first_value, first_change);
            return Some((self.verify_in_longer_run(scope, remedy)?, None));
        };

        let effect = |kind: &SymptomKind| self.before.effect(*kind, &after);
        let own = self.before.issue(key)?;
        let effects = own
            .iter()
            .map(|(kind, _)| kind)
            .filter(|kind| **kind != SymptomKind::Redelivered || own.len() == 1);
        let effects = effects.map(effect).filter(|effect| effect.after < effect.before).collect();
        let side_effects = self.before.side_effects(&after, change.is_now());
        let pair = after.left_pair(scope);
        let is_complete = after.issue(key).is_none() && pair.is_none();
        let is_harmful = self.before.is_harmed(&after, change.is_now());
        let hindered_sends = self.before.added_hindered_sends(&after).filter(|_| !change.is_now());
        Some((
            Remedy {
                effects,
                side_effects,
                is_complete,
                is_harmful,
                hindered_sends,
                overtaking_calls: self.before.added_overtakings(&after),
                ..scope.variant(kind, value, change)
            },
            pair,
        ))
    }

    /// Returns a retry limit if it gives up on a message that still fails, however late.
    fn verify_in_longer_run(&mut self, scope: &Scope<'_>, remedy: Remedy) -> Option<Remedy> {
        let limit = remedy.retry_limit.filter(|_| remedy.kind == RemedyKind::RetryLimit)?;
        let failing = scope.example.filter(|one| one.is_ongoing)?;
        let change = remedy.change.as_ref()?;
        let after = self.replay(std::slice::from_ref(change))?;

        let until_ms = scope.observer.until_ms;
        let calls_ms = Ms::from(limit.retries + 1) * scope.longest_call_ms();
        let mut longer = with_change(self.measurement.session, change, until_ms);
        let end_ms = until_ms + limit.outage_ms + calls_ms + AFTERMATH_MS;
        longer.run_until(end_ms);

        let label = scope.run.world.shared.label(failing.msg);
        let given_up = longer.facts().iter().find(|record| match record.fact {
            Fact::DeadLettered { group, msg, .. }
            | Fact::MessageScheduled { msg, dead_for: Some(group), .. } => {
                Some(group) == failing.group && longer.world().shared.label(msg) == label
            }
            _ => false,
        })?;

        let side_effects = self.before.side_effects(&after, false);
        let later_duplicates = self.added_duplicates(&longer, end_ms);

        let poison = PoisonMessages::of(longer.world());
        let mut later = longer.facts().iter().filter(|record| record.at_ms > until_ms);
        let loses_good_message = later.any(|record| match record.fact {
            Fact::DeadLettered { group, msg, .. } => !poison.contains(msg, group),
            _ => false,
        });
        let is_harmful = loses_good_message || self.before.is_harmed(&after, false);
        Some(Remedy {
            resumes_at_ms: Some(given_up.at_ms),
            side_effects,
            later_duplicates,
            is_harmful,
            ..remedy
        })
    }

    /// Compares the duplicates of a longer replay with those of the run, continued for as long.
    fn added_duplicates(&self, longer: &Session, end_ms: Ms) -> Option<u32> {
        let count = |session: &Session| {
            Tally::all(&Processed::of(session), session.world())
                .iter()
                .map(|tally| tally.marked(Mark::Repeated).count() as u32)
                .sum::<u32>()
        };
        let after = count(longer);
        if after == 0 {
            return None;
        }

        let mut unchanged =
            with_change(self.measurement.session, &Change::Without(Vec::new()), end_ms);
        unchanged.run_until(end_ms);
        let before = count(&unchanged);
        (after > before).then(|| after - before)
    }

    /// Returns the immediate actions that let a message which is still waiting go on.
    fn recoveries(&mut self, scope: &Scope<'_>) -> Vec<Remedy> {
        let ongoing =
            scope.example.filter(|one| one.is_ongoing && one.kind != SymptomKind::GrowingLag);
        let explanation = ongoing
            .and_then(|one| why(scope.run, About::Message { msg: one.msg, group: one.group }));
        let Some(mut explanation) = explanation else { return Vec::new() };
        // No operator can make a listener succeed, and a running process keeps its constants.
        let is_action = |command: &Command| {
            !matches!(
                command,
                Command::Handle(_)
                    | Command::OwnKey { .. }
                    | Command::SetConstant { .. }
                    | Command::SetGroup { setting: GroupSetting::MaxReconsumeTimes(_), .. }
            )
        };
        explanation.counterfactuals.retain(
            |one| matches!(&one.change, Change::Now(commands) if commands.iter().all(is_action)),
        );
        let mut remedies = Vec::new();
        for (one, attempt) in verified_fixes(self.measurement.session, &explanation) {
            // A master that returns with an empty disk, for example, destroys more than it releases.
            let after = self.replay(std::slice::from_ref(&one.change));
            let harms =
                after.map(|after| self.before.side_effects(&after, true)).unwrap_or_default();
            if !harms
                .iter()
                .any(|harm| matches!(harm.kind, SymptomKind::Lost | SymptomKind::NeverDelivered))
            {
                let (change, resumes_at_ms) = (Some(one.change), attempt.with_ms);
                remedies.push(Remedy {
                    change,
                    resumes_at_ms,
                    is_harmful: harms.iter().any(|harm| harm.kind == SymptomKind::Reordered),
                    side_effects: harms,
                    ..scope.remedy(RemedyKind::Recovery)
                });
            }
            if remedies.len() == MAX_RECOVERIES {
                break;
            }
        }
        remedies
    }

    /// Returns the messages of this run with these labels.
    fn find_pair(&self, labels: &[Label; 2]) -> Option<[MsgId; 2]> {
        let shared = &self.measurement.session.world().shared;
        let find = |label: &Label| {
            (0..shared.messages.len() as u32).map(MsgId).find(|msg| shared.label(*msg) == *label)
        };
        Some([find(&labels[0])?, find(&labels[1])?])
    }
}

fn lacks_headroom(measurement: &Measurement<'_>, group: GroupId) -> bool {
    Throughput::of(measurement, group).is_some_and(|limit| limit.lacks_headroom())
}

/// Removes the remedy that adds queues and consumers, unless it does more than the queues alone.
fn drop_needless_consumers(remedies: &mut Vec<Remedy>) {
    let left = |kind| {
        let remedy = remedies.iter().find(|remedy: &&Remedy| remedy.kind == kind)?;
        Some(remedy.effects.first().map_or(0, |effect| effect.after))
    };
    if let (Some(queues), Some(both)) =
        (left(RemedyKind::MoreQueues), left(RemedyKind::MoreConsumers))
    {
        remedies.retain(|remedy| remedy.kind != RemedyKind::MoreConsumers || both < queues);
    }
}

impl Scope<'_> {
    /// Returns the last variant of a candidate, as a remedy without measured effects.
    fn strongest(&self, candidate: &Candidate) -> Option<Remedy> {
        let (value, change) = candidate.variants.as_ref()?.last()?.clone();
        Some(self.variant(candidate.kind, value, change))
    }

    pub(super) fn variant(&self, kind: RemedyKind, value: i64, change: Change) -> Remedy {
        let retry_limit = self.retry_limit_of(kind, value);
        Remedy { value, change: Some(change), retry_limit, ..self.remedy(kind) }
    }

    fn remedy(&self, kind: RemedyKind) -> Remedy {
        Remedy {
            kind,
            value: 0,
            groups: self.groups.clone(),
            topic: self.topic,
            change: None,
            effects: Vec::new(),
            side_effects: Vec::new(),
            is_complete: false,
            resumes_at_ms: None,
            is_recommended: false,
            retry_limit: None,
            consumer: None,
            is_harmful: false,
            hindered_sends: None,
            overtaking_calls: None,
            later_duplicates: None,
        }
    }
}

/// Names the fault that an issue's check removes, unless the issue began well before it.
fn blame_checked_fault(scope: &Scope<'_>, bucket: &Bucket<'_>, issue: &mut Issue) {
    let [Change::Without(commands)] = &issue.checks[..] else { return };
    let starts = commands.iter().map(|index| scope.run.journal[*index as usize].0);

    let lasting = bucket.occurrences.iter().filter(|one| one.duration_ms().is_some());
    let begins_ms = lasting.map(|one| one.from_ms).min();
    if starts.min().zip(begins_ms).is_some_and(|(at_ms, own_ms)| at_ms - own_ms >= LATE_CAUSE_MS) {
        issue.checks.clear();
        return;
    }

    let first = commands.first();
    let fact = first.and_then(|index| scope.run.ledger.command(*index, scope.run.facts.len()));
    issue.cause = Cause::InjectedFault;
    issue.evidence.extend(fact);
    issue.evidence.order();
}
