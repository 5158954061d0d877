//! Selection of the compiler for wasm32: the pinned toolchain, or Debian's as a fallback.

use std::fs;
use std::path::Path;

use crate::Result;
use crate::process::Process;

/// Compilation target of the page.
pub(crate) const TARGET: &str = "wasm32-unknown-unknown";

/// Name under which Debian's compiler is linked into rustup.
pub(crate) const DEBIAN: &str = "debian";

/// Directory in which Debian's compiler looks for the wasm32 libraries.
pub(crate) const DEBIAN_LIBRARIES: &str = "/usr/lib/rustlib/wasm32-unknown-unknown/lib";

/// Stamp file recording which compiler version built the standard library.
pub(crate) const VERSION_STAMP: &str = "built-for.txt";

/// The compiler that builds the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum WasmToolchain {
    /// The toolchain used for native builds has the target.
    Native,
    /// Only Debian's compiler has the target.
    Debian,
}

impl WasmToolchain {
    /// Finds an installed compiler that has the target.
    pub(crate) fn detect() -> Result<Option<Self>> {
        if native_has_target()? {
            return Ok(Some(Self::Native));
        }
        Ok(debian_is_ready()?.then_some(Self::Debian))
    }

    /// Makes a process use this compiler.
    #[must_use]
    pub(crate) fn configure(self, process: Process) -> Process {
        match self.toolchain() {
            None => process,
            Some(name) => process.env("RUSTUP_TOOLCHAIN", name).env_remove("RUSTC"),
        }
    }

    /// The value for `RUSTUP_TOOLCHAIN`, if one is needed.
    pub(crate) fn toolchain(self) -> Option<&'static str> {
        match self {
            Self::Native => None,
            Self::Debian => Some(DEBIAN),
        }
    }
}

/// The full version of Debian's compiler; empty if there is none.
pub(crate) fn debian_version() -> Result<String> {
    Ok(Process::new("/usr/bin/rustc")?.args(["-vV"]).capture().text)
}

fn native_has_target() -> Result<bool> {
    let output =
        Process::new("rustc")?.args(["--print", "target-libdir", "--target", TARGET]).capture();
    Ok(output.success && has_std(Path::new(&output.text)))
}

fn debian_is_ready() -> Result<bool> {
    let dir = Path::new(DEBIAN_LIBRARIES);
    let built_for = fs::read_to_string(dir.join(VERSION_STAMP)).unwrap_or_default();
    if built_for.is_empty() || !has_std(dir) || built_for != debian_version()? {
        return Ok(false);
    }
    let linked = Process::new("rustup")?.args(["toolchain", "list"]).capture().text;
    Ok(linked.lines().any(|line| line.split_whitespace().next() == Some(DEBIAN)))
}

fn has_std(dir: &Path) -> bool {
    let Ok(entries) = fs::read_dir(dir) else {
        return false;
    };
    entries.flatten().any(|entry| entry.file_name().to_string_lossy().starts_with("libstd-"))
}
