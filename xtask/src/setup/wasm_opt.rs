//! A native wasm-opt. The fallback from npm is compiled to JavaScript and several times slower.

use std::fs::{self, File};
use std::io::Read;
use std::path::{Path, PathBuf};

use super::{conda, install_step, report_ready};
use crate::process::Process;
use crate::versions::WASM_OPT_NATIVE_MIN;
use crate::{Error, Result, paths};

const PACKAGE: &str = "binaryen";
const PROGRAM: &str = "wasm-opt";

/// A native wasm-opt that is recent enough.
struct NativeWasmOpt {
    path: PathBuf,
    version: u32,
}

impl NativeWasmOpt {
    /// Looks on the user's `PATH`, then in the environment that set-up creates.
    fn find() -> Result<Option<Self>> {
        let on_path = which::which_all(PROGRAM).into_iter().flatten();
        Ok(on_path.chain(conda::program(PACKAGE, PROGRAM)?).find_map(Self::at))
    }

    fn at(path: PathBuf) -> Option<Self> {
        if is_script(&path) {
            return None;
        }
        let version = usable_version(&Process::new(&path).ok()?.args(["--version"]).capture().text);
        Some(Self { path, version: version? })
    }
}

/// Returns the program and its first arguments: a native wasm-opt, or else the one from npm.
pub(crate) fn command() -> Result<Vec<PathBuf>> {
    Ok(match NativeWasmOpt::find()? {
        Some(native) => vec![native.path],
        None => vec!["node".into(), paths::npm_tools()?.join("node_modules/binaryen/bin/wasm-opt")],
    })
}

/// Installs a native wasm-opt if there is none and a conda client is available. A failure is only
/// reported, because the one from npm also works.
pub(crate) fn ensure() -> Result {
    if let Some(found) = NativeWasmOpt::find()? {
        report_ready(&format!("native {PROGRAM} {}", found.version));
        return Ok(());
    }
    let prefix = conda::prefix(PACKAGE)?;
    let Some(client) = conda::clients()?.into_iter().next().filter(|_| !prefix.exists()) else {
        return Ok(());
    };
    let installed = install_step(&format!("native {PROGRAM} with {client}"), "prebuilt", || {
        conda::install(client, PACKAGE, &format!(">={WASM_OPT_NATIVE_MIN}"))?;
        NativeWasmOpt::find()?.map(drop).ok_or(Error::from("the installed wasm-opt does not run"))
    });
    if let Err(error) = installed {
        // The directory records the attempt, so that later commands do not wait for another one.
        fs::create_dir_all(&prefix)?;
        println!("     {error}");
        println!("     Using the one from npm. To try again, delete {}.", prefix.display());
    }
    Ok(())
}

/// Whether a program is a script, such as npm's launchers.
fn is_script(path: &Path) -> bool {
    let mut start = [0; 2];
    let is_read = File::open(path).and_then(|mut file| file.read_exact(&mut start)).is_ok();
    (is_read && &start == b"#!") || path.extension().is_some_and(|e| e.eq_ignore_ascii_case("cmd"))
}

/// Parses `wasm-opt version 121 (version_121)`. Returns `None` for a version that is too old.
fn usable_version(output: &str) -> Option<u32> {
    let version = output.strip_prefix("wasm-opt version ")?.split_whitespace().next()?;
    version.parse().ok().filter(|version| *version >= WASM_OPT_NATIVE_MIN)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_recent_version_is_usable() {
        assert_eq!(usable_version("wasm-opt version 121"), Some(121));
        assert_eq!(usable_version("wasm-opt version 132 (version_132)"), Some(132));
        for output in ["wasm-opt version 108", "wasm-opt version 1.38.9", "wasm-opt", ""] {
            assert_eq!(usable_version(output), None, "{output}");
        }
    }

    #[test]
    fn launchers_are_not_native() {
        assert!(is_script(&paths::root().join(".ci/run")));
        assert!(is_script(Path::new("node_modules/.bin/wasm-opt.CMD")));
        assert!(!is_script(&std::env::current_exe().unwrap()));
    }
}
