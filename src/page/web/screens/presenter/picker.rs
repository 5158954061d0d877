//! The list of all slides, from which the presenter jumps to one.

use yew::prelude::*;

use super::labels::{interlude_name, lesson_title, slide_name};
use crate::app::teaching::context::Request;
use crate::i18n::Locale;
use crate::lesson::scenario::lang;
use crate::lesson::slides::SlideKind;
use crate::teaching::position::Position;
use crate::web::context::use_teaching;
use crate::web::screens::presenter::controls_text::PresenterText;
use crate::web::widgets::focus;
use crate::web::widgets::select::{Choice, Select};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub locale: Locale,
}

/// Shows the number of the current slide, and opens the list.
#[component]
pub(crate) fn SlidePicker(Props { locale }: &Props) -> Html {
    let teaching = use_teaching();
    let position = teaching.position.clone();
    let key = position.as_ref().map(|at| (at.course.clone(), at.scenario.clone(), at.slides.len()));
    let entries = use_memo((key, *locale), |_| {
        let all = position.iter().flat_map(|position| position.all());
        Vec::from_iter(all.map(|slide| (name(&slide, *locale), request(&slide))))
    });
    let Some(position) = position else { return Html::default() };
    let is_detour =
        position.course.is_some() && position.interlude().is_none() && position.item().is_none();
    let current = (!is_detour).then(|| position.number());
    let mut choices: Vec<Choice> = Vec::new();
    // A detour is no slide of the track, and choosing any of those has to be a change.
    if is_detour {
        choices.push(Choice { text: lesson_title(&position, *locale).into(), chosen: true });
    }
    choices.extend(entries.iter().zip(1..).map(|((name, _), number)| Choice {
        text: format!("{number}. {name}").into(),
        chosen: current == Some(number),
    }));
    let number = current.map_or("–".to_owned(), |number| number.to_string());
    let count = format!("{number} / {}", entries.len());
    let onchoose = Callback::from(move |index: usize| {
        // The arrow keys must turn the slides again.
        focus::first_seen(&["#stage"]);
        let entry = index.checked_sub(usize::from(is_detour)).and_then(|index| entries.get(index));
        if let Some((_, request)) = entry {
            teaching.send.emit(request.clone());
        }
    });
    html! {
        <span class="slide-picker" title={PresenterText(*locale).go_to_slide()}>
            <span aria-hidden="true">{ count }</span>
            <Select class="" label={PresenterText(*locale).go_to_slide()} {choices} {onchoose} />
        </span>
    }
}

fn name(position: &Position, locale: Locale) -> String {
    if let Some(interlude) = position.interlude() {
        return interlude_name(interlude, locale);
    }
    let title = lesson_title(position, locale);
    match position.kind() {
        SlideKind::Intro => title,
        SlideKind::Step(index) => {
            format!("— {}", position.scenario.program.steps[index].heading(lang(locale)))
        }
        kind => format!("— {}", slide_name(kind, locale)),
    }
}

fn request(position: &Position) -> Request {
    match position.course {
        Some((_, item)) => Request::Jump { item, slide: position.slide },
        None => Request::GoTo(position.slide),
    }
}
