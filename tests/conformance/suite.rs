//! Loads the cases and dispatches each to its driver. Shared by the native and wasm runners.

mod drivers;
mod support;

use drivers::{
    delay, lifecycle, lock, message_type, offset, orderly, pop, rebalance, retry, routing,
};
use support::answer::Outcome;
pub(crate) use support::case::Case;
use support::case::Trouble;
pub(crate) use support::report::Report;
pub(crate) use support::report::Verdict;

/// Name and contents of each case file.
pub(crate) const FILES: [(&str, &str); 3] = [
    ("conformance.json", include_str!("../data/conformance/conformance.json")),
    ("conformance-more.json", include_str!("../data/conformance/conformance-more.json")),
    ("conformance-more-pop.json", include_str!("../data/conformance/conformance-more-pop.json")),
];

/// Expected counts of passing cases per area.
pub(crate) const PASSED: &str = include_str!("../data/golden/conformance.txt");

/// Parses a case file.
pub(crate) fn parse(name: &str, text: &str) -> Result<Vec<Case>, String> {
    let value: serde_json::Value =
        serde_json::from_str(text).map_err(|error| format!("{name}: {error}"))?;
    let list = value.as_array().ok_or_else(|| format!("{name}: not a list of cases"))?;
    list.iter().map(|case| Case::parse(case).map_err(|error| format!("{name}: {error}"))).collect()
}

/// Runs the cases that match the filter.
pub(crate) fn run(wanted: impl Fn(&Case) -> bool) -> Report {
    let mut report = Report::default();
    for (name, text) in FILES {
        report.add_file(parse(name, text), &wanted);
    }
    report
}

/// A form of case: a predicate that recognises it and the driver that answers it.
pub(crate) struct Form {
    /// Whether a case has this form.
    pub fits: fn(&Case) -> bool,
    /// Computes the answer.
    pub run: fn(&Case) -> Outcome,
}

/// The forms of an area, in the order in which they are tried.
fn forms_of(area: &str) -> Vec<&'static [Form]> {
    match area {
        "routing" => vec![routing::FORMS],
        "rebalance" => vec![rebalance::FORMS],
        "delay" => vec![delay::FORMS],
        "retry" => vec![retry::grpc::FORMS, retry::FORMS],
        "lock" => vec![lock::FORMS],
        "orderly-client" => vec![orderly::FORMS],
        "offset" => vec![offset::store::FORMS, offset::FORMS],
        "offset-reset" => vec![offset::reset::FORMS],
        "offset-search" => vec![offset::search::FORMS],
        "lifecycle" => vec![lifecycle::FORMS, offset::LIFE_FORMS],
        "ordered-pop" => vec![pop::ordered::FORMS],
        "pop-retry" => vec![pop::retry::FORMS],
        "message-type" => vec![message_type::FORMS],
        _ => Vec::new(),
    }
}

/// Runs one case.
pub(crate) fn judge(case: &Case) -> Verdict {
    let forms = forms_of(&case.area);
    let Some(form) = forms.into_iter().flatten().find(|form| (form.fits)(case)) else {
        return Verdict::Unsupported(format!("unknown form: {}", case.when));
    };
    match (form.run)(case).and_then(|answer| answer.compare(case)) {
        Err(trouble) => trouble.into(),
        Ok(caveats) => match case.unread() {
            unread if unread.is_empty() => Verdict::Passed(caveats),
            unread => Verdict::Unsupported(format!("given but not used: {}", unread.join(", "))),
        },
    }
}

impl From<Trouble> for Verdict {
    fn from(trouble: Trouble) -> Self {
        match trouble {
            Trouble::Unsupported(what) => Self::Unsupported(what),
            Trouble::Pending(reason) => Self::Pending(reason),
            Trouble::Wrong(what) => Self::Failed(what),
        }
    }
}
