//! Inspector fields for each kind of entity, as held by the broker or a client.

use lockstep_sim::base::code::Code as _;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId, ProducerId, SeriesId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::nodes::consumer::classic::Task;
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::message::Record;
use lockstep_sim::protocol::property::Strategy;
use lockstep_sim::runtime::names::Names;
use lockstep_sim::world::subject::Subject;
use lockstep_view::diagram::TokenState;
use lockstep_view::scheduled::scheduled_record;

use super::fields::Line;
use super::inspect_pop;
use crate::app::frame::Frame;
use crate::i18n::sentence::queue_name;
use crate::i18n::{clock, number};
use crate::run::data::RunData;

/// Returns the fields of an entity.
pub(crate) fn fields_of(frame: &Frame, core: &RunData, subject: Subject) -> Vec<Line> {
    match subject {
        Subject::Message(msg) => message(frame, core, msg),
        Subject::Queue(queue) | Subject::Lock(queue) => queue_fields(frame, core, queue),
        Subject::Client(client) => client_fields(core, client),
        Subject::Producer(producer) => producer_fields(frame, core, producer),
        Subject::MessageGroup(group) => group_fields(frame, core, group),
        Subject::Level(level) => level_fields(frame, level),
    }
}

fn group_shown(frame: &Frame) -> Option<GroupId> {
    frame.diagram.group.as_ref().map(|g| GroupId(g.index as u16))
}

/// Formats a duration in ms.
pub(crate) fn ms(value: Ms) -> String {
    format!("{} ms", number(value))
}

fn message(frame: &Frame, core: &RunData, id: MsgId) -> Vec<Line> {
    let shared = &core.session.world().shared;
    let names = &shared.names;
    let message = shared.message(id);
    let waiting = scheduled_record(core.session.world(), id, group_shown(frame));
    let topic = waiting.map_or(message.topic, |(record, _)| record.topic);
    let mut lines = vec![Line::new("topic", names.topics[topic.index()].name.clone())];
    if let Some(key) = &names.series[message.series.index()].key {
        lines.push(Line::new("messageGroup", key.clone()));
    }
    if message.tag > 0 {
        lines.push(Line::new("tags", names.tags[usize::from(message.tag)].clone()));
    }
    if message.key > 0 {
        lines.push(Line::new("keys", names.keys[usize::from(message.key)].clone()));
    }
    lines.push(Line::new("bornTimestamp", clock(message.built_ms)));
    let stored = match waiting {
        Some((record, due_ms)) => scheduled(names, record, due_ms),
        None => stored(frame, core, id),
    };
    // Once stored, only a scheduled record has a level.
    let is_unstored = stored.is_empty();
    lines.extend(stored);
    if message.delay_level > 0 && is_unstored {
        lines.push(Line::new("DELAY", message.delay_level.to_string()));
    }
    if message.timer_delay_ms > 0 {
        lines.push(Line::new("TIMER_DELAY_MS", ms(message.timer_delay_ms)));
    }
    lines.push(Line::new("producer", names.producers[message.producer.index()].clone()));
    if let Some(half) = core.session.world().brokers.iter().find_map(|b| b.half_of(id)) {
        lines.push(Line::new("TRANSACTION_CHECK_TIMES", half.checks.to_string()));
    }
    lines.extend(inspect_pop::message(core.session.world(), id));
    lines.push(Line::new("bodySize", format!("{} B", number(i64::from(message.body_bytes)))));
    lines
}

/// Returns the fields of the record that waits under a delay level or on the timer wheel.
fn scheduled(names: &Names, record: &Record, due_ms: Ms) -> Vec<Line> {
    let (real_topic, real_queue) = record.real;
    let mut lines = vec![
        Line::new("queueId", record.queue.to_string()),
        Line::new("queueOffset", number(record.offset)),
        Line::new("storeTimestamp", clock(record.store_ms)),
        Line::new("REAL_TOPIC", names.topics[real_topic.index()].name.clone()),
        Line::new("REAL_QID", real_queue.to_string()),
    ];
    if record.delay_level > 0 {
        lines.push(Line::new("DELAY", record.delay_level.to_string()));
        lines.push(Line::new("tagsCode", clock(due_ms)));
    }
    if record.reconsume_times > 0 {
        lines.push(Line::new("reconsumeTimes", record.reconsume_times.to_string()));
    }
    lines
}

/// Returns a message's latest storage position and retry count, even if it is not on the diagram.
fn stored(frame: &Frame, core: &RunData, id: MsgId) -> Vec<Line> {
    let (world, facts, fact_index) =
        (core.session.world(), core.session.facts(), core.fact_index());
    let mut lines = Vec::new();
    let topic = world.shared.message(id).topic;
    let place =
        fact_index.places_of(id, facts.len()).find_map(|index| match facts[index as usize].fact {
            Fact::MessageStored { queue, offset, .. } if queue.topic == topic => {
                Some((queue, i64::from(offset)))
            }
            _ => None,
        });
    if let Some((queue, offset)) = place {
        lines.push(Line::new("queueId", queue.id.to_string()));
        lines.push(Line::new("queueOffset", number(offset)));
        let stored_ms = world.brokers[queue.broker.index()].store.store_ms(queue, offset);
        lines.extend(stored_ms.map(|at_ms| Line::new("storeTimestamp", clock(at_ms))));
    }
    let clients = world.clients.iter().filter_map(|process| process.classic());
    let own = clients.filter(|client| {
        Some(client.group) == group_shown(frame) && !matches!(client.status, Status::Ended(_))
    });
    let mut cached =
        own.flat_map(|client| client.queues.values()).flat_map(|pq| pq.waiting().chain(pq.taken()));
    let times = cached.find(|cached| cached.msg == id).map(|cached| cached.reconsume_times);
    let shown = frame.diagram.tokens.iter().find_map(|token| match token.state {
        TokenState::Retry(failures) if token.name.msg == id => Some(failures),
        _ => None,
    });
    lines.extend(shown.or(times).map(|times| Line::new("reconsumeTimes", times.to_string())));
    lines
}

fn queue_fields(frame: &Frame, core: &RunData, queue: MessageQueue) -> Vec<Line> {
    let world = core.session.world();
    let names = &world.shared.names;
    let mut lines = vec![
        Line::new("topic", names.topics[queue.topic.index()].name.clone()),
        Line::new("brokerName", names.brokers[queue.broker.index()].clone()),
        Line::new("queueId", queue.id.to_string()),
    ];
    let Some(broker) = world.brokers.get(queue.broker.index()) else { return lines };
    let (min, max) = broker.store.range(queue);
    let topic = &names.topics[queue.topic.index()];
    let perm = [("r", queue.id < topic.read_queues), ("w", queue.id < topic.write_queues)];
    let perm: String = perm.map(|(letter, on)| if on { letter } else { "\u{2013}" }).concat();
    lines.push(Line::new("perm", perm));
    lines.push(Line::new("minOffset", number(min)));
    lines.push(Line::new("maxOffset", number(max)));
    let Some(group) = group_shown(frame) else { return lines };
    let recorded = broker.offsets.get(&(group, queue)).copied();
    let shown = recorded.map_or("\u{2212}1".to_owned(), number);
    lines.push(Line::new("consumerOffset", shown));
    // Computed like the admin tool does: from the broker's committed offset, or 0 if there is none.
    lines.push(Line::new("diffTotal", number(max - recorded.unwrap_or(0))));
    if let Some(row) = frame.diagram.queues.iter().find(|row| row.queue == queue) {
        lines.push(Line::new("nextOffset", number(row.next)));
    }
    lines.extend(inspect_pop::queue(world, broker, group, queue));
    for id in names.slaves_of(queue.broker) {
        let slave = &world.brokers[id.index()];
        let offset =
            slave.offsets.get(&(group, queue)).map_or("\u{2212}1".to_owned(), |at| number(*at));
        lines.push(Line::new("slave", names.brokers[id.index()].clone()));
        lines.push(Line::new("slaveMaxOffset", number(slave.store.range(queue).1)));
        lines.push(Line::new("slaveConsumerOffset", offset));
    }
    if let Some(lock) = world.serving(queue).and_then(|broker| broker.locks.get(group, queue)) {
        let lease_ms = world.shared.model.rebalance_lock_max_live_time_ms;
        lines.push(Line::new("lockOwner", names.clients[lock.owner.index()].clone()));
        lines.push(Line::new("lastUpdateTimestamp", clock(lock.last_update_ms)));
        lines.push(Line::new("lockMaxLiveTime", ms(lease_ms)));
    }
    for client in world.clients.iter().filter_map(|process| process.classic()) {
        let Some(entry) = client.queues.get(&queue).filter(|_| client.group == group) else {
            continue;
        };
        lines.push(Line::new("processQueue", names.clients[client.id.index()].clone()));
        lines.push(Line::new("cachedMsgCount", entry.count().to_string()));
        lines.push(Line::new("locked", entry.locked.to_string()));
        lines.push(Line::new("droped", entry.dropped.to_string()));
        lines.push(Line::new("lastLockTimestamp", clock(entry.last_lock_ms)));
        if client.listener == ListenerKind::Orderly {
            let expired = entry
                .is_lock_expired(frame.now_ms, world.shared.model.client_lock_max_live_time_ms);
            lines.push(Line::new("isLockExpired", expired.to_string()));
        }
        if let Task::Suspended { until_ms } = entry.task {
            lines.push(Line::new("submitConsumeRequestLater", clock(until_ms)));
        }
        lines.push(Line::new("lastPullTimestamp", clock(entry.last_pull_ms)));
        lines.push(Line::new("pullRequest.nextOffset", number(entry.next_offset)));
    }
    lines
}

fn client_fields(core: &RunData, id: ClientId) -> Vec<Line> {
    let world = core.session.world();
    let shared = &world.shared;
    let process = world.clients.get(id.index());
    if let Some(client) = process.and_then(|p| p.grpc()) {
        return inspect_pop::client(world, client);
    }
    let Some(client) = process.and_then(|p| p.classic()) else { return Vec::new() };
    let group = shared.group(client.group);
    let queues: Vec<String> = client.queues.keys().map(|q| queue_name(shared, *q)).collect();
    let mut lines = vec![
        Line::new("consumerGroup", group.name.clone()),
        Line::new("messageListener", client.listener.code_with_arguments()),
        Line::new("status", client.status.code_with_arguments()),
        Line::new("created", clock(client.created_ms)),
        Line::new("consumeThreadMin", client.threads.to_string()),
        Line::new("busyThreads", client.busy.to_string()),
        Line::new("consumeMessageBatchMaxSize", group.batch_max.to_string()),
        Line::new("maxReconsumeTimes", number(i64::from(group.max_reconsume_times))),
        Line::new(
            "processQueueTable",
            if queues.is_empty() { "\u{2013}".to_owned() } else { queues.join(", ") },
        ),
    ];
    let names = &shared.names;
    lines.extend(names.fixed_client_id(client.id).map(|id| Line::new("clientId", id.to_owned())));
    let mode = if client.broadcasts() { "BROADCASTING" } else { "CLUSTERING" };
    lines.push(Line::new("messageModel", mode.to_owned()));
    let lag = lockstep_analysis::explain::own_lag(world, client.id);
    lines.extend(lag.map(|lag| Line::new("diffTotal", number(lag.into()))));
    if !client.broadcasts() {
        let name =
            if names.strategy(client.id) == Strategy::Circle { "AVG_BY_CIRCLE" } else { "AVG" };
        lines.push(Line::new("allocateMessageQueueStrategy", name.to_owned()));
    }
    let model = &shared.model;
    lines.push(Line::new("pullBatchSize", number(model.pull_batch_size)));
    lines.push(Line::new("pullThresholdForQueue", number(model.pull_threshold_for_queue)));
    if client.listener == ListenerKind::Orderly {
        let suspend_ms = if group.suspend_ms < 0 {
            model.suspend_current_queue_time_ms
        } else {
            group.suspend_ms
        };
        lines.push(Line::new("suspendCurrentQueueTimeMillis", ms(suspend_ms)));
    }
    if client.locks_queues() {
        lines.push(Line::new("lockMaxLiveTime", ms(model.client_lock_max_live_time_ms)));
        lines.push(Line::new("lockInterval", ms(model.rebalance_lock_interval_ms)));
        if client.status == Status::Running {
            lines.push(Line::new("lockAll", clock(client.renew_at_ms)));
        }
    }
    lines
}

fn producer_fields(frame: &Frame, core: &RunData, id: ProducerId) -> Vec<Line> {
    let Some(producer) = frame.diagram.producers.iter().find(|p| p.id == id) else {
        return Vec::new();
    };
    let mut lines = vec![
        Line::new("producerGroup", producer.name.to_string()),
        Line::new("mode", producer.mode.code_with_arguments()),
        Line::new("threads", producer.threads.len().to_string()),
        Line::new("stored", number(i64::from(producer.sent))),
    ];
    let world = core.session.world();
    let (own, model) = (&world.producers[id.index()], &world.shared.model);
    lines.push(Line::new("selector", own.selector.code_with_arguments()));
    if producer.grpc {
        lines.push(Line::new("language", own.sdk.code_with_arguments()));
        lines.push(Line::new("requestTimeout", ms(model.grpc_request_timeout_ms)));
    } else {
        lines.push(Line::new("sendMsgTimeout", ms(model.send_msg_timeout_ms)));
        lines.push(Line::new(
            "retryTimesWhenSendFailed",
            number(model.retry_times_when_send_failed),
        ));
        lines.push(Line::new(
            "retryTimesWhenSendAsyncFailed",
            number(model.retry_times_when_send_async_failed),
        ));
    }
    for thread in &producer.threads {
        if let Some(next) = &thread.next {
            let at = next.at_ms.map(clock).unwrap_or_default();
            lines.push(Line::new("next", format!("{} {at}", next.label)));
        }
    }
    lines
}

fn group_fields(frame: &Frame, core: &RunData, id: SeriesId) -> Vec<Line> {
    let series = &core.session.world().shared.names.series[id.index()];
    let mut lines = vec![Line::new("name", series.name.clone())];
    if let Some(key) = &series.key {
        lines.push(Line::new("messageGroup", key.clone()));
        lines.push(Line::new("hashCode", number(i64::from(series.hash))));
    }
    let port = frame.diagram.ports.iter().find(|port| port.group == Some(id));
    if let Some(queue) =
        port.and_then(|p| p.queue).and_then(|queue| frame.diagram.queues.get(queue))
    {
        lines.push(Line::new("queueId", queue.queue.id.to_string()));
    }
    lines
}

fn level_fields(frame: &Frame, level: u8) -> Vec<Line> {
    let Some(view) = frame.diagram.shelf.levels.iter().find(|l| l.level == level) else {
        return Vec::new();
    };
    let mut lines = vec![Line::new("count", number(i64::from(view.count)))];
    if level > 0 {
        lines.push(Line::new("delayLevel", level.to_string()));
        lines.push(Line::new("delay", view.text.to_string()));
        lines.push(Line::new("queueId", (i64::from(level) - 1).to_string()));
    }
    if let Some(due_ms) = view.due_ms {
        lines.push(Line::new("deliverTimestamp", clock(due_ms)));
    }
    lines
}
