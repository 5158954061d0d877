//! Installation of the development tools. Steps that can fail early run before slow ones.

mod archive;
mod cargo_tools;
mod conda;
mod npm_tools;
pub(crate) mod permission;
pub(crate) mod splitter;
mod system;
mod trunk_cache;
pub(crate) mod wasm_opt;
mod wasm_std;

use std::time::{Duration, Instant};

use crate::build::Profile;
use crate::flags::Setup;
use crate::process::{format_duration, shell_quote};
use crate::{Result, paths};
pub(crate) use cargo_tools::BINDGEN_PACKAGE;
use permission::Permission;
pub(crate) use system::node as check_node;

/// Time after which a download is abandoned in favor of the next source.
const DOWNLOAD_TIMEOUT: Duration = Duration::from_secs(300);

/// Runs `cargo xtask setup`.
pub(crate) fn command(flags: &Setup) -> Result {
    let permission =
        if flags.install_system_packages { Permission::Granted } else { Permission::detect()? };
    let started = Instant::now();
    if flags.page {
        for_page(Profile::Dev)?;
    } else {
        all(permission)?;
        for_java(permission)?;
    }
    println!("The tools are installed ({}).", format_duration(started.elapsed()));
    if !cargo_tools::trunk_is_on_user_path()? {
        println!(
            "To run trunk directly, configure your shell first: see `cargo xtask env --help`."
        );
    }
    Ok(())
}

/// Installs all tools apart from Java.
pub(crate) fn all(permission: Permission) -> Result {
    system::chromium(permission)?;
    system::chromedriver(permission)?;
    system::firefox(permission)?;
    system::webkit(permission)?;
    compiler(Profile::Release)?;
    cargo_tools::TEST_RUNNER.ensure()?;
    bundling_tools(Profile::Release)
}

/// Installs a JDK and Maven.
pub(crate) fn for_java(permission: Permission) -> Result {
    system::jdk(permission)?;
    system::maven(permission)
}

/// Installs the npm tools only.
pub(crate) fn for_javascript() -> Result {
    system::node()?;
    npm_tools::ensure()
}

/// Installs the tools that build the page.
pub(crate) fn for_page(profile: Profile) -> Result {
    compiler(profile)?;
    bundling_tools(profile)
}

/// Installs Chromium and the tools that build the page.
pub(crate) fn for_browser_tests(profile: Profile) -> Result {
    for_playwright()?;
    for_page(profile)
}

/// Installs Chromium and the npm tools.
pub(crate) fn for_playwright() -> Result {
    for_javascript()?;
    system::chromium(Permission::detect()?)
}

/// Installs what Cargo needs to compile the page. A release build fails here without Node.js.
pub(crate) fn compiler(profile: Profile) -> Result {
    if profile == Profile::Release {
        system::node()?;
    }
    wasm_std::ensure()
}

/// Installs the tools that turn the compiled module into the page.
pub(crate) fn bundling_tools(profile: Profile) -> Result {
    cargo_tools::TRUNK.ensure()?;
    cargo_tools::WASM_BINDGEN.ensure()?;
    if profile == Profile::Release {
        npm_tools::ensure()?;
        splitter::ensure()?;
        wasm_opt::ensure()?;
    }
    trunk_cache::add_wasm_bindgen()
}

/// Prints shell commands that give plain trunk and cargo the environment that xtask uses.
pub(crate) fn print_env() -> Result {
    let path = paths::search_path()?;
    let path = path.to_string_lossy();
    if cfg!(windows) {
        println!("$env:PATH = '{}'", path.replace('\'', "''"));
    } else {
        println!("export PATH={}", shell_quote(&path));
    }
    Ok(())
}

/// Reports a tool that is already installed.
fn report_ready(tool: &str) {
    println!("  ok {tool}");
}

/// Runs an installation, printing its estimated and actual duration.
fn install_step(title: &str, estimate: &str, install: impl FnOnce() -> Result) -> Result {
    println!("  .. {title} ({estimate})");
    let started = Instant::now();
    install()?;
    println!("  ok {title} (took {})", format_duration(started.elapsed()));
    Ok(())
}
