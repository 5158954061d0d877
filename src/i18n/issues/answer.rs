//! The short form of a diagnosis: what happened, why, and what to do.

use std::collections::BTreeSet;

use lockstep_analysis::counterfactual::Change;
use lockstep_analysis::diagnose::{Cause, Diagnosis, Issue, Plan, Remedy, RemedyKind, RootFactor};
use lockstep_analysis::sweep::Bottleneck;
use lockstep_sim::session::Session;

use super::remedy_table::has_minor_cost;
use super::{IssueText, RemedyText};
use crate::explain::PageText;
use crate::sentence::Speaker;
use crate::summary::verdict;

impl Speaker<'_> {
    /// Formats a diagnosis as lines, without its evidence, replays and alternative changes.
    pub fn diagnosis_answer(&self, session: &Session, diagnosis: &Diagnosis) -> Vec<String> {
        let text = IssueText(self.locale);
        let page = PageText(self.locale);
        let notes = self.short_notes(session, diagnosis);
        let Some(worst) = diagnosis.issues.first() else {
            return [vec![self.without_issues(&diagnosis.summary)], notes].concat();
        };

        let mut lines =
            vec![verdict(&diagnosis.summary, self.locale), String::new(), page.colon(text.why())];
        lines.push(format!("  {}", self.issue_heading(worst)));
        lines.push(format!("    {}", self.first_cause(worst)));
        for issue in &diagnosis.issues[1..] {
            lines.push(format!("  {}", self.issue_heading(issue)));
            lines.extend(self.subject_of(issue, worst).map(|subject| format!("    {subject}")));
        }
        lines.extend(notes.iter().map(|note| format!("  {note}")));

        let plan = &diagnosis.plan;
        let (first, last) = self.unplanned_remedies(diagnosis);
        let mut advice = Vec::from_iter(self.opening_advice(diagnosis, &first));
        advice.extend(first.into_iter().flat_map(|remedy| self.advice_lines(remedy)));
        for step in &plan.steps {
            advice.extend(self.advice_lines(without_minor_cost(self.step_of(plan, step), step)));
        }
        advice.extend(self.plan_results(diagnosis));
        advice.extend(last.into_iter().flat_map(|remedy| self.advice_lines(remedy)));

        if !advice.is_empty() {
            lines.extend([String::new(), page.colon(text.what_to_do())]);
            lines.extend(advice.iter().map(|line| format!("  {line}")));
        }
        lines.extend([String::new(), text.see_verbose().to_owned()]);
        lines
    }

    /// Returns the worst cause, and the advice that the plan lacks, for the head of a report.
    pub(crate) fn answer_sentences(&self, diagnosis: &Diagnosis) -> Vec<String> {
        let text = IssueText(self.locale);
        let page = PageText(self.locale);

        let why = diagnosis
            .issues
            .first()
            .map(|worst| page.labelled(text.why(), &self.first_cause(worst)));

        let (first, _) = self.unplanned_remedies(diagnosis);
        let advice = self.opening_advice(diagnosis, &first).or_else(|| {
            let remedy = first.into_iter().next()?;
            Some(self.two(remedy.setting, remedy.trade_off.unwrap_or_default()))
        });
        let advice = advice.map(|advice| page.labelled(text.what_to_do(), advice.trim_end()));
        why.into_iter().chain(advice).collect()
    }

    /// Says which consumer, message group or status the title of a lesser issue means.
    fn subject_of(&self, issue: &Issue, worst: &Issue) -> Option<String> {
        if let Some(consumer) = issue.bad_consumer {
            return (worst.bad_consumer != Some(consumer)).then(|| self.bad_consumer(consumer));
        }

        match (&issue.factor, issue.cause) {
            (Some(RootFactor::Limit(limit)), _) => {
                matches!(limit.bottleneck, Bottleneck::MessageGroup(_))
                    .then(|| self.bottleneck(limit))
            }
            (_, Cause::Status { .. }) => Some(self.first_cause(issue)),
            _ => None,
        }
    }

    fn issue_heading(&self, issue: &Issue) -> String {
        let page = PageText(self.locale);
        let title = self.issue_title(issue);
        let Some(total) = self.issue_total(issue) else { return title.to_owned() };

        let groups: BTreeSet<_> = issue.symptoms.iter().filter_map(|one| one.group).collect();
        if groups.is_empty() {
            return page.sourced(title, &total);
        }
        page.sourced(title, &page.labelled(&self.group_list(&Vec::from_iter(groups)), &total))
    }

    /// Returns the advice for the worst issue's symptom, if no remedy stands `first`.
    fn opening_advice(&self, diagnosis: &Diagnosis, first: &[RemedyText]) -> Option<String> {
        let worst = diagnosis.issues.first()?;
        let reason = self.unaddressed(&diagnosis.plan).filter(|_| first.is_empty())?.to_owned();
        Some(match self.general_advice(worst) {
            Some(advice) => self.two(reason, advice.to_owned()),
            None => reason,
        })
    }

    /// Returns the remedies that the plan lacks: those to state before it, and those after its figures.
    fn unplanned_remedies(&self, diagnosis: &Diagnosis) -> (Vec<RemedyText>, Vec<RemedyText>) {
        let plan = &diagnosis.plan;
        let mut first: Vec<RemedyText> = Vec::new();
        let mut last = Vec::new();

        for (index, issue) in diagnosis.issues.iter().enumerate() {
            let [before, after] = if index == 0 {
                around_plan(issue, plan)
            } else {
                [Vec::new(), of_lesser(issue, plan)]
            };

            let leading = before.len();
            for (position, remedy) in before.into_iter().chain(after).enumerate() {
                let text = without_minor_cost(self.remedy(issue, remedy), remedy);
                if first.iter().chain(&last).any(|known| known.setting == text.setting) {
                    continue;
                }

                if position < leading {
                    first.push(text);
                } else {
                    last.push(text);
                }
            }
        }
        (first, last)
    }

    /// Formats a change with its code, its effect and its trade-off.
    pub(super) fn advice_lines(&self, remedy: RemedyText) -> Vec<String> {
        let text = IssueText(self.locale);
        let page = PageText(self.locale);

        let mut lines = vec![remedy.setting];
        for (label, part) in [
            (remedy.code_label, remedy.code),
            (text.measured(), remedy.measured),
            (text.trade_off(), remedy.trade_off),
        ] {
            let Some(part) = part else { continue };
            for (index, line) in page.labelled(label, &part).lines().enumerate() {
                let indent = if index == 0 { "  " } else { "    " };
                lines.push(format!("{indent}{line}"));
            }
        }
        lines
    }
}

/// Returns the remedies of the worst issue to state before the plan, and those to state after it: its
/// advice, one recovery and, unless the plan addresses it, one setting.
fn around_plan<'a>(issue: &'a Issue, plan: &Plan) -> [Vec<&'a Remedy>; 2] {
    let remedies = &issue.remedies;
    let step = remedies.iter().position(|one| one.is_recommended);
    let recovery = remedies.iter().position(is_recovery);

    // A trade-off is stated only if nothing before it removes the cause.
    let is_planned = !plan.steps.is_empty() && plan.unaddressed.is_none();
    let setting = remedies.iter().position(|one| one.change.is_some() && !is_recovery(one));
    let setting = setting.filter(|position| {
        let is_only = remedies[..*position].iter().all(is_recovery);
        !is_planned && (is_only || !is_trade_off(&remedies[*position]))
    });

    // Once a lasting step removes the issue, what follows it is only an alternative.
    let is_solved = step.map(|step| &remedies[step]).is_some_and(|step| {
        let is_temporary = step.retry_limit.is_some_and(|limit| limit.is_temporary);
        step.is_complete && step.kind != RemedyKind::Idempotence && !is_temporary
    });

    let mut before = Vec::new();
    let mut after = Vec::new();
    for (position, remedy) in remedies.iter().enumerate() {
        let is_chosen = remedy.change.is_none() || [recovery, setting].contains(&Some(position));
        if !is_chosen || remedy.is_recommended {
            continue;
        }

        // Before a plan, a setting that it has left out would read as one of its steps.
        let is_left_out =
            Some(position) == setting && !plan.steps.is_empty() && !is_trade_off(remedy);
        if !is_left_out && step.is_none_or(|step| position < step) {
            before.push(remedy);
        } else if !is_solved || remedy.kind == RemedyKind::ResetOffset {
            after.push(remedy);
        }
    }
    [before, after]
}

/// Returns the first remedy of a lesser issue and its first recovery, as far as the plan leaves a need.
fn of_lesser<'a>(issue: &'a Issue, plan: &Plan) -> Vec<&'a Remedy> {
    let is_reduced =
        issue.symptoms.iter().any(|one| plan.effects.iter().any(|effect| effect.kind == one.kind));
    let has_step = issue.remedies.iter().any(|one| one.is_recommended);

    let first = issue.remedies.first().filter(|one| match one.change {
        None => has_step || !is_reduced,
        Some(_) => !has_step && !is_reduced && !is_trade_off(one) && !issue.symptoms.is_empty(),
    });
    let recovery = issue.remedies.iter().find(|one| is_recovery(one));
    first.into_iter().chain(recovery).collect()
}

fn without_minor_cost(mut text: RemedyText, remedy: &Remedy) -> RemedyText {
    if has_minor_cost(remedy.kind) && remedy.side_effects.is_empty() && !remedy.is_harmful {
        text.trade_off = None;
    }
    text
}

fn is_recovery(remedy: &Remedy) -> bool {
    remedy.change.as_ref().is_some_and(Change::is_now)
}

fn is_trade_off(remedy: &Remedy) -> bool {
    remedy.is_harmful || remedy.kind.is_trade_off()
}
