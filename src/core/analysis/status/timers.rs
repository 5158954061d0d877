//! Computes the state of delay levels and timers.

use std::rc::Rc;

use lockstep_sim::nodes::broker::Broker;

use super::{LevelState, Reason, Run, disk};

/// Returns the number of levels in a broker's running delay table. Only these have a delivery task.
pub(crate) fn levels(broker: &Broker) -> u8 {
    broker.delay.table.delays_ms().len().min(usize::from(u8::MAX)) as u8
}

pub(crate) fn level(run: &Run<'_>, level: u8) -> Option<LevelState> {
    let known = || run.world.masters().filter(|b| level <= levels(b));
    let waiting = |b: &Rc<Broker>| b.waiting_under(level).count() as u32;
    let heads = known().filter_map(|broker| {
        let (record, due_ms) = broker.waiting_under(level).next()?;
        Some((record.msg, due_ms - broker.clock_ahead_ms, broker.id))
    });
    if let Some((head, due_ms, broker)) = heads.min_by_key(|(_, due_ms, _)| *due_ms) {
        let waiting = known().map(waiting).sum();
        return Some(match disk::keeps(run, broker, due_ms) {
            Some(Reason::NoRoom { .. }) => LevelState::Full { head, due_ms, waiting, broker },
            Some(Reason::BrokerDown { .. }) => LevelState::Down { head, due_ms, waiting, broker },
            _ => LevelState::NotDue { head, due_ms, waiting },
        });
    }
    let mut others = run.world.masters().filter(|b| level > levels(b));
    let gone = others.find_map(|broker| {
        let (record, _) = broker.waiting_under(level).next()?;
        let (waiting, levels) = (waiting(broker), levels(broker));
        Some(LevelState::Gone { head: record.msg, waiting, levels })
    });
    gone.or_else(|| known().next().map(|_| LevelState::Empty))
}
