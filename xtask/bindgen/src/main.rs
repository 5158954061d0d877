//! The `wasm-bindgen` command with the options that trunk and xtask pass. The official package also
//! compiles an HTTP client, a server and TLS for its test runner, which takes several times as long.

use std::error::Error;
use std::path::PathBuf;
use std::process::ExitCode;

use lexopt::prelude::*;
use wasm_bindgen_cli_support::Bindgen;

const ADVICE: &str = "This is Lockstep's reduced wasm-bindgen, with only the options that trunk uses. \
    `cargo install wasm-bindgen-cli` installs the complete one.";

fn main() -> ExitCode {
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}

fn run() -> Result<(), Box<dyn Error>> {
    let mut bindgen = Bindgen::new();
    // The library's defaults for these differ from the official command's.
    bindgen.typescript(true).omit_default_module_path(false);
    let mut out_dir = None;
    let mut arguments = lexopt::Parser::from_env();
    while let Some(argument) = arguments.next()? {
        match argument {
            Long("version") | Short('V') => {
                println!("wasm-bindgen {}", env!("CARGO_PKG_VERSION"));
                return Ok(());
            }
            Long("out-dir") => {
                out_dir = Some(PathBuf::from(arguments.value()?));
                continue;
            }
            Long("target") => match arguments.value()?.string()?.as_str() {
                "bundler" => bindgen.bundler(true)?,
                "deno" => bindgen.deno(true)?,
                "nodejs" => bindgen.nodejs(true)?,
                "web" => bindgen.web(true)?,
                "no-modules" => bindgen.no_modules(true)?,
                target => return Err(format!("unsupported target `{target}`\n{ADVICE}").into()),
            },
            Long("out-name") => bindgen.out_name(&arguments.value()?.string()?),
            Long("no-typescript") => bindgen.typescript(false),
            Long("no-demangle") => bindgen.demangle(false),
            Long("keep-debug") => bindgen.keep_debug(true),
            Long("keep-lld-exports") => bindgen.keep_lld_exports(true),
            // Both features are detected without being asked for.
            Long("reference-types" | "weak-refs") => continue,
            Value(input) => bindgen.input_path(input),
            other => return Err(format!("{}\n{ADVICE}", other.unexpected()).into()),
        };
    }
    let out_dir = out_dir.ok_or("missing option '--out-dir'")?;
    bindgen.generate(out_dir).map_err(|error| format!("{error:?}").into())
}
