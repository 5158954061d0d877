//! Checks on formatted sentences and fixes.

use lockstep_analysis::counterfactual::Change;
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::parse;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

/// Returns an error unless `text` is a complete sentence in `locale` with no missing argument.
pub(crate) fn fault(locale: Locale, text: &str) -> Option<String> {
    let ends = match locale {
        Locale::En => text.ends_with('.'),
        Locale::Zh => text.ends_with('。'),
    };
    let chinese = text.chars().any(|c| ('\u{4e00}'..='\u{9fff}').contains(&c));
    // Quoted user text is not checked.
    let text = text.split('`').step_by(2).collect::<Vec<_>>().join("_");
    let open = text.contains(['{', '}']) || text.contains("  ") || text.contains("None");
    let right = chinese == (locale == Locale::Zh);
    (!ends || open || !right || text.chars().count() < 4).then(|| format!("{locale:?}: {text:?}"))
}

/// The scenario lines of a change. Records a failure if one does not parse or the languages differ.
pub(crate) fn lines(
    world: &World,
    change: &Change,
    session: &Session,
    faults: &mut Vec<String>,
) -> Vec<String> {
    let formatted =
        Locale::ALL.map(|locale| Speaker { world, locale }.change(change, session.journal()));
    let pieces = |formatted: &str| -> Vec<String> {
        formatted.split('`').skip(1).step_by(2).map(str::to_owned).collect()
    };
    let all = pieces(&formatted[0]);
    // `X instead of Y` has the same order in Chinese.
    if all != pieces(&formatted[1]) || all.is_empty() {
        faults.push(format!("{formatted:?}"));
    }
    for line in &all {
        let found = parse(&format!("{line}\n")).problems;
        if !found.is_empty() {
            faults.push(format!("`{line}` cannot be read: {} ({change:?})", found[0]));
        }
    }
    all
}

/// Failures in the printed lines of a change.
pub(crate) fn line_errors(world: &World, change: &Change, session: &Session) -> Vec<String> {
    let mut faults = Vec::new();
    lines(world, change, session, &mut faults);
    faults
}
