//! One labelled control of the Setup form, with its note or error.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::web::screens::workbench::panel::prose;
use crate::web::widgets::icon::{Icon, icon, sized};

#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct Props {
    pub id: AttrValue,
    pub label: AttrValue,
    /// The setting's name in RocketMQ.
    #[prop_or_default]
    pub name: &'static str,
    pub value: AttrValue,
    /// Values with their texts. Without any, the value is typed.
    #[prop_or_default]
    pub choices: Vec<(String, String)>,
    #[prop_or_default]
    pub is_numeric: bool,
    #[prop_or_default]
    pub placeholder: &'static str,
    #[prop_or_default]
    pub is_edited: bool,
    #[prop_or_default]
    pub note: Option<String>,
    #[prop_or_default]
    pub error: Option<String>,
    pub onchange: Callback<String>,
}

#[component]
pub(crate) fn Field(props: &Props) -> Html {
    let Props {
        id,
        label,
        name,
        value,
        choices,
        is_numeric,
        placeholder,
        is_edited,
        note,
        error,
        onchange,
    } = props;
    let select = use_node_ref();
    let chosen = choices.iter().position(|(choice, _)| *choice == **value);
    {
        // The browser changes the selection itself, so sync it with the value.
        let select = select.clone();
        use_effect_with((chosen, choices.len()), move |(chosen, _)| {
            if let Some(select) = select.cast::<web_sys::HtmlSelectElement>() {
                select.set_selected_index(chosen.map_or(-1, |index| index as i32));
            }
        });
    }
    let (invalid, note_id) = (error.is_some().to_string(), format!("{id}-note"));
    let control = if choices.is_empty() {
        let oninput = onchange
            .reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
        html! {
            <input id={id.clone()} value={value.clone()} {oninput} placeholder={*placeholder} inputmode={is_numeric.then_some("numeric")}
                autocomplete="off" spellcheck="false" autocapitalize="off" aria-invalid={invalid} aria-describedby={note_id.clone()} />
        }
    } else {
        let onchange = onchange.reform(|event: Event| {
            event.target_unchecked_into::<web_sys::HtmlSelectElement>().value()
        });
        html! {<>
            <select ref={select} id={id.clone()} {onchange} aria-invalid={invalid} aria-describedby={note_id.clone()}>
                { for choices.iter().map(|(choice, text)| html! { <option key={choice.clone()} value={choice.clone()}>{ text.clone() }</option> }) }
            </select>
            { icon(Icon::Chevron) }
        </>}
    };
    html! {
        <div class={classes!("setup-field", is_edited.then_some("is-edited"))}>
            <div class="setup-label"><label for={id.clone()}>{ label.clone() }</label>if !name.is_empty() { <code>{ *name }</code> }</div>
            <div class="setup-control">{ control }</div>
            <div id={note_id} class="setup-note">
                <p role="status" class="setup-error">if let Some(error) = error { { sized(Icon::Warn, 14) }{ " " }{ prose(error) } }</p>
                if let (Some(note), None) = (note, error) { <p>{ note.clone() }</p> }
            </div>
        </div>
    }
}
