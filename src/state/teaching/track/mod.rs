//! Tracks: ordered lists of lessons and breaks, with planned times and speaker notes.

pub mod link;
mod parse;
mod print;
#[cfg(test)]
mod tests;

use std::rc::Rc;

use lockstep_scenario::{Diagnostic, Text};
use lockstep_sim::base::hash::StableHasher;

use super::format::split_lines;
use crate::i18n::tracks::TrackText;
use crate::i18n::Locale;
use crate::state::lesson::catalogue::LessonPosition;
use crate::state::lesson::scenario::{lang, Scenario};

/// Longest planned time of one item, in minutes.
pub const MAX_MINUTES: u32 = 600;
/// Planned time of a teacher's own lesson unless the track gives one, in minutes.
const OWN_MINUTES: u32 = 5;

/// Ids and sources of the built-in tracks.
const BUILT_IN: [(&str, &str); 3] = [
    ("20-minutes", include_str!("../../../../www/tracks/20-minutes.track")),
    ("90-minutes", include_str!("../../../../www/tracks/90-minutes.track")),
    ("half-day", include_str!("../../../../www/tracks/half-day.track")),
];

/// Returns the built-in tracks with their ids.
pub fn built_in() -> impl Iterator<Item = (&'static str, Track)> {
    BUILT_IN.into_iter().filter_map(|(id, _)| Some((id, Track::built_in(id)?)))
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Track {
    pub title: Text,
    pub items: Vec<Item>,
    /// Comment lines after the last item, each with its `#`.
    pub comments: Vec<String>,
}

/// A lesson or a break.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    pub content: Content,
    /// Planned time, if it is not the lesson's own estimate.
    pub minutes: Option<u32>,
    pub notes: Vec<Note>,
    /// Comment lines before and within the item, each with its `#`.
    pub comments: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Content {
    Lesson(LessonPosition),
    Own(Rc<OwnLesson>),
    Break,
}

// `LessonPosition` holds only integers and strings.
impl Eq for Content {}

/// A teacher's lesson, whose source is part of the track.
#[derive(Debug, PartialEq, Eq)]
pub struct OwnLesson {
    pub source: Rc<str>,
    title: Text,
    /// Numbers of steps, questions and goals.
    counts: [usize; 3],
}

/// A speaker note.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    pub target: NoteTarget,
    pub text: Text,
}

/// The part of a lesson that a note belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoteTarget {
    /// The nth `beat` statement of the source, from 1.
    Step(usize),
    Question,
    Goal,
}

impl Content {
    /// Parses a teacher's lesson.
    ///
    /// # Errors
    /// Returns the diagnostics of an invalid scenario.
    pub fn own(source: &str) -> Result<Self, Vec<Diagnostic>> {
        let source: String = split_lines(source).flat_map(|line| [line, "\n"]).collect();
        let program = lockstep_scenario::load(&source)?;
        let counts = [program.beats.len(), program.asks.len(), program.goals.len()];
        Ok(Self::Own(Rc::new(OwnLesson { source: source.into(), title: program.title, counts })))
    }

    /// Returns the numbers of steps, questions and goals. The catalogue does not list the last two;
    /// each of its lessons has both.
    fn counts(&self) -> [usize; 3] {
        match self {
            Self::Lesson(position) => [position.lesson.beats, 1, 1],
            Self::Own(own) => own.counts,
            Self::Break => [0; 3],
        }
    }

    /// Returns the parts that can have notes.
    pub fn note_targets(&self) -> Vec<NoteTarget> {
        let [steps, questions, goals] = self.counts();
        let rest = [(questions, NoteTarget::Question), (goals, NoteTarget::Goal)];
        let rest = rest.into_iter().filter(|(count, _)| *count > 0).map(|(_, target)| target);
        (1..=steps).map(NoteTarget::Step).chain(rest).collect()
    }

    /// Whether `scenario` is this lesson. An edit of a catalogue lesson still counts as it.
    pub fn is(&self, scenario: &Scenario) -> bool {
        match self {
            Self::Lesson(position) => scenario.lesson_id() == Some(position.lesson.id),
            Self::Own(own) => own.source == scenario.text,
            Self::Break => false,
        }
    }

    /// Returns the id under which a learner's results are recorded.
    pub fn result_id(&self) -> Option<String> {
        match self {
            Self::Lesson(position) => Some(position.lesson.id.to_owned()),
            Self::Own(own) => Some(format!("own-{:016x}", StableHasher::of(&own.source))),
            Self::Break => None,
        }
    }

    /// Returns the localized title, with the number of a catalogue lesson.
    pub fn title(&self, locale: Locale) -> String {
        match self {
            Self::Lesson(position) => {
                format!("{} {}", position.number_text(), position.lesson.title(locale))
            }
            Self::Own(own) if own.title.en.is_empty() => TrackText(locale).untitled_lesson().into(),
            Self::Own(own) => own.title.get(lang(locale)).to_owned(),
            Self::Break => TrackText(locale).pause().to_owned(),
        }
    }
}

impl Item {
    pub fn new(content: Content) -> Self {
        Self { content, minutes: None, notes: Vec::new(), comments: Vec::new() }
    }

    /// Returns the planned time.
    pub fn planned_minutes(&self) -> u32 {
        self.minutes.unwrap_or(match &self.content {
            Content::Lesson(position) => position.lesson.minutes as u32,
            _ => OWN_MINUTES,
        })
    }

    /// Returns the notes for one part of the lesson.
    pub fn notes_for(&self, target: NoteTarget) -> impl Iterator<Item = &Text> {
        self.notes.iter().filter(move |note| note.target == target).map(|note| &note.text)
    }

    /// Replaces the nth note of a part, or adds one if there is none. Empty input removes it.
    pub fn set_note(&mut self, (target, nth): (NoteTarget, usize), input: &str, locale: Locale) {
        let own = self.notes.iter().enumerate().filter(|(_, note)| note.target == target);
        let index = own.map(|(index, _)| index).nth(nth).unwrap_or_else(|| {
            self.notes.push(Note { target, text: Text::default() });
            self.notes.len() - 1
        });
        set_text(&mut self.notes[index].text, input, locale);
        self.notes.retain(|note| !note.text.en.is_empty());
    }
}

/// Replaces the text that is shown in `locale` with one line. If that leaves only the other
/// language, it serves for both.
pub fn set_text(text: &mut Text, input: &str, locale: Locale) {
    let line = input.split_whitespace().collect::<Vec<_>>().join(" ");
    match (locale, &text.zh) {
        (Locale::Zh, Some(_)) => text.zh = Some(line).filter(|line| !line.is_empty()),
        _ if line.is_empty() => text.en = text.zh.take().unwrap_or_default(),
        _ => text.en = line,
    }
}

impl Track {
    /// Returns the built-in track with this id.
    pub fn built_in(id: &str) -> Option<Self> {
        let (_, source) = BUILT_IN.iter().find(|(known, _)| *known == id)?;
        Self::parse(source).ok()
    }

    /// Returns the localized title.
    pub fn title(&self, locale: Locale) -> &str {
        match self.title.get(lang(locale)) {
            "" => TrackText(locale).untitled(),
            title => title,
        }
    }

    /// Returns the planned start of an item, in minutes from the start of the track.
    pub fn start_minutes(&self, index: usize) -> u32 {
        self.items.iter().take(index).map(Item::planned_minutes).sum()
    }

    pub fn total_minutes(&self) -> u32 {
        self.start_minutes(self.items.len())
    }

    /// Returns the items other than breaks, with their indices.
    pub fn lessons(&self) -> impl Iterator<Item = (usize, &Item)> {
        self.items.iter().enumerate().filter(|(_, item)| item.content != Content::Break)
    }
}
