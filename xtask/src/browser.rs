//! Discovery of the browsers and ChromeDriver, and the WebDriver capabilities for the wasm tests.

use std::path::{Path, PathBuf};
use std::{env, fs};

use serde_json::{Value, json};

use crate::process::Process;
use crate::setup::permission;
use crate::{Error, Result, paths};

/// Headless, and without background network traffic.
const ARGS: [&str; 7] = [
    "--headless=new",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
];

/// Name of Debian's package and program for Chromium without a user interface.
pub(crate) const HEADLESS_SHELL: &str = "chromium-headless-shell";

/// The browser named by `CHROMIUM`, or an installed Chromium or Chrome.
pub(crate) fn chromium() -> Result<Option<PathBuf>> {
    if let Some(path) = program_from_env("CHROMIUM")? {
        return Ok(Some(path));
    }
    for name in ["chromium", "chromium-browser", "google-chrome-stable", "google-chrome"] {
        if let Some(path) = paths::which(name)? {
            return Ok(Some(path));
        }
    }
    // The macOS and Windows installers do not put Chrome on PATH.
    let macos = PathBuf::from("/Applications/Google Chrome.app/Contents/MacOS/Google Chrome");
    let windows = ["ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"]
        .into_iter()
        .filter_map(env::var_os)
        .map(|dir| Path::new(&dir).join(r"Google\Chrome\Application\chrome.exe"));
    Ok(windows.chain([macos]).find(|path| path.is_file()))
}

/// The browser for the Playwright specs. Chromium's headless shell renders the same pixels and starts
/// and resizes faster, so it is preferred unless `CHROMIUM` is set or `args` ask for a window.
pub(crate) fn for_specs(args: &[&str]) -> Result<Option<PathBuf>> {
    let needs_window = args.iter().any(|arg| matches!(*arg, "--headed" | "--debug" | "--ui"));
    match paths::which(HEADLESS_SHELL)? {
        Some(shell) if !needs_window && env::var_os("CHROMIUM").is_none() => Ok(Some(shell)),
        _ => chromium(),
    }
}

/// Prepares a script of `tests/e2e` that opens the page at `url` in Chromium.
pub(crate) fn script(name: &str, url: &str) -> Result<Process> {
    let node = Process::new("node")?.args([format!("tests/e2e/{name}")]);
    Ok(node.env("BASE_URL", url).env("CHROMIUM", chromium()?.unwrap_or_default()))
}

/// The browser named by `FIREFOX`, or an installed Firefox.
pub(crate) fn firefox() -> Result<Option<PathBuf>> {
    let macos = PathBuf::from("/Applications/Firefox.app/Contents/MacOS/firefox");
    let windows =
        env::var_os("ProgramFiles").map(|dir| Path::new(&dir).join(r"Mozilla Firefox\firefox.exe"));
    Ok(program_from_env("FIREFOX")?
        .or(paths::which("firefox-esr")?)
        .or(paths::which("firefox")?)
        .or(windows.into_iter().chain([macos]).find(|path| path.is_file())))
}

/// WebKitGTK's driver, if it is on `PATH` together with the X server that the smoke test uses.
pub(crate) fn webkit_driver() -> Result<Option<PathBuf>> {
    Ok(paths::which("Xvfb")?.and(paths::which("WebKitWebDriver")?))
}

/// The driver named by `CHROMEDRIVER`, or the one on `PATH`.
pub(crate) fn chromedriver() -> Result<Option<PathBuf>> {
    match program_from_env("CHROMEDRIVER")? {
        Some(path) => Ok(Some(path)),
        None => paths::which("chromedriver"),
    }
}

/// Writes the capabilities file for `wasm-bindgen-test-runner` and returns its path.
pub(crate) fn write_capabilities() -> Result<PathBuf> {
    let chromium = chromium()?.ok_or("Chromium is missing: run `cargo xtask setup`")?;
    let dir = paths::root().join("target");
    fs::create_dir_all(&dir)?;
    let file = dir.join("webdriver.json");
    fs::write(&file, format!("{:#}\n", capabilities(&chromium, permission::is_root()?)))?;
    Ok(file)
}

/// Chromium cannot use its sandbox as root. Note that `wasm-bindgen-test-runner` appends
/// `no-sandbox` for every user, whatever the capabilities say.
fn capabilities(chromium: &Path, is_root: bool) -> Value {
    let args: Vec<_> = ARGS.into_iter().chain(is_root.then_some("--no-sandbox")).collect();
    json!({ "goog:chromeOptions": { "binary": chromium.to_string_lossy(), "args": args } })
}

/// The program named by an environment variable. The path is made absolute because the tests
/// run in several working directories.
fn program_from_env(variable: &str) -> Result<Option<PathBuf>> {
    match env::var_os(variable).map(PathBuf::from) {
        Some(path) if path.is_file() => Ok(Some(std::path::absolute(path)?)),
        Some(path) => Err(Error(format!(
            "{variable} is set to {}, which is not a file: correct or unset the variable",
            path.display()
        ))),
        None => Ok(None),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn capabilities_name_the_selected_browser() {
        let path = r"C:\Program Files\chrome.exe";
        assert_eq!(capabilities(Path::new(path), false)["goog:chromeOptions"]["binary"], path);
    }

    #[test]
    fn capabilities_disable_the_sandbox_only_for_root() {
        for is_root in [false, true] {
            let text = capabilities(Path::new("chromium"), is_root).to_string();
            assert_eq!(text.contains("--no-sandbox"), is_root);
        }
    }
}
