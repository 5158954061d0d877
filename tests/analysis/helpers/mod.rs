//! Helpers shared by the analysis tests.

mod changes;
mod corpus;
mod fixtures;
mod repairs;
mod run;
mod text;
mod touched;

pub use changes::*;
pub use corpus::*;
pub use fixtures::*;
pub use repairs::Repairs;
pub use run::*;
pub use text::*;
pub use touched::*;
