//! Runs a lab's Maven command, and observes the sockets and processes of the namespaces.

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::process::ExitStatus;
use std::time::{Duration, Instant};
use std::{env, fs, process, thread};

use super::project;
use crate::labs::Lab;
use crate::process::{Background, Process};
use crate::{Error, Result};

/// The arguments of the command in the labs' README.
const README_ARGUMENTS: [&str; 3] = ["-q", "compile", "exec:java"];

const CHECK_OPTIONS: [&str; 3] =
    ["--batch-mode", "-Dmaven.compiler.failOnWarning=true", "-Duser.language=en"];

const RUN_TIMEOUT: Duration = Duration::from_secs(6 * 60);
const POLL_INTERVAL: Duration = Duration::from_millis(250);

/// The time that the servers get to notice that Maven was killed.
const ORPHAN_TIMEOUT: Duration = Duration::from_secs(10);

/// Downloads all that the lab needs, and compiles it without running it.
pub(super) fn fetch_dependencies(lab: Lab) -> Result {
    let maven = configure(Process::new("mvn")?, lab).args(["-Dexec.skip=true"]);
    maven.run_logged(&format!("maven-{}", lab.name()), None)
}

fn configure(maven: Process, lab: Lab) -> Process {
    // In the user namespace, Java would take root's home directory, and miss Maven's repository.
    let home = env::var("HOME").unwrap_or_default();
    let inherited = env::var("MAVEN_OPTS").unwrap_or_default();

    maven
        .env("MAVEN_OPTS", format!("-Duser.home={home} {inherited}"))
        .current_dir(&project(lab))
        .args(README_ARGUMENTS)
        .args(CHECK_OPTIONS)
}

/// A running lab.
pub(super) struct Run {
    maven: Background,
    deadline: Instant,
    listeners: BTreeSet<SocketAddr>,
}

/// The result of a run that left no process behind.
pub(super) struct Outcome {
    pub(super) status: ExitStatus,
    pub(super) output: String,
    /// Every TCP address on which a process of the namespace was seen listening.
    pub(super) listeners: BTreeSet<SocketAddr>,
}

impl Run {
    /// Starts Maven offline, in a process group of its own, as a shell does.
    pub(super) fn start(lab: Lab, options: &[&str]) -> Result<Self> {
        let maven = configure(Process::new("setsid")?.args(["mvn", "--offline"]), lab);

        Ok(Self {
            maven: maven.args(options).run_in_background(lab.name())?,
            deadline: Instant::now() + RUN_TIMEOUT,
            listeners: BTreeSet::new(),
        })
    }

    /// Waits until the servers listen on a port.
    pub(super) fn wait_for_port(&mut self, port: u16) -> Result {
        while !self.listeners.iter().any(|address| address.port() == port) {
            if !self.maven.is_running()? {
                let output = self.maven.output()?;
                return Err(Error(format!("the lab ended before it opened {port}:\n{output}")));
            }
            self.poll()?;
        }
        Ok(())
    }

    /// Does what Ctrl-C does: sends SIGINT to the process group.
    pub(super) fn interrupt(&self) -> Result {
        send_signal("INT", &format!("-{}", self.maven.id()))
    }

    /// Sends SIGKILL to Maven alone, so that no shutdown hook runs.
    pub(super) fn kill(&self) -> Result {
        send_signal("KILL", &self.maven.id().to_string())
    }

    /// Waits for Maven to exit. Fails if another process outlives it.
    pub(super) fn finish(mut self) -> Result<Outcome> {
        let status = loop {
            match self.maven.exit_status()? {
                Some(status) => break status,
                None => self.poll()?,
            }
        };

        let was_killed = status.code().is_none();
        let deadline = Instant::now() + ORPHAN_TIMEOUT;
        while was_killed && Instant::now() < deadline && !other_processes()?.is_empty() {
            thread::sleep(POLL_INTERVAL);
        }

        let left = other_processes()?;
        if !left.is_empty() {
            return Err(Error(format!("the lab left processes behind: {}", left.join(", "))));
        }
        Ok(Outcome { status, output: self.maven.output()?, listeners: self.listeners })
    }

    fn poll(&mut self) -> Result {
        if Instant::now() > self.deadline {
            return Err(Error(format!("the lab timed out:\n{}", self.maven.output()?)));
        }
        thread::sleep(POLL_INTERVAL);
        self.listeners.extend(listeners()?);
        Ok(())
    }
}

fn send_signal(signal: &str, target: &str) -> Result {
    let kill = Process::new("sh")?.args(["-c", r#"kill -s "$1" -- "$2""#, "sh", signal, target]);
    if !kill.capture().success {
        return Err(Error(format!("cannot send SIG{signal} to {target}")));
    }
    Ok(())
}

fn listeners() -> Result<Vec<SocketAddr>> {
    let table = Process::new("ss")?.args(["--no-header", "-ltn"]).capture();
    if !table.success {
        return Err(Error::from("`ss -ltn` failed; it is a part of iproute2"));
    }
    table.text.lines().map(local_address).collect()
}

/// Parses a line of `ss -ltn`, in which `*` stands for every IPv4 and IPv6 address.
fn local_address(line: &str) -> Result<SocketAddr> {
    const LOCAL_ADDRESS_COLUMN: usize = 3;

    let column = line.split_whitespace().nth(LOCAL_ADDRESS_COLUMN).unwrap_or_default();
    let address: SocketAddr = column
        .replace('*', "[::]")
        .parse()
        .map_err(|_| Error(format!("unexpected output of `ss`: {line}")))?;
    Ok(SocketAddr::new(address.ip().to_canonical(), address.port()))
}

/// Returns the ID and name of every live process in the PID namespace, except xtask.
fn other_processes() -> Result<Vec<String>> {
    let mut found = Vec::new();
    for entry in fs::read_dir("/proc")? {
        let entry = entry?;
        let id = entry.file_name().to_string_lossy().parse::<u32>();
        if !id.is_ok_and(|id| id != process::id()) {
            continue;
        }

        // An orphan that has ended stays a zombie, because xtask is the namespace's init process.
        let stat = fs::read_to_string(entry.path().join("stat")).unwrap_or_default();
        if let Some((id_and_name, state)) = stat.rsplit_once(") ")
            && !state.starts_with('Z')
        {
            found.push(format!("{id_and_name})"));
        }
    }
    Ok(found)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wildcard_listener_does_not_count_as_loopback() {
        let is_loopback = |address: &str| {
            let line = format!("LISTEN 0      1024   {address}   *:*");
            local_address(&line).unwrap().ip().is_loopback()
        };

        assert!(is_loopback("127.0.0.1:19876"));
        assert!(is_loopback("[::ffff:127.0.0.1]:19876"));
        assert!(!is_loopback("*:10912"));
        assert!(!is_loopback("0.0.0.0:10912"));
        assert!(!is_loopback("[::]:10912"));
    }
}
