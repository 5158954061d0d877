//! The distribution of a load's messages over its message groups.

/// The largest Zipf exponent, in hundredths.
pub const MAX_EXPONENT: u32 = 900;

/// A distribution. The numbers are in hundredths, and 0 is uniform.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Distribution {
    /// With skew s, the first k of n groups get the share (k/n)^(1/(1+s)).
    Skew(u32),
    /// With exponent s, the share of the k-th group is proportional to k^-s.
    Zipf(u32),
}

impl Distribution {
    /// Every message group is equally likely.
    pub const UNIFORM: Self = Self::Skew(0);

    /// Returns the Zipf distribution with this exponent, in hundredths.
    pub fn zipf(exponent: u32) -> Self {
        match exponent {
            0 => Self::UNIFORM,
            _ => Self::Zipf(exponent.min(MAX_EXPONENT)),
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
