//! The short form of a diagnosis: what happened, why, and what to do.

use std::collections::BTreeSet;

use lockstep_analysis::counterfactual::Change;
use lockstep_analysis::diagnose::{Cause, Diagnosis, Issue, Remedy, RemedyKind, RootFactor};
use lockstep_sim::session::Session;

use super::{IssueText, RemedyText};
use crate::explain::PageText;
use crate::sentence::Speaker;
use crate::summary::verdict;

impl Speaker<'_> {
    /// Formats a diagnosis as lines, without its evidence, replays and alternative changes.
    pub fn diagnosis_answer(&self, session: &Session, diagnosis: &Diagnosis) -> Vec<String> {
        let text = IssueText(self.locale);
        let page = PageText(self.locale);
        let notes = self.reservations(session, diagnosis);
        let Some(worst) = diagnosis.issues.first() else {
            return [vec![self.without_issues(&diagnosis.summary)], notes].concat();
        };

        let mut lines =
            vec![verdict(&diagnosis.summary, self.locale), String::new(), page.colon(text.why())];
        lines.push(format!("  {}", self.issue_heading(worst)));
        lines.push(format!("    {}", self.first_cause(worst)));
        for issue in &diagnosis.issues[1..] {
            lines.push(format!("  {}", self.issue_heading(issue)));

            // A title does not say which consumer, message group or status it means.
            if let Some(consumer) = issue.bad_consumer {
                lines.push(format!("    {}", self.bad_consumer(consumer)));
            } else if let Some(RootFactor::Limit(limit)) = &issue.factor {
                lines.push(format!("    {}", self.bottleneck(limit)));
            } else if matches!(issue.cause, Cause::Status { .. }) {
                lines.push(format!("    {}", self.first_cause(issue)));
            }
        }
        lines.extend(notes.iter().map(|note| format!("  {note}")));

        let plan = &diagnosis.plan;
        let (first, last) = self.unplanned_remedies(diagnosis);
        let mut advice = Vec::from_iter(self.opening_advice(diagnosis, &first));
        advice.extend(first.into_iter().flat_map(|remedy| self.advice_lines(remedy)));
        for step in &plan.steps {
            advice.extend(self.advice_lines(self.step_of(plan, step)));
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
        let is_planned = !plan.steps.is_empty() && plan.unaddressed.is_none();
        let mut first = Vec::new();
        let mut last = Vec::new();

        for (index, issue) in diagnosis.issues.iter().enumerate() {
            let is_worst = index == 0;
            let is_reduced = issue
                .symptoms
                .iter()
                .any(|one| plan.effects.iter().any(|effect| effect.kind == one.kind));
            let step = issue.remedies.iter().position(|one| one.is_recommended);
            let recovery = issue.remedies.iter().position(is_recovery);
            let setting =
                issue.remedies.iter().position(|one| one.change.is_some() && !is_recovery(one));

            for (position, remedy) in issue.remedies.iter().enumerate() {
                let is_before_step = step.is_some_and(|step| position < step);
                let is_chosen = if remedy.change.is_none() {
                    is_worst || is_before_step || !is_reduced
                } else {
                    Some(position) == recovery
                        || Some(position) == setting && is_worst && !is_planned
                };
                if !is_chosen || remedy.is_recommended {
                    continue;
                }

                let mut text = self.remedy(issue, remedy);
                // Fixing the listener has no cost to warn of.
                text.trade_off.take_if(|_| remedy.kind == RemedyKind::FixListener);
                if first.iter().chain(&last).any(|known: &RemedyText| known.setting == text.setting)
                {
                    continue;
                }

                // Before a plan, a setting that it has left out would read as one of its steps.
                let is_left_out = Some(position) == setting && !plan.steps.is_empty();
                if is_worst && !is_left_out && (is_before_step || step.is_none()) {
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

fn is_recovery(remedy: &Remedy) -> bool {
    remedy.change.as_ref().is_some_and(Change::is_now)
}
