//! The settings that distinguish a consumer from the others, for its card.

use lockstep_sim::base::ids::{ClientId, GroupId, Ms, TopicId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::protocol::command::FromWhere;
use lockstep_sim::protocol::property::Strategy;
use lockstep_sim::runtime::names::TopicUse;
use lockstep_view::diagram::DiagramView;

use super::Source;
use super::inside::InsideText;

/// Returns the most notable setting of a consumer, if it has one.
pub(super) fn notable(source: &Source<'_>, id: ClientId) -> Option<String> {
    let client = source.system().consumer(id);
    if !client.is_classic() {
        return None;
    }

    if let Some(offset) = client.broadcast_offset().filter(|_| source.cue.parts.offsets) {
        return Some(source.diagram_text().own_offset(offset));
    }
    if !source.blocks_queue() && client.locks_queues() {
        return Some(source.diagram_text().blocks_by_group().to_owned());
    }
    if let Some(own) = source.world.shared.names.fixed_client_id(id) {
        return Some(format!("ID {own}"));
    }
    let is_circle = source.world.shared.names.strategy(id) == Strategy::Circle;
    if is_circle || source.world.mixed_strategies(client.group).is_some() {
        return Some(if is_circle { "AVG_BY_CIRCLE" } else { "AVG" }.to_owned());
    }
    if let Some(tags) = client.tags() {
        return Some(InsideText(source.locale).tag(&source.tag_expression(tags)));
    }

    let batch_size = source.world.shared.group(client.group).batch_max;
    if batch_size > 1 {
        return Some(source.diagram_text().batch_size(batch_size));
    }

    let pool = client.pool()?;
    if source.cue.parts.threads == Some(true) && source.cue.open.is_none() && pool.busy > 1 {
        return Some(InsideText(source.locale).busy(pool.busy, pool.threads));
    }
    start(source, client.group).filter(|_| source.cue.parts.offsets).map(str::to_owned)
}

/// Returns the retry limit of a consumer group, in a lesson that shows dead letters or in which some
/// group reaches its own.
pub(super) fn retry_limit(source: &Source<'_>, view: &DiagramView) -> Option<String> {
    let is_orderly = view.group.as_ref().is_some_and(|group| {
        source.world.shared.names.groups[group.index].listener == ListenerKind::Orderly
    });
    let is_reached = source.outline.has_dead_letters
        || source.cue.parts.dead_letters
        || is_orderly && source.outline.has_failures && view.tray.limit.is_some();
    if !source.cue.is_lesson || !is_reached {
        return None;
    }

    let text = source.diagram_text();
    Some(match view.tray.limit {
        Some(limit) => text.retry_limit(limit),
        None => text.no_retry_limit().to_owned(),
    })
}

/// Returns the offset that a broadcasting consumer with one queue has saved on its host.
pub(super) fn saved_offset(source: &Source<'_>, id: ClientId) -> Option<String> {
    let offset = source.system().consumer(id).saved_offset()?;
    source.cue.parts.offsets.then(|| source.diagram_text().file_offset(offset))
}

/// Says where a consumer starts without an offset, if the consumer groups differ in that or the step
/// is about its pulls or queries.
fn start(source: &Source<'_>, group: GroupId) -> Option<&'static str> {
    let shared = &source.world.shared;
    let own = shared.group(group).from_where;
    let is_about_start =
        source.cue.is_lesson && (source.cue.parts.pulls || source.cue.parts.queries);
    if !is_about_start && shared.names.groups.iter().all(|other| other.from_where == own) {
        return None;
    }

    let text = source.diagram_text();
    Some(match own {
        FromWhere::First => text.starts_at_first(),
        FromWhere::Last => text.starts_at_last(),
        FromWhere::Timestamp(_) => text.starts_at_time(),
    })
}

/// Returns the position at which a consumer finds its client ID in the sorted member list, and the
/// queues that follow from it. The longest wording comes first.
pub(super) fn membership(source: &Source<'_>, id: ClientId) -> Option<Vec<String>> {
    let names = &source.world.shared.names;
    let client = source.system().consumer(id);
    if !client.is_classic() || !source.cue.parts.members {
        return None;
    }

    let heartbeats =
        source.system().masters().find_map(|broker| broker.heartbeats(client.group))?;
    let mut members: Vec<ClientId> = heartbeats.iter().map(|(member, _)| *member).collect();
    names.sort_members(&mut members);

    let index = members.iter().position(|member| names.identity(*member) == names.identity(id))?;
    let position = source.diagram_text().member(index + 1, members.len());
    let own = heartbeats.iter().find(|(member, _)| *member == id);
    if let Some(silence) = own.and_then(|(_, at_ms)| silence(source, *at_ms)) {
        return Some(vec![source.label_text().joined(&position, &silence), silence, position]);
    }

    let Some(share) = share(source, id, &members) else { return Some(vec![position]) };
    let fraction = format!("{}/{}", index + 1, members.len());
    Some(vec![format!("{position} → {share}"), format!("{fraction} → {share}"), position, fraction])
}

/// Says how near a member is to its removal, if the broker has missed one of its heartbeats.
fn silence(source: &Source<'_>, heartbeat_ms: Ms) -> Option<String> {
    let model = &source.world.shared.model;
    let silent_ms = source.now_ms - heartbeat_ms;
    let (silent_s, limit_s) = (silent_ms / 1_000, model.channel_expired_timeout_ms / 1_000);
    (silent_ms > model.heartbeat_broker_interval_ms)
        .then(|| source.diagram_text().silent(silent_s, limit_s))
}

/// Returns the queues that a member allocates to itself, if their numbers suffice to name them.
fn share(source: &Source<'_>, id: ClientId, members: &[ClientId]) -> Option<String> {
    let names = &source.world.shared.names;
    let mut topics = (0..).zip(&names.topics).filter(|(_, topic)| topic.usage == TopicUse::User);
    let (topic, _) = topics.next()?;
    if topics.next().is_some() || names.master_count() > 1 {
        return None;
    }

    let share = names.share_of(id, members, &names.read_queues(TopicId(topic)));
    let queues: Vec<String> = share.iter().map(|queue| format!("q{}", queue.id)).collect();
    (!queues.is_empty()).then(|| queues.join(" "))
}
