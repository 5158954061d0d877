//! Itineraries and waves, checked against the facts of every lesson.

use lockstep_sim::base::listener::Outcome;
use lockstep_sim::world::World;
use std::collections::{BTreeMap, BTreeSet};

use lockstep_analysis::explain::Run;
use lockstep_analysis::index::FactIndex;
use lockstep_scenario::play;
use lockstep_sim::base::ids::MsgId;
use lockstep_sim::protocol::fact::{Fact, FactRecord, StoredKind};
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::session::Session;
use lockstep_view::itinerary::{Leg, Station, is_movement, itinerary, waves};

use crate::support::{program, texts};

fn lessons() -> impl Iterator<Item = (String, Session)> {
    let all = texts("www/lessons");
    assert!(all.len() > 100);
    all.into_iter().map(|(name, text)| {
        let session = play(&program(&name, &text).unwrap());
        (name, session)
    })
}

fn name_of(station: Station) -> &'static str {
    match station {
        Station::Producer(_) => "producer",
        Station::Routing(_) => "routing",
        Station::Half(_) => "half",
        Station::Delay(_) => "delay",
        Station::Queue { .. } => "queue",
        Station::Consumer { .. } => "consumer",
        Station::Acked { .. } => "ack",
        Station::DeadLetter => "dead letter",
        other => panic!("unknown station {other:?}"),
    }
}

/// Whether a leg takes a message back to where it came from, after a failure.
fn is_return(leg: &Leg) -> bool {
    match (leg.from, leg.to) {
        (Station::Routing(_), Station::Producer(_)) => true,
        (Station::Consumer { queue, offset, .. }, Station::Queue { queue: q, offset: o }) => {
            (queue, offset) == (q, o)
        }
        _ => false,
    }
}

/// Whether a station is one to which a consumer sends a failed message.
fn is_hand_back(station: Station, world: &World) -> bool {
    match station {
        Station::Delay(_) | Station::DeadLetter => true,
        Station::Queue { queue, .. } => {
            world.shared.names.topics[queue.topic.index()].usage != TopicUse::User
        }
        _ => false,
    }
}

/// Reads the stations of each message straight from the facts, one pass over the whole run.
fn stations_by_facts(session: &Session) -> BTreeMap<MsgId, Vec<(u32, Station)>> {
    let world = session.world();
    let mut stations: BTreeMap<MsgId, Vec<(u32, Station)>> = BTreeMap::new();
    // The proxy's send continues the leg that a gRPC producer has started.
    let mut with_endpoint = BTreeSet::new();
    // The last result of each consumer for each message. A classic consumer counts a failed message
    // as consumed after sending it back, which is not an acknowledgement on its path.
    let mut results = BTreeMap::new();
    for (index, record) in (0..).zip(session.facts()) {
        let (msg, station) = match record.fact {
            Fact::HandlingEnded { client, msg, outcome, .. } => {
                results.insert((client, msg), outcome);
                continue;
            }
            Fact::MessageAcknowledged { client, msg, .. }
                if results.get(&(client, msg)).is_some_and(|outcome| {
                    !matches!(outcome, Outcome::Success | Outcome::Commit)
                }) && stations[&msg]
                    .iter()
                    .any(|(_, station)| is_hand_back(*station, world)) =>
            {
                continue;
            }
            Fact::Pop(PopFact::EndpointChosen { msg, producer, .. }) => {
                with_endpoint.insert(msg);
                (msg, Station::Routing(producer))
            }
            Fact::SendStarted { msg, producer, .. } if !with_endpoint.contains(&msg) => {
                (msg, Station::Routing(producer))
            }
            Fact::TransactionPrepared { msg, queue } => (msg, Station::Half(queue)),
            Fact::MessageScheduled { msg, level, .. } => (msg, Station::Delay(level)),
            Fact::MessageStored { msg, queue, offset, kind } => {
                match (kind, world.shared.names.topics[queue.topic.index()].usage) {
                    (StoredKind::DeadLetter, _) | (_, TopicUse::DeadLetter(_)) => continue,
                    _ => (msg, Station::Queue { queue, offset: offset.into() }),
                }
            }
            Fact::HandlingStarted { msg, client, queue, offset, .. }
                if world.clients[client.index()].classic().is_some() =>
            {
                (msg, Station::Consumer { client, queue, offset: offset.into() })
            }
            Fact::Pop(PopFact::Received { msg, client, queue, offset, .. }) => {
                (msg, Station::Consumer { client, queue, offset: offset.into() })
            }
            Fact::MessageAcknowledged { msg, queue, offset, .. } => {
                (msg, Station::Acked { queue, offset: offset.into() })
            }
            Fact::DeadLettered { msg, .. } => (msg, Station::DeadLetter),
            _ => continue,
        };
        stations.entry(msg).or_default().push((index, station));
    }
    stations
}

#[test]
fn each_itinerary_has_exactly_the_stations_of_its_facts_in_order() {
    for (name, session) in lessons() {
        let index = FactIndex::of(session.facts());
        let run = Run::of(&session, &index);
        let mut expected = stations_by_facts(&session);
        for msg in (0..session.world().shared.messages.len() as u32).map(MsgId) {
            let (returns, onward): (Vec<Leg>, Vec<Leg>) =
                itinerary(&run, msg).into_iter().partition(is_return);
            let found: Vec<_> = onward.iter().map(|leg| (leg.fact, leg.to)).collect();
            assert_eq!(found, expected.remove(&msg).unwrap_or_default(), "{name}: {msg:?}");
            for leg in returns {
                let fact = session.facts()[leg.fact as usize].fact;
                let is_failure = matches!(
                    fact,
                    Fact::SendFailed { .. }
                        | Fact::HandlingEnded { .. }
                        | Fact::QueueSuspended { .. }
                        | Fact::ResultDiscarded { .. }
                );
                assert!(is_failure, "{name}: {leg:?} for {fact:?}");
            }
        }
    }
}

#[test]
fn every_leg_starts_at_a_station_that_the_message_has_reached() {
    for (name, session) in lessons() {
        let index = FactIndex::of(session.facts());
        let run = Run::of(&session, &index);
        for msg in (0..session.world().shared.messages.len() as u32).map(MsgId) {
            let legs = itinerary(&run, msg);
            for (position, leg) in legs.iter().enumerate() {
                let was_reached = legs[..position].iter().any(|earlier| earlier.to == leg.from);
                let is_origin = matches!(leg.from, Station::Producer(_));
                assert!(was_reached || is_origin, "{name}: {leg:?}");
                assert_ne!(leg.from, leg.to, "{name}");
            }
        }
    }
}

#[test]
fn waves_hold_every_leg_once_and_show_no_arrival_early() {
    for (name, session) in lessons() {
        let index = FactIndex::of(session.facts());
        let run = Run::of(&session, &index);
        let waves = waves(&run, 0);
        let messages = (0..session.world().shared.messages.len() as u32).map(MsgId);
        let mut legs: Vec<Leg> = messages.flat_map(|msg| itinerary(&run, msg)).collect();
        legs.sort_by_key(|leg| leg.fact);
        assert_eq!(waves.iter().flat_map(|w| w.legs.clone()).collect::<Vec<_>>(), legs, "{name}");
        let mut shown = 0;
        for wave in &waves {
            assert!(wave.before_event >= shown, "{name}: the stage would go back");
            shown = wave.after_event;
            for leg in &wave.legs {
                assert!(wave.before_event < leg.event && leg.event <= shown, "{name}: {leg:?}");
                assert_eq!(leg.at_ms, wave.at_ms, "{name}");
                let moves = session.facts_of(leg.event).iter().any(|r| is_movement(&r.fact));
                assert!(moves, "{name}: {leg:?}");
                let twice = |other: &&Leg| (other.msg, other.group) == (leg.msg, leg.group);
                assert_eq!(wave.legs.iter().filter(twice).count(), 1, "{name}: {leg:?}");
            }
        }
    }
}

/// Returns the path of A1 in a scenario with one queue and these further lines.
fn path_of_a1(kind: &str, lines: &str) -> String {
    let text =
        format!("topic orders {kind} 1 queue\nproducer p1 selects by hash\n{lines}\nrun until 60s");
    let session = play(&program("test", &text).unwrap());
    let index = FactIndex::of(session.facts());
    let legs = itinerary(&Run::of(&session, &index), MsgId(0));
    let stations = std::iter::once(legs[0].from).chain(legs.iter().map(|leg| leg.to));
    stations.map(name_of).collect::<Vec<_>>().join(" > ")
}

#[test]
fn a_failed_message_takes_the_path_of_its_listener() {
    let fails = "consumer c1 in g\nat 3s A1 fails always\nat 3s p1 sends A1";
    assert_eq!(
        path_of_a1(
            "FIFO",
            &format!("group g reads orders orderly, max-reconsume-times 1\n{fails}")
        ),
        "producer > routing > queue > consumer > queue > consumer > dead letter"
    );
    assert_eq!(
        path_of_a1(
            "NORMAL",
            &format!("group g reads orders concurrent, max-reconsume-times 1\n{fails}")
        ),
        "producer > routing > queue > consumer > delay > queue > consumer > dead letter"
    );
}

#[test]
fn a_delayed_message_passes_its_queue_before_its_consumer() {
    let lines =
        "group g reads orders concurrent\nconsumer c1 in g\nat 3s p1 sends A1, delay level 1";
    assert_eq!(path_of_a1("DELAY", lines), "producer > routing > delay > queue > consumer > ack");
}

#[test]
fn a_message_sent_at_time_zero_travels_on_a_diagram_that_has_its_topic() {
    let text = "topic orders FIFO 1 queue\nproducer p1\nat 0s p1 sends A1";
    let session = play(&program("test", text).unwrap());
    let index = FactIndex::of(session.facts());
    let first = waves(&Run::of(&session, &index), 0).remove(0);
    assert!(session.world_at(first.before_event, None).shared.names.topic("orders").is_some());
}

fn lesson(id: &str) -> Session {
    let mut all = texts("www/lessons").into_iter();
    let (name, text) = all.find(|(name, _)| name.ends_with(&format!("{id}.scn"))).unwrap();
    play(&program(&name, &text).unwrap())
}

#[test]
fn a_message_whose_invisible_time_ends_moves_on_from_its_queue() {
    for (id, end) in [("06-6-first-is-missing", "queue"), ("06-7-attempts-used-up", "dead letter")]
    {
        let session = lesson(id);
        let index = FactIndex::of(session.facts());
        let legs = itinerary(&Run::of(&session, &index), MsgId(0));

        let onward = legs.iter().find(|leg| is_hand_back(leg.to, session.world())).unwrap();
        assert_eq!([name_of(onward.from), name_of(onward.to)], ["queue", end], "{id}");
    }
}

#[test]
fn a_delivery_after_a_reset_starts_with_the_queue_taken_again() {
    let session = lesson("08-6-reset-to-now");
    let index = FactIndex::of(session.facts());
    let waves = waves(&Run::of(&session, &index), 0);

    let is_added = |record: &&FactRecord| matches!(record.fact, Fact::QueueAdded { .. });
    let added = session.facts().iter().rfind(is_added).unwrap();
    let delivery = waves.iter().find(|wave| wave.after_event > added.event).unwrap();
    assert_eq!(delivery.at_ms, added.at_ms);
    assert!(delivery.before_event >= added.event, "{delivery:?}");
}

#[test]
fn a_send_starts_after_the_response_to_the_one_before_it() {
    let text = "topic orders FIFO 1 queue\nproducer p1 selects by hash\nat 3s p1 sends A1 A2";
    let session = play(&program("test", text).unwrap());
    let index = FactIndex::of(session.facts());
    let waves = waves(&Run::of(&session, &index), 0);

    let is_response = |record: &&FactRecord| matches!(record.fact, Fact::SendCompleted { .. });
    let response = session.facts().iter().find(is_response).unwrap();
    let second = waves.iter().find(|wave| wave.legs.iter().any(|leg| leg.msg == MsgId(1))).unwrap();
    assert!(second.before_event >= response.event, "{second:?}");
}
