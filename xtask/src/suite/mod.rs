//! The test commands: each runs a sequence of steps and prints a summary.

mod counts;
mod java;
mod report;
mod scope;
mod steps;

use std::process::ExitCode;

use crate::build::{self, Profile};
use crate::setup::permission::Permission;
use crate::toolchain::WasmToolchain;
use crate::{Error, Result, setup};
use counts::Counts;
use report::Report;
pub(crate) use scope::Scope;

const NO_TOOLS: &str = "not run: set-up failed";

/// Runs the native tests, and one browser journey for each feature on the served page.
pub(crate) fn test() -> Result<ExitCode> {
    let mut report = Report::default();
    main_tests(&mut report, Scope::Sample);
    report.finish()
}

/// Runs the checks that CI adds to [`test()`].
pub(crate) fn rest() -> Result<ExitCode> {
    let mut report = Report::default();
    remaining_checks(&mut report, Scope::Sample)?;
    report.finish()
}

/// Runs all checks and tests without sampling.
pub(crate) fn full() -> Result<ExitCode> {
    let mut report = Report::default();
    main_tests(&mut report, Scope::Full);
    remaining_checks(&mut report, Scope::Full)?;
    report.finish()
}

/// Runs the native checks and tests, without set-up.
pub(crate) fn quick() -> Result<ExitCode> {
    let mut report = Report::default();
    report.step("formatting", steps::formatting);
    report.step("lints, native", steps::lints_native);
    report.step("tests, native", || steps::native_tests(Scope::Sample));
    report.finish()
}

/// Runs the checks for compatibility with the released versions.
pub(crate) fn compat() -> Result<ExitCode> {
    let wasm = setup::for_browser_tests(Profile::Dev)?;
    let mut report = Report::default();
    report.step("tests, native", steps::compat_native);
    report.step("npm package", || steps::package_tests(wasm));
    test_development_build(&mut report, wasm, Scope::Full, &["e2e/compat/"]);
    report.finish()
}

/// Runs the tests of the npm package.
pub(crate) fn package() -> Result<ExitCode> {
    let wasm = setup::for_browser_tests(Profile::Dev)?;
    let mut report = Report::default();
    report.step("npm package", || steps::package_tests(wasm));
    report.finish()
}

/// Runs the JavaScript lints and type checks.
pub(crate) fn lint_js() -> Result<ExitCode> {
    setup::for_javascript()?;
    let mut report = Report::default();
    report.step("lints, JavaScript", steps::lints_javascript);
    report.finish()
}

/// Runs the browser tests against `dist/`, or with `--dev` against a fresh development build.
/// `--full` turns sampling off. All other arguments go to Playwright.
pub(crate) fn e2e(args: &[&str]) -> Result<ExitCode> {
    let (own, args): (Vec<&str>, Vec<&str>) =
        args.iter().partition(|arg| matches!(**arg, "--dev" | "--full"));
    let scope = if own.contains(&"--full") { Scope::Full } else { Scope::Sample };
    let wasm = setup::for_browser_tests(Profile::Dev)?;
    let mut report = Report::default();
    if own.contains(&"--dev") {
        test_development_build(&mut report, wasm, scope, &args);
    } else {
        report.step("browser tests", || steps::browser_tests(Profile::Release, scope, &args));
    }
    report.finish()
}

/// Saves the documentation's screenshots from `dist/`: the named ones, or all.
pub(crate) fn pictures(names: &[&str]) -> Result<ExitCode> {
    setup::for_browser_tests(Profile::Dev)?;
    let mut report = Report::default();
    report.step("pictures", || steps::save_pictures(names));
    report.finish()
}

fn main_tests(report: &mut Report, scope: Scope) {
    let mut page = None;
    report.step("set-up", || {
        setup::for_playwright()?;
        page = Some(build::start(Profile::Served)?);
        Ok(Counts::default())
    });

    report.step("tests, native", || steps::native_tests(scope));
    report.step("journeys, served page", || {
        let (wasm, module) = page.ok_or(NO_TOOLS)?;
        module.wait(None)?;
        steps::journeys(wasm)
    });
}

fn remaining_checks(report: &mut Report, scope: Scope) -> Result {
    let mut wasm = None;
    report.step("set-up, all tools", || {
        wasm = Some(setup::all(Permission::detect()?)?);
        Ok(Counts::default())
    });
    let tools = || wasm.ok_or_else(|| Error::from(NO_TOOLS));

    // This build and the lints each keep only one core busy for most of their time.
    let start = |wasm| build::page_command(wasm, Profile::Release)?.run_in_background("release");
    let trunk = wasm.map(start).transpose()?;

    report.step("formatting", steps::formatting);
    report.step("lints, native", steps::lints_native);
    report.step("documentation", steps::documentation);
    report.step("lints, xtask/bindgen", steps::lints_bindgen);
    report.step("lints, fuzz", steps::lints_fuzz);
    report.step("lints, JavaScript", || tools().and_then(|_| steps::lints_javascript()));
    report.step("lints, wasm32", || steps::lints_wasm(tools()?));
    report.step("slow tests, native", || steps::slow_native_tests(scope));
    report.step("lints, Java", java::compile);
    report.step("wasm tests in Chromium", || steps::wasm_tests(tools()?));
    report.step("npm package", || steps::package_tests(tools()?));

    // These include the journeys, because only this build is optimised and split.
    let is_built = report.step("release build", || steps::release_build(trunk.ok_or(NO_TOOLS)?));
    test_page(report, is_built, Profile::Release, scope, scope.playwright_filter());
    Ok(())
}

fn test_development_build(report: &mut Report, wasm: WasmToolchain, scope: Scope, args: &[&str]) {
    let is_built = report.step("development build", || steps::development_build(wasm));
    test_page(report, is_built, Profile::Dev, scope, args);
}

fn test_page(report: &mut Report, is_built: bool, profile: Profile, scope: Scope, args: &[&str]) {
    report.step("browser tests", || {
        if !is_built {
            return Err(Error::from("not run: the build failed"));
        }
        steps::browser_tests(profile, scope, args)
    });
}
