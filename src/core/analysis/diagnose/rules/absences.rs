//! The parts of a stall in which a consumer group had a running consumer, and those in which it had none.

use lockstep_sim::base::ids::{ClientId, Ms};
use lockstep_sim::protocol::fact::{Fact, StopKind};

use super::stalls::Stalled;
use super::{Attribution, Case, Cause, RootFactor};
use crate::measure::Detail;
use crate::status::Reason;

/// The shortest time without a consumer that is worth stating.
const MIN_ABSENCE_MS: Ms = 5_000;

impl Stalled<'_> {
    /// Returns the part of an interval in which a member other than `but` was running. The interval
    /// must not outlast the stall.
    pub(super) fn running_ms(&self, but: Option<ClientId>, (from_ms, until_ms): (Ms, Ms)) -> Ms {
        let overlap_ms =
            |start_ms: Ms, end_ms: Ms| (end_ms.min(until_ms) - start_ms.max(from_ms)).max(0);
        let mut running = Vec::new();
        let mut since_ms = None;
        let mut total_ms = 0;

        for (index, fact) in self.observer.incidents(0, self.until) {
            let at_ms = self.observer.at_ms(index);
            match fact {
                Fact::ConsumerStarted { client } | Fact::ConsumerResumed { client }
                    if Some(client) != but && self.is_member(client) =>
                {
                    running.push(client);
                    since_ms.get_or_insert(at_ms);
                }
                Fact::ConsumerStopped { client, .. } => {
                    running.retain(|other| *other != client);
                    if running.is_empty() {
                        total_ms +=
                            since_ms.take().map_or(0, |start_ms| overlap_ms(start_ms, at_ms));
                    }
                }
                _ => {}
            }
        }
        total_ms + since_ms.map_or(0, |start_ms| overlap_ms(start_ms, until_ms))
    }

    fn absent_ms(&self) -> Ms {
        let stall = self.stall;
        stall.until_ms - stall.from_ms - self.running_ms(None, (stall.from_ms, stall.until_ms))
    }

    /// Returns the part of the stall in which no member was running, if it is worth stating.
    pub(super) fn absence(&self) -> Option<RootFactor> {
        let for_ms = self.absent_ms();
        (for_ms >= MIN_ABSENCE_MS).then_some(RootFactor::NoConsumer { for_ms })
    }
}

/// The last consumer had died, and none was running for most of the stall. The status of the waiting
/// message does not show that if the dead consumer had already processed it.
pub(super) fn no_consumer(case: &Case<'_>) -> Option<Attribution> {
    let Detail::Idle(stall) = case.one.detail else { return None };
    if case.one.is_minor {
        return None;
    }

    let stalled = Stalled::new(case, stall);
    let absent_ms = stalled.absent_ms();
    let is_absent_at_start = stalled.running_ms(None, (stall.from_ms, stall.from_ms + 1)) == 0;
    if !is_absent_at_start || 2 * absent_ms < stall.until_ms - stall.from_ms {
        return None;
    }

    let observer = case.observer;
    let mut earlier = observer.incidents(0, observer.first_at(stall.from_ms + 1)).rev();
    let (died, client, how) = earlier.find_map(|(index, fact)| match fact {
        Fact::ConsumerStopped { client, how } if stalled.is_member(client) => {
            Some((index, client, how))
        }
        _ => None,
    })?;
    if !matches!(how, StopKind::Crash | StopKind::Silent) {
        return None;
    }

    let reason = Reason::NoConsumer { last: Some((client, how)) };
    let cause = Cause::Status { msg: stall.msg, at_ms: stall.from_ms, reason };
    Some(Attribution::of(cause, [died]).ranked(absent_ms))
}
