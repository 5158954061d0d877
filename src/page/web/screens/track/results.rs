//! A learner's results, with their export and import.

use crate::lesson::result_store;
use yew::prelude::*;

use super::file_button::FileButton;
use super::unreadable::UnreadableResults;
use crate::i18n::Locale;
use crate::i18n::tracks::ResultsText;
use crate::lesson::catalogue;
use crate::lesson::file_text::FileText;
use crate::lesson::results::{Outcome, Results, Status, Summary};
use crate::teaching::store;
use crate::teaching::track::Content;
use crate::web::widgets::storage::{download, use_stored};

/// Formats the completed lessons and, if there are any, the answers.
pub(crate) fn summary_line(summary: Summary, locale: Locale) -> String {
    let text = ResultsText(locale);
    let lessons = text.lessons_completed(summary.completed, summary.lessons);
    match summary.answered {
        0 => lessons,
        answered => format!("{lessons} · {}", text.first_try(summary.correct, answered)),
    }
}

/// Returns the ids and titles of the catalogue's lessons and of those in stored tracks.
fn known_lessons(locale: Locale) -> Vec<(String, String)> {
    let stored = store::tracks().into_iter().flat_map(|(_, track)| track.items);
    let own = stored.map(|item| item.content).filter(|content| matches!(content, Content::Own(_)));
    let mut lessons: Vec<(String, String)> = Vec::new();
    for content in catalogue::listed().map(Content::Lesson).chain(own) {
        let id = content.result_id().filter(|id| lessons.iter().all(|(known, _)| known != id));
        lessons.extend(id.map(|id| (id, content.title(locale))));
    }
    lessons
}

fn import_report(imported: &Results, locale: Locale) -> String {
    let lessons = known_lessons(locale);
    imported.import_report(|id| lessons.iter().any(|(known, _)| known == id), locale)
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub locale: Locale,
}

#[component]
pub(crate) fn ResultsView(Props { locale }: &Props) -> Html {
    let (locale, text) = (*locale, ResultsText(*locale));
    let (results, report) =
        (use_stored("", result_store::results), use_state(|| Ok(String::new())));
    let lessons = use_memo(locale, |locale| known_lessons(*locale));
    let export = download(&result_store::progress_file(results.print()));
    let import = {
        let report = report.setter();
        move |file: String| {
            let imported = Results::parse(&file).map_err(|error| error.message(locale))?;
            report.set(match result_store::import_results(&imported) {
                true => Ok(import_report(&imported, locale)),
                false => Err(FileText(locale).not_imported().to_owned()),
            });
            Ok(())
        }
    };
    let onerror = {
        let report = report.setter();
        move |error| report.set(Err(error))
    };
    let row = |(id, title): &(String, String)| {
        let result = results.of(id)?;
        let outcome = |outcome: &Outcome| match outcome {
            Outcome::Correct => text.correct(),
            Outcome::Retried => text.retried(),
            Outcome::Wrong => text.wrong(),
        };
        Some(html! {
            <tr>
                <th scope="row">{ title }</th>
                <td>{ if result.status == Status::Completed { text.completed() } else { text.started() } }</td>
                <td>{ result.answers.values().map(outcome).collect::<Vec<_>>().join(" · ") }</td>
            </tr>
        })
    };
    let rows: Vec<Html> = lessons.iter().filter_map(row).collect();
    let ids: Vec<String> = lessons.iter().map(|(id, _)| id.clone()).collect();
    html! {<>
        <p class="results-summary">{ summary_line(results.summary(&ids), locale) }</p>
        if rows.is_empty() {
            <p class="muted">{ text.nothing() }</p>
        } else {
            <table class="results-table">
                <thead><tr><th>{ text.lesson() }</th><th>{ text.status() }</th><th>{ text.questions() }</th></tr></thead>
                <tbody>{ for rows }</tbody>
            </table>
        }
        <div class="teaching-actions">
            <button class="button" onclick={export}>{ text.export() }</button>
            <FileButton label={text.import()} {locale} ontext={import} {onerror} />
        </div>
        <p class="teaching-error" role="alert">{ (*report).clone().err() }</p>
        <p role="status">{ (*report).clone().ok() }</p>
        <p class="small muted">{ text.local() }</p>
        <UnreadableResults {locale} />
    </>}
}
