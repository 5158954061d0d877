//! The state of each message in a queue is supported by the facts of the run.

use lockstep_sim::base::ids::{GroupId, Ms, MsgId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::session::Session;

use super::{Fixture, LESSONS};
use crate::base::message::{Commits, MessageState};
use crate::i18n::Locale;
use crate::lesson::stops::stops;

/// Returns the facts about a message, except those of other consumer groups.
fn facts_of(session: &Session, group: GroupId, msg: MsgId) -> Vec<Fact> {
    let is_own = |fact: &Fact| {
        let named = participants(fact);
        let of_client = named.client.map(|id| session.world().clients[id.index()].group());
        named.msg == Some(msg) && named.group.or(of_client).is_none_or(|own| own == group)
    };
    session.facts().iter().map(|record| record.fact).filter(is_own).collect()
}

/// Whether a fact can bring a message into a state.
fn leads_to(fact: &Fact, state: MessageState, now_ms: Ms) -> bool {
    match state {
        MessageState::Acknowledged => {
            matches!(fact, Fact::HandlingEnded { .. } | Fact::Pop(PopFact::Acked { .. }))
        }
        MessageState::DeadLetter => matches!(
            fact,
            Fact::DeadLettered { .. } | Fact::MessageScheduled { dead_for: Some(_), .. }
        ),
        MessageState::HandedOn => {
            matches!(fact, Fact::HandlingStarted { .. } | Fact::Pop(PopFact::Popped { .. }))
        }
        MessageState::Invisible { .. } => {
            matches!(fact, Fact::Pop(PopFact::Popped { .. }))
        }
        MessageState::WaitingForRetry(_) | MessageState::Failed => match *fact {
            Fact::HandlingEnded { outcome, .. } => outcome != Outcome::Success,
            Fact::Pop(PopFact::Popped { until_ms, .. }) => until_ms <= now_ms,
            _ => false,
        },
        _ => matches!(fact, Fact::MessageStored { .. }),
    }
}

#[test]
fn every_state_in_a_lesson_follows_from_a_fact() {
    let mut found = Vec::new();
    let mut compared = 0;

    for (id, text) in LESSONS {
        let mut fixture = Fixture::with_id(id, text);
        for stop in stops(&fixture.scenario.program, true) {
            for queue in fixture.scene(stop, Locale::En).0.queues {
                let Some(group) = queue.group else { continue };

                for (offset, chip) in (queue.strip.first..).zip(&queue.strip.chips) {
                    // The broker knows only which groups have committed a message.
                    if queue.brokers_view.is_some() {
                        let offsets =
                            &fixture.session.world().serving(queue.queue).unwrap().offsets;
                        let commits = queue.readers.iter().map(|reader| {
                            let committed = offsets.get(&(reader.group, queue.queue));
                            committed.is_some_and(|own| *own > offset as i64)
                        });
                        let state = MessageState::Stored(Commits::of(commits));
                        assert_eq!(chip.state, state, "{id} {stop:?}: {}", chip.name.label);
                        compared += 1;
                        continue;
                    }

                    let facts = facts_of(&fixture.session, group, chip.name.msg);
                    if !facts.iter().any(|fact| leads_to(fact, chip.state, stop.1)) {
                        found.push(format!(
                            "{id} {stop:?}: {} is {:?}",
                            chip.name.label, chip.state
                        ));
                    }
                    compared += 1;
                }
            }
        }
    }

    assert!(compared > 3_000, "{compared}");
    assert!(found.is_empty(), "{} faults:\n{}", found.len(), found.join("\n"));
}
