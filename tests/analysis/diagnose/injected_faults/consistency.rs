//! No answer advises both changing and keeping a setting, or a value that the run ends with.

use lockstep_analysis::diagnose::{Diagnosis, Remedy, RemedyKind};
use lockstep_scenario::{load, play};
use lockstep_sim::base::ids::GroupId;
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::world::World;

fn is_in_place(remedy: &Remedy, world: &World) -> bool {
    let topic = remedy.topic.map(|id| &world.shared.names.topics[id.index()]);
    let mut groups = remedy.groups.iter().map(|id| world.shared.group(*id));
    let is_grpc = world.clients.iter().any(|client| client.grpc().is_some());

    match remedy.kind {
        RemedyKind::MoreQueues => {
            topic.is_some_and(|one| i64::from(one.write_queues) >= remedy.value)
        }
        RemedyKind::RetryLimit if is_grpc => {
            groups.all(|one| i64::from(one.pop.retry_max_times) == remedy.value)
        }
        RemedyKind::RetryLimit => {
            groups.all(|one| i64::from(one.max_reconsume_times) == remedy.value)
        }
        RemedyKind::OrderlyListener => groups.all(|one| one.listener == ListenerKind::Orderly),
        RemedyKind::OrderedGroup => groups.all(|one| one.pop.orderly),
        RemedyKind::AwaitTermination => groups.all(|one| one.await_termination_ms >= remedy.value),
        RemedyKind::SingleMessageBatches => groups.all(|one| one.batch_max == 1),
        RemedyKind::ShorterPause => groups.all(|one| one.suspend_ms == remedy.value),
        _ => false,
    }
}

/// Returns the retry limit of the first consumer group.
fn retry_limit(world: &World) -> i64 {
    let group = world.shared.group(GroupId(0));
    if world.clients.iter().all(|client| client.grpc().is_none()) {
        group.effective_max_reconsume_times().into()
    } else if group.pop.retry_max_times < 0 {
        world.shared.model.retry_max_times
    } else {
        group.pop.retry_max_times.into()
    }
}

pub(super) fn check(text: &str, diagnosis: &Diagnosis) {
    let session = play(&load(text).unwrap());
    let of_findings = diagnosis.findings.iter().flat_map(|finding| &finding.remedies);
    let all: Vec<&Remedy> = of_findings.chain(&diagnosis.plan.steps).collect();

    for remedy in &all {
        assert!(!is_in_place(remedy, session.world()), "{text}{remedy:?}");
    }

    // Each scenario has one consumer group.
    let keeps = all.iter().any(|one| one.kind == RemedyKind::KeepRetrying);
    let present = retry_limit(session.world());
    let limits = || all.iter().filter_map(|one| one.retry_limit);
    let lowers = limits().any(|limit| i64::from(limit.retries) < present);
    let raises = limits().any(|limit| i64::from(limit.retries) > present);
    assert!(!lowers || text.contains(" fails always"), "a lower limit without poison:\n{text}");
    assert!(
        [keeps, lowers, raises].iter().filter(|is_advised| **is_advised).count() <= 1,
        "{text}"
    );
}
