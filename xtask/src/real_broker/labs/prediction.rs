//! The orders that the labs must print, and the scenarios with which the engine confirms them.

use std::fs;
use std::path::Path;

use super::replace_once;
use crate::labs::Lab;
use crate::process::Process;
use crate::{Error, Result, paths};

const LESSON: &str = "www/lessons/core-01-why-order-matters.scn";

/// The state of a lab.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Stage {
    BeforeFix,
    AfterFix,
}

impl Stage {
    pub(super) const ALL: [Self; 2] = [Self::BeforeFix, Self::AfterFix];

    pub(super) fn name(self) -> &'static str {
        match self {
            Self::BeforeFix => "before",
            Self::AfterFix => "after",
        }
    }

    /// Returns the order in which processing finishes.
    pub(super) fn order(self) -> &'static str {
        match self {
            Self::BeforeFix => "A1 A3 A2",
            Self::AfterFix => "A1 A2 A3",
        }
    }
}

/// Returns the lesson's commands, adapted to a lab, with the stage's order as the expectation.
pub(super) fn scenario(lab: Lab, stage: Stage) -> Result<String> {
    let mut text = lesson_commands()?;

    if lab == Lab::Client5 {
        text = replace_once(&text, "selects by hash", "selects by message-group", LESSON)?;
        text = replace_once(&text, ", from first", "", LESSON)?;
        text = replace_once(&text, "c1 joins billing", "c1 joins billing grpc push", LESSON)?;
    }

    if stage == Stage::AfterFix {
        let fixed = match lab {
            Lab::Client4 => "orderly",
            Lab::Client5 => "concurrent, consume-message-orderly on",
        };
        text = replace_once(&text, "concurrent", fixed, LESSON)?;
    }

    Ok(format!("{text}expect handled exactly {}\n", stage.order()))
}

/// Runs both scenarios of a lab with `lockstep check`. Without a program, Cargo builds it.
pub(super) fn check_with_engine(lab: Lab, lockstep: Option<&Path>, scratch: &Path) -> Result {
    for stage in Stage::ALL {
        let file = scratch.join(format!("{}-{}.scn", lab.name(), stage.name()));
        fs::write(&file, scenario(lab, stage)?)?;

        let program = match lockstep {
            Some(program) => Process::new(program)?,
            None => Process::new("cargo")?.args(["run", "--quiet", "-p", "lockstep-cli", "--"]),
        };
        if !program.args(["check"]).args([&file]).run_interactive()? {
            return Err(Error(format!("the engine did not confirm {}", file.display())));
        }
    }
    Ok(())
}

/// Returns the statements from `model` to the first `expect`, without alignment or comments.
fn lesson_commands() -> Result<String> {
    let lesson = fs::read_to_string(paths::root().join(LESSON))?;
    let from_model = lesson.lines().skip_while(|line| !line.starts_with("model "));

    let mut commands = String::new();
    for line in from_model.take_while(|line| !line.starts_with("expect ")) {
        let words: Vec<&str> = line.split_whitespace().collect();
        if !words.is_empty() && !line.starts_with('#') {
            commands += &words.join(" ");
            commands.push('\n');
        }
    }
    Ok(commands)
}
