//! Installation of trunk and wasm-bindgen: prebuilt where possible, compiled as a fallback.

use std::env::consts::EXE_SUFFIX;
use std::ffi::OsStr;
use std::fs;
use std::path::Path;

use super::{conda, install_step, report_ready, DOWNLOAD_TIMEOUT};
use crate::process::Process;
use crate::{paths, versions, Error, Result};

struct Tool {
    /// Package name, the same for Cargo and conda-forge.
    package: &'static str,
    version: &'static str,
    /// The executables that the project needs from the package.
    programs: &'static [&'static str],
    on_conda_forge: bool,
    /// Whether to compile with the package's own lock file.
    locked: bool,
    compile_estimate: &'static str,
}

const TRUNK: Tool = Tool {
    package: "trunk",
    version: versions::TRUNK,
    programs: &["trunk"],
    on_conda_forge: true,
    locked: true,
    compile_estimate: "3 to 11 minutes",
};

const WASM_BINDGEN: Tool = Tool {
    package: "wasm-bindgen-cli",
    version: versions::WASM_BINDGEN,
    programs: &["wasm-bindgen", "wasm-bindgen-test-runner"],
    on_conda_forge: false,
    // Its lock file may name crate versions that are not available.
    locked: false,
    compile_estimate: "1 to 4 minutes",
};

/// Ensures that the pinned versions of trunk and wasm-bindgen are installed.
pub fn ensure() -> Result {
    TRUNK.ensure()?;
    WASM_BINDGEN.ensure()
}

/// Whether typing `trunk` in the user's shell runs the pinned version.
pub fn trunk_is_on_user_path() -> Result<bool> {
    which::which("trunk").map_or(Ok(false), |trunk| has_version(trunk, TRUNK.version))
}

impl Tool {
    fn ensure(&self) -> Result {
        let title = format!("{} {}", self.package, self.version);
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
        let install_prebuilt = |source: &str, install: &dyn Fn() -> Result| {
            let result = install_step(&format!("{title} with {source}"), "prebuilt", || {
                install()?;
                self.verify(&root)
            });
            result
                .inspect_err(|error| println!("     {error}\n     Trying another source."))
                .is_ok()
        };
        if paths::which("cargo-binstall")?.is_some()
            && install_prebuilt("cargo-binstall", &|| self.binstall(&root))
        {
            return Ok(());
        }
        for client in conda::clients()? {
            if self.on_conda_forge
                && install_prebuilt(client, &|| self.install_from_conda_forge(client, &root))
            {
                return Ok(());
            }
        }
        install_step(&format!("{title} from source"), self.compile_estimate, || {
            self.compile(&root)?;
            self.verify(&root)
        })
    }

    fn is_installed(&self) -> Result<bool> {
        for program in self.programs {
            if !has_version(program, self.version)? {
                return Ok(false);
            }
        }
        Ok(true)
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
            self.package, self.version
        )))
    }

    fn binstall(&self, root: &Path) -> Result {
        Process::new("cargo")?
            .args(["binstall", "--no-confirm", "--force", "--disable-strategies", "compile"])
            .args([Path::new("--root"), root])
            .args([format!("{}@{}", self.package, self.version)])
            .run_logged(&format!("{}-binstall", self.package), Some(DOWNLOAD_TIMEOUT))
    }

    /// Installs into a temporary conda environment and copies the executables out of it.
    fn install_from_conda_forge(&self, client: &str, root: &Path) -> Result {
        conda::install(client, self.package, &format!("=={}", self.version))?;
        let bin = root.join("bin");
        fs::create_dir_all(&bin)?;
        for program in self.programs {
            let source = conda::program(self.package, program)?
                .ok_or_else(|| Error(format!("the conda package has no {program}")))?;
            fs::copy(source, bin.join(format!("{program}{EXE_SUFFIX}")))?;
        }
        Ok(fs::remove_dir_all(conda::prefix(self.package)?)?)
    }

    fn compile(&self, root: &Path) -> Result {
        install(self.package, self.version, root, self.locked.then_some("--locked").as_slice())
    }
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

/// Whether `program --version` prints `NAME VERSION` with the given version.
fn has_version(program: impl AsRef<OsStr>, version: &str) -> Result<bool> {
    let output = Process::new(program)?.args(["--version"]).capture();
    Ok(output.text.split_whitespace().nth(1) == Some(version))
}
