//! The committed record of the labs that passed every check.

use std::path::PathBuf;

use hmac_sha256::Hash;

use super::fix;
use super::prediction::{self, Stage};
use crate::labs::Lab;
use crate::{Result, paths};

const HEADER: &str = "\
# Written by `cargo xtask real-broker --labs`; do not edit.
# Lab, digest of its code, fix and scenarios, order before and after the fix.
";

const DIGEST_BYTES: usize = 8;

pub(super) fn path() -> PathBuf {
    paths::root().join("tests/data/real_broker/labs.txt")
}

/// Returns the record that a successful check of the repository's labs writes.
pub(super) fn for_current_labs() -> Result<String> {
    let mut record = HEADER.to_owned();
    for lab in Lab::ALL {
        let orders = Stage::ALL.map(Stage::order).join(", ");
        record += &format!("{} {} {orders}\n", lab.name(), digest(lab)?);
    }
    Ok(record)
}

/// Covers everything that decides the result, and so none of the README's or the lesson's prose.
fn digest(lab: Lab) -> Result<String> {
    let mut hash = Hash::new();

    for (path, text) in lab.files()? {
        if path != "README.md" {
            hash.update(path);
            hash.update(text);
        }
    }
    hash.update(fix::fixed_file(lab)?.text);
    for stage in Stage::ALL {
        hash.update(prediction::scenario(lab, stage)?);
    }

    Ok(hash.finalize()[..DIGEST_BYTES].iter().map(|byte| format!("{byte:02x}")).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_labs_are_the_ones_that_were_checked() {
        let recorded = std::fs::read_to_string(path()).unwrap();

        assert_eq!(recorded, for_current_labs().unwrap(), "Run `cargo xtask real-broker --labs`");
    }
}
