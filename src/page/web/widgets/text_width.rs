//! Text width estimation without DOM measurement. Estimates are upper bounds for the page's small
//! font.

/// Widths of a letter and of a Chinese character at 12 px, in px.
const LETTER_W: f64 = 7.0;
const CHARACTER_W: f64 = 12.5;

/// Estimates the width of a text in a font whose letters are `letter_w` wide.
pub(crate) fn width_at(words: &str, letter_w: f64) -> f64 {
    let character_w = letter_w * CHARACTER_W / LETTER_W;
    words.chars().map(|c| if c.is_ascii() { letter_w } else { character_w }).sum()
}

/// Truncates a name with an ellipsis to fit `room`.
pub(crate) fn cut(name: &str, room: f64, letter_w: f64) -> String {
    if width_at(name, letter_w) <= room {
        return name.to_owned();
    }
    let mut cut: String = name.to_owned();
    while !cut.is_empty() && width_at(&cut, letter_w) + letter_w > room {
        cut.pop();
    }
    cut + "…"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chinese_characters_are_wider_than_letters() {
        assert!(width_at("等待线程", 7.0) > width_at("wait", 7.0));
    }

    #[test]
    fn a_long_name_is_truncated_with_an_ellipsis() {
        assert_eq!(cut("order-1002", 70.0, 7.0), "order-1002");
        assert_eq!(cut("order-1002", 69.0, 7.0), "order-10…");
        assert_eq!(cut("订单组", 30.0, 7.0), "订…");
        assert_eq!(cut("abc", 1.0, 7.0), "…");
    }
}
