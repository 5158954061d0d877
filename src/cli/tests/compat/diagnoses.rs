//! Matches a diagnosis with its recording. Findings are now ordered worst first and cite more facts,
//! and a change that only removes the fault has moved from `fixes` to `checks`.

use serde_json::Value;

/// Recorded findings and symptoms that were wrong: the file, the code or kind, and the reason.
const CORRECTIONS: [(&str, &str, &str); 14] = [
    ("consume-timeout.scn", "duplicated", "The second call had not succeeded when the run ended."),
    ("consume-timeout.scn", "consume-timeout", "It cited the calls of that duplicate."),
    ("handle-renewal.scn", "duplicated", "The second call had not succeeded when the run ended."),
    ("handle-renewal.scn", "invisible-time-not-renewed", "Without the duplicate, it is a stall."),
    ("lock-expiry.scn", "duplicated", "The second call had not succeeded when the run ended."),
    ("lock-expiry.scn", "hung-consumer", "Without the hang, the calls of 100 s stall the queue."),
    ("lock-expiry.scn", "two-owners", "The overlap has a cause: a hung consumer resumed."),
    ("no-renewal.scn", "stalled", "A1's call stalls the queue even if the proxy renews."),
    ("offset-correction.scn", "reordered", "A1 had succeeded before A2 started."),
    ("offset-correction.scn", "order-violated", "An offset reset only discarded A1's result."),
    ("pop-revive.scn", "invisible-time-too-short", "It repeated `invisible-time-not-renewed`."),
    ("pop-revive.scn", "invisible-time-not-renewed", "It now cites the calls of its duplicate."),
    ("pop-revive.scn", "stalled", "It lasted to the end, although A2 was processed at 02:06."),
    ("pop-revive.scn", "stalled-queue", "It repeated `invisible-time-not-renewed`."),
];

fn take(value: &mut Value) -> Vec<Value> {
    serde_json::from_value(value.take()).unwrap()
}

/// Puts the findings, evidence and symptoms of `current` in the recorded order, and removes the
/// corrected ones from `recorded`. An item without a counterpart is left out, so the comparison fails.
pub(super) fn align(arguments: &str, current: &mut Value, recorded: &mut Value) {
    let [current, recorded] = [current, recorded].map(|report| &mut report["files"][0]["result"]);
    if recorded["findings"].is_null() {
        return;
    }
    let is_valid = |name: &Value| {
        !CORRECTIONS.iter().any(|(file, wrong, _)| arguments.ends_with(file) && name == wrong)
    };
    // The retry limit now follows the repair, and allows 2 retries instead of 3.
    if arguments.ends_with(" poison.scn") {
        let repair = current["findings"][0]["remedies"].as_array_mut().unwrap().remove(0);
        assert_eq!(repair["code"], "fix-listener");

        let limit = &mut recorded["findings"][0]["remedies"][0];
        limit["effects"][0]["after"] = 3_200.into();
    }
    let (mut findings, symptoms) = (take(&mut current["findings"]), take(&mut current["symptoms"]));
    let codes: Vec<Value> = findings.iter().map(|finding| finding["code"].clone()).collect();
    let old_findings = take(&mut recorded["findings"]);

    let (mut old, mut new) = (Vec::new(), Vec::new());
    for mut symptom in take(&mut recorded["symptoms"]).into_iter().filter(|s| is_valid(&s["kind"]))
    {
        let is_same =
            |now: &&Value| ["kind", "message", "at_ms"].iter().all(|key| now[key] == symptom[key]);
        let Some(now) = symptoms.iter().find(is_same) else { panic!("{arguments}: {symptom}") };
        let code = &old_findings[symptom["finding"].as_u64().unwrap() as usize]["code"];
        let own = &codes[now["finding"].as_u64().unwrap() as usize];
        assert!(own == code || !is_valid(code), "{arguments}: {now}");
        symptom["finding"] = now["finding"].clone();
        old.push(symptom);
        new.push(now.clone());
    }
    (recorded["symptoms"], current["symptoms"]) = (old.into(), new.into());

    let (mut old, mut new) = (Vec::new(), Vec::new());
    for finding in old_findings.into_iter().filter(|finding| is_valid(&finding["code"])) {
        let position = findings.iter().position(|now| now["code"] == finding["code"]);
        let mut now = findings.remove(position.unwrap_or_else(|| panic!("{arguments}: {finding}")));
        if finding.get("checks").is_none() {
            now["fixes"] = [take(&mut now["fixes"]), take(&mut now["checks"])].concat().into();
        }
        let (evidence, cited) =
            (take(&mut now["evidence"]), finding["evidence"].as_array().unwrap());
        let same = |old: &Value| {
            evidence
                .iter()
                .find(|fact| ["event", "fact"].iter().all(|key| fact[key] == old[key]))
                .cloned()
        };
        now["evidence"] = cited.iter().filter_map(same).collect();
        old.push(finding);
        new.push(now);
    }
    (recorded["findings"], current["findings"]) = (old.into(), new.into());
}
