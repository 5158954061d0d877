//! A listing of the public API, its text format, and the rules for compatibility.
//!
//! An unindented line is an item, and the indented lines below it are its members and its other
//! paths. A line that holds on only one target ends in `[native]` or `[wasm32]`.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use crate::source::{Targets, ALL, NATIVE, WASM};

/// The member that marks a type which callers can match or construct in full, or a trait.
pub const EXHAUSTIVE: &str = "exhaustive";
/// The kinds of member that an exhaustive item cannot gain.
const CLOSED: [&str; 3] = ["field ", "variant ", "required "];
const SUFFIXES: [(Targets, &str); 2] = [(NATIVE, " [native]"), (WASM, " [wasm32]")];

/// The targets of each item and member. An item's own entry has an empty member.
#[derive(Debug, Default, PartialEq)]
pub struct Listing(BTreeMap<(String, String), Targets>);

impl Listing {
    pub fn add(&mut self, item: String, members: Vec<String>, targets: Targets) {
        for member in members.into_iter().chain([String::new()]) {
            *self.0.entry((item.clone(), member)).or_default() |= targets;
        }
    }

    pub fn parse(text: &str) -> Self {
        let (mut lines, mut item, mut item_targets) = (BTreeMap::new(), "", ALL);
        for line in text.lines() {
            let mut suffixed =
                SUFFIXES.iter().filter_map(|(t, s)| Some((line.strip_suffix(s)?, *t)));
            let is_member = line.starts_with(' ');
            let default = (line, if is_member { item_targets } else { ALL });
            let (line, targets) = suffixed.next().unwrap_or(default);
            if !is_member {
                (item, item_targets) = (line, targets);
            }
            let member = if is_member { line.trim_start() } else { "" };
            lines.insert((item.to_owned(), member.to_owned()), targets);
        }
        Self(lines)
    }

    /// Returns the path and keyword of each item.
    pub fn paths(&self) -> BTreeSet<(&str, &str)> {
        let items = self.0.keys().filter_map(|(item, _)| item.split_once(": "));
        items.filter_map(|(path, rest)| Some((path, rest.split([' ', '(', '<']).next()?))).collect()
    }

    fn targets(&self, item: &str, member: &str) -> Targets {
        self.0.get(&(item.to_owned(), member.to_owned())).copied().unwrap_or(0)
    }

    /// Returns the items and members that `other` lacks, with the targets on which it does.
    fn without<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = (&'a str, &'a str, Targets)> {
        let lines = self.0.iter().map(move |((item, member), targets)| {
            (item.as_str(), member.as_str(), targets & !other.targets(item, member))
        });
        lines.filter(|(.., targets)| *targets != 0)
    }

    /// Describes what is missing from `other`, without the members of missing items.
    pub fn missing_from(&self, other: &Self, label: &str) -> Vec<String> {
        let lines = self.without(other).filter(|(item, member, targets)| {
            member.is_empty() || other.targets(item, "") & targets != 0
        });
        lines.map(|line| describe(label, line)).collect()
    }

    /// Describes the changes since `released` that can break a program.
    pub fn breaks(&self, released: &Self) -> Vec<String> {
        let additions = self.without(released).filter(|(item, member, targets)| {
            CLOSED.iter().any(|kind| member.starts_with(kind))
                && released.targets(item, EXHAUSTIVE) & targets != 0
        });
        let mut breaks = released.missing_from(self, "removed or changed");
        breaks.extend(additions.map(|line| describe("added to an exhaustive item", line)));
        breaks
    }
}

fn suffix(targets: Targets) -> &'static str {
    SUFFIXES.iter().find(|(only, _)| *only == targets).map_or("", |(_, suffix)| suffix)
}

fn describe(label: &str, (item, member, targets): (&str, &str, Targets)) -> String {
    let separator = if member.is_empty() { "" } else { " / " };
    format!("{label}: {item}{separator}{member}{}", suffix(targets))
}

impl fmt::Display for Listing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut item_targets = ALL;
        for ((item, member), &targets) in &self.0 {
            if member.is_empty() {
                item_targets = targets;
                writeln!(f, "{item}{}", suffix(targets))?;
            } else {
                let suffix = if targets == item_targets { "" } else { suffix(targets) };
                writeln!(f, "  {member}{suffix}")?;
            }
        }
        Ok(())
    }
}
