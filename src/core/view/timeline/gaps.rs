//! Gaps in the consumption of a queue: it had no owner, the broker refused its lock, or a message
//! delivered by POP was neither being processed nor acknowledged.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, GroupId, Ms, MsgId};
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::protocol::pop::{AckResult, PopFact};

use super::{Row, RowView, Span, Spans, Timeline, Window};

/// An interval in which a queue could not be consumed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GapView {
    /// Start.
    pub from_ms: Ms,
    /// End, or [`OPEN_MS`](super::OPEN_MS).
    pub to_ms: Ms,
    /// Cause.
    pub cause: GapCause,
}

/// Cause of a gap.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GapCause {
    /// The queue had no owner.
    NoOwner,
    /// The queue had no owner, and lock requests were refused because this client held the lock.
    LockOf(ClientId),
    /// This message was invisible; the first one if there were several.
    Invisible(MsgId),
}

/// A lock request that the broker refused.
#[derive(Clone, Copy, Debug)]
pub(super) struct Refusal {
    pub at_ms: Ms,
    pub fact: u32,
    pub owner: ClientId,
}

/// A POP delivery with the latest end of its invisible time.
#[derive(Clone, Copy, Debug)]
struct Flight {
    group: GroupId,
    msg: MsgId,
    until_ms: Ms,
}

/// The POP deliveries of one queue.
#[derive(Clone, Debug, Default)]
pub(super) struct Flights {
    spans: Spans<Flight>,
    open: BTreeMap<(GroupId, u32), usize>,
}

impl Flights {
    fn end(&mut self, group: GroupId, offsets: RangeInclusive<u32>, (at_ms, fact): (Ms, u32)) {
        let keys = (group, *offsets.start())..=(group, *offsets.end());
        for (_, open) in self.open.extract_if(keys, |_, _| true) {
            self.spans.close(open, at_ms, fact);
        }
    }
}

impl Timeline {
    /// Reads the facts that start, change or end an invisible time.
    pub(super) fn read_flight(&mut self, index: u32, record: &FactRecord) {
        let now = (record.at_ms, index);
        match record.fact {
            Fact::Pop(
                PopFact::Popped { group, queue, offset, msg, until_ms, .. }
                | PopFact::InvisibleChanged { group, queue, offset, msg, until_ms },
            ) => {
                let flights = &mut self.row(queue).flights;
                let open = flights.open.get(&(group, offset));
                let lasts = open.map(|open| flights.spans.what_mut(*open));
                match lasts.filter(|flight| flight.until_ms > record.at_ms && flight.msg == msg) {
                    Some(flight) => flight.until_ms = until_ms,
                    None => {
                        flights.end(group, offset..=offset, now);
                        let open = flights.spans.open(
                            record.at_ms,
                            index,
                            Flight { group, msg, until_ms },
                        );
                        flights.open.insert((group, offset), open);
                    }
                }
            }
            Fact::Pop(PopFact::Acked {
                group,
                queue,
                offset,
                result: AckResult::Next(next),
                ..
            }) => {
                let flights = &mut self.row(queue).flights;
                flights.end(group, offset..=offset, now);
                if let Some(last) = next.checked_sub(1) {
                    flights.end(group, 0..=last, now);
                }
            }
            Fact::Pop(
                PopFact::Acked {
                    group,
                    queue,
                    offset,
                    result: AckResult::Noted | AckResult::Below,
                    ..
                }
                | PopFact::Revived { group, queue, offset, .. },
            ) => self.row(queue).flights.end(group, offset..=offset, now),
            Fact::ResetConsumed { group, queue, .. } => {
                self.row(queue).flights.end(group, 0..=u32::MAX, now)
            }
            _ => {}
        }
    }
}

impl Row {
    /// Returns the gap for an interval without an owner.
    pub(super) fn unowned(&self, from_ms: Ms, to_ms: Ms, window: &Window<'_>) -> GapView {
        let since = &self.refusals[self.refusals.partition_point(|r| r.at_ms < from_ms)..];
        let mut known = since.iter().take_while(|r| r.at_ms < to_ms && r.fact < window.facts);
        let refused = known.find(|r| (window.shows)(r.owner));
        GapView {
            from_ms,
            to_ms,
            cause: refused.map_or(GapCause::NoOwner, |r| GapCause::LockOf(r.owner)),
        }
    }

    /// Returns the parts of invisible times that no call in `view` covers and that are wide enough
    /// to draw.
    pub(super) fn invisible(&self, view: &RowView, window: &Window<'_>) -> Vec<GapView> {
        let mut gaps = Vec::new();
        if self.flights.spans.is_empty() {
            return gaps;
        }
        let bars = view.bars.iter().map(|bar| (bar.from_ms, bar.to_ms));
        let mut calls: Vec<(Ms, Ms)> =
            bars.chain(view.bits.iter().map(|bit| (bit.from_ms, bit.to_ms))).collect();
        calls.order();
        let mut calls = calls.into_iter().peekable();
        let flights = self.flights.spans.touching(window.from_ms, window.to_ms.min(window.now_ms));
        let shown =
            flights.filter(|s| s.life.begun(window.facts) && Some(s.what.group) == window.group);
        let mut from_ms = window.from_ms;
        for Span { life, what } in shown {
            let end_ms = life.end_ms(window.facts).min(what.until_ms);
            from_ms = from_ms.max(life.from_ms);
            while from_ms < end_ms {
                let call = calls.next_if(|(begins_ms, _)| *begins_ms < end_ms);
                let (to_ms, over_ms) = call.unwrap_or((end_ms, end_ms));
                if to_ms - from_ms >= window.narrow_pause_ms() {
                    gaps.push(GapView { from_ms, to_ms, cause: GapCause::Invisible(what.msg) });
                }
                from_ms = from_ms.max(over_ms);
            }
        }
        gaps
    }
}
