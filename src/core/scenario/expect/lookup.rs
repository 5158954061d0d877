//! Indexes that the conditions of one evaluation share, so that a condition on a few messages reads
//! only their facts.

use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::ops::Deref;

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::MsgId;
use lockstep_sim::monitor::invariants::Violation;
use lockstep_sim::processed::Processed;
use lockstep_sim::protocol::command::Label;

use super::evidence::Evidence;
use crate::syntax::condition::Filter;
use crate::syntax::events::MessageEvent;
use crate::syntax::span::Spanned;

/// Evidence with indexes that are built on first use.
pub(crate) struct Lookup<'a> {
    evidence: Evidence<'a>,
    /// The series name, number and id of each message, sorted.
    labels: OnceCell<Vec<(&'a str, u32, MsgId)>>,
    /// By message: the indices of its events.
    events: OnceCell<Vec<Vec<u32>>>,
    order_violations: OnceCell<Vec<Violation>>,
}

impl<'a> Deref for Lookup<'a> {
    type Target = Evidence<'a>;

    fn deref(&self) -> &Evidence<'a> {
        &self.evidence
    }
}

impl<'a> Lookup<'a> {
    pub(crate) fn new(evidence: &Evidence<'a>) -> Self {
        Self {
            evidence: *evidence,
            labels: OnceCell::new(),
            events: OnceCell::new(),
            order_violations: OnceCell::new(),
        }
    }

    /// Returns the violations of the sending order.
    pub(super) fn order_violations(&self) -> &[Violation] {
        self.order_violations.get_or_init(|| Processed::of(self.session).order_violations())
    }

    /// Returns the messages with these labels. A reused label matches several messages.
    pub(crate) fn labelled<'l>(
        &self,
        labels: impl Iterator<Item = &'l Label>,
    ) -> BTreeMap<MsgId, Label> {
        let shared = &self.evidence.world.shared;
        let all = self.labels.get_or_init(|| {
            let messages = (0..).map(MsgId).zip(shared.messages.iter());
            let mut all: Vec<_> = messages
                .map(|(msg, m)| {
                    (shared.names.series[m.series.index()].name.as_str(), m.number, msg)
                })
                .collect();
            all.order();
            all
        });
        let mut found = BTreeMap::new();
        for label in labels {
            let key = (label.series.as_str(), label.number);
            let from = all[all.partition_point(|of| (of.0, of.1) < key)..].iter();
            found.extend(from.take_while(|of| (of.0, of.1) == key).map(|of| (of.2, label.clone())));
        }
        found
    }

    /// Returns the indices of the events of these messages, in order.
    fn events_of(&self, messages: &BTreeMap<MsgId, Label>) -> Vec<usize> {
        let all = self.events.get_or_init(|| {
            let mut all = vec![Vec::new(); self.world.shared.messages.len()];
            for (index, record) in (0..).zip(self.facts) {
                let msg = self.message_event(&record.fact).map(|(_, msg, _)| msg);
                msg.and_then(|msg| all.get_mut(msg.index()))
                    .into_iter()
                    .for_each(|own| own.push(index));
            }
            all
        });
        let own = messages.keys().filter_map(|msg| all.get(msg.index())).flatten();
        let mut indices: Vec<usize> = own.map(|index| *index as usize).collect();
        indices.order();
        indices
    }

    /// Like [`Evidence::occurrences`], for some messages only.
    pub(crate) fn occurrences_of(
        &self,
        messages: &BTreeMap<MsgId, Label>,
        event: MessageEvent,
        filter: &Filter,
    ) -> Vec<(usize, MsgId)> {
        self.occurrences_among(self.events_of(messages).into_iter(), event, filter)
    }

    /// Returns the index of the first fact that records `event` for this message.
    pub(crate) fn first(&self, label: &Spanned<Label>, event: MessageEvent) -> Option<usize> {
        let messages = self.labelled(std::iter::once(&label.value));
        self.occurrences_of(&messages, event, &Filter::default()).first().map(|(index, _)| *index)
    }

    /// Returns the indices of the last `count` or fewer events of these messages.
    pub(crate) fn last_about(&self, messages: &BTreeMap<MsgId, Label>, count: usize) -> Vec<usize> {
        let mut all = self.events_of(messages);
        all.split_off(all.len().saturating_sub(count))
    }
}
