//! Parser of `show` lines.

use lockstep_sim::base::ids::Ms;

use super::cursor::Cursor;
use super::display::subject;
use super::keywords::{value_of, words};
use super::lex::lex;
use super::prose::first_word;
use super::span::{SourceLine, Spanned};
use super::value::{label, queue_id, time_range};
use crate::diagnostic::{Diagnostic, Expected};
use crate::focus::{Focus, StepView};
use crate::presentation::{Part, Subject};

/// The keyword.
pub(crate) const SHOW: &str = "show";
/// The word that opens a node.
pub(crate) const INSIDE: &str = "inside";

/// The word that starts a time chart, which takes the rest of the line.
pub(crate) const SINCE: &str = "since";
/// The kinds of row in a time chart.
pub(crate) const CHART_ROWS: [&str; 5] = ["message", "queue", "lock", "consumer", "producer"];
const MAX_CHART_ROWS: usize = 4;

/// The word that hides a part.
pub(crate) const NO: &str = "no";

/// The words that are followed by a name.
pub(crate) const SUBJECTS: [&str; 6] = ["message", "queue", "consumer", "group", "topic", INSIDE];
/// The subjects that Why and Inspect can describe.
const SELECTABLE: [&str; 3] = ["message", "queue", "consumer"];

pub(crate) static VIEWS: [StepView; 7] = [
    StepView::Why,
    StepView::Inspect,
    StepView::Log(String::new()),
    StepView::ClientLog(String::new()),
    StepView::Charts,
    StepView::Processed,
    StepView::Routing,
];

pub(crate) const PARTS: &[(&str, Part)] = &[
    ("routing-keys", Part::RoutingKeys),
    ("hash", Part::Hash),
    ("locks", Part::Locks),
    ("offsets", Part::Offsets),
    ("threads", Part::Threads),
    ("delay-levels", Part::DelayLevels),
    ("dead-letters", Part::DeadLetters),
    ("repeats", Part::Repeats),
    ("pulls", Part::Pulls),
    ("receives", Part::Receives),
    ("pauses", Part::Pauses),
    ("local-locks", Part::LocalLocks),
    ("would-repeat", Part::WouldRepeat),
    ("tags", Part::Tags),
    ("lifecycle", Part::Lifecycle),
    ("requests", Part::Requests),
    ("members", Part::Members),
    ("changes", Part::Changes),
    ("timers", Part::Timers),
    ("queries", Part::Queries),
    ("folded-chart", Part::FoldedChart),
    ("cache", Part::Cache),
];

/// The period of a time chart, and its rows.
pub(crate) type Chart = ((Ms, Ms), Vec<Spanned<Subject>>);

/// The content of a `show` line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Show {
    pub(crate) focus: Focus,
    /// Each part that the line names, and whether it is shown.
    pub(crate) parts: Vec<(Part, bool)>,
    /// The node that the line opens.
    pub(crate) inside: Option<Spanned<String>>,
    /// The times and the rows of the time chart.
    pub(crate) chart: Option<Chart>,
}

/// Whether a line starts with the keyword.
pub(crate) fn is_show(line: &str) -> bool {
    first_word(line) == SHOW
}

/// Parses a line that starts with the keyword.
pub(crate) fn show(place: SourceLine<'_>) -> Result<Show, Box<Diagnostic>> {
    let lexed = lex(place.text, false);
    let mut cursor = Cursor::new(place, lexed.tokens, lexed.content_end)?;
    let mut show = Show::default();
    let mut seen = Vec::new();
    while seen.is_empty() || cursor.peek().is_some() {
        seen.push(item(&mut cursor, &mut show, &seen)?);
    }
    let needs_subject = show.focus.view.as_ref().is_some_and(|view| view.value.needs_subject());
    if needs_subject && !SELECTABLE.iter().any(|word| seen.contains(word)) {
        return Err(cursor.unexpected(SELECTABLE.map(Expected::Word).into()));
    }
    Ok(show)
}

/// Parses one subject, view or part into `show` and returns its keyword.
fn item(
    cursor: &mut Cursor<'_>,
    show: &mut Show,
    seen: &[&str],
) -> Result<&'static str, Box<Diagnostic>> {
    let focus = &mut show.focus;
    let is_new = |word: &&str| !seen.contains(word);
    let parts: Vec<&'static str> = words(PARTS).into_iter().filter(is_new).collect();
    let mut accepted: Vec<&'static str> = SUBJECTS.into_iter().filter(is_new).collect();
    accepted.extend(VIEWS.iter().map(StepView::word).filter(|_| focus.view.is_none()));
    accepted.extend(parts.iter().chain(parts.first().and(Some(&NO))));
    accepted.push(SINCE);
    let end = (!seen.is_empty()).then_some(Expected::End);
    // Neither a repeated word nor a second view is a misspelt part.
    let mut known: Vec<&str> = VIEWS.iter().map(StepView::word).collect::<Vec<_>>();
    known.extend(seen);
    let Spanned { value: mut word, span } = new_keyword(cursor, &accepted, end, &known)?;
    let is_shown = word != NO;
    if !is_shown {
        word = new_keyword(cursor, &parts, None, seen)?.value;
    }
    let name = |text: &str| Some(text.to_owned());
    match (word, value_of(PARTS, word)) {
        (_, Some(part)) => show.parts.push((part, is_shown)),
        ("message", _) => focus.message = Some(cursor.value(&["label"], label)?),
        ("queue", _) => focus.queue = Some(cursor.value(&["queue"], queue_id)?),
        ("consumer", _) => focus.consumer = Some(cursor.value(&["consumer"], name)?),
        ("group", _) => focus.group = Some(cursor.value(&["group"], name)?),
        (INSIDE, _) => show.inside = Some(cursor.value(&["consumer", "producer", "broker"], name)?),
        (SINCE, _) => {
            show.chart =
                Some((cursor.value(&["durations"], time_range)?.value, chart_rows(cursor)?))
        }
        ("topic", _) => focus.topic = Some(cursor.value(&["topic"], name)?),
        _ => focus.view = view(cursor, word).map(|value| Spanned { value, span }),
    }
    Ok(word)
}

fn chart_rows(cursor: &mut Cursor<'_>) -> Result<Vec<Spanned<Subject>>, Box<Diagnostic>> {
    let mut rows = Vec::new();
    while rows.is_empty() || cursor.peek().is_some() {
        if rows.len() == MAX_CHART_ROWS {
            return Err(cursor.unexpected(vec![Expected::End]));
        }
        rows.push(subject(cursor, &CHART_ROWS)?);
    }
    Ok(rows)
}

/// Reads one of the `accepted` words. It suggests no correction for one of the `known` words.
fn new_keyword(
    cursor: &mut Cursor<'_>,
    accepted: &[&'static str],
    end: Option<Expected>,
    known: &[&str],
) -> Result<Spanned<&'static str>, Box<Diagnostic>> {
    let is_known = cursor.peek().is_some_and(|next| known.contains(&next.raw));

    cursor.keyword(accepted, end).map_err(|mut problem| {
        problem.fix.take_if(|_| is_known);
        problem
    })
}

/// Returns the view with this keyword. A log takes the quoted filter text that follows.
fn view(cursor: &mut Cursor<'_>, word: &str) -> Option<StepView> {
    let mut view = VIEWS.iter().find(|view| view.word() == word)?.clone();
    if let StepView::Log(filter) | StepView::ClientLog(filter) = &mut view {
        *filter = cursor.quoted().unwrap_or_default();
    }
    Some(view)
}
