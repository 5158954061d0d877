//! The outages of a broker, which the timeline shows in the rows of its queues.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::fact::Fact;
use lockstep_view::timeline::{GapCause, GapView, OPEN_MS, RowKey, Window};

use super::row::Named;
use crate::run::data::RunData;
use crate::web::screens::workbench::timeline::text::TimelineText;

/// Adds the outages to a row's gaps, in place of the gaps that lie within one.
pub(super) fn add_outages(
    named: &mut Named,
    run: &RunData,
    window: &Window<'_>,
    text: TimelineText,
) {
    for (from_ms, to_ms) in outages(run, named.row.key, window) {
        let gaps = std::mem::take(&mut named.row.gaps).into_iter().zip(named.causes.drain(..));
        let is_outside = |gap: &GapView| gap.from_ms < from_ms || gap.to_ms > to_ms;
        (named.row.gaps, named.causes) = gaps.filter(|(gap, _)| is_outside(gap)).unzip();

        named.row.gaps.push(GapView { from_ms, to_ms, cause: GapCause::NoOwner });
        named.causes.push(text.broker_down().into());
    }
}

fn outages(run: &RunData, key: RowKey, window: &Window<'_>) -> Vec<(Ms, Ms)> {
    let RowKey::Queue(queue) = key else { return Vec::new() };
    let facts = run.session.facts();

    let mut outages: Vec<(Ms, Ms)> = Vec::new();
    for mark in run.timeline.marks(0, window.now_ms, window.facts) {
        let ongoing = outages.last_mut().filter(|(_, to_ms)| *to_ms == OPEN_MS);
        match (facts[mark.fact as usize].fact, ongoing) {
            (Fact::BrokerStopped { broker, .. }, None) if broker == queue.broker => {
                outages.push((mark.at_ms, OPEN_MS));
            }
            (Fact::BrokerStarted { broker, .. }, Some((_, to_ms))) if broker == queue.broker => {
                *to_ms = mark.at_ms;
            }
            _ => {}
        }
    }

    outages.retain(|(from_ms, to_ms)| *to_ms >= window.from_ms && *from_ms <= window.to_ms);
    outages
}
