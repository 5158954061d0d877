//! Sets keywords and comments apart.

use yew::prelude::*;

use crate::playground::code::Part;
use crate::playground::code::syntax;
use crate::playground::code::syntax::Syntax;

/// Renders a line of the pane, with the places at which it may wrap.
pub(super) fn line(part: Part, code: &str) -> Html {
    // A command wraps only before an option.
    if let Some(options) = code.strip_prefix("mqadmin ") {
        let option = |(index, option)| {
            html! { <>{ " " }<span class="code-option">{ if index > 0 { "-" } else { "" } }{ option }</span></> }
        };
        return html! { <>{ "mqadmin" }{ for options.split(" -").enumerate().map(option) }</> };
    }

    highlighted(part, code, |text| {
        text.split_inclusive(['(', '.']).map(|piece| html! { <>{ piece }<wbr /></> }).collect()
    })
}

#[derive(PartialEq, Properties)]
pub(super) struct FileProps {
    pub part: Part,
    pub code: AttrValue,
}

/// A component, so that playback does not highlight the file again in every frame.
#[component]
pub(super) fn HighlightedFile(FileProps { part, code }: &FileProps) -> Html {
    let pieces = highlighted(*part, code, |text| html! { { text } });
    html! { <pre tabindex="0">{ pieces }</pre> }
}

fn highlighted(part: Part, code: &str, render: fn(&str) -> Html) -> Html {
    let pieces = if part == Part::Cluster { syntax::shell(code) } else { syntax::java(code) };

    let piece = |(syntax, text)| {
        let class = match syntax {
            Syntax::Plain => None,
            Syntax::Keyword => Some("code-keyword"),
            Syntax::Comment => Some("code-comment"),
        };
        html! { <span {class}>{ render(text) }</span> }
    };
    pieces.into_iter().map(piece).collect()
}
