//! A slide of text between the lessons of a track.

use lockstep_scenario::Text;

use super::set_text;
use crate::i18n::Locale;
use crate::lesson::format::COMMENT;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct TextSlide {
    pub heading: Text,
    /// One line is shown as a subtitle, and several as a list.
    pub lines: Vec<Text>,
    /// The address for the audience. An empty one stands for the page's own.
    pub address: Option<String>,
}

impl TextSlide {
    /// Replaces a line, or adds one after the last. Empty input removes it.
    pub(crate) fn set_line(&mut self, index: usize, input: &str, locale: Locale) {
        let index = index.min(self.lines.len());
        self.lines.resize_with(self.lines.len().max(index + 1), Text::default);
        set_text(&mut self.lines[index], input, locale);
        self.lines.retain(|line| !line.en.is_empty());
    }
}

/// Whether an `address` statement can hold this text: one word that does not start a comment.
pub(crate) fn is_address(text: &str) -> bool {
    !text.contains(char::is_whitespace) && !text.starts_with(COMMENT)
}
