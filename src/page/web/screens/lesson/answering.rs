//! The keys that answer a question.

use lockstep_scenario::{Choice, Lang};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use crate::web::widgets::focus;

/// Returns each answer's badge and its space-separated shortcut keys. Keys follow the answer's
/// position. If any answer starts with a digit, the badges are letters, to avoid adjacent numbers.
/// A single-digit answer is its own key.
pub(crate) fn marks(shown: &[(usize, &Choice)]) -> Vec<(char, String)> {
    const LETTERS: [char; 6] = ['a', 'b', 'c', 'd', 'e', 'f'];
    let answers = || shown.iter().map(|(_, choice)| choice.text.get(Lang::En));
    let counts = answers().any(|answer| answer.starts_with(|c: char| c.is_ascii_digit()));
    let figure = |text: &str| text.parse::<u32>().ok().and_then(|n| char::from_digit(n, 10));
    let figures: Vec<Option<char>> = answers().map(figure).collect();
    let mark = |(place, own): (usize, &Option<char>)| {
        let number = char::from_digit(place as u32 + 1, 10);
        let letter = LETTERS.get(place).copied().filter(|_| counts);
        // An answer's position may clash with another answer's digit.
        let by_place = number.filter(|number| !figures.contains(&Some(*number)));
        let mut keys: Vec<char> = [letter, *own, by_place].into_iter().flatten().collect();
        keys.dedup();
        let shown = letter.or(number).unwrap_or('\u{b7}');
        (shown, keys.iter().map(char::to_string).collect::<Vec<_>>().join(" "))
    };
    figures.iter().enumerate().map(mark).collect()
}

/// Chooses the visible, enabled answer bound to `key`. Returns whether there was one.
pub(crate) fn answer_by_key(key: &str) -> bool {
    let is_key = key.len() == 1 && key.bytes().all(|b| b.is_ascii_alphanumeric());
    let document = web_sys::window().and_then(|window| window.document()).filter(|_| is_key);
    let selector = format!(".option:enabled[data-keys~=\"{}\"]", key.to_ascii_lowercase());
    let option = document.and_then(|document| document.query_selector(&selector).ok()?);
    let option = option.and_then(|option| option.dyn_into::<HtmlElement>().ok());
    let seen = option.filter(|option| focus::is_in_view(option));
    if let Some(option) = &seen {
        option.click();
    }
    seen.is_some()
}
