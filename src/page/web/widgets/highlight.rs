//! Highlighting of diagram and timeline elements (queues, locks, consumers, threads, delay levels,
//! producers, rows and bands) related to the hovered or focused item.
//!
//! Each subject gets a generated CSS rule, so hovering does not re-render the diagram.

use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::world::subject::Subject;
use lockstep_view::compare::Side;

use crate::diagram::svg::subject_id;

/// Custom properties read by highlighted shapes: outline colour and width, name underline, and a
/// lock halo that keeps the lease ring visible.
const LIT: &str = "--lit:var(--ink);--lit-w:2.5;--lit-gate:9;--lit-line:underline;--lit-halo:color-mix(in srgb,var(--ink) 28%,transparent)";
/// Custom properties for the consumer thread that works on a queue.
const ROW: &str = "--lit-row:var(--ink);--lit-row-w:2";
/// Declarations for the timeline's ownership bands.
const BAND: &str = "outline:1.5px solid var(--ink);outline-offset:-1.5px";

/// Returns the CSS rules that highlight `lit`. `side` selects the run in a comparison.
pub(crate) fn rules(lit: &[Subject], side: Option<Side>) -> String {
    let (diagram, run) = match side {
        None => (".stage", ""),
        Some(Side::First) => (".pair-run[data-run=\"1\"]", ":not([data-run])"),
        Some(Side::Second) => (".pair-run[data-run=\"2\"]", "[data-run=\"2\"]"),
    };
    lit.iter().map(|subject| {
        let id = subject_id(*subject);
        format!(
            "{diagram} [data-subject=\"{id}\"],.tl-name{run}[data-subject=\"{id}\"]{{{LIT}}}\
             {diagram} [data-of=\"{id}\"]{{{ROW}}}\
             .tl-row{run}[data-subject=\"{id}\"] .tl-band,.tl-row{run} .tl-band[data-subject=\"{id}\"]{{{BAND}}}"
        )
    }).collect()
}

/// Returns the subjects of a fact, most specific first.
pub(crate) fn subjects(fact: &Fact) -> Vec<Subject> {
    let named = participants(fact);
    let lock = match fact {
        Fact::LockGranted { queue, .. }
        | Fact::LockRefused { queue, .. }
        | Fact::LockReleased { queue, .. }
        | Fact::LockMissing { queue, .. }
        | Fact::RelockScheduled { queue, .. } => Some(Subject::Lock(*queue)),
        _ => None,
    };
    let level = match fact {
        Fact::MessageScheduled { level, .. } | Fact::MessagePutBack { level, .. } => {
            Some(Subject::Level(*level))
        }
        _ => None,
    };
    let msg = named.msg.map(Subject::Message);
    let queue = named.queue.map(Subject::Queue);
    let client = named.client.map(Subject::Client);
    let producer = named.producer.map(Subject::Producer);
    [msg, lock, level, queue, client, producer].into_iter().flatten().collect()
}

#[cfg(test)]
mod tests {
    use lockstep_sim::base::ids::{BrokerId, ClientId, GroupId, MessageQueue, MsgId, TopicId};

    use super::*;

    const QUEUE: MessageQueue = MessageQueue { topic: TopicId(4), broker: BrokerId(0), id: 1 };

    #[test]
    fn subjects_lists_every_participant_of_a_fact() {
        let client = ClientId(0);
        let started =
            Fact::HandlingStarted { client, queue: QUEUE, offset: 0, msg: MsgId(2), attempt: 1 };
        let of_message =
            [Subject::Message(MsgId(2)), Subject::Queue(QUEUE), Subject::Client(client)];
        assert_eq!(subjects(&started), of_message);
        let released = Fact::LockReleased { group: GroupId(0), client, queue: QUEUE };
        let of_lock = [Subject::Lock(QUEUE), Subject::Queue(QUEUE), Subject::Client(client)];
        assert_eq!(subjects(&released), of_lock);
        let scheduled =
            Fact::MessageScheduled { msg: MsgId(2), level: 3, due_ms: 0, dead_for: None };
        assert_eq!(subjects(&scheduled), [Subject::Message(MsgId(2)), Subject::Level(3)]);
    }

    #[test]
    fn rules_are_scoped_to_one_run() {
        let lit = [Subject::Queue(QUEUE)];
        assert!(rules(&[], None).is_empty());
        let (one, first, second) =
            (rules(&lit, None), rules(&lit, Some(Side::First)), rules(&lit, Some(Side::Second)));
        assert!(one.contains(".stage [data-subject=\"q4.0.1\"]") && !one.contains("data-run"));
        assert!(first.contains("[data-run=\"1\"]") && !first.contains("[data-run=\"2\"]"));
        assert!(second.contains("[data-run=\"2\"]") && !second.contains("[data-run=\"1\"]"));
    }
}
