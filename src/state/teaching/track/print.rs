//! Printer of track files.

use lockstep_scenario::Text;

use super::{built_in, Content, Item, NoteTarget, Track};
use crate::state::teaching::format::VERSION;

impl Track {
    /// Returns the track file.
    pub fn print(&self) -> String {
        self.print_with(&[])
    }

    /// Like [`Self::print`], but refers to the notes of a built-in track instead of repeating them.
    pub fn print_short(&self) -> String {
        self.print_with(&built_in().collect::<Vec<_>>())
    }

    fn print_with(&self, known: &[(&str, Self)]) -> String {
        let mut lines = vec![format!("track {VERSION}")];
        if !self.title.en.is_empty() {
            push_text(&mut lines, "title", &self.title);
        }
        for item in &self.items {
            lines.push(String::new());
            push_item(&mut lines, item, known);
        }
        lines.extend_from_slice(&self.comments);
        lines.join("\n") + "\n"
    }
}

fn push_item(lines: &mut Vec<String>, item: &Item, known: &[(&str, Track)]) {
    lines.extend_from_slice(&item.comments);
    match &item.content {
        Content::Break => return lines.push(format!("break {}", item.planned_minutes())),
        Content::Lesson(position) => lines.push(format!("lesson {}", position.lesson.id)),
        Content::Own(own) => {
            lines.push("scenario".to_owned());
            let marked =
                |line: &str| if line.is_empty() { "|".into() } else { format!("| {line}") };
            lines.extend(own.source.lines().map(marked));
        }
    }
    lines.extend(item.minutes.map(|minutes| format!("minutes {minutes}")));
    let has_same_notes = |track: &Track| {
        let same = track.items.iter().find(|other| other.content == item.content);
        !item.notes.is_empty() && same.is_some_and(|same| same.notes == item.notes)
    };
    if let Some((id, _)) = known.iter().find(|(_, track)| has_same_notes(track)) {
        return lines.push(format!("notes {id}"));
    }
    for note in &item.notes {
        let statement = match note.target {
            NoteTarget::Step(number) => format!("note {number}"),
            NoteTarget::Question => "note question".to_owned(),
            NoteTarget::Goal => "note goal".to_owned(),
        };
        push_text(lines, &statement, &note.text);
    }
}

fn push_text(lines: &mut Vec<String>, statement: &str, text: &Text) {
    lines.push(format!("{statement} {}", text.en));
    lines.extend(text.zh.as_ref().map(|zh| format!("zh {zh}")));
}
