//! No text of any `catalogue!` puts a plural after the number 1.

use std::path::Path;

use lockstep_i18n::resolve_plurals;

use crate::support::files_below;

/// The parameters that are formatted numbers.
const COUNTS: [&str; 7] =
    ["count", "events", "waiting", "messages", "others", "more", "expectations"];

/// Returns the English texts of a file's catalogues, with 1 for each count and X for other values.
fn texts_with_one(source: &str) -> Vec<String> {
    let mut texts = Vec::new();
    for catalogue in source.split("catalogue! {\n").skip(1) {
        let (entries, _) = catalogue.split_once("\n}").unwrap();

        for entry in entries.split("\";\n") {
            let Some((signature, literals)) = entry.split_once(") =") else { continue };
            let (_, parameters) = signature.rsplit_once('(').unwrap();
            let literals = literals.replace("\\\"", "'").replace("\\\n", "");
            let mut text = literals.split('"').nth(1).unwrap().to_owned();

            for (name, kind) in parameters.split(',').filter_map(|one| one.trim().split_once(": "))
            {
                let is_integer = kind.starts_with(['u', 'i']);
                let is_count = is_integer && name != "offset" || COUNTS.contains(&name);
                text = text.replace(&format!("{{{name}}}"), if is_count { "1" } else { "X" });
            }
            texts.push(resolve_plurals(text));
        }
    }
    texts
}

fn has_plural_after_one(text: &str) -> bool {
    let words: Vec<&str> = text.split_whitespace().collect();
    let is_punctuation = |c: char| !c.is_alphanumeric();

    let follows_directly = words.windows(2).any(|pair| {
        let word = pair[1].trim_end_matches(is_punctuation);
        let is_singular = ["is", "was", "has", "waits", "holds", "others", "s"].contains(&word);
        let is_plural = word.ends_with('s') && !word.ends_with("ss") && !is_singular
            || ["are", "have", "were", "wait", "do", "stand", "hold"].contains(&word);
        pair[0].trim_start_matches(is_punctuation) == "1" && is_plural
    });
    let follows_a_word = words.windows(3).any(|three| {
        let word = three[2].trim_end_matches(is_punctuation);
        three[0] == "1"
            && three[1].chars().all(|c| c.is_ascii_lowercase() || c == '-')
            && ["messages", "queues", "groups", "letters", "are", "have", "were"].contains(&word)
    });
    follows_directly || follows_a_word
}

#[test]
fn a_count_of_one_never_has_a_plural() {
    let mut texts = Vec::new();
    for file in files_below(&Path::new(env!("LOCKSTEP_ROOT")).join("src"), "rs") {
        texts.extend(texts_with_one(&std::fs::read_to_string(file).unwrap()));
    }
    assert!(texts.len() > 1_000, "only {} texts", texts.len());

    texts.retain(|text| has_plural_after_one(text) || text.contains(['‹', '›']));
    assert!(texts.is_empty(), "\n{}", texts.join("\n"));
}
