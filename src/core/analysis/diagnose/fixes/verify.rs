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
use lockstep_sim::protocol::command::Label;
use lockstep_sim::session::Session;

use super::bad_consumers::{suspects, Suspect};
use super::follow_up::MAX_FOLLOW_UPS;
use super::outcome::Outcome;
use super::plan::Options;
use super::{Candidate, Scope};
use crate::counterfactual::branch::new_violations;
use crate::counterfactual::{with_change, Change};
use crate::diagnose::cause::Key;
use crate::diagnose::grouping::{self, Bucket};
use crate::diagnose::replay::{ChangedRun, Matcher};
use crate::diagnose::rules::LATE_CAUSE_MS;
use crate::diagnose::{Cause, Issue, Remedy, RemedyKind, RootFactor, SymptomKind};
use crate::guarantee::Missing;
use crate::measure::{Detail, Measurement, Proof, Throughput};
use crate::summary::Summary;

/// The part of a finding's stalls that may remain without the consumer that it names, in percent.
const MAX_REMAINING_STALLS: i64 = 10;

/// Replays changes to one run.
pub(in crate::diagnose) struct Verifier<'a> {
    pub(super) measurement: &'a Measurement<'a>,
    pub(super) before: Rc<Outcome>,
    /// The time at which the operator acts.
    now_ms: Ms,
    /// The run up to that time, unless it is the end.
    pub(super) present: Option<Session>,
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
        now_ms: Ms,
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

        let present = (now_ms < measurement.observer.until_ms).then(|| {
            let mut session =
                with_change(measurement.session, &Change::Without(Vec::new()), now_ms);
            session.run_until(now_ms);
            session
        });

        let mut keeping_up: BTreeSet<GroupId> =
            measurement.tallies.iter().map(|tally| tally.group).collect();
        keeping_up.retain(|group| {
            Throughput::tightest(measurement, *group).is_none_or(|limit| !limit.is_overloaded())
        });

        Self {
            with_headroom: keeping_up
                .iter()
                .copied()
                .filter(|group| !before.lacks_headroom(*group))
                .collect(),
            keeping_up,
            measurement,
            before,
            now_ms,
            present,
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
            self.with_headroom.iter().any(|group| outcome.lacks_headroom(*group));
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
        let scope = Scope { now_ms: self.now_ms, ..Scope::new(&self.measurement.observer, bucket) };
        let (mut verified, mut ineffective, mut parts) = (Vec::new(), Vec::new(), Vec::new());
        let mut candidates = scope.open_candidates(&bucket.examples);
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
            // A low retry limit is not worth the dead letters of good messages.
            if remedy.as_ref().is_some_and(|(one, _)| one.is_harmful && one.is_temporary_limit()) {
                continue;
            }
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
        let is_prevented = issue.remedies.iter().any(|one| {
            one.is_complete
                && one.side_effects.is_empty()
                && !matches!(one.kind, RemedyKind::Idempotence | RemedyKind::DrainBeforeResize)
                && !one.kind.is_trade_off()
        });
        // Some more capacity is no answer beside enough of it.
        if scope.has_symptom(SymptomKind::GrowingLag)
            && issue.remedies.iter().any(|one| one.is_complete)
        {
            issue.remedies.retain(|one| one.is_complete || one.change.is_none());
        }
        // A mistake in the setup lasts until it is corrected.
        if !issue.remedies.iter().any(|one| one.is_complete && one.kind.corrects_setup()) {
            self.add_recoveries(&scope, &mut issue.remedies);
        }
        issue.remedies.order_by_key(|one| {
            let is_rejected = one.is_harmful && !one.kind.corrects_setup();
            (one.consumer.is_none(), is_rejected, !one.kind.is_recovery())
        });

        // More capacity does not say what overloaded the consumers.
        let is_overload = matches!(issue.factor, Some(RootFactor::Limit(_)));
        if !is_prevented || is_overload {
            let mut superseded = scope.superseded_candidates(&bucket.examples).into_iter();
            let made = superseded.find_map(|one| {
                let best = self.best(bucket.key, one.variants?, Some(one.kind));
                best.filter(|(.., after)| after.issue(bucket.key).is_none())
            });
            let checks = scope.checks(issue.cause).into_iter().map(|change| (0, change)).collect();
            let check =
                made.or_else(|| self.best(bucket.key, checks, None)).filter(|(.., after)| {
                    issue.still_out_of_order.is_some() || after.left_pair(&scope).is_none()
                });
            issue.checks.extend(check.map(|(_, change, _)| change));
        }
        if is_overload {
            issue.stopped_consumer = scope.stopped_consumer(&issue.checks);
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
        let variants = candidate.variants.unwrap_or_default();
        let value = variants.first().map_or(0, |(value, _)| *value);
        let Some((value, change, after)) = self.best(key, variants, Some(kind)) else {
            return candidate.is_advisable.then(|| (Remedy { value, ..scope.remedy(kind) }, None));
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
                capacities: scope
                    .groups
                    .iter()
                    .find_map(|id| lost_capacity(*id, &self.before, &after)),
                ..scope.variant(kind, value, change)
            },
            pair,
        ))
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

/// Returns a group's throughput in both runs, if `after` has lost much of the capacity.
fn lost_capacity(group: GroupId, before: &Outcome, after: &Outcome) -> Option<[Throughput; 2]> {
    let old = before.throughputs.get(&group)?;
    let new = after.throughputs.get(&group)?;
    (new.capacity > 0.0 && new.capacity < old.capacity / 2.0).then(|| [old.clone(), new.clone()])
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

    pub(super) fn remedy(&self, kind: RemedyKind) -> Remedy {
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
            capacities: None,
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
