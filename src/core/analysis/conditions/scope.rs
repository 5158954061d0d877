//! The messages and consumer groups that a check covers.

use lockstep_scenario::{Condition, MessageEvent, Moment, Name, Term, When, Who};
use lockstep_sim::protocol::command::Label;

use super::Link;

pub(crate) enum Scope {
    Run,
    Group(String),
    Goal(Vec<Request>),
}

/// One order that a goal asks for.
pub(crate) struct Request {
    /// `None` stands for every consumer group.
    group: Option<String>,
    messages: Messages,
    /// Whether only the order in the queue matters.
    is_of_storage: bool,
}

enum Messages {
    /// No series stands for all.
    Series(Vec<String>),
    /// In the order that is asked for.
    Labels(Vec<Label>),
}

impl Scope {
    pub(crate) fn of_goal(goal: &Condition) -> Self {
        let mut requests = Vec::new();
        collect(goal, &mut requests);
        Self::Goal(requests)
    }

    pub(crate) fn has_group(&self, group: &str) -> bool {
        match self {
            Self::Run => true,
            Self::Group(own) => own == group,
            Self::Goal(requests) => requests.iter().any(|request| request.is_for(group)),
        }
    }

    /// Returns the last link that matters to the order of two messages; `None` if none does.
    pub(super) fn last_link(&self, group: &str, pair: impl Fn() -> [Label; 2]) -> Option<Link> {
        let Self::Goal(requests) = self else { return Some(Link::Consumer) };

        let pair = pair();
        let own = requests.iter().filter(|one| one.is_for(group) && one.messages.contain(&pair));
        own.map(|one| if one.is_of_storage { Link::Producer } else { Link::Consumer }).max()
    }
}

impl Request {
    fn is_for(&self, group: &str) -> bool {
        self.group.as_ref().is_none_or(|own| own == group)
    }

    fn in_order(labels: Vec<Label>, event: MessageEvent, group: Option<&Name>) -> Option<Self> {
        use MessageEvent::{Acked, Acknowledged, Delivered, Handled, Received, Stored};

        // A goal that asks for disorder has nothing to guarantee.
        let is_reversed = |(index, label): (usize, &Label)| {
            labels[..index]
                .iter()
                .any(|one| one.series == label.series && one.number > label.number)
        };
        let is_ordered =
            matches!(event, Stored | Received | Delivered | Handled | Acknowledged | Acked);
        if !is_ordered || labels.iter().enumerate().any(is_reversed) {
            return None;
        }

        Some(Self {
            group: group.map(|name| name.value.clone()),
            messages: Messages::Labels(labels),
            is_of_storage: event == Stored,
        })
    }
}

impl Messages {
    fn contain(&self, [earlier, later]: &[Label; 2]) -> bool {
        match self {
            Self::Series(series) => series.is_empty() || series.contains(&earlier.series),
            // The pair may lie between two of the labels.
            Self::Labels(labels) => {
                let starts = |one: &Label| one.series == earlier.series && one <= earlier;
                let ends = |one: &Label| one.series == later.series && one >= later;
                labels.iter().any(starts) && labels.iter().any(ends)
            }
        }
    }
}

fn collect(condition: &Condition, requests: &mut Vec<Request>) {
    match condition {
        Condition::Term(term) => requests.extend(request(&term.value)),
        Condition::All(parts) | Condition::Any(parts) => {
            parts.iter().for_each(|part| collect(part, requests));
        }
        Condition::Not(_) => {}
    }
}

fn request(term: &Term) -> Option<Request> {
    let values = |labels: &[lockstep_scenario::Spanned<Label>]| {
        Vec::from_iter(labels.iter().map(|label| label.value.clone()))
    };

    match term {
        Term::Order { kept: true, series, group, .. } => Some(Request {
            group: group.as_ref().map(|name| name.value.clone()),
            messages: Messages::Series(series.iter().map(|name| name.value.clone()).collect()),
            is_of_storage: false,
        }),
        Term::InOrder { labels, event, filter, .. }
        | Term::Exactly { labels, event, filter, .. } => {
            Request::in_order(values(labels), *event, filter.group.as_ref())
        }
        Term::Messages { who: Who::Each(own), negated: false, event, filter, when, .. } => {
            let labels = match when {
                When::Before(Moment::Event(other, _)) => [values(own), vec![other.value.clone()]],
                When::After(Moment::Event(other, _)) => [vec![other.value.clone()], values(own)],
                _ => return None,
            };
            Request::in_order(labels.concat(), *event, filter.group.as_ref())
        }
        _ => None,
    }
}
