//! Prediction questions in lessons, answered by button, keyboard or selection on the stage.

use lockstep_scenario::{Ask, Choice, Lang};
use lockstep_sim::runtime::names::Names;
use lockstep_sim::world::subject::Subject;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::lesson_intro::prose;
use crate::i18n::clock;
use crate::i18n::panel::PanelText;
use crate::i18n::timeline::TransportText;
use crate::state::frame::Frame;
use crate::state::lesson::choices::{reason, shown_choices};
use crate::state::lesson::question::told_by;
use crate::state::lesson::scenario::lang;
use crate::state::msg::{Msg, Tab};
use crate::ui::icon::{icon, sized, Icon};
use crate::ui::{focus, labels};

/// Kind of selectable entity that an answer can name.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Message,
    Queue,
    Consumer,
}

/// Returns the entity named by an answer's first word, unless the answer names another one too.
fn named_entity<'a>(names: &Names, answer: &'a str) -> Option<(Kind, &'a str)> {
    let kind = |(word, is_label): (&str, bool)| {
        let queue = || word.strip_prefix('q').is_some_and(|id| id.parse::<u16>().is_ok());
        match () {
            () if is_label && labels::hue(names, word).is_some() => Some(Kind::Message),
            () if queue() => Some(Kind::Queue),
            () if names.client(word).is_some() => Some(Kind::Consumer),
            () => None,
        }
    };
    let mut pieces = labels::pieces(answer);
    let first = pieces.next()?;
    let alone = pieces.all(|piece| kind(piece).is_none());
    kind(first).filter(|_| alone).map(|kind| (kind, first.0))
}

/// Returns the kind of entity that all answers name, or `None` if any answer is something else (a
/// message sequence, `nothing`, an action). The English text decides for both languages.
fn asked_kind(frame: &Frame, ask: &Ask) -> Option<Kind> {
    let core = frame.core.read();
    let names = &core.session.world().shared.names;
    let mut kinds =
        ask.choices.iter().map(|c| named_entity(names, c.text.get(Lang::En)).map(|t| t.0));
    let first = kinds.next()??;
    kinds.all(|kind| kind == Some(first)).then_some(first)
}

/// Answers the current question with the entity selected on the stage, if the question asks for an
/// entity and exactly one answer names it.
pub fn answer_by_selection(frame: &Frame, selection: Option<Subject>, on: &Callback<Msg>) {
    let (Some(subject), Some(index)) = (selection, frame.asked) else { return };
    let Some(ask) = frame.scenario.program.asks.get(index) else { return };
    if asked_kind(frame, ask).is_none() {
        return;
    }
    let names = |text: &str| labels::subject(frame, text) == Some(subject);
    let mut fitting = ask.choices.iter().enumerate().filter(|(_, c)| names(c.text.get(Lang::En)));
    if let (Some((option, _)), None) = (fitting.next(), fitting.next()) {
        on.emit(Msg::Answer(index, option));
        // The click opened the Why tab, but the result is shown in the Lesson tab.
        on.emit(Msg::OpenTab(Tab::Lesson));
    }
}

/// Returns each answer's badge and its space-separated shortcut keys. Keys follow the answer's
/// position. If any answer starts with a digit, the badges are letters, to avoid adjacent numbers.
/// A single-digit answer is its own key.
pub(crate) fn marks(shown: &[(usize, &Choice)]) -> Vec<(char, String)> {
    const LETTERS: [char; 6] = ['a', 'b', 'c', 'd', 'e', 'f'];
    let answers = || shown.iter().map(|(_, choice)| choice.text.get(Lang::En));
    let counts = answers().any(|answer| answer.starts_with(|c: char| c.is_ascii_digit()));
    let figure = |text: &str| text.parse::<u32>().ok().and_then(|n| char::from_digit(n, 10));
    let figures: Vec<Option<char>> = answers().map(figure).collect();
    let mark = |(place, own): (usize, &Option<char>)| {
        let number = char::from_digit(place as u32 + 1, 10);
        let letter = LETTERS.get(place).copied().filter(|_| counts);
        // An answer's position may clash with another answer's digit.
        let by_place = number.filter(|number| !figures.contains(&Some(*number)));
        let mut keys: Vec<char> = [letter, *own, by_place].into_iter().flatten().collect();
        keys.dedup();
        let shown = letter.or(number).unwrap_or('\u{b7}');
        (shown, keys.iter().map(char::to_string).collect::<Vec<_>>().join(" "))
    };
    figures.iter().enumerate().map(mark).collect()
}

/// Chooses the visible, enabled answer bound to `key`. Returns whether there was one.
pub fn answer_by_key(key: &str) -> bool {
    let is_key = key.len() == 1 && key.bytes().all(|b| b.is_ascii_alphanumeric());
    let document = web_sys::window().and_then(|window| window.document()).filter(|_| is_key);
    let selector = format!(".option:enabled[data-keys~=\"{}\"]", key.to_ascii_lowercase());
    let option = document.and_then(|document| document.query_selector(&selector).ok()?);
    let option = option.and_then(|option| option.dyn_into::<HtmlElement>().ok());
    let seen = option.filter(|option| focus::is_in_view(option));
    if let Some(option) = &seen {
        option.click();
    }
    seen.is_some()
}

/// Renders the scenario's question at `index`.
pub fn ask_card(frame: &Frame, index: usize, on: &Callback<Msg>) -> Html {
    let texts = PanelText(frame.locale);
    let language = lang(frame.locale);
    let Some(ask) = frame.scenario.program.asks.get(index) else { return Html::default() };
    let chosen = frame.given.answer(index);
    let go = {
        let (on, at_ms) = (on.clone(), ask.at_ms);
        Callback::from(move |_: MouseEvent| on.emit(Msg::SeekTime(at_ms)))
    };
    let tokens = ask.choices.iter().any(|c| labels::token(frame, c.text.get(language)).is_some());
    html! {
        <section key={index} class={classes!("question", tokens.then_some("has-tokens"))} aria-labelledby="question-text">
            <p key="kind" class="question-kind">
                <span class="section-label">{ texts.predict() }</span>
                <button class="link tick-link" onclick={go} aria-label={texts.asked_at(&clock(ask.at_ms))}>{ clock(ask.at_ms) }</button>
            </p>
            <h3 key="text" id="question-text">{ ask.question.get(language).to_owned() }</h3>
            // Past the question's time the stage shows the answer, so there is nothing to predict.
            if chosen.is_none() && frame.now_ms > ask.at_ms {
                { passed(index, texts, on) }
            } else {
                { options(frame, index, chosen, on) }
                { foot(frame, (index, ask), chosen, on) }
                <div key="behind">{ chosen.map(|option| explanation(frame, (index, ask), option, on)) }</div>
            }
        </section>
    }
}

/// Renders the notice for a skipped question, with a button that returns to it.
fn passed(index: usize, texts: PanelText, on: &Callback<Msg>) -> Html {
    let on = on.clone();
    let back = Callback::from(move |_: MouseEvent| {
        on.emit(Msg::AskAgain(index));
        focus::when_drawn(".option");
    });
    html! {
        <div key="passed" class="question-passed" data-testid="passed">
            <p class="small">{ texts.passed() }</p>
            <button class="button" onclick={back} data-testid="to-asked">{ sized(Icon::Left, 14) }{ texts.to_asked() }</button>
        </div>
    }
}

/// Renders the answer buttons.
fn options(frame: &Frame, index: usize, chosen: Option<usize>, on: &Callback<Msg>) -> Html {
    let language = lang(frame.locale);
    let shown = shown_choices(&frame.scenario, index);
    let marks = marks(&shown);
    let choose = |option: usize| {
        let on = on.clone();
        Callback::from(move |_: MouseEvent| {
            on.emit(Msg::Answer(index, option));
            // Answering disables these buttons, so move the focus to the play button.
            focus::first_seen(&[".question-foot button", "#panel-body"]);
        })
    };
    let items = shown.into_iter().zip(marks).map(|((option, choice), mark)| {
        let is_chosen = chosen == Some(option);
        let sign = match chosen {
            Some(_) if choice.right => Some(Icon::Check),
            Some(_) if is_chosen => Some(Icon::Cross),
            _ => None,
        };
        let text = choice.text.get(language).to_owned();
        let token = labels::token(frame, &text);
        // The token already shows an answer that is only a label.
        let is_shown = token.is_none() || labels::split(&text).is_none();
        html! {
            <li key={option}>
                <button class={classes!("option", is_chosen.then_some("is-chosen"))}
                    aria-pressed={is_chosen.to_string()} disabled={chosen.is_some()} onclick={choose(option)} data-option={(option + 1).to_string()} data-keys={mark.1}>
                    <span key="disc" class="disc">{ mark.0 }</span>
                    <span key="token" class="option-token">{ token }</span>
                    <span key="text" class={classes!("option-text", (!is_shown).then_some("visually-hidden"))}>{ text }</span>
                    <span key="mark" class="option-mark">{ sign.map(|sign| sized(sign, 16)) }</span>
                </button>
            </li>
        }
    });
    html! { <ol key="options">{ for items }</ol> }
}

/// Renders the play button and the feedback on the answer.
fn foot(
    frame: &Frame,
    (index, ask): (usize, &Ask),
    chosen: Option<usize>,
    on: &Callback<Msg>,
) -> Html {
    let texts = PanelText(frame.locale);
    let over = frame.now_ms >= frame.until_ms;
    let (run_icon, run_text, run_msg) = match (frame.playing, over) {
        (true, _) => (Icon::Pause, TransportText(frame.locale).pause(), Msg::Pause),
        (false, true) => (Icon::Play, texts.from_the_beginning(), Msg::Play),
        (false, false) => (Icon::Play, texts.let_it_run(), Msg::Play),
    };
    let run = on.reform(move |_: MouseEvent| run_msg.clone());
    let text = |option: usize| ask.choices.get(option).map(|c| c.text.get(lang(frame.locale)));
    let feedback = match (chosen, chosen.and_then(text), right(ask).and_then(text)) {
        (Some(option), _, _) if Some(option) == right(ask) => Some(texts.right().to_owned()),
        (Some(_), Some(given), Some(right)) => Some(texts.wrong(given, right)),
        // A question about an entity can also be answered on the stage.
        (None, ..) if frame.asked == Some(index) && asked_kind(frame, ask).is_some() => {
            Some(texts.choose_hint().to_owned())
        }
        _ => None,
    };
    let reason = chosen.and_then(|answer| reason(&frame.scenario, index, answer, frame.locale));

    html! {
        <div key="foot" class="question-foot">
            <button class="button primary" onclick={run}>{ icon(run_icon) }{ run_text }</button>
            <p class="small" role="status">{ feedback }{ reason.map(|reason| format!(" {reason}")) }</p>
        </div>
    }
}

/// Returns the index of the correct answer.
fn right(ask: &Ask) -> Option<usize> {
    ask.choices.iter().position(|choice| choice.right)
}

/// Renders the explanation shown after answering: the text of the relevant lesson step, a link to
/// the Why tab and, after a wrong answer, a retry button.
fn explanation(
    frame: &Frame,
    (index, ask): (usize, &Ask),
    option: usize,
    on: &Callback<Msg>,
) -> Html {
    let texts = PanelText(frame.locale);
    // The lesson's explanation does not apply to an edited run.
    if frame.changed().is_some() {
        return Html::default();
    }
    let program = &frame.scenario.program;
    let is_wrong = Some(option) != right(ask);
    let beat = told_by(program, index).and_then(|beat| program.beats.get(beat));
    let beat_text = beat.map(|beat| {
        // Glossary terms are marked when the step itself is shown, not here.
        let words = prose(beat.text.get(lang(frame.locale)));
        html! { <p key="why" class="question-why" data-testid="explained">{ words }</p> }
    });
    let (why, again) = (on.clone(), on.clone());
    let why = Callback::from(move |_: MouseEvent| {
        why.emit(Msg::SeeWhy(index));
        focus::when_drawn("#panel-body");
    });
    let again = Callback::from(move |_: MouseEvent| {
        again.emit(Msg::AskAgain(index));
        focus::when_drawn(".option");
    });
    html! {<>
        { beat_text }
        <p key="ways" class="question-ways">
            <button key="why" class="button" onclick={why} data-testid="see-why">{ texts.see_why() }</button>
            if is_wrong {
                <button key="again" class="button" onclick={again} data-testid="answer-again">{ texts.answer_again() }</button>
            }
        </p>
    </>}
}
