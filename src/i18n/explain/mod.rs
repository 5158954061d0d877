//! Texts of explanations and diagnoses, shared by the page and the command line.

pub(crate) mod change;
pub(crate) mod diagnosis;
pub(crate) mod guarantee;
pub(crate) mod page;
pub(crate) mod preconditions;
pub(crate) mod reason;
pub(crate) mod reason_text;
pub(crate) mod refinement;
pub(crate) mod rule;
pub(crate) mod state;
pub(crate) mod violation;
mod working;

pub use change::ChangeText;
pub use diagnosis::SymptomText;
pub use guarantee::GuaranteeText;
pub use lockstep_analysis::counterfactual::Quoted;
pub use page::{PageText, unnamed};
pub use rule::RuleText;
pub use violation::BrokenText;
