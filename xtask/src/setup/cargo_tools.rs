//! Installation of trunk and wasm-bindgen: prebuilt where possible, compiled as a fallback.

use std::env::consts::EXE_SUFFIX;
use std::ffi::OsStr;
use std::fs;
use std::path::Path;

use super::{DOWNLOAD_TIMEOUT, archive, conda, install_step, report_ready};
use crate::process::{self, Process};
use crate::{Error, Result, paths, versions};

/// The package that builds wasm-bindgen and its test runner where there are no prebuilt ones.
pub(crate) const BINDGEN_PACKAGE: &str = "xtask/bindgen";

pub(super) struct Tool {
    title: &'static str,
    /// Package name, the same for Cargo and conda-forge.
    package: &'static str,
    /// The version that is downloaded or compiled.
    version: &'static str,
    /// The oldest version that works, if others than `version` do.
    minimum: Option<&'static str>,
    /// The executables that the project needs from the package.
    programs: &'static [&'static str],
    on_conda_forge: bool,
    /// Returns the URL of the release archive for a target.
    archive: fn(version: &str, target: &str) -> String,
    /// The extension that, appended to that URL, gives the URL of its checksum.
    checksum_extension: &'static str,
    source: Source,
    compile_estimate: &'static str,
}

enum Source {
    /// The package on crates.io, with its lock file.
    Registry,
    /// [`BINDGEN_PACKAGE`], with these features.
    Bindgen(&'static str),
}

pub(super) const TRUNK: Tool = Tool {
    title: "trunk",
    package: "trunk",
    version: versions::TRUNK,
    minimum: Some(versions::TRUNK_MIN),
    programs: &["trunk"],
    on_conda_forge: true,
    archive: |version, target| {
        let extension = if cfg!(windows) { "zip" } else { "tar.gz" };
        let releases = "https://github.com/trunk-rs/trunk/releases/download";
        format!("{releases}/v{version}/trunk-{target}.{extension}")
    },
    checksum_extension: "sha256",
    source: Source::Registry,
    compile_estimate: "about 11 minutes on two cores",
};

pub(super) const WASM_BINDGEN: Tool = Tool {
    title: "wasm-bindgen",
    package: "wasm-bindgen-cli",
    version: versions::WASM_BINDGEN,
    minimum: None,
    programs: &["wasm-bindgen"],
    on_conda_forge: false,
    archive: |version, target| {
        let releases = "https://github.com/wasm-bindgen/wasm-bindgen/releases/download";
        format!("{releases}/{version}/wasm-bindgen-{version}-{target}.tar.gz")
    },
    checksum_extension: "sha256sum",
    source: Source::Bindgen(""),
    compile_estimate: "about 3 minutes on two cores, beside the page",
};

/// Includes [`WASM_BINDGEN`], so that what the two share is compiled once.
pub(super) const TEST_RUNNER: Tool = Tool {
    title: "wasm-bindgen and its test runner",
    programs: &["wasm-bindgen", "wasm-bindgen-test-runner"],
    source: Source::Bindgen("test-runner"),
    compile_estimate: "about 2 minutes on two cores",
    ..WASM_BINDGEN
};

/// Whether typing `trunk` in the user's shell runs a version that works.
pub(super) fn trunk_is_on_user_path() -> Result<bool> {
    which::which("trunk").map_or(Ok(false), |trunk| TRUNK.is_usable(trunk))
}

impl Tool {
    /// Ensures that a version that works is installed.
    pub(super) fn ensure(&self) -> Result {
        let title = format!("{} {}", self.title, self.versions());
        if self.is_installed()? {
            report_ready(&title);
            return Ok(());
        }
        // Never replace another version that the user installed.
        let mut root = paths::cargo_home()?;
        for program in self.programs {
            if paths::which(program)?.is_some() {
                root = paths::private_cargo_root()?;
            }
        }
        if self.install_prebuilt(&title, &root)? {
            return Ok(());
        }
        install_step(&format!("{title} from source"), self.compile_estimate, || match self.source {
            Source::Registry => {
                install(self.package, self.version, &root, &["--locked"])?;
                self.verify(&root)
            }
            Source::Bindgen(features) => {
                // The reduced command must not become the one that the user's shell runs.
                let root = paths::private_cargo_root()?;
                install_bindgen(features, &root)?;
                self.verify(&root)
            }
        })
    }

    /// Tries each source of prebuilt programs, and returns whether one has worked.
    fn install_prebuilt(&self, title: &str, root: &Path) -> Result<bool> {
        let attempt = |client: &str, install: &dyn Fn(&str) -> Result| {
            let log = format!("{}-{client}", self.package);
            let result = install_step(&format!("{title} with {client}"), "seconds", || {
                install(&log)?;
                self.verify(root)
            });
            let Err(error) = result else { return Ok(true) };
            // Another source follows, so the reason only goes to the log.
            let log = process::log_path(&log)?;
            fs::write(&log, error.0)?;
            println!("     Not available here, so trying the next source. Log: {}", log.display());
            Result::Ok(false)
        };
        if paths::which("cargo-binstall")?.is_some()
            && attempt("cargo-binstall", &|log| self.binstall(root, log))?
        {
            return Ok(true);
        }
        for client in conda::clients()? {
            if self.on_conda_forge
                && attempt(client, &|_| self.install_from_conda_forge(client, root))?
            {
                return Ok(true);
            }
        }
        let Some(target) = archive::target() else { return Ok(false) };
        let url = (self.archive)(self.version, target);
        let checksum = format!("{url}.{}", self.checksum_extension);
        let release = archive::Release { archive: url, checksum };
        attempt("curl", &|log| archive::install(&release, self.programs, root, log))
    }

    /// Describes the versions that work.
    fn versions(&self) -> String {
        match self.minimum {
            Some(minimum) => format!("{minimum} or later"),
            None => self.version.to_owned(),
        }
    }

    fn accepts(&self, version: &str) -> bool {
        let numbers = |text: &str| -> Vec<u32> {
            text.split(['.', '-']).map_while(|part| part.parse().ok()).collect()
        };
        match self.minimum {
            Some(minimum) => numbers(version) >= numbers(minimum),
            None => version == self.version,
        }
    }

    /// Whether `program --version` prints `NAME VERSION` with a version that works.
    fn is_usable(&self, program: impl AsRef<OsStr>) -> Result<bool> {
        let output = Process::new(program)?.args(["--version"]).capture();
        Ok(output.text.split_whitespace().nth(1).is_some_and(|version| self.accepts(version)))
    }

    fn is_installed(&self) -> Result<bool> {
        for program in self.programs {
            if !self.is_usable(program)? {
                return Ok(false);
            }
        }
        match self.source {
            Source::Registry => Ok(true),
            Source::Bindgen(_) => has_every_trunk_target(),
        }
    }

    /// Checks an installation. A prebuilt binary may not run here, for example because it needs a
    /// newer C library; it is removed so that it does not shadow a working one.
    fn verify(&self, root: &Path) -> Result {
        if self.is_installed()? {
            return Ok(());
        }
        for program in self.programs {
            let file = root.join("bin").join(format!("{program}{EXE_SUFFIX}"));
            if file.exists() {
                fs::remove_file(file)?;
            }
        }
        Err(Error(format!(
            "the installed {} does not run or is not version {}",
            self.package,
            self.versions()
        )))
    }

    fn binstall(&self, root: &Path, log: &str) -> Result {
        Process::new("cargo")?
            .args(["binstall", "--no-confirm", "--force", "--disable-strategies", "compile"])
            .args([Path::new("--root"), root])
            .args([format!("{}@{}", self.package, self.version)])
            .run_logged(log, Some(DOWNLOAD_TIMEOUT))
    }

    /// Installs into a temporary conda environment and copies the executables out of it.
    fn install_from_conda_forge(&self, client: &str, root: &Path) -> Result {
        let constraint = match self.minimum {
            Some(minimum) => format!(">={minimum}"),
            None => format!("=={}", self.version),
        };
        conda::install(client, self.package, &constraint)?;

        let bin = root.join("bin");
        fs::create_dir_all(&bin)?;
        for program in self.programs {
            let source = conda::program(self.package, program)?
                .ok_or_else(|| Error(format!("the conda package has no {program}")))?;
            fs::copy(source, bin.join(format!("{program}{EXE_SUFFIX}")))?;
        }
        Ok(fs::remove_dir_all(conda::prefix(self.package)?)?)
    }
}

/// Whether wasm-bindgen can serve any project from trunk's cache. An older build of
/// [`BINDGEN_PACKAGE`] has the same version, but fewer targets.
fn has_every_trunk_target() -> Result<bool> {
    for target in ["bundler", "deno", "no-modules", "nodejs", "web"] {
        let probe = Process::new("wasm-bindgen")?.args(["--target", target, "--version"]);
        if !probe.capture().success {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Compiles the programs of [`BINDGEN_PACKAGE`] into `root`.
fn install_bindgen(features: &str, root: &Path) -> Result {
    Process::at_low_priority("cargo")?
        .args(["install", "--locked", "--force", "--path", BINDGEN_PACKAGE])
        .args(["--features", features])
        .args([Path::new("--root"), root])
        .args([Path::new("--target-dir"), &paths::target().join("bindgen")])
        .env_remove("RUSTFLAGS")
        .run_logged("wasm-bindgen", None)
}

/// Compiles a package's programs into `root` with `cargo install`.
pub(crate) fn install(package: &str, version: &str, root: &Path, options: &[&str]) -> Result {
    Process::new("cargo")?
        .args(["install", package, "--version", version, "--force"])
        .args(options)
        .args([Path::new("--root"), root])
        // These tools run for seconds but compile for minutes, so optimize them less.
        .env("CARGO_PROFILE_RELEASE_LTO", "off")
        .env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "1")
        .env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16")
        .env_remove("RUSTFLAGS")
        .current_dir(&paths::cache()?)
        .run_logged(package, None)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_later_trunk_works_but_no_other_wasm_bindgen() {
        for (version, works) in [
            ("0.21.2", false),
            ("unknown", false),
            (versions::TRUNK_MIN, true),
            (versions::TRUNK, true),
            ("0.100.0-beta.1", true),
        ] {
            assert_eq!(TRUNK.accepts(version), works, "{version}");
        }

        assert!(WASM_BINDGEN.accepts(versions::WASM_BINDGEN));
        assert!(!WASM_BINDGEN.accepts("0.2.999"));
    }
}
