//! The results of the course page's search, each with the text that matched.

use yew::prelude::*;

use super::lessons::Lessons;
use crate::i18n::{Locale, number};
use crate::teaching::search::{Excerpt, Hit, MAX_QUERY_CHARS, Target, find, find_terms};
use crate::web::screens::welcome::text::WelcomeText;
use crate::web::widgets::icon::{Icon, icon};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub query: String,
    pub lessons: Lessons,
}

#[component]
pub(crate) fn SearchResults(Props { query, lessons }: &Props) -> Html {
    let locale = lessons.locale;
    let hits = use_memo((query.clone(), locale), |(query, locale)| {
        (!query.trim().is_empty()).then(|| find(query, *locale))
    });
    let terms = if hits.is_some() { find_terms(query) } else { Vec::new() };
    let status = hits.as_deref().map(|hits| status(query, hits.len() + terms.len(), locale));
    let hits = hits.as_deref().unwrap_or_default();

    html! {<>
        <p class="course-found" role="status">{ status }</p>
        <>if !terms.is_empty() {
            <dl class="course-card course-terms">
                { for terms.iter().map(|term| html! { <div><dt>{ term.name(locale) }</dt><dd>{ term.told(locale) }</dd></div> }) }
            </dl>
        }</>
        if !hits.is_empty() {
            <ol class="course-card course-list">{ for hits.iter().map(|hit| row(hit, lessons)) }</ol>
        }
    </>}
}

fn status(query: &str, count: usize, locale: Locale) -> String {
    let found = if count == 0 {
        let advice = locale.pick(
            "No lesson matches. Describe what you see, or paste a setting or a log line.",
            "没有匹配的课程。请描述看到的现象，或粘贴配置项、日志。",
        );
        advice.to_owned()
    } else {
        locale.pick(format!("Best matches: {count}"), format!("最相关的 {count} 项"))
    };

    // The field counts UTF-16 code units.
    if query.encode_utf16().count() < MAX_QUERY_CHARS {
        return found;
    }
    let limit = number(MAX_QUERY_CHARS as i64);
    locale.pick(
        format!("Only the first {limit} characters were searched. {found}"),
        format!("只搜索了前 {limit} 个字符。{found}"),
    )
}

fn row(hit: &Hit, lessons: &Lessons) -> Html {
    let title = marked(&hit.title);
    let (href, sign, note) = match &hit.target {
        Target::Lesson(place) => return lessons.row_with(place, title, marked(&hit.passage)),
        Target::Challenge(challenge) => {
            (challenge.fragment().unwrap_or_default(), Icon::Flag, marked(&hit.passage))
        }
        Target::Track(id, _) => (format!("#track={id}"), Icon::Present, marked(&hit.passage)),
        Target::Question(question) => {
            (question.fragment(), Icon::Branch, WelcomeText(lessons.locale).playground().into())
        }
    };

    html! {
        <li key={href.clone()}>
            <a class="course-lesson course-row" href={href.clone()}>
                <span class="course-number">{ icon(sign) }</span>
                <span class="course-text"><b>{ title }</b>{ " " }<span>{ note }</span></span>
            </a>
        </li>
    }
}

fn marked(Excerpt { text, matches }: &Excerpt) -> Html {
    let mut parts = Vec::new();
    let mut end = 0;
    for range in matches {
        parts.push(html! { <>{ &text[end..range.start] }<mark>{ &text[range.clone()] }</mark></> });
        end = range.end;
    }
    html! { <>{ for parts }{ &text[end..] }</> }
}
