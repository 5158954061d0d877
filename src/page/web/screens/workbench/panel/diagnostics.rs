//! Diagnostic card of the editor: position, message, suggestion and quick-fix button.

use lockstep_scenario::{Diagnostic, InputError};
use yew::prelude::*;

use crate::i18n::panel::EditorText;
use crate::i18n::{Locale, diagnostics, input};
use crate::web::widgets::icon::{Icon, sized};

/// Callbacks for the card's buttons. The argument is the index of the diagnostic.
pub(crate) struct DiagnosticCallbacks {
    /// Moves the caret to the diagnostic's position.
    pub place: Callback<usize>,
    /// Applies the suggested fix.
    pub fix: Callback<usize>,
    /// Moves to the next diagnostic.
    pub next: Callback<()>,
}

/// Renders the diagnostic at `index`; `line` is its source line. `foreign` replaces its message.
pub(crate) fn problem_card(
    problems: &[Diagnostic],
    index: usize,
    line: &str,
    foreign: Option<InputError>,
    locale: Locale,
    callbacks: &DiagnosticCallbacks,
) -> Html {
    let DiagnosticCallbacks { place: onplace, fix: onfix, next: onnext } = callbacks;
    let (onplace, onfix, onnext) = (onplace.clone(), onfix.clone(), onnext.clone());
    let texts = EditorText(locale);
    let Some(problem) = problems.get(index) else { return Html::default() };
    let span = problem.span;
    let fix = problem.fix.clone().filter(|_| foreign.is_none()).map(|fix| {
        let text = fix.replacement.trim().to_owned();
        let text = if fix.span.width == 0 { texts.add_fix(&text) } else { texts.use_fix(&text) };
        let onclick = Callback::from(move |_: MouseEvent| onfix.emit(index));
        html! { <button class="button primary small" data-testid="fix" {onclick}>{ text }</button> }
    });
    let go = Callback::from(move |_: MouseEvent| onplace.emit(index));
    let next = Callback::from(move |_: MouseEvent| onnext.emit(()));
    let caret = format!(
        "{}{}",
        " ".repeat(span.column.saturating_sub(1) as usize),
        "^".repeat(span.width.max(1) as usize),
    );
    let message = match foreign {
        Some(error) => input::error(locale, error),
        None => diagnostics::sentence(locale, problem),
    };
    html! {
        <section class="problem" role="alert" data-testid="problem">
            <p key="place" class="problem-place">
                { sized(Icon::Warn, 14) }
                <button class="link" onclick={go} data-testid="problem-place">{ texts.place(span.line, span.column) }</button>
                <span class="small muted" hidden={problems.len() < 2}>{ texts.of(index + 1, problems.len()) }</span>
            </p>
            <pre key="excerpt" class="problem-excerpt" aria-hidden="true">{ format!("{line}\n{caret}") }</pre>
            <p key="text" class="problem-text">{ with_code(&message) }</p>
            <div key="foot" class="problem-foot">
                { fix }
                <button class="button quiet small" hidden={problems.len() < 2} onclick={next}>
                    <kbd class="keycap">{ "F8" }</kbd>{ texts.next_problem() }
                </button>
            </div>
        </section>
    }
}

/// Renders text between backticks as code.
fn with_code(text: &str) -> Html {
    html! {<>
        { for text.split('`').enumerate().map(|(index, piece)| {
            if index % 2 == 1 {
                html! { <code key={index}>{ piece.to_owned() }</code> }
            } else {
                html! { <span key={index}>{ piece.to_owned() }</span> }
            }
        }) }
    </>}
}
