//! `docs/scenario-language.md` equals the reference generated from the grammar's tables.

use std::path::PathBuf;

/// Set this variable to regenerate the reference.
const UPDATE: &str = "LOCKSTEP_UPDATE";

#[test]
fn language_reference_is_up_to_date() {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("docs/scenario-language.md");
    let current = lockstep_scenario::reference();
    if std::env::var_os(UPDATE).is_some() {
        std::fs::write(&path, &current).unwrap();
    }
    let written = std::fs::read_to_string(&path).unwrap_or_default();
    let differs = current.lines().zip(written.lines()).position(|(a, b)| a != b);
    assert!(
        written == current,
        "docs/scenario-language.md is not current (first difference in line {}): \
         `{UPDATE}=1 cargo test --test scenarios reference` or `lockstep reference > docs/scenario-language.md`",
        differs.map_or(written.lines().count().min(current.lines().count()), |index| index) + 1
    );
}
