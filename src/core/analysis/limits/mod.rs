//! Explains why a run reached one of its limits.

mod rejected_polls;

use lockstep_sim::base::ids::Ms;
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::event::{Event, Packet, PacketKind};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::protocol::pop_packet::{GrpcCode, PopPacket};
use lockstep_sim::session::{RunLimit, Session};
pub use rejected_polls::{RejectedPolls, rejected_polls};

/// Number of events or facts that are classified. A prime avoids aliasing with periodic activity.
const SAMPLES: usize = 2_003;

/// A run that ended at a limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LimitReport {
    /// The limit.
    pub limit: RunLimit,
    /// Its value.
    pub max: u64,
    /// Time of the last event.
    pub at_ms: Ms,
    /// The activity that used the largest part of the limit.
    pub cause: Activity,
}

/// A kind of activity that uses events and records facts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Activity {
    /// Sending and consuming messages.
    Messages,
    /// Redelivery of failed messages.
    Retries,
    /// Long polls that a broker rejects above `popPollingSize`.
    RejectedPolls(RejectedPolls),
    /// Requests that fail or time out.
    FailedRequests,
    /// Pulls and long polls that return no message.
    EmptyPolls,
    /// POP requests that find a queue blocked.
    BlockedPolls,
    /// Membership notifications, rebalancing and lock renewal.
    Rebalancing,
    /// Other periodic tasks.
    PeriodicTasks,
}

/// Returns the limit that a run has reached at its current event, with the cause. The cause is
/// estimated from a sample, so this is fast even for a long run.
pub fn limit_report(session: &Session) -> Option<LimitReport> {
    let limit = session.reached_limit()?;
    let (world, facts) = (session.world(), session.facts());
    let rejected = rejected_polls::in_world(world, None);
    let of_fact = |index: usize| match facts.get(index) {
        Some(record) => activity_of(&record.fact, rejected),
        None => Activity::PeriodicTasks,
    };
    let cause = match limit {
        RunLimit::Facts => most_frequent(samples(facts.len()).map(of_fact)),
        RunLimit::ScheduledEvents => {
            let agenda = &world.shared.agenda;
            let events = agenda.unsorted().step_by(agenda.len().div_ceil(SAMPLES));
            most_frequent(events.map(|(_, event)| activity_of_scheduled(event, rejected)))
        }
        // An event without facts, such as the arrival of a request, counts towards the next fact.
        _ => {
            let next_fact = |event| facts.partition_point(|record| record.event as usize <= event);
            most_frequent(samples(session.event() as usize).map(next_fact).map(of_fact))
        }
    };
    Some(LimitReport { limit, max: session.limit(limit), at_ms: world.now_ms(), cause })
}

/// Returns evenly spaced indices below `count`.
fn samples(count: usize) -> impl Iterator<Item = usize> {
    (0..SAMPLES as u64).map(move |sample| (sample * count as u64 / SAMPLES as u64) as usize)
}

fn most_frequent(activities: impl Iterator<Item = Activity>) -> Activity {
    let mut counts: Vec<(Activity, u32)> = Vec::new();
    for activity in activities {
        match counts.iter_mut().find(|(known, _)| *known == activity) {
            Some((_, count)) => *count += 1,
            None => counts.push((activity, 1)),
        }
    }
    let most = counts.into_iter().max_by_key(|(_, count)| *count);
    most.map_or(Activity::PeriodicTasks, |(activity, _)| activity)
}

fn activity_of(fact: &Fact, rejected: Option<RejectedPolls>) -> Activity {
    match *fact {
        Fact::Pop(PopFact::ReceivedNothing { code: GrpcCode::TooManyRequests, .. }) => {
            rejected.map_or(Activity::FailedRequests, Activity::RejectedPolls)
        }
        Fact::Pop(
            PopFact::ReceivedNothing { code: GrpcCode::MessageNotFound, .. }
            | PopFact::PollParked { .. }
            | PopFact::PollWoken { .. },
        )
        | Fact::PullHeld { .. }
        | Fact::PullPostponed { .. } => Activity::EmptyPolls,
        Fact::Pop(PopFact::ReceivedNothing { .. } | PopFact::ActFailed { .. })
        | Fact::PacketLost { .. }
        | Fact::RequestTimedOut { .. }
        | Fact::RequestFailed { .. } => Activity::FailedRequests,
        Fact::Pop(PopFact::PopBlocked { .. }) => Activity::BlockedPolls,
        Fact::HandlingStarted { attempt: 2.., .. }
        | Fact::QueueSuspended { .. }
        | Fact::Pop(PopFact::AttemptFailed { .. }) => Activity::Retries,
        Fact::HandlingEnded { outcome, .. } if outcome != Outcome::Success => Activity::Retries,
        Fact::MemberJoined { .. }
        | Fact::MemberNotified { .. }
        | Fact::RebalanceStarted { .. }
        | Fact::RebalanceFinished { .. }
        | Fact::LockGranted { .. }
        | Fact::LockRefused { .. } => Activity::Rebalancing,
        Fact::MessagesPulled { .. } => Activity::Messages,
        _ if participants(fact).msg.is_some() => Activity::Messages,
        _ => Activity::PeriodicTasks,
    }
}

fn activity_of_scheduled(event: &Event, rejected: Option<RejectedPolls>) -> Activity {
    let polls = rejected.map_or(Activity::EmptyPolls, Activity::RejectedPolls);
    match event {
        Event::Arrival { packet, .. } => match packet {
            Packet::MembersChanged { .. } | Packet::Heartbeat { .. } => Activity::Rebalancing,
            Packet::Pop(
                PopPacket::Receive(_)
                | PopPacket::Pop(_)
                | PopPacket::Popped { .. }
                | PopPacket::Received { .. },
            ) => polls,
            Packet::Pull { .. } => Activity::EmptyPolls,
            _ if matches!(packet.kind(), PacketKind::Send | PacketKind::SendAnswer) => {
                Activity::Messages
            }
            _ => Activity::PeriodicTasks,
        },
        Event::TimedOut { .. } => Activity::FailedRequests,
        Event::Client(..) if rejected.is_some() => polls,
        Event::Producer(..) => Activity::Messages,
        _ => Activity::PeriodicTasks,
    }
}
