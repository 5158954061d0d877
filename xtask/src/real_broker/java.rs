//! Builds the Java driver and runs it in namespaces of its own.

use std::env;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};

use super::entries;
use super::spring::Library;
use crate::process::Process;
use crate::{Error, Result, maven, paths, versions};

/// The network namespace has only loopback: some RocketMQ ports listen on every interface, whatever
/// the configuration says. The PID namespace ends every server together with the driver.
const UNSHARE: [&str; 6] =
    ["--map-root-user", "--net", "--pid", "--mount-proc", "--fork", "--kill-child"];

const IN_NAMESPACE: [&str; 4] = ["sh", "-c", r#"ip link set lo up && exec "$@""#, "sh"];

/// The driver mostly waits, so it needs neither the optimising compiler nor a parallel collector.
const JVM_OPTIONS: [&str; 6] = [
    "-Xmx2g",
    "-Xms512m",
    "-Xmn128m",
    "-XX:TieredStopAtLevel=1",
    "-XX:+UseSerialGC",
    "-XX:-UsePerfData",
];

/// Spring 5.2 defines its proxy classes through private members of `java.lang`, and the driver
/// sets a fixture's environment variables through those of `java.util`.
const SPRING_OPTIONS: [&str; 2] =
    ["--add-opens=java.base/java.lang=ALL-UNNAMED", "--add-opens=java.base/java.util=ALL-UNNAMED"];

/// The recorded Spring releases cannot read the class files of newer Java releases.
const JAVA_OF_SPRING: &str = "17";

/// Fails unless the required programs are installed and namespaces can be created.
pub(super) fn check_requirements() -> Result {
    for program in ["unshare", "ip", "java", "javac", "mvn"] {
        if paths::which(program)?.is_none() {
            return Err(Error(format!(
                "`{program}` is not on PATH; real-broker needs Linux with util-linux and iproute2, \
                 JDK 25 and Maven"
            )));
        }
    }
    if isolated()?.args(["true"]).capture().success {
        return Ok(());
    }
    Err(Error(format!(
        "refusing to start RocketMQ without a network namespace: `unshare {} true` must succeed, \
         which needs unprivileged user namespaces or root",
        UNSHARE.join(" ")
    )))
}

/// Prepares a command that runs its further arguments in new namespaces.
pub(super) fn isolated() -> Result<Process> {
    Ok(Process::new("unshare")?.args(UNSHARE).args(IN_NAMESPACE))
}

/// The driver, compiled for one release.
pub(super) struct Driver {
    class_path: OsString,
    main_class: &'static str,
    jvm_options: &'static [&'static str],
}

impl Driver {
    /// Builds the driver that records scenarios.
    pub(super) fn for_recording(release: &str, scratch: &Path) -> Result<Self> {
        let class_path = build_with_cluster(release, Vec::new(), scratch)?;
        Ok(Self { class_path, main_class: "lockstep.Main", jvm_options: &[] })
    }

    /// Builds the driver that runs the Code pane's files.
    pub(super) fn for_code(release: &str, scratch: &Path) -> Result<Self> {
        let mut files = entries(&source().join("code"))?;
        files.extend(["advice/Job.java", "advice/Mqadmin.java"].map(|file| source().join(file)));
        let class_path = build_with_cluster(release, files, scratch)?;
        Ok(Self { class_path, main_class: "lockstep.CodeMain", jvm_options: &[] })
    }

    /// Builds the driver that checks advice. `maven_options` select further libraries.
    pub(super) fn for_advice(
        release: &str,
        maven_options: &[String],
        scratch: &Path,
    ) -> Result<Self> {
        let mut files = entries(&source().join("advice"))?;
        files.extend(["common/Jvm.java", "common/Tasks.java"].map(|file| source().join(file)));
        let class_path = build(release, maven_options, &files, scratch)?;
        Ok(Self { class_path, main_class: "lockstep.AdviceMain", jvm_options: &[] })
    }

    /// Builds the driver that starts Spring fixtures with one starter or binder.
    pub(super) fn for_spring(library: &Library, scratch: &Path) -> Result<Self> {
        let Library { kind, version, boot, .. } = library;
        let project = source().join("spring");
        let mut files = [entries(&project.join("common"))?, entries(&project.join(kind))?].concat();
        files.push(source().join("common/Jvm.java"));
        let options = [
            format!("-P{kind}"),
            format!("-Dlibrary.version={version}"),
            format!("-Dboot.version={boot}"),
        ];
        let name = format!("spring-{kind}-{version}");
        let jars = maven::class_path(&name, &project, &options)?;
        let class_path = compile(&name, &jars, &files, JAVA_OF_SPRING, scratch)?;
        Ok(Self { class_path, main_class: "lockstep.SpringMain", jvm_options: &SPRING_OPTIONS })
    }

    /// Prepares the process of the driver. Its main class lists the arguments.
    pub(super) fn process(&self) -> Result<Process> {
        let java = isolated()?.env("CLASSPATH", &self.class_path).args(["java"]);
        Ok(java.args(JVM_OPTIONS).args(self.jvm_options).args([self.main_class]))
    }
}

fn source() -> PathBuf {
    paths::root().join("xtask/src/real_broker/driver")
}

/// Like [`build`], with the classes that start a cluster and perform plans on it.
fn build_with_cluster(release: &str, mut files: Vec<PathBuf>, scratch: &Path) -> Result<OsString> {
    let flavour = if release.starts_with("4.") { "v4" } else { "v5" };
    files.extend(entries(&source().join("common"))?);
    files.extend(entries(&source().join(flavour))?);
    build(release, &[format!("-P{flavour}")], &files, scratch)
}

/// Gets the release through Maven, compiles `files` into `scratch` and returns the class path.
fn build(
    release: &str,
    maven_options: &[String],
    files: &[PathBuf],
    scratch: &Path,
) -> Result<OsString> {
    let jars = release_jars(release, maven_options)?;
    compile(&format!("rocketmq-{release}"), &jars, files, versions::JAVA, scratch)
}

/// Gets the servers of a release through Maven and returns their class path.
pub(super) fn release_jars(release: &str, maven_options: &[String]) -> Result<String> {
    let options = [maven_options, &[format!("-Drocketmq.version={release}")]].concat();
    maven::class_path(&format!("rocketmq-{release}"), &source(), &options)
}

/// Compiles `files` into `scratch` and returns the class path. `name` labels the log.
fn compile(
    name: &str,
    jars: &str,
    files: &[PathBuf],
    java_release: &str,
    scratch: &Path,
) -> Result<OsString> {
    let classes = scratch.join("classes");
    fs::create_dir_all(&classes)?;
    let class_path = class_path(&classes, jars)?;
    Process::new("javac")?
        .env("CLASSPATH", &class_path)
        .args(["-Xlint:all", "-Werror", "-proc:none", "--release", java_release, "-d"])
        .args([classes])
        .args(files)
        .run_logged(&format!("javac-{name}"), None)?;
    Ok(class_path)
}

/// Puts the gRPC client before `rocketmq-proto`, which has other classes with the same names.
fn class_path(classes: &Path, from_maven: &str) -> Result<OsString> {
    let mut jars: Vec<PathBuf> = env::split_paths(from_maven.trim()).collect();
    jars.sort_by_key(|jar| !jar.to_string_lossy().contains("rocketmq-client-java"));
    jars.insert(0, classes.to_owned());
    env::join_paths(jars).map_err(|error| Error(format!("cannot build the class path: {error}")))
}
