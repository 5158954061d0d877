//! The distribution of a load's messages over its message groups.
//!
//! [`Load`](super::command::Load) cannot gain a field, so a Zipf exponent travels in its
//! `skew_percent`, in a range far above any skew that has an effect. Only this module knows that.

/// The largest Zipf exponent, in hundredths.
pub const MAX_EXPONENT: u32 = 900;

const ZIPF_FROM: u32 = u32::MAX - 2 * MAX_EXPONENT;

/// A distribution. The numbers are in hundredths, and 0 is uniform.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Distribution {
    /// With skew s, the first k of n groups get the share (k/n)^(1/(1+s)).
    Skew(u32),
    /// With exponent s, the share of the k-th group is proportional to k^-s.
    Zipf(u32),
}

impl Distribution {
    /// Returns the distribution that a load's `skew_percent` stands for.
    pub fn of(skew_percent: u32) -> Self {
        match skew_percent.checked_sub(ZIPF_FROM) {
            Some(exponent @ 0..=MAX_EXPONENT) => Self::Zipf(exponent),
            _ => Self::Skew(skew_percent),
        }
    }

    /// Returns the `skew_percent` of a load with this distribution.
    pub fn skew_percent(self) -> u32 {
        match self {
            Self::Skew(skew) => skew.min(ZIPF_FROM - 1),
            Self::Zipf(0) => 0,
            Self::Zipf(exponent) => ZIPF_FROM + exponent.min(MAX_EXPONENT),
        }
    }

    /// Returns its keyword in the scenario language, and its number as a decimal.
    pub fn words(self) -> (&'static str, String) {
        match self {
            Self::Skew(skew) => ("skew", decimal(skew.into())),
            Self::Zipf(exponent) => ("zipf", decimal(exponent.into())),
        }
    }

    /// Returns the expected share of the first of `groups` message groups, from 0 to 1.
    pub fn hottest_share(self, groups: u32) -> f64 {
        let groups = groups.max(1);
        match self {
            Self::Skew(skew) => {
                let exponent = 1.0 / (1.0 + f64::from(skew.min(MAX_EXPONENT)) / 100.0);
                1.0 / power(groups.into(), exponent)
            }
            Self::Zipf(exponent) => 1.0 / zipf_weights(groups, exponent).sum::<f64>(),
        }
    }
}

/// Iterates over k^-s for each group, with s in hundredths.
pub(crate) fn zipf_weights(groups: u32, exponent: u32) -> impl Iterator<Item = f64> {
    (1..=groups).map(move |rank| 1.0 / power(rank.into(), f64::from(exponent) / 100.0))
}

/// Computes a power from products and square roots, which unlike `powf` round alike everywhere.
fn power(base: f64, mut exponent: f64) -> f64 {
    let (mut result, mut root) = (1.0, base);
    for _ in 0..32 {
        while exponent >= 1.0 {
            result *= root;
            exponent -= 1.0;
        }
        (root, exponent) = (root.sqrt(), exponent * 2.0);
    }
    result
}

/// Formats a number given in hundredths, without trailing zeros.
pub(super) fn decimal(hundredths: i64) -> String {
    let text = format!("{}.{:02}", hundredths / 100, hundredths % 100);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}
