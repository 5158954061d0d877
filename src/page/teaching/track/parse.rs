//! Parser of track files. `docs/teaching-files.md` describes the format.

use lockstep_scenario::{Text, parse_time};

use super::{
    Content, IDS_VERSION, Item, MAX_MINUTES, Note, NoteTarget, TextSlide, Track, is_address,
};
use crate::lesson::catalogue::LessonPosition;
use crate::lesson::format::{
    ErrorKind, FormatError, Line, canonical, find_lesson, first_word, header, lines, read,
    split_comment, split_word, whole_number,
};
use crate::lesson::slides::Ending;
use crate::playground::Challenge;

const KEYWORDS: &[&str] = &[
    "title",
    "lesson",
    "scenario",
    "minutes",
    "ending",
    "note",
    "notes",
    "zh",
    "break",
    "slide",
    "text",
    "address",
    "challenge",
    "id",
];
const NOTE_EXAMPLE: &str = "note 1|intro|question|goal|fix|takeaway TEXT";
const ENDING_EXAMPLE: &str = "ending [exercise] [fix] [takeaway]";

/// The text that a `zh` line would translate.
#[derive(Clone, Copy)]
enum Translatable {
    Title,
    Note,
    Heading,
    Line,
}

#[derive(Default)]
struct Parser {
    /// The track so far. Its comments move to the next item.
    track: Track,
    translatable: Option<Translatable>,
    /// Whether the last item has an `ending` statement.
    has_ending: bool,
}

impl Track {
    /// Parses a track file.
    ///
    /// # Errors
    /// Returns the first error.
    pub(crate) fn parse(text: &str) -> Result<Self, FormatError> {
        read(text, Self::parse_lines)
    }

    fn parse_lines(text: &str) -> Result<Self, FormatError> {
        let header_line = header(text, "track", IDS_VERSION)?;
        let mut parser = Parser::default();
        let mut lines = lines(text).peekable();
        while let Some(line) = lines.next() {
            let (keyword, rest) = first_word(line.text);
            if line.is_comment() || line.number == header_line {
                parser.arguments(line.text);
            } else if keyword == "scenario" {
                if !parser.arguments(rest).is_empty() {
                    return Err(line.error(ErrorKind::EmptyScenario));
                }
                let source = std::iter::from_fn(|| lines.next_if(|l| l.text.starts_with('|')));
                parser.push(own_lesson(line, &source.collect::<Vec<_>>())?, None);
            } else {
                parser.statement(&keyword, rest).map_err(|kind| line.error(kind))?;
            }
        }
        Ok(parser.track)
    }
}

impl Parser {
    fn statement(&mut self, keyword: &str, rest: &str) -> Result<(), ErrorKind> {
        let translatable = self.translatable.take();
        match keyword {
            "title" if !self.track.title.en.is_empty() => return Err(ErrorKind::Repeated("title")),
            "title" => {
                self.track.title.en = text(rest, "title TEXT")?;
                self.translatable = Some(Translatable::Title);
            }
            "zh" => {
                let original = match translatable.ok_or(ErrorKind::NothingToTranslate)? {
                    Translatable::Title => Some(&mut self.track.title),
                    Translatable::Note => self.item("zh")?.notes.last_mut().map(|n| &mut n.text),
                    Translatable::Heading => Some(&mut self.slide("zh")?.heading),
                    Translatable::Line => self.slide("zh")?.lines.last_mut(),
                };
                original.ok_or(ErrorKind::NothingToTranslate)?.zh = Some(text(rest, "zh TEXT")?);
            }
            "lesson" => {
                let position = lesson(self.arguments(rest))?;
                self.push(Content::Lesson(position), None);
            }
            "challenge" => {
                let number = whole_number(self.arguments(rest));
                let challenge = number.and_then(|number| Challenge::built_in(number as usize));
                let challenge = challenge.ok_or(ErrorKind::UnknownChallenge(Challenge::COUNT))?;
                self.push(Content::Challenge(challenge.into()), None);
            }
            "break" => {
                let minutes = minutes(self.arguments(rest))?;
                self.push(Content::Break, Some(minutes));
            }
            "slide" => {
                let heading = Text { en: rest.to_owned(), zh: None };
                self.push(Content::Slide(TextSlide { heading, ..TextSlide::default() }), None);
                self.translatable = (!rest.is_empty()).then_some(Translatable::Heading);
            }
            "text" => {
                self.slide("text")?.lines.push(Text { en: text(rest, "text TEXT")?, zh: None });
                self.translatable = Some(Translatable::Line);
            }
            "address" => {
                // A `#` within the first word starts the address's fragment.
                let (address, rest) = Some(split_word(rest))
                    .filter(|(word, _)| is_address(word))
                    .unwrap_or(("", rest));
                if !self.arguments(rest).is_empty() {
                    return Err(ErrorKind::Malformed("address https://example.com/lockstep"));
                }
                if self.slide("address")?.address.replace(address.to_owned()).is_some() {
                    return Err(ErrorKind::Repeated("address"));
                }
            }
            "ending" => {
                let words = self.arguments(rest);
                let item = self.item("ending")?;
                let parts = item.content.parts().ok_or(ErrorKind::OutsideLesson("ending"))?;
                item.ending = ending(words, parts.ending)?;
                if std::mem::replace(&mut self.has_ending, true) {
                    return Err(ErrorKind::Repeated("ending"));
                }
            }
            "id" => {
                let id = canonical(self.arguments(rest));
                let is_valid = |name: &str| name.bytes().all(|byte| byte.is_ascii_alphanumeric());
                if !id.strip_prefix("own-").is_some_and(is_valid) {
                    return Err(ErrorKind::Malformed("id own-1234abcd"));
                }

                let content = &mut self.item("id")?.content;
                match content {
                    Content::Own(_) if content.kept_id().is_none() => {
                        *content = content.with_id(Some(id))
                    }
                    Content::Own(_) => return Err(ErrorKind::Repeated("id")),
                    _ => return Err(ErrorKind::OutsideLesson("id")),
                }
            }
            "minutes" => {
                let minutes = minutes(self.arguments(rest))?;
                if self.item("minutes")?.minutes.replace(minutes).is_some() {
                    return Err(ErrorKind::Repeated("minutes"));
                }
            }
            "note" => {
                let item = self.item("note")?;
                let (target, en) = if item.content.is_lesson() {
                    let (target, rest) = first_word(rest);
                    (note_target(&target, &item.content)?, text(rest, NOTE_EXAMPLE)?)
                } else {
                    (NoteTarget::Slide, text(rest, "note TEXT")?)
                };
                item.notes.push(Note { target, text: Text { en, zh: None } });
                self.translatable = Some(Translatable::Note);
            }
            "notes" => {
                let id = self.arguments(rest);
                let item = Some(self.item("notes")?).filter(|item| item.content.is_lesson());
                let item = item.ok_or(ErrorKind::OutsideLesson("notes"))?;
                let mut items =
                    Track::built_in(&canonical(id)).unwrap_or_default().items.into_iter();
                let same = items.find(|other| other.content == item.content);
                item.notes.extend(same.ok_or_else(|| ErrorKind::NoNotes(id.to_owned()))?.notes);
            }
            "track" => return Err(ErrorKind::Repeated("track")),
            _ if keyword.starts_with('|') => return Err(ErrorKind::MisplacedSource),
            _ => return Err(ErrorKind::UnknownStatement(keyword.to_owned(), KEYWORDS)),
        }
        Ok(())
    }

    /// Returns a statement's arguments and keeps the comment after them.
    fn arguments<'a>(&mut self, rest: &'a str) -> &'a str {
        let (arguments, comment) = split_comment(rest);
        self.track.comments.extend(comment.map(|comment| comment.trim_end().to_owned()));
        arguments
    }

    fn push(&mut self, content: Content, minutes: Option<u32>) {
        let comments = std::mem::take(&mut self.track.comments);
        self.track.items.push(Item { minutes, comments, ..Item::new(content) });
        (self.translatable, self.has_ending) = (None, false);
    }

    /// Returns the lesson or text slide that the statement `keyword` belongs to.
    fn item(&mut self, keyword: &'static str) -> Result<&mut Item, ErrorKind> {
        let item = self.track.items.last_mut().filter(|item| item.content != Content::Break);
        let item = item.ok_or(ErrorKind::OutsideLesson(keyword))?;
        item.comments.append(&mut self.track.comments);
        Ok(item)
    }

    /// Returns the text slide that the statement `keyword` belongs to.
    fn slide(&mut self, keyword: &'static str) -> Result<&mut TextSlide, ErrorKind> {
        self.item(keyword)
            .ok()
            .and_then(Item::text_slide_mut)
            .ok_or(ErrorKind::OutsideSlide(keyword))
    }
}

fn text(rest: &str, example: &'static str) -> Result<String, ErrorKind> {
    Some(rest.to_owned()).filter(|text| !text.is_empty()).ok_or(ErrorKind::Malformed(example))
}

/// Parses a number of minutes, or a duration of whole minutes.
fn minutes(value: &str) -> Result<u32, ErrorKind> {
    const MINUTE_MS: i64 = 60_000;
    // In an agenda `1:00` is an hour, but in a scenario it is a minute.
    let ms = Some(canonical(value)).filter(|time| !time.contains(':')).and_then(|t| parse_time(&t));
    let duration = ms.filter(|ms| ms % MINUTE_MS == 0).map(|ms| (ms / MINUTE_MS) as u32);
    let minutes = whole_number(value).or(duration);
    minutes.filter(|n| (1..=MAX_MINUTES).contains(n)).ok_or(ErrorKind::Minutes(MAX_MINUTES))
}

fn lesson(name: &str) -> Result<LessonPosition, ErrorKind> {
    let name = text(name, "lesson 5.1")?;
    find_lesson(&name).ok_or(ErrorKind::UnknownLesson(name))
}

/// Parses the words of an `ending` statement, which must be in the order of their slides.
fn ending(words: &str, available: Ending) -> Result<Ending, ErrorKind> {
    let words = words.split(|c: char| c.is_whitespace() || ",，、".contains(c)).map(canonical);
    let mut words = words.filter(|word| !word.is_empty()).peekable();
    let [exercise, fix, takeaway] =
        Ending::WORDS.map(|name| words.next_if(|word| word == name).is_some());
    match words.next() {
        Some(_) => Err(ErrorKind::Malformed(ENDING_EXAMPLE)),
        None if fix && !available.fix => Err(ErrorKind::NoFix),
        None if takeaway && !available.takeaway => Err(ErrorKind::NoTakeaway),
        None => Ok(Ending { exercise, fix, takeaway }),
    }
}

/// Parses the target of a lesson's note. It may be a slide that the ending leaves out.
fn note_target(word: &str, content: &Content) -> Result<NoteTarget, ErrorKind> {
    let (target, missing) = match NoteTarget::WORDS.iter().find(|(_, name)| *name == word) {
        Some(&(target, name)) => (target, ErrorKind::NoSuchPart(name)),
        None => {
            let step = whole_number(word).ok_or(ErrorKind::Malformed(NOTE_EXAMPLE))?;
            let steps = content.parts().map_or(0, |parts| parts.steps);
            (NoteTarget::Step(step as usize), ErrorKind::NoSuchStep(steps))
        }
    };
    Some(target).filter(|target| content.note_targets(Ending::ALL).contains(target)).ok_or(missing)
}

/// Parses the `|` lines after a `scenario` statement. Errors have the line of the track file.
fn own_lesson(statement: Line<'_>, lines: &[Line<'_>]) -> Result<Content, FormatError> {
    let empty = statement.error(ErrorKind::EmptyScenario);
    if lines.is_empty() {
        return Err(empty);
    }
    let unmarked = lines.iter().map(|line| line.text.strip_prefix("| ").unwrap_or(&line.text[1..]));
    let source: String = unmarked.flat_map(|line| [line, "\n"]).collect();
    Content::own(&source).map_err(|diagnostics| {
        diagnostics.into_iter().next().map_or(empty, |first| {
            let line = lines.get((first.span.line as usize).saturating_sub(1));
            line.unwrap_or(&statement).error(ErrorKind::Scenario(Box::new(first)))
        })
    })
}
