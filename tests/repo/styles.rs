//! Rules that keep the style sheets working in WebKit.

use std::fs;
use std::path::Path;

use crate::support::files_below;

/// Returns `file:line: declaration` for each declaration whose property and value break a rule.
fn violations(is_violation: impl Fn(&str, &str) -> bool) -> Vec<String> {
    let files = files_below(&Path::new(env!("LOCKSTEP_ROOT")).join("www"), "css");
    assert!(!files.is_empty());
    let mut found = Vec::new();
    for file in files {
        for (index, line) in fs::read_to_string(&file).unwrap().lines().enumerate() {
            let declarations = line.split(['{', ';', '}']).filter_map(|part| part.split_once(':'));
            for (property, value) in declarations {
                if is_violation(property.trim(), value.trim()) {
                    found.push(format!("{}:{}: {property}:{value}", file.display(), index + 1));
                }
            }
        }
    }
    found
}

fn has_viewport_unit(value: &str) -> bool {
    value.split(|c: char| !c.is_ascii_alphanumeric()).any(|word| {
        let unit = word.trim_start_matches(|c: char| c.is_ascii_digit());
        unit != word
            && ["vw", "vh", "vi", "vb", "vmin", "vmax"]
                .contains(&unit.trim_start_matches(['d', 's', 'l']))
    })
}

/// Browsers disagree on whether CSS `zoom` multiplies viewport units.
#[test]
fn viewport_units_are_used_only_through_the_corrected_variables() {
    let found = violations(|property, value| {
        has_viewport_unit(value) && !["--vw", "--vh", "--dvh"].contains(&property)
    });
    assert!(found.is_empty(), "write `calc(N * var(--vh))`, `--vw` or `--dvh`: {found:#?}");
}

/// Safari before 26.2 drops the declaration if it also has a style, a thickness or a colour.
#[test]
fn the_text_decoration_shorthand_sets_only_the_line() {
    let found = violations(|property, value| {
        property == "text-decoration"
            && !["none", "underline", "line-through", "var(--lit-line, none)"].contains(&value)
    });
    assert!(found.is_empty(), "use the `text-decoration-*` longhands: {found:#?}");
}
