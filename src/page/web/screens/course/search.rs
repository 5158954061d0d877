//! The search field at the top of the course page.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

use crate::i18n::Locale;
use crate::i18n::picker::PickerText;
use crate::lesson::course_text::CourseText;
use crate::teaching::search::MAX_QUERY_CHARS;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, sized};
use crate::web::widgets::keys::is_enter;

fn element(selector: &str) -> Option<Element> {
    web_sys::window()?.document()?.query_selector(selector).ok()?
}

/// Scrolls to the field and selects its text.
pub(super) fn focus_search() {
    if let Some(input) = element(".course-find input") {
        input.scroll_into_view_with_bool(false);
        focus::focus(&input);
        input.unchecked_ref::<HtmlInputElement>().select();
    }
}

/// Renders the field above its `results`. Enter opens the first of them.
pub(super) fn search(
    query: &str,
    onquery: &Callback<String>,
    results: Html,
    locale: Locale,
) -> Html {
    let oninput = onquery
        .reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    let onkeydown = |event: KeyboardEvent| {
        if let Some(best) = element(".course-find a").filter(|_| is_enter(&event)) {
            event.prevent_default();
            best.unchecked_ref::<HtmlElement>().click();
        }
    };

    html! {
        <div class="course-find" role="search">
            <label class="search-field">
                { sized(Icon::Search, 20) }
                <span class="visually-hidden">{ PickerText(locale).find() }</span>
                <input type="search" placeholder={CourseText(locale).search()} maxlength={MAX_QUERY_CHARS.to_string()}
                    value={query.to_owned()} {oninput} {onkeydown} />
            </label>
            { results }
        </div>
    }
}
