//! The diagrams of generated systems are complete, agree with the engine, and have no overlaps.

use fastrand::Rng;
use lockstep_sim::base::ids::{BrokerId, GroupId, MessageQueue, TopicId};
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::processed::Processed;
use lockstep_sim::world::World;
use lockstep_view::actions::ActionTarget;

use super::super::layout::{Anchor, Area as _, Detail, Picture, Shape, Slot, Viewport};
use super::super::scene::{Scene, ShelfKind};
use super::clearance::crossed_texts;
use super::generated::{END_MS, system};
use super::geometry::faults;
use super::playground::covering_controls;
use super::{Fixture, PLAYGROUND_VIEWPORTS, WORKBENCH_VIEWPORTS};
use crate::diagram::geometry::Rect;
use crate::diagram::label_text::LabelText;
use crate::i18n::Locale;
use crate::i18n::focus_view::SceneText;
use crate::lesson::stops::Stop;
use crate::sample::{sample, share};

const SYSTEMS: u64 = 300;

#[test]
fn every_generated_system_has_a_truthful_diagram() {
    check_systems(false);
}

#[test]
fn every_generated_system_has_a_truthful_diagram_in_the_workbench() {
    check_systems(true);
}

fn check_systems(is_workbench: bool) {
    let mut found = Vec::new();
    let mut details = Vec::new();

    for seed in sample(0..SYSTEMS) {
        let mut rng = Rng::with_seed(seed);
        let mut fixture = Fixture::new(&system(&mut rng));
        let locale = Locale::ALL[rng.usize(..2)];
        let mut cue = if seed % 3 == 0 {
            fixture.scene((Stop::Outcome, 0), locale).1
        } else {
            fixture.open_playground()
        };
        cue.has_group_tabs = is_workbench;

        let groups = &fixture.outline.world.shared.names.groups;
        let index = if rng.bool() { 0 } else { rng.usize(..groups.len()) };
        let topic = groups[index].subscriptions[0].topic;
        let size = (rng.u32(390..1_440).into(), rng.u32(479..693).into());
        let mut viewports =
            if is_workbench { WORKBENCH_VIEWPORTS } else { PLAYGROUND_VIEWPORTS }.to_vec();
        viewports.push(Viewport { size, is_slide: false });

        let mut first_details = vec![None; viewports.len()];
        for now_ms in [rng.i64(2_000..END_MS / 2), rng.i64(END_MS / 3..END_MS)] {
            let scene = fixture.scene_with(&cue, (index, Some(topic)), now_ms, locale);
            let mut processed = Processed::default();
            processed.feed(&fixture.session);

            for (viewport, first_detail) in viewports.iter().zip(&mut first_details) {
                let picture = Picture::of(&scene, &cue, *viewport, locale);
                let detail = picture.metrics.detail;
                details.push(detail);

                let mut check = Check {
                    world: fixture.session.world(),
                    processed: &processed,
                    group: GroupId(index as u16),
                    has_frames: !scene.frames.is_empty(),
                    picture: &picture,
                    locale,
                    faults: [
                        faults(&picture),
                        covering_controls(&picture),
                        crossed_texts(&picture),
                    ]
                    .concat(),
                };
                check.that(
                    *first_detail.get_or_insert(detail) == detail,
                    "the level of detail stays",
                );
                check.hosts();
                check.queues(topic);
                check.consumers();
                check.counts(&scene);

                let place = format!("seed {seed} at {now_ms} {:?} {detail:?}", viewport.size);
                found.extend(check.faults.iter().map(|fault| format!("{place}: {fault}")));
            }
        }
    }

    assert!(found.is_empty(), "{} faults:\n{}", found.len(), found.join("\n"));

    // Tiles fit only two of the areas of the workbench.
    let least = share(if is_workbench { 30 } else { 100 });
    for detail in [Detail::Tiles, Detail::Rows, Detail::Strips] {
        assert!(details.iter().filter(|other| **other == detail).count() > least, "{detail:?}");
    }
}

/// Compares a picture with the state of the engine.
struct Check<'a> {
    world: &'a World,
    processed: &'a Processed,
    group: GroupId,
    has_frames: bool,
    picture: &'a Picture,
    locale: Locale,
    faults: Vec<String>,
}

impl Check<'_> {
    fn that(&mut self, holds: bool, claim: &str) {
        if !holds {
            self.faults.push(format!("expected that {claim}"));
        }
    }

    fn drawn(&mut self, anchor: &Anchor) -> Rect {
        let rect = self.picture.at(anchor).unwrap_or_default();
        let inside = self.picture.metrics.whole().overlap(&rect);
        self.that(
            inside > 0.0 && inside + 1.0 > rect.w * rect.h,
            &format!("{anchor:?} is drawn whole"),
        );
        rect
    }

    fn has_text(&self, area: Rect, is_it: impl Fn(&str) -> bool) -> bool {
        self.picture.items.iter().any(|item| match &item.shape {
            Shape::Text(_, _, words) => item.rect.overlap(&area) > 0.0 && is_it(&words.text),
            _ => false,
        })
    }

    fn hosts(&mut self) {
        let world = self.world;
        let mut hosts: Vec<_> = world
            .brokers
            .iter()
            .map(|broker| (ActionTarget::Broker(broker.id), broker.up))
            .collect();
        for process in world.clients.iter().filter(|process| process.group() == self.group) {
            if let (Some(client), Status::Running) = (process.grpc(), process.status()) {
                hosts.push((
                    ActionTarget::Proxy(client.proxy),
                    world.proxies[client.proxy.index()].up,
                ));
            }
        }

        for (host, is_up) in hosts {
            // A short phone has only the panel of a broker that never fails.
            let has_line = !is_up || self.picture.at(&Anchor::Host(host)).is_some();
            let line = self.drawn(&if has_line { Anchor::Host(host) } else { Anchor::Zone(host) });
            let is_down = self.has_text(line, |text| text.contains(LabelText(self.locale).down()));
            self.that(is_down != is_up, &format!("{host:?} shows its state"));
        }

        for producer in world.producers.iter() {
            self.that(
                self.picture.at(&Anchor::Producer(producer.id)).is_some(),
                "every producer is drawn",
            );
        }
        for level in 1..=18 {
            if world.masters().any(|broker| broker.waiting_under(level).next().is_some()) {
                self.drawn(&Anchor::Shelf(ShelfKind::Delay(level)));
            }
        }
    }

    fn queues(&mut self, topic: TopicId) {
        let world = self.world;
        for queue in world.shared.names.read_queues(topic) {
            let row = self.drawn(&Anchor::QueueRow(queue));
            let serving = world.serving(queue).unwrap();
            let committed = serving.offsets.get(&(self.group, queue)).copied();
            let readers = world.shared.names.groups.iter().filter(|group| {
                group.subscriptions.iter().any(|subscription| subscription.topic == topic)
            });
            let is_shared = self.has_frames && readers.count() > 1;
            self.messages(queue, committed, is_shared);
            if self.picture.metrics.detail == Detail::Tiles {
                continue;
            }

            let unprocessed = self.processed.queue(world, self.group, queue).lag();
            let lag = SceneText(self.locale).lag(unprocessed.into());
            self.that(
                is_shared || self.has_text(row, |text| text.split(" · ").next() == Some(&lag)),
                &format!("q{} has {lag}", queue.id),
            );

            if let Some(lock) = serving.locks.get(self.group, queue) {
                let owner = &world.shared.names.clients[lock.owner.index()];
                let cell = self.drawn(&Anchor::LockText(queue, self.group));
                self.that(
                    self.has_text(cell, |text| is_name(text, owner)),
                    &format!("a lock names {owner}"),
                );
            }
        }
    }

    /// Each token is the record at its offset, and the marker separates those before the committed one.
    /// In a queue that several groups share, the tokens have the commits instead.
    fn messages(&mut self, queue: MessageQueue, committed: Option<i64>, is_shared: bool) {
        let picture = self.picture;
        let store = &self.world.brokers[queue.broker.index()].store;
        let marker = picture.at(&Anchor::Committed(queue, self.group));

        for (anchor, rect) in picture.anchors() {
            let offset = match anchor {
                Anchor::Slot(own, offset) if *own == queue => *offset as i64,
                _ => continue,
            };
            let Some(record) = store.at(queue, offset) else { continue };

            let is_drawn = picture.items.iter().any(|item| {
                item.rect == *rect
                    && matches!(&item.shape, Shape::Token(chip) if chip.name.msg == record.msg)
            });
            self.that(is_drawn, &format!("offset {offset} has its message"));

            let is_right = match marker {
                Some(marker) => {
                    committed.is_some_and(|committed| (rect.x < marker.x) == (offset < committed))
                }
                None => is_shared || committed != Some(offset),
            };
            self.that(is_right, "the marker is at the committed offset");
        }
    }

    fn consumers(&mut self) {
        let world = self.world;
        let names = &world.shared.names;
        let mut cards: Vec<Rect> = Vec::new();

        for process in world.clients.iter() {
            let id = process.id();
            let name = &names.clients[id.index()];
            if process.group() != self.group && !self.has_frames {
                self.that(
                    self.picture.at(&Anchor::Consumer(id)).is_none(),
                    "other groups are behind their tabs",
                );
                continue;
            }
            if names.client(name) != Some(id) {
                continue;
            }

            let card = self.drawn(&Anchor::Consumer(id));
            self.that(cards.iter().all(|other| other.overlap(&card) == 0.0), "consumers are apart");
            self.that(self.has_text(card, |text| is_name(text, name)), &format!("{name} is named"));
            cards.push(card);

            if process.status() != Status::Running {
                self.that(
                    self.picture.all_at(&Anchor::Fault).any(|rect| rect == card),
                    &format!("{name} is marked"),
                );
            }
            let is_down = |broker: &BrokerId| !world.brokers[broker.index()].up;
            for broker in names.masters().filter(is_down) {
                self.drawn(&Anchor::Cache(id, broker));
            }
        }
    }

    fn counts(&mut self, scene: &Scene) {
        if self.has_frames {
            self.that(
                scene.frames.len() == self.world.shared.names.groups.len(),
                "every group has a frame",
            );
            return self.faults.extend(super::groups::uncounted_rows(scene, self.picture));
        }

        let slots = self.picture.slots();
        let drawn =
            self.picture.anchors().filter(|(anchor, _)| matches!(anchor, Anchor::Row(_))).count();
        let hidden = scene.rows.len() - drawn;
        let count = Slot::More { hidden, label: SceneText(self.locale).more_rows(hidden) };
        self.that(
            hidden == 0 || slots.iter().any(|(slot, _)| *slot == count),
            "hidden rows are counted",
        );

        let tabs = slots.iter().find_map(|(slot, _)| match slot {
            Slot::Groups(tabs) => Some(tabs.len()),
            _ => None,
        });
        self.that(
            tabs.unwrap_or(1) == self.world.shared.names.groups.len(),
            "every group has a tab",
        );
    }
}

/// Whether a text is a name, or a short form that keeps the number at its end.
fn is_name(text: &str, name: &str) -> bool {
    let number = name.trim_start_matches(char::is_alphabetic);
    match text.split_once('…') {
        Some((start, end)) => name.starts_with(start) && end == number,
        None => text == name,
    }
}
