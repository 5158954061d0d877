//! System prerequisites: Node.js, the browsers, Java, and installation of packages with apt.

use std::io::{self, IsTerminal};

use super::permission::{self, Permission};
use super::{install_step, report_ready};
use crate::process::Process;
use crate::{Error, Result, browser, paths, versions};

/// The fonts that the reference screenshots use for Chinese text.
const FONT_PACKAGE: &str = "fonts-noto-cjk";

const CHROMIUM_PACKAGES: [&str; 2] = ["chromium", FONT_PACKAGE];

const CHROMEDRIVER_PACKAGE: &str = "chromium-driver";

const FIREFOX_PACKAGE: &str = "firefox-esr";

/// WebKitGTK has no headless mode, so it needs a virtual X server.
const WEBKIT_PACKAGES: [&str; 2] = ["webkit2gtk-driver", "xvfb"];

const JDK_PACKAGE: &str = "openjdk-25-jdk-headless";

const MAVEN_PACKAGE: &str = "maven";

/// Checks that npm and a recent Node.js are installed. Set-up never installs them.
pub(crate) fn node() -> Result {
    let major = versions::NODE_MIN;
    let missing = |problem: &str| {
        Error(format!(
            "{problem}. The release build and the browser tests need Node.js {major} or \
             newer with npm: install it and try again. `trunk serve` works without it."
        ))
    };
    let version = Process::new("node")?.args(["--version"]).capture().text;
    match versions::is_supported_node(&version) {
        None => return Err(missing("Node.js is missing")),
        Some(false) => return Err(missing(&format!("Node.js {version} is too old"))),
        Some(true) => {}
    }
    if paths::which("npm")?.is_none() {
        return Err(missing("npm is missing"));
    }
    report_ready(&format!("Node.js {version}"));
    Ok(())
}

/// Ensures that Chromium or Chrome is installed.
pub(super) fn chromium(permission: Permission) -> Result {
    if let Some(chromium) = browser::chromium()? {
        report_ready(&chromium.display().to_string());
    } else {
        install_required("Chromium", &CHROMIUM_PACKAGES, permission, |detail| {
            Error(format!(
                "the browser tests need Chromium or Chrome. Install it, or set CHROMIUM to its \
                 path, and try again.{detail}"
            ))
        })?;
    }
    optional_packages(permission);
    Ok(())
}

/// Ensures that ChromeDriver is installed.
pub(super) fn chromedriver(permission: Permission) -> Result {
    if let Some(driver) = browser::chromedriver()? {
        report_ready(&driver.display().to_string());
        return Ok(());
    }
    install_required("ChromeDriver", &[CHROMEDRIVER_PACKAGE], permission, |detail| {
        Error(format!(
            "the wasm tests need a ChromeDriver of the browser's version. Install it, or set \
             CHROMEDRIVER to its path, and try again.{detail}"
        ))
    })
}

/// Ensures that Firefox is installed.
pub(super) fn firefox(permission: Permission) -> Result {
    if let Some(firefox) = browser::firefox()? {
        report_ready(&firefox.display().to_string());
        return Ok(());
    }
    install_required("Firefox", &[FIREFOX_PACKAGE], permission, |detail| {
        Error(format!(
            "the tests need Firefox. Install it, or set FIREFOX to its path, and try again.{detail}"
        ))
    })
}

/// Ensures that a recent JDK is installed. Debian 12 has none to offer.
pub(super) fn jdk(permission: Permission) -> Result {
    let release = versions::JAVA;
    if Process::new("javac")?.args(["--release", release, "--version"]).capture().success {
        report_ready(&format!("JDK {release} or later"));
        return Ok(());
    }

    let failure = |detail: &str| {
        Error(format!(
            "the Java checks need JDK {release} or later. Install one, such as Eclipse Temurin, \
             put its `javac` on PATH, and try again.{detail}"
        ))
    };
    if !are_listed(&[JDK_PACKAGE])? {
        return Err(failure(""));
    }
    install_required("a JDK", &[JDK_PACKAGE], permission, failure)
}

/// Ensures that Maven is installed.
pub(super) fn maven(permission: Permission) -> Result {
    if let Some(maven) = paths::which("mvn")? {
        report_ready(&maven.display().to_string());
        return Ok(());
    }
    install_required("Maven", &[MAVEN_PACKAGE], permission, |detail| {
        Error(format!("the Java checks need Maven. Install it, and try again.{detail}"))
    })
}

/// Installs WebKitGTK if apt offers it and the user agrees. Otherwise its smoke test is skipped.
pub(super) fn webkit(permission: Permission) -> Result {
    if let Some(driver) = browser::webkit_driver()? {
        report_ready(&driver.display().to_string());
    } else if let Some(reason) = apt_obstacle(&WEBKIT_PACKAGES, permission)? {
        println!("     WebKitGTK or Xvfb is missing, so the WebKit tests are skipped.{reason}");
    } else {
        install_with_apt("WebKitGTK and Xvfb", &WEBKIT_PACKAGES)?;
    }
    Ok(())
}

/// Installs a missing program with apt. `failure` builds the error from the reason that apt
/// cannot be used.
fn install_required(
    title: &str,
    packages: &[&str],
    permission: Permission,
    failure: impl Fn(&str) -> Error,
) -> Result {
    match apt_obstacle(packages, permission)? {
        Some(reason) => Err(failure(&reason)),
        None => install_with_apt(title, packages),
    }
}

/// Asks for permission to install packages. If they cannot be installed, returns the reason as
/// text to append to a sentence; it is empty on a system without apt.
fn apt_obstacle(packages: &[&str], permission: Permission) -> Result<Option<String>> {
    if !has_apt()? {
        return Ok(Some(String::new()));
    }
    let names = packages.join(", ");
    if !permission.confirm(&format!("Install {names} with apt?"))? {
        let hint = format!(" `cargo xtask setup {}` installs {names} with apt.", permission::FLAG);
        return Ok(Some(hint));
    }
    if !has_packages(packages)? {
        return Ok(Some(format!(" apt cannot install {names} on this system.")));
    }
    Ok(None)
}

fn install_with_apt(title: &str, packages: &[&str]) -> Result {
    install_step(&format!("{title} with apt"), "about a minute", || {
        install(packages.first().unwrap_or(&title), packages)
    })
}

/// Installs what the tests can do without: screenshot tests are skipped without the fonts, and
/// browser tests are slower without the headless shell.
fn optional_packages(permission: Permission) {
    for package in [FONT_PACKAGE, browser::HEADLESS_SHELL] {
        if let Err(error) = add_to_chromium(package, permission) {
            println!("     {package} was not installed: {error}");
        }
    }
}

/// Adds a package to a packaged Chromium, if that needs no confirmation.
fn add_to_chromium(package: &str, permission: Permission) -> Result {
    if !is_installed("chromium")? || is_installed(package)? {
        return Ok(());
    }
    if permission != Permission::Granted {
        return Err(Error(format!("`cargo xtask setup {}` installs it", permission::FLAG)));
    }
    install_step(&format!("{package} with apt"), "under a minute", || install(package, &[package]))
}

fn is_installed(package: &str) -> Result<bool> {
    let query = ["--show", "--showformat=${db:Status-Status}", package];
    Ok(Process::new("dpkg-query")?.args(query).capture().text == "installed")
}

/// Installs Debian packages, logging under `name`. The caller must have obtained permission.
fn install(name: &str, packages: &[&str]) -> Result {
    let mut install = vec!["apt-get", "install", "-y", "--no-install-recommends", "--no-remove"];
    install.extend(packages);
    for (step, command) in [("update", &["apt-get", "update"][..]), ("install", &install)] {
        let process = as_root(command)?.ok_or_else(|| {
            Error(format!(
                "installing packages requires root; run\n\n  \
                 sudo apt-get update && sudo {}\n\nand try again",
                install.join(" ")
            ))
        })?;
        process
            .env("DEBIAN_FRONTEND", "noninteractive")
            .run_logged(&format!("apt-{step}-{name}"), None)?;
    }
    Ok(())
}

/// Whether this system uses apt.
fn has_apt() -> Result<bool> {
    Ok(paths::which("apt-get")?.is_some() && paths::which("apt-cache")?.is_some())
}

/// Whether apt can install all the packages. This may update the package lists, so the caller
/// must have obtained permission.
fn has_packages(packages: &[&str]) -> Result<bool> {
    if are_listed(packages)? {
        return Ok(true);
    }
    // A fresh machine has no package lists yet.
    if let Some(process) = as_root(&["apt-get", "update"])? {
        process.run_logged("apt-update", None)?;
    }
    are_listed(packages)
}

/// Whether apt's current lists have all the packages.
fn are_listed(packages: &[&str]) -> Result<bool> {
    let output =
        Process::new("apt-cache")?.args(["policy"]).args(packages).env("LC_ALL", "C").capture();
    let candidates = output.text.lines().filter(|line| {
        line.trim().strip_prefix("Candidate:").is_some_and(|version| version.trim() != "(none)")
    });
    Ok(candidates.count() >= packages.len())
}

/// Prepares a command to run as root, directly or through sudo, which may ask for a password on
/// a terminal. Returns `None` without root access. The caller must have obtained permission.
fn as_root(command: &[&str]) -> Result<Option<Process>> {
    let [program, args @ ..] = command else {
        return Ok(None);
    };
    if permission::is_root()? {
        return Ok(Some(Process::new(program)?.args(args)));
    }
    if paths::which("sudo")?.is_none() {
        return Ok(None);
    }
    let authenticated = Process::new("sudo")?.args(["-n", "true"]).capture().success
        || io::stdin().is_terminal() && Process::new("sudo")?.args(["-v"]).run_interactive()?;
    if !authenticated {
        return Ok(None);
    }
    Ok(Some(Process::new("sudo")?.args(["-n"]).args(command)))
}
