//! Texts that only the import dialog uses.

use crate::i18n::Locale;

pub(super) fn unreadable(locale: Locale) -> &'static str {
    locale.pick(
        "The browser could not read this. Choose the folder with “Add a folder”.",
        "浏览器无法读取。请通过“添加文件夹”选择该文件夹。",
    )
}

pub(super) fn topic_name(locale: Locale, placeholder: &str) -> String {
    locale.pick(
        format!("What is the name of {placeholder}?"),
        format!("{placeholder} 的实际名称是什么？"),
    )
}
