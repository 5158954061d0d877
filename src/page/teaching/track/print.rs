//! Printer of track files.

use lockstep_scenario::Text;

use super::{
    CHALLENGES_VERSION, Content, IDS_VERSION, Item, NoteTarget, SLIDES_VERSION, Track, built_in,
};
use crate::lesson::format::VERSION;
use crate::lesson::slides::Ending;

impl Track {
    /// Returns the track file.
    pub(crate) fn print(&self) -> String {
        self.print_with(&[])
    }

    /// Like [`Self::print`], but refers to the notes of a built-in track instead of repeating them.
    pub(crate) fn print_short(&self) -> String {
        self.print_with(&built_in().collect::<Vec<_>>())
    }

    fn print_with(&self, known: &[(&str, Self)]) -> String {
        // The lowest version that can hold the track. Storage keys and addresses hash this text.
        let version = self.items.iter().map(version_of).max().unwrap_or(VERSION);
        let mut lines = vec![format!("track {version}")];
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

/// Returns the first version that can hold an item.
fn version_of(item: &Item) -> u32 {
    let is_known =
        |target| matches!(target, NoteTarget::Step(_) | NoteTarget::Question | NoteTarget::Goal);
    let is_plain = item.text_slide().is_none()
        && item.ending == Ending::USUAL
        && item.notes.iter().all(|note| is_known(note.target));
    if item.content.kept_id().is_some() {
        IDS_VERSION
    } else if item.challenge().is_some() {
        CHALLENGES_VERSION
    } else if is_plain {
        VERSION
    } else {
        SLIDES_VERSION
    }
}

fn push_source(lines: &mut Vec<String>, source: &str) {
    lines.push("scenario".to_owned());
    let marked = |line: &str| if line.is_empty() { "|".into() } else { format!("| {line}") };
    lines.extend(source.lines().map(marked));
}

fn push_item(lines: &mut Vec<String>, item: &Item, known: &[(&str, Track)]) {
    lines.extend_from_slice(&item.comments);
    match &item.content {
        Content::Break => return lines.push(format!("break {}", item.planned_minutes())),
        Content::Lesson(position) => lines.push(format!("lesson {}", position.lesson.id)),
        Content::Own(own) => push_source(lines, &own.source),
        Content::Challenge(challenge) => match challenge.number {
            Some(number) => lines.push(format!("challenge {number}")),
            None => push_source(lines, &challenge.source),
        },
        Content::Slide(slide) => {
            push_text(lines, "slide", &slide.heading);
            slide.lines.iter().for_each(|line| push_text(lines, "text", line));
            lines.extend(slide.address.as_ref().map(|address| statement("address", address)));
        }
    }
    lines.extend(item.content.kept_id().map(|id| format!("id {id}")));
    lines.extend(item.minutes.map(|minutes| format!("minutes {minutes}")));
    if item.ending != Ending::USUAL {
        let words = Ending::WORDS.into_iter().zip(item.ending.flags());
        let words: Vec<_> = words.filter_map(|(word, is_shown)| is_shown.then_some(word)).collect();
        lines.push(statement("ending", &words.join(" ")));
    }
    // A text slide has no id by which a later release could find its notes.
    let has_same_notes = |track: &Track| {
        let same = track.items.iter().find(|other| other.content == item.content);
        item.content.is_lesson()
            && !item.notes.is_empty()
            && same.is_some_and(|same| same.notes == item.notes)
    };
    if let Some((id, _)) = known.iter().find(|(_, track)| has_same_notes(track)) {
        return lines.push(format!("notes {id}"));
    }
    for note in &item.notes {
        let word = NoteTarget::WORDS.iter().find(|(target, _)| *target == note.target);
        let keyword = match note.target {
            NoteTarget::Step(number) => format!("note {number}"),
            _ => statement("note", word.map_or("", |(_, word)| word)),
        };
        push_text(lines, &keyword, &note.text);
    }
}

fn statement(keyword: &str, rest: &str) -> String {
    format!("{keyword} {rest}").trim_end().to_owned()
}

fn push_text(lines: &mut Vec<String>, keyword: &str, text: &Text) {
    lines.push(statement(keyword, &text.en));
    lines.extend(text.zh.as_ref().map(|zh| format!("zh {zh}")));
}
