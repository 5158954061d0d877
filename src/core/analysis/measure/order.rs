//! Measures reordering and two owners, as recorded by the monitors.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{MsgId, SeriesId, TopicId};
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::monitor::invariants::{Violation, ViolationKind};
use lockstep_sim::monitor::tracker::Breach;
use lockstep_sim::processed::{Disorder, Mark, Processed, Tally};
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::session::Session;

use super::{Detail, Observer, Occurrence, Scan, SymptomKind};

/// Returns the messages that a later one overtook, in the store or in a consumer group, and the
/// calls that a second owner overlapped.
pub(super) fn violations(
    observer: &Observer<'_>,
    session: &Session,
    scan: &Scan,
) -> Vec<Occurrence> {
    let breaches = session.watch().breaches(Guarantee::OrderStored, None);
    let stored = breaches.filter_map(|breach| in_store(observer, scan, breach));
    let processed = session.violations().iter().filter_map(|one| in_listener(observer, one));
    let overlaps =
        scan.overlaps.iter().filter_map(|(one, calls)| two_owners(observer, one, *calls));
    stored.chain(processed).chain(overlaps).collect()
}

/// Returns the undelivered messages that a processed one in another queue has overtaken. The monitors
/// record such a violation only when the earlier message is delivered.
pub(super) fn undelivered(observer: &Observer<'_>, scan: &Scan, tally: &Tally) -> Vec<Occurrence> {
    let (shared, group) = (&observer.run.world.shared, tally.group);
    let stream = |msg| stream_of(observer, msg);
    let overtaking =
        tally.entries.iter().filter(|entry| matches!(entry.mark, Mark::OutOfOrder { .. }));
    let latest: BTreeMap<_, MsgId> =
        overtaking.map(|entry| (stream(entry.msg), entry.msg)).collect();
    let overtaken = |earlier: MsgId| {
        let later = *latest.get(&stream(earlier))?;
        let (own, other) = (scan.stored(earlier)?, scan.stored(later)?);
        (own.0 < other.0 && own.1 != other.1).then_some(())?;
        let start = observer.history(later, Some(group)).calls.first()?.start;
        let FactRecord { at_ms, event, .. } = observer.run.facts[start as usize];
        let broken = ViolationKind::Order { series: shared.message(later).series, earlier, later };
        in_listener(observer, &Violation { at_ms, event, group, broken })
    };
    let waiting = tally.waiting.iter().filter(|(_, is_delivered)| !is_delivered);
    waiting.filter_map(|(msg, _)| overtaken(*msg)).collect()
}

/// Removes the resends that were stored after later messages, unless a reader still needed them.
pub(super) fn drop_late_repeats(
    processed: &Processed,
    tallies: &[Tally],
    found: &mut Vec<Occurrence>,
) {
    let disorder = tallies.iter().flat_map(|tally| &tally.disorder);
    let overtaken: BTreeSet<MsgId> = disorder.map(|(msg, _)| *msg).collect();

    found.retain(|one| {
        let is_stored_late = matches!(one.detail, Detail::Overtaken { violation: None, .. });
        !is_stored_late || !processed.is_resend(one.msg) || overtaken.contains(&one.msg)
    });
}

/// Divides the disorder of the tallies among the occurrences. A violation names only the oldest
/// message that a call passes, so the others count with the nearest one of their message group.
pub(super) fn count(observer: &Observer<'_>, tallies: &[Tally], found: &mut [Occurrence]) {
    let mut named: BTreeMap<_, BTreeMap<MsgId, usize>> = BTreeMap::new();
    for (index, one) in found.iter_mut().enumerate() {
        if one.kind == SymptomKind::Reordered {
            // A message counts once, but each overtaking may have its own cause.
            let key = (one.group, one.consumer, stream_of(observer, one.msg));
            one.is_minor = *named.entry(key).or_default().entry(one.msg).or_insert(index) != index;
        }
    }

    for tally in tallies {
        for &(msg, disorder) in &tally.disorder {
            let stream = stream_of(observer, msg);
            let keys = [(None, None, stream), (Some(tally.group), tally.consumer, stream)];
            let candidates = keys.iter().filter_map(|key| named.get(key));
            let before = candidates.clone().filter_map(|all| all.range(..=msg).next_back()).max();
            let nearest = before.or_else(|| candidates.flatten().next());

            let Some((_, &index)) = nearest else { continue };
            if let Detail::Overtaken { share, .. } = &mut found[index].detail {
                *share = *share + disorder;
            }
        }
    }
}

fn stream_of(observer: &Observer<'_>, msg: MsgId) -> (SeriesId, TopicId) {
    let shared = &observer.run.world.shared;
    let message = shared.message(msg);
    (shared.names.order_of(message.series), message.topic)
}

fn in_store(observer: &Observer<'_>, scan: &Scan, breach: &Breach) -> Option<Occurrence> {
    let msg = breach.earlier?;
    let (own, other) = (scan.stored(msg)?.0, scan.stored(breach.msg)?.0);
    let (time, detail) = (
        (breach.at_ms, breach.at_ms),
        Detail::Overtaken { by: breach.msg, violation: None, share: Disorder::default() },
    );
    // Messages that are stored in order but in different queues are not reordered yet.
    (own > other).then(|| {
        Occurrence::new(
            SymptomKind::Reordered,
            &observer.history(msg, None),
            time,
            [other, own],
            detail,
        )
    })
}

fn in_listener(observer: &Observer<'_>, violation: &Violation) -> Option<Occurrence> {
    let ViolationKind::Order { earlier, later, .. } = violation.broken else { return None };
    if observer.identity(earlier) == observer.identity(later) {
        return None;
    }

    let count = observer.run.facts.partition_point(|record| record.event <= violation.event) as u32;
    let [own, other] = [earlier, later].map(|msg| observer.history(msg, Some(violation.group)));
    let calls = [&own, &other].map(|history| history.calls.iter().rfind(|call| call.start < count));
    let starts = calls[0].into_iter().chain(other.calls.first()).map(|call| call.start);

    // A call that has returned leaves its message unfinished if the result is discarded.
    let discarded = own
        .all(|fact| matches!(fact, Fact::ResultDiscarded { .. }))
        .find(|index| calls[0].is_some_and(|call| (call.start..count).contains(index)));
    let evidence = starts.chain(discarded);

    let detail =
        Detail::Overtaken { by: later, violation: Some(*violation), share: Disorder::default() };
    let one = Occurrence::new(
        SymptomKind::Reordered,
        &own,
        (violation.at_ms, violation.at_ms),
        evidence,
        detail,
    );
    let newest = calls.into_iter().flatten().max_by_key(|call| call.start);
    Some(Occurrence {
        consumer: newest.and_then(|call| observer.broadcast_consumer(call.client)),
        ..one
    })
}

fn two_owners(
    observer: &Observer<'_>,
    violation: &Violation,
    calls: [(MsgId, u32); 2],
) -> Option<Occurrence> {
    let history = |msg| observer.history(msg, Some(violation.group));
    let [first, second] = calls
        .map(|(msg, start)| history(msg).calls.iter().copied().find(|call| call.start == start));
    let (first, second) = (first?, second?);
    let (time, detail) = ((violation.at_ms, violation.at_ms), Detail::Overlap { first, second });
    Some(Occurrence::new(
        SymptomKind::TwoOwners,
        &history(first.msg),
        time,
        [first.start, second.start],
        detail,
    ))
}
