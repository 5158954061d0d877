//! Spaces in Chinese catalogue texts. A template has them around a placeholder, because most values
//! are Latin names or numbers. They must go where the value is Chinese too.

/// Whether a template has a space beside a placeholder.
pub const fn has_spaced_placeholder(template: &str) -> bool {
    let mut rest = template.as_bytes();
    while let [first, after @ ..] = rest {
        if matches!((*first, after), (b' ', [b'{', ..]) | (b'}', [b' ', ..])) {
            return true;
        }
        rest = after;
    }
    false
}

/// Removes each single space between two Chinese characters, except in code and in quotations.
pub fn close_gaps(text: String) -> String {
    let mut closed = String::with_capacity(text.len());
    let mut characters = text.chars().peekable();
    let mut is_quoted = false;

    while let Some(character) = characters.next() {
        match character {
            '`' => is_quoted = !is_quoted,
            '“' | '”' => is_quoted = character == '“',
            _ => {}
        }

        let is_gap = character == ' '
            && closed.ends_with(is_chinese)
            && characters.peek().copied().is_some_and(is_chinese);
        if is_quoted || !is_gap {
            closed.push(character);
        }
    }
    closed
}

/// A Han character or full-width punctuation.
fn is_chinese(character: char) -> bool {
    matches!(character, '\u{3001}'..='\u{303f}' | '\u{4e00}'..='\u{9fff}' | '\u{ff01}'..='\u{ff5e}')
}

#[cfg(test)]
mod tests {
    use crate::Locale;
    use crate::live::LiveText;
    use crate::tracks::TrackText;

    #[test]
    fn only_a_latin_value_has_spaces_around_it() {
        let text = LiveText(Locale::Zh);
        assert_eq!(text.settings_of("c1"), "c1 的设置");
        assert_eq!(text.settings_of("商城"), "商城的设置");
        assert_eq!(text.producer("订单 1"), "生产者订单 1");
    }

    #[test]
    fn a_title_keeps_its_own_spaces() {
        assert_eq!(TrackText(Locale::Zh).copy_of("退款 流程"), "退款 流程（副本）");
        assert_eq!(
            super::close_gaps("把 `甲 乙` 改成“丙 丁” 吧".to_owned()),
            "把 `甲 乙` 改成“丙 丁” 吧"
        );
    }
}
