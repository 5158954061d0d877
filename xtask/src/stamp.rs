//! Files whose time records when something was built.

use std::path::{Path, PathBuf};
use std::time::SystemTime;
use std::{fs, io};

/// Whether the stamp was written after the last change at or below each path. A missing file counts
/// as changed.
pub(crate) fn is_current(stamp: &Path, paths: &[PathBuf]) -> bool {
    let Ok(built) = last_change(stamp) else { return false };
    paths.iter().all(|path| last_change(path).is_ok_and(|changed| changed <= built))
}

/// The time of a directory changes when an entry is added, removed or renamed.
fn last_change(path: &Path) -> io::Result<SystemTime> {
    let metadata = fs::metadata(path)?;
    let mut latest = metadata.modified()?;

    if metadata.is_dir() {
        for entry in fs::read_dir(path)? {
            latest = latest.max(last_change(&entry?.path())?);
        }
    }
    Ok(latest)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::paths;

    #[test]
    fn a_later_or_missing_input_outdates_the_stamp() {
        let dir = paths::target().join("tmp/stamp");
        let _ = fs::remove_dir_all(&dir);
        fs::create_dir_all(dir.join("www/styles")).unwrap();

        let write = |name: &str, hours: u64| {
            let time = SystemTime::now() + Duration::from_hours(hours);
            fs::File::create(dir.join(name)).unwrap().set_modified(time).unwrap();
        };
        let is_current_with = |input: &str| is_current(&dir.join("stamp"), &[dir.join(input)]);

        write("www/styles/base.css", 1);
        assert!(!is_current_with("www"), "nothing was built yet");

        write("stamp", 2);
        assert!(is_current_with("www"));
        assert!(!is_current_with("dist"));

        write("www/styles/base.css", 3);
        assert!(!is_current_with("www"));
    }
}
