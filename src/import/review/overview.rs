//! The results of all reviews together.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_i18n::Locale;
use lockstep_i18n::review::ReviewText;

use super::{Check, Condition, Review, Verdict};
use crate::Import;

/// The most subscriptions that are named for one doubt.
const MAX_NAMED: usize = 3;

/// Something that the inputs do not show, with all that it leaves open.
#[derive(Clone, Debug)]
pub struct Doubt<'a> {
    /// The first check with its place and its reason.
    pub check: &'a Check,
    /// The conditions that it leaves open.
    pub conditions: BTreeSet<Condition>,
    /// The reviews that have it.
    pub reviews: Vec<&'a Review>,
}

impl Doubt<'_> {
    /// Returns the names of its conditions.
    pub fn label(&self, locale: Locale) -> String {
        let labels = self.conditions.iter().map(|condition| condition.label(locale));
        Vec::from_iter(labels).join(locale.pick(", ", "、"))
    }

    /// Names the first subscriptions that have it, and counts the others.
    pub fn subscriptions(&self, locale: Locale) -> String {
        let named = self.reviews.iter().take(MAX_NAMED);
        let mut parts: Vec<String> = named.map(|review| review.heading(locale)).collect();
        if self.reviews.len() > MAX_NAMED {
            parts.push(ReviewText(locale).more_subscriptions(self.reviews.len() - MAX_NAMED));
        }
        parts.join(locale.pick("; ", "；"))
    }
}

impl Import {
    /// Returns each reason for [`Verdict::CannotTell`] once.
    pub fn doubts(&self) -> Vec<Doubt<'_>> {
        let mut all = BTreeMap::new();
        for review in &self.reviews {
            for check in review.checks.iter().filter(|check| check.verdict == Verdict::CannotTell) {
                let doubt =
                    all.entry((check.input, check.line, &check.text)).or_insert_with(|| Doubt {
                        check,
                        conditions: BTreeSet::new(),
                        reviews: Vec::new(),
                    });
                doubt.conditions.insert(check.condition);
                if !doubt.reviews.last().is_some_and(|last| std::ptr::eq(*last, review)) {
                    doubt.reviews.push(review);
                }
            }
        }
        all.into_values().collect()
    }

    /// Returns the number of checks that are safe.
    pub fn passes(&self) -> usize {
        let checks = self.reviews.iter().flat_map(|review| &review.checks);
        checks.filter(|check| check.verdict == Verdict::Safe).count()
    }
}

/// Returns the result of all reviews in a few sentences.
pub(crate) fn headline(reviews: &[Review], has_unread: bool, locale: Locale) -> String {
    let text = ReviewText(locale);
    let count = |test: &dyn Fn(&Review) -> bool| {
        Some(reviews.iter().filter(|review| test(review)).count()).filter(|count| *count > 0)
    };
    let breaks = |review: &Review| review.verdict == Verdict::NotSafe && !review.only_blocks();
    let is_unknown = |review: &Review| {
        !breaks(review) && review.checks.iter().any(|check| check.verdict == Verdict::CannotTell)
    };
    let sentences = [
        count(&breaks).map(|count| text.some_not_safe(count)),
        count(&Review::only_blocks).map(|count| text.some_block(count)),
        count(&is_unknown).map(|count| text.some_unknown(count)),
        count(&|review| review.verdict == Verdict::Safe).map(|count| text.some_safe(count)),
    ];
    let mut sentences: Vec<String> = sentences.into_iter().flatten().collect();
    if sentences.is_empty() {
        sentences.push(
            if reviews.is_empty() { text.nothing_to_review() } else { text.none_asks() }.into(),
        );
    }
    sentences.extend(has_unread.then(|| text.some_unread().into()));
    sentences.join(locale.pick(" ", ""))
}
