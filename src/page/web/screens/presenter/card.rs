//! Slides without a diagram: a track's text, a lesson's title and takeaway, a break and the end.

use std::rc::Rc;

use yew::prelude::*;

use super::address::{challenge_address, qr_code, readable, slide_address};
use super::countdown::Countdown;
use super::labels::{following, interlude_name, lesson_title};
use crate::app::teaching::context::{Dialog, Request};
use crate::base::comments;
use crate::i18n::Locale;
use crate::i18n::live::ChallengeText;
use crate::lesson::scenario::lang;
use crate::lesson::slides::SlideKind;
use crate::playground::Challenge;
use crate::teaching::position::{Interlude, Position};
use crate::web::context::use_teaching;
use crate::web::screens::presenter::controls_text::PresenterText;
use crate::web::screens::track::dialog_button;
use crate::web::screens::workbench::panel::prose;

#[derive(Clone, Default, PartialEq, Properties)]
pub(super) struct Content {
    pub heading: String,
    pub lines: Vec<String>,
    pub code: String,
    pub address: Option<String>,
    /// The challenge that the slide opens, and its number in the track.
    pub challenge: Option<(Rc<Challenge>, usize)>,
    /// Whether it ends a built-in track, and so leads to the summary page.
    pub has_summary: bool,
}

impl Content {
    /// Returns the content of a slide, unless it shows the diagram.
    pub(super) fn of(position: &Position, locale: Locale) -> Option<Self> {
        let (text, scenario, language) = (PresenterText(locale), &position.scenario, lang(locale));
        let card = |heading: String, line: &str| Self {
            heading,
            lines: Some(line.to_owned()).filter(|line| !line.is_empty()).into_iter().collect(),
            ..Self::default()
        };
        let content = match (position.interlude(), position.kind()) {
            (Some(Interlude::Text(slide)), _) => Self {
                heading: slide.heading.get(language).to_owned(),
                lines: slide.lines.iter().map(|line| line.get(language).to_owned()).collect(),
                address: slide_address(slide, &position.course.as_ref()?.0.track, locale),
                ..Self::default()
            },
            (Some(interlude @ Interlude::Challenge(challenge, number)), _) => {
                let (course, index) = position.course.as_ref()?;
                Self {
                    address: challenge_address(&course.track, *index, locale),
                    challenge: Some((Rc::clone(challenge), number)),
                    ..card(interlude_name(interlude, locale), challenge.goal.get(language))
                }
            }
            (Some(interlude), _) => {
                let next = following(position, locale).map(|next| text.then(&next));
                card(interlude_name(interlude, locale), &next.unwrap_or_default())
            }
            (None, SlideKind::Intro) => {
                let question = scenario.program.framing.question.get(language);
                let is_lesson = !scenario.program.steps.is_empty();
                let has_card =
                    !question.is_empty() || is_lesson && !scenario.title(locale).is_empty();
                has_card.then(|| card(lesson_title(position, locale), question))?
            }
            (None, SlideKind::Takeaway) => Self {
                code: comments::translate(&scenario.annotations().code, locale),
                ..card(text.takeaway().to_owned(), scenario.program.about.get(language))
            },
            (None, _) => return None,
        };

        let has_summary = position.interlude().is_some()
            && position.course.as_ref().is_some_and(|(course, index)| {
                index + 1 >= course.track.items.len() && course.track.is_built_in()
            });
        Some(Self { has_summary, ..content })
    }
}

/// A slide of text. All its sizes follow its font size, so that it also serves as a preview.
#[component]
pub(super) fn Card(
    Content { heading, lines, code, address, challenge, has_summary }: &Content,
) -> Html {
    let (teaching, locale) = (use_teaching(), use_context::<Locale>());
    // The notes window has no language context, and its preview needs no button.
    let open = challenge.clone().zip(locale).map(|((challenge, number), locale)| {
        let onclick = teaching.on(Request::OpenTrackChallenge(challenge, number));
        html! { <button class="button primary" {onclick} data-testid="open-challenge">{ ChallengeText(locale).open() }</button> }
    });
    let qr_code = use_memo(address.clone(), |address| qr_code(address.as_ref()?));
    html! {
        <div class={classes!("present-card", (!code.is_empty()).then_some("has-code"))}>
            <div>
                if !heading.is_empty() { <h1>{ prose(heading) }</h1> }
                { match &lines[..] {
                    [] => Html::default(),
                    [line] => html! { <p>{ prose(line) }</p> },
                    _ => html! { <ul>{ for lines.iter().map(|line| html! { <li>{ prose(line) }</li> }) }</ul> },
                } }
                if !code.is_empty() { <pre>{ code }</pre> }
                if let Some(address) = address { <p class="present-address">{ breakable(readable(address)) }</p> }
                <div class="present-controls">
                    if let Some(locale) = locale { <Countdown {locale} has_controls=true /> }
                    { open }
                    { locale.filter(|_| *has_summary).map(|locale| dialog_button(Dialog::Summary, &teaching, locale)) }
                </div>
            </div>
            { (*qr_code).clone() }
        </div>
    }
}

/// Lets a long address wrap before its fragment.
fn breakable(address: &str) -> Html {
    let (page, fragment) = address.split_at(address.find('#').unwrap_or(address.len()));
    html! { <>{ page }<wbr />{ fragment }</> }
}
