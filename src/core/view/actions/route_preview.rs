//! Resolution of the message group of a manual send, and preview of its target queue.

use lockstep_analysis::explain::Run;
use lockstep_scenario::parse_label;
use lockstep_sim::base::ids::MessageQueue;
use lockstep_sim::nodes::producer::selected_index;
use lockstep_sim::protocol::command::Selector;
use lockstep_sim::rules::routing::{java_hash, selected};
use lockstep_sim::runtime::names::MessageGroup;

use super::send::{free_series, is_generated_by_load, is_plain};
use super::{Draft, DraftError};
use crate::known_queues::known_queues;

/// The message series that the user entered: by series name, by message group name, or as a new
/// name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SeriesChoice {
    /// The series.
    pub series: String,
    /// The message group to declare for the series before sending, if it is new.
    pub declared: Option<String>,
}

impl SeriesChoice {
    /// Resolves the entered `text`.
    pub(crate) fn of(run: &Run<'_>, text: &str) -> Result<Self, DraftError> {
        let text = text.trim();
        let names = &run.world.shared.names;
        let own = |series: &str| Self { series: series.to_owned(), declared: None };
        let named = names.series.iter().find(|s| s.key.as_deref() == Some(text));
        // The label of a message is not a message group.
        let is_label =
            || parse_label(text).is_some_and(|label| names.series(&label.series).is_some());
        let chosen = match () {
            () if !is_plain(text) || text.is_empty() => return Err(DraftError::NoSeries),
            () if names.series(text).is_some() => own(text),
            () if named.is_some() => named.map(|s| own(&s.name)).ok_or(DraftError::NoSeries)?,
            () if is_label() => return Err(DraftError::NoSeries),
            // A valid label prefix becomes a series with the same name as its message group.
            () if is_series(text) => own(text),
            () => Self { series: free_series(run), declared: Some(text.to_owned()) },
        };
        match is_generated_by_load(run, &chosen.series) {
            true => Err(DraftError::OfLoad),
            false => Ok(chosen),
        }
    }

    /// Returns the message group as it exists or will be created.
    pub(crate) fn group(&self, run: &Run<'_>) -> MessageGroup {
        let names = &run.world.shared.names;
        let known = names.series(&self.series).filter(|_| self.declared.is_none());
        known.map(|id| names.series[id.index()].clone()).unwrap_or_else(|| {
            let key = self.declared.clone().unwrap_or_else(|| self.series.clone());
            let hash = java_hash(&key);
            MessageGroup { name: self.series.clone(), key: Some(key), hash }
        })
    }
}

/// Whether a word is a valid label prefix: `A` and `order-` are, `order-7` is not.
fn is_series(word: &str) -> bool {
    parse_label(&format!("{word}1")).is_some_and(|label| label.series == word)
}

impl Draft {
    /// Returns the queue that the messages will be sent to; `None` for round robin, if the selector
    /// throws, or if the form is invalid.
    pub fn queue(&self, run: &Run<'_>) -> Option<MessageQueue> {
        let names = &run.world.shared.names;
        let producer = run.world.producers.get(names.producer(&self.producer)?.index())?;
        let topic = names.topic(&self.topic)?;
        let group = SeriesChoice::of(run, &self.series).ok()?.group(run);
        let queues = known_queues(run.world, producer, topic);
        let n = queues.len() as u32;
        // Transactions are sent without a selector.
        let fixed = matches!(producer.selector, Selector::Queue(_));
        let round_robin = group.key.is_none() || self.transaction_outcome(run).is_some();
        let index = selected_index(producer.selector, &group, n as usize)
            .filter(|_| fixed || !round_robin)
            .and_then(|index| selected(index, n))?;
        match fixed {
            true => queues.first().map(|first| MessageQueue { id: index as u16, ..*first }),
            false => queues.get(index as usize).copied(),
        }
    }
}
