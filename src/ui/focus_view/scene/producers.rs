//! The sending side of a scene: producers, routes and messages in transit.

use lockstep_sim::base::ids::MsgId;
use lockstep_sim::world::subject::Subject;
use lockstep_view::stage::{PortView, ProducerView, Rule, StageView, TokenLocation};

use super::{
    Chip, Face, Producer, Route, SendState, Source, Status, Target, Tone, IN_USE, TROUBLED,
};

/// Most messages that a producer lists, and most that are counted for its total.
const MAX_LISTED: usize = 8;
const MAX_COUNTED: usize = 1_000;
/// Most messages in transit that are drawn.
const MAX_SENDING: usize = 4;

pub(crate) fn producers(source: &Source<'_>, views: &[StageView]) -> Vec<Producer> {
    let all = views.first().into_iter().flat_map(|view| &view.producers);
    all.map(|view| producer(source, view)).collect()
}

fn producer(source: &Source<'_>, view: &ProducerView) -> Producer {
    let (outline, event) = (source.outline, source.world.event());
    let shared = &outline.world.shared;
    let count = Some(shared.messages.len()).filter(|count| *count <= MAX_COUNTED).unwrap_or(0);
    let ids = (0..count as u32).map(MsgId);
    let own: Vec<MsgId> = ids.filter(|msg| shared.message(*msg).producer == view.id).collect();
    let state_of = |msg: MsgId| match outline.send_state(msg, event) {
        SendState::Started if source.world.awaits_slaves(msg) => SendState::Unsent,
        state => state,
    };
    let line = |msg: &MsgId| {
        let label = shared.label(*msg).to_string();
        let text = source.event(&label).map_or_else(|| label.clone(), |e| format!("{label} {e}"));
        (text, state_of(*msg))
    };
    let in_state = |state| own.iter().filter(move |msg| state_of(**msg) == state);
    // The projection counts responses, which come later.
    let sent = in_state(SendState::Started).count().max(view.sent as usize);
    let total = (own.len() >= sent.max(1)).then(|| source.text().sent_of(sent, own.len()));
    let status = match view.failed {
        0 => {
            let short = [source.stage_text().sent(&sent.to_string()), sent.to_string()];
            Status::new(Tone::Quiet, total.into_iter().chain(short))
        }
        failed => {
            let label = |msg: &MsgId| shared.label(*msg).to_string();
            let labels: Vec<_> = in_state(SendState::Failed).take(MAX_LISTED).map(label).collect();
            let named = (labels.len() == failed as usize).then(|| labels.join(" "));
            let named = named.map(|labels| source.text().failed_sends(&labels));
            let counted = source.stage_text().failed(&failed.to_string());
            Status::new(Tone::Alert, named.into_iter().chain([counted]))
        }
    };
    let named = source.cue.rank(|target| target == Target::Entity(Subject::Producer(view.id)));
    Producer {
        id: view.id,
        name: source.display_name(&view.name),
        status,
        messages: own.iter().filter(|_| own.len() <= MAX_LISTED).map(line).collect(),
        rank: named.unwrap_or(if view.failed > 0 { TROUBLED } else { IN_USE }),
    }
}

pub(crate) fn routes(source: &Source<'_>, views: &[StageView]) -> Vec<Route> {
    let mut routes: Vec<Route> = Vec::new();
    for view in views.iter().filter(|view| view.lanes.iter().filter(|l| !l.retry).count() > 1) {
        for (index, port) in view.ports.iter().enumerate() {
            let route = route(source, view, index, port);
            let is_same = |other: &Route| {
                (&other.series, other.topic, other.queue)
                    == (&route.series, route.topic, route.queue)
            };
            if !routes.iter().any(is_same) {
                routes.push(route);
            }
        }
    }
    routes
}

fn route(source: &Source<'_>, view: &StageView, index: usize, port: &PortView) -> Route {
    let senders = view.producers.iter().filter(|p| p.wires.iter().any(|wire| wire.0 == index));
    let arithmetic = match (port.rule, port.index) {
        // A selector that uses the key itself as the number.
        (Rule::Remainder { of, n }, Some(index)) if port.key.parse() == Ok(of) => {
            Some(format!("{of} % {n} = {index}"))
        }
        (Rule::Remainder { n, .. }, Some(index)) => Some(source.text().hash(n, index)),
        (Rule::Consistent { .. }, _) => Some(source.stage_text().hash_ring_short().to_owned()),
        (Rule::RoundRobin, _) => Some(source.stage_text().round_robin().to_owned()),
        _ => None,
    };
    Route {
        series: port.letter.to_string(),
        hue: port.hue,
        key: port.key.to_string(),
        arithmetic: arithmetic.filter(|_| source.cue.parts.hash),
        topic: view.lanes.iter().find(|lane| !lane.retry).unwrap_or(&view.lanes[0]).queue.topic,
        queue: port.lane.map(|lane| view.lanes[lane].queue),
        producers: senders.map(|producer| producer.id).collect(),
    }
}

pub(crate) fn sending(source: &Source<'_>, views: &[StageView]) -> Vec<(Chip, String)> {
    let tokens = views.first().into_iter().flat_map(|view| &view.tokens);
    let on_wire = tokens.filter(|token| matches!(token.place, TokenLocation::Wire { .. }));
    let with_series = |token: &lockstep_view::stage::TokenView| {
        let chip = source.chip(&token.name, Face::Token(token.state));
        (chip, source.world.shared.label(token.name.msg).series)
    };
    on_wire.take(MAX_SENDING).map(with_series).collect()
}
