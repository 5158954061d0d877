//! Class paths of Maven projects.

use std::path::Path;
use std::{env, fs};

use hmac_sha256::Hash;

use crate::process::Process;
use crate::{Result, paths};

const GOAL: &str = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath";
const DIGEST_BYTES: usize = 8;

/// Returns the class path of the project in a directory. `name` labels the log.
///
/// Maven runs only if these options and this `pom.xml` are new, or if a jar has been deleted.
pub(crate) fn class_path(name: &str, project: &Path, options: &[String]) -> Result<String> {
    let mut hash = Hash::new();
    hash.update(fs::read(project.join("pom.xml"))?);
    hash.update(options.join(" "));
    let digest: String =
        hash.finalize()[..DIGEST_BYTES].iter().map(|byte| format!("{byte:02x}")).collect();
    let list = paths::cache()?.join("class-paths").join(format!("{name}-{digest}.txt"));

    let cached = fs::read_to_string(&list).unwrap_or_default();
    if !cached.is_empty() && env::split_paths(&cached).all(|jar| jar.exists()) {
        return Ok(cached);
    }

    // The optimising compiler does not pay off in a run of seconds.
    let inherited = env::var("MAVEN_OPTS").unwrap_or_default();
    Process::new("mvn")?
        .env("MAVEN_OPTS", format!("-XX:TieredStopAtLevel=1 {inherited}"))
        .current_dir(project)
        .args(["--batch-mode", GOAL])
        .args(options)
        .args([format!("-Dmdep.outputFile={}", list.display())])
        .run_logged(&format!("maven-{name}"), None)?;
    Ok(fs::read_to_string(list)?)
}
