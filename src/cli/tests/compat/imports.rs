//! Matches the report of an import with its recording. A later importer may read more, ask more and
//! make other example traffic, so the recording has only what the inputs state.

use serde_json::Value;

/// Reduces `current` to the values, questions, reviews and statements that `recorded` has, in its
/// order. An item without a counterpart is left out, so the comparison fails.
pub(super) fn align(current: &mut Value, recorded: &Value) {
    align_list(current, recorded, "values", &["status", "file", "line"]);
    align_list(current, recorded, "questions", &["id"]);
    align_list(current, recorded, "review", &["topic", "group"]);
    for (index, review) in current["review"].as_array_mut().into_iter().flatten().enumerate() {
        align_list(review, &recorded["review"][index], "conditions", &["code"]);
    }

    if let (Some(source), Some(wanted)) =
        (current["scenario"].as_str(), recorded["scenario"].as_str())
    {
        let is_present = |statement: &&str| source.lines().any(|line| has_words(line, statement));
        current["scenario"] = Vec::from_iter(wanted.lines().filter(is_present)).join("\n").into();
    }
}

/// Aligns the field `list`, whose items are identified by `keys`.
fn align_list(current: &mut Value, recorded: &Value, list: &str, keys: &[&str]) {
    let (Some(items), Some(wanted)) = (current[list].as_array(), recorded[list].as_array()) else {
        return;
    };
    let counterpart =
        |old: &Value| items.iter().find(|now| keys.iter().all(|key| now[key] == old[key]));
    current[list] = wanted.iter().filter_map(counterpart).cloned().collect();
}

/// Whether `line` has the words of `statement` in their order, possibly among further options.
fn has_words(line: &str, statement: &str) -> bool {
    let mut words = line.split([' ', ',']);
    statement.split(' ').all(|wanted| words.any(|word| word == wanted))
}
