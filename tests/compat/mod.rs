//! Scenario files of the released versions give the same runs and lessons. `docs/testing.md` lists
//! the other checks of stored data.

mod corrections;
mod question_lines;
mod scenarios;
mod show_lines;
