//! The position in a presentation, and the slide after it.

use std::rc::Rc;

use lockstep_scenario::Text;

use super::course::Course;
use super::notes::notes;
use super::track::{Content, Item, NoteTarget, TextSlide};
use crate::lesson::scenario::Scenario;
use crate::lesson::slides::{Slide, SlideKind, slides_with};
use crate::playground::Challenge;

/// The position in a presentation.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Position {
    /// The open scenario or, at a fix slide, the lesson that it solves.
    pub scenario: Rc<Scenario>,
    pub slides: Vec<Slide>,
    /// Index of the current slide.
    pub slide: usize,
    /// Whether it is a fix slide that still shows the unsolved exercise.
    pub awaits_fix: bool,
    /// The track and the index of its current item, which is past the last one at the end.
    pub course: Option<(Rc<Course>, usize)>,
}

/// A slide that belongs to no lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Interlude<'a> {
    Text(&'a TextSlide),
    /// A challenge, with its number in the track.
    Challenge(&'a Rc<Challenge>, usize),
    /// A break, with its length in minutes.
    Break(u32),
    End,
}

impl Position {
    /// Returns the first slide of a track's item. `open` stays the scenario unless that is a lesson.
    pub(crate) fn first_of(course: &Rc<Course>, index: usize, open: &Rc<Scenario>) -> Self {
        let scenario = Rc::clone(course.scenario(index).unwrap_or(open));
        let slides = slides_with(&scenario.program, true, course.ending(index));
        Self {
            scenario,
            slides,
            slide: 0,
            awaits_fix: false,
            course: Some((Rc::clone(course), index)),
        }
    }

    /// Returns every slide of the track, or of the lesson if there is no track.
    pub(crate) fn all(&self) -> Vec<Self> {
        let first = match &self.course {
            Some((course, _)) => Self::first_of(course, 0, &self.scenario),
            None => Self { slide: 0, ..self.clone() },
        };
        std::iter::successors(Some(first), Self::next).collect()
    }

    /// Returns the next slide of the lesson or the track.
    pub(crate) fn next(&self) -> Option<Self> {
        if self.interlude().is_none() && self.slide + 1 < self.slides.len() {
            return Some(Self { slide: self.slide + 1, awaits_fix: false, ..self.clone() });
        }
        let (course, index) = self.course.as_ref()?;
        (*index < course.track.end()).then(|| Self::first_of(course, index + 1, &self.scenario))
    }

    /// Returns what Page Down shows next, which includes the pause before a fix.
    pub(crate) fn upcoming(&self) -> Option<Self> {
        if self.awaits_fix {
            return Some(Self { awaits_fix: false, ..self.clone() });
        }

        let next = self.next()?;
        Some(Self { awaits_fix: next.pauses_at(next.slide), ..next })
    }

    /// Whether a slide is a fix that first shows its exercise, because no slide before it does.
    pub(crate) fn pauses_at(&self, index: usize) -> bool {
        let is_fix = self.slides.get(index).is_some_and(|slide| slide.kind == SlideKind::Fix);
        is_fix && self.slides.iter().all(|slide| slide.kind != SlideKind::Goals)
    }

    /// Returns the planned time of a challenge or a break.
    pub(crate) fn countdown_minutes(&self) -> Option<u32> {
        let (course, index) = self.course.as_ref()?;
        let item = course.track.items.get(*index)?;
        matches!(item.content, Content::Challenge(_) | Content::Break)
            .then(|| item.planned_minutes())
    }

    /// Returns the scenario and the instant that the slide's diagram comes to rest at.
    pub(crate) fn drawn(&self) -> (Rc<Scenario>, Slide) {
        let slide = self.slides[self.slide];
        let fix = self.course.as_ref().and_then(|(course, index)| course.fix(*index));
        match fix.filter(|_| slide.kind == SlideKind::Fix && !self.awaits_fix) {
            Some(fix) => (Rc::clone(fix), Slide { at_ms: fix.program.until_ms, ..slide }),
            None => (Rc::clone(&self.scenario), slide),
        }
    }

    /// Returns the speaker notes of the slide.
    pub(crate) fn notes(&self) -> Vec<&Text> {
        if self.interlude().is_none() {
            return notes(self.kind(), &self.scenario.program, self.item());
        }
        let item = self.course.as_ref().and_then(|(course, index)| course.track.items.get(*index));
        item.into_iter().flat_map(|item| item.notes_for(NoteTarget::Slide)).collect()
    }

    pub(crate) fn kind(&self) -> SlideKind {
        self.slides[self.slide].kind
    }

    pub(crate) fn interlude(&self) -> Option<Interlude<'_>> {
        let (course, index) = self.course.as_ref()?;
        let Some(item) = course.track.items.get(*index) else { return Some(Interlude::End) };
        match &item.content {
            Content::Break => Some(Interlude::Break(item.planned_minutes())),
            Content::Slide(slide) => Some(Interlude::Text(slide)),
            Content::Challenge(challenge) => {
                Some(Interlude::Challenge(challenge, course.track.challenge_number(*index)))
            }
            Content::Lesson(_) | Content::Own(_) => None,
        }
    }

    /// Returns the slide's number in the track, or in the lesson if that is no part of one.
    pub(crate) fn number(&self) -> usize {
        let is_interlude = self.interlude().is_some();
        let in_track = self.course.as_ref().filter(|_| is_interlude || self.item().is_some());
        let earlier = in_track.map_or(0, |(course, index)| {
            let count = |other| match course.scenario(other) {
                Some(lesson) => slides_with(&lesson.program, true, course.ending(other)).len(),
                None => 1,
            };
            (0..*index).map(count).sum()
        });
        earlier + if is_interlude { 1 } else { self.slide + 1 }
    }

    /// Returns the track's item for the open lesson, unless that lesson is a detour.
    pub(crate) fn item(&self) -> Option<&Item> {
        let (course, index) = self.course.as_ref()?;
        course.item_of(*index, &self.scenario)
    }

    /// Returns the item that follows the current one.
    pub(crate) fn next_item(&self) -> Option<&Item> {
        let (course, index) = self.course.as_ref()?;
        course.track.items.get(index + 1)
    }

    /// Names the position for style sheets and tests: `step-2`, `question-1`, `break`.
    pub(crate) fn name(&self) -> String {
        match (self.interlude(), self.kind()) {
            (Some(Interlude::Break(_)), _) => "break".to_owned(),
            (Some(Interlude::Text(_)), _) => "text".to_owned(),
            (Some(Interlude::Challenge(..)), _) => "challenge".to_owned(),
            (Some(Interlude::End), _) => "end".to_owned(),
            (None, SlideKind::Intro) => "intro".to_owned(),
            (None, SlideKind::Step(index)) => format!("step-{}", index + 1),
            (None, SlideKind::Question(index)) => format!("question-{}", index + 1),
            (None, SlideKind::Answer(index)) => format!("answer-{}", index + 1),
            (None, SlideKind::Outcome) => "outcome".to_owned(),
            (None, SlideKind::Goals) => "goals".to_owned(),
            (None, SlideKind::Fix) => "fix".to_owned(),
            (None, SlideKind::Takeaway) => "takeaway".to_owned(),
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

    use super::*;
    use crate::lesson::scenario::{FIRST, FIRST_TEXT};
    use crate::teaching::track::Track;

    /// Returns every position of a track whose lessons are all the default one.
    fn walk(items: &str) -> Vec<Position> {
        let track = Track::parse(&format!("track 2\n{items}")).unwrap();
        let lesson = Rc::new(Scenario::read(FIRST, FIRST_TEXT).unwrap());
        let scenarios =
            track.items.iter().map(|item| item.content.is_lesson().then(|| Rc::clone(&lesson)));
        let course = Rc::new(Course::new(track.clone(), scenarios.collect()));
        Position::first_of(&course, 0, &lesson).all()
    }

    fn names(items: &str) -> Vec<String> {
        let names = walk(items).into_iter().map(|position| position.name());
        names.filter(|name| !name.contains('-')).collect()
    }

    #[test]
    fn a_track_chooses_the_ending_of_each_lesson() {
        let items =
            "slide A\nlesson 5.1\nending fix takeaway\nbreak 5\nlesson 5.1\nlesson 5.1\nending";
        let expected =
            ["text", "intro", "fix", "takeaway", "break", "intro", "goals", "intro", "end"];
        assert_eq!(names(items), expected);
    }

    #[test]
    fn slides_are_numbered_through_the_track() {
        let all = walk("slide A\nlesson 5.1\nchallenge 3\nbreak 5\nlesson 5.1");
        assert!(all.iter().map(Position::number).eq(1..=all.len()));
        assert!(all.iter().any(|position| position.name() == "challenge"));
    }

    #[test]
    fn a_final_text_slide_replaces_the_end_screen() {
        assert_eq!(names("lesson 5.1\nslide Thanks"), ["intro", "goals", "text"]);
    }

    #[test]
    fn the_fix_slide_draws_the_end_of_the_solved_run() {
        let last = walk("lesson 5.1\nending fix").into_iter().find(|p| p.kind() == SlideKind::Fix);
        let (scenario, slide) = last.unwrap().drawn();
        assert_eq!(Some(&*scenario.text), lockstep_scenario::solution(FIRST_TEXT).as_deref());
        assert_eq!(slide.at_ms, scenario.program.until_ms);
    }

    #[test]
    fn a_fix_pauses_unless_its_exercise_precedes_it() {
        let pauses = |items| {
            let presses = std::iter::successors(walk(items).into_iter().next(), Position::upcoming);
            let fixes = presses.filter(|position| position.name() == "fix");
            fixes.map(|position| position.awaits_fix).collect::<Vec<_>>()
        };

        assert_eq!(pauses("lesson 5.1\nending fix takeaway"), [true, false]);
        assert_eq!(pauses("lesson 5.1\nending exercise fix"), [false]);
    }

    #[test]
    fn each_new_slide_has_its_own_notes() {
        let items = "slide A\nnote 1 minute.\nlesson 5.1\nending fix takeaway\n\
            note takeaway Last.\nnote fix Fixed.\nnote intro First.";
        let all = walk(items);
        let notes = |name: &str| -> Vec<&str> {
            let position = all.iter().find(|position| position.name() == name).unwrap();
            position.notes().into_iter().map(|note| &*note.en).collect()
        };
        let expected = [["1 minute."], ["First."], ["Fixed."], ["Last."]];
        assert_eq!(["text", "intro", "fix", "takeaway"].map(notes), expected);
    }
}
