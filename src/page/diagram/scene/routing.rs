//! The steps from the key of a message to its queue.

use lockstep_sim::base::ids::ProducerId;
use lockstep_view::diagram::Rule;

use super::{QueueRow, Route, Source};
use crate::diagram::motion::MotionText;
use crate::i18n::number;

#[derive(Clone, Debug)]
pub(crate) struct RoutingStep {
    pub name: String,
    pub value: String,
}

/// The routing of the order of a send button.
#[derive(Clone, Debug, Default)]
pub(crate) struct RoutingCell {
    pub series: String,
    pub sender: Option<ProducerId>,
    /// Only the key, until the order has a route.
    pub steps: Vec<RoutingStep>,
    /// The forms of its result in one line, longest first. Empty without a route.
    pub summaries: Vec<String>,
    /// Names its queue before the last resize, if that has moved it.
    pub former: Option<String>,
}

impl RoutingStep {
    pub(crate) fn new(name: &str, value: &str) -> Self {
        Self { name: name.to_owned(), value: value.to_owned() }
    }
}

impl Route {
    /// Returns the steps that lead to its queue, without that queue.
    pub(crate) fn steps(&self, text: MotionText) -> Option<Vec<RoutingStep>> {
        let key = RoutingStep::new(text.key(), &self.key);
        let selector = self.arithmetic.as_ref().map(|name| RoutingStep::new(text.selector(), name));

        Some(match self.rule {
            Rule::Remainder { of, n } => {
                let remainder = of.checked_rem(n.into())?.abs();
                let operation = if of < 0 { format!("% {n}, abs") } else { format!("% {n}") };

                let mut steps = vec![key];
                if self.key.parse() != Ok(of) {
                    steps.push(RoutingStep::new(text.hash(), &number(of)));
                }
                if !self.is_invalid {
                    steps.push(RoutingStep::new(&operation, &number(remainder)));
                }
                steps
            }
            Rule::Consistent { .. } => vec![key, selector?],
            Rule::RoundRobin => vec![selector?],
            Rule::Fixed => Vec::new(),
        })
    }
}

pub(super) fn cells(
    source: &Source<'_>,
    routes: &[Route],
    queues: &[QueueRow],
) -> Vec<RoutingCell> {
    let Some(playground) = &source.cue.playground else { return Vec::new() };
    let buttons = playground.orders.iter().zip(&playground.senders);
    buttons.map(|(series, sender)| cell(source, (series, *sender), routes, queues)).collect()
}

fn cell(
    source: &Source<'_>,
    (series, sender): (&str, Option<ProducerId>),
    routes: &[Route],
    queues: &[QueueRow],
) -> RoutingCell {
    let text = MotionText(source.locale);
    let mut cell = RoutingCell { series: series.to_owned(), sender, ..RoutingCell::default() };

    let is_own = |route: &&Route| {
        route.series == series && sender.is_none_or(|id| route.producers.contains(&id))
    };
    let Some(route) = routes.iter().find(is_own) else {
        let names = &source.world.shared.names;
        let key =
            names.series(series).map_or(Some(series), |id| names.series[id.index()].key.as_deref());
        cell.steps.extend(key.map(|key| RoutingStep::new(text.key(), key)));
        return cell;
    };

    cell.steps = route.steps(text).unwrap_or_default();
    let Some(queue) = queues.iter().find(|queue| Some(queue.queue) == route.queue) else {
        cell.summaries.extend(route.arithmetic.clone());
        return cell;
    };

    let result = format!("→ {}", queue.title);
    match (route.rule, cell.steps.last_mut()) {
        (Rule::Remainder { .. }, Some(last)) => last.value = format!("{} {result}", last.value),
        _ => cell.steps.push(RoutingStep::new(text.queue(), &queue.title)),
    }

    let former = queues.iter().find(|queue| Some(queue.queue) == route.former);
    cell.former = former.map(|queue| source.diagram_text().was_in(&queue.title));
    cell.summaries.extend(cell.former.iter().map(|was| source.label_text().joined(&result, was)));
    cell.summaries.extend(route.arithmetic.iter().map(|rule| format!("{rule} {result}")));
    cell.summaries.push(result);
    cell
}
