//! A copy of wasm-bindgen in trunk's download cache, so that plain `trunk` works where it cannot
//! download one.

use std::fs;
use std::path::Path;

use crate::{Result, paths, versions};

/// Copies the installed program. Only on Linux; on other systems trunk downloads what it lacks.
pub(super) fn add_wasm_bindgen() -> Result {
    // Trunk finds a program on the user's PATH by itself.
    let program = paths::private_cargo_root()?.join("bin/wasm-bindgen");
    if !cfg!(target_os = "linux") || !program.exists() {
        return Ok(());
    }

    let dir = paths::user_cache()?.join(format!("trunk/wasm-bindgen-{}", versions::WASM_BINDGEN));
    fs::create_dir_all(&dir)?;
    copy_unless_cached(&program, &dir.join("wasm-bindgen"))
}

/// Keeps what trunk has downloaded, but replaces a link to `program`. Trunk does not check the
/// version of a cached file, so after an upgrade a link would give other projects the wrong one.
fn copy_unless_cached(program: &Path, cached: &Path) -> Result {
    let is_own_link = fs::read_link(cached).is_ok_and(|target| target == program);
    if cached.exists() && !is_own_link {
        return Ok(());
    }

    // An interrupted copy must not be left under the name that trunk runs.
    let partial = cached.with_extension("partial");
    fs::copy(program, &partial)?;
    Ok(fs::rename(partial, cached)?)
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn an_upgrade_leaves_the_cached_programs_as_they_were() {
        let dir = paths::target().join("tmp/trunk-cache");
        let _ = fs::remove_dir_all(&dir);
        fs::create_dir_all(&dir).unwrap();
        let program = dir.join("program");
        fs::write(&program, "pinned").unwrap();
        fs::write(dir.join("downloaded"), "official").unwrap();
        std::os::unix::fs::symlink(&program, dir.join("linked")).unwrap();

        let entries = ["missing", "linked", "downloaded"].map(|name| dir.join(name));
        for cached in &entries {
            copy_unless_cached(&program, cached).unwrap();
        }
        fs::write(&program, "upgraded").unwrap();

        let contents = entries.map(|cached| fs::read_to_string(cached).unwrap());
        assert_eq!(contents, ["pinned", "pinned", "official"]);
    }
}
