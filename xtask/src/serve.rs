//! `cargo xtask serve`: serves the release build and rebuilds it on changes.

use std::io::ErrorKind;
use std::net::{Ipv4Addr, TcpListener};
use std::num::NonZeroU16;

use crate::build::{self, Profile};
use crate::{Error, Result};

/// Port used without `--port`.
pub const DEFAULT_PORT: u16 = 8080;

/// Output directory. Not `dist/`, because trunk injects a live-reload script that a hosted
/// page must not contain.
const OUTPUT_DIR: &str = "target/serve";

/// Builds the page in release mode and serves it until Ctrl-C.
pub fn serve(port: u16) -> Result {
    check_port_is_free(port)?;
    let wasm = build::prepare_release()?;
    println!(
        "\nLockstep will be available at http://127.0.0.1:{port}/ once it is built; Ctrl-C stops it.\n"
    );
    let port = port.to_string();
    build::trunk(wasm, "serve", Profile::Release)?
        .args(["--address", "127.0.0.1", "--port", &port])
        .args(["--dist", OUTPUT_DIR])
        .exec()
}

/// Parses `[--port N]`.
pub fn parse_port(args: &[&str]) -> Result<u16> {
    match args {
        [] => Ok(DEFAULT_PORT),
        // Port 0 would select an arbitrary port, making the printed URL wrong.
        ["--port", number] => match number.parse::<NonZeroU16>() {
            Ok(port) => Ok(port.get()),
            Err(_) => Err(Error(format!("invalid port `{number}`: expected 1 to 65535"))),
        },
        _ => Err(Error::from("usage: cargo xtask serve [--port N]")),
    }
}

fn check_port_is_free(port: u16) -> Result {
    match TcpListener::bind((Ipv4Addr::LOCALHOST, port)) {
        Ok(_) => Ok(()),
        Err(error) if error.kind() == ErrorKind::AddrInUse => Err(Error(format!(
            "port {port} is in use by another program: stop it, or choose another port with \
             `cargo xtask serve --port {}`",
            port.checked_add(1).unwrap_or(DEFAULT_PORT)
        ))),
        Err(error) => Err(Error(format!("cannot listen on port {port}: {error}"))),
    }
}

#[cfg(test)]
mod tests {
    use std::thread;
    use std::time::Duration;

    use super::*;

    #[test]
    fn the_port_must_be_between_1_and_65535() {
        assert_eq!(parse_port(&[]).unwrap(), DEFAULT_PORT);
        assert_eq!(parse_port(&["--port", "9000"]).unwrap(), 9000);
        for invalid in ["0", "-1", "65536", "abc", ""] {
            let error = parse_port(&["--port", invalid]).unwrap_err().0;
            assert!(error.contains("expected 1 to 65535"), "{error}");
        }
        assert!(parse_port(&["--port"]).unwrap_err().0.contains("usage"));
    }

    #[test]
    fn a_port_in_use_is_refused_with_advice() {
        let holder = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let port = holder.local_addr().unwrap().port();
        let error = check_port_is_free(port).unwrap_err().0;
        assert!(
            error.contains(&format!("port {port} is in use")) && error.contains("--port"),
            "{error}"
        );
        drop(holder);
        // A child that another test is spawning holds a copy of the socket until it calls exec.
        let is_free = (0..100).any(|_| {
            thread::sleep(Duration::from_millis(20));
            check_port_is_free(port).is_ok()
        });
        assert!(is_free);
    }
}
