//! Following the last hint of each goal literally, in either language, reaches the goal.

use std::path::PathBuf;

use lockstep_scenario::{Evidence, Lang, achieved, apply_hint, load, play, solution};

/// Follows the last hints of a lesson and returns the failures.
fn faults(name: &str, text: &str) -> Vec<String> {
    let program = load(text).unwrap_or_else(|_| panic!("{name} cannot be read"));
    let hints = program.goals.iter().filter_map(|goal| goal.hints.last());
    let languages = hints.flat_map(|hint| [Lang::En, Lang::Zh].map(|lang| hint.get(lang)));
    languages
        .filter_map(|hint| {
            let failure = |fault: String| format!("{name}: {fault}\n  {hint}");
            let text = match apply_hint(text, hint) {
                Ok(text) => text,
                Err(fault) => return Some(failure(fault.to_string())),
            };
            let Ok(program) = load(&text) else {
                return Some(failure("the result is invalid".to_owned()));
            };
            let session = play(&program);
            let evidence = Evidence::of(&session, program.until_ms, true);
            let reached = program.goals.iter().all(|goal| achieved(goal, &evidence));
            (!reached).then(|| failure("the goal is not reached".to_owned()))
        })
        .collect()
}

#[test]
fn following_the_last_hint_reaches_the_goal() {
    let folder = PathBuf::from(env!("LOCKSTEP_ROOT")).join("www/lessons");
    let (mut all, mut seen) = (Vec::new(), 0);
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.extension().is_some_and(|end| end == "scn") {
            let name = path.file_stem().unwrap().to_string_lossy().into_owned();
            let text = std::fs::read_to_string(&path).unwrap();
            seen += text.lines().filter(|line| line.starts_with("goal")).count();
            all.extend(faults(&name, &text));
            let goals = load(&text).unwrap().goals;
            let by_hint =
                goals.first().and_then(|goal| apply_hint(&text, &goal.hints.last()?.en).ok());
            assert_eq!(by_hint.is_some(), !goals.is_empty(), "{name}: {all:?}");
            assert_eq!(solution(&text), by_hint, "{name}: {all:?}");
        }
    }
    all.sort();
    assert!(all.is_empty(), "\n{}", all.join("\n"));
    assert!(seen > 60, "{seen} goals");
}
