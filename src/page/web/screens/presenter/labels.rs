//! Names of slides and of positions in a track.

use lockstep_scenario::Control;

use crate::i18n::Locale;
use crate::i18n::live::ChallengeText;
use crate::lesson::catalogue::{LessonPosition, next_of};
use crate::lesson::scenario::lang;
use crate::lesson::slides::SlideKind;
use crate::teaching::position::{Interlude, Position};
use crate::teaching::track::Content;
use crate::web::screens::presenter::controls_text::PresenterText;

pub(crate) fn slide_name(kind: SlideKind, locale: Locale) -> String {
    let text = PresenterText(locale);
    match kind {
        SlideKind::Step(index) => text.step(index + 1),
        SlideKind::Intro => text.intro().to_owned(),
        SlideKind::Question(_) => text.question().to_owned(),
        SlideKind::Answer(_) => text.answer().to_owned(),
        SlideKind::Outcome => text.outcome().to_owned(),
        SlideKind::Goals => text.exercise().to_owned(),
        SlideKind::Fix => text.fix().to_owned(),
        SlideKind::Takeaway => text.takeaway().to_owned(),
    }
}

pub(crate) fn interlude_name(interlude: Interlude<'_>, locale: Locale) -> String {
    match interlude {
        Interlude::Text(slide) => Content::Slide(slide.clone()).title(locale),
        Interlude::Challenge(challenge, number) => {
            ChallengeText(locale).titled_with_number(number, challenge.title.get(lang(locale)))
        }
        Interlude::Break(minutes) => PresenterText(locale).pause(minutes),
        Interlude::End => PresenterText(locale).end().to_owned(),
    }
}

/// Describes the position of an exercise's switch that solves it.
pub(crate) fn switched(control: &Control, locale: Locale) -> String {
    PresenterText(locale).switched(control.name.get(lang(locale)), control.after.get(lang(locale)))
}

/// Returns the title of the open lesson, with its number.
pub(crate) fn lesson_title(position: &Position, locale: Locale) -> String {
    let title = position.scenario.title(locale);
    match LessonPosition::of_scenario(&position.scenario) {
        Some(place) => place.numbered(title, locale),
        None => title.to_owned(),
    }
}

/// Returns the title above a track's slide; `None` for a detour or an edit of the presenter's.
pub(crate) fn track_heading(position: &Position, locale: Locale) -> Option<String> {
    if position.interlude().is_some() {
        return Some(position.course.as_ref()?.0.track.title(locale).to_owned());
    }
    let is_planned = position.item().is_some() && position.scenario.changed.is_none();
    is_planned.then(|| lesson_title(position, locale)).filter(|title| !title.is_empty())
}

/// Returns the name of what follows the open lesson, text slide or break; `None` if nothing does.
pub(crate) fn following(position: &Position, locale: Locale) -> Option<String> {
    let Some((course, index)) = &position.course else {
        let next = next_of(position.scenario.lesson_id()?)?;
        return Some(Content::Lesson(next).title(locale));
    };
    match position.next_item() {
        Some(_) => Some(course.track.item_title(index + 1, locale)),
        None if matches!(position.interlude(), Some(Interlude::End | Interlude::Text(_))) => None,
        None => Some(interlude_name(Interlude::End, locale)),
    }
}
