//! Queue allocation. Joining, leaving and handovers are in the submodules.

pub(crate) mod handover;
pub(crate) mod shutdown;
pub(crate) mod startup;

use lockstep_sim::base::ids::Party;
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::event::{Event, Packet, PacketKind};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::rules::allocate::{averagely, by_circle, by_machine_room, check};

use crate::suite::Form;
use crate::suite::drivers::lock::takeover;
use crate::suite::drivers::routing::queue_ids;
use crate::suite::support::answer::{Answer, Outcome};
use crate::suite::support::case::{Case, Trouble};
use crate::suite::support::fixture::{Fixture, JOINER, OWNER};
use crate::suite::support::version::release_of;

/// The forms of this area.
pub(crate) const FORMS: &[Form] = &[
    Form { fits: |c| c.says("allocat") && c.has("queues") && c.has("consumers"), run: allocation },
    Form { fits: |c| c.when == "allocate" && c.has("cid"), run: stranger },
    Form { fits: |c| c.when == "allocate" && (c.has("mqAll") || c.has("cidAll")), run: refused },
    Form { fits: |c| c.has("B_registers"), run: handover::joins },
    Form { fits: takeover::is_restart, run: takeover::restart },
    Form { fits: |c| c.has("queue_dropped_and_pending"), run: handover::bounce },
    Form { fits: |c| c.says("start a classic consumer"), run: startup::starts },
    Form { fits: |c| c.says("new queues") || c.says("topic changes"), run: queue_ids::propagation },
    Form { fits: |c| c.says("clean stop") && c.has("await_ms"), run: shutdown::stops },
];

type Strategy = fn(&[u32], usize, usize) -> Vec<u32>;

const STRATEGIES: [(&str, Strategy); 3] = [
    ("average", |queues, members, index| averagely(queues, members, index).to_vec()),
    ("circle", by_circle),
    ("machine room", |queues, members, index| {
        by_machine_room(queues, members, index, &["room"], |_| Some("room"))
    }),
];

fn allocation(case: &Case) -> Outcome {
    let (queues, members): (u32, usize) = (case.number("queues")?, case.number("consumers")?);
    let Some((_, strategy)) = STRATEGIES.iter().find(|(name, _)| case.says(name)) else {
        return Trouble::unsupported(format!("strategy in `{}`", case.when));
    };
    let queues: Vec<u32> = (0..queues).collect();
    let shares: Vec<Vec<u32>> =
        (0..members).map(|index| strategy(&queues, members, index)).collect();
    let sizes: Vec<usize> = shares.iter().map(Vec::len).collect();
    let answer = Answer::new().with("allocation", shares).with("sizes", sizes);
    Ok(match case.says("machine room") {
        true => answer.rule_only("brokers have no machine rooms"),
        false => answer,
    })
}

/// The queues of a consumer that is missing from the member list because its heartbeats are lost.
fn stranger(case: &Case) -> Outcome {
    case.only_if("cid", "not in list")?;
    let mut fixture = Fixture::with(release_of(case)?, 4, 4, ListenerKind::Concurrent);
    fixture.start(-10_000, OWNER);
    let (from, kind) = (None, PacketKind::Heartbeat);
    fixture.at(0, Command::DropNext { from, to: None, kind, count: 100, noticed: false });
    fixture.start(0, JOINER);
    let mut run = fixture.run();
    run.until(60_000)?;
    let (owner, me) = (run.id(OWNER), run.id(JOINER));
    let unlisted = run.events.iter().any(|(_, event)| {
        matches!(event, Event::Arrival { to, packet: Packet::Members { members, .. }, .. }
            if *to == Party::Client(me) && **members == [owner])
    });
    if !unlisted {
        return Err(Trouble::Wrong("the consumer gets no member list without itself".to_owned()));
    }
    let added = run.facts.iter().filter_map(|(_, fact)| match fact {
        Fact::QueueAdded { client, queue, .. } if *client == me => Some(queue.id),
        _ => None,
    });
    Ok(Answer::new().with("allocation", added.collect::<Vec<_>>()))
}

fn refused(case: &Case) -> Outcome {
    let count = |key: &str| if case.has(key) { case.list(key).map(<[_]>::len) } else { Ok(1) };
    let members = vec!["A"; count("cidAll")?];
    match check("A", count("mqAll")?, &members) {
        Err(error) => Ok(Answer::new()
            .rule_only("a rebalance does not validate its arguments")
            .with("error", format!("IllegalArgumentException: {error}"))),
        Ok(_) => Trouble::unsupported("lists that are not empty"),
    }
}
