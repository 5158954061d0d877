//! Individual steps of the test suite.

use std::path::{Path, PathBuf};

use super::Scope;
use super::counts::{Counts, Runner};
use crate::build::{Profile, TARGET};
use crate::process::{Background, Process};
use crate::{Error, Result, browser, build, paths, serve, setup, static_server};

/// Checks formatting with rustfmt.
pub(super) fn formatting() -> Result<Counts> {
    let mut counts = cargo(&["fmt", "--all", "--check"], Runner::ExitStatus)?;
    for package in [bindgen_package(), fuzz_package()] {
        let process = Process::new("cargo")?.args(["fmt", "--check"]);
        counts += run(process.current_dir(&package), Runner::ExitStatus)?;
    }
    Ok(counts)
}

/// Runs Clippy on all native targets.
pub(super) fn lints_native() -> Result<Counts> {
    cargo(&["clippy", "--workspace", "--all-targets", "--", "-D", "warnings"], Runner::ExitStatus)
}

/// Runs Clippy on the package that builds wasm-bindgen, which is outside the workspace.
pub(super) fn lints_bindgen() -> Result<Counts> {
    let process = Process::new("cargo")?
        // The profile of set-up, so that the two share their macros and build scripts.
        .args(["clippy", "--locked", "--all-features", "--release"])
        .args([Path::new("--target-dir"), &paths::target().join("bindgen")])
        .args(["--", "-D", "warnings"]);
    run(process.current_dir(&bindgen_package()), Runner::ExitStatus)
}

fn bindgen_package() -> PathBuf {
    paths::root().join(setup::BINDGEN_PACKAGE)
}

/// Runs Clippy on the fuzz targets, and on the page's crate as `cargo fuzz` configures it.
pub(super) fn lints_fuzz() -> Result<Counts> {
    let process = Process::new("cargo")?
        .args(["clippy", "--locked", "--no-default-features"])
        .args([Path::new("--target-dir"), &paths::target().join("fuzz")])
        .args(["--", "-D", "warnings"])
        .env("RUSTFLAGS", "--cfg fuzzing");
    run(process.current_dir(&fuzz_package()), Runner::ExitStatus)
}

fn fuzz_package() -> PathBuf {
    paths::root().join("fuzz")
}

/// Runs Clippy on the page, the JavaScript API and the tests, compiled for wasm32.
pub(super) fn lints_wasm() -> Result<Counts> {
    let process = Process::new("cargo")?.args([
        "clippy",
        "--package",
        "lockstep",
        "--package",
        "lockstep-js",
        "--package",
        "lockstep-tests",
        "--features",
        "lockstep/split",
        "--target",
        TARGET,
        "--all-targets",
        "--",
        "-D",
        "warnings",
    ]);
    run(process, Runner::ExitStatus)
}

/// Runs ESLint and the TypeScript checker; their configurations list the exempt files.
pub(super) fn lints_javascript() -> Result<Counts> {
    let eslint = npm_tool("eslint/bin/eslint.js")?.args([
        "--config",
        "tests/e2e/eslint.config.mjs",
        "--max-warnings",
        "0",
        ".",
    ]);
    let tsc = npm_tool("typescript/bin/tsc")?.args(["--project", "tests/e2e/tsconfig.json"]);
    let mut counts = run(eslint, Runner::ExitStatus)?;
    counts += run(tsc, Runner::ExitStatus)?;
    Ok(counts)
}

/// Checks that the documentation builds without warnings.
pub(super) fn documentation() -> Result<Counts> {
    let process = Process::new("cargo")?
        .args(["doc", "--workspace", "--lib", "--no-deps"])
        .env("RUSTDOCFLAGS", "-D warnings");
    run(process, Runner::ExitStatus)
}

/// Runs the wasm tests in Chromium.
pub(super) fn wasm_tests() -> Result<Counts> {
    let process = Process::new("cargo")?
        .args(["test", "--package", "lockstep-tests", "--test", "wasm_suite", "--target", TARGET])
        // The page has compiled the engine in this profile.
        .args(["--profile", Profile::Served.cargo_name()])
        // The conformance test prints its counts to the browser console.
        .args(["--", "--nocapture"])
        .env("CHROMEDRIVER", browser::chromedriver()?.unwrap_or_default())
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", browser::write_capabilities()?)
        .env("WASM_BINDGEN_USE_BROWSER", "1")
        .env("WASM_BINDGEN_TEST_TIMEOUT", "300");
    run(process, Runner::Libtest)
}

/// Builds a development tarball of the JavaScript API and tests it.
pub(super) fn package_tests() -> Result<Counts> {
    let output = crate::package::test()?;
    Ok(Runner::Playwright.count(output.success, &output.text))
}

/// Makes a build of the page that is not split.
pub(super) fn development_build(profile: Profile) -> Result<Counts> {
    let output = build::page_command(profile)?.run_streaming()?;
    reject_trunk_warnings(&output.text)?;
    Ok(Runner::ExitStatus.count(output.success, &output.text))
}

/// Waits for the release build of the page.
pub(super) fn release_build(trunk: Background) -> Result<Counts> {
    let output = trunk.wait(None)?;
    reject_trunk_warnings(&output)?;
    Ok(Runner::ExitStatus.count(true, &output))
}

/// Starts `trunk serve`, and runs the browser tests tagged `@journey` on its page.
/// `LOCKSTEP_JOURNEYS` limits them to some specs.
pub(super) fn journeys() -> Result<Counts> {
    let (server, url) = serve::start_for_tests()?;
    reject_trunk_warnings(&server.output()?)?;

    let specs = std::env::var("LOCKSTEP_JOURNEYS").unwrap_or_default();
    let args: Vec<&str> = specs.split_whitespace().chain(["--grep=@journey"]).collect();
    run(playwright(Profile::Served, &url, &args)?, Runner::Playwright)
}

/// Fails if trunk has logged a warning or an error, which need not change its exit status.
fn reject_trunk_warnings(output: &str) -> Result {
    if output.contains("WARN") || output.contains("ERROR") {
        return Err(Error(format!("trunk has reported a problem:\n{output}")));
    }
    Ok(())
}

/// Runs the Playwright specs against the existing build of a profile.
pub(super) fn browser_tests(profile: Profile, scope: Scope, args: &[&str]) -> Result<Counts> {
    let url = static_server::start(profile.output_dir())?;
    run(scope.configure(playwright(profile, &url, args)?), Runner::Playwright)
}

/// Runs the spec of the documentation's scenes and makes it save their screenshots.
pub(super) fn save_pictures(names: &[String]) -> Result<Counts> {
    let url = static_server::start(paths::dist())?;
    let process = playwright(Profile::Release, &url, &["guide-pictures.spec.mjs"])?;
    let names = if names.is_empty() { "all".to_owned() } else { names.join(",") };
    run(process.env("LOCKSTEP_SAVE_PICTURES", names), Runner::Playwright)
}

fn playwright(profile: Profile, url: &str, args: &[&str]) -> Result<Process> {
    let process = npm_tool("@playwright/test/cli.js")?
        .args(["test"])
        .args(["--config", "tests/e2e/playwright.config.mjs"])
        .args(args)
        .env("LOCKSTEP_PROFILE", format!("{profile:?}"))
        .env("BASE_URL", url)
        .env("CHROMIUM", browser::for_specs(args)?.unwrap_or_default())
        .env("WEBKIT_DRIVER", browser::webkit_driver()?.unwrap_or_default())
        .env("FIREFOX", browser::firefox()?.unwrap_or_default());
    Ok(process)
}

fn npm_tool(script: &str) -> Result<Process> {
    Ok(Process::new("node")?.args([format!("tests/e2e/node_modules/{script}")]))
}

fn cargo(args: &[&str], runner: Runner) -> Result<Counts> {
    run(Process::new("cargo")?.args(args), runner)
}

pub(super) fn run(process: Process, runner: Runner) -> Result<Counts> {
    let output = process.run_streaming()?;
    Ok(runner.count(output.success, &output.text))
}
