//! Translation of the descriptions in the scenario language's grammar tables.

use super::Locale;

/// One line per description: the English text, a tab and the Chinese text.
const CHINESE: &str = include_str!("reference_zh.txt");

/// Returns a description from the grammar tables in the given language. A text without words, such
/// as a default value, has no translation and is returned as it is.
pub fn translate(locale: Locale, english: &'static str) -> &'static str {
    let mut pairs = CHINESE.lines().filter_map(|line| line.split_once('\t'));
    match locale {
        Locale::En => english,
        Locale::Zh => pairs.find(|(en, _)| *en == english).map_or(english, |(_, zh)| zh),
    }
}

#[cfg(test)]
mod tests {
    use lockstep_scenario::{
        CLIENT_EVENTS, GRAMMAR, MESSAGE_EVENTS, PARTY_EVENTS, PRESENTATION_SYNTAX, QUEUE_EVENTS,
    };

    use super::*;

    #[test]
    fn every_description_has_a_translation() {
        let sections = || GRAMMAR.iter().chain([&PRESENTATION_SYNTAX]);
        let mut texts: Vec<&str> = sections().flat_map(|s| [s.title, s.intro]).collect();
        texts.extend(sections().flat_map(|s| s.forms).map(|form| form.meaning));
        texts.extend(MESSAGE_EVENTS.iter().map(|row| row.meaning));
        texts.extend(QUEUE_EVENTS.iter().map(|row| row.meaning));
        texts.extend(CLIENT_EVENTS.iter().map(|row| row.meaning));
        texts.extend(PARTY_EVENTS.iter().map(|row| row.meaning));
        texts.retain(|text| !text.is_empty() && translate(Locale::Zh, text) == *text);
        assert_eq!(texts, Vec::<&str>::new(), "add these to reference_zh.txt");
    }
}
