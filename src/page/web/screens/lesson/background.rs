//! The texts around a lesson: its question and sources, its advice, and further reading.

use yew::prelude::*;

use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::OpenMsg;
use crate::base::comments;
use crate::i18n::panel::PanelText;
use crate::lesson::catalogue::LessonPosition;
use crate::lesson::scenario::lang;
use crate::web::widgets::focus;
use crate::web::widgets::glossary::Reader;
use crate::web::widgets::icon::{Icon, sized};
use crate::web::widgets::prose::{breakable, prose};

/// Renders the motivating question, its sources and what to watch for.
pub(crate) fn opening(frame: &Frame, texts: PanelText, reader: &Reader) -> Html {
    let framing = &frame.scenario.program.framing;
    let language = lang(frame.locale);
    let (question, watch) = (framing.question.get(language), framing.watch.get(language));
    let (threads, others): (Vec<_>, Vec<_>) = framing.sources.iter().partition(|s| is_thread(s));
    html! {<>
        <p key="question" class="lesson-question" hidden={question.is_empty()}>{ reader.told("question", question) }</p>
        { sources("threads", texts.asked_in(), &threads) }
        { sources("sources", texts.based_on(), &others) }
        <p key="watch" class="lesson-watch" hidden={watch.is_empty()}>
            { sized(Icon::Eye, 14) }
            <span><b>{ texts.watch() }</b>{ " " }{ reader.told("watch", watch) }</span>
        </p>
    </>}
}

fn sources(key: &'static str, label: &'static str, sources: &[&String]) -> Html {
    html! {
        <p {key} class="small muted" hidden={sources.is_empty()}>
            { label }{ " " }
            { for sources.iter().enumerate().map(|(index, source)| html! {
                <span key={index}>{ if index > 0 { ", " } else { "" } }{ reference(source) }</span>
            }) }
        </p>
    }
}

/// Whether a source is a public thread, where somebody asked the question.
fn is_thread(source: &str) -> bool {
    ["/issues/", "/pull/", "/discussions/", "/questions/"].iter().any(|part| source.contains(part))
}

/// Renders the advice and the code that apply the lesson to a real deployment.
pub(crate) fn practice(frame: &Frame, texts: PanelText, shown: bool) -> Html {
    let found = frame.scenario.annotations();
    let is_empty = found.practice.is_empty() && found.code.is_empty();
    html! {
        <section key="practice" class="lesson-part" data-part="practice" hidden={is_empty || !shown}>
            <h3 class="section-label">{ texts.practice() }</h3>
            { for found.practice.iter().map(|text| html! { <p class="read">{ prose(text.get(lang(frame.locale))) }</p> }) }
            <pre class="lesson-code" hidden={found.code.is_empty()}>{ comments::translate(&found.code, frame.locale) }</pre>
        </section>
    }
}

/// Renders the follow-up questions (twists), further reading, and links to the repaired or original
/// version.
pub(crate) fn closing(frame: &Frame, texts: PanelText, on: &Callback<Msg>) -> Html {
    let framing = &frame.scenario.program.framing;
    let language = lang(frame.locale);
    let id = frame.scenario.lesson_id().unwrap_or_default();
    let repaired = framing.repaired.as_deref().filter(|id| LessonPosition::of(id).is_some());
    let broken = id.strip_suffix("-repaired").filter(|id| LessonPosition::of(id).is_some());
    html! {<>
        { for framing.twists.iter().enumerate().map(|(index, twist)| html! {
            // Key by lesson, so that an expanded answer does not stay open in the next lesson.
            <section key={format!("twist-{id}-{index}")} class="lesson-part">
                <h3 class="section-label">{ texts.twist() }</h3>
                { answered(twist.answered(language), texts) }
            </section>
        }) }
        <section key="read" class="lesson-part" hidden={framing.see.is_empty()}>
            <h3 class="section-label">{ texts.read_on() }</h3>
            <ul class="small">
                { for framing.see.iter().enumerate().map(|(index, see)| html! { <li key={index}>{ reference(see) }</li> }) }
            </ul>
        </section>
        <p key="ways" class="lesson-ways">
            { repaired.map(|id| lesson_button(id, texts.repaired(), Icon::Check, on)) }
            { broken.map(|id| lesson_button(id, texts.back_to_broken(), Icon::Left, on)) }
        </p>
    </>}
}

/// Renders a follow-up question with a collapsed answer.
fn answered((question, answer): (&str, &str), texts: PanelText) -> Html {
    html! {<>
        <p class="read">{ prose(question) }</p>
        if !answer.is_empty() {
            <details class="twist-answer">
                <summary class="small">{ texts.twist_answer() }</summary>
                <p class="read">{ prose(answer) }</p>
            </details>
        }
    </>}
}

/// Renders a button that opens a lesson.
fn lesson_button(id: &str, text: &str, mark: Icon, on: &Callback<Msg>) -> Html {
    let (on, to) = (on.clone(), id.to_owned());
    let onclick = Callback::from(move |_: MouseEvent| {
        focus::panel();
        on.emit(Msg::Open(OpenMsg::Lesson(to.as_str().into())));
    });
    html! { <button class="button" {onclick} data-opens={id.to_owned()}>{ sized(mark, 14) }{ text.to_owned() }</button> }
}

/// Renders an HTTPS URL as a link with a short label, and anything else as code.
fn reference(text: &str) -> Html {
    match text.strip_prefix("https://") {
        Some(rest) => html! {
            <a class="link" href={text.to_owned()} target="_blank" rel="noopener noreferrer">{ breakable(&short(rest)) }</a>
        },
        None => html! { <code>{ breakable(text) }</code> },
    }
}

/// Shortens a GitHub issue or pull request to `apache/rocketmq #7999`, and any other URL to its
/// host and path.
fn short(address: &str) -> String {
    let thread = address.strip_prefix("github.com/").and_then(|path| {
        let (repository, number) =
            path.split_once("/issues/").or_else(|| path.split_once("/pull/"))?;
        Some(format!("{repository} #{number}"))
    });
    thread.unwrap_or_else(|| address.trim_end_matches('/').to_owned())
}
