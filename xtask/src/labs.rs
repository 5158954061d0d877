//! The Maven projects in `examples/`, and the archives in which the page offers them.

use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Cursor, Write};
use std::path::{Path, PathBuf};

use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, DateTime, System, ZipWriter};

use crate::{Error, Result, paths};

/// The files and folders that belong to a project. Build output and editor settings do not.
const PARTS: [&str; 5] = [".mvn", "README.md", "pom.xml", "setup.sh", "src"];

/// The contents of a project's files, by their path in it.
pub(crate) type Files = BTreeMap<String, String>;

/// A lab, named after the RocketMQ client that it uses.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Lab {
    Client4,
    Client5,
}

impl Lab {
    pub(crate) const ALL: [Self; 2] = [Self::Client4, Self::Client5];

    /// Returns the name of the archive, and of the only folder in it.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Client4 => "lockstep-lab-client-4",
            Self::Client5 => "lockstep-lab-client-5",
        }
    }

    /// Returns the project's folder in the repository.
    pub(crate) fn folder(self) -> PathBuf {
        paths::root().join(match self {
            Self::Client4 => "examples/lab-client-4",
            Self::Client5 => "examples/lab-client-5",
        })
    }

    /// Reads the project from the repository.
    pub(crate) fn files(self) -> Result<Files> {
        read_project(&self.folder())
    }

    /// Returns the location of the archive in a built page.
    pub(crate) fn archive_path(self, page: &Path) -> PathBuf {
        page.join("labs").join(format!("{}.zip", self.name()))
    }
}

/// Adds the archives to a built page.
pub(crate) fn write_archives(page: &Path) -> Result {
    for lab in Lab::ALL {
        let path = lab.archive_path(page);
        fs::create_dir_all(path.parent().unwrap_or(page))?;
        fs::write(path, archive(lab.name(), &lab.files()?)?)?;
    }
    Ok(())
}

/// Packs files into one folder. The bytes depend on neither the time nor the operating system.
fn archive(folder: &str, files: &Files) -> io::Result<Vec<u8>> {
    let options = SimpleFileOptions::default()
        .compression_method(CompressionMethod::Stored)
        .last_modified_time(DateTime::default())
        .system(System::Unix)
        .unix_permissions(0o644);

    let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
    for (path, text) in files {
        writer.start_file(format!("{folder}/{path}"), options)?;
        writer.write_all(text.as_bytes())?;
    }
    Ok(writer.finish()?.into_inner())
}

fn read_project(project: &Path) -> Result<Files> {
    let mut files = Files::new();
    let mut pending = PARTS.map(String::from).to_vec();

    while let Some(name) = pending.pop() {
        let path = project.join(&name);
        if path.is_dir() {
            for entry in fs::read_dir(&path)? {
                let child = entry?.file_name().to_string_lossy().into_owned();
                if !child.starts_with('.') {
                    pending.push(format!("{name}/{child}"));
                }
            }
        } else {
            let text = fs::read_to_string(&path)
                .map_err(|error| Error(format!("cannot read {}: {error}", path.display())))?;
            files.insert(name, text);
        }
    }
    Ok(files)
}

#[cfg(test)]
mod tests {
    use zip::ZipArchive;

    use super::*;

    /// The Java files that have the same name in both labs, but not the same content.
    const CLIENT_SPECIFIC: [&str; 3] = ["/Billing.java", "/Client.java", "/Shop.java"];

    /// Writes the archives to a new folder, and unpacks one as a learner would.
    fn download(lab: Lab, test: &str) -> (PathBuf, Vec<u8>) {
        let page = paths::target().join("tmp").join(test);
        let _ = fs::remove_dir_all(&page);
        write_archives(&page).unwrap();

        let bytes = fs::read(page.join(format!("labs/{}.zip", lab.name()))).unwrap();
        ZipArchive::new(Cursor::new(&bytes)).unwrap().extract(&page).unwrap();
        (page.join(lab.name()), bytes)
    }

    #[test]
    fn each_archive_unpacks_to_the_whole_project() {
        for lab in Lab::ALL {
            let (project, _) = download(lab, "lab-whole");

            assert!(project.join("src/main/java/lab/Main.java").is_file());
            assert_eq!(read_project(&project).unwrap(), lab.files().unwrap());
        }
    }

    #[test]
    fn a_used_copy_of_a_project_gives_the_same_archive() {
        let lab = Lab::Client4;
        let (project, original) = download(lab, "lab-used");
        fs::create_dir(project.join("target")).unwrap();
        fs::write(project.join("target/servers.log"), "started").unwrap();
        fs::write(project.join("src/.DS_Store"), [0xff]).unwrap();

        let repacked = archive(lab.name(), &read_project(&project).unwrap()).unwrap();

        assert!(repacked == original);
        let mut repacked = ZipArchive::new(Cursor::new(repacked)).unwrap();
        assert_eq!(repacked.by_index(0).unwrap().last_modified().unwrap().year(), 1980);
    }

    #[test]
    fn the_shared_java_files_are_equal() {
        let client_4 = Lab::Client4.files().unwrap();
        let client_5 = Lab::Client5.files().unwrap();

        let mut compared = 0;
        for (path, text) in &client_4 {
            let is_specific = CLIENT_SPECIFIC.iter().any(|name| path.ends_with(name));
            if path.ends_with(".java") && !is_specific {
                assert!(client_5.get(path) == Some(text), "{path} differs between the labs");
                compared += 1;
            }
        }
        assert!(compared > 0);
    }
}
