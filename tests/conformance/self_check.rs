//! Checks that the suite rejects cases which would pass without proving anything.

use serde_json::{Value, json};

use crate::suite::{Case, Verdict, judge};

/// Unsound cases, each with a part of the message that has to reject it.
fn unsound_cases() -> [(Value, &'static str); 5] {
    let case = |area: &str, given: Value, when: &str, expect: Value| json!({ "id": "unsound", "area": area, "given": given, "when": when, "expect": expect });
    let start = "start a classic consumer";
    [
        (
            case(
                "ordered-pop",
                json!({ "committed": 10 }),
                "ack offset 9",
                json!({ "effect": "" }),
            ),
            "compares nothing",
        ),
        (
            case("delay", json!({ "config": "5x" }), "parse", json!({ "broker_start": "fails" })),
            "compares nothing",
        ),
        (
            case("delay", json!({ "config": "1s", "n": 1 }), "parse", json!({ "ok": true })),
            "given but not used: n",
        ),
        (
            case("rebalance", json!({ "created_at": 0 }), start, json!({ "heartbeats_ms": [] })),
            "heartbeats_ms: expected []",
        ),
        (
            case(
                "routing",
                json!({ "client_queue_id": 5, "group": "order-1001", "n": 8 }),
                "proxy stores message",
                json!({ "queue": 2 }),
            ),
            "`client_queue_id`: given 5",
        ),
    ]
}

/// Describes each unsound case that is not rejected for the right reason.
pub(crate) fn failures() -> Vec<String> {
    let failure = |(case, reason): (Value, &str)| match Case::parse(&case).map(|c| judge(&c)) {
        Ok(Verdict::Failed(why) | Verdict::Unsupported(why)) if why.contains(reason) => None,
        other => Some(format!("{case} should be rejected with \"{reason}\", got {other:?}")),
    };
    unsound_cases().into_iter().filter_map(failure).collect()
}
