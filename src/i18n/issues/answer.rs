//! The short form of a diagnosis: what happened, why, and what to do.

use std::collections::BTreeSet;

use lockstep_analysis::diagnose::{Diagnosis, Issue, Remedy, RemedyKind, RootFactor};
use lockstep_sim::session::Session;

use super::{IssueText, RemedyText};
use crate::explain::PageText;
use crate::sentence::Speaker;
use crate::summary::verdict;
use crate::sweep::SweepText;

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

            // A title does not say which consumer or message group it means.
            if let Some(consumer) = issue.bad_consumer {
                lines.push(format!("    {}", self.bad_consumer(consumer)));
            } else if let Some(RootFactor::Limit(limit)) = &issue.factor {
                lines.push(format!("    {}", SweepText(self.locale).why(limit)));
            }
        }
        lines.extend(notes.iter().map(|note| format!("  {note}")));

        let plan = &diagnosis.plan;
        let remedies = self.unplanned_remedies(diagnosis).into_iter();
        let mut advice: Vec<String> =
            remedies.flat_map(|remedy| self.advice_lines(remedy)).collect();
        if advice.is_empty() {
            advice.extend(self.unaddressed(plan).map(str::to_owned));
            advice.extend(plan.unaddressed.and(self.general_advice(worst)).map(str::to_owned));
        }
        for step in &plan.steps {
            advice.extend(self.advice_lines(self.step_of(plan, step)));
        }
        advice.extend(self.plan_results(diagnosis));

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

        let advice = match self.unplanned_remedies(diagnosis).into_iter().next() {
            Some(remedy) => Some(self.two(remedy.setting, remedy.trade_off.unwrap_or_default())),
            None => diagnosis
                .plan
                .unaddressed
                .and_then(|_| self.general_advice(diagnosis.issues.first()?))
                .map(str::to_owned),
        };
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

    /// Returns the best remedy for the worst issue and its further advice, unless the plan addresses it.
    fn unplanned_remedies(&self, diagnosis: &Diagnosis) -> Vec<RemedyText> {
        let is_planned = !diagnosis.plan.steps.is_empty() && diagnosis.plan.unaddressed.is_none();
        let Some(worst) = diagnosis.issues.first().filter(|_| !is_planned) else {
            return Vec::new();
        };

        // Beside a plan, a setting that it has left out would read as one of its steps.
        let steps = &diagnosis.plan.steps;
        let fits =
            |one: &&Remedy| steps.is_empty() || one.resumes_at_ms.is_some() || one.is_harmful;
        let best = worst.remedies.iter().filter(fits).min_by_key(|one| one.is_harmful);
        let chosen = worst.remedies.iter().filter(|one| Some(*one) == best || one.change.is_none());
        let describe = |remedy: &Remedy| {
            let mut text = self.remedy(worst, remedy);
            // Fixing the listener has no cost to warn of.
            text.trade_off.take_if(|_| remedy.kind == RemedyKind::FixListener);
            text
        };
        chosen.map(describe).collect()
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
