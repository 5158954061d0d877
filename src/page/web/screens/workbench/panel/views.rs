//! The toolbar, cards and tables of the Charts tab.

use yew::prelude::*;

use super::charts::Range;
use crate::i18n::Locale;
use crate::web::screens::workbench::panel::views_text::{ChartsText, ViewsText};
use crate::web::widgets::select::{Choice, Select};

/// Minimum width for two columns of cards, in pixels.
const TWO_COLUMNS_PX: u32 = 680;

/// Whether two columns of cards fit.
pub(crate) fn fits_two_columns(width: u32) -> bool {
    width >= TWO_COLUMNS_PX
}

/// Renders the toolbar above the views.
pub(crate) fn bar(
    locale: Locale,
    wide: &UseStateHandle<bool>,
    range: &UseStateHandle<Range>,
) -> Html {
    let texts = ViewsText(locale);
    let toggle = {
        let wide = wide.clone();
        Callback::from(move |_: MouseEvent| wide.set(!*wide))
    };
    html! {<>
        { range_choice(locale, range) }
        <button key="wide" class="button small wide-button" aria-pressed={wide.to_string()} onclick={toggle}>
            { if **wide { texts.narrow() } else { texts.wide() } }
        </button>
    </>}
}

/// Renders the time range selector of the charts.
fn range_choice(locale: Locale, range: &UseStateHandle<Range>) -> Html {
    let texts = ChartsText(locale);
    let choice = |one: &Range| Choice { text: one.text(texts).into(), chosen: *one == **range };
    let onchoose = {
        let range = range.clone();
        Callback::from(move |place: usize| range.set(Range::ALL[place.min(Range::ALL.len() - 1)]))
    };
    let choices = Range::ALL.iter().map(choice).collect::<Vec<_>>();
    html! {
        <span key="range" class="views-range">
            <Select class="framed" label={texts.range()} {choices} {onchoose} />
        </span>
    }
}

/// Renders a card with a heading, a note below it and `side` to the right of the heading.
pub(crate) fn card(key: &'static str, title: &str, note: &str, side: Html, body: Html) -> Html {
    html! {
        <section {key} class={classes!("view-card", key)} aria-label={title.to_owned()}>
            <header><h3>{ title.to_owned() }</h3>{ side }</header>
            <p class="small muted" hidden={note.is_empty()}>{ note.to_owned() }</p>
            { body }
        </section>
    }
}

/// A table cell.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum TableCell {
    /// Plain text.
    Text(String),
    /// A button with its label and click handler.
    Press(String, Callback<MouseEvent>),
}

impl From<String> for TableCell {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}

/// Renders a table in its own scroll container.
pub(crate) fn table(name: &str, head: Vec<String>, rows: Vec<Vec<TableCell>>) -> Html {
    let cell = |(place, cell): (usize, TableCell)| {
        let content = match cell {
            TableCell::Text(text) => Html::from(text),
            TableCell::Press(text, onclick) => {
                html! { <button class="link" {onclick}>{ text }</button> }
            }
        };
        match place {
            0 => html! { <th key={place} scope="row">{ content }</th> },
            _ => html! { <td key={place}>{ content }</td> },
        }
    };
    html! {
        <div class="table-box" role="group" tabindex="0" aria-label={name.to_owned()}>
            <table>
                <thead><tr>{ for head.into_iter().enumerate().map(|(place, name)| html! { <th key={place} scope="col">{ name }</th> }) }</tr></thead>
                <tbody>
                    { for rows.into_iter().enumerate().map(|(place, row)| html! {
                        <tr key={place}>{ for row.into_iter().enumerate().map(cell) }</tr>
                    }) }
                </tbody>
            </table>
        </div>
    }
}
