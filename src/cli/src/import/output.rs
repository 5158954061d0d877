//! The report of an import, as lines and as JSON.

use std::path::{Path, PathBuf};

use lockstep_i18n::Locale;
use lockstep_i18n::explain::PageText;
use lockstep_i18n::import::ImportText;
use lockstep_i18n::review::ReviewText;
use lockstep_import::{
    Check, Entry, Import, Question, Review, Source, Status, UnknownTopic, Verdict,
};
use serde_json::{Value, json};

use super::accept::Acceptance;

/// The most places that are printed for one condition of a review.
const MAX_PLACES: usize = 5;
/// The number of entries from which the review has scrolled out of a terminal.
const MANY_ENTRIES: usize = 20;

pub(super) struct Output<'a> {
    pub result: &'a Import,
    pub sources: &'a [Source],
    pub accepted: &'a [Acceptance<'a>],
    /// The directory of the examples.
    pub examples: Option<&'a Path>,
    pub locale: Locale,
}

impl Output<'_> {
    fn file(&self, input: Option<usize>) -> Option<&str> {
        input.map(|index| self.sources[index].name())
    }

    /// Returns a text with its position before it.
    fn located(&self, input: Option<usize>, line: Option<u32>, text: &str) -> String {
        let parts = self
            .file(input)
            .map(str::to_owned)
            .into_iter()
            .chain(line.map(|line| line.to_string()));
        format!("{} {text}", parts.map(|part| part + ":").collect::<String>())
            .trim_start()
            .to_owned()
    }

    /// Returns the file for the example of a check of the review with an index.
    pub(super) fn example_path(&self, review: usize, check: &Check) -> Option<PathBuf> {
        let directory = self.examples.filter(|_| check.example.is_some())?;
        Some(directory.join(format!("{}-{}.scn", review + 1, check.condition.code())))
    }

    pub(super) fn checks(&self) -> impl Iterator<Item = (&Review, &Check)> {
        self.result
            .reviews
            .iter()
            .flat_map(|review| review.checks.iter().map(move |check| (review, check)))
    }

    /// Iterates over the checks that are not accepted.
    pub(super) fn open_checks(&self) -> impl Iterator<Item = (&Review, &Check)> {
        self.checks().filter(|(review, check)| !self.is_accepted(review, check))
    }

    fn is_accepted(&self, review: &Review, check: &Check) -> bool {
        self.accepted.iter().any(|one| one.covers(review, check, self.sources))
    }

    /// Returns the faults, then each unknown once, and then the rest as counts.
    pub(super) fn review(&self) -> Vec<String> {
        if self.result.scenario.is_none() {
            return Vec::new();
        }

        let mut open = self.result.clone();
        for (review, whole) in open.reviews.iter_mut().zip(&self.result.reviews) {
            review.checks.retain(|check| !self.is_accepted(whole, check));
        }

        let mut paragraphs = vec![vec![self.result.headline.clone()]];
        paragraphs.extend(
            open.reviews.iter().enumerate().map(|(index, review)| self.faults(index, review)),
        );
        paragraphs.extend([self.doubts(&open), self.counts(), self.hints()]);
        paragraphs.retain(|lines| !lines.is_empty());
        paragraphs.join(&String::new())
    }

    fn faults(&self, index: usize, review: &Review) -> Vec<String> {
        let groups =
            review.checks.chunk_by(|a, b| (a.condition, a.verdict) == (b.condition, b.verdict));
        let faults = groups.filter(|checks| checks[0].verdict == Verdict::NotSafe);
        let mut lines: Vec<String> =
            faults.flat_map(|checks| self.condition(index, checks)).collect();

        if !lines.is_empty() {
            let verdict = review.verdict.label(self.locale);
            lines.insert(0, PageText(self.locale).labelled(&review.heading(self.locale), verdict));
        }
        lines
    }

    fn doubts(&self, result: &Import) -> Vec<String> {
        let mut lines = Vec::new();
        for doubt in result.doubts() {
            let check = doubt.check;
            let codes = Vec::from_iter(doubt.conditions.iter().map(|one| one.code())).join(",");
            lines.push(format!("  {}", self.located(check.input, check.line, &check.text)));
            lines.push(format!("    [{codes}] {}", doubt.subscriptions(self.locale)));
        }

        if !lines.is_empty() {
            lines.insert(0, Verdict::CannotTell.label(self.locale).to_owned());
        }
        lines
    }

    fn counts(&self) -> Vec<String> {
        let text = ReviewText(self.locale);
        let passes = self.result.passes();
        let unordered =
            self.result.reviews.iter().filter(|one| one.verdict == Verdict::NoOrder).count();
        let accepted = self.checks().count() - self.open_checks().count();

        let all = [
            (passes, text.passes(passes)),
            (unordered, text.others(unordered)),
            (accepted, ImportText(self.locale).accepted(accepted)),
        ];
        all.into_iter().filter(|(count, _)| *count > 0).map(|(_, line)| line).collect()
    }

    fn hints(&self) -> Vec<String> {
        let text = ImportText(self.locale);
        let mut lines = Vec::new();
        if self.examples.is_none() && self.open_checks().any(|(_, check)| check.example.is_some()) {
            lines.push(text.see_examples().to_owned());
        }

        let findings = self.open_checks().filter(|(_, check)| check.verdict != Verdict::Safe);
        if let Some((review, check)) = findings.min_by_key(|(_, check)| check.verdict) {
            let file =
                self.file(check.input).map(Path::new).filter(|path| path.extension().is_some());
            let place = match file.and_then(Path::file_name) {
                Some(name) => format!(
                    "{}{}",
                    name.display(),
                    check.line.map(|line| format!(":{line}")).unwrap_or_default()
                ),
                None => review.group.as_ref().unwrap_or(&review.topic).clone(),
            };
            lines.push(text.how_to_accept(&format!("{}@{place}", check.condition.code())));
        }
        lines
    }

    /// Returns the lines of checks that have the same condition and verdict.
    fn condition(&self, review: usize, checks: &[Check]) -> Vec<String> {
        let (first, text) = (&checks[0], ImportText(self.locale));
        let heading = PageText(self.locale)
            .labelled(first.condition.label(self.locale), first.verdict.label(self.locale));
        let mut lines = vec![format!("  {heading} [{}]", first.condition.code())];
        let places = checks
            .iter()
            .take(MAX_PLACES)
            .map(|check| self.located(check.input, check.line, &check.text));
        let more = checks
            .len()
            .checked_sub(MAX_PLACES)
            .filter(|count| *count > 0)
            .map(|count| text.more_values(count));
        let mut changes: Vec<&String> =
            checks.iter().filter_map(|check| check.change.as_ref()).collect();
        changes.sort();
        changes.dedup();
        let changes = changes.into_iter().map(|change| ReviewText(self.locale).change(change));
        let example =
            self.example_path(review, first).map(|path| text.example(&path.display().to_string()));
        lines.extend(
            places.chain(more).chain(changes).chain(example).map(|line| format!("    {line}")),
        );
        lines
    }

    /// Returns the entries with the most important last, where a terminal shows them.
    pub(super) fn entries(&self, is_shown: impl Fn(Status) -> bool) -> Vec<String> {
        let lists = self.result.entries.chunk_by(|a, b| a.status == b.status).rev();
        let lines =
            lists.filter(|entries| is_shown(entries[0].status)).flat_map(|entries| {
                let heading = [String::new(), entries[0].status.heading(self.locale).to_owned()];
                heading.into_iter().chain(entries.iter().map(|entry| {
                    format!("  {}", self.located(entry.input, entry.line, &entry.text))
                }))
            });
        lines.collect()
    }

    pub(super) fn questions(&self) -> Vec<String> {
        let text = ImportText(self.locale);
        let unnamed: Vec<&UnknownTopic> =
            self.result.unknown_topics.iter().filter(|topic| topic.name.is_none()).collect();
        // A topic's name decides whether the keys of its sends matter.
        let is_premature = |question: &Question| {
            let subject = question.id.strip_suffix(".keyed");
            unnamed.iter().any(|topic| Some(&*topic.placeholder) == subject)
        };
        let open = self
            .result
            .questions
            .iter()
            .filter(|question| !question.is_answered && !is_premature(question));
        let mut lines: Vec<String> = open
            .flat_map(|question| {
                let how =
                    text.how_to_answer(&question.id, &question.choices.join("|"), &question.answer);
                [format!("  {}", question.text), format!("    {how}")]
            })
            .collect();
        if let Some(first) = unnamed.first() {
            lines.push(format!("  {}", text.name_topics(&first.placeholder)));
            for topic in unnamed.iter().take(MAX_PLACES) {
                lines.push(format!(
                    "    {}",
                    self.located(Some(topic.input), topic.line, &topic.placeholder)
                ));
            }
            if unnamed.len() > MAX_PLACES {
                lines.push(format!("    {}", text.more_values(unnamed.len() - MAX_PLACES)));
            }
        }
        if !lines.is_empty() {
            lines.splice(..0, [String::new(), text.questions().to_owned()]);
        }
        lines
    }

    /// Repeats the result of the review after a long report.
    pub(super) fn reminder(&self) -> Vec<String> {
        let is_needed = self.result.entries.len() >= MANY_ENTRIES && self.result.scenario.is_some();
        if is_needed { vec![String::new(), self.result.headline.clone()] } else { Vec::new() }
    }

    pub(super) fn json(&self) -> Value {
        let entry = |entry: &Entry| json!({ "status": entry.status.code(), "file": self.file(entry.input), "line": entry.line, "text": entry.text });
        let question = |one: &Question| json!({ "id": one.id, "text": one.text, "choices": one.choices, "answer": one.answer, "answered": one.is_answered });
        let topic = |topic: &UnknownTopic| json!({ "id": topic.placeholder, "file": self.file(Some(topic.input)), "line": topic.line, "name": topic.name });
        let check = |review: &Review, check: &Check| {
            json!({
                "code": check.condition.code(),
                "verdict": check.verdict.code(),
                "file": self.file(check.input),
                "line": check.line,
                "text": check.text,
                "change": check.change,
                "example": check.example,
                "accepted": self.is_accepted(review, check),
            })
        };
        let review = |review: &Review| {
            let conditions = Vec::from_iter(review.checks.iter().map(|one| check(review, one)));
            json!({ "topic": review.topic, "group": review.group, "verdict": review.verdict.code(), "conditions": conditions })
        };
        json!({
            "review": Vec::from_iter(self.result.reviews.iter().map(review)),
            "scenario": self.result.scenario,
            "values": Vec::from_iter(self.result.entries.iter().map(entry)),
            "questions": Vec::from_iter(self.result.questions.iter().map(question)),
            "unknown_topics": Vec::from_iter(self.result.unknown_topics.iter().map(topic)),
        })
    }
}
