//! Installation of the program that splits the page's module in two.

use std::env::consts::EXE_SUFFIX;
use std::path::PathBuf;

use super::{cargo_tools, install_step, report_ready};
use crate::versions::WASM_SPLIT;
use crate::{Result, paths};

const PACKAGE: &str = "wasm_split_cli_support";

/// Returns the installation directory. The program cannot print its version, so the name has it.
fn root() -> Result<PathBuf> {
    Ok(paths::cache()?.join(format!("wasm-split-{WASM_SPLIT}")))
}

/// Returns the path of the executable.
pub(crate) fn program() -> Result<PathBuf> {
    Ok(root()?.join("bin").join(format!("wasm-split-cli{EXE_SUFFIX}")))
}

/// Compiles the program unless it is installed. There are no prebuilt ones.
pub(crate) fn ensure() -> Result {
    let title = format!("wasm-split-cli {WASM_SPLIT}");
    if program()?.exists() {
        report_ready(&title);
        return Ok(());
    }
    install_step(&format!("{title} from source"), "about a minute on two cores", || {
        // Without optimization it compiles faster, and still runs in seconds.
        cargo_tools::install(PACKAGE, WASM_SPLIT, &root()?, &["--features=build-binary", "--debug"])
    })
}
