//! The search for a counterexample. It tries the simplest variations first, each just strong enough
//! for its pair, and replays a run only until that pair has been processed.

use std::collections::VecDeque;

use lockstep_scenario::{Program, load};
use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{BrokerId, GroupId, Ms, MsgId, Party, TopicId};
use lockstep_sim::processed::{Processed, Tally};
use lockstep_sim::protocol::command::{Label, MAX_TIME_MS};
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

use super::timing::{Incidents, Timings};
use super::{Counterexample, Slowdown, Variation};
use crate::conditions::{Crossing, Flaw, FlawKind, Harm, LimitCase, Link, Pair, Suspect};
use crate::counterfactual::with_change;

/// The number of pairs that are tried for each link: those whose sends are closest.
const PAIRS_PER_LINK: usize = 3;
/// The time between two closer sends.
const CLOSER_MS: Ms = 500;
/// A slower send takes a multiple of this, and stays by the margin below the send timeout.
const SEND_STEP_MS: Ms = 500;
const TIMEOUT_MARGIN_MS: Ms = 100;
/// A slower call takes a multiple of the step, and at most the maximum.
const CALL_STEP_MS: Ms = 1_000;
const MAX_CALL_MS: Ms = 30_000;
/// A replay waits this much longer for its pair than the original run, which covers a first retry.
const PATIENCE_MS: Ms = 90_000;
/// A replay goes on for this long after its pair, so that a rejected ack shows.
pub(super) const SETTLING_MS: Ms = 1_000;
/// The events that one step simulates.
const EVENTS_PER_STEP: u32 = 500;

const ONE_FAILURE: Slowdown = Slowdown::Failures(1);

/// A variation to try.
#[derive(Clone)]
struct Candidate {
    flaw: Flaw,
    variation: Variation,
    topic: TopicId,
    /// The listener calls for the earlier message in the original run.
    calls: usize,
}

pub(super) struct Search {
    source: String,
    /// Compiled when the first candidate needs it.
    program: Option<Program>,
    group: GroupId,
    original: Incidents,
    candidates: VecDeque<Candidate>,
    replay: Option<Replay>,
    pub replays: usize,
    pub found: Option<Counterexample>,
}

impl Search {
    /// Tries the variations of the `suspects`, and then those that cross the `limits`.
    pub(super) fn new(
        run: &Session,
        source: &str,
        group: GroupId,
        suspects: &[Suspect],
        limits: &[LimitCase],
    ) -> Self {
        let world = run.world();
        let pairs =
            suspects.iter().map(|(pair, _)| *pair).chain(limits.iter().map(|case| case.pair));
        let timings = Timings::of(run, group, pairs.flatten());
        let gap_ms = |pair: &Pair| {
            let [earlier, later] = pair.map(|msg| world.shared.message(msg).built_ms);
            later - earlier
        };

        let is_in_order = |pair: &Pair| {
            let [earlier_ms, later_ms] = pair.map(|msg| timings.get(msg).processed_ms);
            Some(earlier_ms? <= later_ms?)
        };

        let mut ordered = suspects.to_vec();
        ordered.retain(|(pair, _)| is_in_order(pair) == Some(true));
        ordered.order_by_key(|(pair, flaw)| (flaw.kind.link(), gap_ms(pair).abs()));

        let mut singles = Vec::new();
        let mut closer = Vec::new();
        let links = ordered.chunk_by(|(_, a), (_, b)| a.kind.link() == b.kind.link());
        for (pair, flaw) in links.flat_map(|link| link.iter().take(PAIRS_PER_LINK)) {
            let mut unchanged = Candidate::unchanged(world, group, *pair, flaw, &timings);
            singles.extend(unchanged.with_slowdowns(world, *pair, &timings));

            if gap_ms(pair) > CLOSER_MS && flaw.kind.link().is_some() {
                unchanged.variation.gap_ms = Some(CLOSER_MS);
                closer.push(unchanged);
            }
        }
        singles.order_by_key(|one| one.variation.slowdown == Some(ONE_FAILURE));
        let uncrossed = limits.iter().filter(|case| is_in_order(&case.pair) == Some(true));
        let crossings =
            uncrossed.filter_map(|case| Candidate::crossing(world, group, case, &timings));

        Self {
            source: source.to_owned(),
            program: None,
            group,
            original: Incidents::of(run),
            candidates: singles.into_iter().chain(closer).chain(crossings).collect(),
            replay: None,
            replays: 0,
            found: None,
        }
    }

    /// Does a short piece of the search. Returns true if the search has ended.
    pub(super) fn step(&mut self, events_left: &mut u32) -> bool {
        let Some(mut replay) = self.replay.take() else {
            let Some(candidate) = self.candidates.pop_front().filter(|_| *events_left > 0) else {
                return true;
            };
            self.replay = self.vary_journal(candidate);
            return false;
        };

        // A variation that has worked is confirmed whatever that costs.
        let event = replay.session.event();
        let has_ended = replay.advance();
        *events_left = events_left.saturating_sub(replay.session.event() - event);
        if !has_ended {
            self.replay = Some(replay).filter(|one| *events_left > 0 || one.source.is_some());
            return false;
        }

        self.replays += 1;
        if !replay.breaks_order(&self.original) {
            self.candidates.extend(replay.stronger_candidates());
            return false;
        }

        let Replay { candidate, source, .. } = replay;
        let Some(source) = source else {
            self.replay = self.vary_source(candidate);
            return false;
        };
        let Candidate { flaw, variation, .. } = candidate;
        self.found = Some(Counterexample { flaw, variation, source });
        true
    }

    /// Starts a replay of the changed journal, which needs no parser.
    fn vary_journal(&mut self, candidate: Candidate) -> Option<Replay> {
        if self.program.is_none() {
            self.program = load(&self.source).ok();
        }

        let mut session = start(self.program.as_ref()?);
        for part in Variation::PARTS {
            for change in part(&candidate.variation, session.journal())? {
                session = with_change(&session, &change, 0);
            }
        }
        Some(Replay::new(candidate, session, self.group, None))
    }

    /// Starts a replay of the very scenario that the counterexample will have.
    fn vary_source(&self, candidate: Candidate) -> Option<Replay> {
        let source = candidate.variation.apply(&self.source)?;
        let session = start(&load(&source).ok()?);
        Some(Replay::new(candidate, session, self.group, Some(source)))
    }
}

fn start(program: &Program) -> Session {
    Session::new(program.seed, program.model.clone(), program.journal())
}

impl Candidate {
    fn unchanged(
        world: &World,
        group: GroupId,
        pair: Pair,
        flaw: &Flaw,
        timings: &Timings,
    ) -> Self {
        let shared = &world.shared;
        let messages = pair.map(|msg| shared.message(msg));
        let sender = Party::Producer(messages[0].producer);
        let has_several_groups = shared.names.groups.len() > 1;

        let variation = Variation {
            earlier: shared.label(pair[0]),
            later: shared.label(pair[1]),
            harm: Harm::Overtaken,
            gap_ms: None,
            slowdown: None,
            from_ms: messages[0].built_ms,
            until_ms: timings.get(pair[1]).processed_ms.unwrap_or(0) + PATIENCE_MS,
            producers: messages.map(|one| shared.names.producers[one.producer.index()].clone()),
            latency_ms: shared.net.latency_ms(sender, Party::Broker(BrokerId(0))),
            group: has_several_groups.then(|| shared.group(group).name.clone()),
        };
        let calls = timings.get(pair[0]).calls;
        Self { flaw: flaw.clone(), variation, topic: messages[0].topic, calls }
    }

    /// Returns the candidate that crosses a limit of the listener.
    fn crossing(
        world: &World,
        group: GroupId,
        case: &LimitCase,
        timings: &Timings,
    ) -> Option<Self> {
        let slowdown = match case.crossing {
            Crossing::LongerCall(spare_ms) => {
                let own = timings.get(case.pair[0]);
                Slowdown::Call(beyond(own.processed_ms? - own.started_ms? + spare_ms, SEND_STEP_MS))
            }
            Crossing::Failures(count) => Slowdown::Failures(count),
            Crossing::Crash | Crossing::Queues(_) => return None,
        };

        let harm = case.limit.harm();
        let kind =
            if harm == Harm::Repeated { FlawKind::ShortInvisibleTime } else { FlawKind::NoRetry };
        let flaw = Flaw { kind, subject: world.shared.group(group).name.clone() };

        let mut candidate = Self::unchanged(world, group, case.pair, &flaw, timings);
        candidate.variation.harm = harm;
        candidate.variation.slowdown = Some(slowdown);
        candidate.variation.until_ms = MAX_TIME_MS;
        Some(candidate)
    }

    /// Returns the candidates that add a slowdown at the flaw's link to a run with these timings.
    fn with_slowdowns(&self, world: &World, pair: Pair, timings: &Timings) -> Vec<Self> {
        let slowdowns = if self.flaw.kind.link() == Some(Link::Producer) {
            vec![self.slower_send(world, pair, timings)]
        } else {
            vec![slower_call(pair, timings), Some(ONE_FAILURE)]
        };

        let with = |slowdown| {
            let variation = Variation { slowdown: Some(slowdown), ..self.variation.clone() };
            Self { variation, ..self.clone() }
        };
        slowdowns.into_iter().flatten().map(with).collect()
    }

    fn slower_send(&self, world: &World, pair: Pair, timings: &Timings) -> Option<Slowdown> {
        let shared = &world.shared;
        let message = shared.message(pair[0]);
        let lead_ms = timings.get(pair[1]).stored_ms? - timings.get(pair[0]).stored_ms?;
        let needed_ms = message.travel_ms + lead_ms.max(0);

        let timeout_ms = if world.producers[message.producer.index()].is_grpc(shared) {
            shared.model.grpc_request_timeout_ms
        } else {
            shared.model.send_msg_timeout_ms
        };
        let longest_ms = timeout_ms - TIMEOUT_MARGIN_MS - 2 * self.variation.latency_ms;

        let travel_ms = beyond(needed_ms, SEND_STEP_MS).min(longest_ms);
        (travel_ms > needed_ms).then_some(Slowdown::Send(travel_ms))
    }
}

fn slower_call([earlier, later]: Pair, timings: &Timings) -> Option<Slowdown> {
    let needed_ms = timings.get(later).processed_ms? - timings.get(earlier).started_ms?;
    let call_ms = beyond(needed_ms.max(0), CALL_STEP_MS);
    (call_ms <= MAX_CALL_MS).then_some(Slowdown::Call(call_ms))
}

/// Returns the first multiple of `step_ms` that is at least half a step more than `ms`.
fn beyond(ms: Ms, step_ms: Ms) -> Ms {
    (ms + step_ms / 2 + step_ms - 1) / step_ms * step_ms
}

/// Returns the time from which it is known whether a pair has suffered a harm.
fn outcome_ms(harm: Harm, pair: Pair, timings: &Timings) -> Option<Ms> {
    let [earlier, later] = pair.map(|msg| timings.get(msg));
    match harm {
        Harm::Overtaken => Some(earlier.processed_ms?.max(later.processed_ms?)),
        Harm::Skipped => later.processed_ms.or(later.dead_ms),
        Harm::Repeated => timings.expired_ms,
    }
}

/// A run with a candidate's variation.
struct Replay {
    candidate: Candidate,
    session: Session,
    group: GroupId,
    /// Its scenario, if it confirms a variation that has worked on the journal.
    source: Option<String>,
    /// The pair, once both of its messages exist.
    watched: Option<(Pair, Timings)>,
    /// The pair's messages so far, and the number of messages that have been searched for them.
    found: [Option<MsgId>; 2],
    searched: usize,
}

impl Replay {
    fn new(candidate: Candidate, session: Session, group: GroupId, source: Option<String>) -> Self {
        Self { candidate, session, group, source, watched: None, found: [None; 2], searched: 0 }
    }

    /// Simulates some events. Returns true at the end, which moves up once the outcome is known.
    fn advance(&mut self) -> bool {
        for _ in 0..EVENTS_PER_STEP {
            let until_ms = self.candidate.variation.until_ms;
            let read = self.session.facts().len();
            let is_due = self.session.next_event_at().is_some_and(|at_ms| at_ms <= until_ms);
            if !is_due || !self.session.step() {
                return true;
            }

            let Some((pair, timings)) = &mut self.watched else {
                self.find_pair();
                continue;
            };
            timings.read(self.session.world(), &self.session.facts()[read..]);

            let variation = &mut self.candidate.variation;
            if let Some(at_ms) = outcome_ms(variation.harm, *pair, timings) {
                variation.until_ms = beyond(at_ms + SETTLING_MS, CALL_STEP_MS);
            }
        }
        false
    }

    fn find_pair(&mut self) {
        let shared = &self.session.world().shared;
        let Candidate { variation, topic, .. } = &self.candidate;

        for msg in (self.searched..shared.messages.len()).map(|index| MsgId(index as u32)) {
            let message = shared.message(msg);
            let is_labelled = |label: &Label| {
                message.number == label.number
                    && message.topic == *topic
                    && shared.names.series[message.series.index()].name == label.series
            };
            let labels = [&variation.earlier, &variation.later];
            if let Some(index) = labels.into_iter().position(is_labelled) {
                self.found[index].get_or_insert(msg);
            }
        }
        self.searched = shared.messages.len();

        if let [Some(earlier), Some(later)] = self.found {
            let pair = [earlier, later];
            self.watched = Some((pair, Timings::of(&self.session, self.group, pair.into_iter())));
        }
    }

    /// Whether the variation has done its harm.
    fn breaks_order(&self, original: &Incidents) -> bool {
        let Some((pair, timings)) = &self.watched else { return false };
        let harm = self.candidate.variation.harm;
        let Some(outcome_ms) = outcome_ms(harm, *pair, timings) else { return false };

        match harm {
            Harm::Overtaken => self.is_overtaken(*pair, timings, original),
            Harm::Skipped => timings.get(pair[0]).processed_ms.is_none_or(|ms| ms > outcome_ms),
            Harm::Repeated => outcome_ms > self.candidate.variation.from_ms,
        }
    }

    /// Whether the later message was processed first, and the variation was ordinary.
    fn is_overtaken(
        &self,
        [earlier, later]: Pair,
        timings: &Timings,
        original: &Incidents,
    ) -> bool {
        let variation = &self.candidate.variation;
        let own = timings.get(earlier);
        let is_reversed = timings.get(later).processed_ms < own.processed_ms;

        // A call that outlasts its invisible time is delivered again.
        let is_redelivered =
            variation.slowdown != Some(ONE_FAILURE) && own.calls > self.candidate.calls;
        if !is_reversed
            || is_redelivered
            || Incidents::of(&self.session).exceed(original, variation.until_ms)
        {
            return false;
        }

        // The run's own count must agree.
        let tallies = Tally::all(&Processed::of(&self.session), self.session.world());
        let own = tallies.iter().filter(|tally| tally.group == self.group);
        let mut disorder = own.flat_map(|tally| &tally.disorder);
        disorder.any(|(msg, disorder)| *msg == earlier && disorder.overtaken > 0)
    }

    /// Returns the variations that add a slowdown to closer sends.
    fn stronger_candidates(&self) -> Vec<Candidate> {
        let Some((pair, timings)) = &self.watched else { return Vec::new() };
        if self.candidate.variation.slowdown.is_some() || self.source.is_some() {
            return Vec::new();
        }

        let mut closer = self.candidate.clone();
        closer.variation.until_ms += PATIENCE_MS;
        closer.with_slowdowns(self.session.world(), *pair, timings)
    }
}
