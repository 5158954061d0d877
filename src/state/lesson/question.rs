//! What a question of a lesson is about, and when what it asks for happens: there its answer has a
//! reason.

use lockstep_analysis::explain::{reason, Reason, Run};
use lockstep_scenario::{Lang, Program};
use lockstep_sim::base::ids::{BrokerId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::session::Session;
use lockstep_sim::world::subject::Subject;
use lockstep_sim::world::World;

/// The beat that tells what comes of a question, counted from 0: the first one behind it.
pub fn told_by(program: &Program, ask: usize) -> Option<usize> {
    let asked_ms = program.asks.get(ask)?.at_ms;
    program.beats.iter().position(|beat| beat.at_ms >= asked_ms)
}

/// When what a question asks for happens, in ms: with the beat that tells it.
pub fn decided_ms(program: &Program, ask: usize) -> Option<Ms> {
    let beat = told_by(program, ask).and_then(|beat| program.beats.get(beat));
    beat.map(|beat| beat.at_ms).or_else(|| program.asks.get(ask).map(|ask| ask.at_ms))
}

/// How much the reason of a thing says of the answer to a question about it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relevance {
    /// It is held up by something that has a name.
    Held,
    /// It is being handled, or done: that it came to that is no news.
    Little,
    /// Anything else: refused, dead, passed over, a queue, a consumer.
    Other,
}

/// What the reason of a thing tells at an instant. `shown` is the group on the stage.
pub fn tells(run: &Run<'_>, subject: Option<Subject>, shown: GroupId) -> Relevance {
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

/// The thing that a question is about, where the run stands at its answer: what the right answer names,
/// else what the beat that tells of it names, else the question. `shown` is the group on the stage,
/// whose queues are meant.
pub fn about(program: &Program, ask: usize, session: &Session, shown: GroupId) -> Option<Subject> {
    let question = program.asks.get(ask)?;
    let right = question.choices.iter().find(|choice| choice.right);
    let right = right.map_or("", |choice| choice.text.get(Lang::En));
    let beat = told_by(program, ask).and_then(|beat| program.beats.get(beat));
    let told = beat.map_or(["", ""], |beat| [beat.heading(Lang::En), beat.rest(Lang::En)]);
    let texts = [right, told[0], question.question.get(Lang::En), told[1]];
    let named = texts.into_iter().find_map(|text| thing(text, session.world(), shown));
    // What is asked of threads or of a whole group shows at its queues.
    named.or_else(|| queue_of(session.world(), shown, 0).map(Subject::Queue))
}

/// A queue of the topic that a group reads.
fn queue_of(world: &World, group: GroupId, id: u16) -> Option<MessageQueue> {
    let subscriptions = &world.shared.names.groups.get(group.index())?.subscriptions;
    let topic = subscriptions.first()?.topic;
    let queues = world.shared.names.topics.get(topic.index())?.read_queues;
    (id < queues).then_some(MessageQueue { topic, broker: BrokerId(0), id })
}

/// The first thing in a text that has reasons: a message, a queue, or a consumer.
fn thing(text: &str, world: &World, shown: GroupId) -> Option<Subject> {
    let words = || text.split(|c: char| !(c.is_alphanumeric() || c == '-' || c == '_'));
    let names = &world.shared.names;
    let message = |word: &str| {
        let mut ids = (0..world.shared.messages.len() as u32).map(MsgId);
        let msg = ids.find(|msg| world.shared.label(*msg).to_string() == word)?;
        // What another group reads is nothing to the one on the stage.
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
    // A queue holds many messages, and a consumer many queues.
    first(&message)
        .or_else(|| first(&queue))
        .or_else(|| first(&|word| names.client(word).map(Subject::Client)))
}
