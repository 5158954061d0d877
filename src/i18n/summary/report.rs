//! [`RunReport`] and its construction from one finished run or two.

use std::collections::BTreeSet;

use lockstep_analysis::diagnose::Diagnosis;
use lockstep_analysis::index::FactIndex;
use lockstep_analysis::summary::Summary;
use lockstep_scenario::{changed_statements, Lang, Program};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::property::Property;
use lockstep_sim::session::Session;
use serde::{Deserialize, Serialize};

use super::figures::tables;
use super::verdict::{outlook, verdict};
use super::{FindingReport, GroupReport, SummaryText};
use crate::compare::CompareText;
use crate::{number, span, Locale};

/// Maximum number of changed statements that a comparison lists.
const MAX_CHANGES: usize = 4;

/// The results of a run, or of two compared runs, in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RunReport {
    /// The title of the scenario.
    pub title: String,
    /// The size of the run and its release; empty in a comparison.
    pub scope: String,
    /// The verdict of each run.
    pub verdicts: Vec<String>,
    /// The verdict with the recommended changes, if it is another.
    pub outlook: Option<String>,
    /// What came close to being a finding.
    pub notes: Vec<String>,
    /// What the second run changes. Backticks mark code.
    pub changes: Vec<String>,
    /// The heading of each column of values.
    pub columns: Vec<String>,
    /// The figures of each consumer group.
    pub groups: Vec<GroupReport>,
    /// The end of the run.
    pub until_ms: Ms,
    /// The time and name of each consumer or broker that the first run stops.
    pub stops: Vec<(Ms, String)>,
    /// The findings, worst first; `None` without a diagnosis.
    pub findings: Option<Vec<FindingReport>>,
}

/// A run that has reached its end, from which reports are made.
#[derive(Clone, Copy)]
pub struct Reporter<'a> {
    pub(super) source: &'a str,
    pub(super) program: &'a Program,
    pub(super) session: &'a Session,
    pub(super) until_ms: Ms,
    pub(super) locale: Locale,
}

impl<'a> Reporter<'a> {
    /// `program` is the compiled `source`, and `session` has run it up to `until_ms`.
    pub fn new(
        source: &'a str,
        program: &'a Program,
        session: &'a Session,
        until_ms: Ms,
        locale: Locale,
    ) -> Self {
        Self { source, program, session, until_ms, locale }
    }

    /// Reports the verdict and the figures, which need no replay.
    pub fn summary(&self) -> RunReport {
        self.report(&self.measure())
    }

    /// Also reports the findings, and the figures with the recommended changes.
    pub fn diagnosis(&self) -> RunReport {
        let index = FactIndex::of(self.session.facts());
        let diagnosis = Diagnosis::of(self.session, &index, self.until_ms);
        let (before, text) = (&diagnosis.summary, SummaryText(self.locale));
        let mut report = self.report(before);
        let issues = diagnosis.issues.iter();
        let findings = issues.map(|issue| self.finding(issue, diagnosis.after.is_some()));
        let findings: &[FindingReport] = report.findings.insert(findings.collect());
        report.notes = self.speaker().reservations(self.session, &diagnosis);
        if let Some(after) = &diagnosis.after {
            let remedies = findings.iter().flat_map(|finding| &finding.remedies);
            let settings: BTreeSet<&String> = remedies
                .filter(|remedy| remedy.is_included)
                .map(|remedy| &remedy.setting)
                .collect();
            report.outlook = outlook(before, after, settings.len(), self.locale);
            report.columns = vec![text.before().to_owned(), text.after().to_owned()];
            report.groups = tables(&[before, after], self.locale);
        }
        report
    }

    /// Reports this run and a second one side by side.
    pub fn comparison(&self, second: &Reporter<'_>) -> RunReport {
        let text = CompareText(self.locale);
        let summaries = [self.measure(), second.measure()];
        let releases = text.releases(self.program.model.version, second.program.model.version);
        RunReport {
            scope: String::new(),
            verdicts: summaries.iter().map(|summary| verdict(summary, self.locale)).collect(),
            changes: self.changes(second),
            columns: releases.unwrap_or([text.first().into(), text.second().into()]).into(),
            groups: tables(&summaries.each_ref(), self.locale),
            ..self.report(&summaries[0])
        }
    }

    fn measure(&self) -> Summary {
        Summary::of(self.session, &FactIndex::of(self.session.facts()), self.until_ms)
    }

    fn report(&self, summary: &Summary) -> RunReport {
        let (text, compare) = (SummaryText(self.locale), CompareText(self.locale));
        let size = text.scope(&number(i64::from(summary.sent)), &span(self.until_ms));
        RunReport {
            title: match self.program.title.get(self.locale.pick(Lang::En, Lang::Zh)) {
                "" => compare.own_text().to_owned(),
                title => title.to_owned(),
            },
            scope: format!("{size} · {}", compare.model(&self.program.model.version.to_string())),
            verdicts: vec![verdict(summary, self.locale)],
            outlook: None,
            notes: Vec::new(),
            changes: Vec::new(),
            columns: vec![text.value().to_owned()],
            groups: tables(&[summary], self.locale),
            until_ms: self.until_ms,
            stops: self.stops(),
            findings: None,
        }
    }

    fn changes(&self, second: &Reporter<'_>) -> Vec<String> {
        let text = SummaryText(self.locale);
        let all = changed_statements(self.source, second.source);
        let listed = if all.len() > MAX_CHANGES { MAX_CHANGES - 1 } else { all.len() };
        let lines =
            all[..listed].iter().filter_map(|change| match (&change.before, &change.after) {
                (Some(before), Some(after)) => Some(text.changed(before, after)),
                (Some(before), None) => Some(text.removed(before)),
                (None, after) => after.as_deref().map(|after| text.added(after)),
            });
        lines.chain((listed < all.len()).then(|| text.more_changes(all.len() - listed))).collect()
    }

    fn stops(&self) -> Vec<(Ms, String)> {
        let first_broker = self.session.world().shared.names.brokers.first();
        let stops = self.session.facts().iter().filter_map(|record| {
            let Fact::CommandApplied { index } = record.fact else { return None };
            let command = &self.session.journal().get(index as usize)?.1;
            let name = match (command, Property::of(command)) {
                (Command::StopConsumer { name, .. }, _) => name.clone(),
                (Command::StopBroker { broker, .. }, _) => {
                    broker.as_ref().or(first_broker)?.clone()
                }
                (_, Some(Property::DiskLost { broker })) => broker,
                _ => return None,
            };
            Some((record.at_ms, name))
        });
        stops.collect()
    }
}
