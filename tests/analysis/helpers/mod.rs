//! Helpers shared by the analysis tests.

mod changes;
mod corpus;
mod fixtures;
mod repairs;
mod run;
mod text;
mod touched;

pub(super) use changes::*;
pub(super) use corpus::*;
pub(super) use fixtures::*;
pub(super) use repairs::Repairs;
pub(super) use run::*;
pub(super) use text::*;
pub(super) use touched::*;
