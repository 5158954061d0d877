//! Randomly damaged lessons parse without panic and print back unchanged.

use std::path::PathBuf;

use super::rng::Rng;
use crate::support::sample::sample;

#[test]
fn damaged_lessons_round_trip() {
    let folder = PathBuf::from(env!("LOCKSTEP_ROOT")).join("www/lessons");
    let mut rng = Rng(7);
    // Sorted, so that every machine damages each file in the same way.
    let mut paths: Vec<_> = std::fs::read_dir(folder).unwrap().map(|e| e.unwrap().path()).collect();
    paths.sort();
    for path in sample(paths) {
        let text = std::fs::read_to_string(path).unwrap();
        let original: Vec<char> = text.chars().collect();
        for _ in 0..8 {
            let mut chars = original.clone();
            for _ in 0..=rng.below(6) {
                if chars.is_empty() {
                    break;
                }
                let at = rng.below(chars.len());
                match rng.below(4) {
                    0 => drop(chars.remove(at)),
                    1 => chars.insert(at, ['\n', ' ', '"', '#', ',', '|', '9', '\t'][rng.below(8)]),
                    2 => {
                        let piece: Vec<char> =
                            chars[at..(at + rng.below(60)).min(chars.len())].to_vec();
                        let to = rng.below(chars.len());
                        chars.splice(to..to, piece).for_each(drop);
                    }
                    _ => chars.truncate(at.max(1)),
                }
            }
            let damaged: String = chars.into_iter().collect();
            let parsed = lockstep_scenario::parse(&damaged);
            assert_eq!(parsed.scenario.print(), damaged);
            let canonical = lockstep_scenario::format(&damaged);
            assert_eq!(lockstep_scenario::format(&canonical), canonical, "{damaged}");
            for problem in lockstep_scenario::load(&damaged).err().into_iter().flatten() {
                assert!(damaged.get(problem.span.start..problem.span.end).is_some(), "{problem:?}");
            }
            let _ = lockstep_scenario::marks(&damaged);
            let line = rng.below(40) as u32;
            let _ = lockstep_scenario::completions(&damaged, line, rng.below(60) as u32);
        }
    }
}
