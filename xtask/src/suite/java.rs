//! Compiles the Java that users get: the labs and the Code pane's files.

use std::fs;
use std::path::Path;

use super::counts::{Counts, Runner};
use crate::labs::Lab;
use crate::process::Process;
use crate::setup::permission::Permission;
use crate::{Error, Result, maven, paths, setup, versions};

/// A native test writes the Code pane's files to `ARTIFACT/VERSION` in this folder.
const GENERATED: &str = "target/java/generated";

/// The oldest Java that the generated files name. People paste them into existing applications.
const JAVA_OF_GENERATED: &str = "11";

/// Compiles each lab with its own dependencies, and each generated file with the one that it names.
pub(super) fn compile() -> Result<Counts> {
    setup::for_java(Permission::detect()?)?;

    let mut counts = Counts::default();
    for lab in Lab::ALL {
        let class_path = maven::class_path(lab.name(), &lab.folder(), &[])?;
        counts += javac(&lab.folder().join("src/main/java/lab"), &class_path, versions::JAVA)?;
    }

    let generated = paths::root().join(GENERATED);
    if !generated.exists() {
        return Err(Error(format!("the native tests have not written {GENERATED}")));
    }
    for artifact in file_names(&generated)? {
        for version in file_names(&generated.join(&artifact))? {
            let class_path = client_class_path(&artifact, &version)?;
            let folder = generated.join(&artifact).join(version);
            counts += javac(&folder, &class_path, JAVA_OF_GENERATED)?;
        }
    }
    Ok(counts)
}

fn client_class_path(artifact: &str, version: &str) -> Result<String> {
    let project = paths::root().join("xtask/src/suite/client");
    let options = [format!("-Dclient.artifact={artifact}"), format!("-Dclient.version={version}")];
    maven::class_path(&format!("{artifact}-{version}"), &project, &options)
}

/// Compiles all files of a folder in one call.
fn javac(folder: &Path, class_path: &str, java_release: &str) -> Result<Counts> {
    let files = file_names(folder)?;
    println!("{}: {} files", folder.display(), files.len());

    let output = Process::new("javac")?
        .current_dir(folder)
        .env("CLASSPATH", class_path)
        // The optimising compiler does not pay off in a run of seconds.
        .args(["-J-XX:TieredStopAtLevel=1", "-Xlint:all", "-Werror", "-proc:none"])
        // The default charset of Chinese Windows, where the `-encoding` that the files name matters.
        .args(["-J-Dfile.encoding=GBK", "-encoding", "UTF-8", "--release", java_release])
        .args([Path::new("-d"), &paths::root().join("target/java/classes")])
        .args(files)
        .run_streaming()?;
    Ok(Runner::ExitStatus.count(output.success, &output.text))
}

fn file_names(folder: &Path) -> Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder)? {
        names.push(entry?.file_name().to_string_lossy().into_owned());
    }
    names.retain(|name| !name.starts_with('.'));
    names.sort();
    Ok(names)
}
