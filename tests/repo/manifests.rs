//! Every dependency has an exact version, is used, and has a reason in `docs/dependencies.md`, and
//! the library crates and the command line can be packaged.

use std::path::{Path, PathBuf};

use crate::support::files_below;

const REASONS: &str = "docs/dependencies.md";

/// The folder of each package and the paths of its sources.
const PACKAGES: [(&str, &[&str]); 15] = [
    ("", &["src/page", "build.rs"]),
    ("src/core", &["src/core/src", "src/core/tests", "src/core/examples"]),
    ("src/core/sim", &["src/core/sim"]),
    ("src/core/scenario", &["src/core/scenario"]),
    ("src/core/analysis", &["src/core/analysis"]),
    ("src/core/view", &["src/core/view"]),
    ("src/i18n", &["src/i18n"]),
    ("src/import", &["src/import"]),
    ("src/api", &["src/api"]),
    ("src/js", &["src/js"]),
    ("src/cli", &["src/cli/src", "src/cli/tests"]),
    ("tests", &["tests"]),
    ("xtask", &["xtask/src"]),
    ("xtask/bindgen", &["xtask/bindgen/src"]),
    ("fuzz", &["fuzz", "tests/fuzz"]),
];

fn root(path: &str) -> PathBuf {
    Path::new(env!("LOCKSTEP_ROOT")).join(path)
}

fn read(path: &Path) -> String {
    std::fs::read_to_string(path).unwrap()
}

/// Text of all Rust files below a path.
fn sources(path: &Path) -> String {
    files_below(path, "rs").iter().map(|file| read(file)).collect()
}

/// Name and value of each dependency of a manifest, of its workspace's included.
fn dependencies(manifest: &str) -> Vec<(String, String)> {
    let mut inside = false;
    let mut found = Vec::new();
    for line in manifest.lines() {
        if line.starts_with('[') {
            inside = line.ends_with("dependencies]");
        } else if let Some((name, value)) = line.split_once('=').filter(|_| inside) {
            let name = name.trim().trim_end_matches(".workspace");
            if !name.is_empty() && !name.starts_with(['#', '"', ' ']) {
                found.push((name.to_owned(), value.trim().to_owned()));
            }
        }
    }
    found
}

fn is_own(name: &str) -> bool {
    name.starts_with("lockstep")
}

#[test]
fn every_dependency_is_exact_used_and_has_a_reason() {
    let reasons = read(&root(REASONS));
    let mut faults = Vec::new();
    let mut seen = 0;
    for (package, folders) in PACKAGES {
        let manifest = read(&root(package).join("Cargo.toml"));
        let sources: String = folders.iter().map(|folder| sources(&root(folder))).collect();
        let workspace = manifest.split("[workspace.dependencies]").nth(1).unwrap_or_default();
        let (workspace, _) = workspace.split_once("\n[").unwrap_or((workspace, ""));
        for (name, value) in dependencies(&manifest) {
            seen += 1;
            let inherited = value == "true" || value.contains("workspace = true");
            if !inherited && !value.contains("\"=") && !is_own(&name) {
                faults.push(format!("{package}: `{name}` has no exact version: {value}"));
            }
            if !reasons.contains(&format!("`{name}`")) && !is_own(&name) {
                faults.push(format!("{package}: `{name}` has no reason in {REASONS}"));
            }
            let listed = workspace.contains(&format!("\n{name} = ")) && !inherited;
            if !listed && !sources.contains(&name.replace('-', "_")) {
                faults.push(format!("{package}: nothing uses `{name}`"));
            }
        }
    }
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
    assert!(seen > 25, "{seen} dependencies");
}

#[test]
fn every_workspace_member_is_checked() {
    let manifest = read(&root("Cargo.toml"));
    let (_, members) = manifest.split_once("members = [").unwrap();
    let (members, _) = members.split_once(']').unwrap();
    for member in members.split('"').skip(1).step_by(2) {
        assert!(PACKAGES.iter().any(|(package, _)| *package == member), "add {member} to PACKAGES");
    }
}

#[test]
fn library_crates_and_the_command_line_meet_the_requirements_of_cargo_package() {
    let workspace = dependencies(&read(&root("Cargo.toml")));
    let version = format!("version = \"={}\"", env!("CARGO_PKG_VERSION"));
    for (package, _) in PACKAGES.iter().filter(|(package, _)| package.starts_with("src/")) {
        let manifest = read(&root(package).join("Cargo.toml"));
        assert!(manifest.contains("\ndescription = "), "{package} has no description");
        assert!(manifest.contains("\nreadme.workspace"), "{package} has no README");
        assert!(root(package).join("LICENSE").is_file(), "{package} has no licence");
        assert!(!manifest.contains("\npublish"), "{package}: `publish` breaks `cargo package`");
        for (name, value) in dependencies(&manifest).iter().filter(|(name, _)| is_own(name)) {
            assert_eq!(value, "true", "{package}: `{name}` does not come from the workspace");
            let versioned = workspace.iter().any(|(n, v)| n == name && v.contains(&version));
            assert!(versioned, "the workspace's `{name}` needs `{version}`");
        }
    }
}

#[test]
fn the_documented_packaging_command_excludes_every_other_member() {
    let guide = read(&root("docs/development.md"));
    let command = guide.lines().find(|line| line.starts_with("cargo package")).unwrap();
    let excluded: Vec<&str> = command.split(" --exclude ").skip(1).collect();

    for (package, _) in PACKAGES.iter().filter(|(package, _)| !package.starts_with("src/")) {
        let manifest = read(&root(package).join("Cargo.toml"));
        let name = manifest.lines().find_map(|line| line.strip_prefix("name = ")).unwrap();
        let is_member = package.is_empty() || !manifest.contains("[workspace]");
        assert_eq!(excluded.contains(&name.trim_matches('"')), is_member, "{name}");
    }
}

#[test]
fn every_npm_package_is_exact_and_has_a_reason() {
    let reasons = read(&root(REASONS));
    let manifest: serde_json::Value =
        serde_json::from_str(&read(&root("tests/e2e/package.json"))).unwrap();
    for (name, version) in manifest["devDependencies"].as_object().unwrap() {
        let mut numbers = version.as_str().unwrap().split('.');
        assert!(numbers.all(|n| n.parse::<u32>().is_ok()), "`{name}` has no exact version");
        assert!(reasons.contains(&format!("`{name}`")), "`{name}` has no reason in {REASONS}");
    }
}
