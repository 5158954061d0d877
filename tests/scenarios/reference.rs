//! `docs/scenario-language.md` equals the reference generated from the grammar's tables.

use std::path::PathBuf;

use lockstep_analysis::explain::{Amount, Constant};
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;

/// Set this variable to regenerate the reference.
const UPDATE: &str = "LOCKSTEP_UPDATE";

#[test]
fn language_reference_is_up_to_date() {
    let path = PathBuf::from(env!("LOCKSTEP_ROOT")).join("docs/scenario-language.md");
    let current = lockstep_scenario::reference();
    if std::env::var_os(UPDATE).is_some() {
        std::fs::write(&path, &current).unwrap();
    }
    let written = std::fs::read_to_string(&path).unwrap_or_default();
    let differs = current.lines().zip(written.lines()).position(|(a, b)| a != b);
    assert!(
        written == current,
        "docs/scenario-language.md is not current (first difference in line {}): \
         `{UPDATE}=1 cargo test -p lockstep-tests scenarios::reference` or `lockstep reference > docs/scenario-language.md`",
        differs.unwrap_or(written.lines().count().min(current.lines().count())) + 1
    );
}

#[test]
fn a_constant_with_a_name_of_our_own_is_marked_here_and_in_explanations() {
    let reference = lockstep_scenario::reference();
    let session = lockstep_scenario::play(&lockstep_scenario::load("topic orders").unwrap());
    for (name, is_own) in [("resetOffsetPause", true), ("pullBatchSize", false)] {
        let row = reference.lines().find(|row| row.starts_with(&format!("| `{name}` |"))).unwrap();
        assert_eq!(row.contains("Lockstep"), is_own, "{row}");
        for locale in Locale::ALL {
            let speaker = Speaker { world: session.world(), locale };
            let value = speaker.constant_value(&Constant { name, amount: Amount::Ms(1) });
            assert_eq!(value.contains("Lockstep"), is_own, "{value}");
        }
    }
}
