//! Splits the source of a lesson into statements that can be removed whole.

use lockstep_scenario::{LineKind, parse};

/// A line with its continuation lines and its translation.
pub(super) struct Paragraph {
    pub keyword: String,
    pub text: String,
    /// The line number of the step or question that it belongs to, or else its own.
    pub owner: u32,
}

pub(super) fn paragraphs(source: &str) -> Vec<Paragraph> {
    let mut all: Vec<Paragraph> = Vec::new();
    for line in parse(source).scenario.lines {
        let keyword = line.text.split_whitespace().next().filter(|word| !word.starts_with('#'));
        let keyword = keyword.unwrap_or_default().to_owned();
        let text = line.text + "\n";

        match all.iter_mut().rfind(|above| !above.keyword.is_empty()) {
            Some(above) if line.kind == LineKind::Continuation || keyword == "zh" => {
                above.text += &text
            }
            _ => {
                let is_attached = matches!(&*keyword, "note" | "show" | "callout" | "reason");
                let step = all.iter().rfind(|above| {
                    is_attached && matches!(&*above.keyword, "beat" | "ask" | "goal")
                });
                let owner = step.map_or(line.number, |step| step.owner);
                all.push(Paragraph { keyword, text, owner });
            }
        }
    }
    all
}
