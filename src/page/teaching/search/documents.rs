//! The text by which each lesson, challenge, ready question and track is found.

use std::rc::Rc;

use super::Target;
use super::index::Passage;
use crate::i18n::Locale;
use crate::lesson::catalogue::{LessonPosition, listed};
use crate::lesson::scenario::lang;
use crate::playground::{Challenge, Question};
use crate::teaching::track::{Track, UNLISTED, built_in};

const TITLE_WEIGHT: f32 = 3.0;
const FIRST_KEYWORD_WEIGHT: f32 = 5.0;
const KEYWORD_WEIGHT: f32 = 3.0;
const QUESTION_WEIGHT: f32 = 2.0;
const SUMMARY_WEIGHT: f32 = 1.0;
const ADVICE_WEIGHT: f32 = 0.5;
const NAME_WEIGHT: f32 = 0.5;

pub(super) struct Document {
    pub target: Target,
    /// Of two that match equally well, a result quotes the earlier.
    pub passages: Vec<Passage>,
}

impl Document {
    pub(super) fn all() -> Vec<Self> {
        let mut all: Vec<Self> = listed().map(Self::of_lesson).collect();
        all.extend(Challenge::all().map(Self::of_challenge));
        all.extend(Question::all().iter().copied().map(Self::of_question));
        all.extend(built_in().filter(|(id, _)| !UNLISTED.contains(id)).map(Self::of_track));
        all
    }

    fn of_lesson(place: LessonPosition) -> Self {
        let lesson = place.lesson;
        let [names, english_advice, chinese_advice] = place.search_text();
        let mut document = Self { target: Target::Lesson(place), passages: Vec::new() };

        for locale in Locale::ALL {
            document.add(lesson.question(locale), QUESTION_WEIGHT);
            document.add_sentences(place.summary(locale), SUMMARY_WEIGHT);
            document.add_sentences(locale.pick(english_advice, chinese_advice), ADVICE_WEIGHT);
            document.add(lesson.title(locale), TITLE_WEIGHT);
            document.add(place.section_name(locale), ADVICE_WEIGHT);
        }
        for (index, keyword) in place.keywords().enumerate() {
            document.add(keyword, if index == 0 { FIRST_KEYWORD_WEIGHT } else { KEYWORD_WEIGHT });
        }
        for name in names.split(' ') {
            document.add(name, NAME_WEIGHT);
        }
        document
    }

    /// The hints and the takeaway are left out, because quoting them would reveal the solution.
    fn of_challenge(challenge: Challenge) -> Self {
        let challenge = Rc::new(challenge);
        let mut document =
            Self { target: Target::Challenge(Rc::clone(&challenge)), passages: Vec::new() };
        for locale in Locale::ALL {
            document.add(challenge.goal.get(lang(locale)), SUMMARY_WEIGHT);
            document.add(&challenge.heading(locale), TITLE_WEIGHT);
        }
        document
    }

    fn of_question(question: Question) -> Self {
        let mut document = Self { target: Target::Question(question), passages: Vec::new() };
        for locale in Locale::ALL {
            document.add(question.title(locale), TITLE_WEIGHT);
        }
        document
    }

    fn of_track((id, track): (&'static str, Track)) -> Self {
        let mut document =
            Self { target: Target::Track(id, track.title.clone()), passages: Vec::new() };
        for locale in Locale::ALL {
            document.add(
                locale.pick(
                    "A track to teach: slides, speaker notes and a handout for a talk or workshop",
                    "用于授课的学习路线：分享或工作坊的幻灯片、演讲备注和讲义",
                ),
                SUMMARY_WEIGHT,
            );
            document.add(track.title(locale), TITLE_WEIGHT);
        }
        document
    }

    fn add(&mut self, text: &str, weight: f32) {
        self.passages.push(Passage { text: text.trim().replace('`', ""), weight });
    }

    fn add_sentences(&mut self, text: &str, weight: f32) {
        for sentence in text.split_inclusive(". ").flat_map(|part| part.split_inclusive('。')) {
            self.add(sentence, weight);
        }
    }
}
