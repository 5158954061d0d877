//! Work that outlives its acknowledgement, as when an application hands a message to a thread pool
//! and acknowledges it at once.
//!
//! The simulation ends at the acknowledgement, so the work is derived: it starts when a scripted
//! `SimpleConsumer` receives the message and takes the group's shortest handling time.

use std::collections::BTreeMap;
use std::rc::Rc;

use lockstep_sim::base::ids::{ClientId, GroupId, Ms};
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::protocol::pop::{GrpcKind, PopFact, SimpleMode};
use lockstep_sim::world::World;

use crate::diagram::Named;

/// The unfinished work of one consumer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pool {
    /// The consumer.
    pub client: ClientId,
    /// Its name.
    pub name: Rc<str>,
    /// The tasks, in the order of their acknowledgements.
    pub tasks: Vec<Task>,
}

/// The work on one acknowledged message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Task {
    /// The message.
    pub name: Named,
    /// Start of the work, shifted by the time for which the process was hung.
    pub from_ms: Ms,
    /// Scheduled end of the work.
    pub until_ms: Ms,
    /// Time at which the process terminated or hung; `None` while the work runs.
    pub stopped_ms: Option<Ms>,
}

/// Whether the scenario issues each receive and acknowledgement of a consumer.
pub(crate) fn is_scripted(process: &Process) -> bool {
    process.grpc().is_some_and(|c| matches!(c.kind, GrpcKind::Simple(SimpleMode::Scripted)))
}

/// Returns the group's consumers that have unfinished work at `now_ms`, which is at or after the
/// time of `world`. Facts after that state are ignored.
pub fn pools(facts: &[FactRecord], world: &World, group: GroupId, now_ms: Ms) -> Vec<Pool> {
    let names = &world.shared.names;
    let work_ms = names.groups.get(group.index()).map_or(0, |group| group.handle_ms.0);
    let facts = &facts[..facts.partition_point(|record| record.event <= world.event())];
    let can_have_work = |p: &&Process| work_ms > 0 && p.group() == group && is_scripted(p);
    let pool = |process: &Process| {
        let client = process.id();
        let mut tasks = tasks(facts, world, client, work_ms);
        tasks.retain(|task| task.stopped_ms.unwrap_or(now_ms) < task.until_ms);
        let name = names.clients[client.index()].as_str().into();
        (!tasks.is_empty()).then_some(Pool { client, name, tasks })
    };
    world.clients.iter().filter(can_have_work).filter_map(pool).collect()
}

/// Returns a task for each message that a consumer acknowledged before its work could be finished.
fn tasks(facts: &[FactRecord], world: &World, of: ClientId, work_ms: Ms) -> Vec<Task> {
    let (mut received, mut tasks) = (BTreeMap::new(), Vec::<Task>::new());
    for &FactRecord { at_ms, fact, .. } in facts {
        match fact {
            Fact::Pop(PopFact::Received { client, msg, .. }) if client == of => {
                received.insert(msg, at_ms);
            }
            Fact::MessageAcknowledged { client, msg, .. } if client == of => {
                if let Some(from_ms) = received.remove(&msg).filter(|ms| at_ms < ms + work_ms) {
                    let name = Named::of(&world.shared, msg);
                    tasks.push(Task {
                        name,
                        from_ms,
                        until_ms: from_ms + work_ms,
                        stopped_ms: None,
                    });
                }
            }
            Fact::ConsumerStopped { client, .. } if client == of => {
                for task in &mut tasks {
                    task.stopped_ms.get_or_insert(at_ms);
                }
            }
            Fact::ConsumerResumed { client } if client == of => {
                for task in &mut tasks {
                    let stopped_ms = task.stopped_ms.take().filter(|ms| *ms < task.until_ms);
                    let hung_ms = stopped_ms.map_or(0, |ms| at_ms - ms);
                    task.from_ms += hung_ms;
                    task.until_ms += hung_ms;
                }
            }
            _ => {}
        }
    }
    tasks
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_runs::session;

    const EARLY: &str = include_str!("../../../www/lessons/03-5-answers-early.scn");

    /// Returns the label, scheduled end and stop time of every task.
    fn tasks_at(text: &str, at_ms: Ms) -> Vec<(String, Ms, Option<Ms>)> {
        let session = session(text, at_ms);
        let pools = pools(session.facts(), session.world(), GroupId(0), at_ms);
        let tasks = pools.into_iter().flat_map(|pool| pool.tasks);
        tasks.map(|task| (task.name.label.to_string(), task.until_ms, task.stopped_ms)).collect()
    }

    #[test]
    fn acknowledged_work_runs_in_parallel_until_the_consumer_crashes() {
        assert_eq!(tasks_at(EARLY, 3_005), []);
        let both = |stop| [("A1".to_owned(), 6_000, stop), ("A2".to_owned(), 6_100, stop)];
        assert_eq!(tasks_at(EARLY, 3_150), both(None));
        assert_eq!(tasks_at(EARLY, 10_000), both(Some(4_000)));
    }

    #[test]
    fn finished_work_leaves_the_pool() {
        let text = EARLY.replace("at 4s       c1 crashes", "at 9s c1 crashes");
        assert_eq!(tasks_at(&text, 6_050), [("A2".to_owned(), 6_100, None)]);
        assert_eq!(tasks_at(&text, 10_000), []);
    }
}
