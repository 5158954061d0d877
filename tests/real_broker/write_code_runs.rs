//! Writes the runs that `cargo xtask real-broker --code` passes to its Java driver.
//!
//! Usage: `real_broker_code RELEASE DIRECTORY`. Each run becomes a numbered folder in `DIRECTORY`.
#![cfg_attr(target_arch = "wasm32", no_main)]
#![cfg(not(target_arch = "wasm32"))]

mod code_runs;
#[allow(dead_code, reason = "only recordings need the rest")]
mod plan;

use std::error::Error;
use std::path::Path;
use std::{env, fs};

use code_runs::Run;

fn main() -> Result<(), Box<dyn Error>> {
    let args: Vec<String> = env::args().skip(1).collect();
    let [release, directory] = &args[..] else {
        return Err("usage: real_broker_code RELEASE DIRECTORY".into());
    };

    for (index, run) in Run::all(release).iter().enumerate() {
        let folder = Path::new(directory).join(format!("{index:02}-{}", run.name));
        fs::create_dir_all(&folder)?;

        for (name, text) in &run.files {
            fs::write(folder.join(name), text)?;
        }
        fs::write(folder.join("expected.txt"), run.expected())?;
    }
    Ok(())
}
