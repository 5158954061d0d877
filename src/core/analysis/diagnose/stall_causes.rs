//! Finds the causes of long, recoverable queue stalls, such as a dead consumer's invisible
//! messages, a network partition, rejected requests, or a broker or proxy outage.

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, Ms, MsgId, Party};
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::fact::{Fact, StopKind};
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::protocol::pop_packet::GrpcCode;

use super::stall_intervals::Stall;
use super::{Diagnoser, Held, Problem, Symptom};

/// Minimum stall worth reporting. Shorter ones are normal recovery: a handover or a short invisible
/// time.
pub(super) const HELD_MS: Ms = 30_000;
/// A handover that stalls a queue for longer than this has failed on its first attempt.
pub(super) const HAND_OVER_MS: Ms = 15_000;

/// The cause of a stall, with its duration and the supporting facts.
pub(super) struct Cause {
    pub(super) by: Held,
    pub(super) waited_ms: Ms,
    pub(super) evidence: Vec<u32>,
}

impl Cause {
    /// Returns the minimum duration at which this cause is reported, in ms.
    fn least_ms(&self) -> Ms {
        match self.by {
            Held::HandOver { .. } | Held::Returned { .. } | Held::Forgotten { .. } => HAND_OVER_MS,
            _ => HELD_MS,
        }
    }
}

impl Diagnoser<'_> {
    pub(super) fn diagnose_stall_causes(&mut self, stalls: &[Stall]) {
        self.delayed_by_down();
        let long = stalls.iter().filter(|stall| stall.until_ms - stall.from_ms >= HAND_OVER_MS);
        let mut stalls: Vec<Stall> = long.copied().collect();
        stalls.order_by_key(|stall| (stall.end.is_none(), stall.from_ms - stall.until_ms));
        for stall in stalls {
            let reported = |f: &super::Finding| matches!(f.problem, Problem::Stands { group, .. } if group == stall.group);
            if stall.end.is_none() && self.findings.iter().any(reported) {
                continue;
            }
            let Some(Cause { by, waited_ms, mut evidence }) = self.held_by(&stall) else {
                continue;
            };
            // A listener that outlasts the handover is already reported as two owners.
            let overlaps = |f: &super::Finding| matches!((f.problem, by), (Problem::TwoOwners { from, .. }, Held::HandOver { client, .. }) if from == client);
            if self.findings.iter().any(overlaps) {
                continue;
            }
            let known = |f: &super::Finding| matches!(f.problem, Problem::Held { group, by: of, .. } if (group, of) == (stall.group, by));
            if self.findings.iter().any(known) {
                continue;
            }
            evidence.extend(stall.end);
            let repair = self.stall_fixes(stall.group, by, waited_ms);
            let problem = Problem::Held { msg: stall.msg, group: stall.group, by, waited_ms };
            if matches!(by, Held::Cut { .. } | Held::Down { .. } | Held::Lost { .. }) {
                self.no_expiry_of(&stall);
            }
            self.find(Symptom::StandsStill, problem, evidence, None, repair);
        }
    }

    /// Removes the expired invisible time findings that are only a consequence of this stall.
    fn no_expiry_of(&mut self, stall: &Stall) {
        let from = self.run.facts.partition_point(|r| r.at_ms < stall.from_ms) as u32;
        self.findings.retain(|finding| {
            let expired = matches!(finding.problem, Problem::InvisibleTooShort { group, .. } if group == stall.group);
            !expired || finding.evidence.iter().all(|fact| *fact < from)
        });
    }

    /// Returns the first known cause that accounts for a stall.
    pub(super) fn held_by(&self, stall: &Stall) -> Option<Cause> {
        let causes = [
            self.dead_holder(stall),
            self.cut(stall),
            self.down(stall),
            self.forgotten(stall),
            self.refused_requests(stall),
            self.lost_answer(stall),
            self.hand_over(stall),
            self.threads_taken(stall),
        ];
        causes.into_iter().flatten().find(|cause| cause.waited_ms >= cause.least_ms())
    }

    /// Returns the number of facts before the end of a stall.
    pub(super) fn before(&self, stall: &Stall) -> usize {
        stall.end.map_or(self.run.facts.len(), |end| end as usize)
    }

    /// Returns the message that was popped and stayed unacknowledged for most of a stall, its
    /// holder, and the fact of the POP.
    pub(super) fn handed_out(&self, stall: &Stall) -> Option<(MsgId, Option<ClientId>, u32)> {
        let until_ms = stall.until_ms - HELD_MS;
        let count = self.run.facts.partition_point(|r| r.at_ms <= until_ms);
        let facts = &self.run.facts[..count];
        let popped = facts.iter().rposition(|r| {
            matches!(r.fact, Fact::Pop(PopFact::Popped { group, queue, .. })
                if (group, queue) == (stall.group, stall.queue))
        })?;
        let Fact::Pop(PopFact::Popped { msg, .. }) = facts[popped].fact else { return None };
        let mut client = None;
        for record in &facts[popped..] {
            match record.fact {
                Fact::Pop(PopFact::Acked { group, msg: of, .. })
                    if (group, of) == (stall.group, msg) =>
                {
                    return None;
                }
                Fact::Pop(
                    PopFact::Received { client: by, msg: of, .. }
                    | PopFact::Renewed { client: by, msg: of, .. }
                    | PopFact::RenewalEnded { client: by, msg: of, .. },
                ) if of == msg && self.group_of(by) == Some(stall.group) => {
                    client = client.or(Some(by));
                }
                _ => {}
            }
        }
        Some((msg, client, popped as u32))
    }

    /// Attributes a stall to a dead gRPC consumer whose in-flight messages stayed invisible while
    /// other consumers were running.
    fn dead_holder(&self, stall: &Stall) -> Option<Cause> {
        let (_, client, popped) = self.handed_out(stall)?;
        let facts = &self.run.facts[..self.before(stall)];
        let died = facts.iter().rposition(|r| match r.fact {
            Fact::ConsumerStopped { client: of, how: StopKind::Crash | StopKind::Silent } => {
                let process = self.run.world.clients.get(of.index()).and_then(Process::grpc);
                let own = process.is_some_and(|p| p.group == stall.group);
                own && client.is_none_or(|client| client == of)
            }
            _ => false,
        })?;
        let Fact::ConsumerStopped { client, .. } = facts[died].fact else { return None };
        let from_ms = facts[died].at_ms.max(facts[popped as usize].at_ms);
        let from_ms = from_ms.max(self.others_run(stall, client, from_ms)?);
        let waited_ms = stall.within((from_ms, stall.until_ms));
        let evidence = vec![popped, died as u32];
        Some(Cause { by: Held::Dead { client }, waited_ms, evidence })
    }

    /// Returns the first time at or after `from_ms` at which another group member was running.
    fn others_run(&self, stall: &Stall, but: ClientId, from_ms: Ms) -> Option<Ms> {
        let mut alive: Vec<ClientId> = Vec::new();
        for record in &self.run.facts[..self.before(stall)] {
            if record.at_ms > from_ms && !alive.is_empty() {
                return Some(from_ms);
            }
            match record.fact {
                Fact::ConsumerStarted { client } | Fact::ConsumerResumed { client }
                    if client != but && self.group_of(client) == Some(stall.group) =>
                {
                    alive.push(client);
                    if record.at_ms >= from_ms {
                        return Some(record.at_ms);
                    }
                }
                Fact::ConsumerStopped { client, .. } => alive.retain(|of| *of != client),
                _ => {}
            }
        }
        (!alive.is_empty()).then_some(from_ms)
    }

    /// Attributes a stall to a lost POP response, which left a message invisible with no holder.
    fn lost_answer(&self, stall: &Stall) -> Option<Cause> {
        let (msg, client, popped) = self.handed_out(stall)?;
        if client.is_some() {
            return None;
        }
        let facts = &self.run.facts[popped as usize..self.before(stall)];
        let of_group = |client: ClientId| self.group_of(client) == Some(stall.group);
        let mut lost = facts.iter().enumerate().map_while(|(place, record)| match record.fact {
            // Stop when the message is popped again or received.
            Fact::Pop(PopFact::Popped { group, msg: of, .. }) if place > 0 => {
                ((group, of) != (stall.group, msg)).then_some(None)
            }
            Fact::Pop(PopFact::Received { client, msg: of, .. }) if of == msg => {
                (!of_group(client)).then_some(None)
            }
            Fact::PacketLost { from: from @ (Party::Broker(_) | Party::Proxy(_)), to } => {
                let is_its = match to {
                    Party::Client(client) => of_group(client),
                    Party::Proxy(_) => true,
                    _ => false,
                };
                Some(is_its.then_some((place, from, to)))
            }
            _ => Some(None),
        });
        let (place, from, to) = lost.find_map(|lost| lost)?;
        let from_ms = self.run.facts[popped as usize].at_ms;
        let waited_ms = stall.within((from_ms, stall.until_ms));
        let evidence = vec![popped, popped + place as u32];
        Some(Cause { by: Held::Lost { from, to }, waited_ms, evidence })
    }

    /// Whether the request behind a fact got a response. A timeout or connection failure is not a
    /// rejection, whatever code the client reports.
    pub(super) fn is_answered(&self, fact: usize) -> bool {
        let unanswered =
            |f: &Fact| matches!(f, Fact::RequestTimedOut { .. } | Fact::RequestFailed { .. });
        let event = self.run.facts[fact].event;
        let before = self.run.facts[..fact].last().filter(|before| before.event == event);
        !before.is_some_and(|before| unanswered(&before.fact))
    }

    /// Attributes a stall to receive requests that were rejected repeatedly.
    fn refused_requests(&self, stall: &Stall) -> Option<Cause> {
        let facts = self.run.facts[..self.before(stall)].iter().enumerate();
        let refused = facts.filter_map(|(fact, record)| match record.fact {
            Fact::Pop(PopFact::ReceivedNothing { client, code })
                if self.group_of(client) == Some(stall.group) && record.at_ms >= stall.from_ms =>
            {
                let fine = matches!(code, GrpcCode::Ok | GrpcCode::MessageNotFound);
                (!fine && self.is_answered(fact)).then_some((fact as u32, record.at_ms, code))
            }
            _ => None,
        });
        let all: Vec<_> = refused.collect();
        let ((first, from_ms, code), (last, until_ms, _)) = (*all.first()?, *all.last()?);
        let by = Held::Refused { code };
        Some(Cause { by, waited_ms: until_ms - from_ms, evidence: vec![first, last] })
    }
}
