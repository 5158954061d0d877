//! Panic hook that replaces the page with an error screen, so that it does not freeze silently.

use std::panic::PanicHookInfo;

use crate::i18n::Locale;

crate::i18n::catalogue! {
    /// Texts of the error screen.
    PanicText;
    plain {
        failed = "Lockstep has crashed", "Lockstep 已崩溃";
        failed_hint = "An internal error occurred; details are below. Your scenario is still available from the URL or its file.", "发生内部错误，详情如下。你仍可通过 URL 或场景文件重新打开该场景。";
        reload = "Reload the page", "重新加载页面";
    }
    with {}
}

/// Installs the panic hook, which also logs to the console.
pub(crate) fn watch() {
    yew::set_custom_panic_hook(Box::new(show));
}

fn show(info: &PanicHookInfo<'_>) {
    let Some(document) = web_sys::window().and_then(|window| window.document()) else { return };
    let message = info.to_string();
    web_sys::console::error_1(&message.as_str().into());
    let tag = document.document_element().and_then(|root| root.get_attribute("lang"));
    let text = PanicText(Locale::of_tag(&tag.unwrap_or_default()));
    let Some(app) = document.get_element_by_id("app") else { return };
    app.set_inner_html(
        "<div class=\"panic\" role=\"alert\"><h1></h1><p></p><pre></pre>\
         <a class=\"button primary\" href=\"\"></a></div>",
    );
    let parts = [
        ("h1", text.failed()),
        ("p", text.failed_hint()),
        ("pre", message.as_str()),
        ("a", text.reload()),
    ];
    for (name, content) in parts {
        if let Ok(Some(part)) = app.query_selector(name) {
            part.set_text_content(Some(content));
        }
    }
}
