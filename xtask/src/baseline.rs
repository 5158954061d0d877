//! Rewriting the listings that the compatibility tests compare.

use crate::process::Process;
use crate::{Error, Result};

/// Cargo's arguments for the test of the public API listing.
pub const API_TEST: [&str; 5] = ["test", "--package", "xtask", "--test", "public_api"];

/// Rewrites the listing of the current public API.
pub fn record_api() -> Result {
    cargo_with("LOCKSTEP_BLESS", &API_TEST)
}

/// Records the current public API and lessons as released.
pub fn freeze() -> Result {
    cargo_with("LOCKSTEP_FREEZE", &API_TEST)?;
    cargo_with("LOCKSTEP_FREEZE", &["test", "--package", "lockstep", "--test", "compat", "lessons"])
}

fn cargo_with(variable: &str, args: &[&str]) -> Result {
    let process = Process::new("cargo")?.args(args).env(variable, "1");
    match process.run_streaming()?.success {
        true => Ok(()),
        false => Err(Error::from("a compatibility test failed; see its message above")),
    }
}
