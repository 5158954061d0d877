//! Tools from npm. They are installed in the user's cache, once per lock file, and linked as
//! `tests/e2e/node_modules`.

use std::fs;
use std::path::Path;

use super::{install_step, report_ready};
use crate::process::Process;
use crate::{Result, paths};

/// Marker file written after a successful installation.
const COMPLETE: &str = "complete";

/// Creates a junction on Windows, where symbolic links need privileges and Rust has no stable
/// API for junctions. On other systems Node.js creates a symbolic link.
const LINK_SCRIPT: &str = "fs.symlinkSync(process.argv[1], process.argv[2], 'junction')";

/// Ensures that the tools are installed and linked into this clone.
pub(super) fn ensure() -> Result {
    let dir = paths::npm_tools()?;
    let tools = "wasm-opt, Happy DOM, Playwright, Puppeteer, Selenium, axe, ESLint and TypeScript";
    if dir.join(COMPLETE).exists() {
        report_ready(tools);
    } else {
        install_step(&format!("{tools} with npm"), "under a minute", || install(&dir))?;
    }
    link_dir(&dir.join("node_modules"), &paths::e2e().join("node_modules"))
}

fn install(dir: &Path) -> Result {
    fs::create_dir_all(dir)?;
    for file in ["package.json", "package-lock.json"] {
        fs::copy(paths::e2e().join(file), dir.join(file))?;
    }
    Process::new("npm")?
        .args(["ci", "--no-audit", "--no-fund"])
        .env("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")
        .current_dir(dir)
        .run_logged("npm", None)?;
    Ok(fs::write(dir.join(COMPLETE), "")?)
}

/// Points `link` at `target`. A real directory at `link` belongs to the user and is kept.
fn link_dir(target: &Path, link: &Path) -> Result {
    if link.is_symlink() {
        if fs::canonicalize(link).ok() == Some(fs::canonicalize(target)?) {
            return Ok(());
        }
        // Windows treats a junction as a directory. Neither call touches the link's target.
        fs::remove_file(link).or_else(|_| fs::remove_dir(link))?;
    } else if link.exists() {
        return Ok(());
    }
    let node = Process::new("node")?.args(["--eval", LINK_SCRIPT]).args([target, link]);
    node.run_logged("npm-link", None)
}
