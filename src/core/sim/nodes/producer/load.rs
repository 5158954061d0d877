//! Random choice of the message group for a load's next message.

use std::rc::Rc;

use crate::base::rng::Stream;
use crate::protocol::command::Load;
use crate::protocol::distribution::{Distribution, zipf_weights};
use crate::runtime::shared::Shared;

/// Returns the cumulative shares of a Zipf load's groups; empty for any other load.
pub(super) fn cumulative_shares(load: &Load) -> Rc<[f64]> {
    let Distribution::Zipf(exponent) = load.distribution else {
        return Rc::default();
    };
    let (weights, mut sum) = (|| zipf_weights(load.groups.max(1), exponent), 0.0);
    let total: f64 = weights().sum();
    let shares = weights().map(|weight| {
        sum += weight;
        sum / total
    });
    shares.collect()
}

/// Draws a message group of a load that has these [`cumulative_shares`].
pub(super) fn pick_group(shared: &mut Shared, load: &Load, shares: &[f64]) -> u32 {
    let draw = shared.streams.between(Stream::Load, 0, (1 << 30) - 1) as f64 / f64::from(1 << 30);
    let groups = load.groups.max(1);
    let index = match load.distribution {
        Distribution::Skew(0) => (draw * f64::from(groups)) as u32,
        Distribution::Skew(skew) => skewed(draw, groups.into(), skew) as u32,
        Distribution::Zipf(_) => shares.partition_point(|share| *share <= draw) as u32,
    };
    index.min(groups - 1)
}

/// groups * draw^(1 + skew/100), with the fractional power from square roots only, because
/// `powf` differs between platforms.
fn skewed(draw: f64, groups: f64, skew_percent: u32) -> f64 {
    let mut power = 1.0 + f64::from(skew_percent.min(900)) / 100.0;
    let (mut result, mut root) = (1.0_f64, draw);
    while power >= 1.0 {
        result *= draw;
        power -= 1.0;
    }
    for _ in 0..12 {
        root = root.sqrt();
        power *= 2.0;
        if power >= 1.0 {
            result *= root;
            power -= 1.0;
        }
    }
    groups * result
}
