//! The paths of the tokens that move inside an open node.

use lockstep_sim::base::ids::{ClientId, MessageQueue, ProducerId};
use lockstep_view::actions::ActionTarget;
use lockstep_view::itinerary::{Leg, Station};

use crate::diagram::geometry::{Point, Rect};
use crate::diagram::layout::paths::station;
use crate::diagram::layout::{Anchor, Area as _, Picture};

/// Returns the points of a leg that passes the open node's parts; `None` for any other leg. The path
/// is empty if the leg is not to be drawn.
pub(super) fn path(
    leg: &Leg,
    series: &str,
    before: &Picture,
    after: &Picture,
) -> Option<Vec<Point>> {
    let msg = leg.msg;
    let start = station(before, leg.from, msg, series);
    let end = station(after, leg.to, msg, series);
    let is_cut =
        |client, queue: MessageQueue| before.at(&Anchor::Cache(client, queue.broker)).is_some();

    // The way of a closed consumer's message would lead through the open consumer.
    let is_of_neighbour = |station| matches!(station, Station::Consumer { client, .. } | Station::Cache { client, .. } if is_beside_open_consumer(before, client));
    if is_of_neighbour(leg.from) || is_of_neighbour(leg.to) || is_only_counted(leg, before, after) {
        return Some(Vec::new());
    }

    let stops = match (leg.from, leg.to) {
        (_, Station::Cache { client, queue }) => {
            [start.filter(|_| !is_cut(client, queue)), after.at(&Anchor::Cached(client, msg))]
        }
        (Station::LocalOffset { client, queue, offset }, _) => {
            // Otherwise the commit came from another consumer, or from a reset.
            let own = Anchor::LocalOffset(client, queue, offset);
            let local = before.at(&own).or_else(|| after.at(&own));
            [
                local.filter(|_| !is_cut(client, queue)),
                after.at(&Anchor::Committed(queue, leg.group?)),
            ]
        }
        (Station::Queue { queue, .. }, Station::Consumer { client, .. }) => {
            // A gRPC consumer receives its messages from the queue.
            before.at(&Anchor::PullsInto(client, queue))?;
            [cached(before, leg, client, queue), end]
        }
        (Station::Consumer { client, .. }, Station::Queue { queue, .. })
            if after.at(&Anchor::PullsInto(client, queue)).is_some() =>
        {
            [start, cached(after, leg, client, queue)]
        }
        (Station::Producer(id), _) => {
            // Its first place is its thread, if those are drawn.
            let Some(first) = before.all_at(&Anchor::Built(msg)).next() else {
                return along_send_wire(id, end?, before);
            };
            [Some(first), end]
        }
        (Station::Routing(_), _) if let Some(path) = through_proxy(leg, start, end, before) => {
            return Some(path);
        }
        // The producers are not drawn.
        (Station::Routing(_), Station::Queue { .. })
            if start.is_none() && after.at(&Anchor::Log).is_none() =>
        {
            [end.map(|end| Rect { x: -end.w, ..end }), end]
        }
        _ => return through_log(leg, start, end, before, after),
    };

    match stops {
        [Some(start), Some(end)] => Some(vec![start.centre(), end.centre()]),
        _ => Some(Vec::new()),
    }
}

/// Returns the path from the edge of a producer, while one is open. From its middle, the token would
/// cross the list of sends, and seem to be one of them.
fn along_send_wire(id: ProducerId, end: Rect, picture: &Picture) -> Option<Vec<Point>> {
    let open = picture.at(&Anchor::Open)?;
    picture
        .find(|anchor| matches!(anchor, Anchor::Producer(_)) && picture.at(anchor) == Some(open))?;

    let card = picture.at(&Anchor::Producer(id))?;
    let (x, y) = end.centre();
    Some(if picture.metrics.has_columns() {
        vec![(card.right(), card.middle()), (x, card.middle()), (x, y)]
    } else {
        vec![(x, card.bottom()), (x, y)]
    })
}

/// Whether a message that the open consumer fetches is hidden in a count at either end. Its token
/// would take the place of another, and seem to overtake it.
fn is_only_counted(leg: &Leg, before: &Picture, after: &Picture) -> bool {
    let (
        Station::Queue { queue, offset },
        Station::Cache { client, .. } | Station::Consumer { client, .. },
    ) = (leg.from, leg.to)
    else {
        return false;
    };
    let is_open = before.at(&Anchor::Consumer(client)) == before.at(&Anchor::Open);
    let is_fetch = matches!(leg.to, Station::Cache { .. })
        || before.at(&Anchor::PullsInto(client, queue)).is_none();

    let is_drawn = before.at(&Anchor::Slot(queue, offset as usize)).is_some()
        && after.at(&Anchor::Held(client, leg.msg)).is_some();
    is_open && is_fetch && !is_drawn
}

fn is_beside_open_consumer(picture: &Picture, client: ClientId) -> bool {
    let open = picture.at(&Anchor::Open);
    let is_open_consumer = |(anchor, rect): &(Anchor, Rect)| {
        matches!(anchor, Anchor::Consumer(_)) && Some(*rect) == open
    };
    picture.anchors().any(is_open_consumer) && picture.at(&Anchor::Consumer(client)) != open
}

/// Returns the path of a send that waits beside a proxy: into it, and from there down to the broker
/// or, if it fails, back.
fn through_proxy(
    leg: &Leg,
    start: Option<Rect>,
    end: Option<Rect>,
    picture: &Picture,
) -> Option<Vec<Point>> {
    let proxy = picture.find(|anchor| matches!(anchor, Anchor::Zone(ActionTarget::Proxy(_))))?;
    let start = start?.centre();
    let end = end?.centre();

    let (x, y) = proxy.centre();
    if (start.1 - y).abs() > proxy.h {
        None
    } else if matches!(leg.to, Station::Producer(_)) {
        Some(vec![start, (x, y), start, end])
    } else {
        (end.1 > proxy.bottom()).then(|| vec![start, (x, y), (x, end.1), end])
    }
}

/// Returns the place of a leg's message in a cache, or of that cache if the message is only counted.
fn cached(picture: &Picture, leg: &Leg, client: ClientId, queue: MessageQueue) -> Option<Rect> {
    picture
        .at(&Anchor::Cached(client, leg.msg))
        .or_else(|| picture.at(&Anchor::PullsInto(client, queue)))
}

/// Returns the path of a leg that appends a record: into the log, and from there to its entry.
fn through_log(
    leg: &Leg,
    start: Option<Rect>,
    end: Option<Rect>,
    before: &Picture,
    after: &Picture,
) -> Option<Vec<Point>> {
    let log = after.at(&Anchor::Log)?;
    let newest = |picture: &Picture, is_wanted: &dyn Fn(_) -> bool| {
        let records = picture.anchors().filter_map(|(anchor, rect)| match anchor {
            Anchor::Record(id, msg) if is_wanted(*msg) => Some((id.0, *rect)),
            _ => None,
        });
        records.last()
    };

    let known = newest(before, &|_| true).map(|(number, _)| number);
    let appended = newest(after, &|msg| msg == leg.msg).filter(|(number, _)| Some(*number) > known);
    let Some((_, record)) = appended else {
        // The delay levels and dead letters of another broker have the same stations.
        let is_shelf =
            |station| matches!(station, Station::Delay(_) | Station::Half(_) | Station::DeadLetter);
        return (is_shelf(leg.from) || is_shelf(leg.to)).then(Vec::new);
    };

    let margin = after.metrics.px;
    let start = start.map_or((0.0, log.y - margin), |start| start.centre());
    let (x, y) = record.centre();
    let mut points = vec![start, (start.0, log.y - margin), (x, log.y - margin), (x, y)];

    if let Some(end) = end.map(|end| end.centre()) {
        let channel = if end.1 < y { log.y - margin } else { log.bottom() + margin };
        points.extend([(x, channel), (end.0, channel), end]);
    }
    Some(points)
}
