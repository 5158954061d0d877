//! A subject as its kind and ids, which are the same in every replay. Links and storage have this form.

use lockstep_sim::base::ids::{
    BrokerId, ClientId, MessageQueue, MsgId, ProducerId, SeriesId, TopicId,
};
use lockstep_sim::world::subject::Subject;

pub(crate) fn print(subject: Subject, gap: char) -> String {
    let queue = |kind, of: MessageQueue| {
        format!("{kind}{gap}{}{gap}{}{gap}{}", of.topic.0, of.broker.0, of.id)
    };
    match subject {
        Subject::Message(MsgId(id)) => format!("m{gap}{id}"),
        Subject::Queue(of) => queue('q', of),
        Subject::Lock(of) => queue('l', of),
        Subject::Client(ClientId(id)) => format!("c{gap}{id}"),
        Subject::Producer(ProducerId(id)) => format!("p{gap}{id}"),
        Subject::MessageGroup(SeriesId(id)) => format!("g{gap}{id}"),
        Subject::Level(level) => format!("d{gap}{level}"),
    }
}

/// Parses a name. One that does not exist in the run selects nothing.
pub(crate) fn parse(name: &str, gap: char) -> Option<Subject> {
    let mut parts = name.split(gap);
    let kind = parts.next()?;
    let mut number = || parts.next()?.parse::<u32>().ok();
    let id = number()?;
    let short = || u16::try_from(id).ok();
    let mut queue = || {
        let (topic, broker) = (TopicId(short()?), BrokerId(number()?.try_into().ok()?));
        Some(MessageQueue { topic, broker, id: number()?.try_into().ok()? })
    };
    Some(match kind {
        "m" => Subject::Message(MsgId(id)),
        "q" => Subject::Queue(queue()?),
        "l" => Subject::Lock(queue()?),
        "c" => Subject::Client(ClientId(short()?)),
        "p" => Subject::Producer(ProducerId(short()?)),
        "g" => Subject::MessageGroup(SeriesId(short()?)),
        "d" => Subject::Level(id.try_into().ok()?),
        _ => return None,
    })
}
