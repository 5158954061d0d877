//! Installation of the development tools. Steps that can fail early run before slow ones.

mod cargo_tools;
mod conda;
mod npm_tools;
pub mod permission;
pub(crate) mod splitter;
mod system;
mod trunk_cache;
pub mod wasm_opt;
mod wasm_std;

use std::time::{Duration, Instant};

use crate::process::{format_duration, shell_quote};
use crate::toolchain::WasmToolchain;
use crate::{paths, Error, Result};
use permission::Permission;

/// Time after which a download is abandoned in favor of the next source.
const DOWNLOAD_TIMEOUT: Duration = Duration::from_secs(300);

/// Installs the tools for all commands.
pub fn all(permission: Permission) -> Result {
    let started = Instant::now();
    system::browser(permission)?;
    system::firefox(permission)?;
    system::webkit(permission)?;
    let wasm = page_tools(permission)?;
    println!("All tools are installed ({}).", format_duration(started.elapsed()));
    if wasm != WasmToolchain::Native || !cargo_tools::trunk_is_on_user_path()? {
        println!(
            "To run trunk directly, configure your shell first: see `cargo xtask env --help`."
        );
    }
    Ok(())
}

/// Installs the npm tools only.
pub fn for_javascript() -> Result {
    system::node()?;
    npm_tools::ensure()
}

/// Installs the tools that build the page and returns the compiler to use.
pub fn for_page() -> Result<WasmToolchain> {
    page_tools(Permission::detect()?)
}

/// Installs Firefox and WebKit, which only the complete test suite uses.
pub fn smoke_test_browsers() -> Result {
    let permission = Permission::detect()?;
    system::firefox(permission)?;
    system::webkit(permission)
}

/// Installs Chromium and the tools that build the page.
pub fn for_tests() -> Result<WasmToolchain> {
    let permission = Permission::detect()?;
    system::browser(permission)?;
    page_tools(permission)
}

fn page_tools(permission: Permission) -> Result<WasmToolchain> {
    let wasm = compiler(permission)?;
    bundling_tools()?;
    Ok(wasm)
}

/// Installs what Cargo needs to compile the page. Node.js comes first, to fail early without it.
pub fn compiler(permission: Permission) -> Result<WasmToolchain> {
    for_javascript()?;
    wasm_std::ensure(permission)
}

/// Installs the tools that turn the compiled module into the page.
pub fn bundling_tools() -> Result {
    cargo_tools::ensure()?;
    splitter::ensure()?;
    wasm_opt::ensure()?;
    trunk_cache::link_tools()
}

/// Prints shell commands that give plain trunk and cargo the environment that xtask uses.
pub fn print_env() -> Result {
    let wasm = WasmToolchain::detect()?
        .ok_or_else(|| Error::from("the tools are not installed: run `cargo xtask setup` first"))?;
    if let Some(name) = wasm.toolchain() {
        println!("export RUSTUP_TOOLCHAIN={name}");
    }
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
