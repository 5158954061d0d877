//! Maps a command to its source line and to all commands compiled from that line, so that a
//! suggested fix can replace the whole line.

use crate::Program;
use crate::input::with_line_feeds;
use crate::syntax::lex::comment_start;

/// A source line and the commands compiled from it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quote {
    /// Line number, from 1.
    pub line: u32,
    /// Text of the line, without its comment.
    pub text: String,
    /// Journal indices of the line's commands, in order.
    pub commands: Vec<u32>,
}

impl Program {
    /// Returns the line of `text`, the program's source, that produced command `index`. Returns
    /// `None` for a command from elsewhere, such as a manual action.
    pub fn quote(&self, text: &str, index: u32) -> Option<Quote> {
        let line = self.line_of(index)?;
        let text = with_line_feeds(text);
        let own = text.lines().nth(line as usize - 1)?;
        let words = own[..comment_start(own, false).unwrap_or(own.len())].trim();
        let words = match words.contains('"') {
            // Whitespace inside quotes is significant.
            true => words.to_owned(),
            false => words.split_whitespace().collect::<Vec<_>>().join(" "),
        };
        let all = (0..).zip(&self.commands).filter(|(_, planned)| planned.line == line);
        Some(Quote { line, text: words, commands: all.map(|(index, _)| index).collect() })
    }
}
