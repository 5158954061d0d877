//! Java's syntax, and the files around the generated lines.

use std::fmt::Write as _;

use lockstep_sim::model::Version;

use super::Line;

/// The version of the gRPC client that the files name.
const GRPC_CLIENT: &str = "5.0.8";

/// Opens a gRPC client's connection.
pub(super) const GRPC_SETUP: &str = "\
ClientServiceProvider provider = ClientServiceProvider.loadService();
ClientConfiguration config = ClientConfiguration.newBuilder().setEndpoints(proxy).build();";

/// Returns a string literal.
pub(super) fn literal(text: &str) -> String {
    let mut literal = String::from('"');
    for character in text.chars() {
        match character {
            '"' | '\\' => literal.extend(['\\', character]),
            // The compiler would replace a Unicode escape before it reads the literal.
            '\0'..='\x1f' => drop(write!(literal, "\\{:03o}", u32::from(character))),
            _ => literal.push(character),
        }
    }
    literal + "\""
}

pub(super) fn lines(code: &str) -> impl Iterator<Item = Line> + '_ {
    code.lines().map(Line::from)
}

pub(super) fn text(lines: &[Line]) -> String {
    let texts: Vec<&str> = lines.iter().map(|line| line.text.as_str()).collect();
    texts.join("\n")
}

pub(super) fn indented(lines: impl IntoIterator<Item = Line>) -> impl Iterator<Item = Line> {
    lines.into_iter().map(|line| Line { text: format!("  {}", line.text), ..line })
}

/// Returns a method or a constructor.
pub(super) fn method(signature: &str, body: &[&str]) -> String {
    let body = body.iter().flat_map(|code| lines(code));
    let body: Vec<Line> = indented(body).collect();
    format!("{signature} {{\n{}\n}}", text(&body))
}

/// Returns a source file with one class. `release` is `None` for the gRPC client.
pub(super) fn file(
    release: Option<Version>,
    imports: &[String],
    class: &str,
    members: &[String],
) -> String {
    let artifact = match release {
        Some(version) => format!("rocketmq-client:{version}"),
        None => format!("rocketmq-client-java:{GRPC_CLIENT}"),
    };

    let mut file = format!("// Maven: org.apache.rocketmq:{artifact}\n");
    for import in imports {
        file += &format!("import {import};\n");
    }

    file += &format!("\nclass {class} {{");
    for member in members {
        let member: Vec<Line> = indented(lines(member)).collect();
        file += &format!("\n{}\n", text(&member));
    }
    file + "}\n"
}

/// Returns the import of each of RocketMQ's packages that is named by its end.
pub(super) fn imports(packages: &[&str]) -> Vec<String> {
    packages.iter().map(|package| format!("org.apache.rocketmq.{package}")).collect()
}
