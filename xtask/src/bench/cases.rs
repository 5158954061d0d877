//! The cases of `cargo xtask bench`.

use super::usage::Cli;
use super::{commands, directions, project};
use crate::{Error, Result};

pub(super) struct Case {
    pub(super) name: &'static str,
    pub(super) subject: &'static str,
    /// Whether it runs when no case is named.
    pub(super) is_headline: bool,
    pub(super) method: Method,
}

pub(super) enum Method {
    /// Runs the example `bench` of `lockstep-core`.
    Engine,
    /// Measures the `lockstep` command, and describes the limits that it exceeds.
    Cli(fn(&Cli) -> Result<Vec<String>>),
    /// Runs a script of `tests/e2e` on the release page, with the case's name as its argument.
    Page(&'static str),
    /// Prints the sizes of the release page.
    Sizes,
    /// Compares the served page with the release page.
    Served,
}

const fn headline(name: &'static str, subject: &'static str, method: Method) -> Case {
    Case { name, subject, is_headline: true, method }
}

const fn detail(name: &'static str, subject: &'static str, method: Method) -> Case {
    Case { name, subject, is_headline: false, method }
}

const WORKBENCH: Method = Method::Page("bench-page.mjs");
const PLAYGROUND: Method = Method::Page("bench-playground.mjs");
const MOTION: Method = Method::Page("bench-motion.mjs");

const CASES: &[Case] = &[
    headline("engine", "events, fault search and order verdict, native", Method::Engine),
    detail("engine-wasm", "events and fault search in Chromium", Method::Page("bench.mjs")),
    headline("commands", "10,000 and 100,000 messages", Method::Cli(commands::messages)),
    headline("diagnose", "diagnose against summary", Method::Cli(commands::replays)),
    detail("growth", "ten times the groups, rules and faults", Method::Cli(directions::measure)),
    detail("import", "2,000 and 20,000 files", Method::Cli(project::measure)),
    headline("frames", "frames of 12 busy queues", WORKBENCH),
    headline("traffic", "frames of the playground under traffic", PLAYGROUND),
    headline("motion", "frames of lessons and of a layout transition", MOTION),
    detail("served", "frames of the build of `cargo xtask serve`", Method::Served),
    headline("click", "from a click to its motion", PLAYGROUND),
    headline("dragging", "dragging the time and an offset", MOTION),
    headline("slider", "from an exercise's slider to its verdict", PLAYGROUND),
    headline("fix-it", "from Fix it to the first remedy", PLAYGROUND),
    headline("order-verdict", "from the end of a lucky run to its verdict", PLAYGROUND),
    headline("replay", "a replay of ten minutes", PLAYGROUND),
    detail("seek", "steps and seeks with 64 queues", WORKBENCH),
    headline("long-tasks", "longest task of a seek", Method::Page("bench-long-tasks.mjs")),
    detail("results", "opening Results for large runs", Method::Page("bench-results.mjs")),
    detail("memory", "memory after a simulated hour", PLAYGROUND),
    detail("heap", "growth of the JavaScript heap", WORKBENCH),
    headline("loading", "first picture and first motion", Method::Page("bench-loading.mjs")),
    headline("download", "sizes of the release page", Method::Sizes),
];

/// Returns the named cases. Without a name, those are the headline cases, or all in a full run.
pub(super) fn select(names: &[String], is_full: bool) -> Result<Vec<&'static Case>> {
    if names.is_empty() {
        return Ok(CASES.iter().filter(|case| is_full || case.is_headline).collect());
    }

    let find = |name: &String| {
        let case = CASES.iter().find(|case| case.name == name);
        case.ok_or_else(|| Error(format!("there is no case `{name}`\n\n{}", list())))
    };
    names.iter().map(find).collect()
}

/// Describes the cases for the help.
pub(crate) fn list() -> String {
    let line = |case: &Case| {
        let mark = if case.is_headline { '*' } else { ' ' };
        format!("\n  {mark} {:<15}{}", case.name, case.subject)
    };
    format!("CASES, with * for a headline case:{}", CASES.iter().map(line).collect::<String>())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn selected(names: &[&str], is_full: bool) -> Result<Vec<&'static str>> {
        let names: Vec<String> = names.iter().map(|name| (*name).to_owned()).collect();
        Ok(select(&names, is_full)?.iter().map(|case| case.name).collect())
    }

    #[test]
    fn names_select_their_cases_in_either_scope() {
        for is_full in [false, true] {
            assert_eq!(selected(&["served", "engine"], is_full).unwrap(), ["served", "engine"]);
        }
    }

    #[test]
    fn only_a_full_run_has_every_case() {
        let default = selected(&[], false).unwrap();
        assert!(default.contains(&"frames") && !default.contains(&"served"), "{default:?}");
        assert_eq!(selected(&[], true).unwrap().len(), CASES.len());
    }

    #[test]
    fn an_unknown_name_gets_the_list_of_cases() {
        let error = selected(&["engine", "frame"], false).unwrap_err().0;
        assert!(error.contains("no case `frame`") && error.contains("* frames "), "{error}");
    }
}
