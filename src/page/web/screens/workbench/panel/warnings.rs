//! List of the warnings about the source in the editor.

use lockstep_scenario::{Fix, Warning};
use yew::prelude::*;

use crate::i18n::Locale;
use crate::i18n::input::{self, InputText};
use crate::i18n::panel::EditorText;
use crate::web::widgets::icon::{Icon, sized};
use crate::web::widgets::prose::prose;

/// Maximum number of warnings listed.
const MAX_LISTED: usize = 50;

/// Renders the warnings. `online` moves the caret to a line, and `onfix` applies a suggestion.
pub(super) fn warning_list(
    warnings: &[Warning],
    locale: Locale,
    online: &Callback<u32>,
    onfix: &Callback<Fix>,
) -> Html {
    let (texts, editor) = (InputText(locale), EditorText(locale));
    let item = |(index, warning): (usize, &Warning)| {
        let line = warning.span.line;
        let fix = warning.fix.clone().map(|fix| {
            let label = editor.use_fix(&fix.replacement);
            let onclick = onfix.reform(move |_: MouseEvent| fix.clone());
            html! { <>{ " " }<button class="link small" {onclick}>{ label }</button></> }
        });
        html! {
            <li key={index} class="verdict" data-testid="warning" data-code={warning.code()}>
                <span role="img" aria-label={texts.warning()}>{ sized(Icon::Warn, 14) }</span>
                <span class="small">{ prose(&input::warning(locale, warning)) }{ fix }</span>
                <button class="link small" onclick={online.reform(move |_: MouseEvent| line)}>{ editor.line(line) }</button>
            </li>
        }
    };
    html! {
        <section class="verdict-list warning-list" hidden={warnings.is_empty()} aria-label={texts.warnings()}>
            <header>
                <h3>{ texts.warnings() }</h3>
                <span class="chip waiting">{ warnings.len() }</span>
            </header>
            <ul>{ for warnings.iter().take(MAX_LISTED).enumerate().map(item) }</ul>
        </section>
    }
}
