//! Spring Boot's `@ConditionalOnProperty`.

use super::Scope;
use super::code::ClassRef;
use crate::text::Text;

/// Returns whether the configuration lets Spring create a class; `None` if it does not tell.
pub(super) fn is_enabled<'a>(class: ClassRef<'a>, scope: &mut Scope<'_, 'a, '_>) -> Option<bool> {
    let head = class.file.span(class.item.head.clone());
    let Some(annotation) = head.annotation("ConditionalOnProperty") else { return Some(true) };
    let mut attribute =
        |names: &[&str]| match annotation.attributes().find(|(name, _)| names.contains(name)) {
            Some((_, value)) => scope.setting(value).get().map(str::to_owned),
            None => Some(String::new()),
        };

    let prefix = attribute(&["prefix"])?;
    let name = attribute(&["name", "value"])?;
    let wanted = attribute(&["havingValue"])?;
    let matches_if_missing = attribute(&["matchIfMissing"])? == "true";

    let key = format!("{}.{name}", prefix.trim_end_matches('.'));
    let key = key.trim_start_matches('.');
    let module = class.file.module;
    if matches_if_missing && !scope.spring.has(module, key) {
        return Some(true);
    }

    let placeholder = Text::known(&format!("${{{key}}}"));
    let value = scope.spring.resolve(module, placeholder, annotation.position(), scope.reader);
    if wanted.is_empty() {
        Some(!value.get()?.eq_ignore_ascii_case("false"))
    } else {
        Some(value.get()?.eq_ignore_ascii_case(&wanted))
    }
}
