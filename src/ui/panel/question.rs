//! A question: predict first, then see.

use lockstep_scenario::{Ask, Lang};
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
use crate::state::lesson::question::told_by;
use crate::state::lesson::scenario::lang;
use crate::state::msg::{Msg, Tab};
use crate::ui::icon::{icon, sized, Icon};
use crate::ui::{focus, labels};

/// What a question asks for, when every answer is a thing that can be pointed at and nothing else.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Message,
    Queue,
    Consumer,
}

/// The thing that an answer is: its first word, when no other thing follows it.
fn thing<'a>(names: &Names, answer: &'a str) -> Option<(Kind, &'a str)> {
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

/// The kind of thing that a question asks to point at; None when an answer is anything else: an
/// order of messages, `nothing`, what somebody does. The English texts decide for both languages.
fn asked_kind(frame: &Frame, ask: &Ask) -> Option<Kind> {
    let core = frame.core.read();
    let names = &core.session.world().shared.names;
    let mut kinds = ask.choices.iter().map(|c| thing(names, c.text.get(Lang::En)).map(|t| t.0));
    let first = kinds.next()??;
    kinds.all(|kind| kind == Some(first)).then_some(first)
}

/// Answers the question at which the clock stands with the thing that was selected on the stage, when
/// the question asks for such a thing and exactly one answer is it. All else is only selected.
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
        // The click has opened Why; what became of the answer stands in the lesson.
        on.emit(Msg::OpenTab(Tab::Lesson));
    }
}

/// What stands in an answer's disc, and the keys that give the answer, with blanks between them. Keys
/// go by place. Where an answer begins with a figure, letters stand in the discs, so that no number
/// stands beside another one; a figure that is an answer is the key of that answer.
fn marks(ask: &Ask) -> Vec<(char, String)> {
    const LETTERS: [char; 6] = ['a', 'b', 'c', 'd', 'e', 'f'];
    let answers = || ask.choices.iter().map(|choice| choice.text.get(Lang::En));
    let counts = answers().any(|answer| answer.starts_with(|c: char| c.is_ascii_digit()));
    let figure = |text: &str| text.parse::<u32>().ok().and_then(|n| char::from_digit(n, 10));
    let figures: Vec<Option<char>> = answers().map(figure).collect();
    let mark = |(place, own): (usize, &Option<char>)| {
        let number = char::from_digit(place as u32 + 1, 10);
        let letter = LETTERS.get(place).copied().filter(|_| counts);
        // The place of one answer may be the figure of another.
        let by_place = number.filter(|number| !figures.contains(&Some(*number)));
        let mut keys: Vec<char> = [letter, *own, by_place].into_iter().flatten().collect();
        keys.dedup();
        let shown = letter.or(number).unwrap_or('\u{b7}');
        (shown, keys.iter().map(char::to_string).collect::<Vec<_>>().join(" "))
    };
    figures.iter().enumerate().map(mark).collect()
}

/// Gives the answer of a key, while a question is open and its answers are in view; true when the key
/// is one of theirs.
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

/// A question; `index` counts the questions of the scenario.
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
            // Where the answer stands on the stage already, nothing is left to predict.
            if chosen.is_none() && frame.now_ms > ask.at_ms {
                { passed(index, texts, on) }
            } else {
                { options(frame, (index, ask), chosen, on) }
                { foot(frame, (index, ask), chosen, on) }
                <div key="behind">{ chosen.map(|option| behind(frame, (index, ask), option, on)) }</div>
            }
        </section>
    }
}

/// That a question was passed unanswered, and the way back to it.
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

/// The answers.
fn options(
    frame: &Frame,
    (index, ask): (usize, &Ask),
    chosen: Option<usize>,
    on: &Callback<Msg>,
) -> Html {
    let language = lang(frame.locale);
    let marks = marks(ask);
    let choose = |option: usize| {
        let on = on.clone();
        Callback::from(move |_: MouseEvent| {
            on.emit(Msg::Answer(index, option));
            // An answer that is given takes no focus any more; what follows is the run.
            focus::first_seen(&[".question-foot button", "#panel-body"]);
        })
    };
    let items = ask.choices.iter().zip(marks).enumerate().map(|(option, (choice, mark))| {
        let is_chosen = chosen == Some(option);
        let sign = match chosen {
            Some(_) if choice.right => Some(Icon::Check),
            Some(_) if is_chosen => Some(Icon::Cross),
            _ => None,
        };
        let text = choice.text.get(language).to_owned();
        html! {
            <li key={option}>
                <button class={classes!("option", is_chosen.then_some("is-chosen"))}
                    aria-pressed={is_chosen.to_string()} disabled={chosen.is_some()} onclick={choose(option)} data-option={(option + 1).to_string()} data-keys={mark.1}>
                    <span key="disc" class="disc">{ mark.0 }</span>
                    <span key="token" class="option-token">{ labels::token(frame, &text) }</span>
                    <span key="text" class="option-text">{ text }</span>
                    <span key="mark" class="option-mark">{ sign.map(|sign| sized(sign, 16)) }</span>
                </button>
            </li>
        }
    });
    html! { <ol key="options">{ for items }</ol> }
}

/// The way on, and what became of the answer.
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
    let said = match (chosen, chosen.and_then(text), right(ask).and_then(text)) {
        (Some(option), _, _) if Some(option) == right(ask) => Some(texts.right().to_owned()),
        (Some(_), Some(given), Some(right)) => Some(texts.wrong(given, right)),
        // A question for a thing on the stage may be answered there.
        (None, ..) if frame.asked == Some(index) && asked_kind(frame, ask).is_some() => {
            Some(texts.choose_hint().to_owned())
        }
        _ => None,
    };
    html! {
        <div key="foot" class="question-foot">
            <button class="button primary" onclick={run}>{ icon(run_icon) }{ run_text }</button>
            <p class="small" role="status">{ said }</p>
        </div>
    }
}

/// The right answer.
fn right(ask: &Ask) -> Option<usize> {
    ask.choices.iter().position(|choice| choice.right)
}

/// Behind an answer, which may have been a guess: what happens, in the words of the beat that comes, and
/// the way to its reason; behind a wrong one also another try.
fn behind(frame: &Frame, (index, ask): (usize, &Ask), option: usize, on: &Callback<Msg>) -> Html {
    let texts = PanelText(frame.locale);
    // Of a run that people have made the lesson knows no reason.
    if frame.changed().is_some() {
        return Html::default();
    }
    let program = &frame.scenario.program;
    let is_wrong = Some(option) != right(ask);
    let beat = told_by(program, index).and_then(|beat| program.beats.get(beat));
    let told = beat.map(|beat| {
        // The beat marks its terms when it comes.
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
        { told }
        <p key="ways" class="question-ways">
            <button key="why" class="button" onclick={why} data-testid="see-why">{ texts.see_why() }</button>
            if is_wrong {
                <button key="again" class="button" onclick={again} data-testid="answer-again">{ texts.answer_again() }</button>
            }
        </p>
    </>}
}
