//! Follows `docs/scenario-tutorial.md`: its commands exit with the stated codes, and print the quoted lines.

use crate::common::Folder;

const FILE: &str = "crash.scn";

/// Returns the language and the text of each fenced block.
fn code_blocks(page: &str) -> impl Iterator<Item = (&str, &str)> {
    page.split("```").skip(1).step_by(2).map(|block| block.split_once('\n').unwrap())
}

/// Runs a line of a shell block, and returns its output.
fn run(folder: &Folder, line: &str) -> String {
    if let Some(arguments) = line.strip_prefix("sed 's/") {
        let (substitution, files) = arguments.split_once("/' ").unwrap();
        let (from, to) = substitution.split_once('/').unwrap();
        let (source, target) = files.split_once(" > ").unwrap();

        folder.write(target, folder.read(source).replace(from, to));
        return String::new();
    }

    let (command, comment) = line.split_once('#').unwrap_or((line, ""));
    let exit_code = match comment.strip_prefix(" exits ") {
        Some(rest) => rest[..1].parse().unwrap(),
        None => 0,
    };

    let call = folder.run(command.strip_prefix("lockstep ").unwrap());
    call.exits(exit_code).out
}

#[test]
fn the_tutorial_prints_what_it_quotes() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/scenario-tutorial.md");
    let page = std::fs::read_to_string(path).unwrap();
    let folder = Folder::new(&[(FILE, "")]);

    let mut output = String::new();
    let mut quotations = 0;
    for (language, text) in code_blocks(&page) {
        match language {
            // Only the complete file has a title.
            "scenario" if text.starts_with("title") => folder.write(FILE, text),
            "scenario" => folder.write(FILE, folder.read(FILE) + text),
            "sh" => output = text.lines().map(|line| run(&folder, line)).collect(),
            "text" => {
                let mut printed = output.lines();
                for line in text.lines() {
                    assert!(printed.any(|one| one == line), "`{line}` is not in:\n{output}");
                }
                quotations += 1;
            }
            _ => panic!("a block in `{language}` cannot be checked"),
        }
    }
    assert!(quotations >= 4, "only {quotations} quotations were found");
}
