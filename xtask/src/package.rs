//! Building the npm package of the JavaScript API, and testing it as a user installs it.

use std::path::{Path, PathBuf};
use std::{env, fs};

use crate::build::{Profile, TARGET};
use crate::process::{Output, Process};
use crate::setup::wasm_opt;
use crate::{Error, Result, browser, paths, setup};

/// The package's hand-written files.
const SOURCES: &str = "src/js/package";

/// The files of [`SOURCES`] that are shipped.
const SHIPPED: [&str; 5] =
    ["package.json", "browser.js", "node.js", "simulation.js", "lockstep.d.ts"];

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Runs set-up, builds the release tarball and prints its path.
pub(crate) fn package() -> Result {
    setup::for_page(Profile::Release)?;
    let tarball = build(Profile::Release)?;
    println!("\n{} ({} KiB)", tarball.display(), fs::metadata(&tarball)?.len() / 1024);
    Ok(())
}

/// Tests a development tarball against the command line. Both reuse the crates of the served page
/// and of the native tests.
pub(crate) fn test() -> Result<Output> {
    let tarball = build(Profile::Served)?;
    // `cargo build` would select other features than the tests did, and recompile.
    run(Process::new("cargo")?.args(["test", "--workspace", "--test", "cli", "--no-run"]))?;
    let cli = paths::target().join("debug").join(format!("lockstep{}", env::consts::EXE_SUFFIX));
    Process::new("node")?
        .args(["tests/e2e/node_modules/@playwright/test/cli.js", "test"])
        .args(["--config", "tests/e2e/package/playwright.config.mjs"])
        .env("LOCKSTEP_TARBALL", tarball)
        .env("LOCKSTEP_CLI", cli)
        .env("CHROMIUM", browser::for_specs(&[])?.unwrap_or_default())
        .run_streaming()
}

/// Builds the tarball and returns its path.
fn build(profile: Profile) -> Result<PathBuf> {
    let cargo = Process::new("cargo")?.args(["build", "--package", "lockstep-js"]);
    run(cargo.args(["--target", TARGET, "--profile", profile.cargo_name()]))?;

    let output = paths::target().join(if profile == Profile::Release { "npm" } else { "dev-npm" });
    if output.exists() {
        fs::remove_dir_all(&output)?;
    }
    let contents = output.join("contents");
    fs::create_dir_all(&contents)?;
    let module = profile.modules_dir().join("lockstep_js.wasm");
    run(Process::new("wasm-bindgen")?
        .args(["--target", "web", "--no-typescript", "--out-name", "engine", "--out-dir"])
        .args([&contents, &module]))?;
    if profile == Profile::Release {
        let module = contents.join("engine_bg.wasm");
        let command = wasm_opt::command()?;
        let wasm_opt = Process::new(&command[0])?.args(&command[1..]);
        run(wasm_opt.args([&module]).args(["-Oz", "--output"]).args([&module]))?;
    }
    copy_sources(&contents)?;
    run(Process::new("npm")?
        .args(["pack", "--silent", "--pack-destination"])
        .args([&output])
        .current_dir(&contents))?;
    Ok(output.join(format!("lockstep-js-{VERSION}.tgz")))
}

/// Copies the hand-written files and gives the package the workspace's version.
fn copy_sources(contents: &Path) -> Result {
    let (root, sources) = (paths::root(), paths::root().join(SOURCES));
    for name in SHIPPED {
        fs::copy(sources.join(name), contents.join(name))?;
    }
    fs::copy(root.join("LICENSE"), contents.join("LICENSE"))?;

    let guide = fs::read_to_string(root.join("docs/javascript-api.md"))?;
    fs::write(contents.join("README.md"), without_links_to_docs(&guide))?;

    let version = format!("version={VERSION}");
    run(Process::new("npm")?.args(["pkg", "set", &version]).current_dir(contents))
}

/// Replaces each link to another page of the documentation, which the package lacks, with its path.
fn without_links_to_docs(markdown: &str) -> String {
    let mut parts = markdown.split('[');
    let mut output = parts.next().unwrap_or_default().to_owned();

    for part in parts {
        let link =
            part.split_once("](").and_then(|(label, rest)| Some((label, rest.split_once(')')?)));
        output += &match link {
            Some((label, (page, rest))) if page.contains(".md") && !page.contains("://") => {
                format!("{label} (`docs/{page}` in the repository){rest}")
            }
            _ => format!("[{part}"),
        };
    }
    output
}

fn run(process: Process) -> Result {
    let line = process.command_line();
    match process.run_streaming()?.success {
        true => Ok(()),
        false => Err(Error(format!("`{line}` failed"))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_links_to_other_pages_become_text() {
        let unchanged = "`facts[0]`, [errors](#errors) and [a site](https://example.com/a.md)";
        assert_eq!(without_links_to_docs(unchanged), unchanged);
        assert_eq!(
            without_links_to_docs("See [facts](cli.md#trace)."),
            "See facts (`docs/cli.md#trace` in the repository)."
        );
    }
}
