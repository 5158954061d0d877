//! `lockstep fmt`: what it rewrites, and that it never damages a file.

use serde_json::json;

use crate::common::{Folder, GOOD, column, unformatted};

const YAML: &str = "services:\n  broker:\n    image: rocketmq\n";

#[test]
fn check_lists_unformatted_files_and_fmt_rewrites_them() {
    let folder = Folder::new(&[("a.scn", &unformatted()), ("b.scn", GOOD)]);
    let call = folder.run("fmt --check a.scn b.scn").exits(1);
    assert_eq!(call.out, "a.scn:2: not formatted; run `lockstep fmt` to format it\n");
    assert_eq!(folder.read("a.scn"), unformatted());
    assert_eq!(folder.run("fmt a.scn b.scn").exits(0).out, "formatted a.scn\n");
    assert_eq!(folder.read("a.scn"), GOOD);
    assert_eq!(std::fs::read_dir(&folder.0).unwrap().count(), 2, "no temporary file remains");
}

#[test]
fn a_file_with_syntax_errors_is_left_unchanged() {
    let typo = format!("{}topik other\n", unformatted());
    let folder = Folder::new(&[("a.yaml", YAML), ("b.scn", &typo), ("c.scn", &unformatted())]);
    assert_eq!(folder.run("fmt a.yaml b.scn c.scn").exits(2).out, "formatted c.scn\n");
    assert_eq!([folder.read("a.yaml"), folder.read("b.scn")], [YAML, &typo]);
}

#[test]
fn standard_input_is_formatted_to_standard_output() {
    let folder = Folder::new(&[]);
    assert_eq!(folder.pipe(&unformatted(), "fmt -").exits(0).out, GOOD);
    let unchanged = format!("# \x1b[1m\n{GOOD}");
    assert_eq!(folder.pipe(&unchanged, "fmt -").exits(0).out, unchanged);
    assert_eq!(folder.pipe(YAML, "fmt -").exits(2).out, "");
    assert_eq!(folder.pipe(&unformatted(), "fmt --json -").exits(0).result()["output"], GOOD);
}

#[test]
fn json_gives_the_status_of_each_file() {
    let folder = Folder::new(&[("a.scn", &unformatted()), ("b.scn", GOOD)]);
    for (options, code, status) in [("--check", 1, "unformatted"), ("", 0, "formatted")] {
        let document = folder.run(&format!("fmt --json {options} a.scn b.scn")).exits(code).json();
        assert_eq!(
            column(&document["files"], "result"),
            json!([
                { "status": status, "line": 2, "output": null },
                { "status": "unchanged", "line": null, "output": null },
            ])
        );
    }
}

#[cfg(unix)]
mod unix {
    use std::fs::{self, Permissions};
    use std::os::unix::fs::{PermissionsExt, symlink};
    use std::process::Command;

    use crate::common::{Call, Folder, GOOD, assert_contains, unformatted};

    #[test]
    fn a_link_stays_a_link_and_its_target_keeps_its_permissions() {
        let folder = Folder::new(&[("d/a.scn", &unformatted())]);
        let (target, link) = (folder.0.join("d/a.scn"), folder.0.join("link.scn"));
        fs::set_permissions(&target, Permissions::from_mode(0o754)).unwrap();
        symlink("d/a.scn", &link).unwrap();
        folder.run("fmt link.scn").exits(0);
        assert!(link.is_symlink());
        assert_eq!(folder.read("d/a.scn"), GOOD);
        assert_eq!(fs::metadata(&target).unwrap().permissions().mode() & 0o7777, 0o754);
    }

    #[test]
    fn a_failed_write_leaves_the_file_intact() {
        let source = format!("{}{}", unformatted(), "# padding\n".repeat(500));
        let folder = Folder::new(&[("a.scn", &source)]);
        // The file size limit makes the write fail after the first block.
        let script = "trap '' XFSZ; ulimit -f 1; exec \"$0\" fmt --json a.scn";
        let mut shell = Command::new("sh");
        shell.args(["-c", script, env!("CARGO_BIN_EXE_lockstep")]).current_dir(&folder.0);
        let call = Call::from(shell.output().unwrap()).exits(2);
        assert_contains(&call.err, "error: cannot write a.scn: ");
        assert_eq!(call.json()["files"][0]["errors"][0]["code"], "unwritable");
        assert_eq!(folder.read("a.scn"), source);
        assert_eq!(fs::read_dir(&folder.0).unwrap().count(), 1, "no temporary file remains");
    }
}
