//! The arguments of `cargo xtask real-broker`.

use std::path::PathBuf;

use crate::{Error, Result};

/// The releases that the driver supports.
pub(super) const RELEASES: [&str; 3] = ["4.9.7", "5.3.3", "5.5.0"];

const DEFAULT_RUNS: u32 = 3;

/// Parsed arguments.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Options {
    /// The releases to record on.
    pub releases: Vec<&'static str>,
    /// The number of runs of each scenario.
    pub runs: u32,
    /// The directory for the recordings, if not the repository's.
    pub out: Option<PathBuf>,
    /// The scenario files; empty for all that have a recording.
    pub files: Vec<PathBuf>,
}

impl Options {
    /// Parses `[--release VERSION]... [--runs N] [--out DIR] [FILE...]`.
    pub(crate) fn parse(args: &[&str]) -> Result<Self> {
        let mut options =
            Self { releases: Vec::new(), runs: DEFAULT_RUNS, out: None, files: Vec::new() };
        let mut args = args.iter().copied();
        while let Some(arg) = args.next() {
            let mut value = || args.next().ok_or_else(|| Error(format!("`{arg}` needs a value")));
            match arg {
                "--release" => options.releases.push(release(value()?)?),
                "--runs" => options.runs = runs(value()?)?,
                "--out" => options.out = Some(value()?.into()),
                _ if arg.starts_with('-') => {
                    return Err(Error(format!(
                        "unknown option `{arg}`; see `cargo xtask help real-broker`"
                    )));
                }
                _ => options.files.push(arg.into()),
            }
        }
        if options.releases.is_empty() {
            options.releases = RELEASES.to_vec();
        }
        Ok(options)
    }
}

pub(super) fn release(name: &str) -> Result<&'static str> {
    RELEASES.into_iter().find(|release| *release == name).ok_or_else(|| {
        Error(format!("unsupported release `{name}`: expected {}", RELEASES.join(", ")))
    })
}

fn runs(number: &str) -> Result<u32> {
    match number.parse() {
        Ok(runs @ 1..=100) => Ok(runs),
        _ => Err(Error(format!("invalid number of runs `{number}`: expected 1 to 100"))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_default_is_three_runs_on_every_release() {
        let options = Options::parse(&[]).unwrap();
        assert_eq!((options.releases, options.runs), (RELEASES.to_vec(), 3));
    }

    #[test]
    fn options_and_files_may_be_mixed() {
        let args = ["a.scn", "--release", "5.5.0", "--runs", "1", "--out", "here", "b.scn"];
        let expected = Options {
            releases: vec!["5.5.0"],
            runs: 1,
            out: Some("here".into()),
            files: vec!["a.scn".into(), "b.scn".into()],
        };
        assert_eq!(Options::parse(&args).unwrap(), expected);
    }

    #[test]
    fn invalid_options_are_rejected() {
        for args in [&["--release", "5.3"][..], &["--runs", "0"], &["--runs"], &["--fast"]] {
            assert!(Options::parse(args).is_err(), "{args:?}");
        }
    }
}
