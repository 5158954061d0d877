//! `--accept`: the findings that the user has examined, and that fail no job.

use std::path::Path;

use lockstep_import::{Check, Condition, Review, Source, Verdict};

/// A value of the form `CONDITION[,CONDITION]@PLACE`.
pub(super) struct Acceptance<'a> {
    pub written: &'a str,
    conditions: Vec<Condition>,
    /// A topic, a consumer group or the end of a path.
    place: &'a str,
    line: Option<u32>,
}

impl<'a> Acceptance<'a> {
    pub(super) fn parse(written: &'a str) -> Option<Self> {
        let (codes, place) = written.split_once('@')?;
        let condition = |code| Condition::all().find(|condition| condition.code() == code);
        let conditions = codes.split(',').map(condition).collect::<Option<_>>()?;

        let numbered =
            place.rsplit_once(':').and_then(|(file, line)| Some((file, Some(line.parse().ok()?))));
        let (place, line) = numbered.unwrap_or((place, None));
        (!place.is_empty()).then_some(Self { written, conditions, place, line })
    }

    pub(super) fn covers(&self, review: &Review, check: &Check, sources: &[Source]) -> bool {
        let is_in_file =
            check.input.is_some_and(|input| Path::new(sources[input].name()).ends_with(self.place));
        let is_named = review.topic == self.place || review.group.as_deref() == Some(self.place);

        check.verdict != Verdict::Safe
            && self.conditions.contains(&check.condition)
            && (is_in_file || is_named)
            && (self.line.is_none() || self.line == check.line)
    }
}
