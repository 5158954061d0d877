//! The `practice`, `code` and `keywords` lines of a lesson.

use super::ast::{LessonLine, Scenario};
use super::lex::is_blank;
use super::prose::first_word;
use crate::program::Text;

/// Keyword of a line that is taken literally.
pub(crate) const CODE: &str = "code";
/// Keyword of the advice, which a `zh` line may translate.
pub(crate) const PRACTICE: &str = "practice";
/// Keyword of the search terms.
pub(crate) const KEYWORDS: &str = "keywords";
/// The keywords.
pub(crate) const ANNOTATIONS: [&str; 3] = [PRACTICE, CODE, KEYWORDS];

/// How to apply a lesson at work, and the words that find it.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Annotations {
    /// The advice of the `practice` lines.
    pub practice: Vec<Text>,
    /// The `code` lines: a setting, a command or Java.
    pub code: String,
    /// Search terms.
    pub keywords: Vec<String>,
}

/// Returns the content of the `practice`, `code` and `keywords` lines.
pub(crate) fn annotations(scenario: &Scenario) -> Annotations {
    let mut found = Annotations::default();
    let (mut code, margin) = (Vec::new(), code_margin(scenario));
    for line in &scenario.lines {
        match line.lesson() {
            Some(LessonLine::Code) => code.push(code_line(&line.text, margin)),
            Some(LessonLine::Practice(en)) => {
                found.practice.push(Text { en: en.clone(), zh: None })
            }
            Some(LessonLine::PracticeChinese(zh)) => {
                if let Some(practice) = found.practice.last_mut() {
                    practice.zh = Some(zh.clone());
                }
            }
            Some(LessonLine::Keywords(text)) => {
                let terms = text.split([',', '，', '、']).map(str::trim);
                found.keywords.extend(terms.filter(|term| !term.is_empty()).map(str::to_owned));
            }
            Some(LessonLine::Show(_) | LessonLine::Display(..) | LessonLine::DisplayChinese(_))
            | None => {}
        }
    }
    found.code = code.join("\n");
    found
}

/// Returns the line after its keyword.
pub(crate) fn after_keyword(line: &str) -> &str {
    &line.trim_start_matches(is_blank)[first_word(line).len()..]
}

fn indent(line: &str) -> usize {
    after_keyword(line).chars().take_while(|c| is_blank(*c)).count()
}

/// Returns the number of spaces after `code` that are not indentation of the code.
pub(crate) fn code_margin(scenario: &Scenario) -> usize {
    let lines = scenario.lines.iter().filter(|line| line.lesson() == Some(&LessonLine::Code));
    let code = lines.map(|line| &line.text);
    let filled = code.filter(|text| !after_keyword(text).trim_matches(is_blank).is_empty());
    filled.map(|text| indent(text)).min().unwrap_or(0)
}

/// Returns the code of a `code` line, with its own indentation.
pub(crate) fn code_line(line: &str, margin: usize) -> String {
    match after_keyword(line).trim_matches(is_blank) {
        "" => String::new(),
        code => " ".repeat(indent(line).saturating_sub(margin)) + code,
    }
}
