//! Sets the page's linker options, and lists the lesson files for tests that run without a
//! file system. It has no dependencies, because Cargo would compile them again for the host.

use std::error::Error;
use std::fmt::Write as _;
use std::path::Path;
use std::{env, fs};

const LESSONS: &str = "www/lessons";

fn main() -> Result<(), Box<dyn Error>> {
    // `cargo fuzz` sets it.
    println!("cargo::rustc-check-cfg=cfg(fuzzing)");

    // The package in `tests/` runs this script in its own folder.
    let lessons = Path::new(&env::var_os("LOCKSTEP_ROOT").unwrap_or_default()).join(LESSONS);
    println!("cargo::rerun-if-changed={}", lessons.display());

    if env::var("CARGO_PKG_NAME")? == "lockstep" && env::var("TARGET")?.starts_with("wasm32") {
        // wasm-bindgen needs this section, also in a module without names.
        println!("cargo::rustc-link-arg-bins=--keep-section=target_features");

        if env::var_os("CARGO_FEATURE_SPLIT").is_some() {
            // The splitter finds the references between functions and data in the relocations.
            println!("cargo::rustc-link-arg-bins=--emit-relocs");
        }
    }

    let mut files: Vec<_> =
        fs::read_dir(lessons)?.map(|e| e.map(|e| e.path())).collect::<Result<_, _>>()?;
    files.retain(|path| path.extension().is_some_and(|e| e == "scn"));
    files.sort();
    let mut texts = String::from("&[\n");
    for path in &files {
        let id = path.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default();
        writeln!(texts, "({id:?}, {:?}),", fs::read_to_string(path)?)?;
    }
    fs::write(Path::new(&env::var("OUT_DIR")?).join("lesson_texts.rs"), texts + "]\n")?;
    Ok(())
}
