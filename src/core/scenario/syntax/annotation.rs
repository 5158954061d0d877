//! The `practice`, `code` and `keywords` lines of a lesson. They do not affect the program, so the
//! syntax tree holds them as [`LineKind::Comment`].

use super::ast::{LineKind, Scenario};
use super::display::Keyword;
use super::lex::is_blank;
use super::prose::{content, first_word, join};
use crate::program::Text;

/// Keyword of a line that is taken literally.
pub(crate) const CODE: &str = "code";
/// Keyword of the advice, which a `zh` line may translate.
pub(crate) const PRACTICE: &str = "practice";
/// The keywords.
pub(crate) const ANNOTATIONS: [&str; 3] = [PRACTICE, CODE, "keywords"];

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
pub fn annotations(scenario: &Scenario) -> Annotations {
    let mut found = Annotations::default();
    let (mut code, margin) = (Vec::new(), code_margin(scenario));
    let mut below_practice = false;
    for (index, line) in scenario.lines.iter().enumerate() {
        if line.kind != LineKind::Comment {
            continue;
        }
        let rest = scenario.lines[index + 1..].iter();
        let rest = rest.take_while(|line| line.kind == LineKind::Continuation);
        let text = || {
            let first = content(after_keyword(&line.text)).to_owned();
            rest.fold(first, |text, line| join(text, content(&line.text)))
        };
        match first_word(&line.text) {
            CODE => code.push(code_line(&line.text, margin)),
            PRACTICE => {
                found.practice.push(Text { en: text(), zh: None });
                below_practice = true;
            }
            head if Keyword::of(head).is_some() => below_practice = false,
            "zh" if below_practice => {
                if let Some(practice) = found.practice.last_mut() {
                    practice.zh = Some(text());
                }
            }
            "keywords" => {
                let text = text();
                let terms = text.split([',', '，', '、']).map(str::trim);
                found.keywords.extend(terms.filter(|term| !term.is_empty()).map(str::to_owned));
            }
            _ => {}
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
    let lines = scenario.lines.iter().filter(|line| line.kind == LineKind::Comment);
    let code = lines.map(|line| &line.text).filter(|text| first_word(text) == CODE);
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
