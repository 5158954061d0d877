//! The subject of a lesson question and the time at which its answer can be explained.

use lockstep_analysis::explain::{Reason, Run, reason};
use lockstep_scenario::{Lang, Program};
use lockstep_sim::base::ids::{BrokerId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::session::Session;
use lockstep_sim::world::World;
use lockstep_sim::world::subject::Subject;

/// Returns the index of the step that reveals the answer: the first at or after the question.
pub(crate) fn told_by(program: &Program, ask: usize) -> Option<usize> {
    let asked_ms = program.asks.get(ask)?.at_ms;
    program.steps.iter().position(|step| step.at_ms >= asked_ms)
}

/// Returns the time at which the answer is decided, in ms: that of the revealing step.
pub(crate) fn decided_ms(program: &Program, ask: usize) -> Option<Ms> {
    let step = told_by(program, ask).and_then(|step| program.steps.get(step));
    step.map(|step| step.at_ms).or_else(|| program.asks.get(ask).map(|ask| ask.at_ms))
}

/// Usefulness of a subject's current state for explaining the answer to a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Relevance {
    /// The message is blocked by a specific cause.
    Held,
    /// The message is being consumed or is done, which explains little.
    Little,
    /// Anything else: a rejected, dead-lettered or skipped message, a queue or a consumer.
    Other,
}

/// Classifies the subject's current state. `shown` is the consumer group on the diagram.
pub(crate) fn tells(run: &Run<'_>, subject: Option<Subject>, shown: GroupId) -> Relevance {
    let Some(Subject::Message(msg)) = subject else { return Relevance::Other };
    match reason(run, msg, Some(shown)) {
        Reason::Behind { .. }
        | Reason::BehindInvisible { .. }
        | Reason::Suspended { .. }
        | Reason::LockHeld { .. }
        | Reason::PollSleeps { .. }
        | Reason::NoThread { .. } => Relevance::Held,
        Reason::Done | Reason::DoneBehind { .. } => Relevance::Little,
        reason if reason.is_working() => Relevance::Little,
        _ => Relevance::Other,
    }
}

/// Returns the entity that a question is about, given a session at the time of the answer. Searches
/// the correct choice, the revealing step's heading, the question and the rest of the step, in that
/// order. Queue names refer to the topic of `shown`, the consumer group on the diagram.
pub(crate) fn about(
    program: &Program,
    ask: usize,
    session: &Session,
    shown: GroupId,
) -> Option<Subject> {
    let question = program.asks.get(ask)?;
    let right = question.choices.iter().find(|choice| choice.right);
    let right = right.map_or("", |choice| choice.text.get(Lang::En));
    let step = told_by(program, ask).and_then(|step| program.steps.get(step));
    let step_texts = step.map_or(["", ""], |step| [step.heading(Lang::En), step.rest(Lang::En)]);
    let texts = [right, step_texts[0], question.question.get(Lang::En), step_texts[1]];
    let named = texts.into_iter().find_map(|text| first_subject(text, session.world(), shown));
    // Questions about threads or a whole group fall back to the group's first queue.
    named.or_else(|| queue_of(session.world(), shown, 0).map(Subject::Queue))
}

/// Returns a queue of the first topic that a group subscribes to.
fn queue_of(world: &World, group: GroupId, id: u16) -> Option<MessageQueue> {
    let subscriptions = &world.shared.names.groups.get(group.index())?.subscriptions;
    let topic = subscriptions.first()?.topic;
    let queues = world.shared.names.topics.get(topic.index())?.read_queues;
    (id < queues).then_some(MessageQueue { topic, broker: BrokerId(0), id })
}

/// Returns the first explainable entity named in a text: a message, a queue or a consumer.
fn first_subject(text: &str, world: &World, shown: GroupId) -> Option<Subject> {
    let words = || text.split(|c: char| !(c.is_alphanumeric() || c == '-' || c == '_'));
    let names = &world.shared.names;
    let message = |word: &str| {
        let mut ids = (0..world.shared.messages.len() as u32).map(MsgId);
        let msg = ids.find(|msg| world.shared.label(*msg).to_string() == word)?;
        // Ignore messages on topics that the shown group does not subscribe to.
        let topic = world.shared.message(msg).topic;
        let group = names.groups.get(shown.index())?;
        let is_read = group.subscriptions.iter().any(|s| s.topic == topic);
        is_read.then_some(Subject::Message(msg))
    };
    let queue = |word: &str| {
        queue_of(world, shown, word.strip_prefix('q')?.parse().ok()?).map(Subject::Queue)
    };
    let known = |subject: &Subject| subject.is_in(world);
    let first = |find: &dyn Fn(&str) -> Option<Subject>| words().filter_map(find).find(known);
    // Prefer the most specific kind.
    first(&message)
        .or_else(|| first(&queue))
        .or_else(|| first(&|word| names.client(word).map(Subject::Client)))
}
