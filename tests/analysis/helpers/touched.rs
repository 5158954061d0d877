//! Finds the queues that an event may have changed, so that others need not be queried again.
//!
//! Nodes and their queues are shared by `Rc` with the copy of the world from before the event, so a
//! changed one has a new address. Most events in a long stall are pull-loop iterations, which only
//! write a timestamp into one entry of one consumer's queue table.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::rc::Rc;

use lockstep_sim::base::ids::MessageQueue;
use lockstep_sim::nodes::consumer::classic::Client;
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::fact::FactRecord;
use lockstep_sim::world::World;

/// The scope that an event may have changed.
pub(crate) enum Touched {
    /// Anything.
    All,
    /// These queues of one or more consumers.
    Queues(Vec<MessageQueue>),
}

impl Touched {
    /// Whether anything may have changed.
    pub(crate) fn is_all(&self) -> bool {
        matches!(self, Self::All)
    }

    /// Whether the queue may have changed for any consumer.
    pub(crate) fn holds(&self, queue: MessageQueue) -> bool {
        match self {
            Self::All => true,
            Self::Queues(queues) => queues.contains(&queue),
        }
    }
}

/// Watches a run event by event.
#[derive(Default)]
pub(crate) struct Watcher {
    before: Option<World>,
}

impl Watcher {
    /// Compares the world after an event with the previous one.
    pub(crate) fn look(&mut self, world: &World, facts: &[FactRecord]) -> Touched {
        let before = self.before.replace(world.clone());
        let queues = before.filter(|_| facts.is_empty()).and_then(|b| entries_alone(&b, world));
        queues.map_or(Touched::All, Touched::Queues)
    }
}

/// The queues whose entries in classic consumers changed; `None` if anything else changed.
fn entries_alone(before: &World, now: &World) -> Option<Vec<MessageQueue>> {
    let (a, b) = (&before.shared, &now.shared);
    let same = Rc::ptr_eq(&a.names, &b.names)
        && Rc::ptr_eq(&a.model, &b.model)
        && Rc::ptr_eq(&a.rules, &b.rules)
        && a.messages.len() == b.messages.len()
        && a.net == b.net
        && a.name_server == b.name_server
        && all_same(&before.brokers, &now.brokers)
        && all_same(&before.proxies, &now.proxies)
        && all_same(&before.producers, &now.producers)
        && before.clients.len() == now.clients.len();
    if !same {
        return None;
    }
    let mut queues = Vec::new();
    for pair in before.clients.iter().zip(&now.clients) {
        match pair {
            (Process::Classic(a), Process::Classic(b)) if Rc::ptr_eq(a, b) => {}
            (Process::Grpc(a), Process::Grpc(b)) if Rc::ptr_eq(a, b) => {}
            (Process::Classic(a), Process::Classic(b)) => queues.extend(of_client(a, b)?),
            _ => return None,
        }
    }
    Some(queues)
}

fn all_same<T>(a: &[Rc<T>], b: &[Rc<T>]) -> bool {
    a.len() == b.len() && a.iter().zip(b).all(|(a, b)| Rc::ptr_eq(a, b))
}

/// The entries that differ between two otherwise equal states of a consumer.
fn of_client(a: &Client, b: &Client) -> Option<Vec<MessageQueue>> {
    let rest = |client: &Client| {
        let mut rest = client.clone();
        rest.queues.clear();
        hash(&rest)
    };
    if a.queues.len() != b.queues.len() || rest(a) != rest(b) {
        return None;
    }
    let mut queues = Vec::new();
    for ((queue, old), (other, new)) in a.queues.iter().zip(&b.queues) {
        if queue != other {
            return None;
        }
        if !Rc::ptr_eq(old, new) {
            queues.push(*queue);
        }
    }
    Some(queues)
}

fn hash(of: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    of.hash(&mut hasher);
    hasher.finish()
}
