//! Tracks: ordered lists of lessons, challenges, text slides and breaks, with planned times and
//! speaker notes.

#[cfg(test)]
mod built_in_tests;
pub(crate) mod link;
mod parse;
pub(crate) mod participants;
mod print;
#[cfg(test)]
mod tests;
mod text_slide;
#[cfg(test)]
mod text_slide_tests;
mod versions;

use std::rc::Rc;

use lockstep_scenario::{Diagnostic, Text, solution};
use lockstep_sim::base::hash::StableHasher;

pub(crate) use self::text_slide::{TextSlide, is_address};
use crate::i18n::Locale;
use crate::i18n::live::ChallengeText;
use crate::i18n::tracks::TrackText;
use crate::lesson::catalogue::LessonPosition;
use crate::lesson::format::split_lines;
use crate::lesson::scenario::{Scenario, lang};
use crate::lesson::slides::Ending;
use crate::playground::Challenge;

/// Longest planned time of one item, in minutes.
pub(crate) const MAX_MINUTES: u32 = 600;
/// Planned time of a teacher's own lesson unless the track gives one, in minutes.
const OWN_MINUTES: u32 = 5;
/// Planned time of a text slide unless the track gives one, in minutes.
const SLIDE_MINUTES: u32 = 1;
/// The version of track files that has text slides and endings.
const SLIDES_VERSION: u32 = 2;
/// The version of track files that has challenges.
const CHALLENGES_VERSION: u32 = 3;
/// The version of track files that has the ids of edited lessons.
const IDS_VERSION: u32 = 4;

/// The id of the workshop whose participants reach every lesson and challenge through its link.
const WORKSHOP: &str = "workshop";

/// Ids and sources of the built-in tracks.
const BUILT_IN: [(&str, &str); 8] = [
    ("20-minute-talk", include_str!("../../../../www/tracks/20-minute-talk.track")),
    ("90-minute-workshop", include_str!("../../../../www/tracks/90-minute-workshop.track")),
    ("90-minute-hands-on", include_str!("../../../../www/tracks/90-minute-hands-on.track")),
    (WORKSHOP, include_str!("../../../../www/tracks/workshop.track")),
    ("how-it-works-inside", include_str!("../../../../www/tracks/how-it-works-inside.track")),
    ("half-day", include_str!("../../../../www/tracks/half-day.track")),
    ("20-minutes", include_str!("../../../../www/tracks/20-minutes.track")),
    ("90-minutes", include_str!("../../../../www/tracks/90-minutes.track")),
];

/// Built-in tracks that are listed only while selected. Released links open them, and released
/// files refer to their notes.
pub(crate) const UNLISTED: [&str; 4] =
    ["90-minute-hands-on", "90-minute-workshop", "20-minutes", "90-minutes"];

/// Returns the built-in tracks with their ids.
pub(crate) fn built_in() -> impl Iterator<Item = (&'static str, Track)> {
    BUILT_IN.into_iter().filter_map(|(id, _)| Some((id, Track::built_in(id)?)))
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Track {
    pub title: Text,
    pub items: Vec<Item>,
    /// Comment lines after the last item, each with its `#`.
    pub comments: Vec<String>,
}

/// A lesson, a challenge, a text slide or a break.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Item {
    pub content: Content,
    /// Planned time, if it is not the lesson's own estimate.
    pub minutes: Option<u32>,
    /// The slides after a lesson's last step.
    pub ending: Ending,
    pub notes: Vec<Note>,
    /// Comment lines before and within the item, each with its `#`.
    pub comments: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Content {
    Lesson(LessonPosition),
    Own(Rc<OwnLesson>),
    Challenge(Rc<Challenge>),
    Slide(TextSlide),
    Break,
}

// `LessonPosition` holds only integers and strings.
impl Eq for Content {}

/// A teacher's lesson, whose source is part of the track.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct OwnLesson {
    /// `None` until it is edited, because the hash of its source serves as its id.
    id: Option<String>,
    pub source: Rc<str>,
    title: Text,
    parts: Parts,
}

/// The parts that a lesson has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Parts {
    pub steps: usize,
    has_question: bool,
    /// The slides that can follow the last step.
    pub ending: Ending,
}

/// A speaker note.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Note {
    pub target: NoteTarget,
    pub text: Text,
}

/// The part of an item that a note belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NoteTarget {
    /// The title slide of a lesson.
    Intro,
    /// The nth `beat` statement of the source, from 1.
    Step(usize),
    Question,
    Goal,
    Fix,
    Takeaway,
    /// A text slide or a challenge.
    Slide,
}

impl NoteTarget {
    /// The targets that a `note` statement names with a word.
    const WORDS: [(Self, &'static str); 5] = [
        (Self::Intro, "intro"),
        (Self::Question, "question"),
        (Self::Goal, "goal"),
        (Self::Fix, "fix"),
        (Self::Takeaway, "takeaway"),
    ];
}

impl Content {
    /// Parses a teacher's lesson or challenge.
    ///
    /// # Errors
    /// Returns the diagnostics of an invalid scenario.
    pub(crate) fn own(source: &str) -> Result<Self, Vec<Diagnostic>> {
        let source: String = split_lines(source).flat_map(|line| [line, "\n"]).collect();
        let program = lockstep_scenario::load(&source)?;
        if let Some(challenge) = Challenge::read(&source) {
            return Ok(Self::Challenge(Rc::new(challenge)));
        }
        let exercise = !program.goals.is_empty();
        let fix = exercise && solution(&source).is_some();
        let parts = Parts {
            steps: program.steps.len(),
            has_question: !program.asks.is_empty(),
            ending: Ending { exercise, fix, takeaway: !program.about.en.is_empty() },
        };
        Ok(Self::Own(Rc::new(OwnLesson {
            id: None,
            source: source.into(),
            title: program.title,
            parts,
        })))
    }

    /// Returns the source of a teacher's lesson or challenge.
    pub(crate) fn own_source(&self) -> Option<&str> {
        match self {
            Self::Own(own) => Some(&own.source),
            Self::Challenge(challenge) if challenge.number.is_none() => Some(&challenge.source),
            Self::Lesson(_) | Self::Challenge(_) | Self::Slide(_) | Self::Break => None,
        }
    }

    pub(crate) fn is_lesson(&self) -> bool {
        matches!(self, Self::Lesson(_) | Self::Own(_))
    }

    /// Returns the parts of a lesson. The catalogue lists only the steps; each of its lessons has
    /// all other parts.
    pub(crate) fn parts(&self) -> Option<Parts> {
        match self {
            Self::Lesson(position) => Some(Parts {
                steps: position.lesson.steps,
                has_question: true,
                ending: Ending::ALL,
            }),
            Self::Own(own) => Some(own.parts),
            Self::Challenge(_) | Self::Slide(_) | Self::Break => None,
        }
    }

    /// Returns the parts that can have notes, if a lesson has this ending.
    pub(crate) fn note_targets(&self, ending: Ending) -> Vec<NoteTarget> {
        let Some(parts) = self.parts() else {
            return matches!(self, Self::Slide(_) | Self::Challenge(_))
                .then_some(NoteTarget::Slide)
                .into_iter()
                .collect();
        };
        let rest = [
            (parts.has_question, NoteTarget::Question),
            (parts.ending.exercise && ending.exercise, NoteTarget::Goal),
            (parts.ending.fix && ending.fix, NoteTarget::Fix),
            (parts.ending.takeaway && ending.takeaway, NoteTarget::Takeaway),
        ];
        let rest = rest.into_iter().filter_map(|(exists, target)| exists.then_some(target));
        let steps = (1..=parts.steps).map(NoteTarget::Step);
        [NoteTarget::Intro].into_iter().chain(steps).chain(rest).collect()
    }

    /// Whether `scenario` is this lesson. An edit of a catalogue lesson still counts as it.
    pub(crate) fn is(&self, scenario: &Scenario) -> bool {
        match self {
            Self::Lesson(position) => scenario.lesson_id() == Some(position.lesson.id),
            Self::Own(own) => own.source == scenario.text,
            Self::Challenge(_) | Self::Slide(_) | Self::Break => false,
        }
    }

    /// Returns the id under which a learner's results are recorded.
    pub(crate) fn result_id(&self) -> Option<String> {
        match self {
            Self::Lesson(position) => Some(position.lesson.id.to_owned()),
            Self::Own(own) => own
                .id
                .clone()
                .or_else(|| Some(format!("own-{:016x}", StableHasher::of(&own.source)))),
            Self::Challenge(_) | Self::Slide(_) | Self::Break => None,
        }
    }

    /// Returns the localized title, with the number of a catalogue lesson.
    pub(crate) fn title(&self, locale: Locale) -> String {
        match self {
            Self::Lesson(position) => position.numbered(position.lesson.title(locale), locale),
            Self::Own(own) if own.title.en.is_empty() => TrackText(locale).untitled_lesson().into(),
            Self::Own(own) => own.title.get(lang(locale)).to_owned(),
            Self::Challenge(challenge) => challenge.heading(locale),
            Self::Slide(slide) => match slide.heading.get(lang(locale)) {
                "" => TrackText(locale).untitled_slide().to_owned(),
                heading => heading.replace('`', ""),
            },
            Self::Break => TrackText(locale).pause().to_owned(),
        }
    }
}

impl Item {
    pub(crate) fn new(content: Content) -> Self {
        Self {
            content,
            minutes: None,
            ending: Ending::USUAL,
            notes: Vec::new(),
            comments: Vec::new(),
        }
    }

    pub(crate) fn challenge(&self) -> Option<&Rc<Challenge>> {
        match &self.content {
            Content::Challenge(challenge) => Some(challenge),
            _ => None,
        }
    }

    pub(crate) fn text_slide(&self) -> Option<&TextSlide> {
        match &self.content {
            Content::Slide(slide) => Some(slide),
            _ => None,
        }
    }

    pub(crate) fn text_slide_mut(&mut self) -> Option<&mut TextSlide> {
        match &mut self.content {
            Content::Slide(slide) => Some(slide),
            _ => None,
        }
    }

    /// Returns the planned time.
    pub(crate) fn planned_minutes(&self) -> u32 {
        self.minutes.unwrap_or(match &self.content {
            Content::Lesson(position) => position.lesson.minutes as u32,
            Content::Slide(_) => SLIDE_MINUTES,
            _ => OWN_MINUTES,
        })
    }

    /// Returns the notes for one part of the item.
    pub(crate) fn notes_for(&self, target: NoteTarget) -> impl Iterator<Item = &Text> {
        self.notes.iter().filter(move |note| note.target == target).map(|note| &note.text)
    }

    /// Replaces the nth note of a part, or adds one if there is none. Empty input removes it.
    pub(crate) fn set_note(
        &mut self,
        (target, nth): (NoteTarget, usize),
        input: &str,
        locale: Locale,
    ) {
        let own = self.notes.iter().enumerate().filter(|(_, note)| note.target == target);
        let index = own.map(|(index, _)| index).nth(nth).unwrap_or_else(|| {
            self.notes.push(Note { target, text: Text::default() });
            self.notes.len() - 1
        });
        set_text(&mut self.notes[index].text, input, locale);
        self.notes.retain(|note| !note.text.en.is_empty());
    }
}

/// Replaces the text that is shown in `locale` with one line, which then serves for both languages.
pub(crate) fn set_text(text: &mut Text, input: &str, locale: Locale) {
    let line = input.split_whitespace().collect::<Vec<_>>().join(" ");
    if line != text.get(lang(locale)) {
        *text = Text { en: line, zh: None };
    }
}

impl Track {
    /// Returns the built-in track with this id.
    pub(crate) fn built_in(id: &str) -> Option<Self> {
        let (_, source) = BUILT_IN.iter().find(|(known, _)| *known == id)?;
        Self::parse(source).ok()
    }

    pub(crate) fn is_built_in(&self) -> bool {
        built_in().any(|(_, known)| known == *self)
    }

    /// Returns the `track` parameter of the participants' list, if all slides show that as their only
    /// address: in the workshop, and in a teacher's track with a slide that shows one.
    pub(crate) fn audience_value(&self, locale: Locale) -> Option<String> {
        self.items.iter().find_map(|item| item.text_slide()?.address.as_ref())?;

        match built_in().find(|(_, known)| known == self) {
            Some((id, _)) => (id == WORKSHOP).then(|| id.to_owned()),
            None => self.has_tasks().then(|| self.delivery(locale).value().to_owned()),
        }
    }

    /// Whether it has a lesson or a challenge.
    pub(crate) fn has_tasks(&self) -> bool {
        self.items.iter().any(|item| item.content.is_lesson() || item.challenge().is_some())
    }

    /// Adds a teacher's lesson at the end, but before the closing slides.
    pub(crate) fn add_own(&mut self, item: Item) {
        let last = self.items.iter().rposition(|item| item.text_slide().is_none());
        self.items.insert(last.map_or(self.items.len(), |last| last + 1), item);
    }

    /// Returns the localized title.
    pub(crate) fn title(&self, locale: Locale) -> &str {
        match self.title.get(lang(locale)) {
            "" => TrackText(locale).untitled(),
            title => title,
        }
    }

    /// Returns the number of the challenge at `index` among those of this track, from 1.
    pub(crate) fn challenge_number(&self, index: usize) -> usize {
        self.items.iter().take(index).filter_map(Item::challenge).count() + 1
    }

    /// Returns the localized title of an item. Challenges are numbered in the track's order.
    pub(crate) fn item_title(&self, index: usize, locale: Locale) -> String {
        match &self.items[index].content {
            Content::Challenge(challenge) => {
                let title = challenge.title.get(lang(locale));
                ChallengeText(locale).titled_with_number(self.challenge_number(index), title)
            }
            content => content.title(locale),
        }
    }

    /// Whether any slide shows the page's address to the audience.
    pub(crate) fn shows_address(&self) -> bool {
        self.items.iter().any(|item| match &item.content {
            Content::Slide(slide) => slide.address.is_some(),
            Content::Challenge(challenge) => challenge.number.is_some(),
            _ => false,
        })
    }

    /// Returns the planned start of an item, in minutes from the start of the track.
    pub(crate) fn start_minutes(&self, index: usize) -> u32 {
        self.items.iter().take(index).map(Item::planned_minutes).sum()
    }

    pub(crate) fn total_minutes(&self) -> u32 {
        self.start_minutes(self.items.len())
    }

    /// Returns the lessons, with their indices.
    pub(crate) fn lessons(&self) -> impl Iterator<Item = (usize, &Item)> {
        self.items.iter().enumerate().filter(|(_, item)| item.content.is_lesson())
    }

    /// Returns the index at which a presentation stops: a final text slide, or else the screen
    /// after the last item.
    pub(crate) fn end(&self) -> usize {
        let has_own_end = self.items.last().is_some_and(|item| item.text_slide().is_some());
        self.items.len() - usize::from(has_own_end)
    }
}
