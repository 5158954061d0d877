//! The public Rust API of all library crates, natively and on wasm32, equals its committed listing
//! and includes the released API. `cargo xtask api` rewrites the listing.
//!
//! The listing is derived from the source, because rustdoc's JSON output needs nightly Rust and a
//! build for each target. It therefore omits auto traits, which `tests/compat/api` checks.
#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

mod describe;
mod listing;
mod macros;
mod paths;
mod print;
mod resolve;
mod rules;
mod source;

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use listing::Listing;
use resolve::Resolver;
use serde_json::Value;
use source::{Read, NATIVE, WASM};

const CURRENT: &str = "tests/data/compat/public-api.txt";
/// Only `cargo xtask compat --freeze` changes it.
const RELEASED: &str = "tests/data/compat/public-api-released.txt";

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap()
}

/// Returns the name and root file of each library in the workspace.
fn libraries() -> Vec<(String, PathBuf)> {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["metadata", "--no-deps", "--format-version", "1"]).current_dir(root());
    let metadata: Value = serde_json::from_slice(&cargo.output().unwrap().stdout).unwrap();
    let packages = metadata["packages"].as_array().unwrap().iter();
    let targets = packages.flat_map(|package| package["targets"].as_array().unwrap());
    let libraries = targets.filter(|target| target["kind"][0].as_str().unwrap().ends_with("lib"));
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    libraries.map(|target| (text(&target["name"]), text(&target["src_path"]).into())).collect()
}

fn list(crates: &[(String, PathBuf)], read: Read<'_>, released: &Listing) -> Listing {
    let modules = source::load(crates, read);
    let mut listing = Listing::default();
    for target in [NATIVE, WASM] {
        describe::add_target(&mut listing, &Resolver::new(&modules, target), released);
    }
    listing
}

#[test]
fn the_public_api_is_listed_and_includes_the_released_api() {
    let stored = |file| Listing::parse(&fs::read_to_string(root().join(file)).unwrap());
    let released = stored(RELEASED);
    let current = list(&libraries(), &|file| fs::read_to_string(file).ok(), &released);
    if env::var_os("LOCKSTEP_BLESS").is_some() {
        fs::write(root().join(CURRENT), current.to_string()).unwrap();
    }

    let breaks = current.breaks(&released);
    assert!(
        breaks.is_empty(),
        "\n{}\n\nThese changes break programs written against a release. Keep old paths with \
         `pub use`, and extend through new functions and new types.",
        breaks.join("\n")
    );
    let listed = stored(CURRENT);
    let changes = [current.missing_from(&listed, "new"), listed.missing_from(&current, "gone")];
    assert!(
        current == listed,
        "\n{}\n\nThe public API differs from {CURRENT}. The next release freezes whatever is \
         public, so prefer `pub(crate)`. To accept the changes, run `cargo xtask api`.",
        changes.concat().join("\n")
    );
    if env::var_os("LOCKSTEP_FREEZE").is_some() {
        fs::write(root().join(RELEASED), current.to_string()).unwrap();
    }
}
