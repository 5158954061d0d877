//! Pinned tool versions.

/// Builds, bundles and serves the page.
pub(crate) const TRUNK: &str = "0.22.1";

/// Oldest trunk that is used instead of [`TRUNK`]. conda-forge has no newer one.
pub(crate) const TRUNK_MIN: &str = "0.21.14";

/// Generates the JavaScript bindings; must equal the version of the crate.
pub(crate) const WASM_BINDGEN: &str = "0.2.132";

/// Splits the page's module; must understand the marks of the crate `wasm_split_helpers`.
pub(crate) const WASM_SPLIT: &str = "0.2.4";

/// Oldest binaryen release whose native `wasm-opt` is used instead of the one from npm.
pub(crate) const WASM_OPT_NATIVE_MIN: u32 = 121;

/// The Java release that the labs require.
pub(crate) const JAVA: &str = "25";

/// Oldest supported major version of Node.js.
pub(crate) const NODE_MIN: u32 = 26;

/// Whether the output of `node --version` names a supported version; `None` if it names none.
pub(crate) fn is_supported_node(version: &str) -> Option<bool> {
    let (major, _) = version.strip_prefix('v')?.split_once('.')?;
    Some(major.parse::<u32>().ok()? >= NODE_MIN)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::paths;
    use std::fs;

    fn read(file: &str) -> String {
        fs::read_to_string(paths::root().join(file)).unwrap()
    }

    #[test]
    fn trunk_toml_names_the_same_versions() {
        let trunk = read("Trunk.toml");
        assert!(trunk.contains(&format!("trunk-version = \">={TRUNK_MIN}\"")));
        assert!(trunk.contains(&format!("wasm_bindgen = \"{WASM_BINDGEN}\"")));
    }

    #[test]
    fn the_wasm_bindgen_crate_and_cli_have_the_same_version() {
        assert!(read("Cargo.toml").contains(&format!("wasm-bindgen = \"={WASM_BINDGEN}\"")));
        let programs = read("xtask/bindgen/Cargo.toml");
        for line in [
            format!("version = \"{WASM_BINDGEN}\""),
            format!("wasm-bindgen-cli-support = \"={WASM_BINDGEN}\""),
            format!("wasm-bindgen-cli = {{ version = \"={WASM_BINDGEN}\""),
        ] {
            assert!(programs.contains(&format!("\n{line}")), "{line}");
        }
    }

    #[test]
    fn node_is_accepted_from_the_documented_version() {
        let versions = ["v8.17.0", "v24.11.0", "v25.9.0", "v26.0.0", "v28.1.0"];
        assert_eq!(versions.map(is_supported_node), [false, false, false, true, true].map(Some));
        assert_eq!(is_supported_node(""), None);
        assert!(read("README.md").contains(&format!("Node.js {NODE_MIN} ")));
    }

    #[test]
    fn the_changelog_has_a_section_for_this_version() {
        assert!(read("CHANGELOG.md").contains(&format!("\n## {}", env!("CARGO_PKG_VERSION"))));
    }

    #[test]
    fn the_pinned_toolchain_is_the_minimum_rust_version() {
        let channel = format!("channel = \"{}.", env!("CARGO_PKG_RUST_VERSION"));
        assert!(read("rust-toolchain.toml").contains(&channel));
    }

    #[test]
    fn npm_packages_are_pinned_and_locked_without_registry_urls() {
        let manifest: serde_json::Value =
            serde_json::from_str(&read("tests/e2e/package.json")).unwrap();
        for (name, version) in manifest["devDependencies"].as_object().unwrap() {
            let mut parts = version.as_str().unwrap().split('.');
            assert!(parts.all(|part| part.parse::<u32>().is_ok()), "{name}: {version}");
        }
        assert!(!read("tests/e2e/package-lock.json").contains("\"resolved\""));
    }
}
