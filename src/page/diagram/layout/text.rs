//! Text measurement without a browser.

const MAX_KEPT_DIGITS: usize = 4;
/// The separator of thousands.
const THIN_SPACE: char = '\u{2009}';

/// Estimates the width of a text in Inter of medium weight. The estimate is slightly too large.
pub(crate) fn width(text: &str, px: f64) -> f64 {
    let advance = |c: char| match c {
        'i' | 'j' | 'l' | 'I' | ' ' | '.' | ',' | ':' | '·' | '\'' => 0.29,
        THIN_SPACE => 0.25,
        'f' | 'r' | 't' | '(' | ')' | '/' => 0.39,
        'm' | 'w' | 'M' | 'W' | '%' | '@' | '…' => 0.92,
        'A'..='Z' => 0.7,
        '0'..='9' | '-' | '=' | '+' => 0.65,
        _ if c.is_ascii() => 0.6,
        _ => 1.0,
    };
    text.chars().map(advance).sum::<f64>() * px
}

/// Truncates a text with an ellipsis to fit `room`. It keeps a short number at the end, which
/// tells names such as `worker1` and `worker2` apart. The result is empty if nothing else fits.
pub(crate) fn truncated(text: &str, px: f64, room: f64) -> String {
    if width(text, px) <= room {
        return text.to_owned();
    }

    let stem = text.trim_end_matches(|c: char| c.is_ascii_digit());
    let mut end = format!("…{}", &text[stem.len()..]);
    if text.len() - stem.len() > MAX_KEPT_DIGITS || width(&end, px) > room {
        end = "…".to_owned();
    }

    let mut used = width(&end, px);
    let fits = |c: &char| {
        used += width(c.encode_utf8(&mut [0; 4]), px);
        used <= room
    };
    let start: String = text.chars().take_while(fits).collect();
    if start.is_empty() && end == "…" { start } else { start + &end }
}

/// Splits a text into two lines of similar length, at a space or between two Chinese characters. The
/// second line is empty if there is no such place.
pub(crate) fn halves(text: &str) -> [&str; 2] {
    let is_ideograph = |c: char| ('\u{4e00}'..='\u{9fff}').contains(&c);
    let places = text.chars().zip(text.char_indices().skip(1));
    let breaks =
        places.filter(|(before, (_, c))| *c == ' ' || !before.is_ascii() && is_ideograph(*c));
    let imbalance =
        |at: &usize| ((width(&text[..*at], 10.0) - width(&text[*at..], 10.0)).abs()) as u32;
    let at = breaks.map(|(_, (at, _))| at).min_by_key(imbalance).unwrap_or(text.len());
    [text[..at].trim_end(), text[at..].trim_start()]
}
