//! Building the page with trunk, and reporting its size.

use std::path::PathBuf;
use std::{env, fs};

use crate::process::{Background, Process};
use crate::setup::{splitter, wasm_opt};
use crate::{Error, Result, paths, setup, stamp, trunk_hook};

/// Compilation target of the page.
pub(crate) const TARGET: &str = "wasm32-unknown-unknown";

/// Measures with Node.js, which the build needs anyway and which includes gzip and Brotli.
const SIZES_SCRIPT: &str = include_str!("sizes.mjs");

/// The binary that `index.html` names.
const BINARY: &str = "lockstep-page";

/// The inputs of a build of the page, other than its WebAssembly module.
const PAGE_SOURCES: [&str; 5] = ["www", "examples", "index.html", "Trunk.toml", "xtask/src/site"];

/// The arguments with which Cargo or trunk build a module that has to be split.
const SPLIT_FEATURE: [&str; 2] = ["--features", "split"];

/// Trunk's default log filter, without its minifier's warning. That cannot parse the bindings of a
/// module that is not split yet, and `site/split.mjs` discards those bindings anyway.
const SPLIT_LOG_FILTER: &str = "error,trunk=info,trunk::processing::minify=error";

/// Build profile of the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Profile {
    /// Fast to build: one module, without link-time optimization or wasm-opt.
    Dev,
    /// Like [`Self::Dev`], but optimized enough to play smoothly.
    Served,
    /// Optimized for download size, and split in two.
    Release,
}

impl Profile {
    /// Name of the Cargo profile.
    pub(crate) fn cargo_name(self) -> &'static str {
        match self {
            Self::Dev => "dev",
            Self::Served => "served",
            Self::Release => "page",
        }
    }

    /// Directory in which Cargo leaves the modules.
    pub(crate) fn modules_dir(self) -> PathBuf {
        let name = if self == Self::Dev { "debug" } else { self.cargo_name() };
        paths::target().join(TARGET).join(name)
    }

    /// The page's module, as Cargo leaves it.
    fn module(self) -> PathBuf {
        self.modules_dir().join(format!("{BINARY}.wasm"))
    }

    /// Output directory. A development build must not replace the release build in `dist/`.
    pub(crate) fn output_dir(self) -> PathBuf {
        match self {
            Self::Dev => paths::root().join("target").join("dev-page"),
            Self::Served => paths::root().join("target").join("served-page"),
            Self::Release => paths::dist(),
        }
    }
}

/// Runs set-up, builds the page into `dist/` and prints its size.
pub(crate) fn build() -> Result {
    prepare(Profile::Release)?;
    page(Profile::Release)?;
    println!("\n{}", sizes()?);
    println!("\nThe directory dist/ can be hosted on any web server, under any path.");
    println!("The file dist/lockstep-offline.html needs no server. See docs/hosting.md.");
    Ok(())
}

/// Runs set-up while the module compiles.
pub(crate) fn prepare(profile: Profile) -> Result {
    let module = start(profile)?;
    // Trunk repeats the command and reports its errors.
    drop(module.wait(None));
    Ok(())
}

/// Like [`prepare`], but returns while the module may still be compiling.
pub(crate) fn start(profile: Profile) -> Result<Background> {
    setup::compiler(profile)?;
    println!("  .. compiling the page (several minutes the first time; see docs/performance.md)");
    let module = precompile(profile)?;
    setup::bundling_tools(profile)?;
    Ok(module)
}

/// Starts the Cargo command that trunk runs. The page's own crate keeps only one core busy, so other
/// work can run beside it. Trunk then finds the module up to date.
fn precompile(profile: Profile) -> Result<Background> {
    let mut cargo = Process::new("cargo")?.args(["build", "--target", TARGET]).args([
        "--profile",
        profile.cargo_name(),
        "--bin",
        BINARY,
    ]);
    if profile == Profile::Release {
        cargo = cargo.args(SPLIT_FEATURE);
    }
    cargo.run_in_background("page")
}

/// Builds the page for hosting, with its offline files, into the profile's output directory.
pub(crate) fn page(profile: Profile) -> Result {
    if !page_command(profile)?.run_streaming()?.success {
        return Err(Error::from("the page failed to build"));
    }
    Ok(())
}

/// Like [`page`] after set-up, but keeps the last such build if nothing has changed since.
pub(crate) fn update_page(profile: Profile) -> Result {
    prepare(profile)?;

    // The output is listed because plain `trunk` may have replaced it.
    let mut files = Vec::from(PAGE_SOURCES.map(|path| paths::root().join(path)));
    files.extend([profile.module(), profile.output_dir()]);

    let stamp = profile.modules_dir().join("page.stamp");
    if stamp::is_current(&stamp, &files) {
        println!("  ok {} is up to date", profile.output_dir().display());
        return Ok(());
    }

    page(profile)?;
    Ok(fs::write(stamp, "")?)
}

/// Prepares the command that [`page`] runs.
pub(crate) fn page_command(profile: Profile) -> Result<Process> {
    let trunk = trunk("build", profile)?.args(["--dist".into(), profile.output_dir()]);
    Ok(trunk.env(trunk_hook::FOR_HOSTING, "1"))
}

/// Prepares a trunk command.
pub(crate) fn trunk(command: &str, profile: Profile) -> Result<Process> {
    let mut trunk = Process::new("trunk")?.args([command]);
    if profile == Profile::Release {
        trunk = trunk.args(["--release"]).args(SPLIT_FEATURE).env("LOCKSTEP_SPLIT", split_tools()?);
        trunk = trunk.args(["--log", SPLIT_LOG_FILTER]);
    } else {
        trunk = trunk.args(["--cargo-profile", profile.cargo_name()]);
    }

    // By convention any value but the empty one turns colour off. Trunk rejects all but booleans.
    if env::var_os("NO_COLOR").is_some_and(|value| !value.is_empty()) {
        trunk = trunk.env("NO_COLOR", "true");
    } else {
        trunk = trunk.env_remove("NO_COLOR");
    }

    Ok(trunk.env("TRUNK_SKIP_VERSION_CHECK", "true").env("RUST_BACKTRACE", "0"))
}

/// Returns the module and the tools for `xtask/src/site/split.mjs`, as JSON.
fn split_tools() -> Result<String> {
    let module = Profile::Release.module();
    let wasm_opt = wasm_opt::command()?;
    let tools = serde_json::json!({
        "module": module.to_string_lossy(),
        "splitter": [splitter::program()?.to_string_lossy()],
        "wasmBindgen": ["wasm-bindgen"],
        "wasmOpt": wasm_opt.iter().map(|part| part.to_string_lossy()).collect::<Vec<_>>(),
    });
    Ok(tools.to_string())
}

/// Returns a table of the raw and compressed size of the files in `dist/`.
pub(crate) fn sizes() -> Result<String> {
    let output = Process::new("node")?
        .args(["--input-type=module", "--eval", SIZES_SCRIPT])
        .args([paths::dist()])
        .capture();
    if !output.success || output.text.is_empty() {
        return Err(Error::from("cannot measure dist/: run `cargo xtask build`"));
    }
    Ok(output.text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn trunk_builds_what_was_precompiled() {
        let html = std::fs::read_to_string(paths::root().join("index.html")).unwrap();
        assert!(html.contains(&format!("data-bin=\"{BINARY}\"")));
        let profile = Profile::Release.cargo_name();
        assert!(html.contains(&format!("data-cargo-profile-release=\"{profile}\"")));
    }
}
