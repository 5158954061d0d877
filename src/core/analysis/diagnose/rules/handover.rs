//! Causes of stalls while a queue passes from one classic consumer to another.

use lockstep_sim::base::ids::ClientId;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, GrantKind, StopKind};

use super::stalls::Stalled;
use super::{Attribution, Case, Cause, RootFactor, Symptom};
use crate::index::Category;
use crate::measure::Detail;
use crate::problem::Held;
use crate::status::handover::lost_unlock;
use crate::status::{config_history, ownership};

/// The next owner was refused the lock of a consumer whose unlock request was dropped.
pub(super) fn unlock_lost(case: &Case<'_>) -> Option<Attribution> {
    let (observer, Detail::Idle(stall)) = (case.observer, &case.one.detail) else { return None };
    if !case.has_classic_clients() {
        return None;
    }

    let mut during =
        observer.facts(observer.first_at(stall.from_ms), stall.end.unwrap_or(u32::MAX)).rev();
    let (refused, owner) = during.find_map(|(index, fact)| match fact {
        Fact::LockRefused { group, queue, owner, .. }
            if (group, queue) == (stall.group, stall.queue) =>
        {
            Some((index, owner))
        }
        _ => None,
    })?;
    // Only a consumer that has lost a packet is worth the search.
    let has_crashed =
        observer.stop_of(owner, 0, refused).is_some_and(|(_, how)| how != StopKind::Clean);
    let lost = (!has_crashed && !case.one.is_minor)
        .then(|| lost_unlock(&observer.run, owner, stall.queue, refused as usize))??;
    Some(
        Attribution::of(Cause::UnlockLost { client: owner }, [lost, refused])
            .ranked(stall.until_ms - stall.from_ms),
    )
}

/// The queue's owner died, and the others waited for its lock to expire or for the broker to remove
/// it from the consumer group.
pub(super) fn dead_owner(stalled: &Stalled<'_>) -> Option<Attribution> {
    let Stalled { observer, stall, .. } = *stalled;
    let expired = stalled.expired_lock();
    let client = expired.map(|(_, from)| from).or_else(|| stalled.owner(stalled.from + 1))?;
    let is_death = |fact: &Fact| matches!(*fact, Fact::ConsumerStopped { client: of, how: StopKind::Crash | StopKind::Silent } if of == client);
    let (died, _) = observer.incidents(0, stalled.until).rfind(|(_, fact)| is_death(fact))?;
    let died_ms = observer.at_ms(died);
    // In a crash loop, several successors wait in turn.
    let waited_ms = |until: u32| stalled.running_ms(Some(client), (died_ms, observer.at_ms(until)));
    let rank = |until: u32| {
        stalled.running_ms(Some(client), stall.clamp((died_ms, observer.at_ms(until))))
    };

    let left = stalled
        .facts()
        .find(|(_, fact)| matches!(*fact, Fact::MemberLeft { client: of, .. } if of == client))
        .map(|(index, _)| index);
    let Some((granted, _)) = expired else {
        // A broker that stops forgets its members.
        let is_stop = |fact: &Fact| matches!(*fact, Fact::BrokerStopped { broker, .. } if broker == stall.queue.broker);
        let is_silent =
            observer.fact(died) == Fact::ConsumerStopped { client, how: StopKind::Silent };
        let stop =
            observer.incidents(died, stalled.until).find(|(_, fact)| is_silent && is_stop(fact));
        let end = left.or(stop.map(|(index, _)| index))?;

        let attribution =
            Attribution::of(Cause::MemberNotRemoved { client }, [died].into_iter().chain(left));
        return Some(attribution.ranked(rank(end)));
    };
    let lease_end_ms = died_ms
        + config_history::model_at(&observer.run, granted as usize).rebalance_lock_max_live_time_ms;
    let left = left.filter(|left| observer.at_ms(*left) > lease_end_ms);
    let problem =
        Cause::DeadOwner { client, waited_ms: waited_ms(granted), member: left.is_some() };
    let attribution = Attribution::in_category(
        Symptom::StandsStill,
        problem,
        [died, granted].into_iter().chain(left),
    );
    Some(attribution.ranked(rank(granted)).because_of(stalled.absence()))
}

/// The owner could not release the queue at once, because its listener was running.
pub(super) fn postponed_release(stalled: &Stalled<'_>) -> Option<Attribution> {
    let Stalled { observer, stall, until, .. } = *stalled;
    let model = config_history::model_at(&observer.run, stalled.from as usize);
    // The release was postponed during the last call, and a dropped queue expires after the idle time.
    let since = observer.first_at(stall.from_ms - model.pull_max_idle_time_ms);
    let is_own = |client: ClientId, queue| queue == stall.queue && stalled.is_member(client);
    observer.process(stalled.owner(until)?).classic()?;
    let (postponed, client) =
        observer.facts(since, until).rev().find_map(|(index, fact)| match fact {
            Fact::ReleasePostponed { client, queue } if is_own(client, queue) => {
                Some((index, client))
            }
            _ => None,
        })?;
    let topic = &observer.run.world.shared.names.topics[stall.queue.topic.index()].name;
    let (mut removed, mut released_ms, mut end) = (None, None, None);
    for (index, fact) in observer.facts(postponed, until) {
        match fact {
            Fact::QueueAdded { client: by, queue, .. } if is_own(by, queue) => {
                end = Some((index, Some(by)))
            }
            // The rest of the stall has another cause if the queue stopped being readable.
            Fact::CommandApplied { index: command }
                if matches!(&observer.run.journal[command as usize].1,
                Command::UpdateTopic { name, read_queues, .. } if name == topic && *read_queues <= stall.queue.id) =>
            {
                end = Some((index, None))
            }
            Fact::QueueRemoved { client: of, queue, .. }
                if (of, queue) == (client, stall.queue) =>
            {
                removed = removed.or(Some(index))
            }
            Fact::LockReleased { client: of, queue, .. } if is_own(of, queue) => {
                released_ms = released_ms.or(Some(observer.at_ms(index)))
            }
            _ => {}
        }
        if end.is_some() {
            break;
        }
    }

    // Nobody takes over a queue that was unreadable before its release.
    let readable = observer.run.world.shared.names.read_queues(stall.queue.topic);
    if end.is_none() && !readable.contains(&stall.queue) {
        return None;
    }

    let waited_ms =
        stall.within((observer.at_ms(postponed), observer.end_ms(end.map(|(index, _)| index))));
    if end
        .and_then(|(_, by)| by)
        .or_else(|| ownership::allocated(observer.run.world, stall.group, stall.queue))
        == Some(client)
    {
        return Some(stalled.held(Held::Returned { client }, waited_ms, [postponed]));
    }
    // Only the configured delay counts, not an unlock request that is never sent.
    // Source: `RebalancePushImpl.unlockDelay`, up to 5.1.4.
    let delay_ms = model.delayed_unlock_ms;
    let delayed = removed.filter(|removed| {
        delay_ms > 0 && released_ms.unwrap_or(stall.until_ms) - observer.at_ms(*removed) >= delay_ms
    });
    let by = Held::HandOver { client, delayed_ms: delayed.map_or(0, |_| delay_ms) };
    Some(stalled.held(by, waited_ms, [postponed].into_iter().chain(delayed)))
}

/// The owner gave the queue up at once, but delayed its unlock request because it had cached messages.
/// Source: `RebalancePushImpl.unlockDelay`, up to 5.1.4.
pub(super) fn delayed_unlock(stalled: &Stalled<'_>) -> Option<Attribution> {
    let Stalled { observer, stall, until, .. } = *stalled;
    let delay_ms = config_history::model_at(&observer.run, stalled.from as usize).delayed_unlock_ms;
    let (released, client) =
        stalled.facts().filter(|_| delay_ms > 0).find_map(|(index, fact)| match fact {
            Fact::LockReleased { client, queue, .. }
                if queue == stall.queue && stalled.is_member(client) =>
            {
                Some((index, client))
            }
            _ => None,
        })?;
    let positions =
        observer.run.fact_index.newest_in(Category::Position(stall.queue), until as usize);
    let is_taken = |index: &u32| matches!(observer.fact(*index), Fact::QueueAdded { client, .. } if stalled.is_member(client));
    let taken = positions.take_while(|index| *index > released).filter(is_taken).last();
    let since_ms = observer.at_ms(released) - delay_ms;
    let mut at_start =
        observer.facts(observer.first_at(since_ms - 1_000), observer.first_at(since_ms + 1));
    let (removed, _) = at_start.find(|(_, fact)| matches!(*fact, Fact::QueueRemoved { client: of, queue, .. } if (of, queue) == (client, stall.queue)))?;
    let waited_ms = stall.within((observer.at_ms(removed), observer.end_ms(taken)));
    Some(
        Attribution::of(Cause::UnlockDelayed { client, delay_ms }, [removed, released])
            .ranked(waited_ms),
    )
}

/// The owner shut down while its delayed unlock request was pending, so the lock had to expire.
pub(super) fn abandoned_unlock(stalled: &Stalled<'_>) -> Option<Attribution> {
    let Stalled { observer, stall, .. } = *stalled;
    let delay_ms = config_history::model_at(&observer.run, stalled.from as usize).delayed_unlock_ms;
    let (granted, client) = stalled.expired_lock().filter(|_| delay_ms > 0)?;
    let (stop, _) =
        observer.stop_of(client, 0, granted).filter(|(_, how)| *how == StopKind::Clean)?;
    let mut pending = observer.facts(
        observer.first_at(observer.at_ms(stop) - delay_ms),
        observer.first_at(observer.at_ms(stop)),
    );
    let (removed, _) = pending.rfind(|(_, fact)| matches!(*fact, Fact::QueueRemoved { client: of, queue, .. } if (of, queue) == (client, stall.queue)))?;
    let waited_ms = stall.within((observer.at_ms(removed), observer.at_ms(granted)));
    Some(
        Attribution::of(Cause::UnlockAbandoned { client, delay_ms }, [removed, stop, granted])
            .ranked(waited_ms),
    )
}

impl Stalled<'_> {
    /// Returns the fact that granted the queue's lock after it had expired, and its former holder.
    fn expired_lock(&self) -> Option<(u32, ClientId)> {
        if !self.case.has_classic_clients() {
            return None;
        }

        self.facts().find_map(|(index, fact)| match fact {
            Fact::LockGranted { group, queue, how: GrantKind::Expired { from }, .. }
                if (group, queue) == (self.stall.group, self.stall.queue) =>
            {
                Some((index, from))
            }
            _ => None,
        })
    }
}

/// Whether a cause lies in the handover of a queue between two running consumers.
pub(super) fn is_handover(cause: Cause) -> bool {
    matches!(cause, Cause::UnlockDelayed { .. } | Cause::QueueReassigned { .. })
        || matches!(cause, Cause::Held { by: Held::HandOver { .. }, .. })
}

/// Returns the resize that led to a handover, if no consumer or broker has started or stopped since.
pub(super) fn resize_before(case: &Case<'_>) -> Option<RootFactor> {
    let Case { observer, one, .. } = case;
    let shared = &observer.run.world.shared;
    let topic = shared.message(one.msg).topic;
    let name = &shared.names.topics[topic.index()].name;

    // Both consumers must fetch the new route, and then rebalance.
    let reach_ms =
        shared.model.poll_name_server_interval_ms + 2 * shared.model.rebalance_wait_interval_ms;
    let journal = observer.run.journal;
    let past = &journal[..journal.partition_point(|(at_ms, _)| *at_ms <= one.from_ms)];
    let mut recent = past.iter().rev().take_while(|(at_ms, _)| one.from_ms - at_ms <= reach_ms);
    let (at_ms, _) = *recent.find(
        |(_, command)| matches!(command, Command::UpdateTopic { name: of, .. } if of == name),
    )?;

    let mut since = observer.incidents(observer.first_at(at_ms), observer.first_at(one.until_ms));
    since.next().is_none().then_some(RootFactor::Resize { topic, at_ms })
}
