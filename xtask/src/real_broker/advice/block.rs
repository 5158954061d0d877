//! Splits the code of an "In practice" block into sections. `docs/writing-lessons.md` describes the
//! form.

/// The releases that the check can run, oldest first.
pub(super) const RELEASES: [&str; 7] =
    ["4.9.7", "5.0.0", "5.1.1", "5.1.4", "5.2.0", "5.3.3", "5.5.0"];

/// Those whose proxy is published as a Maven artifact.
const PROXY_RELEASES: [&str; 3] = ["5.2.0", "5.3.3", "5.5.0"];

/// The versions of `rocketmq-client-java` that the check can use.
const GRPC_CLIENTS: [&str; 2] = ["5.0.8", "5.2.2"];

/// The place where the code of a section belongs.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Target {
    /// The name in the record and in the driver.
    pub name: &'static str,
    /// The section's first line, up to the releases.
    heading: &'static str,
    runnable: &'static [&'static str],
}

const fn target(name: &'static str, heading: &'static str) -> Target {
    Target { name, heading, runnable: &RELEASES }
}

/// `mqadmin` commands.
pub(super) const SHELL: Target = target("shell", "# Shell, RocketMQ ");
/// Settings of the name server.
pub(super) const NAME_SERVER: Target = target("namesrv.conf", "# namesrv.conf, RocketMQ ");
/// Settings of the proxy.
pub(super) const PROXY: Target = Target {
    runnable: &PROXY_RELEASES,
    ..target("rmq-proxy.json", "// rmq-proxy.json, RocketMQ ")
};
/// Java for the gRPC client, which has versions of its own.
pub(super) const GRPC_JAVA: Target =
    Target { runnable: &GRPC_CLIENTS, ..target("grpc-java", "// Java, gRPC client ") };

static TARGETS: [Target; 8] = [
    SHELL,
    target("java", "// Java, RocketMQ "),
    GRPC_JAVA,
    target("broker.conf", "# broker.conf, RocketMQ "),
    NAME_SERVER,
    PROXY,
    target("client-jvm", "# Client JVM, RocketMQ "),
    target("broker-jvm", "# Broker JVM, RocketMQ "),
];

/// A heading and the lines up to the next one.
#[derive(Debug)]
pub(super) struct Section<'a> {
    /// The place where the code belongs.
    pub target: &'static Target,
    /// The releases as the heading names them.
    pub named: &'a str,
    /// The oldest and the newest runnable release of each named range.
    pub releases: Vec<&'static str>,
    /// All lines, starting with the heading.
    pub lines: Vec<&'a str>,
}

/// Returns the sections of a block, or the reason why it cannot be checked.
pub(super) fn sections(code: &str) -> Result<Vec<Section<'_>>, String> {
    let mut sections: Vec<Section<'_>> = Vec::new();
    for line in code.lines() {
        let heading = TARGETS.iter().find_map(|t| Some((t, line.strip_prefix(t.heading)?)));
        if let Some((target, named)) = heading {
            let releases = releases(target, named)?;
            sections.push(Section { target, named, releases, lines: Vec::new() });
        }
        let section = sections.last_mut().ok_or_else(|| {
            let headings: Vec<&str> = TARGETS.iter().map(|t| t.heading.trim_end()).collect();
            format!("start the code with one of `{}` and the releases", headings.join("`, `"))
        })?;
        section.lines.push(line);
    }
    Ok(sections)
}

fn releases(target: &Target, named: &str) -> Result<Vec<&'static str>, String> {
    let mut releases = Vec::new();
    for range in named.split(" and ") {
        let (first, last) = range.split_once(" to ").unwrap_or((range, range));
        let (Some(first), Some(last)) = (version(first), version(last)) else {
            return Err(format!("write `{range}` like `5.5.0` or `4.9.7 to 5.5.0`"));
        };
        let is_named = |release: &&str| version(release).is_some_and(|v| first <= v && v <= last);
        let mut inside = target.runnable.iter().copied().filter(is_named);
        let oldest = inside.next().ok_or_else(|| {
            format!("`{range}` must include one of {}", target.runnable.join(", "))
        })?;
        releases.extend([oldest].into_iter().chain(inside.next_back()));
    }
    Ok(releases)
}

fn version(text: &str) -> Option<[u32; 3]> {
    let numbers: Option<Vec<u32>> = text.split('.').map(|part| part.parse().ok()).collect();
    numbers?.try_into().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn checked_on(heading: &str) -> Result<Vec<&'static str>, String> {
        Ok(sections(heading)?.remove(0).releases)
    }

    #[test]
    fn each_range_is_checked_on_its_oldest_and_newest_runnable_release() {
        for (heading, expected) in [
            ("# Shell, RocketMQ 4.9.3 to 5.10.0", &["4.9.7", "5.5.0"][..]),
            ("# Shell, RocketMQ 5.2.0", &["5.2.0"]),
            ("// Java, RocketMQ 4.9.7 and 5.1.1 to 5.5.0", &["4.9.7", "5.1.1", "5.5.0"]),
            ("// rmq-proxy.json, RocketMQ 5.1.4 to 5.3.3", &["5.2.0", "5.3.3"]),
        ] {
            assert_eq!(checked_on(heading).unwrap(), expected, "{heading}");
        }
    }

    #[test]
    fn a_block_that_cannot_be_checked_is_an_error() {
        for (heading, expected) in [
            ("mqadmin clusterList", "start the code with"),
            ("# Shell, RocketMQ 5.x", "write `5.x` like"),
            ("# Shell, RocketMQ 4.4.0 to 4.8.0", "must include one of"),
            ("# Shell, RocketMQ 5.5.0 to 4.9.7", "must include one of"),
        ] {
            assert!(checked_on(heading).unwrap_err().contains(expected), "{heading}");
        }
    }
}
