//! Resolution of a step's declared focus to the entities of a run.

use lockstep_scenario::Focus;
use lockstep_sim::base::ids::{BrokerId, MessageQueue, MsgId, TopicId};
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::world::World;
use lockstep_sim::world::subject::Subject;

/// Returns the declared message, queue and consumer that exist in `world`, most specific first.
pub(crate) fn subjects(focus: &Focus, world: &World) -> impl Iterator<Item = Subject> {
    let names = &world.shared.names;
    let message = focus.message.as_ref().and_then(|label| {
        let label = label.value.to_string();
        let mut ids = (0..world.shared.messages.len() as u32).map(MsgId);
        ids.find(|msg| world.shared.label(*msg).to_string() == label)
    });
    let queue = focus.queue.as_ref().and_then(|id| {
        let only = || names.topics.iter().position(|topic| topic.usage == TopicUse::User);
        let topic = topic(focus, world).or_else(|| Some(TopicId(only()? as u16)))?;
        Some(MessageQueue { topic, broker: BrokerId(0), id: id.value })
    });
    let consumer = focus.consumer.as_ref().and_then(|name| names.client(&name.value));
    [message.map(Subject::Message), queue.map(Subject::Queue), consumer.map(Subject::Client)]
        .into_iter()
        .flatten()
}

/// Returns the declared topic.
pub(crate) fn topic(focus: &Focus, world: &World) -> Option<TopicId> {
    world.shared.names.topic(&focus.topic.as_ref()?.value)
}

#[cfg(test)]
mod tests {
    use lockstep_sim::session::Session;

    use super::*;
    use crate::lesson::scenario::Scenario;

    const LESSONS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lesson_texts.rs"));

    #[test]
    fn everything_that_a_lesson_step_declares_exists_at_its_time() {
        let mut checked = 0;
        for (id, text) in LESSONS {
            let scenario = Scenario::read(id, text).expect(id);
            let program = &scenario.program;
            let mut session = Session::new(program.seed, program.model.clone(), program.journal());
            for (index, step) in program.steps.iter().enumerate() {
                let Some(focus) = scenario.focus(Some(index), None) else { continue };
                session.seek_time(step.at_ms);
                let (world, place) = (session.world(), format!("{id}:{}", step.line));
                let declared =
                    [focus.message.is_some(), focus.queue.is_some(), focus.consumer.is_some()];
                let declared = declared.into_iter().filter(|is_some| *is_some).count();
                assert_eq!(subjects(focus, world).count(), declared, "{place}");
                assert_eq!(topic(focus, world).is_some(), focus.topic.is_some(), "{place}");
                // A lesson begins and ends without a view.
                let is_inner = index > 0 && index + 1 < program.steps.len();
                assert!(is_inner || focus.view.is_none(), "{place}");
                checked += 1;
            }
        }
        assert!(checked > 0);
    }
}
