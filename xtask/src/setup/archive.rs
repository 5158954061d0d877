//! Prebuilt programs from the release archives of their projects, through curl and tar.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs;
use std::path::Path;

use super::DOWNLOAD_TIMEOUT;
use crate::process::Process;
use crate::{Error, Result};

/// Returns the target for which both trunk and wasm-bindgen publish programs that run here.
pub fn target() -> Option<&'static str> {
    match (OS, ARCH) {
        ("linux", "x86_64") => Some("x86_64-unknown-linux-musl"),
        ("linux", "aarch64") => Some("aarch64-unknown-linux-gnu"),
        ("macos", "x86_64") => Some("x86_64-apple-darwin"),
        ("macos", "aarch64") => Some("aarch64-apple-darwin"),
        ("windows", "x86_64") => Some("x86_64-pc-windows-msvc"),
        _ => None,
    }
}

/// Downloads an archive and moves `programs` to `root/bin`. They may be at its top or in a folder.
pub fn install(url: &str, programs: &[&str], root: &Path, log: &str) -> Result {
    let scratch = root.join(format!("{log}-download"));
    fs::create_dir_all(&scratch)?;
    let installed =
        unpack(url, &scratch, log).and_then(|()| move_programs(&scratch, programs, root));
    fs::remove_dir_all(&scratch)?;
    installed
}

fn unpack(url: &str, scratch: &Path, log: &str) -> Result {
    Process::new("curl")?
        .args(["--fail", "--location", "--silent", "--show-error", "--connect-timeout", "10"])
        .args(["--output", "archive", url])
        .current_dir(scratch)
        .run_logged(log, Some(DOWNLOAD_TIMEOUT))?;
    // The tar of Windows also reads zip files.
    Process::new("tar")?.args(["-xf", "archive"]).current_dir(scratch).run_logged(log, None)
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

    #[test]
    fn programs_are_taken_from_an_archive_and_a_failure_leaves_nothing_behind() {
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
        let install = |file: &str, programs: &[&str]| {
            install(&format!("{url}{file}"), programs, &root, "archive-test")
        };

        assert!(install("missing.tar.gz", &["top"]).unwrap_err().0.contains("404"));
        assert!(install("index.html", &["top"]).unwrap_err().0.contains("`tar "));
        assert_eq!(fs::read_dir(&root).unwrap().count(), 0);
        assert!(install("tool.tar.gz", &["other"]).unwrap_err().0.contains("has no other"));

        install("tool.tar.gz", &["top", "nested"]).unwrap();
        let installed = |name| fs::read_to_string(root.join("bin").join(name)).unwrap();
        assert_eq!([installed(top), installed(nested)], ["first", "second"]);
        assert_eq!(fs::read_dir(&root).unwrap().count(), 1);
    }
}
