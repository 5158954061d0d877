//! The connection between a slave and its master (`DefaultHAClient`, `DefaultHAConnection`), and the
//! slave's periodic copy of the consumer offsets (`SlaveSynchronize`).
//!
//! Positions in the commit log are counted in records.

use std::collections::VecDeque;
use std::rc::Rc;

use super::wake_at;
use crate::base::ids::{BrokerId, Ms, Party};
use crate::base::time::next_tick;
use crate::model::replication::RECONNECT_MS;
use crate::protocol::fact::BrokerStop;
use crate::world::World;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum State {
    Connected,
    /// No data passes, but neither end has noticed.
    Silent {
        until_ms: Ms,
    },
    /// The slave tries to connect at this time, and periodically afterwards.
    Closed {
        retry_ms: Ms,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Link {
    pub master: BrokerId,
    pub slave: BrokerId,
    lag_ms: Ms,
    state: State,
    /// The end of the data that the master has begun to transfer.
    sent: u32,
    /// The end of the slave's commit log.
    copied: u32,
    /// The number of leading records that are the same on both. It is less than `copied` once the
    /// master has lost records that the slave has.
    pub common: u32,
    /// The position that the master knows the slave to have reached.
    pub confirmed: u32,
    /// The positions on their way to the slave and to the master, with their arrival times.
    transfers: VecDeque<(Ms, u32)>,
    confirmations: VecDeque<(Ms, u32)>,
    /// The `offset_changes` of the master and the slave at the last copy of the offsets.
    synced: (u32, u32),
    sync_ms: Option<Ms>,
    /// The time of the last scheduled connection attempt.
    attempt_ms: Option<Ms>,
}

impl Link {
    pub(crate) fn new(master: BrokerId, slave: BrokerId, lag_ms: Ms, now_ms: Ms) -> Self {
        Self {
            master,
            slave,
            lag_ms,
            state: State::Closed { retry_ms: now_ms },
            sent: 0,
            copied: 0,
            common: 0,
            confirmed: 0,
            transfers: VecDeque::new(),
            confirmations: VecDeque::new(),
            synced: (0, 0),
            sync_ms: None,
            attempt_ms: None,
        }
    }

    /// Whether the master counts the connection as open.
    pub(crate) fn is_open(&self) -> bool {
        !matches!(self.state, State::Closed { .. })
    }

    /// Whether the slave has records that its master has lost.
    pub(crate) fn has_diverged(&self) -> bool {
        self.common < self.copied
    }

    /// Closes the connection, unless the broker's host is gone without a word.
    pub(crate) fn on_stop(&mut self, broker: BrokerId, how: BrokerStop, now_ms: Ms) {
        if !how.is_host_failure() && [self.master, self.slave].contains(&broker) {
            self.interrupt(State::Closed { retry_ms: now_ms + RECONNECT_MS });
        }
    }

    /// A slave connects when it starts, and when it learns of its master's return.
    pub(crate) fn on_start(&mut self, broker: BrokerId, is_announced: bool, now_ms: Ms) {
        if broker == self.slave || broker == self.master && is_announced {
            self.interrupt(State::Closed { retry_ms: now_ms });
        } else if broker == self.master && self.is_open() {
            self.interrupt(State::Closed { retry_ms: now_ms + RECONNECT_MS });
        }
    }

    /// Moves the slave's position back after it lost this many records.
    pub(crate) fn rewind(&mut self, records: u32) {
        self.copied = self.copied.saturating_sub(records);
        self.common = self.common.min(self.copied);
    }

    fn interrupt(&mut self, state: State) {
        self.state = state;
        self.transfers.clear();
        self.confirmations.clear();
    }

    pub(crate) fn advance(&mut self, world: &mut World) {
        let is_reachable = world.can_reach(self.master, self.slave);
        self.update_state(world, is_reachable);
        if self.state == State::Connected {
            self.transfer(world);
        }
        self.sync_offsets(world, is_reachable);
    }

    fn update_state(&mut self, world: &mut World, is_reachable: bool) {
        let now_ms = world.shared.now_ms;
        match self.state {
            State::Connected if !is_reachable => {
                let until_ms = now_ms + world.shared.model.ha_housekeeping_interval_ms;
                self.interrupt(State::Silent { until_ms });
                wake_at(&mut world.shared, self.slave, until_ms);
            }
            State::Silent { until_ms } if until_ms <= now_ms => {
                self.state = State::Closed { retry_ms: until_ms };
                self.update_state(world, is_reachable);
            }
            State::Silent { .. } if is_reachable => self.connect(world),
            State::Closed { retry_ms } if is_reachable => {
                let at_ms = next_tick(retry_ms, RECONNECT_MS, now_ms);
                if at_ms == now_ms {
                    self.connect(world);
                } else if self.attempt_ms.replace(at_ms) != Some(at_ms) {
                    wake_at(&mut world.shared, self.slave, at_ms);
                }
            }
            State::Connected | State::Silent { .. } | State::Closed { .. } => {}
        }
    }

    /// The slave reports its position, from which the master continues. The master does not check
    /// it, so a slave that is ahead confirms messages that it never receives.
    fn connect(&mut self, world: &mut World) {
        let master = Rc::clone(&world.brokers[self.master.index()]);
        if self.copied == 0 && master.store.segments().next_back().is_some_and(|s| s.first.0 > 0) {
            Rc::make_mut(&mut world.brokers[self.slave.index()]).copy_newest_file(&master);
            self.copied = master.store.record_count() as u32;
            self.common = self.copied;
        }
        (self.state, self.sent, self.confirmed) = (State::Connected, self.copied, self.copied);
    }

    fn transfer(&mut self, world: &mut World) {
        let now_ms = world.shared.now_ms;
        let (from, to) = (Party::Broker(self.master), Party::Broker(self.slave));
        let master = Rc::clone(&world.brokers[self.master.index()]);
        let end = master.store.record_count() as u32;
        if end > self.sent {
            self.sent = end;
            let at_ms = now_ms + self.lag_ms + world.shared.net.latency_ms(from, to);
            self.transfers.push_back((at_ms, end));
            wake_at(&mut world.shared, self.slave, at_ms);
        }
        while let Some((_, end)) = self.transfers.pop_front_if(|(at_ms, _)| *at_ms <= now_ms) {
            let slave = Rc::make_mut(&mut world.brokers[self.slave.index()]);
            slave.copy_records(&mut world.shared, &master, self.copied..end);
            if !self.has_diverged() {
                self.common = end;
            }
            self.copied = end;
            let at_ms = now_ms + world.shared.net.latency_ms(to, from);
            self.confirmations.push_back((at_ms, end));
            wake_at(&mut world.shared, self.master, at_ms);
        }
        while let Some((_, end)) = self.confirmations.pop_front_if(|(at_ms, _)| *at_ms <= now_ms) {
            self.confirmed = end;
        }
        let (slave, kept) = (&mut world.brokers[self.slave.index()], master.store.first_record());
        let has_older_file = slave.store.first_record() < kept && slave.store.segments().len() > 1;
        if has_older_file && !self.has_diverged() {
            Rc::make_mut(slave).delete_files_before(kept);
        }
    }

    /// Schedules a copy only if the offsets of either replica have changed since the last one.
    fn sync_offsets(&mut self, world: &mut World, is_reachable: bool) {
        let now_ms = world.shared.now_ms;
        let (master, slave) =
            (&world.brokers[self.master.index()], &world.brokers[self.slave.index()]);
        let changes = (*master.offset_changes, *slave.offset_changes);
        if !is_reachable || changes == self.synced {
            return;
        }
        let (first_ms, period_ms) = world.shared.model.slave_sync_ms();
        let at_ms = next_tick(slave.started_ms + first_ms, period_ms, now_ms);
        if at_ms == now_ms {
            let master = Rc::clone(master);
            Rc::make_mut(&mut world.brokers[self.slave.index()]).copy_offsets(&master);
            self.synced = changes;
        } else if self.sync_ms.replace(at_ms) != Some(at_ms) {
            wake_at(&mut world.shared, self.slave, at_ms);
        }
    }
}
