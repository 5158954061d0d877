//! The test commands: each runs a sequence of steps and prints a summary.

mod counts;
mod java;
mod native;
mod report;
mod scope;
mod steps;

use std::process::ExitCode;

use crate::build::{self, Profile};
use crate::flags::E2e;
use crate::setup::permission::Permission;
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
    report.step("tests, native", || native::tests(Scope::Sample));
    report.finish()
}

/// Runs the checks for compatibility with the released versions.
pub(crate) fn compat() -> Result<ExitCode> {
    setup::for_browser_tests(Profile::Dev)?;
    let mut report = Report::default();
    report.step("tests, native", native::compat_tests);
    report.step("npm package", steps::package_tests);
    test_development_build(&mut report, Profile::Served, Scope::Full, &["e2e/compat/"]);
    report.finish()
}

/// Runs the tests of the npm package.
pub(crate) fn package() -> Result<ExitCode> {
    setup::for_browser_tests(Profile::Dev)?;
    let mut report = Report::default();
    report.step("npm package", steps::package_tests);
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
pub(crate) fn e2e(flags: &E2e) -> Result<ExitCode> {
    let args: Vec<&str> = flags.args.iter().map(String::as_str).collect();
    let scope = Scope::of(flags.full);
    setup::for_browser_tests(Profile::Dev)?;
    let mut report = Report::default();
    if flags.dev {
        test_development_build(&mut report, Profile::Dev, scope, &args);
    } else {
        report.step("browser tests", || steps::browser_tests(Profile::Release, scope, &args));
    }
    report.finish()
}

/// Saves the documentation's screenshots from `dist/`: the named ones, or all.
pub(crate) fn pictures(names: &[String]) -> Result<ExitCode> {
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

    report.step("tests, native", || native::tests(scope));
    report.step("journeys, served page", || {
        page.ok_or(NO_TOOLS)?.wait(None)?;
        steps::journeys()
    });
}

fn remaining_checks(report: &mut Report, scope: Scope) -> Result {
    let has_tools = report.step("set-up, all tools", || {
        setup::all(Permission::detect()?)?;
        Ok(Counts::default())
    });
    let with_tools = |step: fn() -> Result<Counts>| {
        move || if has_tools { step() } else { Err(Error::from(NO_TOOLS)) }
    };

    // This build and the lints each keep only one core busy for most of their time.
    let start = || build::page_command(Profile::Release)?.run_in_background("release");
    let trunk = has_tools.then(start).transpose()?;

    report.step("formatting", steps::formatting);
    report.step("lints, native", steps::lints_native);
    if scope == Scope::Full {
        report.step("documentation", steps::documentation);
        report.step("lints, xtask/bindgen", steps::lints_bindgen);
        report.step("lints, fuzz", steps::lints_fuzz);
    }
    report.step("lints, JavaScript", with_tools(steps::lints_javascript));
    report.step("lints, wasm32", with_tools(steps::lints_wasm));
    report.step("slow tests, native", || native::slow_tests(scope));
    report.step("lints, Java", java::compile);
    report.step("wasm tests in Chromium", with_tools(steps::wasm_tests));
    report.step("npm package", with_tools(steps::package_tests));

    // These include the journeys, because only this build is optimised and split.
    let is_built = report.step("release build", || steps::release_build(trunk.ok_or(NO_TOOLS)?));
    test_page(report, is_built, Profile::Release, scope, scope.playwright_filter());
    Ok(())
}

fn test_development_build(report: &mut Report, profile: Profile, scope: Scope, args: &[&str]) {
    let is_built = report.step("development build", || steps::development_build(profile));
    test_page(report, is_built, profile, scope, args);
}

fn test_page(report: &mut Report, is_built: bool, profile: Profile, scope: Scope, args: &[&str]) {
    report.step("browser tests", || {
        if !is_built {
            return Err(Error::from("not run: the build failed"));
        }
        steps::browser_tests(profile, scope, args)
    });
}
