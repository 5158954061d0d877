//! The row of a producer.

use lockstep_sim::base::code::Code;
use lockstep_sim::base::ids::{Ms, MsgId, Party, ProducerId};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Decision, Fact, FactRecord, SendFailure};

use super::{BarKind, ChartRow, ChartSource};

/// Returns a producer's sends, each up to its response, and the decisions on its transactions.
pub(super) fn sends(source: &ChartSource<'_>, id: ProducerId) -> ChartRow {
    let text = source.text();
    let name = source.display_name(&source.furthest().shared.names.producers[id.index()]);
    let mut row = ChartRow::new(name);
    let mut own = Vec::new();

    for &FactRecord { at_ms, fact, .. } in source.facts() {
        match fact {
            Fact::SendStarted { producer, msg, attempt, .. } if producer == id => {
                if let Some(earlier) = row.end(at_ms, Some(msg)) {
                    earlier.fail(text.failed());
                }
                let bar = source.start_work(&mut row, at_ms, msg);
                if attempt > 1 {
                    bar.add_detail(text.retry());
                }
                let is_on_its_way = |transit_ms: &Ms| at_ms + transit_ms > source.now_ms;
                if let Some(transit_ms) = source.outline.sends.transit_ms(msg).filter(is_on_its_way)
                {
                    bar.add_detail(&text.takes(transit_ms));
                }
                own.push(msg);
            }
            Fact::MessageStored { msg, .. } if own.contains(&msg) && awaits_slaves(source, msg) => {
                row.mark(at_ms, BarKind::Sentence, text.awaits_slave());
            }
            Fact::SendCompleted { msg, status, .. } => {
                let Some(bar) = row.end(at_ms, Some(msg)) else { continue };
                bar.add_duration();

                if let Some(status) = status {
                    row.mark(at_ms, BarKind::Alert, status.code());
                } else if awaits_slaves(source, msg) {
                    row.mark(at_ms, BarKind::Sentence, text.slave_confirms());
                }
            }
            Fact::SendFailed { producer, msg, reason } if producer == id => {
                if !own.contains(&msg) {
                    source.start_work(&mut row, at_ms, msg);
                }
                if let Some(bar) = row.end(at_ms, Some(msg)) {
                    bar.fail(if matches!(reason, SendFailure::TimedOut { .. }) {
                        text.timed_out()
                    } else {
                        text.failed()
                    });
                }
            }
            Fact::RouteChanged { party, queues, .. } if party == Party::Producer(id) => {
                row.mark(at_ms, BarKind::Plain, text.route_has(queues));
            }
            Fact::TransactionPrepared { msg, .. } if own.contains(&msg) => {
                if let Some(after_ms @ 1..) = transaction_ms(source, msg) {
                    let bar = row.start(at_ms, BarKind::Waiting, text.local_transaction());
                    bar.until_ms = at_ms + after_ms;
                    bar.add_duration();
                }
            }
            Fact::TransactionChecked { msg, .. } if own.contains(&msg) => {
                row.mark(at_ms, BarKind::Plain, text.status_check());
            }
            Fact::TransactionEnded { msg, decision } if own.contains(&msg) => {
                let answer = match decision {
                    Decision::Commit => "COMMIT",
                    Decision::Rollback => "ROLLBACK",
                    Decision::Unknown => "UNKNOW",
                };
                let label = source.run.world.shared.label(msg);
                row.bars.pop_if(|send| send.msg == Some(msg) && send.from_ms == at_ms);
                row.mark(at_ms, BarKind::Plain, format!("{label} {answer}"));
            }
            _ => {}
        }
    }
    row
}

/// Whether the master of a message responds only when a slave has it.
fn awaits_slaves(source: &ChartSource<'_>, msg: MsgId) -> bool {
    let world = source.run.world;
    let master =
        source.outline.sends.queue(msg).and_then(|queue| world.brokers.get(queue.broker.index()));
    master.is_some_and(|master| master.replica_config(&world.shared).required_slaves > 0)
}

/// Returns the time that the local transaction of a message takes.
fn transaction_ms(source: &ChartSource<'_>, msg: MsgId) -> Option<Ms> {
    let label = source.run.world.shared.label(msg);
    source.run.journal.iter().find_map(|(_, command)| match command {
        Command::SendTransaction { message, script, .. } if message.label == label => {
            Some(script.after_ms)
        }
        _ => None,
    })
}
