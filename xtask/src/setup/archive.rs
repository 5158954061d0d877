//! Prebuilt programs from the release archives of their projects, through curl and tar.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::path::{Path, PathBuf};
use std::{env, fs};

use super::DOWNLOAD_TIMEOUT;
use crate::process::Process;
use crate::{Error, Result};

/// Names of the downloads in the scratch directory.
const ARCHIVE: &str = "archive";
const CHECKSUM: &str = "checksum";

/// The URLs of a release archive and of the file with its SHA-256 checksum.
pub(super) struct Release {
    pub archive: String,
    pub checksum: String,
}

/// Returns the target for which both trunk and wasm-bindgen publish programs that run here.
pub(super) fn target() -> Option<&'static str> {
    match (OS, ARCH) {
        ("linux", "x86_64") => Some("x86_64-unknown-linux-musl"),
        ("linux", "aarch64") => Some("aarch64-unknown-linux-gnu"),
        ("macos", "x86_64") => Some("x86_64-apple-darwin"),
        ("macos", "aarch64") => Some("aarch64-apple-darwin"),
        ("windows", "x86_64") => Some("x86_64-pc-windows-msvc"),
        _ => None,
    }
}

/// Downloads and verifies an archive, and moves `programs` to `root/bin`. They may be at its top or
/// in a folder.
pub(super) fn install(release: &Release, programs: &[&str], root: &Path, log: &str) -> Result {
    let scratch = root.join(format!("{log}-download"));
    fs::create_dir_all(&scratch)?;
    let installed =
        unpack(release, &scratch, log).and_then(|()| move_programs(&scratch, programs, root));
    fs::remove_dir_all(&scratch)?;
    installed
}

fn unpack(release: &Release, scratch: &Path, log: &str) -> Result {
    for (url, file) in [(&release.checksum, CHECKSUM), (&release.archive, ARCHIVE)] {
        Process::new("curl")?
            .args(["--fail", "--location", "--silent", "--show-error", "--connect-timeout", "10"])
            .args(["--output", file, url])
            .current_dir(scratch)
            .run_logged(log, Some(DOWNLOAD_TIMEOUT))?;
    }

    // The file's name may follow the checksum, as in the output of `sha256sum`.
    let published = fs::read_to_string(scratch.join(CHECKSUM))?;
    let expected = published.split_whitespace().next().unwrap_or_default();
    let actual = sha256(&fs::read(scratch.join(ARCHIVE))?);
    if !actual.eq_ignore_ascii_case(expected) {
        println!("     The download does not match its published checksum and is discarded.");
        return Err(Error(format!(
            "{} has the checksum {actual}, not `{expected}`",
            release.archive
        )));
    }

    Process::new(tar())?.args(["-xf", ARCHIVE]).current_dir(scratch).run_logged(log, None)
}

fn sha256(content: &[u8]) -> String {
    hmac_sha256::Hash::hash(content).map(|byte| format!("{byte:02x}")).concat()
}

/// Returns the tar to run. That of Windows reads zip files, but the GNU tar that Git Bash puts
/// before it on `PATH` does not.
fn tar() -> PathBuf {
    match env::var_os("SystemRoot") {
        Some(windows) if cfg!(windows) => Path::new(&windows).join(r"System32\tar.exe"),
        _ => PathBuf::from("tar"),
    }
}

fn move_programs(scratch: &Path, programs: &[&str], root: &Path) -> Result {
    let mut folders = vec![scratch.to_owned()];
    folders.extend(fs::read_dir(scratch)?.flatten().map(|entry| entry.path()));
    let bin = root.join("bin");
    fs::create_dir_all(&bin)?;
    for program in programs {
        let name = format!("{program}{EXE_SUFFIX}");
        let file = folders.iter().map(|folder| folder.join(&name)).find(|file| file.is_file());
        let file = file.ok_or_else(|| Error(format!("the archive has no {name}")))?;
        fs::rename(file, bin.join(name))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{paths, static_server};

    /// The SHA-256 of `not an archive`.
    const CHECKSUM_OF_TEXT: &str =
        "6bbf954ab0045bc546f16a6db16c95afef820dccd807348411ea924dabb972e9";

    #[test]
    fn programs_are_taken_from_a_verified_archive_and_a_failure_leaves_nothing_behind() {
        let dir = paths::target().join("tmp/archive");
        let _ = fs::remove_dir_all(&dir);
        fs::create_dir_all(dir.join("tool-1.0")).unwrap();
        let [top, nested] = ["top", "nested"].map(|name| format!("{name}{EXE_SUFFIX}"));
        fs::write(dir.join("index.html"), "not an archive").unwrap();
        fs::write(dir.join(&top), "first").unwrap();
        fs::write(dir.join("tool-1.0").join(&nested), "second").unwrap();
        let tar = Process::new("tar").unwrap().args(["-czf", "tool.tar.gz", &top, "tool-1.0"]);
        assert!(tar.current_dir(&dir).capture().success);
        let (url, root) = (static_server::start(dir.clone()).unwrap(), dir.join("root"));
        let install = |file: &str, checksum: &str, programs: &[&str]| {
            fs::write(dir.join("sum"), checksum).unwrap();
            let release =
                Release { archive: format!("{url}{file}"), checksum: format!("{url}sum") };
            install(&release, programs, &root, "archive-test")
        };
        let error = |file, checksum, program| install(file, checksum, &[program]).unwrap_err().0;
        let checksum = sha256(&fs::read(dir.join("tool.tar.gz")).unwrap());

        assert!(error("missing.tar.gz", &checksum, "top").contains("404"));
        assert!(error("index.html", CHECKSUM_OF_TEXT, "top").contains(" -xf "));
        for wrong in [CHECKSUM_OF_TEXT, ""] {
            assert!(error("tool.tar.gz", wrong, "top").contains("has the checksum"));
        }
        assert_eq!(fs::read_dir(&root).unwrap().count(), 0);
        assert!(error("tool.tar.gz", &checksum, "other").contains("has no other"));

        install("tool.tar.gz", &format!("{checksum}\n"), &["top"]).unwrap();
        install("tool.tar.gz", &format!("{checksum}  tool.tar.gz\n"), &["top", "nested"]).unwrap();
        let installed = |name| fs::read_to_string(root.join("bin").join(name)).unwrap();
        assert_eq!([installed(top), installed(nested)], ["first", "second"]);
        assert_eq!(fs::read_dir(&root).unwrap().count(), 1);
    }
}
