//! Judges the messages that are unfinished at the end of a run by why they wait.

use std::collections::BTreeSet;

use lockstep_sim::base::ids::{GroupId, MsgId};
use lockstep_sim::nodes::consumer::grpc::SequenceState;
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::processed::Tally;

use super::{
    Detail, LONG_STALL_MS, MIN_STALL_MS, Measurement, Observer, Occurrence, POISON, Scan,
    SymptomKind,
};
use crate::status::{Doing, Reason, message};

/// The number of failures from which an unfinished message keeps failing.
const REPEATED_FAILURES: usize = 3;

/// Returns the unfinished messages that keep failing, except those that `known` has as a stall.
pub(super) fn failing(
    observer: &Observer<'_>,
    scan: &Scan,
    tallies: &[Tally],
    known: &[Occurrence],
) -> Vec<Occurrence> {
    let reported = known.iter().filter(|one| match one.detail {
        Detail::Blocking { failures, .. } => {
            one.is_ongoing && (failures >= POISON || !one.is_minor)
        }
        Detail::Unprocessed(_) => true,
        _ => false,
    });
    let reported: BTreeSet<_> = reported.map(|one| (one.msg, one.group)).collect();

    let mut found = Vec::new();
    for tally in tallies {
        for &(msg, _) in &tally.waiting {
            if scan.irregular.contains(&(msg, tally.group))
                && !reported.contains(&(msg, Some(tally.group)))
            {
                found.extend(repeated_failures(observer, tally, msg));
            }
        }
    }
    found
}

fn repeated_failures(observer: &Observer<'_>, tally: &Tally, msg: MsgId) -> Option<Occurrence> {
    let history = observer.history(msg, Some(tally.group));
    let failures: Vec<u32> = history
        .calls
        .iter()
        .filter(|call| {
            call.has_failed() && observer.broadcast_consumer(call.client) == tally.consumer
        })
        .filter_map(|call| call.end)
        .collect();
    if failures.len() < REPEATED_FAILURES {
        return None;
    }

    let evidence = [*failures.first()?, *failures.last()?];
    let time = (observer.at_ms(evidence[0]), observer.until_ms);
    let detail = Detail::Failing { failures: failures.len() as u32 };
    let one = Occurrence::new(SymptomKind::Failing, &history, time, evidence, detail);
    Some(Occurrence { consumer: tally.consumer, is_ongoing: true, ..one })
}

/// Whether an unfinished message is on its ordinary way, as the last ones of any traffic are.
pub(super) fn is_in_flight(measurement: &Measurement<'_>, msg: MsgId, group: GroupId) -> bool {
    let Measurement { observer, scan, .. } = measurement;
    let since_ms = match scan.stored(msg) {
        Some((stored, _)) => observer.at_ms(stored),
        None => observer.run.world.shared.message(msg).built_ms,
    };
    if observer.until_ms - since_ms >= MIN_STALL_MS {
        return false;
    }

    matches!(
        message::reason(&observer.run, msg, Some(group)),
        Reason::AtProducer { .. }
            | Reason::Travels { .. }
            | Reason::NotFetchedYet { .. }
            | Reason::NotAsked { .. }
            | Reason::NoThread { .. }
            | Reason::Next { .. }
            | Reason::Handled { attempt: ..=1, .. }
            | Reason::Behind {
                doing: Doing::Handled { .. }
                    | Doing::Acting
                    | Doing::Waits
                    | Doing::NoThread { .. },
                ..
            }
    )
}

/// Whether a gRPC consumer of a group is retrying a message. It does so even after its copy has expired
/// and the message has an outcome, and then processes the rest of its batch again.
pub(crate) fn is_retrying(observer: &Observer<'_>, group: GroupId) -> bool {
    let consumers = observer.run.world.clients.iter().filter_map(|process| process.grpc());
    let live =
        consumers.filter(|one| one.group == group && !matches!(one.status, Status::Ended(_)));
    live.flat_map(|one| one.sequences.iter()).any(|sequence| match sequence.state {
        SequenceState::BackOff { .. } => true,
        _ => sequence.attempt > 1,
    })
}

/// Whether an occurrence shows a queue that is blocked at the end, whatever the capacity.
pub(crate) fn blocks_queue(observer: &Observer<'_>, one: &Occurrence) -> bool {
    match one.detail {
        _ if !one.is_ongoing => false,
        Detail::Blocking { failures, .. } => failures >= POISON,
        Detail::Idle(_) | Detail::Waiting(_) => {
            let reason = message::reason(&observer.run, one.msg, one.group);
            let is_long = one.until_ms - one.from_ms >= LONG_STALL_MS;
            matches!(reason, Reason::NoConsumer { .. })
                || is_long && super::is_obstacle(observer, &reason)
        }
        _ => false,
    }
}
