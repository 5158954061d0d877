//! Parser of track files. `docs/teaching.md` describes the format.

use lockstep_scenario::{parse_time, Text};

use super::{Content, Item, Note, NoteTarget, Track, MAX_MINUTES};
use crate::state::lesson::catalogue::LessonPosition;
use crate::state::teaching::format::{
    canonical, find_lesson, first_word, header, lines, read, split_comment, whole_number,
    ErrorKind, FormatError, Line,
};

const KEYWORDS: &[&str] =
    &["title", "lesson", "scenario", "minutes", "note", "notes", "zh", "break"];
const NOTE_EXAMPLE: &str = "note 1|question|goal TEXT";

/// The text that a `zh` line would translate.
#[derive(Clone, Copy)]
enum Translatable {
    Title,
    Note,
}

#[derive(Default)]
struct Parser {
    /// The track so far. Its comments move to the next item.
    track: Track,
    translatable: Option<Translatable>,
}

impl Track {
    /// Parses a track file.
    ///
    /// # Errors
    /// Returns the first error.
    pub fn parse(text: &str) -> Result<Self, FormatError> {
        read(text, Self::parse_lines)
    }

    fn parse_lines(text: &str) -> Result<Self, FormatError> {
        let header_line = header(text, "track")?;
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
                    Translatable::Note => self.lesson("zh")?.notes.last_mut().map(|n| &mut n.text),
                };
                original.ok_or(ErrorKind::NothingToTranslate)?.zh = Some(text(rest, "zh TEXT")?);
            }
            "lesson" => {
                let position = lesson(self.arguments(rest))?;
                self.push(Content::Lesson(position), None);
            }
            "break" => {
                let minutes = minutes(self.arguments(rest))?;
                self.push(Content::Break, Some(minutes));
            }
            "minutes" => {
                let minutes = minutes(self.arguments(rest))?;
                if self.lesson("minutes")?.minutes.replace(minutes).is_some() {
                    return Err(ErrorKind::Repeated("minutes"));
                }
            }
            "note" => {
                let item = self.lesson("note")?;
                let (target, rest) = first_word(rest);
                let target = note_target(&target, &item.content)?;
                let text = Text { en: text(rest, NOTE_EXAMPLE)?, zh: None };
                item.notes.push(Note { target, text });
                self.translatable = Some(Translatable::Note);
            }
            "notes" => {
                let id = self.arguments(rest);
                let item = self.lesson("notes")?;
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
        self.translatable = None;
    }

    /// Returns the lesson that the statement `keyword` belongs to.
    fn lesson(&mut self, keyword: &'static str) -> Result<&mut Item, ErrorKind> {
        let item = self.track.items.last_mut().filter(|item| item.content != Content::Break);
        let item = item.ok_or(ErrorKind::OutsideLesson(keyword))?;
        item.comments.append(&mut self.track.comments);
        Ok(item)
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

fn note_target(word: &str, content: &Content) -> Result<NoteTarget, ErrorKind> {
    let (target, missing) = match word {
        "question" => (NoteTarget::Question, ErrorKind::NoSuchPart("question")),
        "goal" => (NoteTarget::Goal, ErrorKind::NoSuchPart("goal")),
        number => {
            let step = whole_number(number).ok_or(ErrorKind::Malformed(NOTE_EXAMPLE))?;
            (NoteTarget::Step(step as usize), ErrorKind::NoSuchStep(content.counts()[0]))
        }
    };
    Some(target).filter(|target| content.note_targets().contains(target)).ok_or(missing)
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
