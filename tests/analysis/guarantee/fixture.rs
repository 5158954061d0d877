//! Scenarios and helpers used by several test files in this folder.

use lockstep_analysis::guarantee::{Verdict, verdicts};
use lockstep_scenario::{load, play};
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::session::Session;

use crate::analysis::helpers::{REPORTS, load_scenario};

pub(super) fn played(name: &str) -> Session {
    play(&load_scenario(REPORTS, name).program)
}

pub(super) fn written(text: &str) -> Session {
    play(&load(text).unwrap())
}

pub(super) fn of(session: &Session, guarantee: Guarantee) -> Verdict {
    verdicts(session).into_iter().find(|v| v.guarantee == guarantee).unwrap()
}
