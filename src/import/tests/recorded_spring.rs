//! Compares the importer with the settings that real Spring gave the same fixtures.
//! `cargo xtask real-broker --spring` makes the recordings.

use std::collections::BTreeMap;

use super::*;

/// The fixtures that are read differently, each with its range of releases and the reason.
const DIFFERENCES: [(&str, &str, &str); 4] = [
    ("before-2.2.7", "profile-and-inactive", "Spring Boot 2.3 ignores `on-profile`"),
    ("before-2.2.7", "profile-list-inactive", "Spring Boot 2.3 ignores `on-profile`"),
    ("before-2.2.7", "profile-not-inactive", "Spring Boot 2.3 ignores `on-profile`"),
    ("", "no-group", "an anonymous group gets a placeholder"),
];

/// Returns the parts that a line of the scenario must have for a recorded consumer or producer.
fn expected(line: &str) -> Vec<String> {
    let fields: BTreeMap<&str, &str> =
        line.split(' ').filter_map(|field| field.split_once('=')).collect();
    if line.starts_with("producer") {
        let mode = if fields["mode"] == "sync" { "sync" } else { "async" };
        let selector = if fields["selector"] == "none" { "round-robin" } else { "hash" };
        return vec![format!("to {}, selects by {selector}, {mode}", fields["topic"])];
    }
    let (topic, tags) = fields["topics"].split_once(':').unwrap();
    let tags =
        if tags == "*" { String::new() } else { format!(" tagged {}", tags.replace("||", " or ")) };
    let mut parts = vec![
        format!("group {} reads", fields["group"]),
        format!(" {topic}{tags} "),
        format!(" {},", fields["listener"]),
        format!("threads {},", fields["threads"]),
    ];
    parts.extend(fields.get("max-attempts").map(|attempts| format!("max-attempts {attempts},")));
    parts
}

/// Returns the recorded settings that the scenario states only if they differ from the default.
fn optional(line: &str) -> Vec<(&'static str, Option<String>)> {
    let fields: BTreeMap<&str, &str> =
        line.split(' ').filter_map(|field| field.split_once('=')).collect();
    let time: fn(&str) -> String = |ms| lockstep_scenario::write_time(ms.parse().unwrap());
    let same: fn(&str) -> String = str::to_owned;
    let settings = [
        ("max-reconsume-times", "max-reconsume-times", "-1", same),
        ("batch", "batch", "1", same),
        ("pull-batch-size", "pullBatchSize", "32", same),
        ("send-timeout", "sendMsgTimeout", "3000", same),
        ("suspend", "suspend", "1000", time),
        ("await-termination", "await-termination", "0", time),
        ("model", "is", "clustering", same),
    ];
    let stated = settings.into_iter().filter_map(|(field, keyword, default, write)| {
        Some((keyword, fields.get(field).map(|value| (*value != default).then(|| write(value)))?))
    });
    stated.collect()
}

/// Describes the first difference between an import and a fixture's recorded lines.
fn difference(result: &Import, recorded: &[&str]) -> Option<String> {
    let lines: Vec<String> = result.lines().into_iter().map(|line| line + ",").collect();
    let compared = || recorded.iter().filter(|line| !line.contains("client=lite-pull"));
    for line in compared() {
        let parts = expected(line);
        if !lines.iter().any(|line| parts.iter().all(|part| line.contains(part))) {
            return Some(format!("{parts:?} in {lines:#?}"));
        }
        // One constant of the model stands for all consumers.
        for (keyword, value) in optional(line)
            .into_iter()
            .filter(|(keyword, _)| *keyword != "pullBatchSize" || compared().count() == 1)
        {
            let stated = lines.iter().find_map(|line| {
                Some(line.split_once(&format!(" {keyword} "))?.1.split(',').next()?.to_owned())
            });
            if stated != value && stated.as_deref() != Some("clustering") {
                return Some(format!("{keyword}: {stated:?}, recorded {value:?}"));
            }
        }
    }
    let invented = result.reviews.iter().filter_map(|review| review.group.as_ref());
    invented
        .into_iter()
        .find(|group| !compared().any(|line| line.contains(&format!("group={group} "))))
        .cloned()
}

#[test]
fn importer_agrees_with_real_spring() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/data/real_broker/spring");
    let (mut compared, mut wrong) = (0, Vec::new());
    for (kind, question) in [("starter", "starter"), ("stream", "binder")] {
        for recording in files(&root.join("recordings").join(kind)) {
            let range = recording.name().trim_end_matches(".txt");
            for fixture in recording.text.split("\nfixture ").skip(1) {
                let (name, lines) = fixture.split_once('\n').unwrap_or((fixture, ""));
                let lines: Vec<&str> = lines.lines().collect();
                // An application that does not start has no settings to compare.
                if lines.iter().any(|line| {
                    line.starts_with("skipped") || line.starts_with("fails") || line.contains("${")
                }) {
                    continue;
                }
                let sources = files(&root.join("fixtures").join(kind).join(name));
                let result = import_sources(
                    &sources,
                    &[(question.to_owned(), range.to_owned())],
                    Locale::En,
                );
                let is_listed = DIFFERENCES
                    .iter()
                    .any(|(of, listed, _)| range.starts_with(of) && *listed == name);
                let found = difference(&result, &lines);
                wrong.extend(
                    (found.is_some() != is_listed).then(|| format!("{range} {name}: {found:?}")),
                );
                compared += 1;
            }
        }
    }
    assert!(wrong.is_empty() && compared > 150, "{compared} compared:\n{}", wrong.join("\n"));
}
