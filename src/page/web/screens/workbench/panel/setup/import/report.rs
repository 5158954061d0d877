//! The result of an import: the review first, and then the values by status.

use lockstep_import::{Check, Doubt, Entry, Import, Review, Source, Status, Verdict};
use yew::prelude::*;

use crate::i18n::Locale;
use crate::i18n::import::ImportText;
use crate::i18n::review::ReviewText;
use crate::web::screens::workbench::panel::prose;
use crate::web::widgets::icon::{Icon, sized};

/// The most entries of a list, and the most reviews, that are drawn.
const MAX_ROWS: usize = 300;
/// The number of reviews that are open at first.
const OPEN_REVIEWS: usize = 3;

/// Renders a position by its file's name, with the whole path as its title.
fn position(sources: &[Source], input: Option<usize>, line: Option<u32>, locale: Locale) -> Html {
    let Some(path) = input.and_then(|index| sources.get(index)).map(Source::name) else {
        return Html::default();
    };
    let name = path.rsplit('/').next().unwrap_or(path);
    let text = line.map_or(name.to_owned(), |line| ImportText(locale).position(name, line));
    html! { <span class="muted import-position" title={path.to_owned()}>{ text }</span> }
}

fn badge(verdict: Verdict, locale: Locale) -> Html {
    let mark = match verdict {
        Verdict::Safe => sized(Icon::Check, 14),
        Verdict::NotSafe => sized(Icon::Cross, 14),
        _ => Html::default(),
    };
    html! { <b class="import-verdict" data-verdict={verdict.code()}>{ mark }{ verdict.label(locale) }</b> }
}

fn rest(count: usize, locale: Locale) -> Option<Html> {
    let more = count.checked_sub(MAX_ROWS).filter(|more| *more > 0)?;
    Some(html! { <li class="muted">{ prose(&ImportText(locale).more_in_cli(more)) }</li> })
}

pub(super) fn review(result: &Import, sources: &[Source], locale: Locale) -> Html {
    let text = ReviewText(locale);
    let place = |check: &Check| html! { <p>{ prose(&check.text) }{ " " }{ position(sources, check.input, check.line, locale) }</p> };
    let condition = |checks: &[Check]| {
        let first = &checks[0];
        let changes =
            checks.chunk_by(|a, b| a.change == b.change).filter_map(|same| same[0].change.as_ref());
        // Another tab leaves the review open, for the next fault.
        let example = first.example.as_ref().map(|source| {
            let href = format!("#x={}&b=1&view=focus", js_sys::encode_uri_component(source));
            html! { <a class="button small" {href} target="_blank" rel="noopener" aria-label={text.show_condition(first.condition.label(locale))}>{ text.show() }</a> }
        });
        html! {
            <li data-condition={first.condition.code()}>
                { badge(first.verdict, locale) }
                <div>
                    <h4>{ first.condition.label(locale) }</h4>
                    { for checks.iter().take(MAX_ROWS).map(place) }
                    { for changes.take(MAX_ROWS).map(|change| html! { <p class="import-change">{ prose(&text.change(change)) }</p> }) }
                    { example }
                </div>
            </li>
        }
    };
    let conditions = |review: &Review, verdict: Verdict| {
        let groups =
            review.checks.chunk_by(|a, b| (a.condition, a.verdict) == (b.condition, b.verdict));
        html! { <ul>{ for groups.filter(|checks| checks[0].verdict == verdict).map(condition) }</ul> }
    };
    let faults = |(index, review): (usize, &Review)| {
        html! {
            <details key={review.heading(locale)} open={index < OPEN_REVIEWS}>
                <summary>{ review.heading(locale) }{ " " }{ badge(review.verdict, locale) }</summary>
                { conditions(review, Verdict::NotSafe) }
            </details>
        }
    };
    let doubt = |doubt: &Doubt<'_>| {
        html! {
            <li>
                { badge(Verdict::CannotTell, locale) }
                <div>
                    <h4>{ doubt.label(locale) }</h4>
                    { place(doubt.check) }
                    <p class="muted">{ doubt.subscriptions(locale) }</p>
                </div>
            </li>
        }
    };
    let passes = |review: &Review| {
        let has_any = review.checks.iter().any(|check| check.verdict == Verdict::Safe);
        html! { if has_any { <p class="muted">{ review.heading(locale) }</p>{ conditions(review, Verdict::Safe) } } }
    };

    let doubts = result.doubts();
    let faulty = result.reviews.iter().filter(|review| review.verdict == Verdict::NotSafe);
    let (checked, others) = result
        .reviews
        .split_at(result.reviews.partition_point(|review| review.verdict != Verdict::NoOrder));
    html! {
        <section class="import-review" hidden={result.scenario.is_none()} aria-label={text.heading()}>
            <div role="status"><h3>{ result.headline.clone() }</h3></div>
            <div>{ for faulty.clone().take(MAX_ROWS).enumerate().map(faults) }</div>
            <ul>{ rest(faulty.count(), locale) }</ul>
            <details hidden={doubts.is_empty()} open=true data-testid="import-doubts">
                <summary>{ text.cannot_tell() }<span class="muted">{ doubts.len() }</span></summary>
                <ul>{ for doubts.iter().take(MAX_ROWS).map(doubt) }{ rest(doubts.len(), locale) }</ul>
            </details>
            <details hidden={result.passes() == 0}>
                <summary>{ text.passes(result.passes()) }</summary>
                { for checked.iter().take(MAX_ROWS).map(passes) }
            </details>
            <details hidden={others.is_empty()}>
                <summary>{ text.others(others.len()) }</summary>
                <ul>{ for others.iter().take(MAX_ROWS).map(|review| html! { <li>{ review.heading(locale) }</li> }) }{ rest(others.len(), locale) }</ul>
            </details>
        </section>
    }
}

/// Renders the values by status. The lists that need attention are open.
pub(super) fn values(result: &Import, sources: &[Source], locale: Locale) -> Html {
    let entry = |entry: &Entry| html! { <li><span>{ prose(&entry.text) }</span>{ position(sources, entry.input, entry.line, locale) }</li> };
    let list = |entries: &[Entry]| {
        let status = entries[0].status;
        html! {
            <details key={status.code()} open={status <= Status::Ignored} data-status={status.code()}>
                <summary>{ status.heading(locale) }<span class="muted">{ entries.len() }</span></summary>
                <ul>{ for entries.iter().take(MAX_ROWS).map(entry) }{ rest(entries.len(), locale) }</ul>
            </details>
        }
    };
    html! {
        <div class="import-report">
            { for result.entries.chunk_by(|a, b| a.status == b.status).map(list) }
            <details key="scenario" hidden={result.scenario.is_none()}>
                <summary>{ ImportText(locale).scenario() }</summary>
                <pre>{ result.scenario.clone() }</pre>
            </details>
        </div>
    }
}
