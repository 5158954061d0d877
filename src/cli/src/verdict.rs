//! The verdicts that fail a command although it has no finding, and `--allow`, which accepts them.

use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Arg, ArgAction, ArgMatches};
use lockstep_analysis::order::{GroupOrder, OrderVerdict};

use crate::options;

/// A verdict that is no pass.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Negative {
    /// The run shows too little, or differs from what its scenario says.
    CannotTell,
    /// A counterexample breaks the order.
    OnlyThisTime,
    /// The run breaks the sending order.
    Broken,
    /// A condition of a review fails.
    NotSafe,
}

impl Negative {
    /// Those that a run can have.
    pub(crate) const OF_RUN: &[Self] = &[Self::CannotTell, Self::OnlyThisTime, Self::Broken];

    fn code(self) -> &'static str {
        match self {
            Self::CannotTell => "cannot-tell",
            Self::OnlyThisTime => OrderVerdict::OnlyThisTime.code(),
            Self::Broken => OrderVerdict::Broken.code(),
            Self::NotSafe => "not-safe",
        }
    }

    pub(crate) fn of_order(order: &GroupOrder) -> Option<Self> {
        match order.verdict {
            OrderVerdict::Broken => Some(Self::Broken),
            OrderVerdict::OnlyThisTime => Some(Self::OnlyThisTime),
            OrderVerdict::Guaranteed | OrderVerdict::NotGuaranteed | OrderVerdict::NotChecked => {
                None
            }
        }
    }

    /// Declares `--allow` for some verdicts.
    pub(crate) fn option(values: &'static [Self], help: &'static str) -> Arg {
        let codes = PossibleValuesParser::new(values.iter().map(|verdict| verdict.code()));
        let of_code = move |code: String| {
            values.iter().copied().find(|verdict| verdict.code() == code).ok_or(code)
        };

        options::valued("allow", "VERDICT", help)
            .value_parser(codes.try_map(of_code))
            .action(ArgAction::Append)
            .value_delimiter(',')
            .hide_possible_values(true)
    }

    /// Returns the verdicts that `--allow` accepts.
    pub(crate) fn allowed(matches: &ArgMatches) -> Vec<Self> {
        matches.get_many("allow").into_iter().flatten().copied().collect()
    }
}
