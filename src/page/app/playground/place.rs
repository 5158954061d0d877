//! The playground's title and back button, which all views of its run show.

use crate::app::Root;
use crate::app::setup::context::{Exit, Place};
use crate::i18n::live::ChallengeText;
use crate::lesson::catalogue::LessonPosition;
use crate::lesson::scenario::lang;
use crate::playground::{Challenge, Task};
use crate::teaching::challenge_number;
use crate::web::screens::page_header::HeaderText;
use crate::web::screens::presenter::WorkshopText;
use crate::web::screens::welcome::text::WelcomeText;

impl Root {
    pub(in crate::app) fn playground_place(&self) -> Option<Place> {
        let scenario = self.play.scenario();
        let locale = self.settings.locale;
        let text = HeaderText(locale);

        let playground = self.playground.as_ref().filter(|_| self.play.is_playground())?;
        let origin = playground.origin.as_ref();
        let challenge = match &playground.controller.task {
            Some(Task::Challenge(challenge)) => Some(challenge),
            _ => None,
        };
        let number_in_track = challenge.and_then(|challenge| challenge_number::load(challenge));

        let exit = match (
            origin.and_then(|origin| origin.slide_number),
            LessonPosition::of_scenario(scenario),
        ) {
            (Some(number), _) => Exit::Origin(text.slide(number)),
            (_, Some(lesson)) if lesson.is_core() => {
                Exit::Origin(text.numbered_lesson(&lesson.nth.to_string()))
            }
            (_, Some(lesson)) => Exit::Origin(text.numbered_lesson(&lesson.number_text())),
            _ if origin.is_some() => Exit::Origin(text.lesson().to_owned()),
            _ if number_in_track.is_some() => Exit::Track,
            _ if self.is_challenge() => Exit::Challenges,
            _ => Exit::Course,
        };

        let Some(challenge) = challenge else {
            return Some(Place {
                exit,
                number: None,
                title: WelcomeText(locale).playground().to_owned(),
            });
        };
        let number = match (number_in_track, challenge.number) {
            (Some(number), _) => WorkshopText(locale).challenge(number),
            (None, Some(number)) => ChallengeText(locale).numbered(number, Challenge::COUNT),
            (None, None) => ChallengeText(locale).challenge().to_owned(),
        };
        Some(Place {
            exit,
            number: Some(number),
            title: challenge.title.get(lang(locale)).to_owned(),
        })
    }
}
