//! A link in trunk's download cache, so that plain `trunk` finds wasm-bindgen without a download
//! even when it is not on the user's `PATH`.

use std::path::Path;

use crate::{paths, versions, Result};

/// Links the installed program. Only on Linux; on other systems trunk downloads what it lacks.
pub fn link_tools() -> Result {
    if !cfg!(target_os = "linux") {
        return Ok(());
    }
    let cache = paths::user_cache()?.join("trunk");
    // A copy on the user's PATH needs no link, and may be upgraded to another version later.
    let wasm_bindgen = paths::private_cargo_root()?.join("bin/wasm-bindgen");
    let cached = cache.join(format!("wasm-bindgen-{}/wasm-bindgen", versions::WASM_BINDGEN));
    link(&wasm_bindgen, &cached)
}

fn link(target: &Path, link: &Path) -> Result {
    if !target.exists() || link.exists() {
        return Ok(());
    }
    if link.is_symlink() {
        // The link is dangling.
        std::fs::remove_file(link)?;
    }
    std::fs::create_dir_all(link.parent().unwrap_or(link))?;
    #[cfg(unix)]
    std::os::unix::fs::symlink(target, link)?;
    Ok(())
}
