//! Respells numbers with thousands separators and durations with other unit names.

use super::characters::folded;
use super::line::{Respelled, Word};
use crate::syntax::names::Declared;
use crate::syntax::value::time_range;

/// Each unit with its other names.
const UNITS: [(&str, &[&str]); 5] = [
    ("ms", &["msec", "millis", "millisecond", "milliseconds", "毫秒"]),
    ("s", &["sec", "secs", "second", "seconds", "秒", "秒钟"]),
    ("m", &["min", "mins", "minute", "minutes", "分", "分钟"]),
    ("h", &["hr", "hrs", "hour", "hours", "小时"]),
    ("d", &["day", "days", "天"]),
];

fn unit(name: &str) -> Option<&'static str> {
    let name = name.to_ascii_lowercase();
    let known = UNITS.iter().find(|(unit, others)| *unit == name || others.contains(&&*name));
    known.map(|(unit, _)| *unit)
}

fn is_numeric(c: char) -> bool {
    c.is_ascii_digit() || c == '.'
}

/// Returns the canonical spelling of a duration or a range of durations: `1m5s` for `1min05sec`.
fn duration(word: &str) -> Option<String> {
    let one = |mut rest: &str| {
        let mut text = String::new();
        while !rest.is_empty() {
            let (number, tail) = rest.split_at(rest.find(|c| !is_numeric(c))?);
            let (name, tail) = tail.split_at(tail.find(is_numeric).unwrap_or(tail.len()));
            let digits = number.trim_start_matches('0');
            let zero = !number.is_empty() && !digits.starts_with(|c: char| c.is_ascii_digit());
            text.extend([if zero { "0" } else { "" }, digits, unit(name)?]);
            rest = tail;
        }
        Some(text)
    };
    let text = match word.split_once("..") {
        Some((from, to)) => format!("{}..{}", one(from)?, one(to)?),
        None => one(word)?,
    };
    time_range(&text).map(|_| text)
}

/// Respells the time of a `beat` or an `ask`.
pub(super) fn respell_step_time(line: &mut Respelled) {
    let Some(word) = line.words(0).into_iter().nth(1) else { return };
    let text = folded(&word.text);
    if let Some(time) = duration(&text).or_else(|| time_range(&text).map(|_| text)) {
        line.replace(word.range, &time);
    }
}

/// Respells the numbers and durations from byte `from` on.
pub(super) fn respell(line: &mut Respelled, from: usize, declared: &Declared) {
    let words = line.words(from);
    let is_syntax = |word: &Word| !word.is_free_value && !declared.is_name(&word.text);
    let (mut edits, mut index) = (Vec::new(), 0);
    while let Some(word) = words.get(index) {
        index += 1;
        if !is_syntax(word) || !word.text.starts_with(|c: char| c.is_ascii_digit()) {
            continue;
        }
        let (mut text, mut end) = (word.text.clone(), word.range.end);
        while let Some([comma, digits]) = words.get(index..index + 2) {
            let adjacent = comma.text == "," && digits.range.start == end + 1;
            let group = digits.text.bytes().take_while(u8::is_ascii_digit).count() == 3;
            let whole = word.text.len() <= 3 && text.bytes().all(|b| b.is_ascii_digit());
            if !(adjacent && group && whole) {
                break;
            }
            text.push_str(&digits.text);
            (end, index) = (digits.range.end, index + 2);
        }
        let separate =
            words.get(index).filter(|next| is_syntax(next) && unit(&next.text).is_some());
        if let Some(name) = separate.filter(|_| text.chars().all(is_numeric)) {
            text.push_str(&name.text);
            (end, index) = (name.range.end, index + 1);
        }
        edits.push((word.range.start..end, duration(&text).unwrap_or(text)));
    }
    line.replace_all(edits);
}
