//! Reads the "In practice" block of a formatted lesson file, so that xtask need not build the
//! scenario parser. `tests/lessons/practice.rs` checks that both read the same text.

/// Returns the `code` lines, without their keyword and common indentation.
pub(crate) fn code(lesson: &str) -> String {
    let lines: Vec<&str> = lesson.lines().filter_map(|line| line.strip_prefix("code ")).collect();
    let margin = lines.iter().map(|line| line.len() - line.trim_start_matches(' ').len()).min();
    lines.iter().map(|line| &line[margin.unwrap_or(0)..]).collect::<Vec<_>>().join("\n")
}

/// Returns the `practice` text in English and in Chinese.
pub(crate) fn advice(lesson: &str) -> [&str; 2] {
    let mut lines = lesson.lines().skip_while(|line| !line.starts_with("practice "));
    ["practice ", "zh "].map(|keyword| {
        lines.next().and_then(|line| line.strip_prefix(keyword)).unwrap_or_default().trim()
    })
}
