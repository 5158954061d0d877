//! Recognition, colouring and rendering of message labels such as `A2` in prose.

use lockstep_sim::base::ids::SeriesId;
use lockstep_sim::runtime::names::Names;
use lockstep_sim::world::subject::Subject;
use lockstep_view::diagram;

use super::token::Hue;
use crate::app::frame::Frame;

/// Splits text into words and separators, and flags those that look like a label (letters, then
/// digits).
pub(crate) fn pieces(text: &str) -> impl Iterator<Item = (&str, bool)> {
    let mut rest = text;
    std::iter::from_fn(move || {
        let first = rest.chars().next()?;
        let in_word = |c: char| c.is_alphanumeric() || c == '-' || c == '_';
        let is_word = in_word(first);
        let end = rest.find(|c: char| in_word(c) != is_word).unwrap_or(rest.len());
        let (piece, tail) = rest.split_at(end);
        rest = tail;
        Some((piece, is_word && split(piece).is_some()))
    })
}

/// Splits a label such as `A2` or `AB12` into its series and number.
pub(crate) fn split(word: &str) -> Option<(&str, u32)> {
    let digits = word.find(|c: char| c.is_ascii_digit())?;
    let (series, number) = word.split_at(digits);
    let is_series =
        (1..=2).contains(&series.len()) && series.chars().all(|c| c.is_ascii_uppercase());
    if is_series { Some((series, number.parse().ok()?)) } else { None }
}

/// Returns the colour of a label's series, or `None` if the run has no such series.
pub(crate) fn hue(names: &Names, word: &str) -> Option<Hue> {
    let (series, _) = split(word)?;
    let id: SeriesId = names.series(series)?;
    Some(Hue(diagram::hue(names, id)))
}

/// Returns the first message, queue, consumer or producer that `text` names and the diagram shows.
pub(crate) fn subject(frame: &Frame, text: &str) -> Option<Subject> {
    let diagram = &frame.diagram;
    let core = frame.core.read();
    let names = &core.session.world().shared.names;
    pieces(text).find_map(|(piece, is_label)| {
        if is_label {
            let token = diagram.tokens.iter().find(|token| &*token.name.label == piece);
            return token.map(|token| Subject::Message(token.name.msg));
        }
        let row = diagram.queues.iter().find(|row| !row.retry && &*row.name == piece);
        let queue = row.map(|row| Subject::Queue(row.queue));
        queue
            .or_else(|| names.client(piece).map(Subject::Client))
            .or_else(|| names.producer(piece).map(Subject::Producer))
    })
}
