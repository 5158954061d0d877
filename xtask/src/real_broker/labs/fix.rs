//! The learner's fix, read from the `diff` blocks of a lab's README.

use super::replace_once;
use crate::labs::Lab;
use crate::{Error, Result};

/// A file of the project after the fix.
pub(super) struct FixedFile {
    pub(super) path: &'static str,
    pub(super) text: String,
}

/// Applies the README's instructions to the file in the repository, without writing it.
pub(super) fn fixed_file(lab: Lab) -> Result<FixedFile> {
    let path = match lab {
        Lab::Client4 => "src/main/java/lab/Billing.java",
        Lab::Client5 => "setup.sh",
    };
    let files = lab.files()?;
    let diff = diff(&files["README.md"])?;

    let removed = diff.lines().filter_map(|line| line.strip_prefix('-'));
    let added = diff.lines().filter_map(|line| line.strip_prefix('+'));
    let mut text = files.get(path).cloned().unwrap_or_default();
    for (from, to) in removed.zip(added) {
        text = replace_once(&text, from, to, path)?;
    }
    Ok(FixedFile { path, text })
}

fn diff(readme: &str) -> Result<&str> {
    let starts = readme.split("```diff\n").skip(1);
    let blocks: Vec<&str> = starts.filter_map(|rest| rest.split("```").next()).collect();

    match blocks[..] {
        [english, chinese] if english == chinese => Ok(english),
        _ => Err(Error::from("a lab's README must have the same `diff` block in both languages")),
    }
}
