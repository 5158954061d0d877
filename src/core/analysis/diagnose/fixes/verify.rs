//! Replays the run with each candidate change, and keeps those that help.
//!
//! A change helps if it at least halves the issue or shortens its stalls by a quarter, and the
//! symptoms do not just get another cause. Order needs several settings at once, so a change that
//! removes one cause of reordering helps even if another remains.

use std::collections::BTreeSet;
use std::rc::Rc;

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{Ms, MsgId};
use lockstep_sim::protocol::command::{Command, GroupSetting, Label};
use lockstep_sim::session::Session;

use super::{Candidate, Scope};
use crate::counterfactual::branch::introduces_violation;
use crate::counterfactual::{verified_fixes, with_change, Change, AFTERMATH_MS};
use crate::diagnose::cause::Key;
use crate::diagnose::grouping::{self, Bucket};
use crate::diagnose::{Cause, Issue, Remedy, RemedyEffect, RemedyKind, SymptomKind};
use crate::explain::{why, About};
use crate::index::FactIndex;
use crate::measure::{Detail, Measurement, Occurrence};
use crate::summary::Summary;

/// Maximum number of ways to end an ongoing incident.
const MAX_RECOVERIES: usize = 2;

/// The size of an occurrence: its duration if it is a stall.
fn weight(one: &Occurrence) -> i64 {
    if one.is_stall() {
        one.until_ms - one.from_ms
    } else {
        1
    }
}

/// The result of a run, as far as verification compares it.
struct Outcome {
    /// For each issue, the weights of its occurrences by kind.
    issues: Vec<(Key, Vec<(SymptomKind, i64)>)>,
    /// The amount of each kind of symptom, as in [`RemedyEffect`].
    amounts: Vec<(SymptomKind, i64)>,
    /// The first pair that is out of order in each series, in the store or in a consumer group.
    inversions: Vec<(bool, [Label; 2])>,
    summary: Summary,
    /// Whether a guarantee is violated that held in the original run.
    has_new_violation: bool,
}

fn add(totals: &mut Vec<(SymptomKind, i64)>, kind: SymptomKind, amount: i64) {
    match totals.iter_mut().find(|(of, _)| *of == kind) {
        Some((_, total)) => *total += amount,
        None => totals.push((kind, amount)),
    }
}

fn get(totals: &[(SymptomKind, i64)], kind: SymptomKind) -> i64 {
    totals.iter().find(|(of, _)| *of == kind).map_or(0, |(_, total)| *total)
}

impl Outcome {
    fn of(measurement: &Measurement<'_>, buckets: &[Bucket<'_>], summary: Summary) -> Self {
        let (mut issues, mut amounts, mut inversions) =
            (Vec::new(), Vec::new(), Vec::<(bool, [Label; 2])>::new());
        for bucket in buckets {
            let mut weights = Vec::new();
            bucket.occurrences.iter().for_each(|one| add(&mut weights, one.kind, weight(one)));
            weights.order_by_key(|(kind, _)| kind.rank());
            issues.push((bucket.key, weights));
            let symptoms = bucket
                .symptoms()
                .into_iter()
                .filter(|one| !matches!(one.kind, SymptomKind::Stalled | SymptomKind::Reordered));
            symptoms.for_each(|one| add(&mut amounts, one.kind, one.total.into()));
        }
        amounts.push((SymptomKind::Stalled, summary.total().longest_stall_ms));
        amounts.push((SymptomKind::Reordered, summary.total().out_of_order.into()));
        let (shared, mut seen) = (&measurement.session.world().shared, BTreeSet::new());
        for one in &measurement.occurrences {
            let Detail::Overtaken { by, violation } = one.detail else { continue };
            if seen.insert((violation.is_some(), shared.message(one.msg).series)) {
                inversions.push((violation.is_some(), [one.msg, by].map(|msg| shared.label(msg))));
            }
        }
        Self { issues, amounts, inversions, summary, has_new_violation: false }
    }

    fn issue(&self, key: Key) -> Option<&[(SymptomKind, i64)]> {
        self.issues.iter().find(|(of, _)| *of == key).map(|(_, weights)| &weights[..])
    }

    /// Returns the weight of one kind of symptom over all issues.
    fn total(&self, kind: SymptomKind) -> i64 {
        self.issues.iter().map(|(_, weights)| get(weights, kind)).sum()
    }

    /// Returns the share of an issue that remains in `after`, in percent, if the change helped.
    /// A check must halve the issue.
    fn remaining(&self, key: Key, after: &Self, is_remedy: bool) -> Option<i64> {
        let own = self.issue(key)?;
        let left = after.issue(key);
        let share = |(kind, before): &(SymptomKind, i64)| {
            // What the issue lost must not have gone to other issues.
            let moved = after.total(*kind) - (self.total(*kind) - before);
            let left = left.map_or(0, |left| get(left, *kind));
            100 * if *kind == SymptomKind::Redelivered { left } else { left.max(moved) }
                / (*before).max(1)
        };
        let significant =
            own.iter().filter(|(kind, _)| *kind != SymptomKind::Redelivered || own.len() == 1);
        let shares: Vec<(SymptomKind, i64)> = significant.map(|one| (one.0, share(one))).collect();
        let helps = shares.iter().any(|(kind, share)| match kind {
            SymptomKind::Stalled if is_remedy => *share <= 75,
            SymptomKind::Reordered if is_remedy && left.is_none() => true,
            _ => *share <= 50,
        });
        let sum: i64 = shares.iter().map(|(_, share)| share).sum();
        match shares.len() as i64 {
            0 => left.is_none().then_some(0),
            count => helps.then(|| sum / count + i64::from(left.is_some())),
        }
    }
}

/// Replays changes to one run.
pub(in crate::diagnose) struct Verifier<'a> {
    measurement: &'a Measurement<'a>,
    before: Outcome,
    /// The changes replayed so far, each with its result if it could run.
    replays: Vec<(Change, Option<Rc<Outcome>>)>,
}

impl<'a> Verifier<'a> {
    pub(in crate::diagnose) fn new(
        measurement: &'a Measurement<'a>,
        buckets: &[Bucket<'_>],
        summary: Summary,
    ) -> Self {
        Self {
            measurement,
            before: Outcome::of(measurement, buckets, summary),
            replays: Vec::new(),
        }
    }

    /// Replays the run with changes. Returns `None` if they get a statement rejected
    /// or exceed a limit of the run.
    fn run(&self, changes: &[Change]) -> Option<Outcome> {
        let (session, mut until_ms): (_, Ms) =
            (self.measurement.session, self.measurement.observer.until_ms);
        let mut changed: Option<Session> = None;
        for change in changes {
            changed = Some(with_change(changed.as_ref().unwrap_or(session), change, until_ms));
            until_ms += if change.is_now() { AFTERMATH_MS } else { 0 };
        }
        let mut after = changed?;
        after.run_until(until_ms);
        let rejected = |session: &Session| session.world().shared.refusals.len();
        if after.is_cut_short(until_ms) || rejected(&after) > rejected(session) {
            return None;
        }
        let index = FactIndex::of(after.facts());
        let measurement = Measurement::of(&after, &index, until_ms);
        let outcome = Outcome::of(
            &measurement,
            &grouping::by_cause(&measurement),
            Summary::measured(&measurement),
        );
        Some(Outcome { has_new_violation: introduces_violation(session, &after), ..outcome })
    }

    fn replay(&mut self, change: &Change) -> Option<Rc<Outcome>> {
        if let Some((_, outcome)) = self.replays.iter().find(|(known, _)| known == change) {
            return outcome.clone();
        }
        let outcome = self.run(std::slice::from_ref(change)).map(Rc::new);
        self.replays.push((change.clone(), outcome.clone()));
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
            let Some(after) = self.replay(&change) else { continue };
            // A shutdown is better than a kill even if it lets a running call overlap the next owner.
            if after.has_new_violation && kind != Some(RemedyKind::GracefulShutdown) {
                continue;
            }
            let Some(left) = self.before.remaining(key, &after, kind.is_some()) else { continue };
            if best.as_ref().is_none_or(|(least, _)| left < *least) {
                best = Some((left, (value, change, after)));
            }
            if left == 0 {
                break;
            }
        }
        best.map(|(_, variant)| variant)
    }

    /// Adds the remedies and checks of an issue.
    pub(in crate::diagnose) fn complete(&mut self, issue: &mut Issue, bucket: &Bucket<'_>) {
        let scope = Scope::new(&self.measurement.observer, bucket);
        let mut verified = Vec::new();
        for candidate in scope.candidates(&bucket.examples) {
            verified.extend(self.verify(&scope, bucket.key, candidate));
        }
        // A change that restores the order outranks all that only improve it.
        if verified.iter().any(|(remedy, pair)| remedy.change.is_some() && pair.is_none()) {
            verified.retain(|(_, pair)| pair.is_none());
        }
        issue.still_out_of_order =
            verified.iter().find_map(|(_, pair)| self.find_pair(pair.as_ref()?));
        issue.remedies = verified.into_iter().map(|(remedy, _)| remedy).collect();
        issue.remedies.order_by_key(|one| {
            (one.change.is_none(), one.kind == RemedyKind::Idempotence, !one.is_complete)
        });
        let is_prevented = issue.remedies.iter().any(|one| {
            one.is_complete && one.side_effects.is_empty() && one.kind != RemedyKind::Idempotence
        });
        if !is_prevented {
            let checks = scope.checks(issue.cause).into_iter().map(|change| (0, change)).collect();
            let check = self.best(bucket.key, checks, None).filter(|(.., after)| {
                issue.still_out_of_order.is_some() || after.left_pair(&scope).is_none()
            });
            issue.checks.extend(check.map(|(_, change, _)| change));
            issue.remedies.extend(self.recoveries(&scope));
        }
        if let (Cause::Unknown, [Change::Without(commands)]) = (issue.cause, &issue.checks[..]) {
            issue.cause = Cause::InjectedFault;
            issue.evidence.extend(
                commands
                    .first()
                    .and_then(|index| scope.run.ledger.command(*index, scope.run.facts.len())),
            );
            issue.evidence.order();
        }
        issue.fixes = issue.remedies.iter().filter_map(|remedy| remedy.change.clone()).collect();
    }

    /// Returns the remedy if it helps, with a pair that it leaves out of order.
    fn verify(
        &mut self,
        scope: &Scope<'_>,
        key: Key,
        candidate: Candidate,
    ) -> Option<(Remedy, Option<[Label; 2]>)> {
        let remedy = scope.remedy(candidate.kind);
        let Some(variants) = candidate.variants else { return Some((remedy, None)) };
        let (value, change, after) = self.best(key, variants, Some(candidate.kind))?;
        let effect = |kind: &SymptomKind| RemedyEffect {
            kind: *kind,
            before: get(&self.before.amounts, *kind),
            after: get(&after.amounts, *kind),
        };
        let own = self.before.issue(key)?;
        let effects = own
            .iter()
            .map(|(kind, _)| kind)
            .filter(|kind| **kind != SymptomKind::Redelivered || own.len() == 1);
        let effects = effects.map(effect).filter(|effect| effect.after < effect.before).collect();
        // A run that continues after an immediate change has had longer to stall.
        let is_worse = |effect: &RemedyEffect| match effect.kind {
            SymptomKind::Stalled => {
                !change.is_now() && after.total(effect.kind) > 0 && effect.after > effect.before
            }
            SymptomKind::Redelivered => false,
            _ => effect.after > effect.before,
        };
        let side_effects: Vec<RemedyEffect> =
            SymptomKind::ALL.iter().map(effect).filter(is_worse).collect();
        let pair = after.left_pair(scope);
        let is_complete = after.issue(key).is_none() && pair.is_none();
        Some((
            Remedy { value, change: Some(change), effects, side_effects, is_complete, ..remedy },
            pair,
        ))
    }

    /// Returns the immediate actions that let a message which is still waiting go on.
    fn recoveries(&self, scope: &Scope<'_>) -> Vec<Remedy> {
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
        let verified =
            verified_fixes(self.measurement.session, &explanation).into_iter().take(MAX_RECOVERIES);
        verified
            .map(|(one, attempt)| Remedy {
                change: Some(one.change),
                resumes_at_ms: attempt.with_ms,
                ..scope.remedy(RemedyKind::Recovery)
            })
            .collect()
    }

    /// Returns the messages of this run with these labels.
    fn find_pair(&self, labels: &[Label; 2]) -> Option<[MsgId; 2]> {
        let shared = &self.measurement.session.world().shared;
        let find = |label: &Label| {
            (0..shared.messages.len() as u32).map(MsgId).find(|msg| shared.label(*msg) == *label)
        };
        Some([find(&labels[0])?, find(&labels[1])?])
    }

    /// Recommends the best remedy of each issue that harms nothing, and replays them together.
    pub(in crate::diagnose) fn recommend(
        &mut self,
        issues: &mut [Issue],
    ) -> (Vec<Change>, Option<Summary>) {
        let before = self.before.summary.total();
        // Remedies that restore the order only together are tried first.
        let has_partial = issues.iter().any(|issue| issue.still_out_of_order.is_some());
        for is_joint in [true, false].into_iter().skip(usize::from(!has_partial)) {
            let (mut changes, mut chosen) = (Vec::new(), Vec::new());
            for issue in issues
                .iter_mut()
                .filter(|issue| !issue.symptoms.is_empty() || issue.still_out_of_order.is_some())
            {
                let is_partial = issue.still_out_of_order.is_some();
                let mut usable = issue
                    .remedies
                    .iter_mut()
                    .filter(|remedy| (is_joint || !is_partial) && self.is_safe(remedy, is_partial));
                chosen.extend(usable.find(|remedy| {
                    remedy.change.as_ref().is_some_and(|change| combine(&mut changes, change))
                }));
            }
            let after = match &changes[..] {
                [only] => self.replay(only),
                _ => self.run(&changes).map(Rc::new),
            };
            let is_better = |after: &Rc<Outcome>| {
                !after.has_new_violation
                    && (!is_joint || after.summary.total().out_of_order < before.out_of_order)
            };
            if let Some(after) = after.filter(is_better) {
                chosen.into_iter().for_each(|remedy| remedy.is_recommended = true);
                return (changes, Some(after.summary.clone()));
            }
        }
        (Vec::new(), None)
    }

    /// Whether the side effects of a remedy are acceptable. `is_partial` is whether it removes only one
    /// of several causes of reordering.
    fn is_safe(&self, remedy: &Remedy, is_partial: bool) -> bool {
        let replay = self.replays.iter().find(|(change, _)| Some(change) == remedy.change.as_ref());
        let Some((_, Some(after))) = replay else { return false };
        remedy.side_effects.iter().all(|effect| match effect.kind {
            // A retry limit trades a dead letter for the messages that it blocked.
            SymptomKind::DeadLettered => {
                after.summary.total().processed > self.before.summary.total().processed
            }
            SymptomKind::Reordered => is_partial,
            _ => false,
        })
    }
}

/// Adds a change to others unless they conflict. Changes that refer to journal indices become one,
/// which comes first, because the indices of a scenario shift when a line is added.
fn combine(changes: &mut Vec<Change>, change: &Change) -> bool {
    let is_indexed = |change: &Change| {
        matches!(change, Change::Instead(_) | Change::Without(_) | Change::Moved(_))
    };
    if changes.contains(change) {
        return true;
    }
    match (changes.first_mut().filter(|first| is_indexed(first)), change) {
        (_, Change::Now(_)) => return false,
        (Some(Change::Instead(known)), Change::Instead(new))
            if new.iter().all(|one| known.iter().all(|other| one.0 != other.0 || one == other)) =>
        {
            known.retain(|one| !new.contains(one));
            known.extend(new.iter().cloned());
        }
        (Some(_), _) if is_indexed(change) => return false,
        _ if is_indexed(change) => changes.insert(0, change.clone()),
        _ => changes.push(change.clone()),
    }
    true
}

impl Outcome {
    /// Returns a pair of the example's series that is out of order at the same stage as the example.
    fn left_pair(&self, scope: &Scope<'_>) -> Option<[Label; 2]> {
        let one = scope.example?;
        let Detail::Overtaken { violation, .. } = one.detail else { return None };
        let series = scope.run.world.shared.label(one.msg).series;
        let own = self.inversions.iter().find(|(in_listener, pair)| {
            *in_listener == violation.is_some() && pair[0].series == series
        });
        own.map(|(_, pair)| pair.clone())
    }
}

impl Scope<'_> {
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
        }
    }
}
