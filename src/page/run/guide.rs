//! Guided pacing, in which a lesson waits while each caption is read.

/// The value of `PlaybackMsg::SetSpeed` that selects guided pacing instead of a fixed speed.
pub(crate) const GUIDED: f64 = 0.0;

/// Reading time for a word (240 words a minute) and for a Chinese character.
const WORD_MS: f64 = 250.0;
const CHARACTER_MS: f64 = 160.0;
/// Time to notice that a caption has changed.
const NOTICE_MS: f64 = 800.0;

/// Returns the real time needed to read a caption, in ms.
pub(crate) fn reading_ms(caption: &str) -> f64 {
    let is_chinese = |c: char| ('\u{3000}'..='\u{9fff}').contains(&c);
    let characters = caption.chars().filter(|c| is_chinese(*c)).count();
    let parts = caption.split(|c: char| c.is_whitespace() || is_chinese(c));
    let words = parts.filter(|word| word.chars().any(char::is_alphanumeric)).count();
    NOTICE_MS + WORD_MS * words as f64 + CHARACTER_MS * characters as f64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reading_time_counts_words_and_chinese_characters() {
        assert_eq!(reading_ms("A1 goes to q0."), 1_800.0);
        assert_eq!(reading_ms("A1 进入 q0。"), 1_780.0);
    }
}
