//! Prebuilt tools from conda-forge, through a client that the user has installed.

use std::fs;
use std::path::{Path, PathBuf};

use super::DOWNLOAD_TIMEOUT;
use crate::process::Process;
use crate::{Result, paths};

/// The installed clients, fastest first.
pub(super) fn clients() -> Result<Vec<&'static str>> {
    let mut found = Vec::new();
    for client in ["micromamba", "mamba", "conda"] {
        found.extend(paths::which(client)?.map(|_| client));
    }
    Ok(found)
}

/// Directory of the environment that holds a package.
pub(super) fn prefix(package: &str) -> Result<PathBuf> {
    Ok(paths::cache()?.join(format!("conda-{package}")))
}

/// Installs a package into a new environment at its [`prefix`]. `constraint` is a version
/// constraint such as `==1.2`.
pub(super) fn install(client: &str, package: &str, constraint: &str) -> Result {
    let prefix = prefix(package)?;
    if prefix.exists() {
        fs::remove_dir_all(&prefix)?;
    }
    Process::new(client)?
        .args(["create", "--yes", "--override-channels", "--channel", "conda-forge"])
        .args([Path::new("--prefix"), &prefix])
        .args([format!("{package}{constraint}")])
        .run_logged(&format!("{package}-{client}"), Some(DOWNLOAD_TIMEOUT))
}

/// Finds an executable in the environment of a package.
pub(super) fn program(package: &str, name: &str) -> Result<Option<PathBuf>> {
    let (prefix, name) = (prefix(package)?, format!("{name}{}", std::env::consts::EXE_SUFFIX));
    let candidates = ["bin", "Library/bin"].map(|dir| prefix.join(dir).join(&name));
    Ok(candidates.into_iter().find(|file| file.is_file()))
}
