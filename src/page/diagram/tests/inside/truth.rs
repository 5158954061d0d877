//! Comparison of an open node with the engine's state.

use std::fmt::Debug;

use lockstep_sim::base::ids::{MsgId, RecordId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::nodes::consumer::classic::Task;
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::world::World;

use crate::diagram::geometry::Rect;
use crate::diagram::layout::{Anchor, Area as _, Picture, Shape};
use crate::diagram::scene::inside::{
    BrokerInside, Cache, ConsumerInside, Excerpt, Inside, ProducerInside,
};
use crate::diagram::scene::{Chip, QueueRow, Scene};
use crate::run::system::Gate;

pub(super) struct Check<'a> {
    world: &'a World,
    picture: &'a Picture,
    pub faults: Vec<String>,
    /// The number of values that were compared.
    pub count: usize,
}

pub(super) fn compare<'a>(world: &'a World, scene: &Scene, picture: &'a Picture) -> Check<'a> {
    let mut check = Check { world, picture, faults: Vec::new(), count: 0 };
    match &scene.inside {
        Some(Inside::Producer(inside)) => check.producer(inside),
        Some(Inside::Broker(inside)) => check.broker(inside),
        Some(Inside::Consumer(inside)) => check.consumer(scene, inside),
        None => check.faults.push("the node is closed".to_owned()),
    }
    check
}

impl Check<'_> {
    fn equal<T: PartialEq + Debug>(&mut self, what: &str, drawn: T, real: T) {
        self.count += 1;
        if drawn != real {
            self.faults.push(format!("{what} is {drawn:?}, not {real:?}"));
        }
    }

    fn list(&mut self, what: &str, drawn: &Excerpt<Chip>, real: &[MsgId]) {
        self.equal(what, drawn.range.clone(), 0..real.len() as i64);
        for (at, chip) in &drawn.items {
            self.equal(what, Some(&chip.name.msg), real.get(*at as usize));
        }
    }

    fn token_in(&self, rect: Rect) -> Option<MsgId> {
        self.picture.items.iter().find_map(|item| match &item.shape {
            Shape::Token(chip) if item.rect.overlap(&rect) > 1.0 => Some(chip.name.msg),
            _ => None,
        })
    }

    fn producer(&mut self, inside: &ProducerInside) {
        let producer = &self.world.producers[inside.id.index()];
        self.equal("threads", inside.threads.len() + inside.hidden_threads, producer.threads.len());

        for (index, thread) in inside.threads.iter().enumerate() {
            let sending = producer.sending.iter().filter(|own| usize::from(own.thread) == index);
            let mut real: Vec<MsgId> = sending.map(|own| own.msg).collect();
            real.extend(&producer.threads[index].waiting);
            self.list("thread", &thread.messages, &real);
        }

        self.equal("lists", inside.lists.len(), producer.routes.len());
        for (list, info) in inside.lists.iter().zip(&producer.routes) {
            self.equal("queues", list.queues.range.end as usize, info.queues.len());
            for (at, (queue, _)) in &list.queues.items {
                self.equal("listed queue", *queue, info.queues[*at as usize]);
            }
        }
    }

    fn broker(&mut self, inside: &BrokerInside) {
        let shared = &self.world.shared;
        let broker = &self.world.brokers[inside.id.index()];
        let store = &broker.store;

        self.equal("records", inside.log.range.clone().count(), store.records().count());
        for (number, record) in &inside.log.items {
            self.equal(
                "position",
                record.position,
                store.record(RecordId(*number as u32)).unwrap().position,
            );
        }
        for (anchor, rect) in self.picture.anchors() {
            if let Anchor::Record(id, _) | Anchor::Entry(id) = anchor {
                self.equal(
                    "record",
                    self.token_in(*rect),
                    store.record(*id).map(|record| record.msg),
                );
            }
        }

        let levels = inside.waiting.iter().filter(|index| index.next.is_some());
        for index in inside.queues.iter().chain(levels) {
            let range = &index.entries.range;
            self.equal("offsets", (range.start, range.end), store.range(index.queue));
            for (offset, entry) in &index.entries.items {
                self.equal(
                    "entry",
                    entry.position,
                    store.at(index.queue, *offset).unwrap().position,
                );
            }
        }

        for row in &inside.table {
            // A lesson may give the group a label.
            let Some(group) = shared.names.group(&row.group) else { continue };
            self.equal(
                "committed offset",
                row.committed.as_ref(),
                broker.offsets.get(&(group, row.queue)),
            );

            if let Some(lock) = broker.locks.get(group, row.queue).filter(|_| broker.up) {
                let (_, left) = row.lock.as_ref().unwrap();
                let end_ms = lock.last_update_ms + shared.model.rebalance_lock_max_live_time_ms;
                if let Some(countdown) = left.words[0].countdown {
                    self.equal("lease", countdown.until_ms, end_ms);
                }
            } else if broker.pop.order.get((group, row.queue)).is_none() {
                self.equal("lock", row.lock.is_some(), false);
            }
        }
    }

    fn consumer(&mut self, scene: &Scene, inside: &ConsumerInside) {
        let process = &self.world.clients[inside.id.index()];
        let is_alive = !matches!(process.status(), Status::Ended(_));

        for served in &inside.queues {
            let row = &scene.queues[served.queue];
            let queue = row.queue;
            let broker = self.world.serving(queue).unwrap();
            let range = &served.stored.range;
            self.equal("offsets", (range.start, range.end), broker.store.range(queue));

            let committed =
                broker.offsets.get(&(process.group(), queue)).map(|offset| *offset as usize);
            self.equal("committed offset", row.committed, committed);
            let marker = self.picture.at(&Anchor::Committed(queue, process.group()));
            self.equal("marker", marker.is_none(), self.world.shared.names.broadcasts(inside.id));
            for (anchor, rect) in self.picture.anchors() {
                let Anchor::Slot(own, offset) = *anchor else { continue };
                if own == queue {
                    self.equal(
                        "message",
                        self.token_in(*rect),
                        broker.store.at(queue, offset as i64).map(|record| record.msg),
                    );
                    let is_before = marker.is_some_and(|marker| rect.x < marker.x);
                    self.equal("side of the marker", is_before, offset < committed.unwrap_or(0));
                }
            }

            let real = process
                .classic()
                .filter(|_| is_alive)
                .and_then(|client| client.process_queue(queue));
            self.equal(
                "pull position",
                served.pull,
                real.filter(|real| !real.dropped).map(|real| real.next_offset),
            );
            match &served.cache {
                Ok(cache) => self.cache(process, row, cache),
                Err(_) => self.equal("cache", false, real.is_some()),
            }
        }

        let (threads, busy) = match process {
            Process::Classic(client) => (client.threads, client.busy),
            Process::Grpc(client) => (client.threads, client.busy),
        };
        if inside.pool.is_some() && threads <= 20 {
            let squares = |class| {
                self.picture
                    .items
                    .iter()
                    .filter(|item| matches!(item.shape, Shape::Panel(own, _) if own == class))
                    .count() as u16
            };
            self.equal(
                "threads",
                (squares("thread is-busy"), squares("thread")),
                (busy, threads - busy),
            );
        }
    }

    fn cache(&mut self, process: &Process, row: &QueueRow, cache: &Cache) {
        let queue = row.queue;
        match process {
            Process::Classic(client) => {
                let real = client.process_queue(queue);
                let cached: Vec<MsgId> = real
                    .iter()
                    .flat_map(|real| real.taken().iter().chain(real.waiting()))
                    .map(|own| own.msg)
                    .collect();
                let calls: Vec<MsgId> = client.handling(queue).map(|own| own.msg).collect();
                self.list("cache", &cache.messages, &cached);
                self.list("calls", &cache.calls, &calls);
                self.equal("local offset", cache.local_offset.as_ref(), client.offsets.get(&queue));

                let is_held =
                    !calls.is_empty() || real.is_some_and(|real| real.task == Task::SendingBack);
                let is_orderly = client.listener == ListenerKind::Orderly;
                self.equal(
                    "local lock",
                    cache.gate,
                    if is_orderly { Gate::Lock { is_held } } else { Gate::NoLock },
                );
            }
            Process::Grpc(client) => {
                let all = client
                    .sequences
                    .iter()
                    .flat_map(|sequence| &sequence.messages)
                    .chain(&client.held);
                let received: Vec<MsgId> =
                    all.filter(|own| own.handle.queue == queue).map(|own| own.handle.msg).collect();
                let handles = client.calls.iter().map(|call| call.delivery.handle);
                let calls: Vec<MsgId> =
                    handles.filter(|own| own.queue == queue).map(|own| own.msg).collect();
                self.list("received", &cache.messages, &received);
                self.list("calls", &cache.calls, &calls);
                self.equal("local offset", cache.local_offset, None);
            }
        }
    }
}
