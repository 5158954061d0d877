//! Estimates the height of the pane's contents, before they are laid out. See `code.css`.

use crate::playground::code::{Code, Part};

const LINE_PX: usize = 20;
/// The headers of the three parts, and the footer.
const FRAME_PX: usize = 135;
/// The sentence below a part's lines.
const SENTENCE_PX: usize = 28;
/// The number of characters in a line of the narrowest pane.
const COLUMNS: usize = 43;

/// Whether the lines of both clients fit into a pane of this height. The notes below them may not.
pub(super) fn has_room_for_both_clients(code: &Code, height_px: u32) -> bool {
    let mut needed_px = FRAME_PX;
    for part in [Part::Producer, Part::Consumer] {
        let lines = code.listing(part).lines.iter();
        let rows: usize = lines.map(|line| line.text.chars().count().div_ceil(COLUMNS)).sum();
        needed_px += rows * LINE_PX + SENTENCE_PX;
    }
    needed_px <= height_px as usize
}
