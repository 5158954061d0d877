//! Translates the comments in the code that the page shows.

use crate::i18n::Locale;

/// One `English => Chinese` pair for each line. `{}` stands for a text that is kept.
const TRANSLATIONS: &str = include_str!("comments.txt");
const PLACEHOLDER: &str = "{}";
const MARKERS: [&str; 2] = ["// ", "# "];

/// Returns `code` with its comments in `locale`. One that is unknown, such as a user's, stays as it is.
pub(crate) fn translate(code: &str, locale: Locale) -> String {
    if locale == Locale::En {
        return code.to_owned();
    }

    let lines = code.split('\n').map(|line| {
        let translated = comment_of(line).and_then(|comment| {
            Some(format!("{}{}", line.strip_suffix(comment)?, in_chinese(comment)?))
        });
        translated.unwrap_or_else(|| line.to_owned())
    });
    Vec::from_iter(lines).join("\n")
}

fn comment_of(line: &str) -> Option<&str> {
    MARKERS.into_iter().find_map(|marker| {
        let (code, comment) = line.split_once(marker)?;
        let is_in_string = code.matches('"').count() % 2 == 1;
        (!is_in_string).then_some(comment)
    })
}

fn in_chinese(comment: &str) -> Option<String> {
    TRANSLATIONS.lines().find_map(|pair| {
        let (english, chinese) = pair.split_once(" => ")?;
        let values = placeholders(english, comment)?;
        let parts = chinese.split(PLACEHOLDER).zip(values.into_iter().chain([""]));
        Some(parts.flat_map(|(part, value)| [part, value]).collect())
    })
}

/// Returns what stands for each placeholder, if `comment` matches `pattern`.
fn placeholders<'a>(pattern: &str, comment: &'a str) -> Option<Vec<&'a str>> {
    let mut parts = pattern.split(PLACEHOLDER);
    let mut rest = comment.strip_prefix(parts.next()?)?;

    let mut values = Vec::new();
    for part in parts {
        let (value, after) = if part.is_empty() { (rest, "") } else { rest.split_once(part)? };
        values.push(value);
        rest = after;
    }
    rest.is_empty().then_some(values)
}

/// Returns the comments that are still English sentences after translation. Commands and entries of
/// configuration files may be commented out.
#[cfg(all(test, not(target_arch = "wasm32")))]
pub(crate) fn untranslated(code: &str) -> Vec<String> {
    let is_code = |comment: &str| {
        ["mqadmin ", "import ", "Maven: "].iter().any(|start| comment.starts_with(start))
            || comment.contains(['=', '"']) && !comment.ends_with('.')
            || !comment.contains(' ')
    };

    let translated = translate(code, Locale::Zh);
    let comments = translated.lines().filter_map(comment_of);
    comments.filter(|one| one.is_ascii() && !is_code(one)).map(str::to_owned).collect()
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    const LESSONS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lesson_texts.rs"));

    #[test]
    fn only_a_known_comment_changes() {
        let code =
            "  // 3 threads run this, independently.\nf(\"// minutes\n// Mine.\ng(); // minutes\n";
        let chinese = "  // 由 3 个线程各自执行。\nf(\"// minutes\n// Mine.\ng(); // 单位是分钟\n";
        assert_eq!(translate(code, Locale::Zh), chinese);
        assert_eq!(translate(code, Locale::En), code);
    }

    #[test]
    fn every_comment_of_a_lesson_has_a_translation() {
        for (id, source) in LESSONS {
            let code = source.lines().filter(|line| line.starts_with("code "));
            assert_eq!(untranslated(&Vec::from_iter(code).join("\n")), [""; 0], "{id}");
        }
    }
}
