//! Projection of a state of the run onto the [`Scene`] of the focus view.
//!
//! It builds on the workbench's stage projection, once for each topic and consumer group, so that
//! both screens show the same states.

mod broker;
mod consumers;
mod cue;
mod model;
mod outline;
mod producers;
mod rows;

use lockstep_sim::base::ids::{GroupId, Ms, MsgId, TopicId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;
use lockstep_view::history::History;
use lockstep_view::itinerary::Leg;
use lockstep_view::processed::Processed;
use lockstep_view::stage::{hue, project, Named, Options, StageView};

pub(crate) use cue::{Cue, Target};
pub(crate) use model::*;
pub(crate) use outline::Outline;

use crate::i18n::focus_view::SceneText;
use crate::i18n::stage::StageText;
use crate::i18n::{left, left_seconds, Locale};
use crate::state::lesson::scenario::{lang, Scenario};

/// Most pairs of a topic and a consumer group that are projected.
const MAX_VIEWS: usize = 4;
/// Slots projected over all queues of a topic: normally, and when a step names a message, which may
/// be far from the consumer offset.
const SLOTS: usize = 96;
const SLOTS_FOR_SEARCH: usize = 1_024;
/// Most messages whose business events are measured.
const MAX_EVENTS: u32 = 200;

/// The inputs of a scene.
#[derive(Clone, Copy)]
pub(crate) struct Source<'a> {
    pub scenario: &'a Scenario,
    pub session: &'a Session,
    /// The state to show; at or before the session's.
    pub world: &'a World,
    pub now_ms: Ms,
    pub history: &'a History,
    pub processed: &'a Processed,
    pub outline: &'a Outline,
    pub cue: &'a Cue,
    /// The consumer group and topic that come first.
    pub group: usize,
    pub topic: Option<TopicId>,
    /// The legs in progress, whose tokens have left their stations.
    pub legs: &'a [Leg],
    pub locale: Locale,
}

impl Scene {
    pub(crate) fn of(source: &Source<'_>) -> Self {
        let views = source.views();
        let lanes = broker::lanes(source, &views);
        let consumers = consumers::consumers(source, &views, &lanes);
        let routes = producers::routes(source, &views);
        let ids = (0..source.outline.world.shared.messages.len() as u32).take(MAX_EVENTS as usize);
        let label = |id| source.outline.world.shared.label(MsgId(id)).to_string();
        Self {
            producers: producers::producers(source, &views),
            sending: producers::sending(source, &views),
            ruler: broker::ruler(source, &views),
            shelves: broker::shelves(source, &views),
            dead_letters: broker::dead_letters(source, &views),
            rows: rows::rows(source, &views, &lanes),
            sends_delayed: source.outline.sends_delayed,
            can_lock: source
                .outline
                .world
                .shared
                .names
                .groups
                .iter()
                .any(|group| group.listener == ListenerKind::Orderly || group.pop.orderly),
            final_lanes: source.outline.queue_total().max(lanes.len()),
            longest_row: source.outline.longest_series(),
            events: ids.filter_map(|id| source.event(&label(id))).collect(),
            routes,
            lanes,
            consumers,
        }
    }
}

impl Source<'_> {
    /// Projects the chosen group and topic, and then the other subscriptions and unread topics.
    fn views(&self) -> Vec<StageView> {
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
            project(self.world, &options).without_departures(self.legs)
        };
        pairs.into_iter().take(MAX_VIEWS).map(view).collect()
    }

    fn text(&self) -> SceneText {
        SceneText(self.locale)
    }

    fn stage_text(&self) -> StageText {
        StageText(self.locale)
    }

    /// Returns the display name that the scenario gives to a node or series.
    fn label(&self, name: &str) -> Option<String> {
        Some(self.scenario.presentation().label(name)?.get(lang(self.locale)).to_owned())
    }

    fn event(&self, label: &str) -> Option<String> {
        Some(self.scenario.presentation().event(label)?.get(lang(self.locale)).to_owned())
    }

    fn chip(&self, name: &Named, face: Face) -> Chip {
        let event = self.event(&name.label);
        Chip { name: name.clone(), face, event, is_alert: false, badge: None }
    }

    fn name(&self, msg: MsgId) -> Named {
        named(self.session.world(), msg)
    }

    /// Returns a countdown between two texts, and the bare countdown as its shorter form.
    fn countdown(&self, tone: Tone, [before, after]: [&'static str; 2], until_ms: Ms) -> Status {
        let left_ms = until_ms - self.now_ms;
        let is_in_seconds = (5_000..100_000).contains(&left_ms);
        let time = if is_in_seconds { left_seconds(left_ms) } else { left(left_ms) };
        let words = |(before, after)| Words {
            text: format!("{before}{time}{after}"),
            countdown: Some(Countdown { before, until_ms, after, is_in_seconds }),
        };
        Status::new(tone, [(before, after), ("", "")].map(words))
    }

    fn time_left(&self, tone: Tone, until_ms: Ms) -> Status {
        let text = self.stage_text();
        self.countdown(tone, [text.left_before(), text.left_after()], until_ms)
    }
}

/// Returns a message with its label and colour.
pub(crate) fn named(world: &World, msg: MsgId) -> Named {
    let shared = &world.shared;
    let hue = hue(&shared.names, shared.message(msg).series);
    Named { msg, label: shared.label(msg).to_string().into(), hue }
}

fn group_of(view: &StageView) -> Option<GroupId> {
    view.group.as_ref().map(|group| GroupId(group.index as u16))
}

/// Returns the first view of each consumer group, in the order of the groups.
fn by_group<'a>(
    source: &Source<'_>,
    views: &'a [StageView],
) -> impl Iterator<Item = (GroupId, &'a StageView)> + use<'a> {
    let groups = (0..source.world.shared.names.groups.len() as u16).map(GroupId);
    groups.filter_map(|id| Some((id, views.iter().find(|view| group_of(view) == Some(id))?)))
}
