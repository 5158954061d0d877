//! Tests that use the app as a user would, in a tab without a browser.

#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

mod actions;
mod browser;
mod lessons;
mod links;
mod own_work;
mod playground;
mod random;
mod released;
mod slides;

const POISON: &str = "05-1-poison-message";
const RETRIES: &str = "05-2-max-reconsume";
const CRASH: &str = "core-07-consumer-crash";

/// A word that only speaker notes and comments have.
const SECRET: &str = "SECRET";

/// Returns a scenario with a comment, and a step that has a note.
fn own_scenario(title: &str) -> String {
    format!(
        "title {title}\n# {SECRET} of {title}\ntopic t 1 queue\ngroup g reads t orderly\nproducer p1\n\
         consumer c1 in g\nat 1s p1 sends A1\nbeat 2s {title} begins.\nnote {SECRET}\nrun until 5m\n"
    )
}
