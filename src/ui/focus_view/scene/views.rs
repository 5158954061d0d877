//! The stage projections that a scene is built from, adjusted to show the application's view.

use std::borrow::Cow;
use std::rc::Rc;

use lockstep_sim::base::ids::{GroupId, TopicId};
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::runtime::names::{Topic, TopicUse};
use lockstep_sim::world::World;
use lockstep_view::stage::{
    project, ConsumerState, LaneView, Options, SlotState, SlotView, StageView, StallCause,
};

use super::Source;

/// Most pairs of a topic and a consumer group that are projected.
const MAX_VIEWS: usize = 4;
/// Slots projected over all queues of a topic: normally, and when a step names a message, which may
/// be far from the consumer offset.
const SLOTS: usize = 96;
const SLOTS_FOR_SEARCH: usize = 1_024;

impl Source<'_> {
    /// Projects the chosen group and topic, and then the other subscriptions and unread topics.
    pub(super) fn views(&self) -> Vec<StageView> {
        let names = &self.world.shared.names;
        let is_user = |topic: &TopicId| names.topics[topic.index()].usage == TopicUse::User;
        let mut pairs: Vec<(usize, TopicId)> = Vec::new();
        for (index, group) in names.groups.iter().enumerate() {
            let topics = group.subscriptions.iter().map(|subscription| subscription.topic);
            pairs.extend(topics.filter(is_user).map(|topic| (index, topic)));
        }
        for topic in (0..names.topics.len() as u16).map(TopicId).filter(is_user) {
            if pairs.iter().all(|pair| pair.1 != topic) {
                pairs.push((usize::MAX, topic));
            }
        }
        let exact =
            pairs.iter().position(|pair| (pair.0, Some(pair.1)) == (self.group, self.topic));
        let of_topic = || pairs.iter().position(|pair| Some(pair.1) == self.topic);
        let of_group = || pairs.iter().position(|pair| pair.0 == self.group);
        if let Some(chosen) = exact.or_else(of_topic).or_else(of_group) {
            pairs[..=chosen].rotate_right(1);
        }
        let slots = if self.cue.messages().next().is_some() { SLOTS_FOR_SEARCH } else { SLOTS };
        let columns = |lanes: usize| (slots / lanes.max(1)).max(12);
        let world = with_former_queues(self.world);
        let view = |(group, topic)| {
            let options = Options {
                group,
                topic: Some(topic),
                journal: self.session.journal(),
                columns: &columns,
                most_lanes: usize::MAX,
                clock_ms: self.now_ms,
                opened: None,
                history: self.history,
            };
            self.adjust(project(&world, &options)).without_departures(self.legs)
        };
        pairs.into_iter().take(MAX_VIEWS).map(view).collect()
    }

    /// Corrects the states that the projection derives from offsets and receipt handles alone.
    fn adjust(&self, mut view: StageView) -> StageView {
        let group = group_of(&view);
        for lane in &mut view.lanes {
            let topic = &self.world.shared.names.topics[lane.queue.topic.index()];
            lane.readable = lane.queue.id < topic.read_queues;
            let Some(group) = group else { continue };
            for index in 0..lane.slots.len() {
                lane.slots[index].state = self.slot_state(group, lane, &lane.slots[index]);
            }
        }
        let stalls: Vec<bool> = view.lanes.iter().map(|l| self.is_stalled(&view, l)).collect();
        for (lane, is_stalled) in view.lanes.iter_mut().zip(stalls) {
            lane.stands.take_if(|_| !is_stalled);
        }
        view
    }

    fn slot_state(&self, group: GroupId, lane: &LaneView, slot: &SlotView) -> SlotState {
        let record = (group, lane.queue, slot.offset as u32);
        let is_dead = || self.history.is_dead(group, slot.name.msg, self.now_ms);
        match slot.state {
            SlotState::Done if self.outline.has_failed(record, self.world.event()) => {
                SlotState::Passed
            }
            // A consumer keeps the expired handle of a message that became a dead letter.
            SlotState::Away if slot.offset < lane.next && is_dead() => SlotState::Dead,
            SlotState::Ready | SlotState::Done if self.is_filtered(group, lane, slot.offset) => {
                SlotState::Passed
            }
            state => state,
        }
    }

    /// Whether a consumer has pulled past a record without receiving it.
    fn is_filtered(&self, group: GroupId, lane: &LaneView, offset: i64) -> bool {
        if !self.outline.has_filtering
            || self.history.was_delivered(group, (lane.queue, offset), self.now_ms)
        {
            return false;
        }
        let clients = self.world.clients.iter().filter_map(|process| process.classic());
        let own = clients.filter(|c| c.group == group && !matches!(c.status, Status::Ended(_)));
        let caches = own.filter_map(|client| client.queues.get(&lane.queue));
        let mut caches = caches.filter(|cache| !cache.dropped).peekable();
        caches.peek().is_some()
            && caches.all(|cache| {
                offset < cache.next_offset
                    && cache.waiting().chain(cache.taken()).all(|cached| cached.offset != offset)
            })
    }

    /// Whether a queue has stopped, as opposed to not having started or being in normal use.
    fn is_stalled(&self, view: &StageView, lane: &LaneView) -> bool {
        match (&lane.stands, group_of(view)) {
            (Some(StallCause::NoOwner), Some(group)) => {
                match self.outline.first_read(group, lane.queue) {
                    Some(event) => event <= self.world.event(),
                    None => self.world.clients.iter().any(|process| process.group() == group),
                }
            }
            (Some(StallCause::Unacknowledged { name, .. }), _) => {
                let running = view.consumers.iter().filter(|c| c.state == ConsumerState::Running);
                let mut held = running.flat_map(|c| &c.holds).flat_map(|hold| &hold.messages);
                held.all(|held| held.name.msg != name.msg)
            }
            (cause, _) => cause.is_some(),
        }
    }
}

/// Returns a state in which the queues that were removed from the route are readable, because the
/// projection leaves out the others even if they hold messages.
fn with_former_queues(world: &World) -> Cow<'_, World> {
    let has_shrunk = |topic: &Topic| topic.read_queues.max(topic.write_queues) < topic.most_queues;
    let mut world = Cow::Borrowed(world);
    if world.shared.names.topics.iter().any(has_shrunk) {
        let names = Rc::make_mut(&mut world.to_mut().shared.names);
        for topic in names.topics.iter_mut().filter(|topic| has_shrunk(topic)) {
            topic.read_queues = topic.most_queues;
        }
    }
    world
}

pub(super) fn group_of(view: &StageView) -> Option<GroupId> {
    view.group.as_ref().map(|group| GroupId(group.index as u16))
}

/// Returns the first view of each consumer group, in the order of the groups.
pub(super) fn by_group<'a>(
    source: &Source<'_>,
    views: &'a [StageView],
) -> impl Iterator<Item = (GroupId, &'a StageView)> + use<'a> {
    let groups = (0..source.world.shared.names.groups.len() as u16).map(GroupId);
    groups.filter_map(|id| Some((id, views.iter().find(|view| group_of(view) == Some(id))?)))
}
