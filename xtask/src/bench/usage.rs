//! CPU time and peak memory of the `lockstep` command.

use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use wait4::Wait4 as _;

use crate::suite::Scope;
use crate::{Error, Result, paths};

/// Maximum ratio of the CPU time at ten times the input.
pub(super) const MAX_GROWTH: f64 = 15.0;
/// Runs per measurement of the short and of the long command in a pair. A single short run lasts only a
/// few clock ticks.
const REPEATS: [u32; 2] = [10, 1];
/// Number of measurements of a pair in a full run.
const FULL_ROUNDS: usize = 3;

/// Resources of one run.
#[derive(Clone, Copy)]
pub(super) struct Usage {
    pub(super) user_seconds: f64,
    pub(super) peak_bytes: u64,
}

/// The release build of the command.
pub(super) struct Cli {
    program: PathBuf,
    /// The directory for generated inputs.
    pub(super) dir: PathBuf,
    pub(super) scope: Scope,
}

impl Cli {
    pub(super) fn new(scope: Scope) -> Result<Self> {
        let program = paths::target().join(format!("release/lockstep{EXE_SUFFIX}"));
        let dir = paths::target().join("scaling");
        fs::create_dir_all(&dir)?;
        Ok(Self { program, dir, scope })
    }

    pub(super) fn command(&self, name: &str, input: &Path, args: &[&str]) -> Command {
        let mut command = Command::new(&self.program);
        command.arg(name).arg(input).args(args);
        command
    }

    /// Measures a command on a small input and on a large one.
    pub(super) fn measure_growth(
        &self,
        name: &str,
        inputs: &[PathBuf; 2],
        args: &[&str],
    ) -> Result<[Usage; 2]> {
        self.measure_pair(inputs.each_ref().map(|input| self.command(name, input, args)))
    }

    /// Measures a short and a long command in turn, and returns the round with the median ratio. The
    /// speed of a shared host drifts, so only neighbouring measurements can be compared.
    pub(super) fn measure_pair(&self, [mut short, mut long]: [Command; 2]) -> Result<[Usage; 2]> {
        let count = match self.scope {
            Scope::Sample => 1,
            Scope::Full => FULL_ROUNDS,
        };

        let mut rounds = Vec::new();
        for _ in 0..count {
            rounds.push([measure(&mut short, REPEATS[0])?, measure(&mut long, REPEATS[1])?]);
        }

        rounds.sort_by(|one, other| growth(*one).total_cmp(&growth(*other)));
        Ok(rounds[count / 2])
    }
}

/// Returns the mean CPU time and the peak memory of `repeats` runs.
fn measure(command: &mut Command, repeats: u32) -> Result<Usage> {
    let mut usage = Usage { user_seconds: 0.0, peak_bytes: 0 };
    for _ in 0..repeats {
        let used = command.stdin(Stdio::null()).stdout(Stdio::null()).spawn()?.wait4()?;
        // Exit code 1 reports a finding or a difference.
        if !matches!(used.status.code(), Some(0 | 1)) {
            return Err(Error(format!("{command:?} failed ({})", used.status)));
        }
        usage.user_seconds += used.rusage.utime.as_secs_f64() / f64::from(repeats);
        usage.peak_bytes = usage.peak_bytes.max(used.rusage.maxrss);
    }
    Ok(usage)
}

pub(super) fn cell(usage: Usage) -> String {
    format!("{:>8.3} s{:>5} MB", usage.user_seconds, usage.peak_bytes / 1_000_000)
}

pub(super) fn growth([small, large]: [Usage; 2]) -> f64 {
    large.user_seconds / small.user_seconds
}
