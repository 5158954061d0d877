//! Released scenarios whose run was corrected, as listed in `corrections.txt`.

const CORRECTIONS: &str = include_str!("../data/compat/scenarios/corrections.txt");

/// Returns the source that reproduces the released run of a corrected scenario; None for any other.
/// The statements are appended, so that all other lines keep their numbers.
pub(super) fn as_released(name: &str, text: &str) -> Option<String> {
    let row = CORRECTIONS.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix('|'))?;
    let (statements, _reason) = row.split_once('|').expect("a correction has a reason");
    let lines = text.lines().map(|line| if line.starts_with("model ") { "" } else { line });
    Some(lines.chain(statements.split(';')).flat_map(|line| [line, "\n"]).collect())
}
