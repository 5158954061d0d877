//! The standard library for wasm32: from rustup, or built once for Debian's compiler.

use std::fs;
use std::path::Path;
use std::time::Duration;

use super::permission::{self, Permission};
use super::{install_step, report_ready, system};
use crate::process::{Process, shell_quote};
use crate::toolchain::{
    DEBIAN, DEBIAN_LIBRARIES, TARGET, VERSION_STAMP, WasmToolchain, debian_version,
};
use crate::{Error, Result, paths};

/// Timeout for a whole rustup command.
const RUSTUP_TIMEOUT: Duration = Duration::from_secs(300);

/// Timeout in seconds for a stalled download.
const RUSTUP_DOWNLOAD_TIMEOUT_SECS: &str = "30";

const COMPILER_PACKAGES: [&str; 6] =
    ["rustc-web", "cargo-web", "rust-web-src", "rust-web-llvm", "lld-22", "rust-web-clippy"];

/// Ensures that a compiler can build for wasm32 and returns it.
pub(super) fn ensure(permission: Permission) -> Result<WasmToolchain> {
    match WasmToolchain::detect()? {
        Some(WasmToolchain::Native) => report_ready("standard library for wasm32"),
        Some(WasmToolchain::Debian) => {
            report_ready("standard library for wasm32, for Debian's compiler")
        }
        None => {
            if let Err(error) = install_with_rustup() {
                println!("     rustup failed: {}", first_error(&error.0));
                install_debian_compiler(&error, permission)?;
            }
        }
    }
    WasmToolchain::detect()?.ok_or_else(|| {
        Error(format!("the standard library for {TARGET} is still missing after installation"))
    })
}

fn install_with_rustup() -> Result {
    install_step("standard library for wasm32 with rustup", "seconds", || {
        let process = Process::new("rustup")?
            .args(["target", "add", TARGET])
            .env("RUSTUP_MAX_RETRIES", "1")
            .env("RUSTUP_DOWNLOAD_TIMEOUT", RUSTUP_DOWNLOAD_TIMEOUT_SECS);
        process.run_logged("rustup", Some(RUSTUP_TIMEOUT))
    })
}

/// The start of the first error line in rustup's output.
fn first_error(output: &str) -> String {
    const MAX_CHARS: usize = 100;
    let mut lines = output.lines().map(str::trim);
    let error = lines.find(|line| line.starts_with("error:"));
    error.or_else(|| output.lines().next()).unwrap_or_default().chars().take(MAX_CHARS).collect()
}

fn install_debian_compiler(rustup_error: &Error, permission: Permission) -> Result {
    let failure = |detail: &str| {
        Error(format!(
            "{rustup_error}\n\nBuilding the page needs the standard library for {TARGET}. Check \
             the network and run\n\n  rustup target add {TARGET}\n\n{detail}"
        ))
    };
    let unavailable = "The fallback compiler (Debian's rustc-web) is not available on this system.";
    if paths::which("rustup")?.is_none() || !system::has_apt()? {
        return Err(failure(unavailable));
    }
    if !permission.confirm("Install Debian's rustc-web as a second Rust compiler?")? {
        return Err(failure(&format!(
            "To install Debian's rustc-web as a second compiler instead, run `cargo xtask setup {}`.",
            permission::FLAG
        )));
    }
    if !system::has_packages(&COMPILER_PACKAGES)? {
        return Err(failure(unavailable));
    }
    println!("     Falling back to Debian's compiler for the page.");
    let version = debian_version()?;
    if version.is_empty()
        || !Path::new("/usr/bin/cargo").exists()
        || !Path::new("/usr/bin/cargo-clippy").exists()
    {
        install_step("Debian's Rust compiler with apt", "about a minute", || {
            system::install("compiler", &COMPILER_PACKAGES)
        })?;
    }
    install_step("standard library for wasm32 from source", "1 to 3 minutes", build_std)?;
    let link = Process::new("rustup")?.args(["toolchain", "link", DEBIAN, "/usr"]);
    link.run_logged("rustup-link", Some(RUSTUP_TIMEOUT))
}

/// Builds the standard library as a dependency of an empty crate and installs it. Bitcode is
/// embedded because link-time optimization needs it.
fn build_std() -> Result {
    let dir = paths::cache()?.join("wasm-std");
    let library = dir.join("lib");
    let version = debian_version()?;
    // An earlier run without root access may have built the library but not installed it.
    if fs::read_to_string(library.join(VERSION_STAMP)).unwrap_or_default() != version {
        fs::create_dir_all(dir.join("src"))?;
        fs::write(
            dir.join("Cargo.toml"),
            "[package]\nname = \"empty\"\nedition = \"2024\"\n[workspace]\n",
        )?;
        fs::write(dir.join("src/lib.rs"), "#![no_std]\n")?;
        let target = dir.join("target");
        Process::new("/usr/bin/cargo")?
            .args(["build", "--release", "-Zbuild-std=std,panic_abort,test", "--target", TARGET])
            .current_dir(&dir)
            .env("RUSTC", "/usr/bin/rustc")
            .env("RUSTC_BOOTSTRAP", "1")
            .env("RUSTFLAGS", "-Cembed-bitcode=yes")
            .env("CARGO_TARGET_DIR", &target)
            .run_logged("wasm-std", None)?;
        copy_rlibs(&target.join(TARGET).join("release/deps"), &library)?;
        fs::write(library.join(VERSION_STAMP), version)?;
        fs::remove_dir_all(&target)?;
    }
    install_library(&library)
}

/// Copies the empty crate's dependencies, but not the crate itself.
fn copy_rlibs(built: &Path, library: &Path) -> Result {
    if library.exists() {
        fs::remove_dir_all(library)?;
    }
    fs::create_dir_all(library)?;
    for entry in fs::read_dir(built)?.flatten() {
        let name = entry.file_name();
        let text = name.to_string_lossy();
        if text.ends_with(".rlib") && !text.starts_with("libempty-") {
            fs::copy(entry.path(), library.join(&name))?;
        }
    }
    Ok(())
}

/// Copies the library into the compiler's sysroot. An older copy is removed, because two
/// versions would be ambiguous.
fn install_library(library: &Path) -> Result {
    let destination =
        Path::new(DEBIAN_LIBRARIES).parent().map(Path::to_string_lossy).unwrap_or_default();
    let from = shell_quote(&library.to_string_lossy());
    let script =
        format!("rm -rf {destination} && mkdir -p {destination} && cp -r {from} {destination}/");
    match system::as_root(&["sh", "-c", &script])? {
        Some(process) => process.run_logged("wasm-std-copy", None),
        None => Err(Error(format!(
            "the library is built, but installing it requires root; run\n\n  \
             sudo sh -c {}\n\nand try again",
            shell_quote(&script)
        ))),
    }
}
