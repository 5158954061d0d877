//! The rows of periodic tasks and of a consumer's own leases.

use std::ops::Range;

use lockstep_sim::base::ids::{ClientId, MessageQueue, Ms, MsgId};
use lockstep_sim::nodes::broker::Broker;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::rules::delay::TaskGrid;
use lockstep_sim::world::subject::Subject;

use super::replay::Observed;
use super::{BarKind, ChartRow, ChartSource};
use crate::diagram::scene::{ChartCue, Target};

/// More runs of a task than this would merge into a band.
const MAX_TICKS: Ms = 40;

/// A periodic task. The engine schedules only the runs that have an effect, at these times.
struct Task {
    grid: TaskGrid,
    /// The time for which the schedule holds.
    valid_ms: Range<Ms>,
    action: String,
}

impl Task {
    /// Creates a task that runs from a broker's latest start until it stops.
    fn of_broker(source: &ChartSource<'_>, own: &Broker, grid: TaskGrid, action: String) -> Self {
        let latest_stop = source.facts().iter().rfind(
            |record| matches!(record.fact, Fact::BrokerStopped { broker, .. } if broker == own.id),
        );
        let until_ms = match latest_stop {
            Some(stop) if !own.up => stop.at_ms,
            _ => Ms::MAX,
        };
        Self { grid, valid_ms: own.started_ms..until_ms, action }
    }
}

/// Returns the runs of the periodic task on which the first message or queue of a chart depends.
pub(super) fn ticks(source: &ChartSource<'_>, chart: &ChartCue) -> Option<ChartRow> {
    let Task { grid, valid_ms, action } = chart.rows.iter().find_map(|row| match *row {
        Target::Entity(Subject::Message(msg)) => task_of_message(source, msg),
        Target::Entity(Subject::Queue(queue) | Subject::Lock(queue)) => {
            task_of_queue(source, queue)
        }
        _ => None,
    })?;

    let from_ms = chart.from_ms.max(valid_ms.start);
    let until_ms = chart.until_ms.min(valid_ms.end);
    if from_ms >= until_ms || chart.until_ms - chart.from_ms > MAX_TICKS * grid.period_ms {
        return None;
    }

    let text = source.text();
    let period = text.every(grid.period_ms);
    let mut row = ChartRow::new(text.timer().to_owned());
    let bar = row.start(from_ms, BarKind::Waiting, period);
    bar.until_ms = valid_ms.end;
    bar.add_detail(&action);

    let mut at_ms = grid.next_at(from_ms);
    while at_ms <= until_ms {
        row.mark(at_ms, BarKind::Tick, text.tick());
        at_ms = grid.next_at(at_ms + 1);
    }
    Some(row)
}

fn task_of_message(source: &ChartSource<'_>, own: MsgId) -> Option<Task> {
    let text = source.text();
    let world = source.run.world;
    let model = &world.shared.model;
    let broker = world.brokers.get(source.outline.sends.queue(own)?.broker.index())?;

    source.facts().iter().find_map(|record| match record.fact {
        Fact::MessageScheduled { msg, level: level @ 1.., .. } if msg == own => {
            let grid = broker.delay_level_grid(&world.shared, level);
            Some(Task::of_broker(source, broker, grid, text.checks_level(level)))
        }
        Fact::TransactionPrepared { msg, .. } if msg == own => {
            let grid = broker.transaction_check_grid(&world.shared);
            let action = text.checks_half_messages(model.transaction_time_out_ms);
            let mut task = Task::of_broker(source, broker, grid, action);
            task.valid_ms.start = grid.first_ms - grid.period_ms;
            Some(task)
        }
        Fact::MessageStored { msg, .. }
            if msg == own && !world.shared.names.syncs_flush(broker.started_ms) =>
        {
            let grid = broker.thorough_flush_grid(&world.shared);
            Some(Task::of_broker(source, broker, grid, text.flushes().to_owned()))
        }
        _ => None,
    })
}

fn task_of_queue(source: &ChartSource<'_>, queue: MessageQueue) -> Option<Task> {
    let text = source.text();
    let world = source.run.world;
    let model = &world.shared.model;

    let renewing = source.whole_facts().iter().find_map(|record| match record.fact {
        Fact::Pop(PopFact::Renewed { proxy, .. }) => world.proxies.get(proxy.index()),
        _ => None,
    });
    if let Some(proxy) = renewing {
        let grid = proxy.renewal_grid(&world.shared);
        let action = text.renews_handles(model.renew_ahead_time_ms);

        // No fact says when a proxy stopped.
        return proxy.up.then_some(Task { grid, valid_ms: proxy.started_ms..Ms::MAX, action });
    }

    let broker = &world.brokers[queue.broker.index()];
    let wheel = &broker.pop.wheel;
    let grid = wheel.grid(wheel.origin_ms?, model.order_lock_timer_tick_ms);
    Some(Task::of_broker(source, broker, grid, text.wakes_receives().to_owned()))
}

/// Returns the times for which a consumer considers its lock on a queue valid.
pub(super) fn own_leases(
    source: &ChartSource<'_>,
    id: ClientId,
    own: MessageQueue,
) -> Option<ChartRow> {
    let text = source.text();
    let name = source.display_name(&source.furthest().shared.names.clients[id.index()]);
    let mut row = ChartRow::new(text.own_lease_of(&name));

    for observation in source.observations() {
        let Observed::Lease { client, queue, until_ms } = observation.what else { continue };
        if (client, queue) != (id, own) {
            continue;
        }

        let at_ms = observation.at_ms;
        row.bars.retain(|bar| bar.from_ms < at_ms);
        row.end_all(at_ms);
        if let Some(until_ms) = until_ms {
            let bar = row.start(at_ms, BarKind::Plain, text.valid());
            bar.until_ms = until_ms;
            bar.add_detail(&text.valid_for(until_ms - at_ms, at_ms));
            row.start(until_ms, BarKind::Alert, text.expired());
        }
    }
    (!row.bars.is_empty()).then_some(row)
}
