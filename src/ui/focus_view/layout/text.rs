//! Text measurement without a browser.

/// Estimates the width of a text in Inter of medium weight. The estimate is slightly too large.
pub(crate) fn width(text: &str, px: f64) -> f64 {
    let advance = |c: char| match c {
        'i' | 'j' | 'l' | 'I' | ' ' | '.' | ',' | ':' | '·' | '\'' => 0.29,
        'f' | 'r' | 't' | '(' | ')' | '/' => 0.39,
        'm' | 'w' | 'M' | 'W' | '%' | '…' => 0.92,
        'A'..='Z' => 0.7,
        '0'..='9' | '-' | '=' | '+' => 0.65,
        _ if c.is_ascii() => 0.6,
        _ => 1.0,
    };
    text.chars().map(advance).sum::<f64>() * px
}

/// Truncates a text with an ellipsis to fit `room`. The result is empty if nothing else fits.
pub(crate) fn truncated(text: &str, px: f64, room: f64) -> String {
    if width(text, px) <= room {
        return text.to_owned();
    }
    let mut used = width("…", px);
    let fits = |c: &char| {
        used += width(c.encode_utf8(&mut [0; 4]), px);
        used <= room
    };
    let start: String = text.chars().take_while(fits).collect();
    if start.is_empty() {
        start
    } else {
        start + "…"
    }
}

/// Splits a text into two lines of similar length, at a space if it has one.
pub(crate) fn halves(text: &str) -> [&str; 2] {
    let middle = text.len() / 2;
    let spaces = text.match_indices(' ').map(|(at, _)| at);
    let at = spaces
        .min_by_key(|at| at.abs_diff(middle))
        .filter(|at| at.abs_diff(middle) < middle * 2 / 3);
    let at = at.unwrap_or_else(|| text.floor_char_boundary(middle));
    [text[..at].trim_end(), text[at..].trim_start()]
}
