//! Explanations on releases whose proxy does not renew the invisible time, and on those that do.

use lockstep_analysis::explain::{Reason, Run};
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;

use crate::analysis::helpers::{explain, reason_at, run_to, scenario};

const LESSON: &str = "www/lessons/06-9-no-renewal.scn";
const FIXED: &str = "www/lessons/06-9-no-renewal-repaired.scn";

/// Returns the English explanation of a message.
fn text_at(path: &str, at_ms: i64, label: &str) -> String {
    let (session, index) = run_to(&scenario(path), at_ms);
    let speaker = Speaker { world: session.world(), locale: Locale::En };
    let explanation = explain(&session, &index, label);
    speaker
        .explanation(&session, &Run::of(&session, &index), &explanation, &|_| None, i64::MAX)
        .join("\n")
}

#[test]
fn a_blocked_message_says_whether_the_proxy_renews() {
    let (old, new) = (text_at(LESSON, 30_000, "A2"), text_at(FIXED, 30_000, "A2"));
    assert!(old.contains("5.3.3 does not renew") && !old.contains("keeps extending"), "{old}");
    assert!(new.contains("keeps extending") && !new.contains("does not renew"), "{new}");
}

#[test]
fn a_long_call_outlasts_its_invisible_time_until_a_redelivery_replaces_the_handle() {
    let reason = |path, at_ms| reason_at(&scenario(path), at_ms, "A1");
    assert!(matches!(reason(LESSON, 30_000), Reason::TooLong { over_ms: 63_000, .. }));
    assert!(matches!(reason(FIXED, 30_000), Reason::Handled { until_ms: 83_000, .. }));
    // The first call will acknowledge A1, with the handle of the second delivery.
    assert!(matches!(reason(LESSON, 70_000), Reason::Handled { until_ms: 83_000, .. }));
    assert!(text_at(LESSON, 70_000, "A1").contains("processing it a second time until 02:23.100"));
    // A1 is acknowledged, so the expiry of the second call's handle causes no redelivery.
    assert!(matches!(reason(LESSON, 90_000), Reason::Handled { attempt: 2, .. }));
}
