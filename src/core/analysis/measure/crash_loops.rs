//! Tells a consumer that keeps crashing from a deployment, which ends every member equally often.

use std::collections::BTreeMap;

use lockstep_sim::base::ids::{ClientId, GroupId};
use lockstep_sim::protocol::fact::{Fact, StopKind};

use super::Observer;

/// The number of crashes, beyond the stops of another member, that makes a crash loop.
const MIN_EXTRA_CRASHES: u32 = 2;
/// The number of stops that may be deployments if a consumer has no other member to compare with.
const STOPS_IF_ALONE: u32 = 1;

/// A consumer that crashes more often than a deployment explains.
#[derive(Clone, Copy)]
pub(crate) struct CrashLoop {
    /// Its latest process.
    pub client: ClientId,
    pub crashes: u32,
}

/// How the processes of one consumer ended.
struct Ends {
    group: GroupId,
    latest: ClientId,
    stops: u32,
    crashes: u32,
}

impl Observer<'_> {
    /// Returns the crash loop of the consumer with this name.
    pub(crate) fn crash_loop(&self, name: &str) -> Option<CrashLoop> {
        let loops = self.crash_loops.get_or_init(|| find(self));
        loops.iter().copied().find(|one| self.name(one.client) == name)
    }

    /// Returns the crash loop to which a crash among these facts belongs.
    pub(crate) fn cited_crash_loop(&self, evidence: &[u32]) -> Option<CrashLoop> {
        let name = evidence.iter().find_map(|index| match self.fact(*index) {
            Fact::ConsumerStopped { client, how } if is_crash(how) => Some(self.name(client)),
            _ => None,
        })?;
        self.crash_loop(name)
    }
}

fn find(observer: &Observer<'_>) -> Vec<CrashLoop> {
    let mut consumers: BTreeMap<&str, Ends> = BTreeMap::new();
    for process in &observer.run.world.clients {
        let ends = Ends { group: process.group(), latest: process.id(), stops: 0, crashes: 0 };
        consumers.insert(observer.name(process.id()), ends);
    }

    for (_, fact) in observer.incidents(0, u32::MAX) {
        let Fact::ConsumerStopped { client, how } = fact else { continue };
        let Some(ends) = consumers.get_mut(observer.name(client)) else { continue };
        ends.stops += u32::from(how != StopKind::Hang);
        ends.crashes += u32::from(is_crash(how));
    }

    let mut loops = Vec::new();
    for own in consumers.values().filter(|own| own.crashes >= MIN_EXTRA_CRASHES) {
        let others = consumers.values().filter(|one| one.group == own.group);
        let others = others.filter(|one| one.latest != own.latest);
        let deployments = others.map(|one| one.stops).min().unwrap_or(STOPS_IF_ALONE);
        if own.crashes >= deployments + MIN_EXTRA_CRASHES {
            loops.push(CrashLoop { client: own.latest, crashes: own.crashes });
        }
    }
    loops
}

fn is_crash(how: StopKind) -> bool {
    matches!(how, StopKind::Crash | StopKind::Silent)
}
