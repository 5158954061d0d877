//! Groups the violations of a search by the cause that the diagnosis gives them.

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::protocol::command::Label;
use lockstep_sim::world::World;

use super::counterexample::end_ms;
use super::run::{Hit, Verdict};
use super::{Counterexample, Found, Goal, Search, Violation, shrink};
use crate::diagnose::{Diagnosis, Finding, Key, Observation, SymptomKind};
use crate::index::FactIndex;

/// The identity of the cause of a violation; `None` if the diagnosis has no finding for it.
fn key_of(finding: Option<&Finding>) -> Option<Key> {
    finding.map(|finding| finding.key)
}

/// The cause of one schedule's violation. Unlike a [`Found`], it can be sent to another thread.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attributed {
    index: u32,
    goal: Goal,
    /// The number of faults that the violation needs.
    fault_count: usize,
    key: Option<Key>,
}

impl Attributed {
    fn new(found: &Found, key: Option<Key>) -> Self {
        Self { index: found.index, goal: found.goal(), fault_count: found.faults.len(), key }
    }

    /// Returns the number of the schedule.
    pub fn index(&self) -> u32 {
        self.index
    }
}

/// One way to break a guarantee, shown by its schedule with the fewest faults.
#[derive(Clone)]
pub struct DistinctCause {
    shown: Attributed,
    schedules: u32,
    counterexample: Counterexample,
    finding: Option<Finding>,
    world: World,
}

impl DistinctCause {
    /// Returns the code of the cause, as in the diagnosis.
    pub fn code(&self) -> &'static str {
        self.finding.as_ref().map_or("unknown", Finding::code)
    }

    /// Returns the finding, without fixes, and the world in which its ids are valid.
    pub fn finding(&self) -> (Option<&Finding>, &World) {
        (self.finding.as_ref(), &self.world)
    }

    /// Returns the scenario that shows the cause.
    pub fn counterexample(&self) -> &Counterexample {
        &self.counterexample
    }

    /// Returns the number of the schedule from which that scenario was shrunk.
    pub fn index(&self) -> u32 {
        self.shown.index()
    }

    /// Returns the number of faults in that scenario. A fault and its recovery count as one.
    pub fn fault_count(&self) -> usize {
        self.shown.fault_count
    }

    /// Returns the number of schedules that broke the guarantee with this cause.
    pub fn schedules(&self) -> u32 {
        self.schedules
    }
}

/// The distinct causes that a search has found so far. The same cause counts once for each
/// guarantee that it breaks.
#[derive(Clone, Default)]
pub struct Causes(Vec<DistinctCause>);

impl Causes {
    /// Adds a violation that `search`, or one with the same source and options, has found. Returns
    /// true if its cause is new or now needs fewer faults.
    pub fn add(&mut self, search: &Search, new: &Attributed) -> bool {
        let is_same =
            |known: &DistinctCause| (known.shown.goal, known.shown.key) == (new.goal, new.key);
        let known = self.0.iter().position(is_same);
        if let Some(known) = known.filter(|known| self.0[*known].fault_count() <= new.fault_count) {
            self.0[known].schedules += 1;
            return false;
        }
        let mut pruned = search.pruned(new.index).into_iter();
        let Some(pruned) = pruned.find(|found| found.goal() == new.goal) else { return false };
        let schedules = known.map_or(0, |known| self.0.remove(known).schedules) + 1;
        let mut found = shrink::shrink(&search.runner, pruned.clone());
        let mut diagnosed = search.diagnose(&found);
        // Rounding may have turned it into a violation with another cause.
        if key_of(diagnosed.0.as_ref()) != new.key {
            found = pruned;
            diagnosed = search.diagnose(&found);
        }
        let (finding, world) = diagnosed;
        self.0.push(DistinctCause {
            shown: Attributed::new(&found, new.key),
            counterexample: Counterexample::new(&search.source, &search.runner, found),
            schedules,
            finding,
            world,
        });
        self.0.order_by_key(|one| (one.fault_count(), one.index(), one.shown.goal));
        true
    }

    /// Returns the causes, those with the fewest faults first.
    pub fn list(&self) -> &[DistinctCause] {
        &self.0
    }
}

impl Search {
    /// Runs schedule number `index` and attributes its violation to a cause. Schedule 0 gives one
    /// result for each guarantee that the scenario breaks by itself. The other schedules ignore
    /// those guarantees, whose violations would hide all others.
    pub fn attribute(&self, index: u32) -> Vec<Attributed> {
        let attribute =
            |found: Found| Attributed::new(&found, key_of(self.diagnose(&found).0.as_ref()));
        self.pruned(index).into_iter().map(attribute).collect()
    }

    /// Returns the violations of a schedule, without the faults that they do not need.
    fn pruned(&self, index: u32) -> Vec<Found> {
        let horizon_ms = self.runner.horizon_ms(&[]);
        let own_hits = self.own_hits.get_or_init(|| {
            let goals = self.options.goals().iter().filter(|_| self.own_hit.is_some());
            let hits = goals.filter_map(|goal| match self.runner.run(&[], &[*goal], horizon_ms) {
                Verdict::Broken(hit) => Some(hit),
                Verdict::Kept | Verdict::Refused(_) => None,
            });
            hits.collect()
        });
        let mut goals = self.options.goals().to_vec();
        goals.retain(|goal| own_hits.iter().all(|hit| hit.violation.goal() != *goal));
        let own = |hit: &Hit| Found { index, faults: Vec::new(), hit: hit.clone(), horizon_ms };
        let all: Vec<Found> = match index {
            0 => own_hits.iter().map(own).collect(),
            _ if goals.is_empty() => Vec::new(),
            _ => Vec::from_iter(self.run_schedule(index, &goals, None)),
        };
        all.into_iter().map(|found| shrink::prune(&self.runner, found)).collect()
    }

    /// Returns the finding that explains a violation, and the final state of its run.
    fn diagnose(&self, found: &Found) -> (Option<Finding>, World) {
        let until_ms = end_ms(&self.runner, found);
        let session = self.runner.record(&found.faults, until_ms);
        let index = FactIndex::of(session.facts());
        let mut findings = Diagnosis::without_fixes(&session, &index, until_ms).findings;
        let world = session.world();
        let rank = |finding: &Finding| {
            let distances = finding.symptoms.iter();
            distances.filter_map(|one| Some((distance(world, one, &found.hit)?, one.kind))).min()
        };
        let ranks =
            findings.iter().enumerate().filter_map(|(at, finding)| Some((rank(finding)?, at)));
        let best = ranks.min();
        (best.map(|((_, kind), at)| findings.swap_remove(at).showing(kind)), world.clone())
    }
}

/// Returns the time between a violation and a symptom that includes it, in ms.
fn distance(world: &World, symptom: &Observation, hit: &Hit) -> Option<u64> {
    let is_kind = match hit.violation.goal() {
        Goal::Order => symptom.kind == SymptomKind::Reordered,
        Goal::OneOwner => symptom.kind == SymptomKind::TwoOwners,
        Goal::NoLoss => matches!(symptom.kind, SymptomKind::Lost | SymptomKind::NeverDelivered),
        Goal::NoDuplicates => symptom.kind == SymptomKind::Duplicated,
    };
    let has = |label: &Label| symptom.messages.iter().any(|msg| world.shared.label(*msg) == *label);
    let includes = || match &hit.violation {
        Violation::Order { earlier, later, .. } => has(earlier) || has(later),
        Violation::Lost { message, .. } | Violation::Duplicate { message, .. } => has(message),
        Violation::TwoOwners { .. } => true,
    };
    let is_group =
        symptom.group.is_none_or(|id| world.shared.group(id).name == hit.violation.group());
    (is_kind && is_group && includes()).then(|| symptom.at_ms.abs_diff(hit.at_ms))
}
