//! The rows of periodic tasks and of a consumer's own leases.

use lockstep_sim::base::ids::{ClientId, MessageQueue, Ms, MsgId};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::rules::delay::TaskGrid;
use lockstep_sim::world::subject::Subject;

use super::replay::Observed;
use super::{BarKind, ChartRow, ChartSource};
use crate::ui::focus_view::scene::cue::ChartCue;
use crate::ui::focus_view::scene::Target;

/// More runs of a task than this would merge into a band.
const MAX_TICKS: Ms = 40;

/// A periodic task. The engine schedules only the runs that have an effect, at these times.
struct Task {
    grid: TaskGrid,
    action: String,
}

/// Returns the runs of the periodic task on which the first message or queue of a chart depends.
pub(super) fn ticks(source: &ChartSource<'_>, chart: &ChartCue) -> Option<ChartRow> {
    let Task { grid, action } = chart.rows.iter().find_map(|row| match *row {
        Target::Entity(Subject::Message(msg)) => task_of_message(source, msg),
        Target::Entity(Subject::Queue(queue) | Subject::Lock(queue)) => {
            task_of_queue(source, queue)
        }
        _ => None,
    })?;
    if chart.until_ms - chart.from_ms > MAX_TICKS * grid.period_ms {
        return None;
    }

    let text = source.text();
    let period = text.every(grid.period_ms);
    let mut row = ChartRow::new(text.timer().to_owned());
    row.start(chart.from_ms, BarKind::Waiting, period).add_detail(&action);

    let mut at_ms = grid.next_at(chart.from_ms);
    while at_ms <= chart.until_ms {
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
    let after_start =
        |first_ms, period_ms| TaskGrid { first_ms: broker.started_ms + first_ms, period_ms };

    source.facts().iter().find_map(|record| match record.fact {
        Fact::MessageScheduled { msg, level: level @ 1.., .. } if msg == own => {
            let mut grid = TaskGrid::of(model, broker.started_ms);
            grid.first_ms = broker.delay.phases.get(&level).copied().unwrap_or(grid.first_ms);
            Some(Task { grid, action: text.checks_level(level) })
        }
        Fact::TransactionPrepared { msg, .. } if msg == own => {
            let period_ms = model.transaction_check_interval_ms;
            let action = text.checks_half_messages(model.transaction_time_out_ms);
            Some(Task { grid: after_start(period_ms, period_ms), action })
        }
        Fact::MessageStored { msg, .. }
            if msg == own && !world.shared.names.syncs_flush(broker.started_ms) =>
        {
            let grid = after_start(
                model.flush_interval_commit_log_ms,
                model.flush_commit_log_thorough_interval_ms,
            );
            Some(Task { grid, action: text.flushes().to_owned() })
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
        let grid =
            TaskGrid { first_ms: proxy.started_ms, period_ms: model.renew_schedule_period_ms };
        return Some(Task { grid, action: text.renews_handles(model.renew_ahead_time_ms) });
    }

    let first_ms = world.brokers[queue.broker.index()].pop.wheel.origin_ms?;
    let grid = TaskGrid { first_ms, period_ms: model.order_lock_timer_tick_ms };
    Some(Task { grid, action: text.wakes_receives().to_owned() })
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
