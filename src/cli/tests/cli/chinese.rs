//! `--lang zh`: help, errors and reports are in Chinese, and JSON is not affected.

use crate::arguments::USAGE_ERRORS;
use crate::common::{Folder, GOOD, POISON, assert_contains, failing, rejected, unformatted};

#[test]
fn usage_errors_contain_no_english() {
    let folder = Folder::new(&[]);
    for (arguments, _) in USAGE_ERRORS {
        let call = folder.run(&format!("--lang zh {arguments}")).exits(2);
        assert!(
            call.err.starts_with("错误：") && call.err.contains("\n用法: lockstep "),
            "{call:?}"
        );
        // Literal input is between backticks or in a list of values.
        let message = call.err.lines().next().unwrap().split("可选值").next().unwrap();
        let prose = message.split('`').step_by(2);
        let mut words = prose.flat_map(|piece| piece.split(|c: char| !c.is_ascii_alphabetic()));
        assert!(words.all(|word| word.len() <= 3), "{message}");
    }
}

#[test]
fn every_line_of_help_is_translated() {
    let folder = Folder::new(&[]);
    for name in crate::help::commands(&folder).iter().chain([&String::new()]) {
        let help = folder.run(&format!("help {name} --lang zh")).exits(0).out;
        assert!(help.lines().all(|line| line.is_empty() || !line.is_ascii()), "{help}");
        assert!(!help.contains("possible values"), "{help}");
    }
}

#[test]
fn errors_in_files_are_in_chinese() {
    let folder = Folder::new(&[("a.scn", "topik orders\n"), ("b.scn", &unformatted())]);
    let run = |arguments, code| folder.run(&format!("--lang zh {arguments}")).exits(code);
    assert_eq!(run("check none.scn", 2).err, "错误：无法读取 none.scn：文件不存在\n");
    for command in ["check a.scn", "trace a.scn", "diagnose a.scn", "fmt a.scn"] {
        let err = run(command, 2).err;
        let message = err.lines().next().unwrap().strip_prefix("a.scn:1:1: 错误：").unwrap();
        assert!(!message.is_ascii() && err.ends_with("a.scn：1 处错误\n"), "{err}");
    }
    assert!(run("fmt --check b.scn", 1).out.starts_with("b.scn:2: 未格式化"));
    assert_contains(&run("compare b.scn --with orderly", 2).err, "对 b.scn 没有影响");
}

#[test]
fn reports_are_in_chinese() {
    let folder = Folder::new(&[
        ("a.scn", GOOD),
        ("bad.scn", &failing()),
        ("no.scn", &rejected()),
        ("poison.scn", POISON),
    ]);
    let run = |arguments| folder.run(&format!("--lang zh {arguments}")).out;
    let check = run("check a.scn bad.scn no.scn");
    for part in [
        "[通过] a.scn：1 项预期，",
        "bad.scn:9: 预期 A1 dead-lettered before 4s\n    实际：",
        "[失败] bad.scn：1 处未通过，共检查 1 项预期",
        "no.scn:9: 语句被拒绝：at 5s    c1 starts\n    实际：",
    ] {
        assert_contains(&check, part);
    }
    let trace = run("trace no.scn");
    assert_contains(&trace, "[被拒绝] 第 9 行：at 5s c1 starts（");
    assert!(trace.lines().all(|line| !line.is_ascii()), "{trace}");
    for command in ["explain poison.scn B1", "diagnose poison.scn", "compare poison.scn a.scn"] {
        assert!(!run(command).lines().next().unwrap().is_ascii(), "{command}");
    }
}

#[test]
fn json_is_the_same_in_both_languages() {
    let folder = Folder::new(&[("a.scn", POISON), ("bad.scn", &failing()), ("no.scn", "topik\n")]);
    for command in [
        "check bad.scn no.scn none.scn",
        "explain a.scn B1",
        "explain a.scn Z9",
        "diagnose --guarantees a.scn",
        "compare a.scn --with concurrent",
        "fmt --check no.scn",
    ] {
        let json = |lang| folder.run(&format!("{command} --json --lang {lang}")).json();
        assert_eq!(json("zh"), json("en"), "{command}");
    }
}
