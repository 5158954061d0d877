//! `cargo xtask bench`: native and in-browser benchmarks.

mod cases;
mod commands;
mod compare;
mod directions;
mod project;
mod usage;

use std::env::consts::EXE_SUFFIX;
use std::time::Instant;

pub(crate) use cases::list;
use cases::{Case, Method};
pub(crate) use compare::compare;
use usage::Cli;

use crate::build::Profile;
use crate::flags::Bench;
use crate::process::{Output, Process, format_duration};
use crate::suite::Scope;
use crate::{Error, Result, browser, build, paths, setup, static_server};

/// The word with which a measurement marks a line that misses its target or limit.
const MISSED: &str = "MISSED";

/// Runs the cases sequentially, so that they do not compete for the CPU.
pub(crate) fn bench(flags: &Bench) -> Result {
    let cases = cases::select(&flags.cases, flags.full)?;
    let started = Instant::now();
    build_for(&cases)?;
    let build_time = started.elapsed();

    let mut missed = Vec::new();
    let mut failed = Vec::new();
    for case in cases {
        println!("\n== {}: {}", case.name, case.subject);
        let case_started = Instant::now();
        let output = measure(case, Scope::of(flags.full)).unwrap_or_else(|error| {
            println!("{error}");
            Output { success: false, text: String::new() }
        });
        println!("-- {}: {}", case.name, format_duration(case_started.elapsed()));

        let lines = output.text.lines().filter(|line| line.contains(MISSED));
        missed.extend(lines.map(|line| format!("{:<15}{line}", case.name)));
        if !output.success {
            failed.push(case.name);
        }
    }

    println!("\n== missed targets: {}", missed.len());
    for line in missed {
        println!("{line}");
    }
    let [total, building] = [started.elapsed(), build_time].map(format_duration);
    println!("Finished in {total}, with {building} for the builds.");

    if !failed.is_empty() {
        return Err(Error(format!("over a limit, or not measured: {}", failed.join(", "))));
    }
    Ok(())
}

/// Brings the builds that the cases measure up to date.
fn build_for(cases: &[&Case]) -> Result {
    let mut programs = Vec::new();
    let mut pages = Vec::new();
    for case in cases {
        match case.method {
            Method::Engine => programs.extend(["--package=lockstep-core", "--example=bench"]),
            Method::Cli(_) => programs.extend(["--package=lockstep-cli", "--bin=lockstep"]),
            Method::Page(_) | Method::Sizes => pages.push(Profile::Release),
            Method::Served => pages.extend([Profile::Release, Profile::Served]),
        }
    }

    // One command, so that the two programs are linked in parallel.
    if !programs.is_empty() {
        let cargo = Process::new("cargo")?.args(["build", "--release"]).args(programs);
        if !cargo.run_streaming()?.success {
            return Err(Error::from("the native programs failed to build"));
        }
    }

    for profile in [Profile::Release, Profile::Served] {
        if pages.contains(&profile) {
            setup::for_playwright()?;
            build::update_page(profile)?;
        }
    }
    Ok(())
}

/// Prints a case's measurements, and returns at least the lines that miss a target.
fn measure(case: &Case, scope: Scope) -> Result<Output> {
    let serve = |profile: Profile| static_server::start(profile.output_dir());
    let script = |file: &str, name: &str, url: &str| -> Result<Process> {
        Ok(scope.configure(browser::script(file, url)?.args([name])))
    };
    let print = |success: bool, text: String| {
        print!("{text}");
        Ok(Output { success, text })
    };

    match case.method {
        Method::Engine => {
            let example = paths::target().join(format!("release/examples/bench{EXE_SUFFIX}"));
            Process::new(example)?.run_streaming()
        }
        Method::Cli(measure) => {
            let misses = measure(&Cli::new(scope)?)?;
            print(
                misses.is_empty() || scope == Scope::Sample,
                misses.iter().map(|miss| format!("{miss} {MISSED}\n")).collect(),
            )
        }
        Method::Page(file) => script(file, case.name, &serve(Profile::Release)?)?.run_streaming(),
        Method::Sizes => print(true, build::sizes()? + "\n"),
        Method::Served => {
            let served = serve(Profile::Served)?;
            let comparison = script("bench-page.mjs", case.name, &serve(Profile::Release)?)?;

            let mut output = comparison.env("SERVED_URL", &served).run_streaming()?;
            for name in ["motion", "dragging"] {
                let next = script("bench-motion.mjs", name, &served)?.run_streaming()?;
                output.success &= next.success;
                output.text += &next.text;
            }
            Ok(output)
        }
    }
}
