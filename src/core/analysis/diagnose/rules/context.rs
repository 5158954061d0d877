//! Data about the whole run that rules need, computed once and only on demand.

use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::ops::Range;

use lockstep_sim::base::ids::ClientId;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::{ActKind, PopFact};
use lockstep_sim::protocol::pop_packet::GrpcCode;
use lockstep_sim::session::Session;

use crate::limits::{RejectedPolls, rejected_polls};
use crate::measure::Observer;

pub(in crate::diagnose) struct Context<'a> {
    pub observer: &'a Observer<'a>,
    /// The session, if earlier states of the run may be restored.
    pub(super) session: Option<&'a Session>,
    polls: OnceCell<Vec<RejectedPolls>>,
    ack_failures: OnceCell<BTreeMap<ClientId, u32>>,
    rejected_receives: OnceCell<Vec<(u32, ClientId, GrpcCode)>>,
}

impl<'a> Context<'a> {
    pub(in crate::diagnose) fn new(
        observer: &'a Observer<'a>,
        session: Option<&'a Session>,
    ) -> Self {
        Self {
            observer,
            session,
            polls: OnceCell::new(),
            ack_failures: OnceCell::new(),
            rejected_receives: OnceCell::new(),
        }
    }

    pub(super) fn rejected_polls(&self) -> &[RejectedPolls] {
        self.polls.get_or_init(|| self.session.map(rejected_polls).unwrap_or_default())
    }

    /// Returns the number of a consumer's acks that failed for another reason than an expired handle.
    pub(super) fn ack_failures(&self, client: ClientId) -> u32 {
        let all = self.ack_failures.get_or_init(|| {
            let mut all = BTreeMap::new();
            for (_, fact) in self.observer.facts(0, u32::MAX) {
                failed_ack(&fact)
                    .into_iter()
                    .for_each(|(client, _)| *all.entry(client).or_default() += 1);
            }
            all
        });
        all.get(&client).copied().unwrap_or(0)
    }

    /// Returns the receive requests that the proxy rejected within a range of facts.
    pub(super) fn rejected_receives(&self, facts: Range<u32>) -> &[(u32, ClientId, GrpcCode)] {
        let rejected = |(index, fact)| match fact {
            Fact::Pop(PopFact::ReceivedNothing { client, code })
                if !matches!(code, GrpcCode::Ok | GrpcCode::MessageNotFound)
                    && self.is_answered(index) =>
            {
                Some((index, client, code))
            }
            _ => None,
        };
        let all = self
            .rejected_receives
            .get_or_init(|| self.observer.facts(0, u32::MAX).filter_map(rejected).collect());

        let before_end = &all[..all.partition_point(|(index, ..)| *index < facts.end)];
        &before_end[before_end.partition_point(|(index, ..)| *index < facts.start)..]
    }

    /// Whether the request behind a fact got a response. A timeout or connection failure is not a
    /// rejection, whatever code the client reports.
    pub(super) fn is_answered(&self, fact: u32) -> bool {
        let facts = self.observer.run.facts;
        let before = facts[..fact as usize]
            .last()
            .filter(|before| before.event == facts[fact as usize].event);
        !before.is_some_and(|before| {
            matches!(before.fact, Fact::RequestTimedOut { .. } | Fact::RequestFailed { .. })
        })
    }
}

/// Matches an ack that failed for another reason than an expired receipt handle.
pub(super) fn failed_ack(fact: &Fact) -> Option<(ClientId, Option<GrpcCode>)> {
    match *fact {
        Fact::Pop(PopFact::ActFailed { client, act: ActKind::Ack, code, .. })
            if code != Some(GrpcCode::InvalidReceiptHandle) =>
        {
            Some((client, code))
        }
        _ => None,
    }
}
