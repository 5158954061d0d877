//! The periods of outages, hangs and busy threads, computed once and only on demand.

use lockstep_sim::base::ids::{BrokerId, ClientId, MessageQueue, Ms, Party};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, StopKind};
use lockstep_sim::protocol::pop::PopCommand;

use super::{Call, Observer, thread_count};
use crate::problem::Held;
use crate::status::faults::{self, Fault};

/// An interval in which something did not work, with the fact that started it.
#[derive(Clone, Copy)]
pub(crate) struct Period {
    pub fact: u32,
    pub from_ms: Ms,
    pub until_ms: Ms,
}

impl Period {
    /// Returns the overlap with an interval, in ms; negative if there is none.
    pub(crate) fn within(&self, (from_ms, until_ms): (Ms, Ms)) -> Ms {
        until_ms.min(self.until_ms) - from_ms.max(self.from_ms)
    }
}

impl Observer<'_> {
    fn faults(&self) -> impl Iterator<Item = (&Period, &Command)> {
        let run = &self.run;
        let period = |fault: Fault| {
            let command = *fault.commands.first()?;
            let fact = run.fact_index.command(command, run.facts.len())?;
            let until_ms = fault.until_ms.unwrap_or(self.until_ms);
            Some((Period { fact, from_ms: fault.from_ms, until_ms }, command))
        };
        let all = self
            .faults
            .get_or_init(|| faults::faults(run).into_iter().filter_map(period).collect());
        all.iter().map(|(period, command)| (period, &run.journal[*command as usize].1))
    }

    /// Iterates over the outages and partitions on the path from a broker to a consumer. Without a
    /// consumer, only those of the broker count.
    pub(crate) fn outages(
        &self,
        broker: BrokerId,
        client: Option<ClientId>,
    ) -> impl Iterator<Item = (Period, Held)> + '_ {
        let grpc = client.and_then(|client| self.process(client).grpc());
        let proxy = grpc.map(|grpc| Party::Proxy(grpc.proxy));
        let path = [client.map(Party::Client), proxy, Some(Party::Broker(broker))];
        self.outages_on(path.into_iter().flatten().collect())
    }

    /// Iterates over the outages and partitions on a path that ends at a broker.
    pub(crate) fn outages_on(&self, path: Vec<Party>) -> impl Iterator<Item = (Period, Held)> + '_ {
        let (run, names) = (&self.run, &self.run.world.shared.names);
        let proxy = path.iter().copied().find(|party| matches!(party, Party::Proxy(_)));
        self.faults().filter_map(move |(period, command)| {
            let is = |party: Party, name: &str| names.party_name(party) == name;
            let stopped = faults::stopped(run.world, command).map(Party::Broker);
            let by = match command {
                _ if stopped.is_some() && stopped.as_ref() == path.last() => {
                    Held::Down { party: stopped? }
                }
                Command::Pop(PopCommand::RunProxy { proxy: name, .. }) => {
                    Held::Down { party: proxy.filter(|proxy| is(*proxy, name))? }
                }
                Command::Cut { a, b } => path.windows(2).find_map(|link| {
                    let mut directions = [(link[0], link[1]), (link[1], link[0])].into_iter();
                    directions
                        .find(|(x, y)| is(*x, a) && is(*y, b))
                        .map(|(a, b)| Held::Cut { a, b })
                })?,
                _ => return None,
            };
            Some((*period, by))
        })
    }

    /// Iterates over the periods in which a broker's disk was full.
    pub(crate) fn full_disks(&self, broker: BrokerId) -> impl Iterator<Item = Period> + '_ {
        self.faults().filter_map(move |(period, command)| {
            let Command::SetDisk { broker: of, .. } = command else { return None };
            (of.is_none() || faults::is_of_broker(&self.run, of, broker)).then_some(*period)
        })
    }

    /// Iterates over the hangs of consumers, each with the process that hung.
    pub(crate) fn hangs(&self) -> impl Iterator<Item = (Period, ClientId)> + '_ {
        let hangs =
            self.faults().filter(|(_, command)| matches!(command, Command::StopConsumer { .. }));
        hangs.filter_map(|(period, _)| {
            let mut before = self.incidents(self.first_at(period.from_ms), period.fact + 1).rev();
            before.find_map(|(fact, incident)| match incident {
                Fact::ConsumerStopped { client, how: StopKind::Hang } => {
                    Some((Period { fact, ..*period }, client))
                }
                _ => None,
            })
        })
    }

    /// Returns the time of an interval for which all threads of a consumer were in listener calls,
    /// and the call that first took the last thread.
    pub(crate) fn saturation(&self, client: ClientId, time: (Ms, Ms)) -> (Ms, Option<u32>) {
        let during = self.saturated_during(client, time);
        (
            during.clone().map(|period| period.within(time)).sum(),
            during.map(|period| period.fact).next(),
        )
    }

    /// Iterates over the periods of saturation that overlap an interval.
    pub(super) fn saturated_during(
        &self,
        client: ClientId,
        (from_ms, until_ms): (Ms, Ms),
    ) -> impl Iterator<Item = &Period> + Clone {
        let all = &self.saturated.get_or_init(|| self.saturated_periods())[client.index()];
        let later = all[all.partition_point(|period| period.until_ms <= from_ms)..].iter();
        later.take_while(move |period| period.from_ms < until_ms)
    }

    fn saturated_periods(&self) -> Vec<Vec<Period>> {
        let mut all = vec![Vec::<Period>::new(); self.run.world.clients.len()];
        let mut running = vec![Vec::<(MessageQueue, u32)>::new(); all.len()];
        for (index, fact) in self.facts(0, u32::MAX) {
            let (Fact::HandlingStarted { client, .. }
            | Fact::HandlingEnded { client, .. }
            | Fact::ConsumerStopped { client, .. }) = fact
            else {
                continue;
            };
            let (calls, periods) = (&mut running[client.index()], &mut all[client.index()]);
            let threads = thread_count(self.process(client)).max(1) as usize;
            let was_full = calls.len() >= threads;
            match fact {
                Fact::HandlingStarted { queue, offset, msg, .. } => {
                    let call = Call {
                        client,
                        msg,
                        queue,
                        offset,
                        start: index,
                        end: None,
                        succeeded: false,
                    };
                    calls.extend(
                        (self.batch(&call).first() == Some(&msg)).then_some((queue, offset)),
                    );
                }
                Fact::HandlingEnded { queue, offset, .. } => {
                    calls.retain(|call| *call != (queue, offset))
                }
                _ => calls.clear(),
            }
            match (was_full, calls.len() >= threads, periods.last_mut()) {
                (false, true, _) => periods.push(Period {
                    fact: index,
                    from_ms: self.at_ms(index),
                    until_ms: self.until_ms,
                }),
                (true, false, Some(period)) => period.until_ms = self.at_ms(index),
                _ => {}
            }
        }
        all
    }
}
