//! A node changes when its token or answer arrives: invariants 3 and 4.

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, MsgId, Party};
use lockstep_sim::protocol::fact::Fact;
use lockstep_view::itinerary::{Leg, Station};

use super::Shot;
use crate::base::message::{MessageState, is_failure};
use crate::diagram::layout::{Anchor, Area as _};
use crate::diagram::motion::{Cause, Drawing};
use crate::diagram::scene::{QueueRow, Row};
use crate::run::motion::{Decision, Kind, Request};
use crate::run::system::SystemState;

pub(super) fn untimely_changes(shot: &Shot<'_>) -> Vec<String> {
    let mut found = across_partitions(shot);
    found.extend(shot.motion.legs().iter().filter_map(|leg| stored_early(shot, leg)));
    for decision in shot.motion.decisions() {
        if let Kind::Request(request) = decision.kind {
            found.extend(around_request(shot, *decision, request));
        }
    }
    found
}

fn queue_row(drawing: &Drawing, queue: Option<MessageQueue>) -> Option<&QueueRow> {
    drawing.scene.queues.iter().find(|row| Some(row.queue) == queue)
}

/// A queue has no message whose token is still on its way there.
fn stored_early(shot: &Shot<'_>, leg: &Leg) -> Option<String> {
    let Station::Queue { queue, offset } = leg.to else { return None };
    let is_new = matches!(shot.session.facts()[leg.fact as usize].fact, Fact::MessageStored { .. });
    let picture = &shot.drawing.picture;
    let slot = picture.at(&Anchor::Slot(queue, offset as usize)).filter(|_| is_new)?;

    let is_stored =
        picture.items.iter().any(|item| item.message() == Some(leg.msg) && item.rect == slot);
    is_stored.then(|| {
        format!("{} is stored before it arrives", shot.session.world().shared.label(leg.msg))
    })
}

/// Returns the owner of a group's lock, if that lock is drawn.
fn lock_owner(queue: &QueueRow, group: Option<GroupId>) -> Option<Option<ClientId>> {
    Some(queue.reader(group?)?.lock.as_ref()?.owner)
}

/// Returns the words and the messages in a consumer's card.
fn contents(drawing: &Drawing, client: Option<ClientId>) -> Vec<(String, Option<MsgId>)> {
    let own = drawing.scene.consumers.iter().filter(|consumer| consumer.id == client);
    let tasks = own.flat_map(|consumer| &consumer.tasks);
    tasks.map(|task| (task.title.clone(), task.chip().map(|chip| chip.name.msg))).collect()
}

/// The broker has the result of a request from its arrival on, and the consumer only after its return.
fn around_request(shot: &Shot<'_>, decision: Decision, request: Request) -> Option<String> {
    let has_arrived = shot.motion.part.start > 0.0;
    let Decision { client, group, queue, msg, .. } = decision;
    if has_arrived && contents(shot.drawing, client) != contents(shot.last, client) {
        return Some(format!("the consumer changes before the answer to {request:?}"));
    }

    let row = queue_row(shot.drawing, queue)?;
    let has_result = match request {
        Request::Lock => lock_owner(row, group)? == client,
        Request::Unlock => lock_owner(row, group)? != client,
        Request::Ack if row.group == group && row.readers.len() == 1 => {
            let stored = row.strip.chips.iter().rfind(|chip| Some(chip.name.msg) == msg)?;
            stored.state == MessageState::Acknowledged
        }
        _ => return None,
    };

    // A consumer may take its own expired lock again.
    let is_early = has_result && !has_arrived && request != Request::Lock;
    (is_early || has_arrived && !has_result).then(|| {
        format!("{} shows {request:?} {}", row.title, if is_early { "early" } else { "late" })
    })
}

/// A queue does not learn what a partitioned consumer does, and nothing travels between them.
fn across_partitions(shot: &Shot<'_>) -> Vec<String> {
    let world = shot.session.world_at(shot.motion.event, None);
    let system = SystemState::new(&world, shot.motion.time.start);
    let mut found = Vec::new();

    for consumer in system.consumers().filter(|one| one.is_running() && one.is_classic()) {
        for queue in &shot.drawing.scene.queues {
            let broker = queue.queue.broker;
            let is_cut = world.shared.net.is_cut(Party::Client(consumer.id), Party::Broker(broker));
            if !is_cut
                || consumer.pull_offset(queue.queue).is_none()
                || queue.group != Some(consumer.group)
            {
                continue;
            }

            let has_other_owner = system.owners(consumer.group, queue.queue).count() > 1;
            let committed =
                system.broker(broker).committed(consumer.group, queue.queue).unwrap_or(0);
            let mut uncommitted = queue
                .strip
                .chips
                .iter()
                .skip((committed as usize).saturating_sub(queue.strip.first));
            let is_only_stored = |state| match state {
                MessageState::Stored(commits) => commits.iter().all(|is_committed| !is_committed),
                _ => state == MessageState::Ready,
            };
            if !has_other_owner && !uncommitted.all(|chip| is_only_stored(chip.state)) {
                found.push(format!("{} shows a state from beyond a partition", queue.title));
            }

            let Some(card) = shot.drawing.picture.at(&Anchor::QueueRow(queue.queue)) else {
                continue;
            };
            let is_own = |cause| match cause {
                Cause::Leg(leg) => {
                    matches!(leg.to, Station::Consumer { client, .. } if client == consumer.id)
                }
                Cause::Decision(decision) => decision.client == Some(consumer.id),
                Cause::Wait => false,
            };
            for animation in shot.travellers().filter(|animation| is_own(animation.cause)) {
                if shot
                    .positions()
                    .any(|at_ms| shot.sprite(animation, at_ms).rect().overlap(&card) > 0.0)
                {
                    found.push(format!("{:?} crosses a partition", animation.cause));
                }
            }
        }
    }
    found
}

/// Returns the number of a row's entries that are not gaps.
fn processed(row: &Row) -> usize {
    row.strip.len - row.strip.chips.iter().filter(|chip| chip.is_gap()).count()
}

pub(super) fn untimely_entries(shot: &Shot<'_>) -> Vec<String> {
    let mut found = Vec::new();
    let rows = &shot.drawing.scene.rows;

    for row in rows.iter().filter(|row| row.is_drawable()) {
        let is_same = |other: &&Row| {
            (other.group, &other.series, &other.title) == (row.group, &row.series, &row.title)
        };
        let mut namesakes = shot.last.scene.rows.iter().filter(is_same);
        let (Some(earlier), None) = (namesakes.next(), namesakes.next()) else { continue };

        let is_whole = |row: &Row| row.strip.chips.len() == row.strip.len;
        if is_whole(row) && is_whole(earlier) && processed(row) < processed(earlier) {
            found.push(format!("the row of {} loses an entry", row.series));
        }
    }

    for decision in shot.motion.decisions() {
        let (Kind::Request(Request::Ack | Request::AckRejected), Some(msg)) =
            (decision.kind, decision.msg)
        else {
            continue;
        };

        let world = shot.session.world();
        let earlier = shot.session.facts().iter().filter(|record| record.event <= decision.event);
        let mut finishers: Vec<ClientId> = earlier
            .filter_map(|record| match record.fact {
                Fact::HandlingEnded { client, msg: own, outcome, .. }
                    if own == msg && !is_failure(outcome) =>
                {
                    Some(client)
                }
                _ => None,
            })
            .filter(|client| Some(world.clients[client.index()].group()) == decision.group)
            .collect();
        finishers.dedup();

        let own = rows.iter().filter(|row| Some(row.group) == decision.group);
        let entries = own.flat_map(|row| &row.strip.chips).filter(|chip| chip.name.msg == msg);
        if entries.count() < finishers.len() {
            found.push(format!(
                "the ack of {} leaves before its work has landed",
                world.shared.label(msg)
            ));
        }
    }
    found
}
