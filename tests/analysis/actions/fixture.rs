//! Scenarios and helpers used by several test files in this folder.

use lockstep_analysis::explain::Run;
use lockstep_analysis::index::FactIndex;
use lockstep_scenario::{Program, load};
use lockstep_sim::base::ids::{GroupId, MessageQueue, Ms, MsgId, SeriesId};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::{ActionTarget, machinery};

/// Plays a program up to `at_ms`.
pub(super) fn at(program: &Program, at_ms: Ms) -> Session {
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    session.run_until(at_ms);
    session
}

/// The session's world with its clock advanced to `at_ms`.
pub(super) fn world_at(session: &Session, at_ms: Ms) -> World {
    let mut world = session.world().clone();
    world.wait_until(at_ms);
    world
}

/// A few subjects of every kind, each with its consumer group.
pub(super) fn things(run: &Run<'_>) -> Vec<(ActionTarget, Option<GroupId>)> {
    let (world, names) = (run.world, &run.world.shared.names);
    let spread = |count: usize, most: usize| (0..count).step_by((count / most).max(1));
    let mut subjects: Vec<Subject> = Vec::new();
    subjects
        .extend(spread(world.shared.messages.len(), 6).map(|i| Subject::Message(MsgId(i as u32))));
    subjects
        .extend(spread(names.series.len(), 3).map(|i| Subject::MessageGroup(SeriesId(i as u16))));
    let topics = names.topics.iter().enumerate().filter(|(_, topic)| topic.usage == TopicUse::User);
    for (index, _) in topics {
        let topic = lockstep_sim::base::ids::TopicId(index as u16);
        let queues: Vec<MessageQueue> = names.read_queues(topic);
        for queue in queues.iter().step_by((queues.len() / 2).max(1)) {
            subjects.extend([Subject::Queue(*queue), Subject::Lock(*queue)]);
        }
    }
    subjects.push(Subject::Level(1));
    let groups: Vec<Option<GroupId>> = [None]
        .into_iter()
        .chain((0..names.groups.len() as u16).map(|g| Some(GroupId(g))))
        .collect();
    let mut all: Vec<ActionTarget> = subjects.into_iter().map(ActionTarget::Subject).collect();
    all.extend(machinery(run));
    let with_groups = |on: ActionTarget| groups.iter().map(move |group| (on, *group));
    all.into_iter().flat_map(with_groups).collect()
}

/// The run's facts without command indices, which depend on the position in the journal.
pub(super) fn history(session: &Session) -> Vec<String> {
    let facts = session.facts().iter();
    let reported = facts.map(|record| match record.fact {
        Fact::CommandApplied { .. } => format!("{} applied", record.at_ms),
        Fact::CommandRefused { .. } => format!("{} refused", record.at_ms),
        fact => format!("{} {fact:?}", record.at_ms),
    });
    reported.collect()
}

/// A small scenario for the menu and form tests.
pub(super) const SMALL: &str = "topic orders FIFO 2 queues\ngroup billing reads orders orderly, handles in 400ms\n\
                     producer p1\nconsumer c1 in billing\nat 1s p1 sends A1 A2 B1\nat 30s p1 sends A7\n";

/// Inspects the small scenario at a given time, after some commands.
pub(super) fn small<T>(at_ms: Ms, done: &[Command], look: impl Fn(&Run<'_>) -> T) -> T {
    let program = load(SMALL).unwrap();
    let mut session = at(&program, at_ms);
    let mut now_ms = at_ms;
    for command in done {
        now_ms = session.do_at(now_ms, command.clone());
    }
    let (fact_index, world) = (FactIndex::of(session.facts()), world_at(&session, now_ms));
    look(&Run { world: &world, ..Run::of(&session, &fact_index) })
}
