//! The paths of tokens inside an open node.

use lockstep_analysis::explain::Run;
use lockstep_analysis::index::FactIndex;
use lockstep_sim::base::ids::{BrokerId, ClientId, Party};
use lockstep_sim::protocol::fact::Fact;
use lockstep_view::actions::ActionTarget;
use lockstep_view::itinerary::{Leg, Station, waves_until_processed};

use super::{Fixture, VIEWPORTS, opened};
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::layout::{Anchor, Picture};
use crate::i18n::Locale;
use crate::lesson::stops::Stop;

const SHOP: &str = "topic t 1 queue\ngroup g reads t orderly, handles in 2s\nproducer p1 selects by hash\nconsumer c1 in g\n";

/// A leg that is drawn, with the picture in which it ends.
struct Drawn {
    leg: Leg,
    path: Vec<Point>,
    after: Picture,
}

impl Drawn {
    fn passes(&self, rect: Rect) -> bool {
        self.path.iter().any(|(x, y)| {
            (rect.x..=rect.right()).contains(x) && (rect.y..=rect.bottom()).contains(y)
        })
    }
}

/// Returns the legs of the first 30 seconds, with one node open or none.
fn drawn(commands: &str, node: Option<&str>) -> Vec<Drawn> {
    let mut fixture = Fixture::new(&format!("{SHOP}{commands}"));
    let (_, closed) = fixture.scene((Stop::Outcome, 30_000), Locale::En);
    let cue = node.map_or(closed.clone(), |name| opened(&closed, name));

    let session = &fixture.session;
    let open = match cue.open_node(session.world()) {
        Some(Party::Client(id)) => Some(id),
        _ => None,
    };

    let mut all = Vec::new();
    for wave in waves_until_processed(&Run::of(session, &FactIndex::of(session.facts())), 0, open) {
        let [before, after] = [wave.before_event, wave.after_event].map(|event| {
            let scene = fixture.scene_of(
                &session.world_at(event, None),
                &cue,
                (0, None),
                wave.at_ms,
                Locale::En,
            );
            Picture::of(&scene, &cue, VIEWPORTS[0], Locale::En)
        });
        for leg in wave.legs {
            all.push(Drawn {
                path: fixture.token_path(&leg, &before, &after),
                leg,
                after: after.clone(),
            });
        }
    }
    all.retain(|drawn| !drawn.path.is_empty());
    all
}

#[test]
fn a_message_is_pulled_processed_and_committed_in_separate_legs() {
    let all = drawn("at 3s p1 sends A1\n", Some("c1"));
    let stations: Vec<Station> = all.iter().map(|drawn| drawn.leg.to).collect();

    let is_complete = matches!(
        stations[..],
        [
            Station::Queue { .. },
            Station::Cache { .. },
            Station::Consumer { .. },
            Station::Acked { .. },
            Station::CommittedOffset { .. }
        ]
    );
    assert!(is_complete, "{stations:?}");
    assert_eq!(all[2].path.last(), all[3].path.first());
}

#[test]
fn a_commit_that_a_corrected_offset_replaces_at_once_has_no_token() {
    let commands =
        "at 1s p1 sends A1\nat 3s p1 sends A2 A3\nat 15s reset g to time 3s\nrun until 40s\n";
    let mut session = Fixture::new(&format!("{SHOP}{commands}")).session;
    session.run_until(40_000);

    let commits: Vec<(i64, u32)> = session
        .facts()
        .iter()
        .filter_map(|record| match record.fact {
            Fact::OffsetCommitted { offset, .. } => Some((record.at_ms, offset)),
            _ => None,
        })
        .collect();
    let undone = commits.windows(2).find(|pair| pair[0].0 == pair[1].0 && pair[1].1 < pair[0].1);
    let (at_ms, corrected) = undone.unwrap()[1];

    let index = FactIndex::of(session.facts());
    let waves = waves_until_processed(&Run::of(&session, &index), 0, Some(ClientId(0)));
    let legs = waves.iter().flat_map(|wave| &wave.legs);
    let carried: Vec<i64> = legs
        .filter_map(|leg| match leg.from {
            Station::LocalOffset { offset, .. } if leg.at_ms == at_ms => Some(offset),
            _ => None,
        })
        .collect();
    assert_eq!(carried, [i64::from(corrected)]);
}

#[test]
fn a_delayed_message_passes_the_commit_log_twice() {
    let all = drawn("at 3s p1 sends A1, delay level 2\n", Some("broker"));

    let mut records = Vec::new();
    for drawn in &all {
        for (anchor, rect) in drawn.after.anchors() {
            match anchor {
                Anchor::Record(id, _) if drawn.passes(*rect) && drawn.leg.group.is_none() => {
                    records.push((drawn.leg.at_ms, id.0))
                }
                _ => {}
            }
        }
    }
    assert_eq!(records, [(3_000, 0), (8_000, 1)]);
}

#[test]
fn no_token_leaves_a_broker_that_is_down_or_crosses_a_cut_wire() {
    for fault in ["broker crashes", "cut c1 from broker"] {
        for node in [None, Some("c1"), Some("broker"), Some("p1")] {
            let mut all = drawn(
                &format!("at 1s A4 fails once\nat 3s p1 sends A1..A6\nat 6s {fault}\n"),
                node,
            );
            all.retain(|drawn| drawn.leg.at_ms > 6_000);
            assert!(all.len() >= 4, "{fault} {node:?}");

            for drawn in all {
                let broker = drawn.after.at(&Anchor::Zone(ActionTarget::Broker(BrokerId(0))));
                let broker = broker
                    .or_else(|| drawn.after.find(|anchor| matches!(anchor, Anchor::QueueRow(_))));
                assert!(!drawn.passes(broker.unwrap()), "{fault} {node:?} {:?}", drawn.leg);
            }
        }
    }
}

#[test]
fn an_orderly_retry_stays_in_its_consumer() {
    for node in [None, Some("c1"), Some("broker")] {
        let mut all = drawn("at 1s A1 fails once\nat 3s p1 sends A1\n", node);
        all.retain(|drawn| (5_000..=6_000).contains(&drawn.leg.at_ms));
        all.retain(|drawn| !matches!(drawn.leg.to, Station::CommittedOffset { .. }));
        // Only an open consumer shows the way to its cache and back.
        assert_eq!(all.len(), if node == Some("c1") { 2 } else { 0 }, "{node:?}");

        for drawn in all {
            let queue = drawn.after.find(|anchor| matches!(anchor, Anchor::QueueRow(_)));
            assert!(!drawn.passes(queue.unwrap()), "{node:?} {:?}", drawn.leg);
        }
    }
}

#[test]
fn nothing_returns_to_a_producer_whose_send_times_out() {
    let all = drawn("at 2s cut p1 from broker\nat 3s p1 sends A1\n", None);

    let stations: Vec<Station> = all.iter().map(|drawn| drawn.leg.to).collect();
    assert!(matches!(stations[..], [Station::Routing(_), ..]), "{stations:?}");
    assert!(!stations.iter().any(|to| matches!(to, Station::Producer(_))), "{stations:?}");
}

#[test]
fn a_send_that_the_proxy_rejects_never_enters_the_broker() {
    let commands = "topic f FIFO 1 queue\nseries P without message-group\n\
                    producer p2 to f, type-check off\nat 3s p2 sends P1\n";
    let all = drawn(commands, Some("p2"));
    assert!(all.iter().any(|drawn| matches!(drawn.leg.to, Station::Producer(_))));

    for drawn in all {
        let broker = drawn.after.at(&Anchor::Zone(ActionTarget::Broker(BrokerId(0))));
        assert!(!drawn.passes(broker.unwrap()), "{:?}", drawn.leg);
    }
}
