//! Queue ids that the broker accepts or refuses.

use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::model::{Model, Version};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::event::{ClientTimer, Event, Packet, PullStatus};
use lockstep_sim::protocol::fact::{Fact, SendFailure};

use crate::suite::support::answer::{Answer, Outcome};
use crate::suite::support::case::{Case, Trouble};
use crate::suite::support::fixture::{Fixture, OWNER, TOPIC};
use crate::suite::support::version::{parse, release_of};

/// Runs `accepts` on the case's release and on each release that an expected key names.
fn answer(case: &Case, accepts: impl Fn(Version) -> Result<bool, Trouble>) -> Outcome {
    let code = |version| -> Result<Option<i64>, Trouble> {
        Ok((!accepts(version)?).then(|| Model::of(version).illegal_queue_code))
    };
    let own = code(release_of(case)?)?;
    let mut answer = Answer::new().with("accepted", own.is_none()).with("code", own);
    for key in case.asked() {
        if let Some(version) = key.strip_prefix("code_up_to_").and_then(parse) {
            answer.set(key, code(version)?);
        }
    }
    Ok(answer)
}

/// A message is sent to a queue id.
pub(crate) fn send(case: &Case) -> Outcome {
    answer(case, |version| accepts_send(case, version))
}

fn accepts_send(case: &Case, version: Version) -> Result<bool, Trouble> {
    let id: u16 = case.number("queue_id")?;
    let (read, write) = (case.number("read")?, case.number("write")?);
    let mut fixture = Fixture::with(version, read, write, ListenerKind::Orderly);
    fixture.store(0, id, 0..1);
    let mut run = fixture.run();
    run.until(10_000)?;
    let stored =
        run.any(|fact| matches!(fact, Fact::SendCompleted { queue, .. } if queue.id == id));
    let refused = run
        .any(|fact| matches!(fact, Fact::SendFailed { reason: SendFailure::IllegalQueueId, .. }));
    Ok(stored && !refused)
}

/// A consumer pulls a queue that it was allocated before the topic got its queue counts.
pub(crate) fn pull(case: &Case) -> Outcome {
    answer(case, |version| accepts_pull(case, version))
}

fn accepts_pull(case: &Case, version: Version) -> Result<bool, Trouble> {
    let id: u16 = case.number("queue_id")?;
    let (read, write): (u16, u16) = (case.number("read")?, case.number("write")?);
    let mut fixture = Fixture::with(version, read.max(id + 1), write, ListenerKind::Orderly);
    fixture.start(-10_000, OWNER);
    fixture.at(
        0,
        Command::UpdateTopic { name: TOPIC.to_owned(), read_queues: read, write_queues: write },
    );
    if id < read.max(write) {
        // Ends the suspended pull, so that the next one is sent now.
        fixture.store(1, id, 0..1);
    }
    let mut run = fixture.run();
    run.until(30_000)?;
    let queue = run.queue(id);
    let refused = run.events.iter().any(|(_, event)| {
        matches!(event, Event::Arrival { packet: Packet::Pulled { queue: q, status: PullStatus::IllegalQueue, .. }, .. }
            if *q == queue)
    });
    Ok(!refused)
}

/// Words of expected keys, and which instant of the run they ask for.
const LEARNING: [(&str, usize); 8] = [
    ("poll", 0),
    ("route", 0),
    ("learn", 0),
    ("round", 1),
    ("rebalance", 1),
    ("lock", 2),
    ("pull", 3),
    ("read", 3),
];

/// A topic gets more queues while a consumer runs: when does the consumer learn it, when does it act
/// on it, when does it read the new queues?
pub(crate) fn propagation(case: &Case) -> Outcome {
    let key = |words: &[&str]| {
        let whole = |key: &&str| case.peek(key).is_some_and(serde_json::Value::is_i64);
        case.given_keys().filter(whole).find(|key| words.iter().any(|word| key.contains(word)))
    };
    let (Some(created), Some(changed)) =
        (key(&["created", "start"]), key(&["chang", "updat", "grow", "alter"]))
    else {
        return Trouble::unsupported("when the topic changes");
    };
    let (created_ms, changed_ms) = (case.int(created)?, case.int(changed)?);
    let count =
        |names: [&str; 2], otherwise: u16| match names.into_iter().find(|name| case.has(name)) {
            Some(name) => case.number(name),
            None => Ok(otherwise),
        };
    let (before, after) = (count(["read_before", "from"], 4)?, count(["read_after", "to"], 8)?);
    let mut fixture = Fixture::new(release_of(case)?, before);
    fixture.start(created_ms, OWNER);
    fixture.at(
        changed_ms,
        Command::UpdateTopic { name: TOPIC.to_owned(), read_queues: after, write_queues: after },
    );
    let mut run = fixture.run();
    run.until(changed_ms + 120_000)?;
    let (me, new) = (run.id(OWNER), run.queue(before));
    let poll = run
        .timers(me, |timer| *timer == ClientTimer::RoutePoll)
        .into_iter()
        .find(|at| *at >= changed_ms);
    let added = run
        .first(changed_ms, |fact| matches!(fact, Fact::QueueAdded { queue, .. } if *queue == new));
    let locked = run
        .first(changed_ms, |fact| matches!(fact, Fact::LockGranted { queue, .. } if *queue == new));
    let instants = [poll, added, locked, run.first_pull(changed_ms, me, new)];
    for (name, wanted) in [
        ("rounds", run.rounds(me)),
        ("route_polls", run.timers(me, |timer| *timer == ClientTimer::RoutePoll)),
    ] {
        if case.has(name) {
            crate::suite::drivers::rebalance::handover::check_grid(case.text(name)?, &wanted)?;
        }
    }
    let mut answer = Answer::new();
    for key in case.asked() {
        if let Some((_, place)) = LEARNING.iter().find(|(word, _)| key.contains(word)) {
            answer.set(key, instants[*place]);
        }
    }
    Ok(answer)
}
