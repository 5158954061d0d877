//! Locations of the repository, the user's cache and installed programs.

use std::env;
use std::ffi::{OsStr, OsString};
use std::fs;
use std::path::{Path, PathBuf};

use crate::{Error, Result};

/// The repository root.
pub(crate) fn root() -> &'static Path {
    let xtask = Path::new(env!("CARGO_MANIFEST_DIR"));
    xtask.parent().unwrap_or(xtask)
}

/// Output directory of the release build.
pub(crate) fn dist() -> PathBuf {
    root().join("dist")
}

/// Cargo's output directory.
pub(crate) fn target() -> PathBuf {
    root().join(env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()))
}

/// Directory of the browser tests and the npm manifest.
pub(crate) fn e2e() -> PathBuf {
    root().join("tests").join("e2e")
}

/// The user's cache directory: `$XDG_CACHE_HOME`, or the platform's default.
pub(crate) fn user_cache() -> Result<PathBuf> {
    let absolute = |name| env::var_os(name).map(PathBuf::from).filter(|path| path.is_absolute());
    if let Some(path) = absolute("XDG_CACHE_HOME") {
        return Ok(path);
    }
    if cfg!(windows) {
        absolute("LOCALAPPDATA").map_or_else(|| Ok(home()?.join(r"AppData\Local")), Ok)
    } else if cfg!(target_os = "macos") {
        Ok(home()?.join("Library/Caches"))
    } else {
        Ok(home()?.join(".cache"))
    }
}

/// Lockstep's cache directory, shared by all clones. Created on demand.
pub(crate) fn cache() -> Result<PathBuf> {
    let path = user_cache()?.join("lockstep");
    fs::create_dir_all(&path)?;
    Ok(path)
}

/// Installation directory of the npm tools. Its name contains a hash of the manifest and the
/// lock file, so only clones with identical versions share it.
pub(crate) fn npm_tools() -> Result<PathBuf> {
    let mut hash = 0xcbf2_9ce4_8422_2325_u64; // FNV-1a
    for file in ["package.json", "package-lock.json"] {
        for byte in fs::read(e2e().join(file))? {
            hash = (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
        }
    }
    Ok(cache()?.join(format!("npm-{hash:016x}")))
}

/// Installation root for Cargo tools of which the user already has another version.
pub(crate) fn private_cargo_root() -> Result<PathBuf> {
    Ok(cache()?.join("cargo"))
}

/// `$CARGO_HOME`, or its default.
pub(crate) fn cargo_home() -> Result<PathBuf> {
    match env::var_os("CARGO_HOME") {
        Some(path) => Ok(path.into()),
        None => Ok(home()?.join(".cargo")),
    }
}

/// The `PATH` for child processes: the tools installed by set-up, then the user's `PATH`.
pub(crate) fn search_path() -> Result<OsString> {
    let mut dirs =
        vec![private_cargo_root()?.join("bin"), npm_tools()?.join("node_modules").join(".bin")];
    // The rustup proxies must precede a system cargo and rustc, which ignore toolchain selection.
    dirs.push(cargo_home()?.join("bin"));
    dirs.extend(env::split_paths(&env::var_os("PATH").unwrap_or_default()));
    env::join_paths(dirs).map_err(|error| Error(format!("cannot extend PATH: {error}")))
}

/// Finds a program on the [`search_path`]. On Windows, tries the extensions in `PATHEXT`.
pub(crate) fn which(program: impl AsRef<OsStr>) -> Result<Option<PathBuf>> {
    Ok(which::which_in(program, Some(search_path()?), root()).ok())
}

fn home() -> Result<PathBuf> {
    env::home_dir().ok_or_else(|| {
        Error::from("cannot determine the home directory: set HOME (USERPROFILE on Windows)")
    })
}
