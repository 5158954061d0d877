//! Writes the plans that `cargo xtask real-broker` passes to its Java driver.
//!
//! Usage: `real_broker_plan DIRECTORY FILE...`. Each scenario file becomes `DIRECTORY/NAME.plan`.
#![allow(clippy::print_stderr, reason = "this is a command-line tool")]

mod plan;

use std::fs;
use std::path::Path;
use std::process::ExitCode;

use plan::Plan;

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let Some((directory, files)) = args.split_first() else {
        eprintln!("usage: real_broker_plan DIRECTORY FILE...");
        return ExitCode::FAILURE;
    };
    let mut code = ExitCode::SUCCESS;
    for file in files {
        if let Err(error) = write_plan(Path::new(directory), file) {
            eprintln!("{file}: {error}");
            code = ExitCode::FAILURE;
        }
    }
    code
}

fn write_plan(directory: &Path, file: &str) -> Result<(), Box<dyn std::error::Error>> {
    let program = lockstep_scenario::load(&fs::read_to_string(file)?)
        .map_err(|_| "not a valid scenario; `lockstep check` shows the errors")?;
    let plan = Plan::of(&program);
    let header = format!(
        "0\tscenario\tfile={file}\tcommands={}\tuntil={}\n",
        plan.fingerprint(),
        program.until_ms
    );
    let name = Path::new(file).file_stem().unwrap_or_default().to_string_lossy();
    Ok(fs::write(directory.join(format!("{name}.plan")), header + &plan.text())?)
}
