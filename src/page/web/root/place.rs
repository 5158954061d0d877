//! The playground's title and back button, which all views of its run show.

use crate::app::App;
use crate::app::setup::context::{Exit, Place};
use crate::i18n::live::ChallengeText;
use crate::lesson::catalogue::LessonPosition;
use crate::lesson::scenario::lang;
use crate::playground::Challenge;
use crate::teaching::challenge_number;
use crate::web::screens::page_header::HeaderText;
use crate::web::screens::presenter::WorkshopText;
use crate::web::screens::welcome::text::WelcomeText;

pub(super) fn place(app: &App) -> Option<Place> {
    let scenario = app.player().scenario();
    let locale = app.frame().locale;
    let text = HeaderText(locale);

    let (origin, challenge) = app.playground_place()?;
    let number_in_track = challenge.and_then(challenge_number::load);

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
        _ if scenario.presentation().allowed_controls().is_some() => Exit::Challenges,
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
    Some(Place { exit, number: Some(number), title: challenge.title.get(lang(locale)).to_owned() })
}
