//! The import of a generated project.

use std::fs;
use std::path::Path;

use super::usage::{Cli, MAX_GROWTH, cell, growth};
use crate::Result;

/// Numbers of files.
const SIZES: [u32; 2] = [2_000, 20_000];
const FILES_PER_MODULE: u32 = 100;
const MAX_BYTES: u64 = 2_000_000_000;

/// Measures the import, and describes the targets that it misses.
pub(super) fn measure(cli: &Cli) -> Result<Vec<String>> {
    let roots = SIZES.map(|size| cli.dir.join(format!("project-{size}")));
    for (root, size) in roots.iter().zip(SIZES) {
        write_project(root, size)?;
    }
    let row = cli.measure_growth("import", &roots, &["--review"])?;
    for root in roots {
        fs::remove_dir_all(root)?;
    }

    println!("{:<26}{:>18}{:>18}{:>8}", "files", SIZES[0], SIZES[1], "ratio");
    println!("{:<26}{}{}{:>8.1}", "import", cell(row[0]), cell(row[1]), growth(row));
    let misses = [
        (growth(row) > MAX_GROWTH)
            .then(|| format!("import grows {:.1} times, above {MAX_GROWTH}", growth(row))),
        (row[1].peak_bytes > MAX_BYTES)
            .then(|| format!("import needs more than {MAX_BYTES} bytes")),
    ];
    Ok(misses.into_iter().flatten().collect())
}

/// Writes modules that each have a listener, a producer, a chain of services behind the listener,
/// and unrelated classes of about 4 KB.
fn write_project(root: &Path, files: u32) -> Result {
    let filler: String = (0..60)
        .map(|index| {
            format!(
                "  int method{index}(int value) {{ return value * {index} + helper(value); }}\n"
            )
        })
        .collect();
    for module in 0..files / FILES_PER_MODULE {
        let dir = root.join(format!("module{module}/src/main/java"));
        fs::create_dir_all(&dir)?;
        let write = |name: &str, head: &str, body: &str| {
            let text =
                format!("package shop.m{module};\n{head}\nclass {name} {{\n{body}\n{filler}}}\n");
            fs::write(dir.join(format!("{name}.java")), text)
        };
        let annotation = format!(
            "@RocketMQMessageListener(topic = \"orders{module}\", consumerGroup = \"billing{module}\", consumeMode = ConsumeMode.ORDERLY)"
        );
        let service = |index: u32| format!("M{module}Service{index}");
        write(
            "Listener",
            &annotation,
            &format!("{} next; void onMessage(String body) {{ next.apply(body); }}", service(2)),
        )?;
        write(
            "Sender",
            "",
            &format!(
                "RocketMQTemplate mq; void send(String id) {{ mq.syncSendOrderly(\"orders{module}\", id, id); }}"
            ),
        )?;
        for index in 2..FILES_PER_MODULE {
            let body = format!(
                "{} next; void apply(String body) {{ next.apply(body); }}",
                service(index + 1)
            );
            write(&service(index), "", &body)?;
        }
    }
    Ok(())
}
