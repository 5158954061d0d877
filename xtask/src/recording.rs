//! Recordings of the page's motion.

use crate::build::Profile;
use crate::flags::Filmstrip;
use crate::{Error, Result, browser, build, setup, static_server};

/// Records the README animation from the page in `dist/`.
pub(crate) fn animation() -> Result {
    setup::for_browser_tests(Profile::Release)?;

    let url = static_server::start(Profile::Release.output_dir())?;
    if !browser::script("animation.mjs", &url)?.run_streaming()?.success {
        return Err(Error::from("recording the animation failed"));
    }
    Ok(())
}

/// Saves the frames of a passage, from `dist/` or with `--dev` from a fresh development build.
pub(crate) fn filmstrip(flags: &Filmstrip) -> Result {
    let profile = if flags.dev { Profile::Dev } else { Profile::Release };
    setup::for_browser_tests(profile)?;
    if flags.dev {
        build::page(profile)?;
    }

    let url = static_server::start(profile.output_dir())?;
    if !browser::script("filmstrip.mjs", &url)?.args(&flags.args).run_streaming()?.success {
        return Err(Error::from("no filmstrip was saved; see `cargo xtask help filmstrip`"));
    }
    Ok(())
}
